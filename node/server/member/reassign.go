package member

import (
	"context"

	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/replication/ledger"
)

func reassignable(v ledger.View, state ledger.FederationState, s ledger.Subject, to ledger.NodeID, now ledger.Time) error {
	gone := ledger.NodeID("")
	if s.Kind == ledger.OfHandoff {
		h, known := v.Handoff(s.ID())
		switch {
		case !known:
			return domain.NotFound.Because("the ledger does not know this handoff")
		case state.Version < ledger.MinVersion(ledger.Reassign, ledger.OfHandoff):
			return refusal(ledger.NotInForce)
		case h.Kind != ledger.Referral || h.Stage != ledger.Accepted && h.Stage != ledger.InService && h.Stage != ledger.OnHold:
			return domain.Conflict.Because("only a service referral that was accepted and has no outcome ends this way")
		case to != h.From:
			return domain.JoinFieldErrors(domain.FieldError{Field: "to", Words: "must be the sender: the case never left it"})
		}
		gone = h.To
	} else {
		c, known := v.Custody(s.ID())
		if !known {
			return domain.NotFound.Because("the ledger does not know this case")
		}
		if c.Owner == to {
			return domain.JoinFieldErrors(domain.FieldError{Field: "to", Words: "has the case already"})
		}
		gone = c.Owner
	}
	if m, known := v.Member(to); !known || m.Standing != ledger.Active {
		return domain.JoinFieldErrors(domain.FieldError{Field: "to", Words: "is no active member"})
	}
	if now < v.Heard(gone).Add(ledger.Lease) {
		return domain.Conflict.Because("%s was heard on %s; federation officers may decide 15 days after that", gone,
			v.Heard(gone).Time().UTC().Format("2006-01-02 15:04 UTC"))
	}
	return nil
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
			switch {
			case h.To != gone:
			case h.Stage == ledger.Received && h.Ended > before[h.Case.String()].Ended:
				before[h.Case.String()] = h
			case h.Kind == ledger.Referral && (h.Stage == ledger.Accepted || h.Stage == ledger.InService || h.Stage == ledger.OnHold):
				out.Referrals = append(out.Referrals, membership.HeldReferral{
					Handoff: h.ID.String(),
					From:    domain.BalaiCode(h.From),
					Stage:   h.Stage.String(),
				})
			}
			return true
		})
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
