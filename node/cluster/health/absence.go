package health

import (
	"slices"
	"time"

	"serasi/node/domain"
)

// A Shutdown is what a node states when it stops cleanly.
type Shutdown struct {
	Successor domain.BalaiCode `json:"successor,omitempty" doc:"The voter that it asks to lead in its place"`
	Term      uint64           `json:"term,omitempty" doc:"In which it led"`
}

// Presence says how far a member can be counted on as a voter or a backup peer.
type Presence struct {
	PartTime bool // it has weekly hours
	MayBeOff bool // now, by its hours or its maintenance
	Alive    bool
	Island   string // empty if it is not known
}

func (p Peer) plan() ServerPlan {
	if p.Said == nil {
		return ServerPlan{}
	}
	return p.Said.Plan
}

func (p Peer) hasShutDown() bool { return p.Said != nil && p.Said.Shutdown != nil }

// seemsGone is true some seconds before Silent is, so that a planned absence never shows as a fault.
func (p Peer) seemsGone(f Facts) bool {
	return !p.Alive || p.Silent(f) || p.quiet(f) > f.SilenceLimit() && (p.hasShutDown() || p.unreached(f) || p.Astray(f))
}

// ownAbsence does not excuse a server that failed during its hours, even once those are over.
func (p Peer) ownAbsence(f Facts) *PlannedAbsence {
	if p.plan().IsZero() || !p.seemsGone(f) {
		return nil
	}
	if a := p.plan().absenceAfterStop(p.goneSince(f), p.hasShutDown()); a.lastsAt(f.Now) {
		return &a
	}
	return nil
}

// relaysAbsence is nil unless every relay of the federation is off as planned.
func (f Facts) relaysAbsence() (first *PlannedAbsence) {
	if f.Address == nil || f.Address.Carries {
		return nil
	}
	for _, p := range f.Peers {
		if !p.Carries {
			continue
		}
		a := p.ownAbsence(f)
		if a == nil {
			return nil
		}
		if first == nil || a.Until.Before(first.Until) {
			first = &PlannedAbsence{Cause: CauseRelayHours, Until: a.Until}
		}
	}
	return first
}

// plannedAbsence is nil unless p is gone, and a declared plan explains that.
func (p Peer) plannedAbsence(f Facts) *PlannedAbsence {
	a := p.ownAbsence(f)
	if a == nil && p.Closed && p.seemsGone(f) {
		return f.relaysAbsence()
	}
	return a
}

func (p Peer) isExcused(f Facts) bool { return p.plannedAbsence(f) != nil }

func (f Facts) isExcused(code domain.BalaiCode) bool {
	return slices.ContainsFunc(f.Peers, func(p Peer) bool { return p.Code == code && p.isExcused(f) })
}

// expectedPeers counts the other members that this node should hear. A single one that has not come back from a
// planned absence says nothing about the connection here.
func (f Facts) expectedPeers() (count int) {
	overdue := 0
	for _, p := range f.Peers {
		switch {
		case p.isExcused(f):
		case p.seemsGone(f) && p.outageEvent(f).Cause == CauseNotStarted:
			overdue++
		default:
			count++
		}
	}
	return count + max(0, overdue-1)
}

// isPaused reports whether planned absences alone leave no majority of the voters.
// A voter that has failed counts too while it would be off anyway.
func (f Facts) isPaused() bool {
	if len(f.neededBarred()) > 0 {
		return false
	}
	excused := 0
	for _, p := range f.Peers {
		if off, _ := p.plan().stateAt(f.Now); p.Voter && (p.isExcused(f) || off != "" && p.seemsGone(f)) {
			excused++
		}
	}
	return excused > 0 && f.Group != nil && 2*excused >= f.Group.Voters
}

// copyMayWait reports whether a backup peer is off as planned while another one takes the new work.
func (f Facts) copyMayWait(peer BackupPeer) bool {
	return !peer.Until.IsZero() && peer.Trouble != KeeperFull && f.isExcused(peer.Balai) &&
		slices.ContainsFunc(f.Backup.Keeping.BackupPeers, func(k BackupPeer) bool { return !f.isExcused(k.Balai) })
}

// The findings that follow from a planned absence: of the balai concerned, of the majority, and of this node.
var (
	ofAbsentPeer = []string{
		"voter.silent", "peer.silent", "peer.torn", "peer.unreached", "peer.unwell", "group.unanswered", "courier.old",
	}
	ofAbsentMajority = []string{
		"quorum.lost", "quorum.thin", "group.leaderless", "group.stalled", "ledger.behind", "outbox.old", "handoff.stuck", "key.old",
	}
	ofOwnAbsence = []string{"backup.old", "backup.copy-old", "backup.unproven", "outbox.old", "key.old"}
)

// catchUpTime is how long a server with declared hours may take after its start for the work that it missed.
const catchUpTime = 15 * time.Minute

// isPlanned reports whether a finding only follows from a planned absence.
func (f Facts) isPlanned(s subject) bool {
	switch {
	case s.code == "address.lost":
		return f.relaysAbsence() != nil
	case slices.Contains(ofAbsentPeer, s.code):
		return f.isExcused(s.about)
	}
	return slices.Contains(ofAbsentMajority, s.code) && f.isPaused()
}

// withoutPlanned also drops what an earlier release, which knows no hours, reports about such an absence.
func withoutPlanned(f Facts, all []*fault) []*fault {
	catchingUp := !f.Plan.IsZero() && f.Up > 0 && f.Up < catchUpTime
	return slices.DeleteFunc(all, func(x *fault) bool {
		return f.isPlanned(subject{x.check.code, x.about}) || f.isPlanned(x.repeats) ||
			catchingUp && slices.Contains(ofOwnAbsence, x.check.code)
	})
}

// outageEvent describes the silence of p that no plan excuses, with its likely cause.
func (p Peer) outageEvent(f Facts) *HealthEvent {
	e := &HealthEvent{Balai: p.Code, Kind: EventOutage, Cause: CauseNoAnswer, Start: p.goneSince(f)}
	switch a := p.plan().absenceAfterStop(e.Start, p.hasShutDown()); {
	case a.Cause != "" && (a.Until.After(e.Start) || p.lastHeard(f).IsZero()):
		e.Cause, e.Start = CauseNotStarted, a.Until
	case p.hasShutDown():
		e.Cause = CauseShutdown
	case p.Deserted:
		e.Cause = CauseNotRunning
	}
	return e
}
