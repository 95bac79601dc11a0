package report_test

import (
	"context"
	"fmt"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/office/report"
)

// BenchmarkMonth counts one month, and the list of thirteen, of a node with 20,000 cases of five years:
// with stays of a hundred days, and with everybody still here. Twelve months are signed. Before
// each count a case is added that changes all months.
func BenchmarkMonth(b *testing.B) {
	for _, days := range []int{100, 10_000} {
		w := newWorld(b)
		w.fill(20_000, days)
		w.now = time.Date(2026, 11, 22, 9, 0, 0, 0, w.zone)
		for back := range 12 {
			month := report.Month("2026-10").Add(-back)
			_, err := w.desk.Sign(b.Context(), head, month, w.get(month).Hash)
			w.must(err)
		}
		measure := func(name string, count func()) {
			b.Run(fmt.Sprintf("%d days/%s", days, name), func(b *testing.B) {
				for count(); b.Loop(); count() {
					w.put(func(tx domain.Tx) error { return w.row(tx, 0, w.now.AddDate(-2, 0, 0), 10_000) })
				}
			})
		}
		measure("first", func() { w.desk = w.newService(w.db); w.get("2026-11") })
		b.Run(fmt.Sprintf("%d days/first after a start", days), func(b *testing.B) {
			for b.Loop() {
				b.StopTimer()
				w.desk = w.startedService(w.db)
				b.StartTimer()
				w.get("2026-11")
			}
		})
		measure("one", func() { w.get("2026-10") })
		measure("thirteen", func() { w.must(w.desk.Prepare(b.Context())) })
	}
}

// fill writes n cases, opened evenly over five years, each served for some days.
func (w *world) fill(n, days int) {
	w.Helper()
	start, every := time.Date(2022, 1, 1, 3, 0, 0, 0, time.UTC), 5*365*24*time.Hour/time.Duration(n)
	for from := 0; from < n; from += 500 {
		err := w.db.Update(context.Background(), func(tx domain.Tx) error {
			for i := from; i < min(from+500, n); i++ {
				if err := w.row(tx, i, start.Add(time.Duration(i)*every), days); err != nil {
					return err
				}
			}
			return nil
		})
		w.must(err)
	}
}

func (w *world) row(tx domain.Tx, i int, at time.Time, days int) error {
	id, person := w.id(), w.id()
	c := domain.Case{
		ID: domain.CaseID(id), Person: domain.PersonID(person), Number: fmt.Sprintf("SRK-2026-%05d", i), State: domain.Closed,
		Stage: domain.Termination, Cluster: "lansia", PPKS: []string{"13"}, Opened: at, Ended: at.AddDate(0, 0, days), Reason: "reunifikasi",
		Changed: at.AddDate(0, 0, days),
	}
	p := domain.Person{ID: c.Person, Cases: []domain.CaseID{c.ID}, Created: at, Claims: []domain.IdentityDetail{
		claim(domain.DetailName, "Orang Rekaan"), claim(domain.DetailSex, "P"), claim(domain.DetailBorn, "1950-03"),
		claim(domain.DetailRegion, "33.72.04"),
	}}
	if err := tx.Put(table.Cases, id, id, c); err != nil {
		return err
	}
	if err := tx.Put(table.Persons, id, person, p); err != nil {
		return err
	}
	for j, s := range []domain.HistoryEntry{{What: domain.WasMoved, Stage: domain.Agreement},
		{What: domain.WasMoved, Stage: domain.Assessment},
		{What: domain.WasMoved, Stage: domain.Planning}, {What: domain.WasMoved, Stage: domain.Implementation}, {What: domain.WasClosed, Stage: domain.Termination}} {
		s.ID, s.Case, s.Balai, s.At = w.id(), c.ID, "SRK", at.AddDate(0, 0, j*25)
		if s.What == domain.WasClosed {
			s.At = c.Ended
		}
		if err := tx.Put(table.Steps, id, s.ID, s); err != nil {
			return err
		}
	}
	for j := range 4 {
		n := domain.Note{ID: domain.NoteID(w.id()), Case: c.ID, Kind: "progress", Text: "Makan sendiri.", At: at.AddDate(0, 0, j*20), Balai: "SRK"}
		if err := tx.Put(table.Notes, id, string(n.ID), n); err != nil {
			return err
		}
	}
	return nil
}
