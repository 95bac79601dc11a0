package answers

import (
	"context"
	"slices"
	"strings"
	"time"

	"serasi/node/cluster/broadcast"
	"serasi/node/domain"
	"serasi/node/domain/question"
	"serasi/node/domain/timezone"
	"serasi/node/office/caselist"
	"serasi/node/office/circular"
	"serasi/node/office/report"
	"serasi/node/platform/access"
)

// MaxOpen is how many questions are answered at a time, beside the built-in one. A newer question ends the oldest.
const MaxOpen = 20

// InCareID names the built-in question: how many people are in care, and how many have a bed.
var InCareID = broadcast.Checksum([]byte("SERASI built-in question: people in care"))[:32]

var inCareTitle = domain.Label{ID: "PM dalam layanan dan di asrama, setiap hari", EN: "People in care and residents, each day"}

// The states of a question.
const (
	Gathering = "gathering" // too few officers have signed it
	Open      = "open"
	Ended     = "ended" // it was withdrawn or asked anew, or MaxOpen newer ones are open
)

// An asked is a question as this node knows it.
type asked struct {
	circular.Asked
	terms question.Terms
}

// questions returns the built-in one, and then the newest first. Their State is one of this package.
func (s *Service) questions(tx domain.Tx) ([]asked, error) {
	signed, err := s.cfg.Circulars.Questions(tx)
	if err != nil {
		return nil, err
	}
	all := []asked{{Asked: circular.Asked{ID: InCareID, State: Open, Question: question.Question{Repeat: question.Daily}}}}
	open := 0
	for _, q := range signed {
		terms, err := question.Parse(q.Question.Filter)
		if err != nil {
			return nil, err
		}
		switch {
		case q.State == circular.Gathering:
			q.State = Gathering
		case q.State == circular.Published && open < MaxOpen:
			q.State = Open
			open++
		default:
			q.State = Ended
		}
		all = append(all, asked{q, terms})
	}
	return all, nil
}

var errNoQuestion = domain.NotFound.Because("there is no such question here")

func (s *Service) question(tx domain.Tx, id string) (asked, error) {
	all, err := s.questions(tx)
	if err != nil {
		return asked{}, err
	}
	q, found := domain.First(all, func(q asked) bool { return q.ID == id })
	if !found {
		return asked{}, errNoQuestion
	}
	return q, nil
}

// All nodes change to the next round at the same moment. By then its day has begun in all three zones.
var westernZone = timezone.Named("WIB")

// roundBegan returns the first day of the round in which a question is answered now.
func (q asked) roundBegan(now time.Time) time.Time {
	now = now.In(westernZone)
	switch q.Question.Repeat {
	case question.Daily:
		return now
	case question.Weekly:
		sinceMonday := (int(now.Weekday()) + 6) % 7
		return now.AddDate(0, 0, -sinceMonday)
	case question.Monthly:
		return now.AddDate(0, 0, 1-now.Day())
	default:
		return q.Made.In(westernZone)
	}
}

func (q asked) round(now time.Time) domain.Day { return domain.DayOf(q.roundBegan(now)) }

// period returns the months that the present round counts, and their text. Both are empty if it counts who is in care now.
func (q asked) period(now time.Time) ([]report.Month, string, error) {
	if q.terms.Period == "" {
		return nil, "", nil
	}
	months, err := caselist.MonthsOf(q.terms.Period, q.roundBegan(now))
	if err != nil {
		return nil, "", err
	}
	ends := slices.Compact(domain.StringsOf(months[0], months[len(months)-1]))
	return months, strings.Join(ends, ".."), nil
}

// Attributes lists what a question can use beside its period. The error is Forbidden.
func (s *Service) Attributes(ctx context.Context, by domain.Actor, lang domain.Language) (list []caselist.CaseAttribute, err error) {
	err = s.cfg.Authorize(ctx, by, access.ReadNational, "questions", func(tx domain.Tx) (err error) {
		list, err = caselist.SharedAttributes(tx, lang, s.cfg.Now())
		return err
	})
	return list, err
}

// A NewQuestion is what the ministry or a head wants to ask.
type NewQuestion struct {
	Title  string          `json:"title" maxLength:"120" doc:"What the heads read"`
	Filter string          `json:"filter,omitempty" maxLength:"1000" doc:"As in countCases, with the attributes of listQuestionAttributes and served"`
	Repeat question.Repeat `json:"repeat" enum:"once,week,month"`
}

// Propose returns what officers sign to ask a question. Nothing is stored before one of them has.
// The error is Forbidden, Invalid or Unavailable.
func (s *Service) Propose(ctx context.Context, by domain.Actor, in NewQuestion, lang domain.Language) (circular.Paper, error) {
	attributes, err := s.Attributes(ctx, by, lang)
	if err != nil {
		return circular.Paper{}, err
	}
	q := question.Question{Filter: in.Filter, Repeat: in.Repeat}
	terms, err := q.Check()
	if err != nil {
		return circular.Paper{}, err
	}
	if terms, err = withCodes(terms, attributes); err != nil {
		return circular.Paper{}, err
	}
	_, period, err := asked{circular.Asked{Made: s.cfg.Clock(), Question: q}, terms}.period(s.cfg.Clock())
	if err != nil {
		return circular.Paper{}, err
	}
	if q.Repeat == question.Once { // the officers sign the months themselves, and not "last-month"
		terms.Period = period
	}
	q.Filter = terms.String()
	return s.cfg.Circulars.PaperForQuestion(strings.TrimSpace(in.Title), q)
}

func attributeNamed(all []caselist.CaseAttribute, name string) (caselist.CaseAttribute, bool) {
	return domain.First(all, func(a caselist.CaseAttribute) bool { return a.Name == name })
}

var errValue = domain.JoinFieldErrors(domain.FieldError{Field: "filter", Words: "has a value that does not fit its attribute"})

// withCodes checks terms against what may be asked here, and puts codes in place of labels. The error is Invalid.
func withCodes(terms question.Terms, all []caselist.CaseAttribute) (question.Terms, error) {
	coded := question.Terms{Conditions: map[string][]string{}, By: terms.By, Period: terms.Period}
	for _, name := range terms.Attributes() {
		a, isShared := attributeNamed(all, name)
		if !isShared {
			return coded, question.ErrAttribute
		}
		for _, text := range terms.Conditions[name] {
			value, found := domain.First(a.Values, func(v caselist.AttributeValue) bool {
				return strings.EqualFold(v.Value, text) || strings.EqualFold(v.Label, text)
			})
			if !found {
				return coded, errValue
			}
			coded.Conditions[name] = append(coded.Conditions[name], value.Value)
		}
	}
	return coded, nil
}
