package search

// A Query is what someone typed, and whom they may see.
type Query struct {
	Text   string
	Filter Filter
	Limit  int // 1 to MaxPage, 0 for 20
}

// A Hit is one case found.
type Hit struct {
	Ref
	Likeness float64 // 0 to 1; 1 for an exact number or a name exactly as written
	By       string  // number or name
}

// Find returns the cases that fit a query, the most similar first, of equally similar ones
// the newest.
//
// Numbers (NIK, KK, BPJS, case and register numbers) are found whole or by their first
// digits, four at least; a case number also by its end, as people say it (00012, or 12).
// The number of an imported register is found only whole.
// Names are found with old spellings, in any order, joined or split, with one or two typing
// errors, and by the beginning of the last word. A year next to a name (Siti 1974) prefers
// those who may be born in it. Up to two fifths of a full page go to other names that the
// query may be as a whole. An empty query finds nobody.
func (x *Index) Find(q Query) []Hit {
	if q.Limit <= 0 {
		q.Limit = 20
	}
	q.Limit = min(q.Limit, MaxPage)
	a := parseQuery(q.Text)
	x.lockToRead()
	defer x.mu.RUnlock()
	w := x.compileFilter(q.Filter)
	var hits []Hit
	for _, f := range x.find(a, &w, q.Limit) {
		by := "name"
		if f.byNumber {
			by = "number"
		}
		hits = append(hits, Hit{x.ref(f.at), f.likeness, by})
	}
	return hits
}

// find is Find for a caller that holds the lock.
func (x *Index) find(a parsedQuery, w *rowFilter, limit int) (all []finding) {
	if w.none {
		return nil
	}
	if a.former.digits != "" {
		all = x.byNumber(a.former, false, w, limit)
	}
	if len(a.numbers)+len(all) == 0 {
		return x.byName(a, w, limit)
	}
	for _, n := range a.numbers {
		all = append(all, x.byNumber(n, a.onlyNumber, w, limit)...)
	}
	return merged(append(all, x.byName(a, w, limit)...), limit)
}

// byNumber finds by a number, the whole one first. A number that is all there is
// may be the end of a case number.
func (x *Index) byNumber(n numeral, alone bool, w *rowFilter, limit int) []finding {
	var hits []finding
	seen := map[uint32]bool{} // a NIK and a KK often begin alike
	add := func(at uint32, round uint16, exact bool) bool {
		r := x.rows.at(at)
		if r.gone || r.round != round || !w.fits(r) || seen[at] {
			return true
		}
		seen[at] = true
		like := 1.0
		if !exact {
			like = float64(len(n.digits)) / float64(maxDigits+1)
		}
		hits = append(hits, finding{at: at, likeness: like, byNumber: true})
		return len(hits) < limit
	}
	if alone {
		x.numbers.ending(n.digits, add)
	}
	if len(hits) < limit {
		x.numbers.find(n, true, add)
	}
	return hits
}

// byName finds by name in two passes: a rough score of all people that share a
// sound with the query, then an exact one of the best.
func (x *Index) byName(a parsedQuery, w *rowFilter, limit int) []finding {
	if len(a.words) == 0 {
		return nil
	}
	s := x.scratch.Get().(*scratch)
	defer x.scratch.Put(s)
	s.reset(int(x.rows.n))
	defer s.wipe()
	x.plan(&s.plan, a)
	for i := range s.plan.ways {
		x.addUp(s, &s.plan, i)
	}
	x.scoreExactly(s, s.best(x, w, max(rerank, 3*limit)))
	meant := s.wholeNames(2 * limit / 5)
	return withWholeNames(rankingOf(s.scores).page(limit, s.bearers), meant, limit)
}

// ByNumber returns the cases that have exactly this number, written in any
// way, at most limit.
func (x *Index) ByNumber(text string, limit int) []Ref {
	n, ok := readNumber(text)
	if !ok {
		return nil
	}
	x.lockToRead()
	defer x.mu.RUnlock()
	var refs []Ref
	x.numbers.find(n, false, func(at uint32, round uint16, _ bool) bool {
		if r := x.rows.at(at); !r.gone && r.round == round {
			refs = append(refs, x.ref(at))
		}
		return len(refs) < limit
	})
	return refs
}
