package report_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"reflect"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/office/report"
)

// shown is what a service says about the year 2026.
func (w *world) shown(svc *report.Service) []any {
	w.Helper()
	compared, err1 := svc.Compare(w.Context(), head, "2026-05")
	own, err2 := svc.Companion(w.Context(), head, "2026-04", worker.User)
	w.must(errors.Join(err1, err2))
	return []any{compared, own}
}

// After each write, the service that has counted before says what a new one says.
func TestKeptFiguresAreNeverStale(t *testing.T) {
	w := newWorld(t)
	s := scribbler{world: w, dice: rand.New(rand.NewPCG(1, 2))}
	for step := range 160 {
		s.scribble(step)
		if kept, fresh := w.shown(w.desk), w.shown(w.newService(w.db)); !reflect.DeepEqual(kept, fresh) {
			t.Fatalf("after step %d:\nkept  %+v\nfresh %+v", step, kept, fresh)
		}
	}
}

// A scribbler writes random rows of every kind that a report reads.
type scribbler struct {
	*world
	dice *rand.Rand
	all  []domain.Case
}

func (s *scribbler) oneOf(words ...string) string { return words[s.dice.IntN(len(words))] }

func (s *scribbler) moment() time.Time {
	return time.Date(2026, 3, 20, s.dice.IntN(80*24), 0, 0, 0, s.zone)
}

func (s *scribbler) day() domain.Day { return domain.DayOf(s.moment()) }

func recordOf[T any](data T) care.Record[T] { return care.Record[T]{By: worker.User, Data: data} }

func (s *scribbler) scribble(step int) {
	defer s.at("2026-12-01 09:00")
	if s.now = s.moment().AddDate(0, -1, 0); step%20 == 0 {
		var in domain.Intake
		if step%40 == 20 {
			in.Again = s.all[len(s.all)-1].ID
		}
		s.all = append(s.all, s.serve(s.open("P", s.oneOf("2008-04-17", "2008-05-01", "1966"), in)))
		return
	}
	c := s.all[s.dice.IntN(len(s.all))]
	switch {
	case step == 70:
		s.at("2026-12-01 09:00")
		_, err := s.desk.Sign(s.Context(), head, "2026-04", s.get("2026-04").Hash)
		s.must(err)
	case step == 130:
		s.must(s.db.Shred(s.Context(), string(s.all[0].ID), string(s.all[1].ID)))
		s.all = s.all[2:]
	case step%20 > 16:
		assess(s.world, c, s.moment().Format("2006-01-02 15:04"), s.oneOf("1", "2", "3"))
	default:
		s.put(func(tx domain.Tx) error { return s.write(tx, c, step%20-1) })
	}
}

