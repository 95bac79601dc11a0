package search

import "slices"

// rerank is how many people get an exact score.
const rerank = 800

// unit is the rough score of a term of weight 1 that sounds the same.
const unit = 2000

// A scratch is the buffer in which one search adds up scores, one per person. Searches
// reuse it, because it is large.
type scratch struct {
	sums  []uint16
	last  []uint8 // the term that was counted last, + 1
	batch []uint32
	met   []uint32 // all with a sum

	plan    plan
	copies  []rowCopy
	chosen  []uint32 // those who get an exact score
	scores  []score
	bearers map[uint64]int // of each name on the page
}

func (s *scratch) reset(n int) {
	if len(s.sums) < n {
		s.sums, s.last = make([]uint16, n+n/8), make([]uint8, n+n/8)
	}
	if s.batch == nil {
		s.batch, s.bearers = make([]uint32, 4096), map[uint64]int{}
	}
	s.met, s.chosen, s.scores = s.met[:0], s.chosen[:0], s.scores[:0]
	clear(s.bearers)
}

// wipe leaves s as it was found.
func (s *scratch) wipe() {
	s.plan.terms = nil // what somebody typed
	for _, at := range s.met {
		s.sums[at], s.last[at] = 0, 0
	}
}

// addUp counts way i of the plan for all people who have it.
func (x *Index) addUp(s *scratch, p *plan, i int) {
	w := &p.ways[i]
	weight := float32(0)
	for t := w.first; t <= w.last; t++ {
		weight += p.terms[t].weight
	}
	points, mark := uint16(min(unit*weight*w.likeness, 6*unit)), uint8(w.first+1)
	count := func(at uint32) {
		switch s.last[at] {
		case mark:
			return
		case 0:
			s.met = append(s.met, at)
		}
		s.last[at] = mark
		s.sums[at] += points
	}
	first := &x.dict.keys[w.keys[0]].people
	if w.count == 2 {
		first.both(&x.dict.keys[w.keys[1]].people, count)
		return
	}
	first.each(s.batch, func(places []uint32) {
		for _, at := range places {
			count(at)
		}
	})
}

const (
	step    = 64                   // of the histogram
	steps   = 1<<16/step + 1       // all sums there are
	tooMany = uint16(unit / 50)    // off for each word of a name beyond the query's
	maxOff  = uint16(5) * tooMany  // at most
	lowest  = uint16(2)*maxOff + 1 // keeps every sum above 0
)

// best returns the places of about n people with the highest sums that w lets
// pass. Short names win over long ones that hold the same words. Of too many
// with the same sum it takes every so many, so that no name crowds out another.
func (s *scratch) best(x *Index, w *rowFilter, n int) []uint32 {
	var histogram [steps]int32
	all := w.everything()
	for _, at := range s.met {
		if !all && !w.fits(x.rows.at(at)) {
			s.sums[at] = 0
			continue
		}
		sum := max(s.sums[at], lowest) - min(tooMany*uint16(x.lengths[at]), maxOff)
		s.sums[at] = sum
		histogram[sum/step]++
	}
	floor, count := steps-1, 0
	for ; floor > 0; floor-- {
		if count += int(histogram[floor]); count >= n {
			break
		}
	}
	at := int(histogram[floor])
	every := max(1, at/max(1, n-(count-at)))
	for _, place := range s.met {
		switch sum := int(s.sums[place]); {
		case sum == 0 || sum/step < floor:
		case sum/step > floor:
			s.chosen = append(s.chosen, place)
		default:
			if at--; at%every == 0 {
				s.chosen = append(s.chosen, place)
			}
		}
	}
	return s.chosen
}

// What spelling and the rest of a name take off an exact score.
const (
	spellingOff = 0.02 // for each letter, of the likeness of a word
	restOfName  = 0.03 // for each word the query does not have
	otherYear   = 0.15
	maxSpelling = 3
)

// A rowCopy is what an exact score needs of a row.
type rowCopy struct {
	record  []wordID
	changed int64
	born    birth
	first   wordID // of record; reading it brings the record into the processor's cache
}

