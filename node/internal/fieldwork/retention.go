package fieldwork

import (
	"context"
	"errors"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/node/room"
)

// Answers returns the handlers of domain events.
func (*Service) Answers() room.Answers {
	return room.Answers{
		Death:           room.Nothing[room.Death]("the case is checked when a phone asks or an entry is filed"),
		Handover:        room.Nothing[room.Handover]("an entry about somebody who was taken along follows their case"),
		ClosedCase:      room.Nothing[room.ClosedCase]("the case is checked when a phone asks or an entry is filed"),
		Joined:          room.Nothing[room.Joined]("an entry is filed in the case that it names"),
		ClosedAccount:   room.Nothing[room.ClosedAccount]("an entry of a closed account waits for a decision"),
		ChangedCalendar: room.Nothing[room.ChangedCalendar]("a pack expires after calendar days"),
		Retracted:       room.Nothing[room.Retracted]("a phone gets the changed card at its next contact"),
	}
}

// Keepers returns the hooks for erasure and retention.
func (s *Service) Keepers() []room.Keeper {
	return []room.Keeper{
		{Table: table.FieldPacks, Sweep: s.sweep},
		{
			Table: table.FieldEntries, Label: casework.Label{ID: "Isian dari lapangan", EN: "Entry from the field"},
			Search: room.Each(table.FieldCards, s.whoIsIn), Erase: s.erase,
			Unfinished: room.UnfinishedWhere(table.FieldCards, func(c Card) (bool, []casework.CaseID) { return true, []casework.CaseID{c.Case} }),
		},
	}
}

func (s *Service) whoIsIn(tx casework.Tx, card Card, row *room.Row) (err error) {
	if card.Kind == KindPerson {
		var e FieldEntry
		e, err = card.entry(tx)
		row.Who = room.WhoIs(e.intake(card.At).Claims...)
	}
	row.Cases = []casework.CaseID{card.Case}
	row.Day = casework.DayOf(card.At.In(s.cfg.Zone))
	return err
}

func (s *Service) erase(ctx context.Context, _ room.Who, rows []room.Row) error {
	return room.Change(ctx, s.cfg.Store, rows, func(tx casework.Tx, row room.Row) error {
		card, err := readCard(tx, row.ID)
		if card.ID == "" {
			return err
		}
		return card.discard(tx)
	})
}

func (s *Service) sweep(ctx context.Context) error {
	life := time.Duration(table.FieldPacks.Days()) * 24 * time.Hour
	return s.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		old, err := stored.IDsWhere(tx, table.FieldPacks, func(p packRow) bool { return casework.Since(s.cfg.Clock(), p.At) > life })
		for _, id := range old {
			err = errors.Join(err, tx.Delete(table.FieldPacks, casework.NodeOwner, id))
		}
		return err
	})
}
