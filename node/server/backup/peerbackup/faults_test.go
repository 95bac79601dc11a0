package peerbackup

import (
	"context"
	"errors"
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/platform/loop"
	"serasi/node/tests/nodetest/wait"
)

// stallLength is longer than the store lets a write wait.
const stallLength = 13 * time.Second

// A faultyDisk is the disk of a node. The node reaches it by asking for the free room.
type faultyDisk struct {
	links string // the file of the node's own shelf

	stallsBeyond atomic.Int64 // if above zero, the first commit hangs after that file has grown beyond this size
	hasStalled   atomic.Bool  // and has answered again
	isFull       atomic.Bool  // for full copies
}

// installFaultyDisk is for a node that is stopped.
func (b *balai) installFaultyDisk() *faultyDisk {
	disk := &faultyDisk{links: filepath.Join(b.cfg.Dir, ownFolder, linksFile)}
	b.cfg.Tuning.System.Room = disk.room
	return disk
}

func (d *faultyDisk) room(string) (free, total uint64, _ error) {
	isAskedBy := func(function string) bool { return strings.Contains(string(debug.Stack()), function) }
	if d.isFull.Load() && isAskedBy("CutBase") {
		return 0, 1e12, nil
	}
	limit := d.stallsBeyond.Load()
	hasNewLink := limit > 0 && d.linksSize() > limit
	if hasNewLink && isAskedBy("runWriter") {
		d.stallsBeyond.Store(0)
		loop.Pause(context.Background(), stallLength, nil)
		d.hasStalled.Store(true)
	}
	return 1e12, 1e12, nil
}

func (d *faultyDisk) linksSize() int64 {
	info, err := os.Stat(d.links)
	if err != nil {
		return 0
	}
	return info.Size()
}

// stallAtNextLink makes the disk hang between the two writes that make a batch or a base count.
func (d *faultyDisk) stallAtNextLink() { d.stallsBeyond.Store(d.linksSize()) }

// startFromOldCopy puts the disk of MGL back, without its own copy of the pieces, as a restore from an old file does.
// It returns when the node has found that both peers have newer work.
func (w *world) startFromOldCopy() (*balai, *faultyDisk) {
	mgl := w.of("MGL")
	old := mgl.image()
	w.must(os.RemoveAll(filepath.Join(old, ownFolder)))
	mgl = mgl.start()
	mgl.saveAndExpect("akan dilepas", "GWA", "SRK")
	mgl.stop()
	mgl.cfg.Dir = old
	disk := mgl.installFaultyDisk()
	mgl = mgl.start()
	mgl.waitTrouble(health.KeeperNewer)
	w.pass(time.Second)
	return mgl, disk
}

// expectAfterLoss destroys the node, and fails unless the peers give the last note back.
func (w *world) expectAfterLoss(note string) {
	w.t.Helper()
	back, _, err := w.burn()
	w.must(err)
	if got := noteOf(back, "owner"); got != note {
		w.t.Errorf("the restored note is %q, want %q", got, note)
	}
}

func TestWorkReachesThePeersAfterADiskStall(t *testing.T) {
	t.Parallel()
	for what, reopens := range map[string]bool{"the node runs on": false, "the node opens again": true} {
		t.Run(what, func(t *testing.T) {
			t.Parallel()
			wait.Bubble(t, func(t *testing.T) {
				w, _ := settledWorld(t)
				mgl, disk := w.startFromOldCopy()
				w.must(mgl.GiveUpNewer(t.Context(), head))
				mgl.waitKept()
				mgl.writeManyCases()
				mgl.saveAndExpect("sebelum macet", "GWA", "SRK")
				w.limitUploads(10_000) // a full copy would take 40 s

				disk.stallAtNextLink()
				mgl.write("stalled", "tepat sebelum macet")
				w.until("the batch to fail", mgl.failing.Load)
				if reopens {
					mgl.stop()
					mgl = mgl.start()
				}
				w.until("the disk to answer", disk.hasStalled.Load)
				mgl.saveAndExpect("sesudah macet", "GWA", "SRK")

				mgl.stop()
				mgl = mgl.start() // it reads the shelf's file, which must not have kept the failed batch
				mgl.saveAndExpect("sesudah mulai lagi", "GWA", "SRK")
				if !mgl.folder.LastRepair().At.IsZero() {
					t.Error("the failed batch counts as damage")
				}
				back, _, err := w.burn()
				w.must(err)
				if noteOf(back, "stalled") == "" {
					t.Error("the work of the failed batch is lost")
				}
			})
		})
	}
}

func TestAStallDuringTheFirstLinkAfterARestoreCostsNoFullCopy(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w, mgl := settledWorld(t)
		mgl.writeManyCases()
		mgl.waitKept()
		mgl = w.restoreWithNewKey()
		disk := mgl.installFaultyDisk()
		disk.stallAtNextLink()
		w.limitUploads(10_000)
		mgl = mgl.start()
		w.until("the disk to answer", disk.hasStalled.Load)
		mgl.saveAndExpect("sesudah macet", "GWA", "SRK")
		w.expectAfterLoss("sesudah macet")
	})
}

