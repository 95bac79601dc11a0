package circular

import (
	"slices"
	"time"

	"serasi/node/cluster/broadcast"
	"serasi/node/domain"
	"serasi/node/domain/question"
)

// Question is the kind of circular that asks all balai for a count. Its file is a question.Question, and its name the
// beginning of that file's checksum. So asking the same again replaces the earlier question.
const Question = "question"

func nameOfQuestion(q question.Question) string { return broadcast.Checksum(q.File())[:8] }

// An Asked is a question that officers have signed, or are signing.
type Asked struct {
	ID       string
	Title    string
	Made     time.Time
	State    string // as of any circular
	Question question.Question
}

// Questions returns those that this program can read, the newest first. It checks no permission.
func (s *Service) Questions(tx domain.Tx) (asked []Asked, _ error) {
	l, err := listOf(tx)
	if err != nil {
		return nil, err
	}
	for _, e := range l {
		if e.text.Kind != Question || e.lapsed() {
			continue
		}
		file, err := fileOf(tx, e.text.Checksum)
		if err != nil {
			return nil, err
		}
		if content, unreadable := contentOf(e.text, file); unreadable == nil {
			asked = append(asked, Asked{e.text.ID(), e.text.Title, e.text.Made, l.stateOf(e), *content.Question})
		}
	}
	slices.SortStableFunc(asked, func(a, b Asked) int { return b.Made.Compare(a.Made) })
	return asked, nil
}

// PaperForQuestion returns what officers sign to ask a question. It stores nothing, and checks no permission.
// The error is Invalid, or Unavailable while the officers are not known.
func (s *Service) PaperForQuestion(title string, q question.Question) (Paper, error) {
	t, err := compose(Question, title, q.File(), s.cfg.Clock())
	if err != nil {
		return Paper{}, err
	}
	c, err := s.officers()
	if err != nil {
		return Paper{}, err
	}
	l, err := s.stored()
	if err != nil {
		return Paper{}, err
	}
	return l.all(c).PaperFor(t, q.File()), nil
}
