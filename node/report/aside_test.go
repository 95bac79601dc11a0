package report_test

import (
	"errors"
	"io"
	"math/rand/v2"
	"os"
	"path/filepath"
	"reflect"
	"testing"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/report"
)

var program = []byte("this program")

func (w *world) putAside() error {
	return w.db.PutAside(w.Context(), func(tx casework.Tx, to io.Writer) error { return w.desk.PutAside(tx, program, to) })
}

// stop ends as a node does, and returns the file that this leaves.
func (w *world) stop() (aside string) {
	w.Helper()
	w.must(errors.Join(w.putAside(), w.db.Close()))
	return filepath.Join(w.dir, "aside")
}

func (w *world) resume(program []byte) bool {
	w.Helper()
	aside, moment := w.db.TakeAside()
	resumed, err := w.desk.Resume(program, aside, moment)
	w.must(err)
	return resumed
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
	for step := range 160 {
		if s.scribble(step); step%3 == 1 {
			w.stop()
			w.start()
			store := &countingStore{Store: w.db}
			if w.desk = w.newService(store); !w.resume(program) {
				t.Fatalf("after step %d nothing was taken up", step)
			}
			if w.shown(w.desk); store.cases.Load()+store.persons.Load() > 0 {
				t.Fatalf("after step %d the cases were read again", step)
			}
		}
		w.showsAFreshCount()
	}
}

func TestWhatMayBeStaleIsNotTakenUp(t *testing.T) {
	write := func(w *world) { w.serve(w.open("L", "1970", casework.Intake{})) }
	// elsewhere runs something that knows nothing of the file, as an earlier release does.
	elsewhere := func(w *world, do func()) {
		aside := w.stop()
		w.must(os.Rename(aside, aside+".away"))
		w.start()
		do()
		w.must(errors.Join(w.db.Close(), os.Rename(aside+".away", aside)))
		w.start()
	}
	for name, between := range map[string]func(w *world, c casework.Case){
		"a write after it was put aside": func(w *world, _ casework.Case) {
			w.must(w.putAside())
			write(w)
			w.must(w.db.Close())
			w.start()
		},
		"a run that put nothing aside, as after a crash": func(w *world, _ casework.Case) {
			aside := w.stop()
			w.start()
			if _, err := os.Stat(aside); !errors.Is(err, os.ErrNotExist) {
				w.Errorf("the file is there while the store is open: %v", err)
			}
			w.must(w.db.Close())
			w.start()
		},
		"a write by an earlier release": func(w *world, _ casework.Case) { elsewhere(w, func() { write(w) }) },
		"an erasure by an earlier release": func(w *world, c casework.Case) {
			elsewhere(w, func() { w.must(w.db.Shred(w.Context(), string(c.ID))) })
		},
		"the folder of yesterday was put back": func(w *world, _ casework.Case) {
			yesterday := filepath.Join(w.TempDir(), "copy")
			w.must(errors.Join(w.db.Close(), os.CopyFS(yesterday, os.DirFS(w.dir))))
			w.start()
			write(w)
			w.get("2026-01")
			w.must(os.Rename(w.stop(), filepath.Join(yesterday, "aside")))
			w.dir = yesterday
			w.start()
		},
		"a file that is cut short": func(w *world, _ casework.Case) {
			w.must(os.Truncate(w.stop(), 120))
			w.start()
		},
		"another zone": func(w *world, _ casework.Case) {
			w.stop()
			w.zone = time.FixedZone("WIT", 9*3600)
			w.start()
		},
		"a clock that was set back": func(w *world, _ casework.Case) {
			w.stop()
			w.at("2025-11-01 09:00")
			w.start()
		},
		"a write before anybody follows the store": func(w *world, _ casework.Case) {
			w.stop()
			w.start()
			write(w)
		},
		"an erasure before anybody follows the store": func(w *world, c casework.Case) {
			w.stop()
			w.start()
			w.must(w.db.Shred(w.Context(), string(c.ID)))
		},
	} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			c := w.serve(w.open("P", "1960", casework.Intake{}))
			w.figure("2026-01", "close", 1)
			if between(w, c); w.resume(program) {
				t.Error("it was taken up")
			}
			w.at("2026-12-01 09:00")
			w.showsAFreshCount()
		})
	}
}

func TestAnotherProgramCountsAnew(t *testing.T) {
	w := newWorld(t)
	w.serve(w.open("P", "1960", casework.Intake{}))
	w.figure("2026-01", "close", 1)
	w.stop()
	if w.start(); w.resume([]byte("the next release")) {
		t.Error("it was taken up")
	}
}

func TestAStopReadsNoMoreThanWhatChanged(t *testing.T) {
	w := newWorld(t)
	w.serve(w.open("P", "1960", casework.Intake{}))
	if err := w.putAside(); !errors.Is(err, report.ErrNothingCounted) {
		t.Errorf("before any count: %v", err)
	}
	w.figure("2026-01", "close", 1)
	w.put(func(tx casework.Tx) (err error) {
		for range 9000 {
			err = errors.Join(err, tx.Delete(table.Notes, "nobody", w.id()))
		}
		return err
	})
	if err := w.putAside(); !errors.Is(err, report.ErrNothingCounted) {
		t.Errorf("after more writes than the store remembers: %v", err)
	}
}

func TestEveryFieldOfADigestIsPutAside(t *testing.T) {
	if before, after, _ := report.FullDigestTwice(); !reflect.DeepEqual(before, after) {
		t.Error("a field is lost: give it a line in aside.go")
	}
}

func FuzzDigests(f *testing.F) {
	_, _, written := report.FullDigestTwice()
	for n := 0; n <= len(written); n += 17 {
		f.Add(written[:n])
	}
	f.Fuzz(func(_ *testing.T, data []byte) { report.ReadDigests(data) })
}
