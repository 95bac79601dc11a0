package link

import "time"

// longestLull is for how long a sender may have been late, and still make up for it.
const longestLull = 50 * time.Millisecond

// A sendRate is the speed that keeps the queue on the way out at its target.
type sendRate struct {
	perSecond float64       // bytes; 0 until it is known
	nextWrite time.Duration // when the bytes so far are paid for
	lastOver  time.Duration // when the queue was last above its target
}

func (r *sendRate) timeFor(bytes int) time.Duration {
	return time.Duration(float64(bytes) / r.perSecond * float64(time.Second))
}

func (r *sendRate) charge(bytes int, now time.Duration) {
	if r.perSecond > 0 {
		r.nextWrite = min(max(r.nextWrite, now-longestLull), now) + r.timeFor(bytes)
	}
}

// adjust sets the rate after an answer. What was written between two probes has also arrived between them, so their
// arrivals give the speed of the way out. A delay on the way back does not blur that speed.
func (r *sendRate) adjust(d *outboundDelay) {
	last, queue, target := d.last(), d.queue(), d.target()
	if queue > target {
		r.lastOver = last.sent
	}
	first := d.probeBefore(max(time.Second, last.roundTrip))
	sending := last.sent - first.sent
	arriving := sending + last.outbound - first.outbound
	if arriving < sending/2 { // another sender's queue has emptied, or the other clock is slow
		return
	}
	arrived := float64(last.written-first.written) / arriving.Seconds()

	lag := (last.roundTrip + sending/2).Seconds() // until a new rate shows in the answers
	next := arrived * (1 + max(-0.5, (target-queue).Seconds()/(1.5*lag)))
	if spare := 1 - queue.Seconds()/target.Seconds(); spare > 0 {
		calmRounds := (last.sent - r.lastOver).Seconds() / lag
		growth := min(0.5, calmRounds*calmRounds/100)
		next += spare * (arrived*growth + maxSegment) // the segment makes the rates of several senders equal
		next = max(next, r.perSecond)                 // a sender that had nothing to send keeps its rate
	}
	r.perSecond = max(next, maxSegment)
}

// A false clock can pass off the sender's own queue as a delay on the way back. So the rate is held within a limit that
// needs no clock but this machine's. A long round trip is believed only if it outlasts a pause of the sender, because a
// queue of the sender's own shrinks by the whole length of that pause.
const (
	unprovenDelay = 250 * time.Millisecond // by which the round trip may exceed the proven one
	provenGain    = 1.25                   // by which the rate may exceed the proven one, so that it can grow
	provenLasts   = 10 * time.Second       // and up to as long again
	emptyFor      = 100 * time.Millisecond // the part of a pause in which the sender's queue must have been empty
	disprovenBy   = time.Second            // by which the proven round trip falls if that queue did not empty
	resentAfter   = 500 * time.Millisecond // an answer that is this much slower than the data has waited for a lost packet
)

// A provenPath is what round trips alone have shown of the way to the next member.
type provenPath struct {
	roundTrip time.Duration       // without this sender's queue
	perSecond recentBest[float64] // bytes that were both sent and confirmed
}

// adjust takes note of the last answer. It reads nothing that depends on the other clock.
func (v *provenPath) adjust(d *outboundDelay, s tcpState) {
	last, before := d.last(), d.probes[len(d.probes)-2]
	first := d.probeBefore(max(time.Second, last.roundTrip))
	wasResent := max(before.roundTrip, last.roundTrip) > s.rtt+resentAfter
	took := last.sent - first.sent + max(0, min(last.roundTrip, s.rtt+resentAfter)-first.roundTrip)
	delivered := float64(last.written-first.written) / took.Seconds()
	v.perSecond.add(delivered, last.sent, provenLasts, func(a, b float64) float64 { return max(a, b) })
	v.roundTrip = min(v.roundTrip, 2*last.roundTrip)
	if last.ends == (pause{}) || wasResent {
		return
	}
	shrunk, paused := before.roundTrip-last.roundTrip, last.sent-last.ends.began
	if shrunk < paused-emptyFor {
		v.roundTrip = last.roundTrip
		return
	}
	v.roundTrip = max(0, min(v.roundTrip, last.roundTrip)-disprovenBy)
	v.perSecond.reset(delivered, last.sent)
}

func (v *provenPath) longestTrip(s tcpState) time.Duration {
	return max(v.roundTrip, s.minRTT) + unprovenDelay
}

func (v *provenPath) maxInFlight(s tcpState) float64 {
	return provenGain * max(v.perSecond.current, v.perSecond.previous) * v.longestTrip(s).Seconds()
}
