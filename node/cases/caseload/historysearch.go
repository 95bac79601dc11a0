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
	Kind   string     `json:"kind,omitempty" enum:"step,note,document,consent,handoff,form,care,letter,partner,move"`
	From   domain.Day `json:"from,omitempty" doc:"First day"`
	Until  domain.Day `json:"until,omitempty" doc:"Last day"`
	Cursor string     `json:"cursor,omitempty"`
	Limit  int        `json:"limit,omitempty"`
}

func (q HistorySearch) check() error {
	var f domain.Checker
	if q.Kind != "" && !slices.Contains(TimelineKinds, q.Kind) {
		f.Addf("kind", "is not in the list")
	}
	f.Text("q", q.Words, domain.MaxValue)
	f.Day("from", q.From)
	f.Day("until", q.Until)
	f.InOrder("until", q.From, q.Until)
	return domain.JoinFieldErrors(f...)
}

// matches must get an entry as its reader gets it, so that a hit tells nothing of a hidden text.
func (q HistorySearch) matches(m TimelineEntry, zone *time.Location) bool {
	day := domain.DayOf(m.At.In(zone))
	if q.Kind != "" && m.Kind() != q.Kind || day < q.From || q.Until != "" && day > q.Until {
		return false
	}
	if m.IsRepeat() && q.Kind == "" {
		return false
	}
	if q.Words == "" {
		return true
	}
	text := strings.ToLower(strings.Join(m.texts(), "\n"))
	isMissing := func(word string) bool { return !strings.Contains(text, strings.Trim(word, `"',.?`)) }
	return !slices.ContainsFunc(strings.Fields(strings.ToLower(q.Words)), isMissing)
}

func (e TimelineEntry) texts() []string {
	switch {
	case e.Note != nil:
		return []string{e.Note.Text, e.Note.Activity, e.Note.Response, e.Note.FollowUp, e.Note.Place, e.Note.Event}
	case e.Document != nil:
		return []string{e.Document.Title, e.Document.Kind}
	case e.Step != nil:
		return []string{e.Step.Words}
	case e.Care != nil:
		return []string{e.Care.Words, e.Care.State}
	case e.Sheet != nil:
		return []string{e.Sheet.Title.In(domain.Indonesian), e.Sheet.Title.In(domain.English)}
	case e.Letter != nil:
		return []string{e.Letter.Number}
	case e.Outside != nil:
		return []string{e.Outside.Name}
	}
	return nil
}

// notesToRead returns the notes that can be on the page, and how many others are sure to match.
func (q HistorySearch) notesToRead(index *noteindex.List, zone *time.Location) (some []*noteindex.Outline, unread int, err error) {
	if q.Kind != "" && q.Kind != (TimelineEntry{Note: new(domain.Note)}).Kind() {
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
