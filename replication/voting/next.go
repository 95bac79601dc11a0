package voting

import "slices"

// A Situation is what the leader knows when it considers a change of voters.
type Situation[Code ~string] struct {
	Federation[Code]
	Seats      int
	Voters     []Code // among equals, the earlier loses its vote
	Candidates []Code // members without a vote that follow the ledger now; among equals, the earlier gets it
	Failed     []Code // voters that have long been absent without a plan

	Chosen        []Code // whom the officers have named, if any
	ChosenIsLimit bool   // they also decided against more voters

	MayExchange bool // the ledger allows an exchange now
	IsUnsettled bool // a router has just changed, and may change back

	// HasUnknown says that the statement of a voter or a candidate is missing. A score would then rest
	// on a guess, so changes that can wait are not made.
	HasUnknown bool
}

// Next returns the voters after one change, or nil if they stay. They never become fewer.
func (s Situation[Code]) Next() []Code {
	if grown := s.grown(); len(grown) > len(s.Voters) {
		return grown
	}
	if !s.MayExchange || len(s.Voters) > s.Seats || len(s.Voters)%2 == 0 { // the ledger would refuse it
		return nil
	}
	returning := s.chosenAmong(s.Candidates)
	switch {
	case len(s.Failed) > 0 && len(returning) > 0:
		return s.exchanged(s.Failed, returning)
	case len(s.Failed) > 0:
		return s.exchanged(s.Failed, s.Candidates)
	case s.HasUnknown:
		return nil
	case len(returning) > 0:
		return s.exchanged(without(s.Voters, s.Chosen), returning)
	case s.IsUnsettled:
		return nil
	}
	next := s.exchanged(without(s.Voters, s.Chosen), s.Candidates)
	if next == nil || s.Score(next).Compare(s.Score(s.Voters)) <= 0 {
		return nil
	}
	return next
}

// A Step is one growth of the voters.
type Step[Code ~string] struct {
	Added []Code
	After int // it comes once the candidate with this index qualifies
}

// Growth returns how the voters will grow if the Candidates qualify in their order. The first few qualify already.
func (s Situation[Code]) Growth(qualified int) (steps []Step[Code]) {
	all := s.Candidates
	for last := max(0, qualified-1); last < len(all) && len(s.Voters) < s.Seats; last++ {
		s.Candidates = all[:last+1]
		grown := s.grown()
		if added := without(grown, s.Voters); len(added) > 0 {
			steps = append(steps, Step[Code]{Added: added, After: last})
			s.Voters = grown
		}
	}
	return steps
}

// grown returns the voters with as many candidates as may join them. Their number is odd if any may.
func (s Situation[Code]) grown() []Code {
	voters := s.Voters
	for {
		next := s.nextLarger(voters)
		if next == nil {
			return voters
		}
		voters = next
	}
}

// nextLarger returns the voters of the next odd size, or nil.
func (s Situation[Code]) nextLarger(voters []Code) []Code {
	missing := 1 + len(voters)%2
	size, free := len(voters)+missing, without(s.Candidates, voters)
	isVacancy := missing == 1 // one more voter needs no larger majority
	exceedsChoice := s.ChosenIsLimit && size > len(s.Chosen)
	switch {
	case size > s.Seats, exceedsChoice && !isVacancy:
		return nil
	case isVacancy, size <= Fewest:
		return s.filled(voters, free, missing)
	case s.HasUnknown:
		free = slices.DeleteFunc(free, func(code Code) bool { return s.servers[code].Off != Times{} })
	}
	next := s.filled(voters, free, missing)
	costsHours := s.Majority(voters)-s.Majority(next) >= WorthAsking
	if costsHours && size > len(s.Chosen) {
		return nil
	}
	return next
}

// filled adds n of the free members to the voters, first those whom the officers have named. It is nil if there are too few.
func (s Situation[Code]) filled(voters, free []Code, n int) []Code {
	chosen := s.chosenAmong(free)
	if len(chosen) >= n {
		return s.Best(voters, chosen, n)
	}
	return s.Best(slices.Concat(voters, chosen), without(free, chosen), n-len(chosen))
}

// exchanged returns the best voters in which one of out has given its vote to one of in, or nil.
func (s Situation[Code]) exchanged(out, in []Code) []Code {
	var sets [][]Code
	for _, code := range out {
		if set := s.Best(without(s.Voters, []Code{code}), in, 1); set != nil {
			sets = append(sets, set)
		}
	}
	return s.bestOf(sets)
}

func (s Situation[Code]) chosenAmong(codes []Code) []Code {
	return slices.DeleteFunc(slices.Clone(codes), func(code Code) bool { return !slices.Contains(s.Chosen, code) })
}

func without[Code comparable](all, some []Code) []Code {
	return slices.DeleteFunc(slices.Clone(all), func(code Code) bool { return slices.Contains(some, code) })
}
