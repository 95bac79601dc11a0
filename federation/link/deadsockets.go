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
// until SeekRelays ends that.
func (e *Endpoint) Moved() <-chan struct{} { return e.moved }

// watchSockets starts a check for each member whose sockets have stalled or are doubted, until the port closes.
func (e *Endpoint) watchSockets() {
	for tick := time.Tick(watchEvery); awaitTick(e.ctx, tick); {
		byMember := map[string]map[*socket]liveness{}
		for one, state := range e.sockets.read(e.sockets.all()) {
			if byMember[one.member] == nil {
				byMember[one.member] = map[*socket]liveness{}
			}
			byMember[one.member][one] = state
		}
		for member, states := range byMember {
			suspects := stalledSockets(states, time.Now())
			if e.sockets.takeDoubt(member) && len(suspects) == 0 {
				suspects = slices.Collect(maps.Keys(states))
			}
			if len(suspects) > 0 && e.sockets.setChecking(member, true) {
				e.wg.Go(func() { e.checkSockets(member, suspects) })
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
func (e *Endpoint) checkSockets(member string, suspects []*socket) {
	defer e.sockets.setChecking(member, false)
	ctx, cancel := context.WithCancel(e.ctx)
	defer cancel()
	began := time.Now()
	setKeepAlive(suspects, urgentKeepAlive)
	defer setKeepAlive(suspects, keepAlive)

	var foundAt atomic.Pointer[netip.Addr] // where a new direct connection has found the member
	var sinceProof, sincePatience lossCount
	toRelay := slices.DeleteFunc(slices.Clone(suspects), func(one *socket) bool { return !one.toRelay })
	isDialling := false
	for tick := time.Tick(watchEvery / 2); awaitTick(ctx, tick); {
		states, now := e.sockets.read(suspects), time.Now()
		if len(states) == 0 || lastHeard(states).After(began) {
			return
		}
		if !isDialling && len(stalledSockets(states, now)) > 0 {
			isDialling = true
			if !e.sockets.anyHeardSince(now.Add(-redialAfter)) { // It may be this node that has moved.
				e.sockets.doubtAll()
			}
			e.wg.Go(func() { foundAt.Store(new(e.dialUntilMet(ctx, member))) })
		}
		if e.sockets.lastMet(member).After(began) && sinceProof.isEnough(states, now) {
			e.closeDead(member, suspects, foundAt.Load())
			return
		}
		// anyHeardSince reads every socket of the node, so only the checks of relays ask it at each tick.
		isRelayOverdue := len(toRelay) > 0 && now.Sub(began) > relayPatience
		isOnlySilentMember := isRelayOverdue && e.sockets.anyHeardSince(began.Add(relayPatience/2))
		if isOnlySilentMember && sincePatience.isEnough(states, now) {
			closeSockets(toRelay)
		}
	}
}

// dialUntilMet makes one handshake with a member, on any path. It returns the member's host if that path was direct.
func (e *Endpoint) dialUntilMet(ctx context.Context, id string) netip.Addr {
	for pause := redialAfter; ; pause *= 2 {
		peer, isMember := e.registry.Find(id)
		if !isMember {
			return netip.Addr{}
		}
		paths := append(e.directPaths(e.addresses(peer)...), e.relayedPaths(id, e.currentGuide().ReachabilityTo(id))...)
		if c, won, err := e.dialFirst(ctx, id, Gossip, paths); err == nil {
			e.noteDialSuccess(id, won) // the connections that replace the dead ones try this path at once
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
func (e *Endpoint) closeDead(member string, dead []*socket, foundAt *netip.Addr) {
	hasMoved := foundAt != nil && anyEndsAt(dead, *foundAt)
	e.log.Info("the connections to a member are dead, and are dialled anew", "member", member, "this node has moved", hasMoved)
	closeSockets(dead)
	if !hasMoved {
		return
	}
	e.sockets.doubtAll()
	e.SeekRelays(true)
	select {
	case e.moved <- struct{}{}:
	default: // a token is waiting; one is enough
	}
}

func closeSockets(all []*socket) {
	for _, one := range all {
		_ = one.tcp.SetLinger(0) // or the kernel would go on sending what was never acknowledged
		_ = one.tcp.Close()      // its owner's next read or write fails
	}
}
