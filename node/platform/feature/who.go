package feature

import (
	"errors"
	"slices"
	"strings"
	"unicode"

	"serasi/node/domain"
)

// Who is what something says of whom it is about. All of it may be missing.
type Who struct {
	Cases     []domain.CaseID
	Links     []string // other ids, or texts in which one may stand
	Numbers   []string // of cases, as somebody typed them
	NIKs      []string
	Names     []string // whole names and aliases
	Born      []string
	Resembles []domain.CaseID // whose names the search took for the same
	Text      string          // words without fields, in which a name or a NIK may stand

	// IsNameWord is set only for a person whose cases were erased before a repair of the database, when Names and NIKs may be
	// incomplete. It reports whether a word in lower case is her NIK or part of one of her names.
	IsNameWord func(word string) bool

	handles []string // those of Links that are handles of cases
}

// Likeness is how sure it is that two things are about one person.
type Likeness int

// Namesake means that only the name is known to be the same.
const (
	Other Likeness = iota
	Namesake
	Same
)

// WhoIs is what some claims say.
func WhoIs(claims ...domain.IdentityDetail) (w Who) {
	for _, c := range claims {
		switch {
		case c.Value == "" || c.Value == domain.NotYet:
		case c.Kind == domain.DetailNIK:
			w.NIKs = append(w.NIKs, c.Value)
		case c.Kind == domain.DetailName || c.Kind == domain.DetailAlias:
			w.Names = append(w.Names, c.Value)
		case c.Kind == domain.DetailBorn:
			w.Born = append(w.Born, c.Value)
		}
	}
	return w
}

// personOf is who the cases are about, which are all of one person. Some may be gone already.
func personOf(tx domain.Tx, cases []domain.CaseID) (w Who, err error) {
	var claims []domain.IdentityDetail
	var links, numbers, handles []string
	for _, id := range cases {
		rows, err1 := domain.CasesTable.Rows(tx, id)
		people, err2 := domain.PersonsTable.Rows(tx, id)
		err = errors.Join(err, err1, err2)
		links = append(links, string(id))
		for _, c := range rows {
			links, numbers = append(links, c.Handle), append(numbers, c.Number)
			handles = append(handles, c.Handle)
		}
		for _, p := range people {
			claims = append(claims, p.Claims...)
		}
	}
	w = WhoIs(claims...)
	w.Cases, w.Links, w.Numbers, w.handles = cases, links, numbers, handles
	return w, err
}

// Is is the one rule for "the same person". A case, a link, a number or a NIK in common settles
// it. A name in common does not, and counts only if neither birth nor NIK tells the two apart.
func (w Who) Is(row Who) Likeness {
	niks, theirs, text := folded(w.NIKs, wholeNIK), folded(row.NIKs, wholeNIK), " "+plain(row.Text)+" "
	names := folded(w.Names, plain)
	inText := func(s string) bool { return strings.Contains(text, " "+s+" ") }
	linked := func(link string) bool {
		return link != "" && slices.ContainsFunc(row.Links, func(s string) bool { return strings.Contains(s, link) })
	}
	switch {
	case share(w.Cases, row.Cases), slices.ContainsFunc(w.Links, linked), share(folded(w.Numbers, plain), folded(row.Numbers, plain)),
		share(niks, theirs), slices.ContainsFunc(niks, inText):
		return Same
	case !share(names, folded(row.Names, plain)) && !share(w.Cases, row.Resembles) && !slices.ContainsFunc(names, inText):
		return Other
	case len(w.Born) > 0 && len(row.Born) > 0: // then a NIK that differs may be mistyped
		if !slices.ContainsFunc(w.Born, row.mayBeBorn) {
			return Other
		}
	case len(niks) > 0 && len(theirs) > 0:
		return Other
	}
	return Namesake
}

// SameName is the part of Is for people of whom only a name is known, such as a guardian.
func SameName(a, b string) bool { return plain(a) != "" && plain(a) == plain(b) }

// mayBeBorn allows for a birth that is less exact, or only a span of years.
func (w Who) mayBeBorn(born string) bool {
	return slices.ContainsFunc(w.Born, func(b string) bool {
		from, to, span := strings.Cut(b, "..")
		first, last, ours := strings.Cut(born, "..")
		if !span && !ours {
			return strings.HasPrefix(b, born) || strings.HasPrefix(born, b)
		}
		return from <= max(first, last)+"~" && first <= max(from, to)+"~" // "~" sorts behind each day of a year
	})
}

func share[T comparable](a, b []T) bool {
	var none T
	return slices.ContainsFunc(a, func(one T) bool { return one != none && slices.Contains(b, one) })
}

// folded leaves out what fold makes nothing of.
func folded(list []string, fold func(string) string) (out []string) {
	for _, s := range list {
		if s = fold(s); s != "" {
			out = append(out, s)
		}
	}
	return out
}

// plain is the words of s, whatever their letter case and whatever stands between them.
func plain(s string) string {
	return strings.Join(strings.FieldsFunc(strings.ToLower(s), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) }), " ")
}

func wholeNIK(s string) string {
	nik, err := domain.ParseNIK(s)
	if err != nil {
		return ""
	}
	return string(nik)
}
