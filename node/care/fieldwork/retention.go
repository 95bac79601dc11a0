package fieldwork

import (
	"context"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

// Hooks implements feature.Feature.
func (s *Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: s.eventHandlers(), Tables: s.tableHooks(), Tasks: Tasks(s.cfg.Cases)}
}

// eventHandlers returns the handlers of domain events.
func (*Service) eventHandlers() feature.EventHandlers {
	return feature.EventHandlers{
		Death:           feature.Ignore[feature.Death]("the case is checked when a phone asks or an entry is filed"),
		Handover:        feature.Ignore[feature.Handover]("an entry about somebody who was taken along follows their case"),
		ClosedCase:      feature.Ignore[feature.ClosedCase]("the case is checked when a phone asks or an entry is filed"),
		Joined:          feature.Ignore[feature.Joined]("an entry is filed in the case that it names"),
		ClosedAccount:   feature.Ignore[feature.ClosedAccount]("an entry of a closed account waits for a decision"),
		ChangedCalendar: feature.Ignore[feature.ChangedCalendar]("a pack expires after calendar days"),
		Retracted:       feature.Ignore[feature.Retracted]("a phone gets the changed card at its next contact"),
	}
}

// tableHooks returns the hooks for erasure and retention.
func (s *Service) tableHooks() []feature.TableHooks {
	return []feature.TableHooks{
		{Table: table.FieldPacks, Sweep: s.sweep},
		{
			Table: table.FieldEntries, Label: domain.Label{ID: "Isian dari lapangan", EN: "Entry from the field"},
			Search: feature.Each(fieldCardsTable, s.whoIsIn), Erase: s.erase,
			Unfinished: feature.UnfinishedWhere(fieldCardsTable, func(c Card) (bool, []domain.CaseID) { return true, []domain.CaseID{c.Case} }),
		},
	}
}

func (s *Service) whoIsIn(tx domain.Tx, card Card, row *feature.Row) (err error) {
	if card.Kind == KindPerson {
		var e FieldEntry
		e, err = card.entry(tx)
		row.Who = feature.WhoIs(e.intake(card.At).Claims...)
	}
	row.Cases = []domain.CaseID{card.Case}
	row.Day = domain.DayOf(card.At.In(s.cfg.Zone))
	return err
}

func (s *Service) erase(ctx context.Context, _ feature.Who, rows []feature.Row) error {
	return feature.Change(ctx, s.cfg.Store, rows, func(tx domain.Tx, row feature.Row) error {
		card, err := readCard(tx, row.ID)
		if card.ID == "" {
			return err
		}
		return card.discard(tx)
	})
}

func (s *Service) sweep(ctx context.Context) error {
	life := time.Duration(table.FieldPacks.Days()) * 24 * time.Hour
	return s.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		old, err := fieldPacksTable.IDsWhere(tx, func(p packRow) bool { return domain.Since(s.cfg.Clock(), p.At) > life })
		if err != nil {
			return err
		}
		for _, id := range old {
			if err := tx.Delete(table.FieldPacks, domain.NodeOwner, id); err != nil {
				return err
			}
		}
		return nil
	})
}
