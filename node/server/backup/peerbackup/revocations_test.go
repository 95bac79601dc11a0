package peerbackup

import (
	"bytes"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"testing"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest/wait"
)

func (b *balai) restrict(id string, holds bool) {
	b.t.Helper()
	b.must(b.folder.DB.Update(b.t.Context(), func(tx domain.Tx) error {
		if err := tx.Put(table.Cases, id, id, domain.Case{ID: domain.CaseID(id), State: domain.Open}); err != nil || holds {
			return errors.Join(err, tx.Put(table.Limits, id, id, privacy.Restriction{Why: "Sumirah meminta"}))
		}
		return tx.Delete(table.Limits, id, id)
	}))
}

func (w *world) revocationsAt(peer domain.BalaiCode) []byte {
	text, _ := os.ReadFile(filepath.Join(w.of(peer).cfg.Dir, keptFolder, "MGL", revocationsFile))
	return text
}

func (w *world) waitRevocationsAt(peer domain.BalaiCode, lines int) {
	w.t.Helper()
	w.until(fmt.Sprint(lines, " noes at ", peer), func() bool { return bytes.Count(w.revocationsAt(peer), []byte{'\n'}) == lines })
}

func TestANodeOfAnOlderStateRepeatsTheRevocationsThatItLacks(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		const consents = 800 // more than one answer holds
		w := newWorld(t, tick)
		mgl := w.of("MGL")
		mgl.restrict("known", true)
		mgl.restrict("restricted", false)
		mgl.restrict("lifted", false)
		mgl.waitKept()
		w.waitRevocationsAt("GWA", 1)
		image := mgl.image()

		w.silence(true, "SRK") // it learns of them from the node that has heard them
		mgl = mgl.start()
		mgl.restrict("restricted", true)
		mgl.restrict("lifted", true)
		w.waitRevocationsAt("GWA", 3)
		mgl.restrict("lifted", false)
		w.must(mgl.folder.DB.Update(t.Context(), func(tx domain.Tx) (err error) {
			for i := range consents {
				err = errors.Join(err, tx.Put(table.Consents, "restricted", fmt.Sprint(i), domain.Consent{Name: "Sumirah", Withdrawn: time.Now()}))
			}
			return err
		}))
		w.waitRevocationsAt("GWA", 4+consents)
		if mgl.stop(); bytes.Contains(w.revocationsAt("GWA"), []byte("restricted")) || len(w.repeated) > 0 {
			t.Errorf("a keeper reads them, or the node repeats its own: %v", w.repeated)
		}

		mgl.cfg.Dir = image
		w.silence(false, "SRK")
		mgl = mgl.start()
		w.waitRevocationsAt("SRK", 4+consents)
		mgl.stop()
		limits := slices.DeleteFunc(slices.Clone(w.repeated), func(n revocation.Effect) bool { return n.Table != table.Limits })
		if len(w.repeated) != consents+1 || len(limits) != 1 || limits[0].Owner != "restricted" {
			t.Errorf("%d were repeated, among them %v", len(w.repeated), limits)
		}
		if w.waitRevocationsAt("GWA", 4+consents); bytes.Contains(fmt.Append(nil, w.repeated), []byte("Sumirah")) {
			t.Error("a no holds words of its row")
		}
	})
}

func TestOnlyARevocationHurriesABatch(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, -1)
		mgl := w.of("MGL")
		list, err := openRevocationList(mgl.folder, mgl.writes.rules)
		w.must(err)
		w.must(mgl.folder.DB.Update(t.Context(), func(tx domain.Tx) error {
			return errors.Join(
				tx.Put(table.Tokens, domain.NodeOwner, "used", access.Token{Used: time.Now()}),
				tx.Put(table.Users, domain.NodeOwner, "guessed", map[string]int{"failed": 3}),
				tx.Put(table.Consents, "c", "given", domain.Consent{}),
				tx.Put(table.Cases, "c", "c",
					domain.Case{ID: "c", State: domain.Open, Confidentiality: []domain.ConfidentialityGroup{domain.SecretHIV}}),
			)
		}))
		for range 2 {
			rows, err := list.subjects()
			if w.must(errors.Join(err, list.note(t.Context(), rows))); list.count() != 1 {
				t.Errorf("one secret case makes the lines %v", list.last)
			}
		}
	})
}

func FuzzLinesOfRevocations(f *testing.F) {
	box, err := newRevocationBox(make([]byte, 64))
	if err != nil {
		f.Fatal(err)
	}
	golden, err := os.ReadFile("testdata/no-1") // backup peers of a later release hold lines of this one
	want := revocation.Record{Effect: revocation.Effect{Table: table.Limits, Owner: "c", ID: "c", Says: "ended"}, N: 3}
	if got, genuine := box.open(golden); err != nil || !genuine || got != want {
		f.Fatalf("%+v, %v; today it is %s", got, err, box.seal(want))
	}
	f.Add(golden)
	f.Add(appendNames(nil, pastNames([]position{{1, 2, 3, name{4}}})))
	f.Fuzz(func(t *testing.T, b []byte) {
		if got, genuine := box.open(b); genuine && got != want {
			t.Errorf("%+v was forged", got)
		}
		if names, err := splitNames(b); err == nil {
			past := link{Documents: names}.past()
			if again := (link{Documents: pastNames(past)}).past(); !slices.Equal(past, again) {
				t.Errorf("%v is read back as %v", past, again)
			}
		}
	})
}

func TestAnOlderStateDoesNotBringALiftedNoBack(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, tick)
		mgl := w.of("MGL")
		mgl.restrict("lifted", true)
		mgl.waitKept()
		w.waitRevocationsAt("GWA", 1)
		image := mgl.image()
		mgl = mgl.start()
		mgl.restrict("lifted", false)
		w.waitRevocationsAt("GWA", 2)
		mgl.stop()

		mgl.cfg.Dir = image
		for _, other := range []string{"first start", "second start"} {
			mgl = mgl.start()
			l := mgl.revocations.Load()
			w.until("the lifting to be heard", func() bool { return l.count() >= 2 })
			before := l.count()
			mgl.restrict("lifted", true) // written again, as it was
			mgl.restrict(other, true)
			w.until("the next no", func() bool { return l.count() > before })
			mgl.stop()
			if last := l.last[revocation.Effect{Table: table.Limits, Owner: "lifted", ID: "lifted"}]; last.Says != "" {
				t.Fatalf("at the %s the list says %+v", other, last)
			}
		}

		mgl = mgl.start()
		mgl.restrict("lifted", false)
		mgl.restrict("third start", true)
		w.waitRevocationsAt("GWA", 5)
		mgl.restrict("lifted", true) // now it is news
		w.waitRevocationsAt("GWA", 6)
	})
}
