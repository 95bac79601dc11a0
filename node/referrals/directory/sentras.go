package directory

import (
	"slices"
	"strings"
	"unicode"

	"serasi/node/domain"
	"serasi/node/domain/refdata"
)

// A Sentra is a unit as it is called since 2022.
type Sentra struct {
	No        int
	Name      string
	Form      string // sentra or sentra terpadu
	Location  string
	Region    string           // Kemendagri code; of the province only where no more is sure
	Zone      string           // WIB, WITA or WIT
	Certainty string           // official, practice or assumed
	Code      domain.BalaiCode // that earlier releases took to mean this unit; see legacySentra
}

// A Unit is a technical unit of the ministry as it was called in 2020, with
// what became of it.
type Unit struct {
	No         int
	Name       string
	Short      string
	Location   string
	Region     string
	Zone       string
	Group      string // whom it was made for; a hint for referrals, never a rule
	Change     string // continues, renamed or merged
	Sentra     int    // No of the Sentra it became, 0 if that is not known
	SentraName string
	Code       domain.BalaiCode
}

// Sentras returns the 31 units of 2022.
func Sentras() []Sentra { return slices.Clone(sentras()) }

// sentraNumbered returns the zero Sentra for a number that is not listed.
func sentraNumbered(no int) Sentra {
	s, _ := domain.First(sentras(), func(s Sentra) bool { return s.No == no })
	return s
}

// sentraNamed returns the zero Sentra for a name that is not listed.
func sentraNamed(name string) Sentra {
	key := nameKey(name)
	if key == "" {
		return Sentra{}
	}
	s, _ := domain.First(sentras(), func(s Sentra) bool { return nameKey(s.Name) == key })
	return s
}

// nameKey is equal for the ways to write one name: Sentra Terpadu "Kartini", or kartini.
func nameKey(name string) string {
	words := strings.FieldsFunc(strings.ToLower(name), func(r rune) bool { return !unicode.IsLetter(r) && !unicode.IsDigit(r) })
	words = slices.DeleteFunc(words, func(word string) bool { return word == "sentra" || word == "terpadu" })
	return strings.Join(words, "")
}

// Units returns the forty units of 2020 that can be named.
func Units() []Unit { return slices.Clone(units()) }

// LastUnitDay is the last day on which the units had their names of 2020, before
// they became Sentra (Permensos 3/2022).
const LastUnitDay = "2022-02-28"

// unitsOf returns the units of 2020 that the Sentra with a number comes from: the one it
// continues and those that were merged into it. unitsOf(0) are those whose successor is not
// known.
func unitsOf(sentra int) (out []Unit) {
	for _, u := range units() {
		if u.Sentra == sentra {
			out = append(out, u)
		}
	}
	return out
}

// Merged reports whether u was a unit of its own, and not only an earlier name.
func (u Unit) Merged() bool { return u.Change == "merged" }

var (
	sentras = refdata.Of("sentra_2022", func(r refdata.Row) Sentra {
		return Sentra{
			No: r.Number("no", 0), Name: r["name"], Form: r["form"], Location: r["location"], Region: r["region_code"],
			Zone: r["zone"], Certainty: r["certainty"], Code: domain.BalaiCode(r["node_code"]),
		}
	})
	units = refdata.Of("units_2020", func(r refdata.Row) Unit {
		return Unit{
			No: r.Number("no", 0), Name: r["name_2020"], Short: r["abbreviation"], Location: r["location"],
			Region: r["region_code"], Zone: r["zone"], Group: r["target_group_2020"], Change: r["change_2022"],
			Sentra: r.Number("sentra_no", 0), SentraName: r["sentra_2022"], Code: domain.BalaiCode(r["node_code"]),
		}
	})
)
