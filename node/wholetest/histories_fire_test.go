package wholetest_test

import (
	"net/http"
	"slices"
	"time"

	"serasi/node/health"
	"serasi/node/nodetest"
)

// historyTick stands for the minute between two batches.
const historyTick = time.Second

// burn destroys the unlucky balai amid the work, and brings it back with its recovery key and an invitation.
// Check then wants all that it acknowledged until two ticks before the fire. A busy machine may need longer
// than a tick for a batch; the fire waits for that, and the log says by how much.
func (h *history) burn() {
	h.t.Helper()
	b := h.unlucky
	h.readmit()
	ready, asked := false, time.Now()
	h.WaitFor(b.Code+" to be a member", func() bool {
		h.Revive()
		h.readmit()
		s, err := b.Status()
		ready = err == nil && s.Ready
		return ready || time.Since(asked) > 30*time.Second
	})
	if !ready { // only a member has keepers; Check still judges the state that it is in
		h.t.Logf("%s is not ready at the end of this history, so it does not burn", b.Code)
		return
	}
	key := b.Backup()
	keptUntil := func(then time.Time) bool {
		all := b.Keepers().Keepers
		if slices.ContainsFunc(all, func(k health.Keeper) bool { return k.Trouble == health.KeeperNewer }) { // it came from an old disk before
			_ = b.Do("head", http.MethodPost, "/keepers/give-up", nil, nil)
			return false
		}
		return len(all) == 2 && !slices.ContainsFunc(all, func(k health.Keeper) bool { return !k.Until.After(then) || k.Documents > 0 })
	}
	sealedAnew := b.Now().Add(2 * historyTick)
	h.WaitFor("the keepers of "+b.Code, func() bool { h.Revive(); return keptUntil(sealedAnew) })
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
