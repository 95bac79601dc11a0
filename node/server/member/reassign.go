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

// Estate lists what a balai answers for, which officers reassign if it is lost.
func (m *Member) Estate(_ context.Context, code domain.BalaiCode) (out membership.Estate, err error) {
	c, err := m.connected()
	if err != nil {
		return out, err
	}
	gone := ledger.NodeID(code)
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
	return out, err
}
