package caseload

import (
	"cmp"
	"context"
	"slices"

	"serasi/node/cases/caseload/noteindex"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
)

// A Situation gathers what somebody needs to take up a case. Other use cases give each
// part by itself; this one needs a single transaction and a single audit line.
type Situation struct {
	Course
	Moments  []TimelineEntry // the history with the newest notes only, newest first
	Notes    *noteindex.List `json:"-"` // all of them, without their words
	Dues     []care.Due      // the soonest first
	Contacts []Contact       // who may be invited or called: nobody barred, and no reporter who stays unnamed
	Readers  []domain.UserID // the colleagues whom a note may be for

	Relatives []Relative
	Summary   Summary
	Earlier   *Summary // of the last case of somebody who has come back
}

// situationNotes is more than a page shows of them.
const situationNotes = 10

// Situation tells how a case stands, with relations in a language. The error is NotFound or Forbidden.
func (cs *Cases) Situation(
	ctx context.Context, by domain.Actor, id domain.CaseID, lang domain.Language,
) (Situation, error) {
	var s Situation
	err := cs.cfg.ReadCase(ctx, by, domain.ReadCase, ofTimeline, id, func(tx *domain.GuardedTx, c domain.Case) error {
		var err error
		if s.Notes, err = noteindex.Of(tx, id); err != nil {
			return err
		}
		newest := s.Notes.Newest()
		notes, err := cs.notesFor(tx, by, c, s.Notes, newest[:min(len(newest), situationNotes)])
		if err != nil {
			return err
		}
		moments, err := cs.moments(tx, c, notes)
		if err != nil {
			return err
		}
		slices.SortFunc(moments, func(a, b placedEntry) int { return cmp.Compare(a.key, b.key) })
		for _, m := range moments {
			s.Moments = append(s.Moments, m.TimelineEntry)
		}
		if s.Course, err = cs.courseOf(tx, c); err != nil {
			return err
		}
		if s.Dues, err = cs.Care().duesOf(tx, by, c); err != nil {
			return err
		}
		if s.Summary, err = cs.SummaryIn(tx, by, c, lang); err != nil {
			return err
		}
		s.Contacts = s.Summary.Contacts
		if s.Earlier, err = cs.earlierSummary(tx, by, c, lang); err != nil {
			return err
		}
		if s.Relatives, err = cs.relatives(tx, by, c); err != nil {
			return err
		}
		s.Readers, err = cs.otherReaders(tx, by, c, false)
		return err
	})
	return stored.ZeroOnError(s, err)
}
