// Package rowmatch has the rule that says whose a row of an imported register is.
//
// A row is of a case if the register's number or the NIK is the same and the names agree, or if the name and an exact
// birth date are the same. Any other row finds the case of an earlier row with the same name and facts, one to one.
// A name alone and conflicting numbers decide nothing, because words in the file of a namesake would be a leak.
package rowmatch

import (
	"crypto/sha256"
	"encoding/hex"
	"regexp"
	"slices"
	"strings"
	"sync"
	"time"

	"serasi/node/cases/search"
	"serasi/node/domain"
)

// A Digest stands for a value without its letter case, spacing and punctuation. It is empty for no value.
type Digest string

var lettersOrDigits = regexp.MustCompile(`\pL+|\pN+`)

// DigestOf ignores leading zeros, which spreadsheets drop.
func DigestOf(values ...string) Digest {
	var folded []byte
	for _, value := range values {
		for _, part := range lettersOrDigits.FindAllString(strings.ToLower(value), -1) {
			if domain.IsDigits(part) {
				part = " " + strings.TrimLeft(part, "0") + " "
			}
			folded = append(folded, part...)
		}
		folded = append(folded, 0)
	}
	if len(folded) == len(values) {
		return ""
	}
	sum := sha256.Sum256(folded)
	return Digest(hex.EncodeToString(sum[:10]))
}

// An Identity is what tells the person of a row from others. It is stored under the key of the row's case.
type Identity struct {
	Name   Digest `json:"name,omitempty"`
	Number Digest `json:"number,omitempty"` // in the register
	NIK    Digest `json:"nik,omitempty"`
	Born   Digest `json:"born,omitempty"` // only an exact day
	Sex    string `json:"sex,omitempty"`
	Years  [2]int `json:"years,omitzero"` // the first and the last possible year of birth

	Facts Digest `json:"facts,omitempty"` // the day of intake and lastingClaims
	Label Digest `json:"label,omitempty"` // what stands in place of a name, such as "Mr. X 3"
	Cells Digest `json:"cells,omitempty"` // the whole row

	// WhileOrdinary says of a stored row that its case was not confidential when it was imported. Release 1.1 did not set it.
	WhileOrdinary bool `json:"whileOrdinary,omitempty"`
}

// Repeats reports whether id is the row earlier once more. Cells that identify nobody, such as a remark, may have changed.
// A row with nothing but a name must be the same in every cell.
func (id Identity) Repeats(earlier Identity) bool {
	if id.Cells != "" && id.Cells == earlier.Cells {
		return true
	}
	hasMoreThanName := id.HasIdentifier() || !id.isNameAlone()
	return hasMoreThanName && id.Number == earlier.Number && id.DescribesSame(earlier)
}

// DescribesSame reports whether two rows say the same of a person, with no detail added or left out.
func (id Identity) DescribesSame(other Identity) bool {
	return id.NIK == other.NIK && id.Born == other.Born && id.hasSameFacts(other)
}

// lastingClaims are those that a register does not change from month to month.
var lastingClaims = []domain.DetailKind{
	domain.DetailAlias, domain.DetailAddress, domain.DetailFound, domain.DetailMother, domain.DetailBirthplace, domain.DetailMarks,
}

// IdentityOf leaves out what only the row itself can say: Number, Label and Cells.
func IdentityOf(p domain.Person, stay Stay) Identity {
	const nikDigits = 16
	id := Identity{Name: DigestOf(p.Value(domain.DetailName)), Sex: p.Value(domain.DetailSex)}
	if nik := p.Value(domain.DetailNIK); len(nik) == nikDigits && domain.IsDigits(nik) {
		id.NIK = DigestOf(nik)
	}
	if born, _ := p.Current(domain.DetailBorn); born.Standing != domain.Estimated && domain.Day(born.Value).Valid() {
		id.Born = DigestOf(born.Value)
	}
	if born, isKnown := p.Born(); isKnown {
		id.Years = [2]int{born.First.Year(), born.Last.Year()}
	}
	facts := []string{""}
	if stay.From != stay.Until { // else the day of leaving stands in for it
		facts[0] = string(stay.From)
	}
	for _, kind := range lastingClaims {
		facts = append(facts, p.Value(kind))
	}
	id.Facts = DigestOf(facts...)
	return id
}

// HasIdentifier reports whether a case can be found without the facts.
func (id Identity) HasIdentifier() bool {
	return id.Number+id.NIK != "" || id.nameAndBirth() != ""
}

func (id Identity) nameAndBirth() Digest {
	if id.Name == "" || id.Born == "" {
		return ""
	}
	return id.Name + id.Born
}

func (id Identity) isNameAlone() bool { return id.Facts == "" && id.Years[0] == 0 }

func differ[T ~string](a, b T) bool { return a != "" && b != "" && a != b }

// yearsApart is 0 if the two may be born in the same year, or if nobody knows.
func (id Identity) yearsApart(other Identity) int {
	if id.Years[0] == 0 || other.Years[0] == 0 {
		return 0
	}
	return max(0, id.Years[0]-other.Years[1], other.Years[0]-id.Years[1])
}

// ageTolerance is by how many years two estimates of one person's age may differ.
const ageTolerance = 5

func (id Identity) contradicts(other Identity) bool {
	return differ(id.Sex, other.Sex) || id.yearsApart(other) > ageTolerance
}

func (id Identity) hasSameFacts(other Identity) bool {
	isAlike := id.Name == other.Name && id.Sex == other.Sex && id.Facts == other.Facts
	differs := differ(id.Label, other.Label) || differ(id.Born, other.Born) || id.yearsApart(other) > 0
	return isAlike && !differs && id.isNameAlone() == other.isNameAlone()
}

// spellings has no entries, so that a comparison does not depend on who else is registered.
var spellings = sync.OnceValue(search.New)

// isSpellingOf holds for "Soetedjo" and "Sutejo", and not for siblings who share a word.
func isSpellingOf(name string, names []string) bool {
	day := time.Date(2000, 2, 2, 0, 0, 0, 0, time.UTC) // with equal births, only the names decide
	born := domain.Born{First: day, Last: day}
	band, reasons := spellings().Score(search.Candidate{Names: []string{name}, Born: born}, search.Candidate{Names: names, Born: born})
	return band == search.Strong && slices.Contains(reasons, "name")
}

// A Stay is the time of a row or a case. From is empty if it is not known, and Until while it lasts.
type Stay struct {
	From, Until domain.Day
	Died        bool
}

func (s Stay) precedes(next Stay) bool {
	hasLeft := s.Until != "" && !s.Died
	return hasLeft && s.Until < next.From
}

func (s Stay) isApartFrom(other Stay) bool { return s.precedes(other) || other.precedes(s) }
