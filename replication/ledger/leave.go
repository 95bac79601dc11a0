package ledger

// leave ends a membership at the member's own request. Whoever has an open handoff stays until that has ended, and the
// last voter stays, because the ledger would end with it.
//
// The ledger does not know whether a case is closed. From EndingsVersion on it leaves that check to the balai's node, and
// goes on naming the balai for its cases. Before that version, a balai must have handed them all on.
func (x *execution) leave() (Outcome, Reason) {
	m, ok := x.self()
	switch {
	case !ok:
		return Outcome{}, NotYours
	case m.Voter && len(x.voters()) == 1:
		return Outcome{}, StillNeeded
	case x.hasOpenHandoff(m.Code):
		return Outcome{}, StillNeeded
	case x.realm.Version < EndingsVersion && x.hasCase(m.Code):
		return Outcome{}, StillNeeded
	}
	x.unseat(&m)
	x.retireKeys(&m)
	m.Standing, m.Docket = Left, x.hash
	return x.changed(m)
}

// hasCase reports whether the ledger names a balai as responsible for a case.
func (v View) hasCase(code NodeID) (yes bool) {
	v.Custodies(func(c Custody) bool {
		yes = c.Owner == code
		return !yes
	})
	return yes
}

// hasOpenHandoff reports whether a balai is on either side of a handoff that is not over.
func (v View) hasOpenHandoff(code NodeID) (yes bool) {
	v.Handoffs(ID{}, func(h Handoff) bool {
		yes = !h.Stage.Ended() && (h.From == code || h.To == code)
		return !yes
	})
	return yes
}

// AwaitsOutcome reports whether h is a service referral that its destination has accepted, and has not reported on.
func (h Handoff) AwaitsOutcome() bool {
	return h.Kind == Referral && (h.Stage == Accepted || h.Stage == InService || h.Stage == OnHold)
}

// HasLostSender reports whether h is a service referral that no deadline will end, and whose sender can never close it.
func (v View) HasLostSender(h Handoff) bool {
	sender, _ := v.Member(h.From)
	hasNoDeadline := h.AwaitsOutcome() || h.Stage == Reported
	return hasNoDeadline && sender.Standing.Out()
}

// release ends a service referral by the officers' decision. Either its destination has accepted it and is silent beyond
// its lease, or its sender is no member any more. The case stays where it always was, with the sender.
func (x *execution) release(b *ReassignBody) (Outcome, Reason) {
	h, known := x.Handoff(x.cmd.Subject.ID())
	switch {
	case !known:
		return Outcome{}, NoSuch
	case h.Kind != Referral || b.To != h.From:
		return Outcome{}, BadTerms
	}
	if why := x.checkReleasable(h); why != NotRefused {
		return Outcome{}, why
	}
	if !x.decided(int(x.realm.K), b.Approvals) {
		return Outcome{}, TooFewOfficers
	}
	x.dropMotion(x.motion())
	end := Lapsed
	if h.Stage == Reported { // the service has its outcome, so it must not count as one that came to nothing
		end = Closed
	}
	h.Stage, h.Head, h.Last = end, x.hash, x.n
	h = x.end(h, x.now, false)
	x.putHandoff(h)
	return Outcome{Stage: h.Stage, Head: h.Head}, NotRefused
}

func (x *execution) checkReleasable(h Handoff) Reason {
	switch {
	case x.realm.Version >= EndingsVersion && x.HasLostSender(h):
		return NotRefused
	case !h.AwaitsOutcome():
		return NotNow
	case x.now < x.Heard(h.To).Add(Lease):
		return LeaseNotOver
	}
	return NotRefused
}