// scoreExactly fills s.scores. The rows lie all over the memory: in short loops of their own the
// processor fetches many at once, where it would otherwise wait for each.
func (x *Index) scoreExactly(s *scratch, places []uint32) {
	s.copies = slices.Grow(s.copies[:0], len(places))[:len(places)]
	for i, at := range places {
		r, c := x.rows.at(at), &s.copies[i]
		c.record, c.changed, c.born = x.records.of(r), r.changed, x.births[at]
	}
	for i := range s.copies {
		s.copies[i].first = s.copies[i].record[0]
	}
	for i, at := range places {
		if sc := x.likeness(&s.plan, at, &s.copies[i]); sc.like > 0 {
			s.scores = append(s.scores, sc)
		}
	}
}

// likeness is the exact score of one person: the best of the person's names.
func (x *Index) likeness(p *plan, at uint32, r *rowCopy) score {
	record, best := r.record, score{at: at, changed: r.changed}
	for len(record) > 0 {
		var one []wordID
		one, record = nextName(record)
		if like := x.likenessOfName(p, one); like > best.like {
			best.like, best.named = like, 0
			for _, w := range one {
				best.named = best.named*1_000_003 + uint64(w) + 1
			}
		}
	}
	if p.year != 0 && (r.born.first == unknownDay || r.born.first > p.yearEnds || r.born.last < p.yearBegins) {
		best.like -= otherYear
	}
	best.like = min(max(best.like, 0), 1)
	return best
}

// spelt refines the likeness of two sounds by the typing errors between the two
// words as written.
func spelt(sounds float32, errors int) float32 {
	if errors == 1 && sounds < oneError {
		return oneError - 0.05
	}
	return sounds - spellingOff*float32(min(errors, maxSpelling))
}

// nextName cuts the first name off a record. After the mark of the mother
// there is none.
func nextName(record []wordID) (one, rest []wordID) {
	for i, w := range record {
		switch w {
		case markMother:
			return record[:i], nil
		case markName:
			return record[:i], record[i+1:]
		}
	}
	return record, nil
}

// likenessOfName compares one name with the query.
func (x *Index) likenessOfName(p *plan, one []wordID) float32 {
	var best [maxTerms]float32
	words, met := 0, 0
	for _, id := range one {
		if id < firstWord {
			continue
		}
		words++
		if !p.mayMean(x.dict.traits[id-firstWord].sound) {
			continue
		}
		known := &p.judged[id%wordID(len(p.judged))]
		if known.word != id {
			*known = x.judgeWord(p, id)
		}
		for t := range p.terms {
			if known.like[t] > best[t] {
				best[t] = known.like[t]
			}
		}
		if known.hit {
			met++
		}
	}
	for i := range p.compounds {
		if w := &p.compounds[i]; x.holds(one, w.keys[:w.count]) {
			met += w.count
			for t := w.first; t <= w.last; t++ {
				best[t] = max(best[t], w.likeness)
			}
		}
	}
	sum := float32(0)
	for i := range p.terms {
		sum += best[i] * p.terms[i].weight
	}
	if sum == 0 {
		return 0
	}
	return sum/p.total - restOfName*float32(max(words-met, 0))
}

// A judgedWord says how like each term of a query one word of the dictionary is.
type judgedWord struct {
	word wordID
	hit  bool
	like [maxTerms]float32
}

func (x *Index) judgeWord(p *plan, id wordID) judgedWord {
	j, w := judgedWord{word: id}, x.dict.word(id)
	for t := range p.terms {
		term := &p.terms[t]
		at := slices.IndexFunc(term.sounds, func(n neighbour) bool { return n.key == w.key })
		if at < 0 {
			continue
		}
		m := term.sounds[at]
		errors := edits(term.match, w.text)
		if m.far && 2*errors >= len(term.text) && 2*edits(term.match, x.dict.keys[w.key].text) >= len(term.text) {
			continue // xyzzy is not Siti
		}
		j.like[t], j.hit = spelt(m.likeness, errors), true
	}
	return j
}

// holds reports whether a name has all sounds.
func (x *Index) holds(one []wordID, keys []keyID) bool {
	for _, k := range keys {
		if !slices.ContainsFunc(one, func(id wordID) bool { return id >= firstWord && x.dict.traits[id-firstWord].sound == k }) {
			return false
		}
	}
	return true
}
