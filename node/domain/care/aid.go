package care

import (
	"cmp"
	"slices"
	"strings"
	"time"
	"unicode"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// IsAid reports whether s hands over goods or money.
func (s Service) IsAid() bool { return s.Item != "" || s.Value != 0 }

// AidItem names what s hands over. It is empty if s is no aid.
func (s Service) AidItem() string {
	if !s.IsAid() {
		return ""
	}
	return cmp.Or(s.Item, s.Activity)
}

// AidFacts are what an audit asks about aid. Item and Unit are free text, and can name a person.
type AidFacts struct {
	Day       domain.Day `json:"day"`
	Component string     `json:"component"`
	Item      string     `json:"item,omitempty" doc:"Only for readers of the case, and not of an entry that was entered in error"`
	Amount    int        `json:"amount,omitempty"`
	Unit      string     `json:"unit,omitempty" doc:"Given like item"`
	Value     int64      `json:"value" doc:"In whole rupiah"`
}

// AidFacts returns the facts of s.
func (s Service) AidFacts() AidFacts {
	return AidFacts{Day: s.Day, Component: s.Component, Item: s.AidItem(), Amount: s.Amount, Unit: s.Unit, Value: s.Value}
}

// An AidVersion is aid as one person wrote it down.
type AidVersion struct {
	AidFacts
	By domain.UserID `json:"by,omitempty"`
	At time.Time     `json:"at"`
}

// AidChangeKind says what happened to aid. It is stored.
type AidChangeKind string

// The kinds of change.
const (
	AidEdited    AidChangeKind = "edited"
	AidAnnotated AidChangeKind = "annotated" // a colleague changed none of its facts; the row keeps their author
	AidAdded     AidChangeKind = "added"     // after its report was signed
	AidRetracted AidChangeKind = "retracted" // entered in error
	AidVoided    AidChangeKind = "voided"    // the registration of its case was taken back
	AidRestored  AidChangeKind = "restored"  // one of these two was undone
)

// An AidChange is one change of aid that this balai gave.
type AidChange struct {
	ID      string        `json:"id"`
	Service ID            `json:"service"`
	Kind    AidChangeKind `json:"kind"`
	By      domain.UserID `json:"by,omitempty"`
	At      time.Time     `json:"at"`
	Before  AidVersion    `json:"before,omitzero"` // zero: it did not count
	After   AidVersion    `json:"after,omitzero"`  // zero: it counts no more
	Why     string        `json:"why,omitempty"`

	Retraction string `json:"retraction,omitempty"`
	Reason     string `json:"reason,omitempty"` // the code of that retraction
}

var AidChangesTable = stored.Table[AidChange]{Name: table.AidChanges}

// WithoutText returns c without anything that somebody typed.
func (c AidChange) WithoutText() AidChange {
	c.Before.Item, c.Before.Unit = "", ""
	c.After.Item, c.After.Unit = "", ""
	c.Why = ""
	return c
}

// ReceivedAid is something that a person has got.
type ReceivedAid struct {
	Entry  ID               `json:"entry" doc:"The id of the service, or of the device that was handed over"`
	Number string           `json:"number" doc:"Of the case that has the entry"`
	Balai  domain.BalaiCode `json:"balai"`
	Day    domain.Day       `json:"day"`
	Item   string           `json:"item"`
	Value  int64            `json:"value,omitempty"`
}

// Aid is routine if the person got it on routineTimes days within routineDays, as with a monthly food parcel.
const (
	routineTimes = 2
	routineDays  = 100
)

// IsUnexpectedRepeat reports whether somebody should confirm aid on a day, given when the person got the same item.
func IsUnexpectedRepeat(earlier []ReceivedAid, day domain.Day) bool {
	recent := map[domain.Day]bool{}
	for _, aid := range earlier {
		if aid.Day >= day.Plus(-routineDays) {
			recent[aid.Day] = true
		}
	}
	return recent[day] || len(earlier) > 0 && len(recent) < routineTimes
}

// SameItem reports whether two typed names mean the same thing. It ignores case, punctuation, quantities, the
// order of words, the spelling before 1972, words that only one name adds, and one wrong letter in a longer name.
func SameItem(a, b string) bool {
	x, y := itemWords(a), itemWords(b)
	if len(x) == 0 || len(y) == 0 {
		return strings.TrimSpace(a) != "" && strings.EqualFold(strings.TrimSpace(a), strings.TrimSpace(b))
	}
	return hasAllWords(x, y) || hasAllWords(y, x)
}

var (
	oldSpelling = strings.NewReplacer("oe", "u", "dj", "j", "tj", "c")
	itemFillers = strings.Fields("bantuan pemberian paket unit buah set pcs kg gram liter dan untuk")
)

func itemWords(name string) []string {
	words := strings.FieldsFunc(oldSpelling.Replace(strings.ToLower(name)), func(r rune) bool { return !unicode.IsLetter(r) })
	return slices.DeleteFunc(words, func(word string) bool { return slices.Contains(itemFillers, word) })
}

// hasAllWords also finds the wanted words if they are split differently, as in "kaca mata" and "kacamata".
func hasAllWords(words, wanted []string) bool {
	if !slices.ContainsFunc(wanted, func(word string) bool { return !slices.Contains(words, word) }) {
		return true
	}
	whole := strings.Join(wanted, "")
	for first := range words {
		joined := ""
		for _, word := range words[first:] {
			joined += word
			if differsByATypo(joined, whole) {
				return true
			}
			if len(joined) > len(whole) {
				break
			}
		}
	}
	return false
}

// differsByATypo allows one letter that is wrong, missing, or swapped with the next. Short words must be equal: "kasur" is no "kapur".
func differsByATypo(a, b string) bool {
	const shortest = 6
	if len(a) < len(b) {
		a, b = b, a
	}
	if a == b || len(a) < shortest {
		return a == b
	}
	for b != "" && a[0] == b[0] {
		a, b = a[1:], b[1:]
	}
	if len(a) != len(b) {
		return a[1:] == b
	}
	return a[1:] == b[1:] || a[0] == b[1] && a[1] == b[0] && a[2:] == b[2:]
}
