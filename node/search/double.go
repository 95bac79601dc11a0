package search

import (
	"cmp"
	"slices"
	"time"

	"serasi/node/casework"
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
	Born   casework.Born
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

// Doubles returns who in the index may be c, at most limit, the most similar first,
// and nobody from a case that hide keeps secret. Only Weak and Strong are
// returned.
func (x *Index) Doubles(c Candidate, hide []casework.Secrecy, limit int) []Double {
	me := subjectOf(c)
	x.mu.RLock()
	defer x.mu.RUnlock()
	type ranked struct {
		verdict
		at uint32
	}
	var out []ranked
	for _, f := range x.alike(c, hide) {
		if !f.nik && x.ruledOut(&me, x.rows.at(f.at)) {
			continue
		}
		if v := x.judge(me, x.subject(f.at, f.nik)); v.band() != No {
			out = append(out, ranked{v, f.at})
		}
	}
	slices.SortStableFunc(out, func(a, b ranked) int { return cmp.Compare(b.points, a.points) })
	doubles := make([]Double, min(limit, len(out)))
	for i, r := range out[:len(doubles)] {
		doubles[i] = Double{x.ref(r.at), r.band(), r.reasons, x.rows.at(r.at).secrecy != 0}
	}
	return doubles
}

// ruledOut reports whether birth and sex speak so strongly against a row that judge would refuse it
// even with the same name, mother and region. It saves comparing the names.
func (x *Index) ruledOut(me *subject, r *row) bool {
	v := verdict{atMost: Strong, points: fullName + regionPoints}
	if len(me.mother) > 0 && slices.Contains(x.records.of(r), markMother) {
		v.points += motherPoints
	}
	if me.sex != 0 && r.sex != 0 && me.sex != r.sex {
		v.points += otherSexPoints
	}
	v.born(*me, subject{first: r.bornFirst, last: r.bornLast})
	return v.band() == No
}

// Score compares two candidates by the weights of this node: words many people
// here bear weigh little.
func (x *Index) Score(a, b Candidate) (Band, []string) {
	p, q := subjectOf(a), subjectOf(b)
	if n, err := casework.ParseNIK(a.NIK); err == nil && n != "" {
		other, err := casework.ParseNIK(b.NIK)
		q.sameNIK = err == nil && n == other
	}
	x.mu.RLock()
	defer x.mu.RUnlock()
	v := x.judge(p, q)
	return v.band(), v.reasons
}

// A lead is a case worth comparing.
type lead struct {
	at  uint32
	nik bool // it has the same NIK
}

// alike collects cases worth comparing: those with the NIK of c, and those with
// a name like its names.
func (x *Index) alike(c Candidate, hide []casework.Secrecy) []lead {
	out, filter := make([]lead, 0, MaxPage), x.compileFilter(Filter{Hide: hide})
	add := func(text string, nik bool) {
		earlier := out
		for _, f := range x.find(parseQuery(text), &filter, MaxPage) {
			if (!nik || f.likeness >= 1) && !slices.ContainsFunc(earlier, func(l lead) bool { return l.at == f.at }) {
				out = append(out, lead{f.at, nik})
			}
		}
	}
	if n, err := casework.ParseNIK(c.NIK); err == nil && n != "" {
		add(string(n), true)
	}
	year := ""
	if !c.Born.First.IsZero() && c.Born.First.Year() == c.Born.Last.Year() {
		year = " " + c.Born.First.Format("2006")
	}
	for _, n := range c.Names {
		add(n+year+" ", false)
	}
	return out
}

// A subject is one side of a comparison.
type subject struct {
	names       []comparableName
	mother      []comparableName
	first, last int32 // birth, days since 1970
	sex         byte
	region      string
	sameNIK     bool
}

func subjectOf(c Candidate) subject {
	s := subject{
		mother: comparableNames(c.Mother),
		first:  days(c.Born.First),
		last:   days(c.Born.Last),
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

// subject reads a row back.
func (x *Index) subject(at uint32, nik bool) subject {
	r := x.rows.at(at)
	s := subject{first: r.bornFirst, last: r.bornLast, sex: r.sex, region: x.names.words[r.region], sameNIK: nik}
	into, words := &s.names, (*[]word)(nil)
	next := func() {
		*into = append(*into, comparableName{own: make([]word, 0, min(r.size, 4))})
		words = &(*into)[len(*into)-1].own
	}
	for i, w := range x.records.of(r) {
		switch {
		case w == markMother:
			into = &s.mother
			next()
		case w == markName, i == 0:
			next()
		}
		switch {
		case w == markBaby:
			(*into)[len(*into)-1].baby = true
		case w == markFather:
			words = &(*into)[len(*into)-1].father
		case w >= firstWord:
			known := x.dict.word(w)
			sound := &x.dict.keys[known.key]
			*words = append(*words, word{known.text, sound.text, sound})
		}
	}
	return s
}

// A verdict is the sum of all evidence.
type verdict struct {
	points  float32
	atMost  Band
	reasons []string
	digit   bool // the births differ in one digit: that makes a hint of a name, and never more
}

const (
	strongPoints = 6
	weakPoints   = 3
	hintPoints   = 1.5 // of two names, if the births differ in one digit

	motherPoints   = 3
	regionPoints   = 0.5
	otherSexPoints = -3
)

func (v verdict) band() Band {
	switch {
	case v.points >= strongPoints:
		return min(Strong, v.atMost)
	case v.points >= weakPoints, v.digit && v.points >= hintPoints:
		return min(Weak, v.atMost)
	default:
		return No
	}
}

func (v *verdict) add(points float32, reason string) {
	v.points += points
	if points > 0 && reason != "" {
		v.reasons = append(v.reasons, reason)
	}
}

// judge weighs two subjects. Of several names the most similar two count. Without a
// name in common, or a NIK, nothing else says that two are one.
func (x *Index) judge(a, b subject) verdict {
	v := verdict{atMost: Strong}
	nik := a.sameNIK || b.sameNIK
	if nik {
		v.add(10, "nik") // a double, or a typing error: either way somebody must look
	}
	best, same := float32(0), false
	for _, p := range a.names {
		for _, q := range b.names {
			points, one := x.compareNames(p, q)
			best, same = max(best, points), same || one
		}
	}
	if best == 0 && !nik {
		return verdict{}
	}
	if best <= otherName && !same && !nik {
		v.atMost = Weak // twins share all but the name
	}
	v.add(best, "name")
	before := v.points
	v.born(a, b)
	if len(a.mother) > 0 && len(b.mother) > 0 {
		switch points, _ := x.compareNames(a.mother[0], b.mother[0]); {
		case points >= 2:
			v.add(motherPoints, "mother")
		case points == 0:
			v.add(-2, "")
		}
	}
	if a.region != "" && a.region == b.region {
		v.add(regionPoints, "region")
	}
	if a.sex != 0 && b.sex != 0 && a.sex != b.sex {
		v.add(otherSexPoints, "")
		if !nik {
			v.atMost = Weak
		}
	}
	if same && v.points >= before {
		v.points = max(v.points, weakPoints) // the same name is worth a look, however many bear it
	}
	return v
}

// born weighs the dates of birth by how exactly they are known.
func (v *verdict) born(a, b subject) {
	const year = 366
	if a.first == unknownDay || b.first == unknownDay {
		return
	}
	apart := max(a.first-b.last, b.first-a.last)
	exact := a.first == a.last && b.first == b.last
	switch {
	case exact && apart == 0:
		v.add(3, "born")
	case apart <= 0 && a.last-a.first <= year && b.last-b.first <= year:
		v.add(1.5, "year")
	case apart <= year && !exact || apart <= 0:
		v.add(0.7, "year")
	case yearOf(a.first) == yearOf(b.first):
		v.add(1, "year") // day and month are often made up
	case exact && oneDigit(a.first, b.first): // the commonest typing error
		v.digit, v.reasons = true, append(v.reasons, "digit")
	case apart > 5*year:
		v.add(-3, "")
	case apart > 2*year:
		v.add(-1, "")
	}
}

// oneDigit reports whether two days, as they are typed, differ in one digit.
func oneDigit(a, b int32) bool {
	typed := func(days int32) int {
		year, month, day := time.Unix(int64(days)*86400, 0).UTC().Date()
		return year*10_000 + int(month)*100 + day
	}
	others := 0
	for p, q := typed(a), typed(b); p != q; p, q = p/10, q/10 {
		if p%10 != q%10 {
			others++
		}
	}
	return others == 1
}

func yearOf(day int32) int { return time.Unix(int64(day)*86400, 0).UTC().Year() }
