package search

import "strings"

// A probe is one name, prepared to be held against thousands. It knows which sounds of the
// dictionary may pair with its words, and tells from word ids alone how many points compareNames can
// give at most. It may guess too high and never too low, so it changes no verdict.
type probe struct {
	words    []word // the own words, then those of the father
	own      int
	initials uint32 // a bit for the first letter of each word
	partners []partner
	placeOf  []uint32 // by keyID: its place in partners + 1, or 0
}

// A partner is a sound that alikeness may accept for words of a probe.
type partner struct {
	key    keyID
	words  uint32  // a bit for each such word; maxWords fit
	weight float32 // the most that the pair adds to a matching
}

// aim prepares a wiped probe for a name.
func (p *probe) aim(d *dictionary, n comparableName) {
	if size := len(d.keys); len(p.placeOf) < size {
		p.placeOf = make([]uint32, size+size/8)
	}
	p.words, p.own = append(append(p.words, n.own...), n.father...), len(n.own)
	for i, w := range p.words {
		p.initials |= w.start.initial()
		if w.sound != noKey {
			p.pair(i, w.sound, w.weight)
		}
		d.variants(w, func(key keyID, like float32) {
			if key != w.sound {
				p.pair(i, key, like*(w.weight+1)/2)
			}
		})
	}
}

func (p *probe) pair(word int, key keyID, weight float32) {
	if p.placeOf[key] == 0 {
		p.partners = append(p.partners, partner{key: key})
		p.placeOf[key] = uint32(len(p.partners))
	}
	known := &p.partners[p.placeOf[key]-1]
	known.words, known.weight = known.words|1<<word, max(known.weight, weight)
}

// startsBeside returns how the words of the probe begin that the bearer of a partner may still write
// together with others. The one word that it stands for is not among them, unless one begins the other:
// Herlina Ningsih, Herlin Anengsih.
func (p *probe) startsBeside(d *dictionary, borne partner) (set startSet) {
	theirs := startOf(d.keys[borne.key].text)
	for i := range p.words {
		if mine := p.words[i].start; borne.words != 1<<i || mine.begins(theirs) || theirs.begins(mine) {
			set |= mine.set()
		}
	}
	return set
}

// wipe forgets the name.
func (p *probe) wipe() {
	for _, known := range p.partners {
		p.placeOf[known.key] = 0
	}
	clear(p.words)
	clear(p.partners)
	p.words, p.partners, p.initials = p.words[:0], p.partners[:0], 0
}

// variants calls f with the sounds that alikeness may accept for w, and with the most that it
// gives. A new rule in alikeness needs its counterpart here.
func (d *dictionary) variants(w word, f func(key keyID, like float32)) {
	slipped := func(key keyID) { f(key, alikeWord) }
	d.halves.level(w.key, func(key keyID) { f(key, 1) })
	if max(len(w.text), len(w.key)) >= shortestSlip {
		d.halves.near(w.key, slipped)
		if w.text != w.key {
			d.halves.near(w.text, slipped)
		}
	}
	same := func(text string) {
		if id, ok := d.wordOf[text]; ok {
			f(d.word(id).key, 1)
		}
	}
	for _, end := range latinEnds {
		if short, ok := strings.CutSuffix(w.text, end); ok {
			same(short)
		}
		if !isVowel(w.text[len(w.text)-1]) {
			same(w.text + end)
		}
	}
	if w.order&balineseOrder != 0 {
		for other, place := range birthOrder[0] {
			if place == birthOrder[0][w.text] {
				same(other)
			}
		}
	}
}

// A leftover sums up the words of one name that can pair with none of the other.
type leftover struct {
	weight   float32 // at least
	required bool    // papers do not leave all of them out
}

func (l *leftover) add(weight float32, optional bool) {
	l.weight, l.required = l.weight+weight, l.required || !optional
}

// atMost returns the most that compareNames can say of the probe and one name of a record.
func (p *probe) atMost(d *dictionary, name []wordID) (points float32, same bool) {
	var (
		weight float32
		pairs  int
		paired uint32
		theirs leftover
		father bool
	)
	for j, id := range name {
		if id < firstWord {
			father = father || id == markFather
			continue
		}
		w := &d.traits[id-firstWord]
		if at := p.placeOf[w.sound]; at != 0 {
			weight, paired, pairs = weight+p.partners[at-1].weight, paired|p.partners[at-1].words, pairs+1
		} else if !father {
			theirs.add(commonWord, w.optional)
		}
		if p.initials&w.start.initial() == 0 {
			continue
		}
		for i := range p.words {
			if v := p.words[i].start; v.begins(w.start) && i+1 < len(p.words) || w.start.begins(v) && j+1 < len(name) {
				return fullName, true // they may be written as one word here and as two there
			}
		}
	}
	if pairs == 0 {
		return 0, false
	}
	return p.pointsFor(paired, pairs, weight, theirs)
}

// pointsFor returns the most that a name can get, if it pairs with just these words of the probe.
func (p *probe) pointsFor(paired uint32, pairs int, weight float32, theirs leftover) (points float32, same bool) {
	var mine leftover
	for i := range p.own {
		if w := &p.words[i]; paired&(1<<i) == 0 {
			mine.add(w.weight, w.optional)
		}
	}
	weight += 0.001 // a sum in another order is rounded otherwise
	left := mine.weight + theirs.weight
	points = namePoints(weight, left)
	switch {
	case mine.weight > 0 && theirs.weight > 0:
		return min(points, otherName), false
	case sameName(weight, pairs, left, !mine.required && !theirs.required):
		return points, true
	default:
		return min(points, partOfName), false
	}
}
