package integration_test

import (
	"errors"
	"net/http"
	"sync"
	"sync/atomic"
	"time"

	"serasi/federation/rpc"
	"serasi/node/domain"
	"serasi/node/server/datadir"
)

// useOldMachine moves a balai to a new machine, and then somebody restricts a case on the old one.
func (h *history) useOldMachine() func() {
	h.awaitVoters()
	b := h.unlucky
	opened := b.Open("Zqlama", nil)
	saved := b.BackupAgain(h.backups[0])
	b.Stop()
	old := b.OldMachine()
	b.Restore(saved)
	b.Start()
	h.awaitRecovery()

	old.Start()
	why := map[string]string{"why": "diminta oleh orangnya"}
	_ = old.Do("head", http.MethodPut, "/cases/"+string(opened.ID)+"/restriction", why, nil) // refused if it knows already
	h.work(time.Minute)
	if found := old.Checkup(); !found.Has("ledger.replaced") {
		h.t.Errorf("after a minute the old machine finds only %v", found.Codes())
	}
	unchanged := func() []string {
		got, _ := b.As("head").GetRestriction(h.t.Context(), string(opened.ID)) // an older backup lacks the case
		return unless(got.Since.IsZero(), "the old machine's restriction to count for nothing")
	}
	h.awaitNone(time.Now(), unchanged)
	h.wanted = append(h.wanted, unchanged)
	return old.Stop
}

// flood has one member send junk to another until it is refused, and the administrator there is told.
func (h *history) flood() func() {
	h.awaitRecovery()
	from, to := h.Of("GWA"), h.Of("MGL")
	h.goHome()
	from.Stop()
	from.Adjust(func(cfg *datadir.Config) { cfg.Tuning.SnapshotAfter, cfg.Tuning.Raft.Snapshot = 1, time.Second })
	h.start(from)
	h.awaitRecovery()
	from.WaitWritten() // the flooder reads the members from the snapshot
	flooder := from.Fall().Client
	from.Adjust(func(cfg *datadir.Config) { smallLog(cfg); cfg.Tuning.Raft.Snapshot = 0 })
	h.goToWork()

	var refused atomic.Bool
	var flooding sync.WaitGroup
	for range 16 {
		flooding.Go(func() {
			for calls := 0; calls < 500 && !refused.Load(); calls++ {
				if _, err := flooder.Fetch(h.t.Context(), to.Code, rpc.CustodyWitness, "junk", 0); errors.Is(err, rpc.TooMany) {
					refused.Store(true)
				}
			}
		})
	}
	flooding.Wait()
	h.start(from)
	if !refused.Load() {
		h.t.Fatal("the flood was never refused")
	}
	h.await("doctor to name who floods", func() bool {
		_, named := findingOf(to.Checkup(), "budget.spent", domain.BalaiCode(from.Code))
		return named
	})
	return nil
}
