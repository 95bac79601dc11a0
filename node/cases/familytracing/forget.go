package familytracing

import (
	"context"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

// tableHooks look after what lies beside the cases.
func (s *Service) tableHooks() []feature.TableHooks {
	return []feature.TableHooks{{
		Table: table.TracingMatters,
		Search: feature.Each(tracingMattersTable, func(_ domain.Tx, m TrackingRecord, r *feature.Row) error {
			r.Cases = []domain.CaseID{m.Case}
			return nil
		}),
		Erase: s.erase,
		Sweep: s.sweepMatters,
	}, {
		Table: table.TracingHeard,
		Sweep: s.sweepHeard,
	}}
}

// erase takes back what other balai have, and keeps only the ids by which that is said again.
func (s *Service) erase(ctx context.Context, erased feature.Who, rows []feature.Row) error {
	s.list.drop(erased.Cases...)
	s.list.follower.Reset() // if the erasure fails, the dropped cases must come back
	return feature.Change(ctx, s.cfg.Store, rows, func(tx domain.Tx, r feature.Row) error {
		m, err := trackingRecordOf(tx, r.ID)
		if err != nil || m.ID == "" {
			return err
		}
		m.Case = ""
		return s.end(tx, m, true)
	})
}

func (s *Service) sweepMatters(ctx context.Context) error {
	return s.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		old, err := trackingRecords(tx, func(m TrackingRecord) bool {
			return m.Ended && m.Until.Plus(table.TracingMatters.Days()) < s.cfg.Today()
		})
		if err != nil {
			return err
		}
		for _, m := range old {
			if err := tx.Delete(table.TracingMatters, domain.NodeOwner, m.ID); err != nil {
				return err
			}
		}
		return nil
	})
}

func (s *Service) sweepHeard(ctx context.Context) error {
	s.list.follower.Reset() // a case that did not open is tried again
	return s.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		old, err := eachHeard(tx, func(h heardRow) bool { return h.Day.Plus(table.TracingHeard.Days()) < s.cfg.Today() })
		if err != nil {
			return err
		}
		for id := range old {
			if err := tx.Delete(table.TracingHeard, domain.NodeOwner, id); err != nil {
				return err
			}
		}
		return nil
	})
}
