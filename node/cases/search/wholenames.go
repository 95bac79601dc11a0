package search

import (
	"cmp"
	"math"
	"slices"
)

// A wholeName is a name that the query may be from its first word to its last.
type wholeName struct {
	score   // of the bearer who comes first
	bearers int
	chance  float64
}

// perBearers is the likeness that makes up for e times as many bearers. A second typing error costs
// a quarter, and is about fifty times rarer than the first.
const perBearers = 0.06

// wholeNames returns at most n of them from s.scores, the one that is most likely meant first.
func (s *scratch) wholeNames(n int) []wholeName {
	names, placeOf := s.wholes[:0], s.bearers
	defer clear(placeOf)
	for _, sc := range s.scores {
		if !sc.whole {
			continue
		}
		at, met := placeOf[sc.named]
		if !met {
			at, placeOf[sc.named] = len(names), len(names)
			names = append(names, wholeName{score: sc})
		}
		if names[at].bearers++; sc.before(&names[at].score) {
			names[at].score = sc
		}
	}
	for i, name := range names {
		names[i].chance = float64(name.like) + perBearers*math.Log(float64(name.bearers))
	}
	slices.SortFunc(names, func(a, b wholeName) int { return cmp.Or(cmp.Compare(b.chance, a.chance), cmp.Compare(a.at, b.at)) })
	s.wholes = names
	return names[:min(n, len(names))]
}

// withWholeNames gives the last places of a full page to the likeliest whole names that it lacks. There
// must be fewer of them than places.
// Whoever typed Diti gets those who have that word somewhere in their name, and one Siti too.
func withWholeNames(page []finding, names []wholeName, limit int) []finding {
	if len(page) < limit {
		return page
	}
	wanted := map[uint64]bool{}
	for _, name := range names {
		wanted[name.named] = true
	}
	stays := make([]bool, len(page))
	for i, f := range page {
		stays[i] = wanted[f.named]
		delete(wanted, f.named)
	}
	last := len(page) - 1
	for _, name := range names {
		if !wanted[name.named] {
			continue
		}
		for stays[last] {
			last--
		}
		page[last], stays[last] = finding{at: name.at, likeness: float64(name.like), named: name.named}, true
	}
	slices.SortStableFunc(page, func(a, b finding) int { return cmp.Compare(b.likeness, a.likeness) })
	return page
}
