package peerbackup

import (
	"os"
	"testing"

	"serasi/node/tests/nodetest/wait"
)

// A peer that is a day behind gets old batches, and the node may delete one just before it is read.
func TestOnlyAPieceThatIsStillNeededCountsAsDamaged(t *testing.T) {
	t.Parallel()
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, tick)
		mgl := w.of("MGL")
		mgl.waitKept()
		mgl.waitKept()
		first := mgl.offer.Load()
		mgl.newBase <- baseRequest{result: make(chan error, 1)}
		mgl.waitKept()
		w.until("the second base", func() bool { return !mgl.offer.Load().isOf(first) })
		stale, lane := mgl.offer.Load(), mgl.allLanes()[0]
		old := wanted{name: stale.batches[0].Body}
		now := mgl.folder.Clock()
		w.must(os.Chtimes(stale.shelf.path(old.name), now, now)) // files do not follow a shifted clock

		w.ahead.Store(int64(3 * day))
		w.until("the old batch to be deleted", func() bool {
			mgl.waitKept()
			return !stale.shelf.sound(old.name)
		})
		if !mgl.offer.Load().isOf(stale) {
			t.Fatal("the batch went with its base")
		}
		if lane.checkOwn(stale, old) == nil {
			t.Fatal("a deleted batch passes the check")
		}
		mgl.waitKept()
		if !mgl.folder.LastRepair().At.IsZero() || mgl.offer.Load().Chain != stale.Chain {
			t.Error("a deleted batch counts as damage")
		}

		needed := stale.pieces[0]
		w.must(os.Remove(stale.shelf.path(needed.name)))
		if lane.checkOwn(stale, needed) == nil || mgl.folder.LastRepair().At.IsZero() {
			t.Error("a lost base does not count as damage")
		}
		w.until("a new chain", func() bool { return mgl.offer.Load().Chain != stale.Chain })
	})
}
