package domain

import (
	"strings"
	"unicode"

	"serasi/node/domain/input/spelling"
)

var detailKinds = []DetailKind{
	DetailName, DetailAlias, DetailNIK, DetailKK, DetailBorn, DetailBirthplace, DetailSex, DetailMother, DetailAddress, DetailDomicile,
	DetailRegion, DetailPhone, DetailBPJS, DetailLanguage, DetailMarks, DetailFound,
}

var standings = []Standing{Verified, Documented, Stated, Estimated, Recording, NotKnown}

// Check returns what is wrong with d. What is merely doubtful (a NIK that does
// not fit the birth date, a number that is too short) is no fault: people come
// with what they have.
func (d IdentityDetail) Check() []FieldError {
	var f Checker
	oneCodeOf(&f, "kind", d.Kind, detailKinds...)
	oneCodeOf(&f, "standing", d.Standing, standings...)
	f.Text("source", d.Source, MaxValue)
	f.Text("village", d.Village, MaxValue)
	if d.Village != "" && !d.isAddress() {
		f.Addf("village", "goes only with an address or a domicile")
	}
	f.ID("by", string(d.By))
	if d.Balai != "" && !IsBalai(d.Balai) {
		f.Addf("balai", "is not the code of a balai")
	}
	if d.Value == "" && d.Standing == NotKnown || d.Value == NotYet {
		return f
	}
	f.Need("value", d.Value, MaxValue)
	f.claimValue(d)
	return f
}

func (f *Checker) claimValue(c IdentityDetail) {
	switch c.Kind {
	case DetailNIK, DetailKK:
		f.digits(c.Value, 16)
	case DetailBPJS:
		f.digits(c.Value, 13)
	case DetailBorn:
		if _, err := ParseBorn(c.Value); err != nil {
			_, words := Explain(err)
			f.Addf("value", "%s", words)
		}
	case DetailSex:
		f.OneOf("value", c.Value, "L", "P", NotYet)
	case DetailRegion:
		f.Region("value", c.Value)
	case DetailPhone:
		if !spelling.IsPhone(c.Value) {
			f.Addf("value", "is not a phone number")
		}
	}
}

// digits checks a number that people write with spaces, dots or dashes and may
// know only in part.
func (f *Checker) digits(s string, limit int) {
	n := 0
	for _, r := range s {
		switch {
		case unicode.IsDigit(r) && r <= '9':
			n++
		case !strings.ContainsRune(" .-", r):
			f.Addf("value", "may hold digits only")
			return
		}
	}
	if n == 0 || n > limit {
		f.Addf("value", "must have 1 to %d digits", limit)
	}
}

// CheckIdentityDetails returns what is wrong with a list of claims; the names of the
// fields begin with field.
func CheckIdentityDetails(field string, claims []IdentityDetail) []FieldError {
	var f Checker
	if len(claims) > MaxIdentityDetails {
		f.Addf(field, "has %d claims; at most %d are possible", len(claims), MaxIdentityDetails)
		return f
	}
	for i, c := range claims {
		f.Within(IndexedFieldName(field, i), c.Check())
	}
	return f
}
