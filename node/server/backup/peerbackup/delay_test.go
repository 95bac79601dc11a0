package peerbackup

import (
	"context"
	"crypto/ed25519"
	"crypto/rand"
	"encoding/hex"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/loop"
	"serasi/node/platform/recoverykey"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest/wait"
	"serasi/replication/ledger"
)

const promisedDelay = 5 * time.Second

// wholeAt returns the last link that a restore from this peer alone would reach.
func (w *world) wholeAt(code domain.BalaiCode) link {
	var h holding
	if ward := w.wardAt(code); ward != nil {
		ward.describe(&h)
	}
	l, _ := decodeLink(h.Whole)
	return l
}

// saveAndExpect saves a note, lets five seconds pass, and fails unless these peers then have it.
func (b *balai) saveAndExpect(text string, peers ...domain.BalaiCode) {
	b.t.Helper()
	b.write("owner", text)
	saved := b.folder.Clock().Truncate(time.Millisecond)
	b.pass(promisedDelay)
	for _, code := range peers {
		if b.wholeAt(code).made().Before(saved) {
			b.t.Fatalf("after five seconds %s lacks the note %q", code, text)
		}
	}
}

// slowCopies lets each new part of a base take a minute, as a large store does on a busy machine.
type slowCopies struct {
	isRunning atomic.Bool
	hurry     chan struct{} // once it is closed, nothing is slow
}

// withSlowFullCopies restarts b.
func (b *balai) withSlowFullCopies() (*balai, *slowCopies) {
	b.stop()
	slow := &slowCopies{hurry: make(chan struct{})}
	b.cfg.Tuning.System.Room = func(string) (uint64, uint64, error) {
		if strings.Contains(string(debug.Stack()), "CutBase") { // the store's writer asks for room too
			slow.isRunning.Store(true)
			loop.Pause(context.Background(), time.Minute, slow.hurry)
			slow.isRunning.Store(false)
		}
		return 1e12, 1e12, nil
	}
	return b.start(), slow
}

// limitUploads gives the connection to each peer a speed in bytes a second.
func (w *world) limitUploads(rate int64) {
	w.change(func() {
		w.tamper = func(_ domain.BalaiCode, r request, answer []byte) ([]byte, error) {
			for _, c := range r.Chunks {
				<-time.After(time.Duration(c.Length) * time.Second / time.Duration(rate))
			}
			return answer, nil
		}
	})
}

// writeManyCases fills the store with 400 KB that do not compress.
func (b *balai) writeManyCases() {
	for i := range 20 {
		random := make([]byte, 20_000)
		_, _ = rand.Read(random)
		b.write(fmt.Sprint("case", i), hex.EncodeToString(random))
	}
}

func TestWorkReachesThePeersWhileAFullCopyIsMade(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w, mgl := settledWorld(t)
		early := mgl.attach("stays", "sebelum salinan")
		mgl.attach("erased", "Paimin")
		mgl, slow := mgl.withSlowFullCopies()
		mgl.waitKept()
		first := mgl.offer.Load().Base
		w.ahead.Store(int64(29 * day))
		w.pass(time.Minute)
		w.until("the monthly full copy to begin", slow.isRunning.Load)

		late := mgl.attach("new", "selama salinan")
		for _, text := range []string{"satu", "dua", "tiga"} {
			mgl.saveAndExpect(text, "GWA", "SRK")
		}
		if mgl.offer.Load().Base != first {
			t.Fatal("the full copy ended too early for this test")
		}
		w.must(mgl.folder.DB.Shred(t.Context(), "erased"))
		close(slow.hurry) // the compaction after an erasure waits for the copy on a mutex, which stops virtual time

		w.pass(10 * time.Minute)
		mgl.stop()
		w.ahead.Store(int64(36 * day))
		w.of("GWA").expireAll()
		w.of("SRK").expireAll()
		if all := w.wardAt("GWA").generations(); len(all) != 1 || all[0].base.name == first {
			t.Fatal("the new full copy has not replaced the first")
		}
		back, got, err := w.burn()
		w.must(err)
		if noteOf(back, "owner") != "tiga" {
			t.Error("the new generation lacks a note from the time of its base")
		}
		if noteOf(back, "erased") != "" {
			t.Error("the new generation lacks an erasure from the time of its base")
		}
		if documentOf(back, "stays", early) == "" || documentOf(back, "new", late) == "" || got.Lacking > 0 {
			t.Error("the new generation lacks a document")
		}
	})
}

