package link

import (
	"context"
	"maps"
	"net"
	"net/netip"
	"slices"
	"sync/atomic"
	"time"
)

// When either end gets a new address, its connections fall silent, and nothing tells the other end. A time-out cannot
// be short, because a poor connection is often silent for seconds too. So the port looks for proof: it closes the
// sockets to a member if all of them go on losing packets after a new connection to that member has worked.
const (
	watchEvery   = 250 * time.Millisecond
	stalledAfter = 2 // unanswered retransmissions or keepalives on one socket
	deadAfter    = 2 // further ones on all sockets together, after the proof
	redialAfter  = time.Second

	// A relay that has lost its power gives no such proof. It is given up if it stays silent for this long while other
	// members are heard. The check begins a second after the silence, so a drop of five seconds ends in time.
	relayPatience = 5 * time.Second
)

// urgentKeepAlive makes idle sockets show whether they work, so that they are judged together with the busy ones.
var urgentKeepAlive = net.KeepAliveConfig{Enable: true, Idle: time.Second, Interval: time.Second, Count: -1}

// Moved receives after the port has found that this node probably has a new address. The port then seeks relays,
// until SeekCarriers ends that.
func (p *Port) Moved() <-chan struct{} { return p.moved }

// watchSockets starts a check for each member whose sockets have stalled or are doubted, until the port closes.
func (p *Port) watchSockets() {
	for tick := time.Tick(watchEvery); awaitTick(p.ctx, tick); {
		byMember := map[string]map[*socket]liveness{}
		for one, state := range p.sockets.read(p.sockets.all()) {
			if byMember[one.member] == nil {
				byMember[one.member] = map[*socket]liveness{}
			}
			byMember[one.member][one] = state
		}
		for member, states := range byMember {
			suspects := stalledSockets(states, time.Now())
			if p.sockets.takeDoubt(member) && len(suspects) == 0 {
				suspects = slices.Collect(maps.Keys(states))
			}
			if len(suspects) > 0 && p.sockets.setChecking(member, true) {
				p.wg.Go(func() { p.checkSockets(member, suspects) })
			}
		}
	}
}

func awaitTick(ctx context.Context, tick <-chan time.Time) bool {
	select {
	case <-ctx.Done():
		return false
	case <-tick:
		return true
	}
}

// stalledSockets returns a member's sockets if one has stalled and the others are silent too. It leaves out those that
// were opened after the stalled one last worked, because they may use the new address.
func stalledSockets(states map[*socket]liveness, now time.Time) []*socket {
	stalled := maps.Clone(states)
	maps.DeleteFunc(stalled, func(_ *socket, state liveness) bool { return state.unanswered < stalledAfter })
	if len(stalled) == 0 {
		return nil
	}
	worked := lastHeard(stalled)
	old := maps.Clone(states)
	maps.DeleteFunc(old, func(one *socket, state liveness) bool {
		return one.opened.After(worked) && state.unanswered < stalledAfter
	})
	if now.Sub(lastHeard(old)) < 4*longestRTT(old) {
		return nil
	}
	return slices.Collect(maps.Keys(old))
}

// A lossCount finds out whether sockets go on losing packets, from the first time that it sees them.
type lossCount struct {
	before map[*socket]liveness
	due    time.Time // of the answer to the last packet that counts
}

func (l *lossCount) isEnough(states map[*socket]liveness, now time.Time) bool {
	if l.before == nil {
		l.before = states
	}
	lost := 0
	for one, state := range states {
		lost += state.unanswered - l.before[one].unanswered
	}
	if lost >= deadAfter && l.due.IsZero() {
		l.due = now.Add(2 * longestRTT(states))
	}
	return !l.due.IsZero() && now.After(l.due)
}

// checkSockets returns when one of the suspects has answered, or when they are closed.
func (p *Port) checkSockets(member string, suspects []*socket) {
	defer p.sockets.setChecking(member, false)
	ctx, cancel := context.WithCancel(p.ctx)
	defer cancel()
	began := time.Now()
	setKeepAlive(suspects, urgentKeepAlive)
	defer setKeepAlive(suspects, keepAlive)

	var foundAt atomic.Pointer[netip.Addr] // where a new direct connection has found the member
	var sinceProof, sincePatience lossCount
	isDialling := false
	for tick := time.Tick(watchEvery / 2); awaitTick(ctx, tick); {
		states, now := p.sockets.read(suspects), time.Now()
		if len(states) == 0 || lastHeard(states).After(began) {
			return
		}
		if !isDialling && len(stalledSockets(states, now)) > 0 {
			isDialling = true
			if !p.sockets.anyHeardSince(now.Add(-redialAfter)) { // It may be this node that has moved.
				p.sockets.doubtAll()
			}
			p.wg.Go(func() { foundAt.Store(new(p.dialUntilMet(ctx, member))) })
		}
		if p.sockets.lastMet(member).After(began) && sinceProof.isEnough(states, now) {
			p.closeDead(member, suspects, foundAt.Load())
			return
		}
		isOnlySilentMember := now.Sub(began) > relayPatience && p.sockets.anyHeardSince(began.Add(relayPatience/2))
		if isOnlySilentMember && sincePatience.isEnough(states, now) {
			closeSockets(slices.DeleteFunc(slices.Clone(suspects), func(one *socket) bool { return !one.toRelay }))
		}
	}
}

// dialUntilMet makes one handshake with a member, on any path. It returns the member's host if that path was direct.
func (p *Port) dialUntilMet(ctx context.Context, id string) netip.Addr {
	for pause := redialAfter; ; pause *= 2 {
		peer, isMember := p.registry.Find(id)
		if !isMember {
			return netip.Addr{}
		}
		paths := append(p.directPaths(p.addresses(peer)...), p.relayedPaths(id, p.currentGuide().WayTo(id))...)
		if c, won, err := p.dialFirst(ctx, id, Gossip, paths); err == nil {
			p.noteDialSuccess(id, won) // the connections that replace the dead ones try this path at once
			_ = c.Close()
			if won.via != "" {
				return netip.Addr{}
			}
			return sourceOf(c)
		}
		if !awaitTick(ctx, time.After(pause)) {
			return netip.Addr{}
		}
	}
}

// closeDead closes the sockets to a member. If the member is still where they led, it is this node that has moved. Its
// other sockets are then dead too, and until the others know its new address they can reach it only through relays.
func (p *Port) closeDead(member string, dead []*socket, foundAt *netip.Addr) {
	hasMoved := foundAt != nil && anyEndsAt(dead, *foundAt)
	p.log.Info("the connections to a member are dead, and are dialled anew", "member", member, "this node has moved", hasMoved)
	closeSockets(dead)
	if !hasMoved {
		return
	}
	p.sockets.doubtAll()
	p.SeekCarriers(true)
	select {
	case p.moved <- struct{}{}:
	default: // a token is waiting; one is enough
	}
}

func closeSockets(all []*socket) {
	for _, one := range all {
		_ = one.tcp.SetLinger(0) // or the kernel would go on sending what was never acknowledged
		_ = one.tcp.Close()      // its owner's next read or write fails
	}
}
