package search

import (
	"cmp"
	"slices"

	"serasi/node/domain"
)

// A Band says how likely two records are of one person. No band decides
// anything: a human says "gabungkan" or "bukan orang yang sama".
type Band uint8

// The bands.
const (
	No Band = iota
	Weak
	Strong
)

func (b Band) String() string { return [...]string{"no", "weak", "strong"}[min(b, Strong)] }

// A Candidate is what is compared to find people who are registered twice.
// Address, telephone and KK are not part of it on purpose: residents share
// those of the balai and of its staff.
type Candidate struct {
	Names  []string // the current name, then other names and aliases
	Born   domain.Born
	Sex    string
	Mother string
	Region string
	NIK    string
}

// A Double is somebody who may be the candidate. Reasons are codes and never
// hold what was compared: nik, name, born, year, digit, mother, region.
type Double struct {
	Ref
	Band    Band
	Reasons []string
	Secret  bool // the case is in a secrecy group
}

// Doubles returns who in the index may be c, at most limit, the most similar first and of equally
// similar ones the newest, and nobody from a case that hide keeps secret. Only Weak and Strong are
// returned.
func (x *Index) Doubles(c Candidate, hide []domain.ConfidentialityGroup, limit int) []Double {
	me := subjectOf(c)
	x.lockToRead()
	defer x.mu.RUnlock()
	s := x.sieves.Get().(*sieve)
	defer x.sieves.Put(s)
	defer s.forgetSuspect()
	x.weighWords(&me)
	type ranked struct {
		verdict
		at uint32
	}
	var out []ranked
	filter, sameNIK := x.compileFilter(Filter{Hide: hide}), x.withNIK(c.NIK)
	places := append(x.suspects(s, &me), sameNIK...)
	slices.Sort(places)
	for _, at := range slices.Compact(places) {
		if !filter.fits(x.rows.at(at)) {
			continue
		}
		_, nik := slices.BinarySearch(sameNIK, at)
		if v := judge(&me, x.readBack(s, at), nik); v.band != No {
			out = append(out, ranked{v, at})
		}
	}
	slices.SortFunc(out, func(a, b ranked) int {
		return cmp.Or(cmp.Compare(b.points, a.points), cmp.Compare(b.name, a.name),
			cmp.Compare(x.rows.at(b.at).changed, x.rows.at(a.at).changed), cmp.Compare(a.at, b.at))
	})
	doubles := make([]Double, min(limit, len(out)))
	for i, r := range out[:len(doubles)] {
		doubles[i] = Double{x.ref(r.at), r.band, r.reasons.codes(), x.rows.at(r.at).confidentiality != 0}
	}
	return doubles
}

// withNIK returns the places of the cases that have this number, sorted.
func (x *Index) withNIK(text string) (places []uint32) {
	nik, err := domain.ParseNIK(text)
	if err != nil || nik == "" {
		return nil
	}
	x.numbers.find(numeral{digits: string(nik)}, false, func(at uint32, round uint16, _ bool) bool {
		if x.rows.at(at).round == round {
			places = append(places, at)
		}
		return true
	})
	slices.Sort(places)
	return places
}

// Score compares two candidates by the weights of this node: words many people
// here bear weigh little.
func (x *Index) Score(a, b Candidate) (Band, []string) {
	p, q, sameNIK := subjectOf(a), subjectOf(b), false
	if n, err := domain.ParseNIK(a.NIK); err == nil && n != "" {
		other, err := domain.ParseNIK(b.NIK)
		sameNIK = err == nil && n == other
	}
	x.lockToRead()
	defer x.mu.RUnlock()
	x.weighWords(&p)
	x.weighWords(&q)
	v := judge(&p, &q, sameNIK)
	return v.band, v.reasons.codes()
}

// A subject is one side of a comparison.
type subject struct {
	names  []comparableName
	mother []comparableName
	born   birth
	sex    byte
	region string
}

func subjectOf(c Candidate) subject {
	s := subject{
		mother: comparableNames(c.Mother),
		born:   birthOf(c.Born),
		sex:    sexOf(c.Sex),
		region: c.Region,
	}
	for _, n := range c.Names {
		s.names = append(s.names, comparableNames(n)...)
	}
	return s
}

func comparableNames(text string) (out []comparableName) {
	for _, n := range parse(text) {
		out = append(out, comparableOf(n))
	}
	return out
}

// weighWords looks up the words of somebody who need not be in the index.
func (x *Index) weighWords(s *subject) {
	weigh := func(words []word) {
		for i := range words {
			w := &words[i]
			if id, ok := x.dict.wordOf[w.text]; ok {
				*w = x.knownWord(id)
				continue
			}
			w.key = keyOf(w.text)
			sound, ok := x.dict.keyOf[w.key]
			if !ok {
				sound = noKey
			}
			w.traits = traitsOf(w.text, w.key, sound)
			w.weight = x.weight(w.traits)
		}
	}
	for _, names := range [][]comparableName{s.names, s.mother} {
		for _, n := range names {
			weigh(n.own)
			weigh(n.father)
		}
	}
}

func (x *Index) knownWord(id wordID) word {
	t := x.dict.traits[id-firstWord]
	return word{x.dict.word(id).text, x.dict.keys[t.sound].text, t, x.weight(t)}
}

// readBack makes a subject of a row. It is part of s, and good until the next call.
func (x *Index) readBack(s *sieve, at uint32) *subject {
	r, other := x.rows.at(at), &s.other
	*other = subject{other.names[:0], other.mother[:0], x.births[at], r.sex, x.names.words[r.region]}
	s.words = slices.Grow(s.words[:0], int(r.size))
	read := func(one []wordID) (n comparableName) {
		into, from := &n.own, len(s.words)
		for _, id := range one {
			switch id {
			case markBaby:
				n.baby = true
			case markFather:
				into, from = &n.father, len(s.words)
			default:
				s.words = append(s.words, x.knownWord(id))
				*into = s.words[from:]
			}
		}
		return n
	}
	for rest := x.records.of(r); len(rest) > 0; {
		var one []wordID
		one, rest = nextName(rest)
		other.names = append(other.names, read(one))
	}
	if one, ok := motherIn(x.records.of(r)); ok {
		other.mother = append(other.mother, read(one))
	}
	return other
}

// motherIn returns the first name that a record has for the mother.
func motherIn(record []wordID) (one []wordID, ok bool) {
	i := slices.Index(record, markMother)
	if i < 0 {
		return nil, false
	}
	one, _ = nextName(record[i+1:])
	return one, true
}
