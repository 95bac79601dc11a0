package batch

import (
	"cmp"
	"context"
	"slices"

	"serasi/node/care/workshop"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/referrals/programme"
)

// An operation ties an action to the use cases of a single case. Each of do and undo must be one write of a Guard.
type operation struct {
	do, undo func(step, context.Context) error
	// The checks run first, in the same transaction. They leave out what a user should decide case by case. Both may be nil.
	check, checkUndo func(step, domain.Tx, domain.Case) error

	adds      table.Name // gets one row for each case, if the action makes entries
	perPerson bool       // a person with two selected cases gets it once
}

var operations = map[string]operation{
	Assign: {do: step.assign, undo: step.assignBack},
	Close:  {do: step.discharge, check: step.checkClosure, undo: step.reopen},
	Refer:  {check: step.checkReferral},
	RecordService: {
		do: step.addService, check: step.checkService, undo: step.retract, checkUndo: unchanged(table.Services),
		adds: table.Services, perPerson: true,
	},
	ScheduleVisit: {
		do: step.addVisit, check: step.checkVisit, undo: step.retract, checkUndo: unchanged(table.Tasks),
		adds: table.Tasks, perPerson: true,
	},
	Enrol: {
		do: step.enrol, check: step.checkInCare, undo: step.retract, checkUndo: unchanged(table.Provisions),
		adds: table.Provisions, perPerson: true,
	},
	Review: {
		do: step.review, check: step.checkReview, undo: step.retract, checkUndo: unchanged(table.Conferences),
		adds: table.Conferences,
	},
	Propose: {do: step.propose, undo: step.withdraw, checkUndo: step.checkUnsigned, adds: table.Nominees, perPerson: true},
}

// A step is the work on one case.
type step struct {
	*Service
	item
	by domain.Actor
	in *BatchInput // nil in an undo
}

var (
	errHasEntry = domain.Conflict.Because("the case already has this entry")
	errDied     = domain.Conflict.Because("this person has died; continue in their own case")
)

func (s step) assign(ctx context.Context) error     { return s.assignTo(ctx, s.After) }
func (s step) assignBack(ctx context.Context) error { return s.assignTo(ctx, s.Before) }

func (s step) assignTo(ctx context.Context, to assignment) error {
	_, err := s.cfg.Cases.Edit(ctx, s.by, s.Case, s.Version, domain.Patch{Lead: &to.Lead, Unit: &to.Unit})
	return err
}

func (s step) addService(ctx context.Context) error {
	_, err := s.care.Services.Add(ctx, s.by, s.Case, *s.in.Service)
	return err
}

func (s step) checkService(tx domain.Tx, c domain.Case) error {
	if doubts := care.DayDoubts(c, s.in.Service.Day, s.cfg.Now()); len(doubts) > 0 {
		return domain.JoinFieldErrors(domain.FieldError{Field: doubts[0].Field, Words: doubts[0].Words})
	}
	if err := checkIsNew(tx, care.ServicesTable, c.ID, *s.in.Service); err != nil {
		return err
	}
	return checkAidIsNew(tx, c, *s.in.Service)
}

func (s step) addVisit(ctx context.Context) error {
	_, err := s.care.AddTask(ctx, s.by, s.Case, s.in.Visit.task())
	return err
}

func (s step) checkVisit(tx domain.Tx, c domain.Case) error {
	if c.Died != "" {
		return errDied
	}
	return checkIsNew(tx, care.TasksTable, c.ID, s.in.Visit.task())
}

// checkIsNew catches a second batch with the same content, such as one that a colleague made.
func checkIsNew[T comparable](tx domain.Tx, t stored.Table[care.Record[T]], id domain.CaseID, entry T) error {
	records, err := care.RecordsOf(tx, t, id)
	if slices.ContainsFunc(records, func(r care.Record[T]) bool { return r.Data == entry }) {
		return errHasEntry
	}
	return err
}

func (s step) enrol(ctx context.Context) error {
	_, err := s.cfg.Courses.SetParticipant(ctx, s.by, s.Case, s.in.Course, workshop.Participation{})
	return err
}

func (step) checkInCare(_ domain.Tx, c domain.Case) error {
	switch {
	case c.Died != "":
		return errDied
	case c.State == domain.Closed:
		return c.Editable()
	}
	return nil
}

func (s step) retract(ctx context.Context) error {
	_, err := s.cfg.Cases.Retract(ctx, s.by, s.Case, caseload.NewRetraction{Entry: s.Entry, Reason: revocation.WrongContent})
	if slices.Contains(domain.FieldErrors(err), caseload.AidNeedsReason) {
		return errSignedAid
	}
	return err
}

// unchanged keeps an entry that somebody has corrected or completed since.
func unchanged(t table.Name) func(step, domain.Tx, domain.Case) error {
	return func(s step, tx domain.Tx, _ domain.Case) error {
		record, err := care.JSONRecords(t).Row(tx, s.Case, s.Entry)
		if record.Version > 1 {
			return domain.Conflict.Because("this entry was changed afterwards; take it back in the case itself")
		}
		return err
	}
}

func (s step) propose(ctx context.Context) error {
	_, err := s.cfg.Proposals.Propose(ctx, s.by, s.in.Proposal.forCase(s.Case))
	return err
}

func (s step) withdraw(ctx context.Context) error {
	answer := programme.ProposalAnswer{Cases: []domain.CaseID{s.Case}, Answer: programme.Withdrawn}
	return s.cfg.Proposals.Answer(ctx, s.by, s.Entry, answer)
}

func (s step) checkUnsigned(tx domain.Tx, _ domain.Case) error {
	nomination, err := programme.NomineesTable.Row(tx, s.Case, s.Entry)
	if nomination.State == programme.Sent {
		return domain.Conflict.Because("the letter is signed already; withdraw the person on the page of the proposal")
	}
	return err
}

func (s step) discharge(ctx context.Context) error {
	_, err := s.care.Discharge(ctx, s.by, s.Case, s.Version, *s.in.Closure)
	return err
}

func (s step) checkClosure(tx domain.Tx, c domain.Case) error {
	if err := cmp.Or(c.Editable(), s.checkInCare(tx, c)); err != nil {
		return err
	}
	return s.cfg.Cases.CheckDirectClosure(tx, s.by, c)
}

func (s step) reopen(ctx context.Context) error {
	_, err := s.cfg.Cases.TakeBackClosure(ctx, s.by, s.Case, s.Version, "")
	return err
}

func (s step) checkReferral(_ domain.Tx, c domain.Case) error {
	if c.Died != "" {
		return errDied
	}
	obstacles, err := s.cfg.ReferralObstacles(c)
	for _, o := range obstacles {
		if o.Case == c.ID { // the others are about the node, and pass by themselves
			return domain.JoinFieldErrors(domain.FieldError{Field: o.Field, Words: o.Words})
		}
	}
	return err
}
