package outreach

import (
	"context"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

// tableHooks look after the lists of trips.
func (s *Service) tableHooks() []feature.TableHooks {
	return []feature.TableHooks{{
		Table: table.TripPeople,
		Label: domain.Label{ID: "Baris dalam daftar penjangkauan", EN: "A line on the list of a trip"},
		Sweep: s.Sweep,
		Unfinished: feature.UnfinishedWhere(tripRowsTable, func(t tripRow) (bool, []domain.CaseID) {
			return t.Waiting > 0, nil
		}),
		Search: feature.Each(tripPeopleTable, func(_ domain.Tx, p personRow, r *feature.Row) error {
			r.Cases, r.Names, r.Number, r.Day = append(p.Earlier, p.Case), []string{p.Name}, p.Number, domain.DayOf(p.At.In(s.cfg.Zone))
			return nil
		}),
		Erase: func(ctx context.Context, erased feature.Who, rows []feature.Row) error {
			return feature.Change(ctx, s.cfg.Store, rows, func(tx domain.Tx, r feature.Row) error { return forgetLine(tx, erased.Cases, r) })
		},
	}}
}

// Sweep destroys the lists that were kept for KeepDays. Plans, reports and counts stay.
func (s *Service) Sweep(ctx context.Context) error {
	var all, due []tripRow
	var keys []string
	isDue := func(t tripRow) bool {
		return t.Key != "" && t.Closed != "" && t.Waiting == 0 && t.Closed.Plus(KeepDays) <= s.cfg.Today()
	}
	err := s.cfg.Store.View(func(tx domain.Tx) (err error) {
		all, err = tripRowsTable.Rows(tx, domain.NodeOwner)
		return err
	})
	if err != nil || !slices.ContainsFunc(all, isDue) {
		return err
	}
	// Nothing is written under the key of a trip that is marked, so marking comes first.
	err = s.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		for _, seen := range all {
			if !isDue(seen) {
				continue
			}
			t, err := loadTrip(tx, seen.ID)
			if err == nil && isDue(t) {
				t.Erased = true
				due, keys, err = append(due, t), append(keys, t.Key), t.put(tx)
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil || len(due) == 0 {
		return err
	}
	if err := s.cfg.Shred(ctx, keys...); err != nil {
		return err
	}
	return s.cfg.Store.Update(ctx, func(tx domain.Tx) (err error) {
		for _, t := range due {
			t.Key = ""
			if err := t.put(tx); err != nil {
				return err
			}
		}
		return nil
	})
}

// forgetLine keeps the line, which counts. If it only bears the same name it loses only its
// words: it may be a namesake who waits.
func forgetLine(tx domain.Tx, cases []domain.CaseID, r feature.Row) error {
	var p personRow
	if found, err := tripPeopleTable.Get(tx, r.Owner, r.ID, &p); err != nil || !found {
		return err
	}
	if slices.ContainsFunc(r.Cases, func(id domain.CaseID) bool { return slices.Contains(cases, id) }) {
		p.Initials, p.SharedFacts = erasedInitials, erasedFacts
		p.Case, p.Earlier = "", nil
	}
	p.strip()
	return tripPeopleTable.Put(tx, r.Owner, r.ID, p)
}

// What remains of the line of an erased case.
var (
	erasedInitials = domain.Person{}.Initials()
	erasedFacts    = SharedFacts{Need: "other"}
)

func looksErased(initials string, facts SharedFacts) bool {
	return initials == erasedInitials && facts == erasedFacts
}

// dropNames deletes name, note and whereabouts of the lines that pick accepts. It may change them further.
func (t tripRow) dropNames(tx domain.Tx, pick func(*personRow) bool) error {
	people, err := t.people(tx)
	if err != nil {
		return err
	}
	for _, p := range people {
		if pick(&p) {
			p.strip()
			if err := tripPeopleTable.Put(tx, t.Key, p.Number, p); err != nil {
				return err
			}
		}
	}
	return nil
}
