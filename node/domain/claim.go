package domain

import (
	"strings"
	"unicode"

	"serasi/node/domain/input/spelling"
)

var claimKinds = []ClaimKind{
	ClaimName, ClaimAlias, ClaimNIK, ClaimKK, ClaimBorn, ClaimBirthplace, ClaimSex, ClaimMother, ClaimAddress, ClaimDomicile,
	ClaimRegion, ClaimPhone, ClaimBPJS, ClaimLanguage, ClaimMarks, ClaimFound,
}

var standings = []Standing{Verified, Documented, Stated, Estimated, Recording, NotKnown}

// Check returns what is wrong with c. What is merely doubtful (a NIK that does
// not fit the birth date, a number that is too short) is no fault: people come
// with what they have.
func (c Claim) Check() []Fault {
	var f Checker
	oneCodeOf(&f, "kind", c.Kind, claimKinds...)
	oneCodeOf(&f, "standing", c.Standing, standings...)
	f.Text("source", c.Source, MaxValue)
	f.Text("village", c.Village, MaxValue)
	if c.Village != "" && !c.isAddress() {
		f.Addf("village", "goes only with an address or a domicile")
	}
	f.ID("by", string(c.By))
	if c.Balai != "" && !IsBalai(c.Balai) {
		f.Addf("balai", "is not the code of a balai")
	}
	if c.Value == "" && c.Standing == NotKnown || c.Value == NotYet {
		return f
	}
	f.Need("value", c.Value, MaxValue)
	f.claimValue(c)
	return f
}

func (f *Checker) claimValue(c Claim) {
	switch c.Kind {
	case ClaimNIK, ClaimKK:
		f.digits(c.Value, 16)
	case ClaimBPJS:
		f.digits(c.Value, 13)
	case ClaimBorn:
		if _, err := ParseBorn(c.Value); err != nil {
			_, words := Explain(err)
			f.Addf("value", "%s", words)
		}
	case ClaimSex:
		f.OneOf("value", c.Value, "L", "P", NotYet)
	case ClaimRegion:
		f.Region("value", c.Value)
	case ClaimPhone:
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

// CheckClaims returns what is wrong with a list of claims; the names of the
// fields begin with field.
func CheckClaims(field string, claims []Claim) []Fault {
	var f Checker
	if len(claims) > MaxClaims {
		f.Addf(field, "has %d claims; at most %d are possible", len(claims), MaxClaims)
		return f
	}
	for i, c := range claims {
		f.Within(Indexed(field, i), c.Check())
	}
	return f
}
