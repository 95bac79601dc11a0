package caseload

import (
	"slices"
	"strings"
	"time"

	"serasi/node/cases/caseload/noteindex"
	"serasi/node/domain"
	"serasi/node/domain/data/paging"
)

// A HistorySearch narrows the history of a case. An entry must meet all that is given.
type HistorySearch struct {
	Words  string     `json:"q,omitempty" doc:"Each word must occur, also as a part of a longer one; letter case does not count"`
	Kind   string     `json:"kind,omitempty" enum:"step,note,document,consent,handoff,form,care,letter,partner"`
	From   domain.Day `json:"from,omitempty" doc:"First day"`
	Until  domain.Day `json:"until,omitempty" doc:"Last day"`
	Cursor string     `json:"cursor,omitempty"`
	Limit  int        `json:"limit,omitempty"`
}

func (q HistorySearch) check() error {
	var f domain.Checker
	if q.Kind != "" && !slices.Contains(MomentKinds, q.Kind) {
		f.Addf("kind", "is not in the list")
	}
	f.Text("q", q.Words, domain.MaxValue)
	f.Day("from", q.From)
	f.Day("until", q.Until)
	f.InOrder("until", q.From, q.Until)
	return domain.Faulty(f...)
}

// matches must get an entry as its reader gets it, so that a hit tells nothing of a hidden text.
func (q HistorySearch) matches(m Moment, zone *time.Location) bool {
	day := domain.DayOf(m.At.In(zone))
	if q.Kind != "" && m.Kind() != q.Kind || day < q.From || q.Until != "" && day > q.Until {
		return false
	}
	if q.Words == "" {
		return true
	}
	text := strings.ToLower(strings.Join(m.texts(), "\n"))
	isMissing := func(word string) bool { return !strings.Contains(text, strings.Trim(word, `"',.?`)) }
	return !slices.ContainsFunc(strings.Fields(strings.ToLower(q.Words)), isMissing)
}

func (m Moment) texts() []string {
	switch {
	case m.Note != nil:
		return []string{m.Note.Text, m.Note.Activity, m.Note.Response, m.Note.FollowUp, m.Note.Place, m.Note.Event}
	case m.Document != nil:
		return []string{m.Document.Title, m.Document.Kind}
	case m.Step != nil:
		return []string{m.Step.Words}
	case m.Care != nil:
		return []string{m.Care.Words, m.Care.State}
	case m.Sheet != nil:
		return []string{m.Sheet.Title.In(domain.Indonesian), m.Sheet.Title.In(domain.English)}
	case m.Letter != nil:
		return []string{m.Letter.Number}
	case m.Outside != nil:
		return []string{m.Outside.Name}
	}
	return nil
}

// notesToRead returns the notes that can be on the page, and how many others are sure to match.
func (q HistorySearch) notesToRead(index *noteindex.List, zone *time.Location) (some []*noteindex.Outline, unread int, err error) {
	if q.Kind != "" && q.Kind != (Moment{Note: new(domain.Note)}).Kind() {
		return nil, 0, nil
	}
	if q.Words != "" || q.From != "" || q.Until != "" {
		return index.Where(func(n *noteindex.Outline) bool {
			day := domain.DayOf(n.At.In(zone))
			return day >= q.From && (q.Until == "" || day <= q.Until)
		}), 0, nil
	}
	limit, err := paging.Limit(q.Limit)
	if err != nil {
		return nil, 0, err
	}
	some, err = index.After(q.Cursor, limit)
	return some, len(index.All) - len(some), err
}
