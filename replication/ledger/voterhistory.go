package ledger

import "slices"

// A VoterChange is an event after which other members vote.
type VoterChange struct {
	Event    uint64
	Time     Time
	Act      Act
	Voters   []NodeID // from then on, in order
	IsChoice bool     // the officers named them
}

// A VoterHistory says how the voters came to be who they are. It follows from the signed events, and has no row.
type VoterHistory struct {
	Head    Hash // FederationState.SeatHead; the history stays the same while that does
	Seats   int
	Changes []VoterChange // since the founding, the oldest first

	// Chosen are the voters that the officers named last, or nil. Only their next choice or a recovery ends it.
	Chosen []NodeID
	// ChosenIsLimit says that there were seats and members for two more then, and that no seat was added since.
	ChosenIsLimit bool
}

// VoterHistory reads the history.
func (v View) VoterHistory() VoterHistory {
	state, _ := v.Realm()
	r := voterReplay{members: map[NodeID]bool{}}
	v.eachCommand([]Act{Genesis, Seat, Council, Recover, Activate, Renew, Revoke, Succeed, Leave}, func(e Event, c Command) bool {
		before := r.voters
		isChoice := r.apply(c)
		if c.Act != Genesis && !slices.Equal(before, r.voters) {
			r.Changes = append(r.Changes, VoterChange{Event: e.N, Time: e.Time, Act: c.Act, Voters: r.voters, IsChoice: isChoice})
		}
		return e.Outcome.Head != state.SeatHead
	})
	r.Head = state.SeatHead
	return r.VoterHistory
}

// ChoiceWouldLimit reports whether a choice of so many voters, made now, would also decide against more.
func (v View) ChoiceWouldLimit(voters int) bool {
	state, _ := v.Realm()
	members := slices.DeleteFunc(v.Members(), func(m Member) bool { return m.Standing != Active && m.Standing != Suspended })
	return isLimit(voters, int(state.Seats), len(members))
}

func isLimit(voters, seats, members int) bool { return voters+2 <= min(seats, members) }

type voterReplay struct {
	VoterHistory
	voters  []NodeID
	members map[NodeID]bool
}

// apply takes a command that the ledger has accepted, and reports whether the officers named voters in it.
func (r *voterReplay) apply(c Command) (isChoice bool) {
	switch b := c.Body.(type) {
	case *GenesisBody:
		charter, _ := DecodeCharter(b.Core) // the ledger has accepted it
		r.Seats = int(charter.Seats)
		for _, f := range charter.Founders {
			r.voters, r.members[f.Code] = append(r.voters, f.Code), true
		}
	case *SeatBody:
		r.voters = slices.Sorted(slices.Values(b.Voters))
		if len(b.Approvals) == 0 {
			return false
		}
		r.Chosen, r.ChosenIsLimit = r.voters, isLimit(len(r.voters), r.Seats, len(r.members))
		return true
	case *CouncilBody:
		r.ChosenIsLimit = r.ChosenIsLimit && int(b.Seats) <= r.Seats
		r.Seats = int(b.Seats)
	case *RecoverBody:
		r.voters, r.Chosen, r.ChosenIsLimit = []NodeID{b.Survivor}, nil, false
	default:
		r.unseat(NodeID(c.Subject.Name), c.Act == Activate || c.Act == Renew)
	}
	return false
}

func (r *voterReplay) unseat(code NodeID, isMember bool) {
	r.voters = slices.DeleteFunc(slices.Clone(r.voters), func(voter NodeID) bool { return voter == code })
	if isMember {
		r.members[code] = true
	} else {
		delete(r.members, code)
	}
}
