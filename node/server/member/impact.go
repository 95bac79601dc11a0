package member

import (
	"slices"

	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/replication/ledger"
)

// An outlook is what the voters can do if a matter is decided.
type outlook struct {
	voteCount                    // as it is now
	next      []domain.BalaiCode // the voters afterwards
	risk      membership.Risk
}

// outlookOf is the one place that judges whether a decision leaves the ledger a majority.
// It reads the ledger, so it must not be called inside a view of it.
func (rt *FederationRuntime) outlookOf(act ledger.Act, x membership.Matter) outlook {
	o := outlook{voteCount: rt.votesNow()}
	o.next = o.voters
	stops, needsMember := false, false
	switch {
	case act == ledger.Seat && x.Terms != nil:
		o.next = slices.Compact(slices.Sorted(slices.Values(x.Terms.Voters)))
		stops = !isMajority(o.quorumOf(o.next))
	case slices.Contains(unseatingActs, act):
		without := rt.ledger.OutlookWithout(ledger.NodeID(x.Code), o.isHeard)
		o.next = nil
		for _, code := range without.Remaining {
			o.next = append(o.next, domain.BalaiCode(code))
		}
		stops, needsMember = without.Stops, without.NeedsMember
	}
	switch {
	case !isMajority(o.quorum()):
		o.risk = membership.RiskNoMajority
	case stops:
		o.risk = membership.RiskStops
	case needsMember:
		o.risk = membership.RiskNeedsMember
	}
	return o
}

// unseatingActs take the vote of the member that they are about. A balai that is admitted again gets it back only later.
var unseatingActs = []ledger.Act{ledger.Leave, ledger.Succeed, ledger.Suspend, ledger.Revoke, ledger.Activate}

func isMajority(q membership.Quorum) bool { return q.Heard >= q.Needed }

// stops reports whether the ledger would be without a majority afterwards.
func (o outlook) stops() bool {
	return o.risk == membership.RiskNoMajority || o.risk == membership.RiskStops
}

// leavesNoVoter reports whether the member concerned has the only vote that counts.
func (o outlook) leavesNoVoter() bool { return o.risk == membership.RiskStops && len(o.next) == 0 }

var errOnlyVoter = domain.Conflict.Because("this balai is the only voter: the ledger would end with it; " +
	"have the federation officers name other voters first, with serasi voters")

// checkMayGo refuses a leave or a merger that would stop the ledger. Unlike a suspension or a revocation, both can wait.
func (o outlook) checkMayGo() error {
	switch {
	case o.leavesNoVoter():
		return errOnlyVoter
	case o.stops():
		return voteNeeded(o.silentOf(o.next))
	}
	return nil
}

// voteNeeded is the refusal while the other voters are no majority. silent are those of them that are not heard.
func voteNeeded(silent []domain.BalaiCode) error {
	if len(silent) == 0 {
		return domain.Unavailable.Because("the voters have no majority now; serasi doctor says what to do")
	}
	return domain.Unavailable.Because("the other voters would be no majority without this balai; have %s switched on, "+
		"or have the federation officers name other voters with serasi voters", domain.JoinCodes(silent))
}

// effectOf works out what would follow if the officers decided a matter.
func effectOf(v ledger.View, act ledger.Act, x membership.Matter, o outlook) *membership.Effect {
	state, _ := v.Realm()
	e := &membership.Effect{
		Seats:  int(state.Seats),
		Before: o.quorum(),
		After:  o.quorumOf(o.next),
		Silent: o.silentOf(o.next),
		Risk:   o.risk,
	}
	if act == ledger.Seat && v.ChoiceWouldLimit(len(o.next)) {
		e.Seats = len(o.next)
	}
	for _, code := range o.next {
		if !slices.Contains(o.voters, code) {
			e.Gain = append(e.Gain, code)
		}
	}
	for _, code := range o.voters {
		if !slices.Contains(o.next, code) {
			e.Lose = append(e.Lose, code)
		}
	}
	if act == ledger.Suspend || act == ledger.Revoke || act == ledger.Succeed {
		e.Cases, e.Handoffs = countHeld(v, ledger.NodeID(x.Code))
	}
	return e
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
