package link

import "time"

const (
	probeEvery   = 200 * time.Millisecond // and at least an eighth of the round trip
	probeBytes   = 8 << 10                // written between two probes, so that they cost a slow connection little
	probeTimeout = 20 * time.Second
	probeLead    = 20 * time.Millisecond // by which the probe that ends a pause leaves before the data

	// All senders that see a queue pause at the same time of day, so that an empty network is measured again.
	// Otherwise each new connection, and each old one after some minutes, would add its delay to the standing one.
	commonPauseEvery = 10 * time.Second
	extraPauseEvery  = 2 * time.Second // for a sender that has no base delay yet, or an unproven round trip
	pauseFor         = 3 * targetDelay
)

// A moment is a reading of this machine's two clocks. The time of day decides only when pauses begin.
type moment struct {
	elapsed time.Duration // since the connection became one for bulk data
	wall    time.Time
}

type pause struct{ began, until time.Duration }

// A pacer decides when a connection may send bulk data. It has two limits, and either can allow a write. The window
// keeps the round trip short. The rate keeps only the way out short, and needs answers from the next member.
// A pacer reads no clock and no socket, so tests can run it against a simulated modem.
type pacer struct {
	window bulkWindow
	delay  outboundDelay
	rate   sendRate
	proven provenPath

	tcp        tcpState // as room last saw it
	written    int64
	lastProbe  probe // that was sent
	pause      pause // the last that began
	needsProbe bool  // that pause lasts until its probe has left
}

func newPacer() pacer { return pacer{window: bulkWindow{size: firstWindow}} }

// room returns how many bytes may be written now.
func (p *pacer) room(s tcpState, now moment) int {
	p.tcp = s
	hasRate := p.hasRate(s, now.elapsed)
	p.beginPauseIfDue(s, now)
	isPaused := p.isPaused(now.elapsed)
	if isPaused && s.queueDelay() > s.target()/2 {
		return 0
	}
	if hasRate && s.rtt > 2*targetDelay { // A large window would empty into the modem when the way back clears.
		p.window.shrink(s, now.elapsed)
	}
	byWindow := p.window.room(s, now.elapsed)
	if isPaused || !hasRate {
		return byWindow
	}
	return max(byWindow, p.roomByRate(s, now.elapsed))
}

// hasRate is false while answers are missing, or too few to be of use.
func (p *pacer) hasRate(s tcpState, now time.Duration) bool {
	if p.rate.perSecond == 0 || !p.delay.hasCleanBase {
		return false
	}
	answered := p.delay.last().sent + p.delay.last().roundTrip
	return now-answered < 3*time.Second+5*s.rtt // an answer that was lost twice still arrives within this
}

func (p *pacer) roomByRate(s tcpState, now time.Duration) int {
	// Acknowledgements report a sudden queue sooner than probes do, so the bytes in flight are limited too.
	inFlightFor := p.delay.tripWithoutQueue() + p.delay.target() + longestLull
	free := min(p.rate.perSecond*inFlightFor.Seconds(), p.proven.maxInFlight(s)) - float64(s.inFlight)
	isDue := now >= p.rate.nextWrite && s.unsent == 0
	if !isDue || free <= 0 {
		return 0
	}
	owed := p.rate.perSecond * min(now-p.rate.nextWrite, longestLull).Seconds()
	return (int(min(free, owed))/s.segment + 1) * s.segment
}

func (p *pacer) isPaused(now time.Duration) bool { return p.needsProbe || now < p.pause.until }

func (p *pacer) beginPauseIfDue(s tcpState, now moment) {
	late := now.wall.Sub(now.wall.Truncate(extraPauseEvery))
	if late > pauseFor/3 || p.isPaused(now.elapsed) {
		return
	}
	isCommon := now.wall.Sub(now.wall.Truncate(commonPauseEvery)) < extraPauseEvery
	if !isCommon && !p.needsExtraPause(s) {
		return
	}
	length := pauseFor - late
	if p.rate.perSecond > 0 { // a slow connection needs longer to empty its buffer
		length += min(p.rate.timeFor(minWindow), pauseFor)
	}
	p.pause, p.needsProbe = pause{began: now.elapsed, until: now.elapsed + length}, true
}

func (p *pacer) needsExtraPause(s tcpState) bool {
	isLastPauseAnswered := p.rate.perSecond > 0 && p.delay.last().sent >= p.pause.began
	if !isLastPauseAnswered {
		return false
	}
	isUnproven := min(p.delay.tripWithoutQueue(), s.rtt) > p.proven.longestTrip(s)
	return isUnproven || !p.delay.hasCleanBase
}

// wrote counts bytes against the rate, also if the window has allowed them.
func (p *pacer) wrote(bytes int, now time.Duration) {
	p.written += int64(bytes)
	p.rate.charge(bytes, now)
}

// dueProbe returns a probe if one should leave now. A sender asks only while it has to wait, so one whose window is
// large enough sends none.
func (p *pacer) dueProbe(s tcpState, now time.Duration) (_ probe, isDue bool) {
	next := probe{sent: now, written: p.written}
	switch {
	case now < p.pause.until:
		return probe{}, false
	case p.needsProbe:
		next.ends = p.pause
		p.pause.until, p.needsProbe = now+probeLead, false
	case now-p.lastProbe.sent < max(probeEvery, s.rtt/8), p.written-p.lastProbe.written < probeBytes:
		return probe{}, false
	}
	p.lastProbe = next
	return next, true
}

// answered takes the time of day with which the next member has answered a probe.
func (p *pacer) answered(asked probe, there time.Time, now time.Duration) {
	isOvertaken := len(p.delay.probes) > 0 && asked.sent <= p.delay.last().sent
	if isOvertaken {
		return
	}
	asked.roundTrip = now - asked.sent
	if !p.delay.add(asked, there) {
		p.rate = sendRate{lastOver: -time.Hour} // so that it grows quickly
		return
	}
	p.rate.adjust(&p.delay)
	p.proven.adjust(&p.delay, p.tcp)
}