func TestAStopDuringAFullCopyKeepsTheChain(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w, mgl := settledWorld(t)
		mgl.writeManyCases()
		mgl, slow := mgl.withSlowFullCopies()
		mgl.waitKept()
		chain := mgl.offer.Load().Chain
		w.ahead.Store(int64(29 * day))
		w.pass(time.Minute)
		w.until("the monthly full copy to begin", slow.isRunning.Load)
		mgl.stop()
		mgl = mgl.start()
		mgl.saveAndExpect("sesudah mulai lagi", "GWA", "SRK")
		if mgl.offer.Load().Chain != chain {
			t.Error("the interrupted full copy broke the chain")
		}
	})
}

// The emptied peer makes the node cut a base, which must not hold back the batches for the other peer.
func TestWorkSurvivesALossWhileTheOtherPeerIsRefilled(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w, mgl := settledWorld(t)
		mgl, slow := mgl.withSlowFullCopies()
		mgl.waitKept()
		for mgl.offer.Load().N < longBacklog {
			mgl.writeRow(table.Handoffs)
			w.pass(200 * time.Millisecond)
		}
		gwa := w.of("GWA")
		gwa.stop()
		w.must(os.RemoveAll(filepath.Join(gwa.cfg.Dir, keptFolder)))
		gwa.start()

		const seconds = 37
		for second := range seconds {
			mgl.write(fmt.Sprint("second", second), "catatan")
			w.pass(time.Second)
		}
		if !slow.isRunning.Load() {
			t.Fatal("no full copy is being made for the emptied peer")
		}
		w.silence(true, "GWA", "SRK") // nothing leaves while the node stops
		mgl.stop()
		w.silence(false, "GWA", "SRK")
		back, _, err := w.burn()
		w.must(err)
		for second := range seconds - 5 {
			if noteOf(back, fmt.Sprint("second", second)) == "" {
				t.Fatalf("the last %d s of work are lost", seconds-second)
			}
		}
	})
}

func TestWorkReachesAPeerDuringItsSlowCalls(t *testing.T) {
	t.Parallel()
	for what, isSlow := range map[string]func(request) bool{
		"the storage check": func(r request) bool { return r.Ask == askProve },
		"a document":        func(r request) bool { return len(r.Chunks) > 0 && r.Chunks[0].Document != name{} },
	} {
		t.Run(what, func(t *testing.T) {
			t.Parallel()
			wait.Bubble(t, func(t *testing.T) {
				w, mgl := settledWorld(t)
				var open atomic.Int64
				w.change(func() {
					w.tamper = func(_ domain.BalaiCode, r request, answer []byte) ([]byte, error) {
						if isSlow(r) {
							open.Add(1)
							<-time.After(time.Minute)
							open.Add(-1)
						}
						return answer, nil
					}
				})
				mgl.attach("scans", "surat")
				w.ahead.Store(int64(8 * day))
				for open.Load() == 0 {
					w.pass(time.Second)
				}
				mgl.saveAndExpect("satu", "GWA", "SRK")
				mgl.saveAndExpect("dua", "GWA", "SRK")
				w.pass(5 * time.Minute)
				for _, k := range mgl.view().BackupPeers {
					if k.Documents > 0 || k.Trouble != "" || domain.Since(mgl.folder.Clock(), k.Proven) > day {
						t.Errorf("the slow work has not ended well: %+v", k)
					}
				}
			})
		})
	}
}

