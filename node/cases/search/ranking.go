package search

import (
	"cmp"
	"slices"
)

// A score says how similar a row is to the query, and by which name.
type score struct {
	at      uint32
	like    float32
	changed int64  // of the row
	named   uint64 // stands for the name as written
	whole   bool   // the query may be all of that name
}

// before orders by likeness, then the newest change first.
func (a *score) before(b *score) bool {
	switch {
	case a.like != b.like:
		return a.like > b.like
	case a.changed != b.changed:
		return a.changed > b.changed
	}
	return a.at < b.at
}

// A ranking is a binary heap of scores. A page needs only the first of many, so sorting all is waste.
type ranking []score

func rankingOf(scores []score) ranking {
	r := ranking(scores)
	for i := len(r)/2 - 1; i >= 0; i-- {
		r.sink(i)
	}
	return r
}

func (r ranking) sink(i int) {
	for child := 2*i + 1; child < len(r); i, child = child, 2*child+1 {
		if child+1 < len(r) && r[child+1].before(&r[child]) {
			child++
		}
		if !r[child].before(&r[i]) {
			return
		}
		r[i], r[child] = r[child], r[i]
	}
}

func (r *ranking) next() score {
	all, best := *r, (*r)[0]
	all[0] = all[len(all)-1]
	*r = all[:len(all)-1]
	r.sink(0)
	return best
}

// closeBy is how much less similar than the best a name may be and still get a place on the page.
const closeBy = 0.3

// page takes the best scores, but of people of one and the same name only a quarter of the page
// while other names are nearly as similar. In a town with a hundred Slamet, whoever typed Swlamet
// may mean Selamet.
func (r ranking) page(limit int, count map[uint64]int) []finding {
	if len(r) == 0 {
		return nil
	}
	quota, least, sure := max(limit/4, 1), r[0].like-closeBy, 0
	page := make([]finding, 0, limit)
	for len(r) > 0 && sure < limit && (len(page) < limit || r[0].like >= least) {
		sc := r.next()
		spare := sc.like < least
		if !spare {
			count[sc.named]++
			spare = count[sc.named] > quota
		}
		if !spare {
			sure++
		}
		page = append(page, finding{at: sc.at, likeness: float64(sc.like), named: sc.named, spare: spare})
	}
	free := limit - sure
	return slices.DeleteFunc(page, func(f finding) bool {
		if f.spare {
			free--
		}
		return f.spare && free < 0
	})
}

// A finding is a Hit in the terms of the index.
type finding struct {
	likeness float64
	named    uint64 // see score
	at       uint32
	byNumber bool
	spare    bool // it gets a place on the page only if one is left
}

// merged sorts findings and drops the second of two for one case.
func merged(all []finding, limit int) []finding {
	slices.SortStableFunc(all, func(a, b finding) int { return cmp.Compare(b.likeness, a.likeness) })
	seen := map[uint32]bool{}
	all = slices.DeleteFunc(all, func(f finding) bool {
		twice := seen[f.at]
		seen[f.at] = true
		return twice
	})
	return all[:min(limit, len(all))]
}
