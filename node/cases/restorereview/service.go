// Package restorereview takes over the work that only a former data folder has, and lists what a restore or a repair
// leaves for staff: the rest of that work, cases that wait for a check, and the times whose work is missing.
//
// The work of a former folder goes through these steps:
//
//  1. The restore calls Compare, which makes one list for each case (compare.go, describe.go).
//  2. For the folder that this restore has set aside, it calls Found.KeepForTakeOver. That adds the notes, documents,
//     doses and other new rows to their lists (keep.go). Found.Store writes the lists into the restored store.
//  3. The started node calls Service.TakeOverSavedWork, which has package caseload merge those rows (takeover.go).
//  4. Staff read what is left, enter it again, and finish each list (list.go, Service.Finish).
package restorereview

import (
	"context"
	"errors"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

// ofRestore names these use cases in the audit trail.
const ofRestore = "restore"

// A Service has the use cases.
type Service struct {
	base       feature.Base
	authorizer access.Authorizer
	cases      Cases
	blobs      Blobs

	tidyFolders func(context.Context) error

	// awaitsArrival has the ids of the lists whose rows wait for a transfer to bring their case again.
	// TakeOverSavedWork writes it, first at the start and then only from watchArrivals.
	awaitsArrival []restorestate.SetAsideWork
}

// New returns the service of a node. tidyFolders deletes the former folders whose destruction is confirmed.
func New(base feature.Base, cases Cases, blobs Blobs, tidyFolders func(context.Context) error) *Service {
	return &Service{base: base, authorizer: access.Authorizer{Clock: base.Clock}, cases: cases, blobs: blobs, tidyFolders: tidyFolders}
}

var errNoItem = domain.NotFound.Because("there is no such record")

// Finish takes an item off the list, once its work is entered again. The error is NotFound or Forbidden.
func (s *Service) Finish(ctx context.Context, by domain.Actor, id string) error {
	act := s.decidingAct(by)
	return s.base.WriteVia(ctx, by, act, ofRestore, func(r *domain.GuardedTx) error {
		if err := r.May(act, &domain.Case{Lead: by.User}); err != nil {
			return err
		}
		work, err := restorestate.SetAsideTable.Need(r, domain.NodeOwner, id, errNoItem)
		if err != nil {
			return err
		}
		c, err := openForDecision(r, act, work)
		if err != nil {
			return err
		}
		if slices.ContainsFunc(work.Entries, func(e entry) bool { return !s.seesInFile(r, by, c, e) }) {
			return domain.Forbidden.Because("this part of the case needs a grant that you do not have")
		}
		return r.Delete(table.SetAside, domain.NodeOwner, id)
	})
}

func openForDecision(r *domain.GuardedTx, act domain.Action, work restorestate.SetAsideWork) (domain.Case, error) {
	if !lacksCase(r, work) {
		return r.CaseBehind(act, work.Case, errNoItem)
	}
	c := work.StandIn()
	_, err := r.Open(act, c.Unopened(), errNoItem)
	return c, err
}

func lacksCase(tx domain.Tx, work restorestate.SetAsideWork) bool {
	if work.Case == "" {
		return true
	}
	_, err := domain.UnopenedCase(tx, work.Case)
	return errors.Is(err, domain.NotFound)
}

// ConfirmCheck opens a repaired case again. The access check lets only its lead and holders of all grants do that.
func (s *Service) ConfirmCheck(ctx context.Context, by domain.Actor, id domain.CaseID) error {
	return s.base.WriteCase(ctx, by, s.decidingAct(by), ofRestore, id, func(r *domain.GuardedTx, _ domain.Case) error {
		return restorestate.ClearUnchecked(r, id)
	})
}

// decidingAct is the right by which a user answers for a case: as head or supervisor, or else as its lead.
func (s *Service) decidingAct(by domain.Actor) domain.Action {
	if s.authorizer.Ever(by, domain.Assign) {
		return domain.Assign
	}
	return domain.WriteCase
}

// tableHooks returns the hooks for erasure and for housekeeping.
func (s *Service) tableHooks() []feature.TableHooks {
	about := func(_ domain.Tx, work restorestate.SetAsideWork, row *feature.Row) error {
		row.Who, row.Number, row.Day = feature.WhoIs(work.Claims...), work.Number, domain.DayOf(work.Listed.In(s.base.Zone))
		row.Key = work.SavedUnder
		if work.Case != "" {
			row.Cases = []domain.CaseID{work.Case}
		}
		return nil
	}
	label := domain.Label{ID: "Yang tertinggal di server lama", EN: "Work left on the old server"}
	search := feature.Each(restorestate.SetAsideTable, about)
	return []feature.TableHooks{{Table: table.SetAside, Label: label, Search: search, Files: savedDocuments}}
}

// Hooks implements feature.Feature.
func (s *Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: s.eventHandlers(), Tables: s.tableHooks(), Run: s.watchArrivals, Tasks: Tasks()}
}

// eventHandlers returns the handlers of domain events.
func (*Service) eventHandlers() feature.EventHandlers {
	return feature.EventHandlers{
		Death:           feature.Ignore[feature.Death]("the file must be complete after a death too"),
		Handover:        feature.Ignore[feature.Handover]("the former lead keeps the task, and tells the other balai"),
		ClosedCase:      feature.Ignore[feature.ClosedCase]("the file of a closed case must be complete too"),
		Joined:          feature.Ignore[feature.Joined]("an item is about one case"),
		ClosedAccount:   feature.Ignore[feature.ClosedAccount]("the task passes to the supervisor or the head"),
		ChangedCalendar: feature.Ignore[feature.ChangedCalendar]("an item is due on any day"),
		Retracted:       feature.Ignore[feature.Retracted]("an item quotes only entries that the file lacks"),
	}
}
