// Package setaside lists what a restore or a repair leaves for staff: work that only a former data folder has,
// repaired cases that wait for a check, and the times whose work is missing.
package setaside

import (
	"context"
	"errors"
	"slices"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/node/internal/restorestate"
	"serasi/node/room"
)

// ofRestore names these use cases in the audit trail.
const ofRestore = "restore"

// A Service has the use cases.
type Service struct {
	base room.Base
	gate access.Gate
}

// New returns the service of a node.
func New(base room.Base) *Service { return &Service{base, access.Gate{Clock: base.Clock}} }

var errNoItem = casework.NotFound.Because("there is no such record")

// Finish takes an item off the list, once its work is entered again. The error is NotFound or Forbidden.
func (s *Service) Finish(ctx context.Context, by casework.Actor, id string) error {
	act := s.decidingAct(by)
	return s.base.WriteVia(ctx, by, act, ofRestore, func(r *casework.Reader) error {
		if err := r.May(act, &casework.Case{Lead: by.User}); err != nil {
			return err
		}
		work, err := stored.Need[restorestate.SetAsideWork](r, table.SetAside, casework.NodeOwner, id, errNoItem)
		if err != nil {
			return err
		}
		c, err := openForDecision(r, act, work)
		if err != nil {
			return err
		}
		if slices.ContainsFunc(work.Entries, func(e entry) bool { return !s.seesInFile(r, by, c, e) }) {
			return casework.Forbidden.Because("this part of the case needs a grant that you do not have")
		}
		return r.Delete(table.SetAside, casework.NodeOwner, id)
	})
}

func openForDecision(r *casework.Reader, act casework.Action, work restorestate.SetAsideWork) (casework.Case, error) {
	if !lacksCase(r, work) {
		return r.CaseBehind(act, work.Case, errNoItem)
	}
	c := work.StandIn()
	_, err := r.Open(act, c.Unopened(), errNoItem)
	return c, err
}

func lacksCase(tx casework.Tx, work restorestate.SetAsideWork) bool {
	if work.Case == "" {
		return true
	}
	_, err := casework.UnopenedCase(tx, work.Case)
	return errors.Is(err, casework.NotFound)
}

// ConfirmCheck opens a repaired case again. The access check lets only its lead and holders of all grants do that.
func (s *Service) ConfirmCheck(ctx context.Context, by casework.Actor, id casework.CaseID) error {
	return s.base.WriteCase(ctx, by, s.decidingAct(by), ofRestore, id, func(r *casework.Reader, _ casework.Case) error {
		return restorestate.ClearUnchecked(r, id)
	})
}

// decidingAct is the right by which a user answers for a case: as head or supervisor, or else as its lead.
func (s *Service) decidingAct(by casework.Actor) casework.Action {
	if s.gate.Ever(by, casework.Assign) {
		return casework.Assign
	}
	return casework.WriteCase
}

// Keepers returns the hook for erasure.
func (*Service) Keepers() []room.Keeper {
	about := func(_ casework.Tx, work restorestate.SetAsideWork, row *room.Row) error {
		row.Who, row.Number, row.Day = room.WhoIs(work.Claims...), work.Number, casework.DayOf(work.Listed)
		if work.Case != "" {
			row.Cases = []casework.CaseID{work.Case}
		}
		return nil
	}
	label := casework.Label{ID: "Yang tertinggal di server lama", EN: "Work left on the old server"}
	return []room.Keeper{{Table: table.SetAside, Label: label, Search: room.Each(table.SetAside, about)}}
}

// Answers returns the handlers of domain events.
func (*Service) Answers() room.Answers {
	return room.Answers{
		Death:           room.Nothing[room.Death]("the file must be complete after a death too"),
		Handover:        room.Nothing[room.Handover]("the former lead keeps the task, and tells the other balai"),
		ClosedCase:      room.Nothing[room.ClosedCase]("the file of a closed case must be complete too"),
		Joined:          room.Nothing[room.Joined]("an item is about one case"),
		ClosedAccount:   room.Nothing[room.ClosedAccount]("the task passes to the supervisor or the head"),
		ChangedCalendar: room.Nothing[room.ChangedCalendar]("an item is due on any day"),
		Retracted:       room.Nothing[room.Retracted]("an item quotes only entries that the file lacks"),
	}
}
