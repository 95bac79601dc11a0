package member

import (
	"slices"

	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/replication/ledger"
)

// effectOf works out what would follow if the officers decided a matter.
func effectOf(v ledger.View, act ledger.Act, x membership.Matter, heard map[ledger.NodeID]bool) *membership.Effect {
	now := votersOf(v)
	next := now
	switch act {
	case ledger.Seat:
		next = slices.Clone(x.Terms.Voters)
		slices.Sort(next)
		next = slices.Compact(next)
	case ledger.Revoke, ledger.Succeed, ledger.Activate: // a returning balai gets its vote back only as the group grows
		next = slices.DeleteFunc(slices.Clone(now), func(c domain.BalaiCode) bool { return c == x.Code })
	}
	state, _ := v.Realm()
	e := &membership.Effect{Seats: int(state.Seats), Before: quorumOf(now, heard), After: quorumOf(next, heard)}
	if act == ledger.Seat && v.ChoiceWouldLimit(len(next)) {
		e.Seats = len(next)
	}
	for _, code := range next {
		if !slices.Contains(now, code) {
			e.Gain = append(e.Gain, code)
		}
		if !heard[ledger.NodeID(code)] {
			e.Silent = append(e.Silent, code)
		}
	}
	for _, code := range now {
		if !slices.Contains(next, code) {
			e.Lose = append(e.Lose, code)
		}
	}
	if act == ledger.Suspend || act == ledger.Revoke || act == ledger.Succeed {
		e.Cases, e.Handoffs = countHeld(v, ledger.NodeID(x.Code))
	}
	return e
}

func quorumOf(voters []domain.BalaiCode, heard map[ledger.NodeID]bool) membership.Quorum {
	q := membership.Quorum{Voters: len(voters), Needed: len(voters)/2 + 1}
	for _, code := range voters {
		if heard[ledger.NodeID(code)] {
			q.Heard++
		}
	}
	q.Bears = max(0, q.Heard-q.Needed)
	return q
}

func votersOf(v ledger.View) (codes []domain.BalaiCode) {
	for _, m := range v.Members() {
		if m.Voter {
			codes = append(codes, domain.BalaiCode(m.Code))
		}
	}
	return codes
}

// countHeld counts what a balai answers for.
func countHeld(v ledger.View, code ledger.NodeID) (cases, handoffs int) {
	v.Custodies(func(c ledger.Custody) bool {
		if c.Owner == code {
			cases++
		}
		return true
	})
	v.Handoffs(ledger.ID{}, func(h ledger.Handoff) bool {
		if !h.Stage.Ended() && (h.From == code || h.To == code) {
			handoffs++
		}
		return true
	})
	return cases, handoffs
}
