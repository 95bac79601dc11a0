package main

import (
	"context"
	"math/rand/v2"
	"net/http"
	"os"
	"path/filepath"
	"runtime/debug"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/platform/loop"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// A fault strikes a balai shortly before it loses its disk. The backup peers must still have all but the last seconds.
type fault string

const (
	oldFile     fault = "a restore from an old file, whose newer work the head gives up"
	storeStall  fault = "the disk hangs under the database"
	ledgerStall fault = "the disk hangs under the ledger too, and the node opens again"
	powerCut    fault = "a power cut"
	outage      fault = "an outage of the network"
)

const (
	stallLength = 13 * time.Second // the store and the ledger give up after ten
	// reachableFor is how long the network must have been back for the promise of five seconds.
	reachableFor = 30 * time.Second
)

func (l *loss) drawFaults(dice *rand.Rand) {
	count := dice.IntN(5)
	if count == 0 {
		return
	}
	l.hasPeers, l.isLoaded = true, dice.IntN(2) == 0
	l.recovered = time.Duration(8+dice.IntN(40)) * time.Second
	isSoleVoter := l.members == 2 && l.victim == 0 // its restore would need a recovery of the ledger too
	canUseOldFile := !l.rotated && !isSoleVoter    // after a rotation, the members refuse the keys in that file
	if dice.IntN(2) == 0 && canUseOldFile {
		l.faults = append(l.faults, oldFile)
	}
	others := []fault{storeStall, ledgerStall, powerCut, outage}
	for len(l.faults) < count {
		l.faults = append(l.faults, others[dice.IntN(len(others))])
	}
}

func TestWorkSurvivesALossAfterAnOldFileAndADiskStall(t *testing.T) {
	long.ProofOnly(t)
	faults := []fault{oldFile, ledgerStall, powerCut, storeStall}
	l := loss{kind: "new disk", members: 3, hasPeers: true, faults: faults, isLoaded: true, recovered: 10 * time.Second}
	virtual.Test(t, func(t *testing.T) { playLoss(t, l, (*disaster).loseDisk) })
}

// sufferFaults has staff work after each fault. The last of those saves is five seconds old when lose destroys the
// disk, so the rule of the losses demands them all back.
func (k *desk) sufferFaults() {
	if len(k.d.faults) == 0 {
		return
	}
	disk := &stallingDisk{}
	k.Stop()
	k.Adjust(func(cfg *datadir.Config) { cfg.Tuning.System.Room = disk.room })
	k.Start()
	for _, f := range k.d.faults {
		k.d.t.Logf("%s %s: %s", time.Now().Format("15:04:05"), k.Code, f)
		k.suffer(f, disk)
		k.underLoad(func() {
			virtual.Sleep(k.d.recovered - 5*time.Second)
			k.work()
		})
	}
	virtual.Sleep(time.Second) // each spell of work ends with two idle seconds, and lose adds one more spell
}

func (k *desk) suffer(f fault, disk *stallingDisk) {
	switch f {
	case oldFile:
		k.restoreOldFile()
	case storeStall:
		k.underLoad(func() { k.stallDisk(disk, func() {}) })
	case ledgerStall:
		k.WaitLevel()
		k.underLoad(func() { k.stallLedger(disk) })
		k.WaitReopened()
	case powerCut:
		k.work()
		k.d.Kill(k.Code)
		k.Start()
	case outage:
		k.d.Silence(k.Code)
		virtual.Sleep(20 * time.Second)
		k.work()
		virtual.Sleep(2 * time.Minute)
		k.d.Heal(k.Code)
		virtual.Sleep(reachableFor)
	}
}

// restoreOldFile starts the diary anew, because all that it has was saved after the file was made.
func (k *desk) restoreOldFile() {
	k.Stop()
	k.Restore(k.Sheet)
	k.Start()
	k.d.WaitFor(k.Code+" to find the newer work", func() bool { return k.Checkup().Has("keeper.newer") })
	k.d.must(k.signIn("head").GiveUpNewerCopy(k.d.t.Context()))
	k.saves = nil
	// The admin makes a new file. A second restore from the old one would skip to the same case numbers, which is a
	// limit that the design of the backup peers names.
	k.Sheet = k.BackupAgain(k.Sheet)
	k.write("backup.age", k.Sheet.File())
	k.later = k.Open("Sesudah Berkas Lama", nil).ID
	k.WaitLevel()
}

// stallDisk returns when the disk answers again. It calls meanwhile when the disk has begun to hang.
func (k *desk) stallDisk(disk *stallingDisk, meanwhile func()) {
	stall := disk.stallAtNextBatch(k.Dir)
	k.try(save{caseID: string(k.earlier)}, func(marker string) error {
		note := client.NoteInput{Kind: "progress", Text: marker, Addendum: true}
		_, err := k.As("worker").AddNote(k.d.t.Context(), string(k.earlier), note)
		return err
	})
	k.d.WaitFor("the disk of "+k.Code+" to hang", stall.hasBegun.Load)
	meanwhile()
	<-stall.over
}

// stallLedger has another balai write to the ledger while the disk hangs, because an idle ledger would notice nothing.
func (k *desk) stallLedger(disk *stallingDisk) {
	other := k.d.desks[(k.d.victim+1)%k.d.members]
	var inviting sync.WaitGroup
	defer inviting.Wait()
	defer k.At("wal.append", nil)
	k.stallDisk(disk, func() {
		k.At("wal.append", func() { virtual.Sleep(stallLength) })
		inviting.Go(func() {
			err := other.Do("admin", http.MethodPost, "/invitations", map[string]string{"code": k.d.nextNewcomer()}, nil)
			k.d.t.Logf("%s invites during the stall: %v", other.Code, err)
		})
	})
}

func (d *disaster) nextNewcomer() string {
	d.newcomers++
	return "BB" + string(rune('A'+d.newcomers))
}

// underLoad runs meanwhile. If load was drawn, four people save ten notes a second during that time.
func (k *desk) underLoad(meanwhile func()) {
	ctx, stop := context.WithCancel(k.d.t.Context())
	var people sync.WaitGroup
	defer people.Wait()
	defer stop()
	if k.d.isLoaded {
		worker, busy := k.As("worker"), string(k.later)
		for range 4 {
			people.Go(func() {
				for loop.Pause(ctx, 400*time.Millisecond, nil) {
					// The diary does not follow these notes, so one that a fault refuses does not matter.
					_, _ = worker.AddNote(ctx, busy, client.NoteInput{Kind: "progress", Text: "ramai", Addendum: true})
				}
			})
		}
	}
	meanwhile()
}

// A stallingDisk can hang under the store's writer, which asks it for the free room before each commit.
type stallingDisk struct{ next atomic.Pointer[stall] }

// A stall begins with the first commit after the node has added a link to its own copy of the peers' backup.
// That is the worst moment, because the node has then made only half of a batch durable.
type stall struct {
	links    string
	size     int64
	hasBegun atomic.Bool
	over     chan struct{}
}

func (d *stallingDisk) stallAtNextBatch(dir string) *stall {
	s := &stall{links: filepath.Join(dir, "keeping", "links"), over: make(chan struct{})}
	s.size = s.sizeOfLinks()
	d.next.Store(s)
	return s
}

func (s *stall) sizeOfLinks() int64 {
	info, err := os.Stat(s.links)
	if err != nil {
		return 0
	}
	return info.Size()
}

func (d *stallingDisk) room(string) (free, total uint64, _ error) {
	s := d.next.Load()
	isDue := s != nil && s.sizeOfLinks() != s.size
	if isDue && strings.Contains(string(debug.Stack()), "runWriter") {
		d.next.Store(nil)
		s.hasBegun.Store(true)
		virtual.Sleep(stallLength)
		close(s.over)
	}
	return 50e9, 100e9, nil
}