func TestAFullCopyThatFailedIsRepeatedSoon(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w, _ := settledWorld(t)
		mgl, disk := w.startFromOldCopy()
		disk.isFull.Store(true)
		w.must(mgl.GiveUpNewer(t.Context(), head))
		w.until("the full copy to fail", mgl.failing.Load)
		disk.isFull.Store(false)
		mgl.saveAndExpect("sesudah gagal", "GWA", "SRK")
		w.expectAfterLoss("sesudah gagal")
	})
}

func TestOnlyCostlyFailuresDelayTheNextAttemptFurther(t *testing.T) {
	t.Parallel()
	stalled := domain.Unavailable.Because("the disk hangs")
	for failure, want := range map[error]int{stalled: 150, errNoRoom: 9} {
		wait.Bubble(t, func(t *testing.T) {
			bell := make(chan struct{}, 1)
			retry := newCutRetry(time.Minute, bell)
			attempts := 0
			for begun := time.Now(); time.Since(begun) < 5*time.Minute; attempts++ {
				retry.schedule(failure)
				<-bell
			}
			if attempts != want {
				t.Errorf("%v: %d attempts in five minutes, want %d", failure, attempts, want)
			}
		})
	}
}

func TestWorkReachesAPeerThatReturnsAfterALongOutage(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w, mgl := settledWorld(t)
		w.silence(true, "GWA", "SRK")
		mgl.write("owner", "selama putus")
		w.pass(5 * time.Minute) // just after a tick again
		w.silence(false, "GWA", "SRK")
		w.pass(20 * time.Second)
		w.expectAfterLoss("selama putus")
	})
}

func TestANewChainDoesNotWaitForADocument(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w, mgl := settledWorld(t)
		w.limitUploads(30_000)
		mgl.attach("scans", strings.Repeat("x", 3_000_000))
		w.pass(10 * time.Second)
		if mgl.view().BackupPeers[0].Documents == 0 {
			t.Fatal("the document has arrived too early for this test")
		}
		mgl.beginChain()
		mgl.saveAndExpect("di rantai baru", "GWA", "SRK")
	})
}

// Only the lane finds out that a peer has the beginning of a higher chain, after the last save.
func TestWorkReachesAPeerThatHasAnUnfinishedChainOfALostDisk(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w, mgl := settledWorld(t)
		old := mgl.image()
		w.silence(true, "GWA", "SRK")
		mgl = mgl.start()
		w.pass(time.Second)
		w.change(func() {
			w.tamper = func(_ domain.BalaiCode, r request, answer []byte) ([]byte, error) {
				if r.Ask == askLacks {
					return nil, errors.New("no part arrives")
				}
				return answer, nil
			}
		})
		mgl.write("lost", "hanya di salinan yang tidak selesai")
		mgl.beginChain()
		w.silence(false, "GWA", "SRK")
		w.pass(promisedDelay)
		mgl.stop()

		w.change(func() { w.tamper = nil })
		w.silence(true, "GWA", "SRK")
		mgl.cfg.Dir = old
		mgl = mgl.start()
		mgl.write("owner", "sesudah kembali")
		w.pass(promisedDelay)
		w.silence(false, "GWA", "SRK")
		w.pass(10 * time.Second)
		w.expectAfterLoss("sesudah kembali")
	})
}

func TestAReopeningAfterAnErasureCostsNoFullCopy(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w, mgl := settledWorld(t)
		mgl.write("erased", "Paimin")
		mgl.writeManyCases()
		mgl.waitKept()
		w.limitUploads(10_000)
		stop := mgl.restartByHand(nil)
		w.pass(time.Second)
		w.must(mgl.folder.DB.Shred(t.Context(), "erased"))
		stop()
		mgl.CutLastBatch(t.Context())
		mgl.stop()

		mgl.start().saveAndExpect("sesudah dibuka lagi", "GWA", "SRK")
		back, _, err := w.burn()
		w.must(err)
		if noteOf(back, "erased") != "" {
			t.Error("the peers lack the erasure")
		}
	})
}

func TestWorkReachesThePeersWhileTheIndexesLoad(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		_, mgl := settledWorld(t)
		mgl.restartByHand(make(chan struct{}))
		mgl.saveAndExpect("selama memuat", "GWA", "SRK")
	})
}

// restartByHand opens b again in place, and runs a service that the test can stop while the folder stays open.
func (b *balai) restartByHand(indexesLoaded <-chan struct{}) (stopService func()) {
	b.stop()
	b.cfg.Tuning.KeepEvery = -1 // the service that start runs takes no part
	idle := b.start()
	b.cfg.Tuning.KeepEvery = b.tick
	idle.folder.Config.Tuning.KeepEvery = b.tick
	b.Service = New(idle.folder, b, idle.Service.recovery, idle.writes.rules)
	b.IndexesLoaded = indexesLoaded
	b.change(func() { b.balai[b.code] = b })
	b.RepeatRevocations(b.t.Context())

	ctx, cancel := context.WithCancel(context.Background())
	ended := make(chan struct{})
	go func() {
		defer close(ended)
		b.Run(ctx)
	}()
	stopService = func() {
		cancel()
		<-ended
	}
	b.stop = func() {
		stopService()
		idle.stop()
	}
	b.t.Cleanup(b.stop)
	return stopService
}
