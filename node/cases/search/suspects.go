package search

import (
	"math/bits"
	"slices"
)

// A sieve picks from all who share a word with a candidate the few whom judge may accept. Searches
// reuse its memory.
type sieve struct {
	name, mother probe
	sharing      []uint32 // the rows with a word like one of name
	met          []uint64 // a bit for each row, set while it is in sharing
	bearers      []uint32 // those of them that are worth a look; some twice
	suspects     []uint32
	other        subject // the suspect who is being judged
	words        []word  // of other
	fetched      keyID   // keeps the compiler from dropping fetch
}

// forgetSuspect wipes the person who was judged last, and may be erased next.
func (s *sieve) forgetSuspect() {
	clear(s.words[:cap(s.words)])
	clear(s.other.names[:cap(s.other.names)])
	clear(s.other.mother[:cap(s.other.mother)])
	s.other = subject{names: s.other.names[:0], mother: s.other.mother[:0]}
}

// suspects returns the places of the cases whose names are worth comparing with those of me. The
// list is part of s, and may name one twice.
func (x *Index) suspects(s *sieve, me *subject) []uint32 {
	s.suspects = s.suspects[:0]
	if len(me.mother) > 0 {
		s.mother.aim(&x.dict, me.mother[0])
		defer s.mother.wipe()
	}
	for _, n := range me.names {
		if unnamed(n.own) {
			continue
		}
		s.name.aim(&x.dict, n)
		s.bearers = s.bearers[:0]
		x.addJoinedAndSplit(s, n.own)
		s.bearers = x.nearInBirth(me, s.bearers)
		x.addBearers(s, me)
		for some := range slices.Chunk(s.bearers, fetchedTogether) {
			s.fetched = x.fetch(some)
			for _, at := range some {
				if x.mayBe(s, me, at) {
					s.suspects = append(s.suspects, at)
				}
			}
		}
		s.name.wipe()
	}
	return s.suspects
}

// addBearers adds the people who bear a word like one of the name. Most of them bear just one, and that
// is seldom enough: they are left out without a look at their rows.
func (x *Index) addBearers(s *sieve, me *subject) {
	if size := int(x.rows.n)/64 + 1; len(s.met) < size {
		s.met = make([]uint64, size+size/8)
	}
	s.sharing = s.sharing[:0]
	for _, p := range s.name.partners {
		from := len(s.sharing)
		s.sharing = x.dict.keys[p.key].people.appendTo(s.sharing)
		s.sharing = s.sharing[:from+len(x.nearInBirth(me, s.sharing[from:]))]
		if len(s.sharing) == from {
			continue
		}
		alone := evidence{sameRegion: me.region != "", mothers: len(me.mother) > 0, mother: fullName}
		pairs := bits.OnesCount32(p.words)
		alone.name, alone.sameName = s.name.pointsFor(p.words, pairs, p.weight*float32(pairs), leftover{})
		joins := s.name.startsBeside(&x.dict, p)
		for _, at := range s.sharing[from:] {
			met, bit := &s.met[at/64], uint64(1)<<(at%64)
			if *met&bit != 0 || x.starts[at]&joins != 0 || alone.acceptedWith(me.born, x.births[at]) {
				s.bearers = append(s.bearers, at)
			}
			*met |= bit
		}
	}
	for _, at := range s.sharing {
		s.met[at/64] = 0
	}
}

// addJoinedAndSplit adds the people who write two or three of these words as one, one as
// several, or two with the space in another place.
func (x *Index) addJoinedAndSplit(s *sieve, words []word) {
	d := &x.dict
	for i, w := range words {
		for to := i + 2; to <= min(i+3, len(words)); to++ {
			d.halves.level(keyOf(together(words[i:to])), func(key keyID) {
				s.bearers = d.keys[key].people.appendTo(s.bearers)
			})
		}
		both := func(a, b keyID) {
			if a != w.sound || i+1 == len(words) || b != words[i+1].sound { // else they bear two of the words
				d.keys[a].people.both(&d.keys[b].people, func(at uint32) { s.bearers = append(s.bearers, at) })
			}
		}
		d.splits(w.text, 3, 2, both)
		if i+1 < len(words) {
			d.splits(w.text+words[i+1].text, 2, 3, both)
		}
	}
}

// nearInBirth drops the places of those who are born so far from me that not even the same name
// makes up for it, unless both name a mother.
func (x *Index) nearInBirth(me *subject, places []uint32) []uint32 {
	if me.born.first == unknownDay || len(me.mother) > 0 {
		return places
	}
	kept := places[:0]
	for _, at := range places {
		if b := x.births[at]; b.first == unknownDay || me.born.apart(b) <= farApart || me.born.oneDigitOfYear(b) {
			kept = append(kept, at)
		}
	}
	return kept
}

const fetchedTogether = 64

// fetch brings what mayBe reads of some rows into the processor's cache. They lie all over the memory:
// in short loops the processor fetches many at once, where it would otherwise wait for each.
func (x *Index) fetch(places []uint32) (sum keyID) {
	var records [fetchedTogether][]wordID
	for i, at := range places {
		records[i] = x.records.of(x.rows.at(at))
	}
	for _, r := range records[:len(places)] {
		sum += x.dict.traits[max(r[0], firstWord)-firstWord].sound + x.dict.traits[max(r[len(r)-1], firstWord)-firstWord].sound
	}
	return sum
}

// mayBe reports whether judge may accept a row for the name that s is aimed at.
func (x *Index) mayBe(s *sieve, me *subject, at uint32) bool {
	r := x.rows.at(at)
	record, e := x.records.of(r), me.circumstances(x.births[at], r.sex, x.names.words[r.region])
	if len(me.mother) > 0 {
		var one []wordID
		one, e.mothers = motherIn(record)
		e.mother, _ = s.mother.atMost(&x.dict, one)
	}
	if e.name, e.sameName = fullName, true; e.verdict().band == No {
		return false
	}
	e.name, e.sameName = 0, false
	for len(record) > 0 {
		var one []wordID
		one, record = nextName(record)
		points, same := s.name.atMost(&x.dict, one)
		e.name, e.sameName = max(e.name, points), e.sameName || same
	}
	return e.verdict().band != No
}
