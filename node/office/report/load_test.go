package report_test

import (
	"log/slog"
	"math/rand/v2"
	"reflect"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/office/report"
	"serasi/node/platform/memindex"
)

// load fills svc as a start does, and saves the checkpoint. meanwhile runs before the load is finished.
func (w *world) load(svc *report.Service, meanwhile ...func()) memindex.Stats {
	w.Helper()
	checkpoint := memindex.Checkpoint{
		Store: w.db, Zone: w.zone, Log: slog.New(slog.DiscardHandler),
		Program: func() ([]byte, error) { return nil, nil },
		Clock:   func() time.Time { return w.now },
	}
	var loader *report.Loader
	w.must(w.db.View(func(tx domain.Tx) error {
		loader = svc.NewLoader(tx)
		return nil
	}))
	stats, err := checkpoint.Load(w.Context(), loader.Part())
	w.must(err)
	_, err = checkpoint.Save(w.Context(), loader.Part())
	w.must(err)
	for _, f := range meanwhile {
		f()
	}
	w.must(w.db.View(func(tx domain.Tx) error {
		loader.Finish(tx)
		return nil
	}))
	return stats
}

func (w *world) showsAFreshCount() {
	w.Helper()
	if kept, fresh := w.shown(w.desk), w.shown(w.newService(w.db)); !reflect.DeepEqual(kept, fresh) {
		w.Fatalf("kept  %+v\nfresh %+v", kept, fresh)
	}
}

// The last write before each stop, a signature and an erasure among them, is one that no report has seen.
func TestFiguresAfterAStopAreThoseOfAFreshCount(t *testing.T) {
	w := newWorld(t)
	s := scribbler{world: w, dice: rand.New(rand.NewPCG(3, 4))}
	reused := 0
	for step := range 160 {
		s.scribble(step)
		if step%3 == 1 {
			w.must(w.db.Close())
			w.start()
			store := &countingStore{Store: w.db}
			w.desk = w.newService(store)
			reused += w.load(w.desk).Reused
			w.shown(w.desk)
			if store.cases.Load()+store.persons.Load() > 0 {
				t.Fatalf("after step %d the cases were read again", step)
			}
		}
		w.showsAFreshCount()
	}
	if reused == 0 {
		t.Error("the checkpoint was never used")
	}
}

func TestWhatChangesDuringALoadIsCounted(t *testing.T) {
	w := newWorld(t)
	erased := w.serve(w.open("P", "1960", domain.Intake{}))
	w.load(w.desk, func() {
		w.serve(w.open("L", "1970", domain.Intake{}))
		w.must(w.db.Shred(w.Context(), string(erased.ID)))
	})
	if w.desk.Remembers(erased.ID) {
		t.Error("the erased case is in memory")
	}
	w.figure("2026-01", "close", 1)
}

func TestAKindOfRecordThatOnlyAnErasedPersonHadIsStillCountedAfterAStart(t *testing.T) {
	w := newWorld(t)
	erased := w.client()
	w.client()
	service := care.Service{Day: "2026-01-15", Component: "K1", Activity: "bantuan", Base: "residensial", Item: "kasur", Value: 50_000}
	_, err := w.cases.Care().Services.Add(t.Context(), worker, erased.ID, service)
	w.must(err)
	w.erase(erased)
	w.desk = w.startedService(w.db)
	w.showsAFreshCount()
}

// startedService is newService after a start.
func (w *world) startedService(store domain.Store) *report.Service {
	svc := w.newService(store)
	w.load(svc)
	return svc
}
