package search

import (
	"cmp"
	"slices"
)

// rerank is how many people get an exact score.
const rerank = 800

// rerankWhole is how many more get one because the query may be all of their name.
const rerankWhole = 3000

// unit is the rough score of a term of weight 1 that sounds the same.
const unit = 2000

// A scratch is the buffer in which one search adds up scores, one per person. Searches
// reuse it, because it is large.
type scratch struct {
	cells []cell // by place
	batch []uint32
	met   []uint32 // all with a sum
	sums  []uint16 // of those in met, once all are added up: 0 if filtered out, odd for a whole name

	plan    plan
	copies  []rowCopy
	chosen  []uint32 // those who get an exact score
	scores  []score
	bearers map[uint64]int // of each name on the page
	wholes  []wholeName
}

// A cell is the rough score of one person.
type cell struct {
	sum   uint16
	last  uint8 // the term that was counted last, + 1
	terms uint8 // how many were
}

func (s *scratch) reset(n int) {
	if len(s.cells) < n {
		s.cells = make([]cell, n+n/8)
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
		s.cells[at] = cell{}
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
		c := &s.cells[at]
		switch c.last {
		case mark:
			return
		case 0:
			s.met = append(s.met, at)
		}
		*c = cell{c.sum + points, mark, c.terms + 1}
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

// A shortlist takes the people with the highest sums. Of too many with the same sum it takes every
// so many, so that no name crowds out another.
type shortlist struct {
	histogram          [steps]int32
	floor, left, every int
}

// cut makes room for about n of those in the histogram.
func (l *shortlist) cut(n int) {
	count := 0
	for l.floor = steps - 1; l.floor > 0; l.floor-- {
		if count += int(l.histogram[l.floor]); count >= n {
			break
		}
	}
	l.left = int(l.histogram[l.floor])
	l.every = max(1, l.left/max(1, n-(count-l.left)))
}

func (l *shortlist) takes(sum uint16) bool {
	if int(sum/step) != l.floor {
		return int(sum/step) > l.floor
	}
	l.left--
	return l.left%l.every == 0
}

// best returns the places of about n people with the highest sums that w lets pass, and of the best
// who have a word for each term and no other. Short names win over long ones that hold the same words.
func (s *scratch) best(x *Index, w *rowFilter, n int) []uint32 {
	var anybody, whole shortlist
	all, terms := w.everything(), uint8(len(s.plan.terms))
	s.sums = slices.Grow(s.sums[:0], len(s.met))[:len(s.met)]
	for i, at := range s.met { // the only pass that jumps about in memory
		c, length := s.cells[at], x.lengths[at]
		s.cells[at], s.sums[i] = cell{}, 0
		if !all && !w.fits(x.rows.at(at)) {
			continue
		}
		sum := (max(c.sum, lowest) - min(tooMany*uint16(length), maxOff)) &^ 1
		anybody.histogram[sum/step]++
		if c.terms == terms && length == terms {
			whole.histogram[sum/step]++
			sum++
		}
		s.sums[i] = sum
	}
	anybody.cut(n)
	whole.cut(rerankWhole)
	for i, sum := range s.sums {
		if sum != 0 && (anybody.takes(sum) || sum%2 == 1 && whole.takes(sum)) {
			s.chosen = append(s.chosen, s.met[i])
		}
	}
	s.met = s.met[:0] // their cells are wiped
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
		if like, whole := x.likenessOfName(p, one); like > best.like {
			best.like, best.whole, best.named = like, whole, 0
			for _, w := range one {
				best.named = best.named*1_000_003 + uint64(w) + 1
			}
		}
	}
	if p.year != 0 && (r.born.first == unknownDay || r.born.first > p.yearEnds || r.born.last < p.yearBegins) {
		best.like, best.whole = best.like-otherYear, false
	}
	best.like = min(max(best.like, 0), 1)
	return best
}

// spelt refines the likeness of two sounds by the typing errors between the two
// words as written.
func spelt(sounds float32, errors int) float32 {
	if errors == 1 && sounds < oneError {
		return oneSlipWritten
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

// likenessOfName compares one name with the query. Whole says that neither has a word left over.
func (x *Index) likenessOfName(p *plan, one []wordID) (like float32, whole bool) {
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
	met = min(met, termsMet(&best)) // Budi is not both words of Budi Rudi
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
		return 0, false
	}
	return sum/p.total - restOfName*float32(max(words-met, 0)), met >= words && termsMet(&best) == len(p.terms)
}

func termsMet(best *[maxTerms]float32) (n int) {
	for _, like := range best {
		if like > 0 {
			n++
		}
	}
	return n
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
		at, found := slices.BinarySearchFunc(term.sounds, w.key, func(n neighbour, key keyID) int { return cmp.Compare(n.key, key) })
		if !found {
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
