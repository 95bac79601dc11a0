package health

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/referral"
)

// Outage says why nothing from this node reaches a balai now. It leaves the phone number to the caller.
func (f Facts) Outage(code domain.BalaiCode) referral.Outage {
	peer, found := domain.First(f.Peers, func(p Peer) bool { return p.Code == code })
	switch {
	case !found || f.Group == nil:
	case f.isOffline():
		return referral.Outage{Cause: referral.CauseOffline, Since: f.lastContact()}
	case peer.off(f):
		return referral.Outage{Cause: referral.CausePeerOff, Since: peer.lastHeard(f)}
	case 2*f.Group.Reachable <= f.Group.Voters:
		return referral.Outage{Cause: referral.CauseNoQuorum}
	case peer.Astray(f):
		return referral.Outage{Cause: referral.CausePeerFault}
	}
	return referral.Outage{}
}

// isOffline takes the silence of a single peer, and a machine that answers without a node, to be theirs.
func (f Facts) isOffline() bool {
	if f.Machine != nil && f.Machine.NoNetwork {
		return true
	}
	return f.expectedPeers() > 1 && !slices.ContainsFunc(f.Peers, func(p Peer) bool { return !p.off(f) || p.Deserted })
}

func (f Facts) lastContact() (last time.Time) {
	for _, p := range f.Peers {
		if heard := p.lastHeard(f); heard.After(last) {
			last = heard
		}
	}
	return last
}