func TestWorkIsSentAgainSoonAfterAFailedCall(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w, mgl := settledWorld(t)
		w.silence(true, "GWA", "SRK")
		mgl.write("owner", "catatan")
		saved := mgl.folder.Clock()
		w.pass(10 * time.Second)
		w.silence(false, "GWA", "SRK")
		w.pass(promisedDelay)
		if w.wholeAt("GWA").made().Before(saved) {
			t.Error("the note waits for the fixed interval")
		}
	})
}

func TestManyHandoffStepsDoNotUseUpTheRateLimit(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w, mgl := settledWorld(t)
		busy := mgl.offer.Load().chain
		busy.Limit.EmptyAt = time.Now().Add((batchBurst - 50) * time.Minute / batchesATick)
		w.must(mgl.folder.SaveSetting(t.Context(), chainRow, busy))
		mgl.stop()
		mgl = mgl.start()
		for range 100 {
			mgl.writeRow(table.Handoffs)
			w.pass(200 * time.Millisecond)
		}
		mgl.saveAndExpect("catatan", "GWA", "SRK")
	})
}

// restoreWithNewKey destroys MGL and restores it, as serasi restore does. The node that it returns is stopped.
func (w *world) restoreWithNewKey() *balai {
	old := w.of("MGL")
	old.stop()
	w.change(func() { w.admitted++ })
	cfg := w.config()
	f := w.findCopies(cfg, old, "")
	back, _, err := w.replay(f, cfg)
	w.must(err)

	public, private, err := ed25519.GenerateKey(nil)
	w.must(err)
	w.must(back.ChangeIdentity(w.t.Context(), func(id *datadir.Identity) {
		id.Sign, id.Incarnation = private.Seed(), id.Incarnation+1
		id.Raft[0]++
	}))
	w.rotated.Store(&ledger.KeyPeriod{Key: public, From: 9, Began: ledger.At(time.Now())})
	w.must(f.KeepAsOwnCopy(w.t.Context(), back, w.recovery))
	w.must(errors.Join(back.Close(), os.RemoveAll(f.shelf.dir)))
	return &balai{world: w, code: "MGL", cfg: cfg, key: old.key}
}

func TestWorkReachesThePeersAtOnceUnderANewKey(t *testing.T) {
	t.Parallel()
	for what, replaceKey := range map[string]func(*balai) *balai{
		"after a restore":       func(b *balai) *balai { return b.restoreWithNewKey() },
		"after a change of key": func(b *balai) *balai { b.stop(); b.rotate(); return b },
	} {
		t.Run(what, func(t *testing.T) {
			t.Parallel()
			wait.Bubble(t, func(t *testing.T) {
				w, mgl := settledWorld(t)
				mgl.writeManyCases()
				scan := mgl.attach("case0", "surat")
				mgl.waitKept()
				mgl = replaceKey(mgl)
				w.limitUploads(10_000) // a full copy would take 40 s
				mgl = mgl.start()
				mgl.saveAndExpect("dengan kunci baru", "GWA", "SRK")

				back, got, err := w.burn()
				w.must(err)
				if noteOf(back, "owner") != "dengan kunci baru" {
					t.Error("the new work is lost")
				}
				if noteOf(back, "case19") == "" || documentOf(back, "case0", scan) != "surat" {
					t.Error("earlier work is lost")
				}
				if got.Sources[0].False || got.Sources[1].False {
					t.Errorf("a peer is blamed: %+v", got.Sources)
				}
			})
		})
	}
}

