package peerbackup

import (
	"errors"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/tests/nodetest/wait"
)

// image stops b and copies its disk.
func (b *balai) image() (dir string) {
	b.stop()
	dir = filepath.Join(b.t.TempDir(), "image")
	b.must(os.CopyFS(dir, os.DirFS(b.cfg.Dir)))
	return dir
}

// SRK has the newer work, and is silent while a node of an older state goes on with GWA.
func TestAStaleBackupPeerNeverWinsUnasked(t *testing.T) {
	t.Parallel()
	for what, newChain := range map[string]bool{"a disk that was put back": false, "a restore from a file": true} {
		t.Run(what, func(t *testing.T) {
			t.Parallel()
			wait.Bubble(t, func(t *testing.T) {
				w := newWorld(t, tick)
				mgl := w.of("MGL")
				mgl.waitKeptAt("lama", "GWA", "SRK")
				image := mgl.image()
				w.silence(true, "GWA")
				mgl = mgl.start()
				mgl.waitKeptAt("baru", "SRK")
				mgl.stop()

				w.silence(true, "SRK")
				w.silence(false, "GWA")
				if mgl.cfg.Dir = image; newChain {
					w.must(os.RemoveAll(filepath.Join(image, ownFolder)))
				}
				mgl = mgl.start()
				for _, text := range []string{"satu", "dua", "tiga", "lain"} { // further than SRK is
					mgl.waitKeptAt(text, "GWA")
				}
				w.silence(false, "SRK")
				w.until("the head to be told", func() bool { return mgl.view().BackupPeers[1].Trouble == health.KeeperNewer })

				if _, _, err := w.burn(); !errors.Is(err, domain.Conflict) || !strings.Contains(err.Error(), "--from") {
					t.Fatalf("nobody chooses: %v", err)
				}
				w.wantTheChosenCopy(t)
			})
		})
	}
}

// SRK has the start of a new chain, and not yet all parts of its base.
func TestGivenUpWorkHasATimeAlsoWithoutAWholeCopy(t *testing.T) {
	made := time.UnixMilli(1_800_000_000_000)
	copyOf := func(chain, rank uint64) keptCopy {
		base := link{linkHead: linkHead{Base: true, Chain: chain, Rank: rank, Made: made.UnixMilli()}}
		return keptCopy{top: generation{base: base}}
	}
	f := &Fetch{
		chosen:  "GWA",
		copies:  map[domain.BalaiCode]keptCopy{"GWA": copyOf(1, 1), "SRK": copyOf(3, 2)},
		sources: map[domain.BalaiCode]*Source{"GWA": {Until: made}, "SRK": {}},
	}
	f.usable()
	if got := f.sources["SRK"]; !got.GivenUp || !got.GivenUpUntil.Equal(made) {
		t.Errorf("the peer that was not chosen: %+v", got)
	}
}

// wantTheChosenCopy restores from each backup peer in turn, and expects that peer's state.
func (w *world) wantTheChosenCopy(t *testing.T) {
	t.Helper()
	back, got, err := w.fetchFrom("SRK")
	if err != nil || noteOf(back, "owner") != "baru" || !got.Sources[0].GivenUp {
		t.Fatalf("from SRK: %+v, %v", got, err)
	}
	var restored chain
	w.must(back.Setting(chainRow, &restored))
	if !restored.includes(w.wardAt("GWA").generations()[0].last().position(), nil) {
		t.Error("the head would be asked again about what was given up")
	}
	if back, _, err := w.fetchFrom("GWA"); err != nil || noteOf(back, "owner") != "lain" {
		t.Errorf("from GWA: %v", err)
	}
}

func TestASilentBackupPeerIsNotPassedOverUnasked(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, tick)
		mgl := w.of("MGL")
		mgl.waitKeptAt("lama", "GWA", "SRK")
		w.until("both to say that they keep it", func() bool { return len(mgl.statedBackupPeersOf("MGL")) == 2 })
		w.silence(true, "GWA")
		mgl.waitKeptAt("antara", "SRK")
		mgl.breakChain(mgl.offer.Load(), 5) // a new chain that has grown from what GWA has is no other history
		w.until("the new chain", func() bool { return mgl.offer.Load().Rank == 5 })
		mgl.waitKeptAt("baru", "SRK")
		mgl.stop()
		w.silence(false, "GWA")
		w.silence(true, "SRK")
		if _, _, err := w.burn(); !errors.Is(err, domain.Unavailable) || !strings.Contains(err.Error(), "--from GWA") {
			t.Fatalf("nobody chooses: %v", err)
		}
		if back, got, err := w.fetchFrom("GWA"); err != nil || noteOf(back, "owner") != "lama" || !got.Sources[1].Silent {
			t.Errorf("without it: %+v, %v", got, err)
		}
		w.silence(false, "SRK")
		if back, got, err := w.fetch(); err != nil || noteOf(back, "owner") != "baru" || !got.Sources[0].Short || got.Sources[1].Short {
			t.Errorf("with both: %+v, %v", got, err)
		}
	})
}

