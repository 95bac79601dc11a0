package link

import "time"

// A round trip cannot tell a queue on the way out from one on the way back. So a sender of bulk data asks the next
// member for its time of day. That time, less the time of asking, is the delay on the way out plus the difference
// between the two clocks. The difference cancels when the lowest recent figure, the base delay, is subtracted.
const (
	baseLasts = time.Minute // and up to as long again, because clocks drift and routes change

	outboundTarget = 50 * time.Millisecond // the queue on the way out that the rate aims at
	maxJitterBonus = 80 * time.Millisecond // by which jitter may raise that target
	maxJitterStep  = 100 * time.Millisecond

	probesKept = 16
)

// A probe is one question for the next member's time of day. Its times are measured by this machine's monotonic clock.
type probe struct {
	sent    time.Duration // since the connection became one for bulk data
	written int64         // bytes before it
	ends    pause         // the pause at whose end it was sent, or the zero value

	roundTrip time.Duration
	outbound  time.Duration // the delay on the way out, plus an unknown constant
	queue     time.Duration // outbound, less the base delay
}

// A recentBest is the best value of this period and the one before.
type recentBest[T time.Duration | float64] struct {
	current, previous T
	since             time.Duration
}

func (r *recentBest[T]) reset(value T, now time.Duration) { *r = recentBest[T]{value, value, now} }

// add begins a new period if the current one is over.
func (r *recentBest[T]) add(value T, now, period time.Duration, better func(a, b T) T) {
	if now-r.since > period {
		r.current, r.previous, r.since = value, r.current, now
	}
	r.current = better(r.current, value)
}

// An outboundDelay estimates the queue on the way to the next member from the answers to probes.
type outboundDelay struct {
	probes []probe   // the last that were answered, in the order of their sending
	origin time.Time // the time on the other clock that makes the first probe's outbound delay zero
	base   recentBest[time.Duration]
	jitter time.Duration

	// Until a probe has followed a pause, the base delay may include the sender's own queue.
	hasCleanBase bool
}

func (d *outboundDelay) last() probe { return d.probes[len(d.probes)-1] }

func (d *outboundDelay) baseDelay() time.Duration { return min(d.base.current, d.base.previous) }

func (d *outboundDelay) target() time.Duration {
	return outboundTarget + min(3*d.jitter, maxJitterBonus)
}

// queue is the smaller of the last two samples, so that one late answer slows nothing.
func (d *outboundDelay) queue() time.Duration {
	return min(d.last().outbound, d.probes[len(d.probes)-2].outbound) - d.baseDelay()
}

// add takes an answer. It reports false if there is nothing to compare it with, because it is the first, or because
// the other clock has jumped.
func (d *outboundDelay) add(p probe, there time.Time) bool {
	p.outbound = there.Sub(d.origin) - p.sent
	hasJumped := p.outbound > d.baseDelay()+p.roundTrip || p.outbound < d.baseDelay()-probeTimeout
	if len(d.probes) == 0 || hasJumped {
		p.outbound = 0
		*d = outboundDelay{probes: []probe{p}, origin: there.Add(-p.sent)}
		d.base.reset(0, p.sent)
		return false
	}
	d.base.add(p.outbound, p.sent, baseLasts, func(a, b time.Duration) time.Duration { return min(a, b) })
	p.queue = p.outbound - d.baseDelay()
	step := min((p.outbound - d.last().outbound).Abs(), maxJitterStep)
	d.jitter += (step - d.jitter) / 16
	d.hasCleanBase = d.hasCleanBase || p.ends != (pause{})
	d.probes = append(d.probes[max(0, len(d.probes)+1-probesKept):], p)
	return true
}

// tripWithoutQueue is the longest recent round trip, less the queue on the way out.
func (d *outboundDelay) tripWithoutQueue() (longest time.Duration) {
	for _, p := range d.probes[len(d.probes)/2:] {
		longest = max(longest, p.roundTrip-p.queue)
	}
	return longest
}

// probeBefore returns the newest probe that was sent at least a span before the last, or else the oldest.
func (d *outboundDelay) probeBefore(span time.Duration) probe {
	found := d.probes[0]
	for _, p := range d.probes {
		if d.last().sent-p.sent >= span {
			found = p
		}
	}
	return found
}
