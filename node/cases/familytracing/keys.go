package familytracing

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"serasi/node/cases/search"
	"serasi/node/domain"
)

// The kinds of key. They are hashed with each key and stored: never rename one.
const (
	ByNIK    = "nik"
	ByKK     = "kk"
	ByYear   = "year"   // a name and a year of birth
	ByMother = "mother" // a name and that of the mother
)

const (
	maxValues = 3 // of one kind of claim that are listed, the newest first
	maxYears  = 6 // of an estimated birth; a wider one says too little
)

// Keys are what a question asks for. What is not known is empty.
type Keys struct {
	NIK    string `json:"nik,omitempty"`
	KK     string `json:"kk,omitempty"`
	Name   string `json:"name,omitempty"`
	Year   string `json:"year,omitempty" doc:"Of birth"`
	Mother string `json:"mother,omitempty" doc:"Her name"`
}

// A key is the text that both balai make of the same facts. Its first word is its kind.
type key string

func (k key) kind() string {
	kind, _, _ := strings.Cut(string(k), " ")
	return kind
}

// keyOf is empty unless all parts are known.
func keyOf(kind string, parts ...string) key {
	if slices.Contains(parts, "") {
		return ""
	}
	return key(kind + " " + strings.Join(parts, " "))
}

// fold has no blanks, because Nur Hayati is Nurhayati.
func fold(name string) string { return strings.Join(search.Fold(name), "") }

func wholeNIK(text string) string {
	nik, _ := domain.ParseNIK(text) // a part of one is no key
	return string(nik)
}

func wholeKK(text string) string {
	digits := strings.NewReplacer(" ", "", ".", "", "-", "").Replace(text)
	if len(digits) != 16 || !domain.IsDigits(digits) || strings.Trim(digits, digits[:1]) == "" {
		return ""
	}
	return digits
}

// all has one key of each kind, which may be empty.
func (k Keys) all() []key {
	name := fold(k.Name)
	return []key{keyOf(ByNIK, k.NIK), keyOf(ByKK, k.KK), keyOf(ByYear, name, k.Year), keyOf(ByMother, name, fold(k.Mother))}
}

// Kinds are those of the keys that k is enough for.
func (k Keys) Kinds() (kinds []string) {
	for _, one := range k.all() {
		if one != "" {
			kinds = append(kinds, one.kind())
		}
	}
	return kinds
}

// inputs fills the place of an unknown key with a text that nobody can guess.
func (k Keys) inputs(seed []byte) (inputs [][]byte) {
	for i, one := range k.all() {
		if one == "" {
			one = key(fmt.Sprintf("none %d %x", i, seed))
		}
		inputs = append(inputs, []byte(one))
	}
	return inputs
}

// keysOf is what a case says now. Of a span of years it takes the middle.
func keysOf(p domain.Person) Keys {
	k := Keys{NIK: wholeNIK(p.Value(domain.DetailNIK)), KK: wholeKK(p.Value(domain.DetailKK)), Mother: p.Value(domain.DetailMother)}
	k.Name, _ = domain.First([]string{p.Value(domain.DetailName), p.Value(domain.DetailAlias)}, func(name string) bool {
		return fold(name) != ""
	})
	if born, known := p.Born(); known {
		k.Year = strconv.Itoa((born.First.Year() + born.Last.Year()) / 2)
	}
	return k
}

// listedKeys are all keys under which a person is found: also by an alias, and by what they said earlier.
func listedKeys(p domain.Person) (keys []key) {
	values := func(form func(string) string, kinds ...domain.DetailKind) (list []string) {
		for _, c := range slices.Backward(p.Claims) {
			if !slices.Contains(kinds, c.Kind) || c.Value == domain.NotYet || len(list) == maxValues*len(kinds) {
				continue
			}
			if v := form(c.Value); v != "" && !slices.Contains(list, v) {
				list = append(list, v)
			}
		}
		return list
	}
	for _, nik := range values(wholeNIK, domain.DetailNIK) {
		keys = append(keys, keyOf(ByNIK, nik))
	}
	for _, kk := range values(wholeKK, domain.DetailKK) {
		keys = append(keys, keyOf(ByKK, kk))
	}
	born, known := p.Born()
	for _, name := range values(fold, domain.DetailName, domain.DetailAlias) {
		for year := born.First.Year(); known && year <= born.Last.Year() && born.Last.Year()-born.First.Year() < maxYears; year++ {
			keys = append(keys, keyOf(ByYear, name, strconv.Itoa(year)))
		}
		for _, mother := range values(fold, domain.DetailMother) {
			keys = append(keys, keyOf(ByMother, name, mother))
		}
	}
	return keys
}