func TestEachRestoreRenewsTheKeyOfPieces(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w, mgl := settledWorld(t)
		mgl.writeManyCases()
		mgl.waitKept()
		former := mgl.offer.Load().chain
		formerKey, err := w.wardAt("GWA").read(former.Key)
		w.must(err)
		formerIdentity, err := recoverykey.Unseal(w.recovery, formerKey)
		w.must(err)

		mgl = mgl.restoreWithNewKey().start()
		mgl.saveAndExpect("dengan kunci baru", "GWA", "SRK")
		if mgl.offer.Load().Recipient == former.Recipient {
			t.Error("the restored node has the former public key")
		}
		peer := w.wardAt("GWA")
		batch, err := peer.read(peer.generations()[0].last().Body)
		w.must(err)
		if _, err := recoverykey.Unseal(string(formerIdentity), batch); err == nil {
			t.Error("the former key opens the restored node's work")
		}

		back, _, err := w.burn()
		w.must(err)
		if noteOf(back, "case19") == "" || noteOf(back, "owner") != "dengan kunci baru" {
			t.Error("the next restore lacks the work under one of the two keys")
		}
	})
}

func TestARestoredNodeSendsToAllPeersWhenTheLastHasAnswered(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w, _ := settledWorld(t)
		mgl := w.restoreWithNewKey()
		before := w.wholeAt("GWA")
		w.silence(true, "SRK")
		mgl = mgl.start()
		mgl.write("owner", "sebelum SRK menjawab")
		saved := mgl.folder.Clock()
		w.pass(20 * time.Second)
		if w.wholeAt("GWA").name != before.name {
			t.Fatal("GWA got a new history before SRK had answered")
		}
		w.silence(false, "SRK")
		w.pass(promisedDelay)
		for _, code := range []domain.BalaiCode{"GWA", "SRK"} {
			if w.wholeAt(code).made().Before(saved) {
				t.Errorf("%s lacks the note", code)
			}
		}
	})
}

func TestAnInheritedBaseFillsAPeerThatWasBehindOrEmpty(t *testing.T) {
	t.Parallel()
	for _, emptied := range []bool{false, true} {
		wait.Bubble(t, func(t *testing.T) {
			w, mgl := settledWorld(t)
			w.silence(true, "GWA")
			scan := mgl.attach("missed", "surat")
			mgl.saveAndExpect("tanpa GWA", "SRK")
			mgl.stop()
			if emptied {
				gwa := w.of("GWA")
				gwa.stop()
				w.must(os.RemoveAll(filepath.Join(gwa.cfg.Dir, keptFolder)))
				gwa.start()
			}
			w.silence(false, "GWA")
			mgl = w.restoreWithNewKey().start()
			mgl.saveAndExpect("sesudah pemulihan", "GWA", "SRK")
			mgl.stop()
			w.silence(true, "SRK")
			w.change(func() { w.admitted++ })
			back, _, err := w.fetchFrom("GWA")
			w.must(err)
			if noteOf(back, "owner") != "sesudah pemulihan" || documentOf(back, "missed", scan) != "surat" {
				t.Errorf("GWA alone lacks something (emptied: %v)", emptied)
			}
		})
	}
}

func TestARestoreDoesNotProlongErasedDataAtThePeers(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w, mgl := settledWorld(t)
		mgl.write("erased", "Paimin")
		mgl.waitKept()
		withName := w.wardAt("GWA").generations()[0].pieces(list{})
		w.must(mgl.folder.DB.Shred(t.Context(), "erased"))
		w.ahead.Store(int64(20 * day))
		mgl.waitKept()

		mgl = w.restoreWithNewKey()
		w.silence(true, "SRK")
		mgl = mgl.start()
		w.pass(time.Minute)
		if lag := domain.Since(mgl.folder.Clock(), mgl.view().BackupPeers[0].LacksSince); lag > time.Hour {
			t.Errorf("a minute after the restore, GWA is said to lack the work of %v", lag)
		}
		w.silence(false, "SRK")
		w.ahead.Store(int64(29 * day))
		w.pass(10 * time.Minute)
		mgl.stop()
		w.ahead.Store(int64(36 * day))
		w.of("GWA").expireAll()
		for _, p := range withName {
			if w.wardAt("GWA").has(p.name) {
				t.Fatal("a piece from before the erasure is kept for more than 35 days")
			}
		}
	})
}
