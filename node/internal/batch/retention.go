package batch

import (
	"cmp"
	"context"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/node/room"
)

// Answers returns the handlers of domain events.
func (*Service) Answers() room.Answers {
	return room.Answers{
		Death:           room.Nothing[room.Death]("the use case checks each person when their turn comes"),
		Handover:        room.Nothing[room.Handover]("the use case checks each case when its turn comes"),
		ClosedCase:      room.Nothing[room.ClosedCase]("the use case checks each case when its turn comes"),
		Joined:          room.Nothing[room.Joined]("an item is about one case"),
		ClosedAccount:   room.Nothing[room.ClosedAccount]("the account is checked again while a batch runs"),
		ChangedCalendar: room.Nothing[room.ChangedCalendar]("a batch runs on any day"),
		Retracted:       room.Nothing[room.Retracted]("an item keeps its outcome, and quotes no entry"),
	}
}

// Keepers returns the hooks for erasure and retention.
func (s *Service) Keepers() []room.Keeper {
	return []room.Keeper{
		{Table: table.Batches, Search: room.Each(table.Batches, casesOfInput), Erase: s.eraseInput, Sweep: s.sweep},
		room.PointingTo(table.BatchItems, func(it item) []casework.CaseID { return []casework.CaseID{it.Case} }),
	}
}

// casesOfInput says whom the typed text of an unfinished batch may be about.
func casesOfInput(tx casework.Tx, h header, row *room.Row) error {
	if h.Input == nil {
		return nil
	}
	items, err := h.items(tx)
	for _, it := range items {
		row.Cases = append(row.Cases, it.Case)
	}
	return err
}

func (s *Service) eraseInput(ctx context.Context, _ room.Who, rows []room.Row) error {
	return room.Change(ctx, s.cfg.Store, rows, func(tx casework.Tx, row room.Row) error {
		h, err := stored.Row[header](tx, table.Batches, row.Owner, row.ID)
		switch h.State {
		case Previewed:
			return h.delete(tx)
		case Running:
			return h.endRun(tx, Finished)
		default:
			return err
		}
	})
}

func (s *Service) isExpired(h header) bool {
	life := time.Duration(table.Batches.Days()) * 24 * time.Hour
	if h.State == Previewed {
		life = previewLife
	}
	return !h.State.Busy() && casework.Elapsed(s.cfg.Clock(), h.Created) > life
}

func (s *Service) sweep(ctx context.Context) error {
	return s.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		expired, err := stored.Where(tx, table.Batches, s.isExpired)
		for _, h := range expired {
			err = cmp.Or(err, h.delete(tx))
		}
		return err
	})
}
