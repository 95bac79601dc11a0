package integration_test

import (
	"net/http"
	"slices"
	"time"

	"serasi/node/client"
	"serasi/node/cluster/membership"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

// skipDays lets days pass while all nodes are off, and starts those that ran. Running nodes would cost
// minutes of processor for each day.
func (h *history) skipDays(days int) {
	h.goHome()
	h.post = nil // what it has carried may now be destroyed for its age
	running := slices.DeleteFunc(slices.Clone(h.Balai), func(b *nodetest.Balai) bool { return !b.Alive() })
	restart := h.stop(running...)
	gap := time.Duration(days) * 24 * time.Hour
	virtual.Sleep(gap)
	h.skipped += gap
	h.lamps.last = nil
	restart()
	for _, b := range running {
		b.RenewTokens()
	}
	h.goToWork()
	h.awaitRecovery()
}

// fortyDaysOff has the other balai work on two days in between.
func (h *history) fortyDaysOff() func() {
	h.awaitVoters()
	restart := h.stop(h.dispensable())
	for range 2 {
		h.skipDays(20)
		h.work(30 * time.Second)
	}
	restart()
	return nil
}

// passAYear goes beyond a New Year, the life of TLS keys and tokens, and the retention of a closed request.
func (h *history) passAYear() func() {
	h.awaitRecovery()
	ctx, b, before := h.t.Context(), h.unlucky, len(h.unlucky.Events())
	request, err := b.As("head").TakeDownPublicRequest(ctx, client.Submission{Need: "kursi roda"})
	h.must(err)
	h.must(errOf(b.As("head").ClosePublicRequest(ctx, request.ID, 1, client.RequestEnding{Outcome: "closed"})))
	h.skipDays(400)
	h.wanted = append(h.wanted, func() []string {
		_, err := b.As("head").GetPublicRequest(ctx, request.ID)
		left := unless(client.IsStatus(err, http.StatusNotFound), "a request of last year to be destroyed")
		since := b.Events()[before:]
		for _, code := range historyBalai {
			rotated := slices.ContainsFunc(since, func(e membership.Event) bool { return e.Act == "rotate" && string(e.Actor) == code })
			left = append(left, unless(rotated, code+" to replace its old key")...)
		}
		return left
	})
	return nil
}
