package integration_test

import (
	"context"
	"slices"
	"sync"
	"testing"
	"time"

	"serasi/node/client"
	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/platform/loop"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// destroy ends a node as a broken disk does: it sends no last batch.
func destroy(c *nodetest.Cluster, code string) {
	c.Silence(code)
	c.Kill(code)
	c.Heal(code)
}

func restoreFromPeers(t *testing.T, b *nodetest.Balai, how nodetest.Comeback) {
	t.Helper()
	if _, err := b.ComeBack(how); err != nil {
		t.Fatal(err)
	}
}

// A long ledger takes a while to arrive. Here it does not arrive at all, because nobody can dial the restored node or relays to it.
func TestWorkSurvivesASecondLossWhileTheLedgerCatchesUp(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		withoutRelays := func(cfg *datadir.Config) {
			nodetest.WithBackupPeers(cfg)
			cfg.NoCarry = true
		}
		c := nodetest.StartWithSeats(t, 1, withoutRelays, "SRK", "MGL", "GWA")
		mgl, srk := c.Of("MGL"), c.Of("SRK")
		key := mgl.Backup()
		mgl.WaitKept()
		destroy(c, "MGL")
		restoreFromPeers(t, mgl, nodetest.Comeback{Key: key, Inviter: srk, Kept: c.Mark()})
		c.Shut("MGL")
		mgl.Start()

		virtual.Sleep(15 * time.Second)
		opened := mgl.Open("Sumarni Baru", nil)
		mgl.Note(opened.ID, "progress", "Ditulis sesudah pemulihan.")
		virtual.Sleep(5 * time.Second)
		if status, err := mgl.Status(); err != nil || status.Ledger.Index > 0 {
			t.Fatalf("the ledger has arrived too early for this test: event %d, %v", status.Ledger.Index, err)
		}
		destroy(c, "MGL")
		restoreFromPeers(t, mgl, nodetest.Comeback{Key: key, Inviter: srk, Kept: c.Mark()})
		mgl.Start()
		if notes := mgl.Notes(opened.ID); len(notes) != 1 {
			t.Errorf("%d notes came back", len(notes))
		}
		c.Check()
	})
}

// saveEachSecond adds a note each second until stop is called. That returns the age of the oldest note that peer ever lacked.
func saveEachSecond(t *testing.T, b *nodetest.Balai, id domain.CaseID, peer domain.BalaiCode) (stop func() time.Duration) {
	ctx, cancel := context.WithCancel(t.Context())
	var saving sync.WaitGroup
	var longest time.Duration
	saving.Go(func() {
		var lacking []time.Time
		for loop.Pause(ctx, time.Second, nil) {
			lacking = append(lacking, b.Now())
			if _, err := b.As("worker").AddNote(t.Context(), string(id), client.NoteInput{Kind: "progress", Text: "Catatan."}); err != nil {
				t.Error(err)
				return
			}
			at, _ := domain.First(b.BackupPeers().BackupPeers, func(k health.BackupPeer) bool { return k.Balai == peer })
			if lacking = slices.DeleteFunc(lacking, at.Until.After); len(lacking) > 0 {
				longest = max(longest, domain.Since(b.Now(), lacking[0]))
			}
		}
	})
	stop = func() time.Duration {
		cancel()
		saving.Wait()
		return longest
	}
	t.Cleanup(func() { stop() })
	return stop
}

// The lost peer is also the leader, so an election falls into the same seconds.
func TestWorkReachesOnePeerWhileTheOtherIsLostAndRestored(t *testing.T) {
	long.Test(t)
	virtual.Test(t, func(t *testing.T) {
		c := nodetest.Start(t, nodetest.WithBackupPeers, "SRK", "MGL", "GWA")
		lost := c.Leader()
		others := slices.DeleteFunc(slices.Clone(c.Balai), func(b *nodetest.Balai) bool { return b == lost })
		working, healthy := others[0], others[1]
		key := lost.Backup()
		working.Backup()
		opened := working.Open("Sumarni", nil)
		lost.WaitKept()
		working.WaitKept()

		stop := saveEachSecond(t, working, opened.ID, domain.BalaiCode(healthy.Code))
		destroy(c, lost.Code)
		virtual.Sleep(20 * time.Second)
		restoreFromPeers(t, lost, nodetest.Comeback{Key: key, Inviter: healthy, Kept: c.Mark()})
		lost.Start()
		virtual.Sleep(40 * time.Second)
		if longest := stop(); longest > 5*time.Second {
			t.Errorf("a broken disk could have lost %v of work", longest)
		}
		working.WaitKept()
		c.Check()
	})
}
