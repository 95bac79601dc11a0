package search

import "serasi/node/domain"

// CandidateOf makes what Doubles compares of a person, who need not be in the
// index. A NIK that cannot be read is left out.
func CandidateOf(p domain.Person) Candidate {
	e := domain.EntryOf(domain.Case{}, p)
	return Candidate{
		Names:  e.Names,
		Born:   e.Born,
		Sex:    e.Sex,
		Mother: e.Mother,
		Region: e.Region,
		NIK:    p.Value(domain.DetailNIK),
	}
}