func (s *scribbler) write(tx domain.Tx, c domain.Case, kind int) error {
	p, err := domain.PersonOf(tx, c)
	if err != nil {
		return err
	}
	p.Claims = append(p.Claims, claim(domain.DetailSex, s.oneOf("L", "P")),
		domain.IdentityDetail{Kind: domain.DetailNIK, Value: "3372045704080001", Standing: domain.Verified, By: worker.User, At: s.moment()})
	c.State, c.Reason, c.Ended, c.Changed = domain.Closed, "reunifikasi", s.moment().AddDate(0, -1, 0), s.moment()
	step := []domain.HistoryEntry{{What: domain.WasClosed}, {What: domain.WasReopened},
		{What: domain.WasMoved, Stage: domain.Planning}}[s.dice.IntN(3)]
	step.Balai, step.At = "SRK", s.moment()
	provision := care.Provision{Asked: s.day(), Since: s.day(), State: s.oneOf("mengikuti", "lulus", "usaha")}
	if s.dice.IntN(2) == 0 {
		provision.Kind, provision.State = care.ProvisionAid, s.oneOf("diminta", "dibuat", "diserahkan")
	}
	own, id := string(c.ID), s.id()
	row := []struct {
		table     table.Name
		owner, id string
		value     any
	}{
		{table.Cases, own, own, c},
		{table.Persons, string(p.Cases[0]), string(p.ID), p},
		{table.Steps, own, id, step},
		{table.Notes, own, id, domain.Note{Kind: s.oneOf("conference", "rapid assessment", "visit"), By: worker.User, At: s.moment()}},
		{table.Plans, own, id, recordOf(care.Plan{Approved: s.moment()})},
		{table.Conferences, own, id, recordOf(care.Conference{Day: s.day()})},
		{table.Services, own, id, recordOf(care.Service{Day: s.day(), Component: "K3", Base: "keluarga", Activity: "Penelusuran"})},
		{table.Provisions, own, id, recordOf(provision)},
		{table.Stays, own, id, recordOf(care.Stay{House: "h", Bed: "1", From: s.day(), Until: domain.Day(s.oneOf("", "2026-04-30", "2026-05-01"))})},
		{table.Visits, own, id, recordOf(care.Visit{Day: s.day()})},
		{table.CareIncidents, own, id, recordOf(care.Incident{Day: s.day(), Kind: "kekerasan"})},
		{table.CivilPapers, own, id, recordOf(care.CivilPaper{Kind: "nik", State: s.oneOf("direkam", "terbit"), Since: s.day()})},
		{table.Programmes, own, id, recordOf(care.Programme{State: "diterima", Seen: s.day()})},
		{table.Houses, "", id, care.Dormitory{ID: "h", Beds: []care.Bed{{ID: "1"}}}},
		{table.Handoffs, "", own, referral.Handoff{ID: domain.HandoffID(own), Box: referral.In, Stage: "offered", Created: s.moment()}},
		{table.ReportEntries, "", "2026-05", report.Entries{Values: map[string]string{"budget": fmt.Sprint(s.dice.IntN(99))}}},
	}[kind]
	return tx.Put(row.table, row.owner, row.id, row.value)
}

// countingStore counts how often the row of a case or a person is read, and how often a month is counted.
type countingStore struct {
	domain.Store
	cases, persons, months atomic.Int64
}

type countingView struct {
	domain.Tx
	rowcache.History
	store *countingStore
}

func (s *countingStore) View(f func(domain.Tx) error) error {
	return s.Store.View(func(tx domain.Tx) error { return f(countingView{tx, tx.(rowcache.History), s}) })
}

func (v countingView) Get(t table.Name, owner, id string, into any) (bool, error) {
	switch t {
	case table.Persons:
		v.store.persons.Add(1)
	case table.ReportEntries:
		v.store.months.Add(1)
	}
	return v.Tx.Get(t, owner, id, into)
}

func (v countingView) All(t table.Name, f func(string, string, func(any) error) (bool, error)) error {
	return v.Tx.All(t, func(owner, id string, decode func(any) error) (bool, error) {
		return f(owner, id, func(into any) error {
			if t == table.Cases {
				v.store.cases.Add(1)
			}
			return decode(into)
		})
	})
}

func TestTheFirstCountReadsCasesOnlyForMonthsLongAgo(t *testing.T) {
	w := newWorld(t)
	var ended []domain.Case
	for _, day := range []string{"2021-01-05", "2021-01-06", "2023-12-05"} { // the last has a visit due in 2024-06
		w.at(day + " 09:00")
		c := w.serve(w.open("P", "1950", domain.Intake{}))
		w.close(c, "reunifikasi")
		ended = append(ended, c)
	}
	w.at("2026-01-05 09:00")
	w.serve(w.open("P", "1960", domain.Intake{}))
	for _, tt := range []struct {
		month  report.Month
		reopen bool // after the start has read the cases
		reads  int64
	}{{"2026-01", false, 0}, {"2024-06", false, 0}, {"2021-01", false, 4}, {"2026-01", true, 0}} {
		store := &countingStore{Store: w.db}
		started := w.startedService(store)
		if c := ended[0]; tt.reopen {
			w.put(func(tx domain.Tx) error { return tx.Put(table.Cases, string(c.ID), string(c.ID), c) })
		}
		got, err := started.Get(w.Context(), head, tt.month, false)
		if w.must(err); store.cases.Load() != tt.reads {
			t.Errorf("%+v: %d cases were read", tt, store.cases.Load())
		}
		if want := w.get(tt.month); !reflect.DeepEqual(got, want) {
			t.Errorf("%+v:\ngot  %+v\nwant %+v", tt, got, want)
		}
	}
}

