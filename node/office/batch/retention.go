package batch

import (
	"context"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

// Hooks implements feature.Feature.
func (s *Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: s.eventHandlers(), Tables: s.tableHooks(), Run: s.Run}
}

// eventHandlers returns the handlers of domain events.
func (*Service) eventHandlers() feature.EventHandlers {
	return feature.EventHandlers{
		Death:           feature.Ignore[feature.Death]("the use case checks each person when their turn comes"),
		Handover:        feature.Ignore[feature.Handover]("the use case checks each case when its turn comes"),
		ClosedCase:      feature.Ignore[feature.ClosedCase]("the use case checks each case when its turn comes"),
		Joined:          feature.Ignore[feature.Joined]("an item is about one case"),
		ClosedAccount:   feature.Ignore[feature.ClosedAccount]("the account is checked again while a batch runs"),
		ChangedCalendar: feature.Ignore[feature.ChangedCalendar]("a batch runs on any day"),
		Retracted:       feature.Ignore[feature.Retracted]("an item keeps its outcome, and quotes no entry"),
	}
}

// tableHooks returns the hooks for erasure and retention.
func (s *Service) tableHooks() []feature.TableHooks {
	return []feature.TableHooks{
		{Table: table.Batches, Search: feature.Each(batchesTable, casesOfInput), Erase: s.eraseInput, Sweep: s.sweep},
		feature.PointingTo(batchItemsTable, func(it item) []domain.CaseID { return []domain.CaseID{it.Case} }),
	}
}

// casesOfInput says whom the typed text of an unfinished batch may be about.
func casesOfInput(tx domain.Tx, h header, row *feature.Row) error {
	if h.Input == nil {
		return nil
	}
	items, err := h.items(tx)
	for _, it := range items {
		row.Cases = append(row.Cases, it.Case)
	}
	return err
}

func (s *Service) eraseInput(ctx context.Context, _ feature.Who, rows []feature.Row) error {
	return feature.Change(ctx, s.cfg.Store, rows, func(tx domain.Tx, row feature.Row) error {
		h, err := batchesTable.Row(tx, row.Owner, row.ID)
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
	return !h.State.Busy() && domain.Elapsed(s.cfg.Clock(), h.Created) > life
}

func (s *Service) sweep(ctx context.Context) error {
	return s.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		expired, err := batchesTable.Where(tx, s.isExpired)
		if err != nil {
			return err
		}
		for _, h := range expired {
			if err := h.delete(tx); err != nil {
				return err
			}
		}
		return nil
	})
}
