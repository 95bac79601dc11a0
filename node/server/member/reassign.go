package member

import (
	"context"

	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/replication/ledger"
)

// reassignable refuses a reassignment of a case, or the end of a service referral, that the ledger would refuse.
func reassignable(v ledger.View, state ledger.FederationState, s ledger.Subject, to ledger.NodeID, now ledger.Time) error {
	if s.Kind == ledger.OfHandoff {
		return releasable(v, state, s.ID(), to, now)
	}
	c, known := v.Custody(s.ID())
	if !known {
		return domain.NotFound.Because("the ledger does not know this case")
	}
	if c.Owner == to {
		return domain.JoinFieldErrors(domain.FieldError{Field: "to", Words: "has the case already"})
	}
	if m, known := v.Member(to); !known || m.Standing != ledger.Active {
		return domain.JoinFieldErrors(domain.FieldError{Field: "to", Words: "is no active member"})
	}
	return checkSilent(v, c.Owner, now)
}

func releasable(v ledger.View, state ledger.FederationState, id ledger.ID, to ledger.NodeID, now ledger.Time) error {
	h, known := v.Handoff(id)
	hasLostSender := v.HasLostSender(h)
	switch {
	case !known:
		return domain.NotFound.Because("the ledger does not know this handoff")
	case state.Version < ledger.MinVersion(ledger.Reassign, ledger.OfHandoff):
		return refusal(ledger.NotInForce)
	case !h.AwaitsOutcome() && !hasLostSender:
		return domain.Conflict.Because("only a service referral that was accepted and has no outcome ends this way")
	case to != h.From:
		return domain.JoinFieldErrors(domain.FieldError{Field: "to", Words: "must be the sender: the case never left it"})
	case hasLostSender && state.Version >= ledger.EndingsVersion:
		return nil
	}
	notSilent := checkSilent(v, h.To, now)
	if hasLostSender && (notSilent != nil || !h.AwaitsOutcome()) {
		return errNeedsEndings
	}
	return notSilent
}

var errNeedsEndings = domain.Conflict.Because(
	"this needs ledger version 6: upgrade all nodes, then have the federation officers sign serasi switch 6")

// checkSilent refuses while the lease of a balai lasts.
func checkSilent(v ledger.View, code ledger.NodeID, now ledger.Time) error {
	if now >= v.Heard(code).Add(ledger.Lease) {
		return nil
	}
	return domain.Conflict.Because("%s was heard on %s; federation officers may decide 15 days after that", code,
		v.Heard(code).Time().UTC().Format("2006-01-02 15:04 UTC"))
}

// checkOwnerIsUnseen refuses to reassign a case that its balai may still be editing under the rule of release 1.1.
// That is no rule of the ledger, and the officers can overrule it.
func (rt *FederationRuntime) checkOwnerIsUnseen(s ledger.Subject, terms membership.MotionTerms) error {
	if s.Kind != ledger.OfCase || terms.EvenIfSeen {
		return nil
	}
	var custody ledger.Custody
	err := rt.ledger.View(func(v ledger.View) error {
		custody, _ = v.Custody(s.ID())
		return nil
	})
	if err != nil {
		return err
	}
	seen, err := rt.lastSeenWithOldLease(custody.Owner)
	if err != nil {
		return err
	}
	if seen.IsZero() || domain.Since(rt.votersTime(), seen) >= ledger.Lease {
		return nil
	}
	return domain.Conflict.Because(
		"%s was seen on %s with release 1.1 or earlier, and may still edit its cases: wait until 15 days after that. "+
			"If its server is destroyed, make a new request with --even-if-seen",
		custody.Owner, seen.UTC().Format("2006-01-02 15:04 UTC"))
}

// Estate lists what a balai answers for, which officers reassign if it is lost.
func (m *Member) Estate(_ context.Context, code domain.BalaiCode) (out membership.Estate, err error) {
	c, err := m.connected()
	if err != nil {
		return out, err
	}
	gone := ledger.NodeID(code)
	out.Seen, err = c.lastSeenWithOldLease(gone)
	if err != nil {
		return out, err
	}
	err = c.checkMembers(func(v ledger.View) error {
		if _, known := v.Member(gone); !known {
			return domain.NotFound.Because("there is no balai %s in the federation", code)
		}
		out.Code = code
		if t := v.Heard(gone); t != 0 {
			out.Heard, out.Free = t.Time(), t.Add(ledger.Lease).Time()
		}
		v.Custodies(func(c ledger.Custody) bool {
			if c.Owner == gone {
				out.Cases = append(out.Cases, membership.HeldCase{
					Case:  c.Case.String(),
					Epoch: c.Epoch,
					Since: c.Since.Time(),
				})
			}
			return true
		})
		before := map[string]ledger.Handoff{}
		v.Handoffs(ledger.ID{}, func(h ledger.Handoff) bool {
			isReceived := h.To == gone && h.Stage == ledger.Received
			if isReceived && h.Ended > before[h.Case.String()].Ended {
				before[h.Case.String()] = h
			}
			return true
		})
		out.Referrals, out.NeedVersion6 = referralsToEnd(v, gone)
		for i, c := range out.Cases {
			out.Cases[i].Before = domain.BalaiCode(before[c.Case].From)
		}
		return nil
	})
	if free := out.Seen.Add(ledger.Lease); !out.Seen.IsZero() && free.After(out.Free) {
		out.Free = free
	}
	return out, err
}

// referralsToEnd lists the service referrals that wait for a balai which is gone. It only counts those that the ledger's
// version cannot end, so that they do not hold up a request for the others.
func referralsToEnd(v ledger.View, gone ledger.NodeID) (list []membership.HeldReferral, needVersion6 int) {
	state, _ := v.Realm()
	v.Handoffs(ledger.ID{}, func(h ledger.Handoff) bool {
		isOwed := h.To == gone && h.AwaitsOutcome()
		isAbandoned := h.From == gone && v.HasLostSender(h)
		switch {
		case isAbandoned && state.Version < ledger.EndingsVersion:
			needVersion6++
		case isOwed || isAbandoned:
			list = append(list, membership.HeldReferral{Handoff: h.ID.String(), From: domain.BalaiCode(h.From), Stage: h.Stage.String()})
		}
		return true
	})
	return list, needVersion6
}
