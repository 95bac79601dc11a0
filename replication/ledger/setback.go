package ledger

import "crypto/ed25519"

// setBackRow holds the hash of the last command that set the time back. Officers sign on
// it, so their signatures serve once. The head of the council does not move: what officers
// have signed for other matters stays good.
var setBackRow = row(rowFederation, []byte("back"))

func (v View) lastSetBack() (h Hash) {
	copy(h[:], v.r.Get(setBackRow))
	return h
}

// setBack puts a ledger whose time has leapt ahead back to the stamp of this entry. The
// command names no time: the stamp is the leader's clock, and voters store the entry only
// if theirs agree.
//
// No row is left with a moment that has not come. What has ended stays so, and what began
// during the leap gets its whole term from now on, for nobody knows how much of it is
// over. A time that is not ahead is no refusal, so that a node that has learnt only the
// acts on members, and so not the leap, can follow them through it.
func (x *execution) setBack() (Outcome, Reason) {
	switch {
	case x.cmd.Subject != FederationSubject():
		return Outcome{}, BadTerms
	case !x.decided(int(x.realm.K), x.cmd.Body.(*SetBackBody).Approvals):
		return Outcome{}, TooFewOfficers
	}
	x.dropMotion(x.motion())
	x.kv.Put(setBackRow, x.hash[:])
	if leapt := x.now; x.stamp < leapt {
		x.now = x.stamp
		x.setBackMembers()
		x.setBackInvitations(leapt)
		x.setBackHandoffs()
		x.setBackCustody()
	}
	return Outcome{Head: x.hash}, NotRefused
}

// setsBack reports whether c sets the time back, or carries a signature for that.
func (c Command) setsBack() bool {
	b, approves := c.Body.(*ApproveBody)
	return c.Act == SetBack || approves && b.Motion.Act == SetBack
}

// setBackMembers counts a balai that was heard during the leap as heard now: its lease
// begins anew, and so does its budget, which could not fill while the time stood still.
func (x *execution) setBackMembers() {
	x.realm.Seated = min(x.realm.Seated, x.now)
	x.putRealm(x.realm)
	for _, m := range x.Members() {
		if x.Heard(m.Code) > x.now {
			x.kv.Put(row(rowHeard, []byte(m.Code)), append(be(uint64(x.now)), be(0)...))
		}
		if latest := x.now.Add(SuspendedFor); m.Until > latest {
			x.undue(m.Until, OfMember, []byte(m.Code))
			m.Until = latest
			x.due(m.Until, OfMember, []byte(m.Code))
		}
		m.SealSince, m.Since = min(m.SealSince, x.now), min(m.Since, x.now)
		x.putMember(m)
	}
}

// setBackInvitations uses up those that the leap has ended, which would else be open again.
func (x *execution) setBackInvitations(leapt Time) {
	var keys []ed25519.PublicKey
	x.kv.Scan(row(rowInvite), nil, func(k, _ []byte) bool {
		keys = append(keys, append([]byte(nil), k[1:]...))
		return true
	})
	for _, key := range keys {
		switch code, expires, unused := x.Invitation(key); {
		case !unused || expires <= x.now:
		case expires <= leapt:
			x.useInvitation(key)
		default:
			x.putInvitation(key, code, min(expires, x.now.Add(MaxInvitation)))
		}
	}
}

func (x *execution) setBackHandoffs() {
	var changed []Handoff
	x.Handoffs(ID{}, func(h Handoff) bool {
		was := h
		for _, t := range []*Time{&h.Offered, &h.Delivered, &h.Read, &h.Answered, &h.SourceRead, &h.Ended} {
			*t = min(*t, x.now)
		}
		if h != was || h.Deadline > latestDeadline(h, x.now) {
			changed = append(changed, h)
		}
		return true
	})
	for _, h := range changed {
		x.putHandoff(x.reschedule(h, min(h.Deadline, latestDeadline(h, x.now))))
	}
}

// latestDeadline is the deadline that h would have if its stage began now. One that was
// set before the leap is never later, and so stays as it was promised.
func latestDeadline(h Handoff, now Time) Time {
	switch {
	case h.Stage.Ended():
		return now.Add(KeepLastMessage)
	case h.Stage >= Accepted:
		return now.Add(seconds(h.ArriveIn))
	default:
		return max(now, h.Expected).Add(seconds(h.AnswerIn))
	}
}

func (x *execution) setBackCustody() {
	var changed []Custody
	x.Custodies(func(c Custody) bool {
		if c.Since > x.now {
			c.Since = x.now
			changed = append(changed, c)
		}
		return true
	})
	for _, c := range changed {
		x.putCustody(c)
	}
}
