package wholetest_test

import (
	"time"

	"serasi/node/nodetest/wait"
)

// lamps watches whether a balai says that everything works while its outbox stands still.
type lamps struct {
	looked time.Time
	green  map[string]standstill // by balai
	lied   []string
}

// A standstill is the oldest command of an outbox, and since when it waits under a green lamp.
type standstill struct{ oldest, since time.Time }

func (h *history) watchLamps() {
	l := &h.lamps
	if time.Since(l.looked) < time.Second {
		return
	}
	l.looked = time.Now()
	next := map[string]standstill{}
	for _, b := range h.Balai {
		if !b.Alive() {
			continue
		}
		s, err := b.Status()
		if err != nil || s.Outbox.Pending == 0 || len(s.Codes) > 0 {
			continue
		}
		still := l.green[b.Code]
		if !still.oldest.Equal(s.Outbox.Oldest) {
			still = standstill{s.Outbox.Oldest, time.Now()}
		}
		if time.Since(still.since) > wait.Stretch(45*time.Second) {
			l.lied, still.since = append(l.lied, b.Code), time.Now()
		}
		next[b.Code] = still
	}
	l.green = next
}

// checkLampsAndTime fails if a lamp was green while work stood still, or a wrong clock has moved
// the ledger's time.
func (h *history) checkLampsAndTime() {
	h.t.Helper()
	if len(h.lamps.lied) > 0 {
		h.t.Errorf("%v said that everything works while the outbox stood still", h.lamps.lied)
	}
	events := h.Balai[0].Events()
	if ahead := time.Until(events[len(events)-1].Time); ahead > 10*time.Minute {
		h.t.Errorf("the ledger's time is %v ahead", ahead)
	}
}
