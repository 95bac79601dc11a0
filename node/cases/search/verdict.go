package search

import "time"

// A verdict is the sum of all evidence.
type verdict struct {
	points  float32
	name    float32 // those of them that the name gave
	band    Band
	reasons reasons
}

// reasons is a set of what speaks for one person, in the order of reasonCodes.
type reasons uint8

const (
	forNIK reasons = 1 << iota
	forName
	forBorn
	forYear
	forDigit // the births differ in one digit: that makes a hint of a name, and never more
	forMother
	forRegion
)

var reasonCodes = [...]string{"nik", "name", "born", "year", "digit", "mother", "region"}

func (r reasons) codes() (codes []string) {
	for i, code := range reasonCodes {
		if r&(1<<i) != 0 {
			codes = append(codes, code)
		}
	}
	return codes
}

const (
	strongPoints = 6
	weakPoints   = 3
	hintPoints   = 1.5 // of two names, if the births differ in one digit

	nikPoints         = 10 // a double, or a typing error: either way somebody must look
	motherPoints      = 3
	otherMotherPoints = -2
	regionPoints      = 0.5
	otherSexPoints    = -3
)

// evidence is how two people compare, before it is weighed. More points for a name never give a
// lower band; the sieve relies on that.
type evidence struct {
	name       float32 // points of the two most similar names
	sameName   bool
	mothers    bool    // both name one
	mother     float32 // points of their names
	born       float32
	bornReason reasons
	sameNIK    bool
	sameRegion bool
	otherSex   bool
}

// circumstances returns the evidence that needs no names.
func (a *subject) circumstances(born birth, sex byte, region string) evidence {
	e := evidence{sameRegion: region != "" && region == a.region, otherSex: sex != 0 && a.sex != 0 && sex != a.sex}
	e.born, e.bornReason = a.born.compare(born)
	return e
}

// judge weighs two subjects. Of several names the most similar two count.
func judge(a, b *subject, sameNIK bool) verdict {
	e := a.circumstances(b.born, b.sex, b.region)
	e.sameNIK = sameNIK
	for _, p := range a.names {
		for _, q := range b.names {
			points, same := compareNames(p, q)
			e.name, e.sameName = max(e.name, points), e.sameName || same
		}
	}
	if e.mothers = len(a.mother) > 0 && len(b.mother) > 0; e.mothers {
		e.mother, _ = compareNames(a.mother[0], b.mother[0])
	}
	return e.verdict()
}

// verdict weighs e. Without a name in common, or a NIK, nothing else says that two are one.
func (e *evidence) verdict() verdict {
	if e.name == 0 && !e.sameNIK {
		return verdict{}
	}
	v := verdict{points: e.born, name: e.name, reasons: e.bornReason}
	v.count(e.mothers && e.mother >= 2, motherPoints, forMother)
	v.count(e.mothers && e.mother == 0, otherMotherPoints, 0)
	v.count(e.sameRegion, regionPoints, forRegion)
	v.count(e.otherSex, otherSexPoints, 0)
	unopposed := v.points >= 0
	v.count(e.name > 0, e.name, forName)
	v.count(e.sameNIK, nikPoints, forNIK)
	if e.sameName && unopposed && v.points < weakPoints {
		v.points = weakPoints // the same name is worth a look, however many bear it
	}
	twins := e.name <= otherName && !e.sameName // they share all but the name
	switch {
	case v.points >= strongPoints && (e.sameNIK || !twins && !e.otherSex):
		v.band = Strong
	case v.points >= weakPoints, e.bornReason == forDigit && v.points >= hintPoints:
		v.band = Weak
	}
	return v
}

// acceptedWith reports whether e would make a double of two people with these births.
func (e *evidence) acceptedWith(a, b birth) bool {
	e.born, e.bornReason = a.compare(b)
	return e.verdict().band != No
}

func (v *verdict) count(applies bool, points float32, why reasons) {
	if applies {
		v.points, v.reasons = v.points+points, v.reasons|why
	}
}

// A birth is the first and the last day on which somebody may be born, as days since 1970. Both are
// unknownDay if nobody knows.
type birth struct{ first, last int32 }

const (
	longYear = 366
	farApart = 5 * longYear
)

// apart returns the days between two known births, 0 or less if they may be the same.
func (a birth) apart(b birth) int32 { return max(a.first-b.last, b.first-a.last) }

// compare weighs two births by how exactly they are known.
func (a birth) compare(b birth) (points float32, why reasons) {
	if a.first == unknownDay || b.first == unknownDay {
		return 0, 0
	}
	apart, exact := a.apart(b), a.first == a.last && b.first == b.last
	switch {
	case exact && apart == 0:
		return 3, forBorn
	case apart <= 0 && a.last-a.first <= longYear && b.last-b.first <= longYear:
		return 1.5, forYear
	case apart <= longYear && !exact:
		return 0.7, forYear
	case apart <= longYear && typedDay(a.first)/10_000 == typedDay(b.first)/10_000:
		return 1, forYear // day and month are often made up
	case a.oneDigitOfYear(b):
		return 0, forDigit
	case apart > farApart:
		return -3, 0
	case apart > 2*longYear:
		return -1, 0
	}
	return 0, 0
}

// oneDigitOfYear reports whether two exact days of different years differ in one digit as they are
// typed, or by two neighbours that changed places: the commonest typing errors.
func (a birth) oneDigitOfYear(b birth) bool {
	if a.first == a.last && b.first == b.last {
		return oneDigitApart(a.first, b.first)
	}
	return a.yearSwappedWith(b)
}

// yearSwappedWith is for births of which one is known by its year only. One wrong digit says nothing
// then, because a fifth of all years are that near.
func (a birth) yearSwappedWith(b birth) bool {
	const nineYears, slack = 3287, 2 * longYear // swapping two digits moves a number by a multiple of nine
	if apart := a.apart(b) + slack; a.last-a.first > longYear || b.last-b.first > longYear || apart < nineYears || apart%nineYears > slack+longYear {
		return false
	}
	p, q := typedDay(a.first)/10_000, typedDay(b.first)/10_000
	return p/100 == q/100 && p%10 == q/10%10 && q%10 == p/10%10
}

func oneDigitApart(a, b int32) bool {
	const cycle, slack = 146_097, 3 * 400 // days of 400 years; leap days move an anniversary by less than 3 days
	if (int64(max(a-b, b-a))*400+slack)%cycle > 2*slack {
		return false // not whole years apart, which saves asking the calendar
	}
	p, q := typedDay(a), typedDay(b)
	if p == q {
		return false
	}
	for p%10 == q%10 {
		p, q = p/10, q/10
	}
	swapped := p/100 == q/100 && p%10 == q/10%10 && q%10 == p/10%10
	return p/10 == q/10 || swapped
}

// typedDay returns a day as the number yyyymmdd.
func typedDay(days int32) int {
	year, month, day := time.Unix(int64(days)*86400, 0).UTC().Date()
	return year*10_000 + int(month)*100 + day
}