// No member knows that SRK keeps MGL, as when GWA was itself restored while SRK was off.
func TestASilentBackupPeerThatOnlyTheCopyNamesIsReported(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, tick)
		mgl := w.of("MGL")
		mgl.waitKeptAt("lama", "GWA", "SRK")
		w.silence(true, "GWA")
		mgl.waitKeptAt("baru", "SRK")
		mgl.stop()
		w.of("SRK").stop()
		w.change(func() { delete(w.said, "SRK") })
		w.silence(true, "SRK")
		w.silence(false, "GWA")

		back, got, err := w.burn()
		w.must(err)
		if note := noteOf(back, "owner"); note != "lama" {
			t.Fatalf("GWA has %q", note)
		}
		if len(got.Sources) != 2 || got.Sources[0].Silent || got.Sources[1] != (Source{Balai: "SRK", Silent: true}) {
			t.Errorf("SRK has later work, and the restore says %+v", got.Sources)
		}

		mgl = w.restoreWithNewKey().start()
		w.of("SRK").start()
		w.silence(false, "SRK")
		w.until("the node to learn of the later work at SRK", func() bool { return !behindOf(mgl.folder).Peers["SRK"].IsZero() })
	})
}

// A confirmed repair skips the access review, although SRK may have a later revocation.
func TestARepairIsNotConfirmedWhileABackupPeerThatOnlyTheFolderNamesIsSilent(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, tick)
		mgl := w.of("MGL")
		mgl.waitKeptAt("lama", "GWA", "SRK")
		back, _, err := w.burn()
		w.must(err)
		isConfirmed := func() bool {
			answer, err := askMembers(t.Context(), mgl, []domain.BalaiCode{"GWA", "SRK"}, back)
			w.must(err)
			return answer.Confirmed
		}
		if !isConfirmed() {
			t.Fatal("both backup peers answer and have no more, and the repair is not confirmed")
		}

		w.of("SRK").stop()
		w.change(func() { delete(w.said, "SRK") })
		w.silence(true, "SRK")
		if isConfirmed() {
			t.Error("the repair is confirmed without an answer from SRK")
		}
	})
}

func TestABackupPeerThatLacksWhatItClaimsIsNamed(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, tick)
		mgl := w.of("MGL")
		mgl.waitKeptAt("lama", "GWA", "SRK")
		w.silence(true, "GWA")
		mgl.waitKeptAt("antara", "SRK")
		mgl.waitKeptAt("baru", "SRK")
		mgl.stop()
		w.silence(false, "GWA")
		w.must(os.Remove(w.wardAt("SRK").path(w.wardAt("SRK").generations()[0].last().Body)))
		if _, got, err := w.burn(); err != nil || !got.Sources[1].False || got.Sources[0].False {
			t.Errorf("%+v, %v", got, err)
		}
	})
}

func TestARestoreSaysOnceWhichBackupPeerItAwaits(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, tick)
		mgl := w.of("MGL")
		mgl.waitKeptAt("lama", "GWA", "SRK")
		w.until("both to say that they keep it", func() bool { return len(mgl.statedBackupPeersOf("MGL")) == 2 })
		mgl.stop()
		w.change(func() { w.admitted++ })
		var told []domain.BalaiCode
		f := &Fetch{line: mgl, balai: "MGL", rest: 5 * time.Second}
		f.awaiting = func(members []domain.BalaiCode, _ time.Duration) { told = append(told, members...) }
		members := []domain.BalaiCode{"GWA", "SRK"}

		_, err := f.Find(t.Context(), members, 10*time.Second)
		w.must(err)
		if len(told) > 0 {
			t.Errorf("both answer, and it awaits %v", told)
		}
		w.silence(true, "SRK")
		_, err = f.Find(t.Context(), members, surveyWithin+3*f.rest)
		w.must(err)
		if !slices.Equal(told, []domain.BalaiCode{"SRK"}) {
			t.Errorf("SRK is silent, and it awaits %v", told)
		}
	})
}
