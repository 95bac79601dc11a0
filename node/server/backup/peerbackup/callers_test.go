package peerbackup

import (
	"crypto/ed25519"
	"errors"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication/ledger"
)

// rotate gives MGL, which is stopped, a new signing key.
func (b *balai) rotate() {
	public, private, err := ed25519.GenerateKey(nil)
	b.must(err)
	f, err := datadir.Open(b.cfg, nil)
	b.must(err)
	b.must(errors.Join(f.ChangeIdentity(b.t.Context(), func(id *datadir.Identity) { id.Sign = private.Seed() }), f.Close()))
	b.rotated.Store(&ledger.KeyPeriod{Key: public, From: 9, Began: ledger.At(time.Now())})
}

// staleCopy rotates the key of MGL and has newer work kept. It returns a running copy from before.
func staleCopy(w *world) *balai {
	mgl := w.of("MGL")
	mgl.waitKeptAt("lama", "GWA", "SRK")
	image := mgl.image()
	mgl.rotate()
	mgl = mgl.start()
	mgl.waitKeptAt("baru", "GWA", "SRK")
	mgl.stop()
	mgl.cfg.Dir = image
	mgl = mgl.start()
	mgl.waitTrouble(health.KeeperNewer)
	return mgl
}

func (b *balai) waitTrouble(trouble string) {
	b.until("both backup peers to be "+trouble, func() bool {
		all := b.view().BackupPeers
		return len(all) == 2 && all[0].Trouble == trouble && all[1].Trouble == trouble
	})
}

func TestAFormerKeyDoesNotTakeOverTheCopies(t *testing.T) {
	t.Parallel()
	for _, earlierRelease := range []bool{false, true} {
		wait.Bubble(t, func(t *testing.T) {
			w := newWorld(t, tick)
			w.earlier.Store(earlierRelease)
			old := staleCopy(w)
			w.must(old.GiveUpNewer(t.Context(), head))
			old.waitTrouble(health.KeeperSilent)
			if back, got, err := w.burn(); err != nil || noteOf(back, "owner") != "baru" || got.Sources[0].False {
				t.Errorf("restored %+v: %v", got, err)
			}
		})
	}
}

// Backup peers of an earlier release take a chain under any key that the balai ever had.
func TestARestorePassesOverWhatAFormerKeyAdded(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, tick)
		old := staleCopy(w)
		w.takesAnyKey.Store(true)
		w.must(old.GiveUpNewer(t.Context(), head))
		old.waitTrouble("")
		old.waitKeptAt("lain", "GWA", "SRK")
		w.takesAnyKey.Store(false)
		if back, got, err := w.burn(); err != nil || noteOf(back, "owner") != "baru" || !got.Sources[0].False {
			t.Errorf("restored %+v: %v", got, err)
		}
	})
}

func TestAMachineThatMayNotActOnlyReads(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, tick)
		w.of("MGL").waitKept()
		for ask, answered := range map[string]bool{
			askHolding: true, askPut: false, askPutRevocations: false, askRelease: false, askProve: false,
		} {
			_, err := w.of("SRK").Answer(t.Context(), peer.Caller{Balai: "MGL"}, encodeMessage(request{Ask: ask}, nil))
			if (err == nil) != answered || !answered && !errors.Is(err, domain.Unavailable) {
				t.Errorf("%s: %v", ask, err)
			}
		}
	})
}

func TestOneBalaiCannotTakeTheLimitAtEveryNode(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, time.Minute, "BTR", "BKS", "ANT", "GAU")
		synctest.Wait() // MGL sends its first copy, and its backup peers must not be stopped in the middle
		var got []int64
		for _, code := range w.codes[1:] {
			b := w.of(code)
			b.stop() // it would count its files again
			limit := b.limitFor("SRK")
			got = append(got, limit/1e6)
			kept, err := b.ward("SRK", true)
			w.must(err)
			kept.used = limit
			b.state()
		}
		if want := []int64{100_000, 100_000, 100_000, 100_000, 1000, 1000}; !slices.Equal(got, want) {
			t.Errorf("SRK may store %v MB, want %v", got, want)
		}
		large := request{Ask: askPut, Chunks: []chunk{{Name: name{1}, Size: 1e6}}}
		if _, _, err := ask(t.Context(), w.of("SRK"), "GAU", large, nil); !errors.Is(err, domain.TooMany) {
			t.Errorf("beyond that: %v", err)
		}
		w.must(w.of("GAU").StateKeeping([]byte(`{"gigabytes":{"MGL":4000000000}}`)))
		if limit := w.of("SRK").limitFor("MGL"); limit != 100e9 {
			t.Errorf("one liar leaves MGL %d bytes", limit)
		}
	})
}
