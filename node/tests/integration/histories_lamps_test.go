package integration_test

import (
	"regexp"
	"slices"
	"strconv"
	"testing"
	"time"

	"serasi/node/tests/nodetest"
)

// lamps watches whether a balai says that everything works while its outbox or its courier stands still.
type lamps struct {
	looked time.Time
	last   map[string]standstill // by balai
	lied   []string
}

// A glance is what a balai shows at one moment.
type glance struct {
	green   bool
	outbox  time.Time     // when its oldest command was made; zero: none waits
	courier time.Duration // how long its oldest message has waited
}

// A standstill says since when a lamp is green, and since when the same command waits under it.
type standstill struct{ green, oldest, waits time.Time }

// see takes the glances of one moment, at the balai that answered.
func (l *lamps) see(now time.Time, all map[string]glance, tooLong time.Duration) {
	next := map[string]standstill{}
	for code, g := range all {
		if !g.green {
			continue
		}
		s, was := l.last[code]
		if !was {
			s.green = now
		}
		if g.outbox.IsZero() || !s.oldest.Equal(g.outbox) {
			s.oldest, s.waits = g.outbox, now
		}
		for what, waited := range map[string]time.Duration{"outbox": now.Sub(s.waits), "courier": min(now.Sub(s.green), g.courier)} {
			if lie := "the " + what + " of " + code; waited > tooLong && !slices.Contains(l.lied, lie) {
				l.lied = append(l.lied, lie)
			}
		}
		next[code] = s
	}
	l.looked, l.last = now, next
}

func (l *lamps) check(fail func(string, ...any)) {
	if len(l.lied) > 0 {
		fail("the lamp was green while this stood still: %q", l.lied)
	}
}

func TestAGreenLampOverWorkThatStandsStillIsNoticed(t *testing.T) {
	begun := time.Now()
	for name, tt := range map[string]struct {
		at    func(time.Duration) glance
		fails bool
	}{
		"nothing waits":         {func(time.Duration) glance { return glance{green: true} }, false},
		"a command stands":      {func(time.Duration) glance { return glance{green: true, outbox: begun} }, true},
		"a message stands":      {func(d time.Duration) glance { return glance{green: true, courier: d} }, true},
		"both, and it is told":  {func(d time.Duration) glance { return glance{d < 30*time.Second, begun, d} }, false},
		"it was told until now": {func(d time.Duration) glance { return glance{d > 30*time.Second, begun, time.Hour + d} }, false},
		"both move":             {func(d time.Duration) glance { return glance{true, begun.Add(d), 10 * time.Second} }, false},
	} {
		var l lamps
		for d := time.Duration(0); d < time.Minute; d += time.Second {
			l.see(begun.Add(d), map[string]glance{"SRK": tt.at(d)}, 45*time.Second)
		}
		failed := false
		if l.check(func(string, ...any) { failed = true }); failed != tt.fails {
			t.Errorf("%s: the check finds %q", name, l.lied)
		}
	}
}

var courierMetric = regexp.MustCompile(`(?m)^serasi_courier_oldest_seconds (\S+)$`)

// courierWaited is 0 also if the node does not answer.
func courierWaited(b *nodetest.Balai) time.Duration {
	page, err := b.TryMetrics()
	if err != nil {
		return 0
	}
	var seconds float64
	if m := courierMetric.FindSubmatch(page); m != nil {
		seconds, _ = strconv.ParseFloat(string(m[1]), 64)
	}
	return time.Duration(seconds * float64(time.Second))
}

func (h *history) watchLamps() {
	if time.Since(h.lamps.looked) < 20*time.Second {
		return
	}
	all := map[string]glance{}
	for _, b := range h.Balai {
		if !b.Alive() {
			continue
		}
		if s, err := b.Status(); err == nil && len(s.Codes) == 0 {
			g := glance{green: true, courier: courierWaited(b)}
			if s.Outbox.Pending > 0 {
				g.outbox = s.Outbox.Oldest
			}
			if !g.outbox.IsZero() && g.outbox.Equal(h.lamps.last[b.Code].oldest) {
				h.logf("  %s is green, and its outbox still holds %+v", b.Code, b.Outbox("pending"))
			}
			all[b.Code] = g
		}
	}
	h.lamps.see(time.Now(), all, 3*time.Minute)
}

// checkLampsAndTime fails if a lamp was green while work stood still, or a wrong clock has moved
// the ledger's time.
func (h *history) checkLampsAndTime() {
	h.t.Helper()
	h.lamps.check(h.t.Errorf)
	events := h.Balai[0].Events()
	if ahead := time.Until(events[len(events)-1].Time); ahead > 10*time.Minute {
		h.t.Errorf("the ledger's time is %v ahead", ahead)
	}
}