func TestAMonthIsCountedOnceForAllWhoAsk(t *testing.T) {
	w := newWorld(t)
	w.at("2021-01-05 09:00")
	w.close(w.serve(w.open("P", "1950", domain.Intake{})), "reunifikasi")
	w.at("2026-01-05 09:00")
	w.serve(w.open("P", "1960", domain.Intake{}))
	store := &countingStore{Store: w.db}
	w.desk = w.newService(store)
	for round := range 2 {
		var all sync.WaitGroup
		for range 16 {
			all.Go(func() { w.figure("2026-01", "close", float64(1+round)) })
		}
		all.Wait()
		if persons, months := store.persons.Swap(0), store.months.Swap(0); persons != 1 || months != 1 {
			t.Errorf("round %d read %d people and counted %d times, want only the new person, once", round, persons, months)
		}
		w.serve(w.open("L", "1970", domain.Intake{}))
	}
	w.figure("2021-01", "out", 1) // further back than memory reached
}

func TestErasedPeopleLeaveMemory(t *testing.T) {
	w := newWorld(t)
	w.db.AfterShred(w.desk.Forget)
	c := w.serve(w.open("P", "1960", domain.Intake{}))
	if w.figure("2026-01", "close", 1); !w.desk.Remembers(c.ID) {
		t.Fatal("the case is not in memory")
	}
	if w.must(w.db.Shred(w.Context(), string(c.ID))); w.desk.Remembers(c.ID) {
		t.Error("the case is still in memory")
	}
}

func TestMoreWritesThanTheStoreRemembers(t *testing.T) {
	w := newWorld(t)
	other := w.open("P", "1960", domain.Intake{})
	w.figure("2026-01", "sent", 0)
	w.put(func(tx domain.Tx) error {
		err := errors.Join(
			tx.Put(table.Handoffs, "", "first", referral.Handoff{Box: referral.Out, Created: w.now}),
			tx.Put(table.Notes, string(other.ID), "first", domain.Note{Kind: "incident", At: w.now}))
		for range 9000 {
			err = errors.Join(err, tx.Delete(table.Handoffs, "", w.id()), tx.Delete(table.Notes, "nobody", w.id()))
		}
		return err
	})
	w.figure("2026-01", "sent", 1)
	w.figure("2026-01", "incidents", 1)
}

func TestAPlantedReadOfANewTableIsFollowed(t *testing.T) {
	t.Cleanup(report.PlantRead(table.Waivers))
	w := newWorld(t)
	counted := w.serve(w.open("P", "1960", domain.Intake{}))
	other := w.serve(w.open("L", "1970", domain.Intake{}))
	leaveOut := func(c domain.Case) {
		w.put(func(tx domain.Tx) error { return tx.Put(table.Waivers, string(c.ID), string(c.ID), true) })
	}
	w.figure("2026-01", "close", 2)
	leaveOut(counted)
	w.figure("2026-01", "close", 1)

	w.load(w.newService(w.db))
	w.desk = w.newService(w.db)
	if stats := w.load(w.desk); stats.Derived > 0 {
		t.Fatalf("%d cases did not come from the checkpoint", stats.Derived)
	}
	leaveOut(other)
	w.figure("2026-01", "close", 0)
}
