package wholetest_test

import (
	"net/http"
	"slices"
	"time"

	"serasi/node/health"
	"serasi/node/nodetest"
	"serasi/node/nodetest/wait"
)

// historyTick stands for the minute between two batches.
const historyTick = time.Second

// burn destroys the unlucky balai amid the work, and brings it back with its recovery key and an invitation.
// Check then wants all that it acknowledged until two ticks before the fire. A busy machine may need longer
// than a tick for a batch; the fire waits for that, and the log says by how much. It does not wait for the
// packed files of handoffs, which never stop coming: some are lost, and those handoffs must end all the same.
func (h *history) burn() {
	h.t.Helper()
	b := h.unlucky
	// These nodes keep only 32 entries behind a snapshot. While people work, one that is behind may need the
	// next snapshot by the time it has checked the last, and on a busy machine for ever.
	h.resting.Store(true)
	h.waitReady(b)
	key := b.Backup()
	keptUntil := func(then time.Time) bool {
		all := b.Keepers().Keepers
		if slices.ContainsFunc(all, func(k health.Keeper) bool { return k.Trouble == health.KeeperNewer }) { // it came from an old disk before
			_ = b.Do("head", http.MethodPost, "/keepers/give-up", nil, nil)
			return false
		}
		return len(all) == 2 && !slices.ContainsFunc(all, func(k health.Keeper) bool { return !k.Until.After(then) })
	}
	sealedAnew := b.Now().Add(2 * historyTick)
	h.WaitFor("the keepers of "+b.Code, func() bool { h.Revive(); return keptUntil(sealedAnew) })
	h.resting.Store(false)
	h.meanwhile(30)
	mark, marked, begun := h.Mark(), b.Now(), time.Now()
	h.WaitFor("two ticks", func() bool { return time.Since(begun) >= 2*historyTick && keptUntil(marked) })
	h.t.Logf("%s burns, and may lose the last %.1f ticks", b.Code, float64(time.Since(begun))/float64(historyTick))
	h.Kill(b.Code)
	inviter := h.Balai[(slices.Index(h.Balai, b)+1)%len(h.Balai)]
	got, err := b.ComeBack(nodetest.Comeback{Key: key, Inviter: inviter, Kept: mark})
	if err != nil || got.Until.Before(marked) {
		h.t.Fatalf("%s came back as %+v: %v", b.Code, got, err)
	}
	h.putBack = false
	b.Start()
}

// waitReady shows why, if a balai does not return to work although all failures have ended.
func (h *history) waitReady(b *nodetest.Balai) {
	h.t.Helper()
	for patience := wait.Patience(time.Minute); ; {
		asked := time.Now()
		h.Revive()
		h.readmit()
		if s, err := b.Status(); err == nil && s.Ready {
			return
		}
		if !patience.Rest(time.Since(asked), 100*time.Millisecond) {
			h.complaints()
			h.t.Fatalf("all is well, and %s does not become ready", b.Code)
		}
	}
}
