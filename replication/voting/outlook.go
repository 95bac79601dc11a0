package voting

// A Group is the voters of Raft's configuration, which follows the ledger's voters with some delay.
type Group[Code ~string] struct {
	Voters  []Code
	Barred  []Code // those of the voters that the ledger has suspended, replaced or excluded
	IsHeard func(Code) bool
}

// An Outlook says whether the ledger goes on after a decision that takes one member out.
type Outlook[Code ~string] struct {
	Remaining []Code // the voters that are left
	Silent    []Code // those of them that are not heard

	// Stops says that the decision cannot be committed, or that the others are no majority after it.
	Stops bool
	// NeedsMember says that the others are a majority only after the member has helped to commit the loss of its vote.
	NeedsMember bool
	// LowersMajority says that fewer votes make a majority among the remaining voters than among the present ones.
	LowersMajority bool
}

// Without returns what follows if a member leaves, or is merged, suspended, revoked or replaced now.
func (g Group[Code]) Without(member Code) Outlook[Code] {
	able := without(g.Voters, g.Barred)
	o := Outlook[Code]{Remaining: without(able, []Code{member})}
	for _, code := range o.Remaining {
		if !g.IsHeard(code) {
			o.Silent = append(o.Silent, code)
		}
	}
	heard := len(o.Remaining) - len(o.Silent)
	neededNow, neededAfter := majorityOf(len(g.Voters)), majorityOf(len(o.Remaining))
	o.LowersMajority = neededAfter < neededNow
	if heard >= neededNow {
		return o
	}
	memberVotes := len(o.Remaining) < len(able)
	commitsWithMember := memberVotes && heard+1 >= neededNow
	o.NeedsMember = commitsWithMember && heard >= neededAfter
	o.Stops = !o.NeedsMember || !g.IsHeard(member)
	return o
}

// CanSpare reports whether the voters that are heard are still a majority if one voter loses its vote.
func (g Group[Code]) CanSpare(voter Code) bool {
	o := g.Without(voter)
	return len(o.Remaining)-len(o.Silent) >= majorityOf(len(g.Voters)-1)
}

func majorityOf(voters int) int { return voters/2 + 1 }
