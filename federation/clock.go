package federation

import (
	"context"
	"math"
	"slices"
	"sync"
	"time"
)

const (
	unbounded = time.Duration(math.MaxInt64)
	// clockStep is how far the wall clock may drift from the monotonic clock between two
	// readings before it counts as set. NTP slews far more slowly than that.
	clockStep = time.Second
	// clockDoubt is how late a beat may be, or how much uncertainty a round trip may leave,
	// before this node asks for the peer's clock again.
	clockDoubt = 10 * time.Second
)

// clockBounds are what is proven of how far another clock is ahead of ours. A message
// proves the lower one only, for nobody knows how long it was on its way: it may
// be old, or we may have been asleep. A question and its answer prove both.
type clockBounds struct{ least, most time.Duration }

// closestToZero is the smallest offset within the bounds: a clock is right until it is
// proven wrong.
func (b clockBounds) closestToZero() time.Duration { return min(max(0, b.least), b.most) }

// clock is what is known of the wall clock of one peer. The view's lock guards it.
type clock struct {
	clockBounds
	known bool
	doubt bool      // a newer message does not fit well: ask
	asked time.Time // for durations
}

// noteBeat updates the bounds from a message that the peer made at wall and that arrives
// now.
func (c *clock) noteBeat(wall, now time.Time) {
	ahead := wall.Sub(now)
	switch {
	case !c.known || ahead > c.most: // the first message, or that clock was set forward
		c.clockBounds, c.known, c.doubt = clockBounds{ahead, unbounded}, true, true
	case ahead < c.least-clockDoubt: // it is late, or that clock was set back
		c.doubt = true
	default:
		c.least = max(c.least, ahead)
	}
}

// noteAnswer sets the bounds from a peer's answer, which came between two readings of our
// clock.
func (c *clock) noteAnswer(wall, before, after time.Time) {
	c.clockBounds, c.known = clockBounds{wall.Sub(after), wall.Sub(before)}, true
	c.doubt = c.most-c.least > clockDoubt
}

// resetClocksIfStepped forgets what is known of all clocks if ours was set since the last look,
// or if the machine slept. It returns how often that has happened. Callers hold mu.
func (v *view) resetClocksIfStepped() int {
	wall, steady := v.now().Round(0), time.Now()
	if !v.lookedAt.IsZero() && (wall.Sub(v.lookedWall)-steady.Sub(v.lookedAt)).Abs() > clockStep {
		v.steps++
		for _, s := range v.known {
			s.clock = clock{}
		}
	}
	v.lookedWall, v.lookedAt = wall, steady
	return v.steps
}

// clocksToAsk lists the voters whose clock must be asked for now.
func (v *view) clocksToAsk(self string) (ids []string) {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.resetClocksIfStepped()
	for _, m := range v.registry.Peers() {
		s := v.known[m.ID]
		if !m.Voter || m.ID == self || s == nil || len(s.alive) == 0 || s.clock.known && !s.clock.doubt {
			continue
		}
		if c := &s.clock; c.asked.IsZero() || time.Since(c.asked) >= v.timing.RejoinMin {
			c.asked = time.Now()
			ids = append(ids, m.ID)
		}
	}
	return ids
}

// runClockChecks asks voters for their wall clock where messages alone leave a doubt:
// once after a start, and whenever a clock was set. The rest of the time beats
// show that nothing has changed, and cost no connection.
func (g *Gossip) runClockChecks() {
	if g.conf.Clock == nil {
		return
	}
	tick := time.NewTicker(min(g.timing.RejoinMin, g.timing.Beat))
	defer tick.Stop()
	for {
		select {
		case <-g.ctx.Done():
			return
		case <-tick.C:
		case <-g.view.doubts:
		}
		var asking sync.WaitGroup
		for _, id := range g.view.clocksToAsk(g.self) {
			asking.Go(func() { g.askClock(id) })
		}
		asking.Wait()
	}
}

func (g *Gossip) askClock(id string) {
	ctx, cancel := context.WithTimeout(g.ctx, g.timing.Patience)
	defer cancel()
	v := g.view
	v.mu.Lock()
	steps := v.resetClocksIfStepped()
	before := v.lookedWall
	v.mu.Unlock()
	wall, err := g.conf.Clock(ctx, id)
	if err != nil {
		g.log.Debug("a voter does not tell its time", "member", id, "err", err)
		return
	}
	v.mu.Lock()
	defer v.mu.Unlock()
	if s := v.known[id]; v.resetClocksIfStepped() == steps && s != nil {
		s.clock.noteAnswer(wall, before, v.lookedWall)
	}
}

// ForemostClock is how far the foremost clock of another voter is at least ahead of ours:
// less than zero if none is proven to be as far on. It reports false while none is known.
func (g *Gossip) ForemostClock() (ahead time.Duration, known bool) {
	v := g.view
	v.mu.Lock()
	defer v.mu.Unlock()
	v.resetClocksIfStepped()
	for _, m := range v.registry.Peers() {
		if s := v.known[m.ID]; m.Voter && m.ID != g.self && s != nil && s.clock.known && (!known || s.clock.least > ahead) {
			ahead, known = s.clock.least, true
		}
	}
	return ahead, known
}

// clockSplit is how far the two middle clocks of an even number may differ and still count as one time.
const clockSplit = time.Minute

// middleClocks returns how far the two middle clocks of the voters are ahead of this node's, and how many clocks are known.
// Of an odd number both are the same clock. This node's own clock counts if it is a voter.
func (g *Gossip) middleClocks() (middle clockBounds, clocks int) {
	var offsets []time.Duration
	for _, m := range g.conf.Endpoint.Registry().Peers() {
		if !m.Voter {
			continue
		}
		if m.ID == g.self {
			offsets = append(offsets, 0)
		} else if p := g.view.peer(m.ID); p.ClockKnown {
			offsets = append(offsets, p.Clock)
		}
	}
	clocks = len(offsets)
	if clocks == 0 {
		return middle, 0
	}
	slices.Sort(offsets)
	return clockBounds{offsets[(clocks-1)/2], offsets[clocks/2]}, clocks
}

func (b clockBounds) isSplit() bool { return b.most > b.least+clockSplit }

// median is the mean of two middle clocks that agree. The mean of two that differ would be a time that no clock shows,
// so then only the offset counts that both of them prove.
func (b clockBounds) median() time.Duration {
	if b.isSplit() {
		return b.closestToZero()
	}
	return b.least + (b.most-b.least)/2
}

// ClockOffset returns how far the median of the voters' wall clocks is ahead of this node's clock, and how many clocks are known.
func (g *Gossip) ClockOffset() (ahead time.Duration, clocks int) {
	middle, clocks := g.middleClocks()
	return middle.median(), clocks
}

// JudgeClock is ClockOffset for a caller that decides whether this node's clock is wrong. That takes three clocks, so that
// a single wrong one decides nothing. It also cannot be judged if half of the clocks bear this one out, and half do not.
func (g *Gossip) JudgeClock() (ahead time.Duration, isJudged bool) {
	middle, clocks := g.middleClocks()
	ahead = middle.median()
	isTie := middle.isSplit() && ahead.Abs() <= clockSplit/2
	return ahead, clocks >= 3 && !isTie
}
