package domain

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"
	"unicode"
)

// A Page is one page of a list. Next is the cursor of the next one, or "".
type Page[T any] struct {
	Items   []T    `json:"items"`
	Next    string `json:"next,omitempty"`
	Partial bool   `json:"partial,omitempty"` // the index is still being built: there may be more
	Total   int    `json:"total,omitempty" doc:"How many rows all pages have together; absent if the list is not counted"`
}

// A Query asks for a page of cases. Text looks for names and numbers and gives
// one page, best first; without it the cases come newest change first.
type Query struct {
	Text   string
	Stage  Stage  // 0: all
	State  State  // 0: all
	Lead   UserID // "": all
	Cursor string // Next of the page before; not with Text
	Limit  int    // 1 to 100; 0: 50

	Hide []ConfidentialityGroup // groups that are left out, as if there were no such case
}

// A Card is the least that tells cases apart in a list. Name holds initials
// only, unless the reader may read the case.
type Card struct {
	ID       CaseID    `json:"id"`
	Number   string    `json:"number"`
	Name     string    `json:"name"`
	Initials bool      `json:"initials,omitempty"` // Name holds initials
	Letters  string    `json:"letters,omitempty" doc:"The first and the last letters of the words of a name that you may not read"`
	Sex      string    `json:"sex,omitempty"`
	AgeBand  string    `json:"ageBand,omitempty"`
	Age      string    `json:"age,omitempty" doc:"In years, or from and to: 34, 9-11"`
	From     string    `json:"from,omitempty" doc:"The kabupaten or kota they come from"`
	Shut     bool      `json:"shut,omitempty" doc:"You may not open the case"`
	Checking bool      `json:"checking,omitempty" doc:"The node was restored and is checking who has the case; its state may be out of date"`
	Stage    Stage     `json:"stage"`
	State    State     `json:"state"`
	Urgency  Urgency   `json:"urgency"`
	Lead     UserID    `json:"lead,omitempty"`
	Unit     string    `json:"unit,omitempty"`
	To       BalaiCode `json:"to,omitempty" doc:"Where the person went or is offered to, if you may follow that up"`
	Opened   time.Time `json:"opened"`
	Changed  time.Time `json:"changed"`

	MovedOn    bool `json:"movedOn,omitempty" doc:"The case has left the balai that it went to. to is the present one, unless that is hidden"`
	NoHandover bool `json:"noHandover,omitempty" doc:"Its state is handed over, but the transfer to this balai ended without a handover"`
}

// An Entry is one case as the search index holds it, in memory only.
type Entry struct {
	ID              CaseID
	Person          PersonID
	Names           []string // the current name first, then the other names and aliases
	Numbers         []string // NIK, KK, BPJS, case numbers, register number
	Former          string   // its number in an imported register, which may have any shape
	Mother          string   // her name
	Born            Born     // zero: not known
	Sex             string
	Region          string
	Stage           Stage
	State           State
	Lead            UserID
	Unit            string
	Confidentiality []ConfidentialityGroup `json:"Secrecy"`
	Changed         time.Time
}

// EntryOf makes the index entry of c and its person.
func EntryOf(c Case, p Person) Entry {
	e := Entry{
		ID:              c.ID,
		Person:          c.Person,
		Numbers:         []string{c.Number},
		Former:          c.FormerNumber,
		Mother:          p.Value(DetailMother),
		Sex:             p.Value(DetailSex),
		Region:          p.Value(DetailRegion),
		Stage:           c.Stage,
		State:           c.State,
		Lead:            c.Lead,
		Unit:            c.Unit,
		Confidentiality: c.Groups(),
		Changed:         c.Changed,
	}
	e.Born, _ = p.Born()
	for _, n := range []string{c.NumberThere, c.Register} {
		e.Numbers = appendNew(e.Numbers, n)
	}
	e.Names = appendNew(e.Names, p.Value(DetailName))
	for _, cl := range p.Claims {
		if cl.Value == NotYet {
			continue
		}
		switch cl.Kind {
		case DetailName, DetailAlias:
			e.Names = appendNew(e.Names, cl.Value)
		case DetailNIK, DetailKK, DetailBPJS:
			e.Numbers = appendNew(e.Numbers, cl.Value)
		}
	}
	return e
}

func appendNew(list []string, s string) []string {
	if s == "" || slices.Contains(list, s) {
		return list
	}
	return append(list, s)
}

// Known returns k with what tells its person from others of like names: the minimum card of
// whoever may find cases. Two people called S. W. are not one, and the front desk can open neither
// case to check. The card shows only the ends of the words of a name, at most the kabupaten of a
// place, and nothing that leads to the person.
func (k Card) Known(p Person, at time.Time) Card {
	if k.Initials {
		k.Letters = p.letters()
	}
	if b, known := p.Born(); known {
		young, old := b.Age(at)
		if k.Age = strconv.Itoa(young); old != young {
			k.Age += "-" + strconv.Itoa(old)
		}
	}
	if k.From = p.Value(DetailRegion); IsRegion(k.From) {
		k.From = Place(k.From[:min(len(k.From), len("33.72"))])
	} else if strings.ContainsAny(k.From, "0123456789") { // an address
		k.From = ""
	}
	return k
}

// letters shows the ends of the words of p's name, and never more than half of a word:
// "S…no W…jo".
func (p Person) letters() string {
	var parts []string
	for _, word := range strings.Fields(cmp.Or(p.Value(DetailName), p.Value(DetailAlias))) {
		all := slices.DeleteFunc([]rune(word), func(r rune) bool { return !unicode.IsLetter(r) })
		if len(all) == 0 {
			continue
		}
		end := min(max(len(all)/2-1, 0), 2)
		parts = append(parts, string(unicode.ToUpper(all[0]))+"…"+string(all[len(all)-end:]))
	}
	return strings.Join(parts[:min(len(parts), 4)], " ")
}

// CardOf makes the card of c and its person. Without full it holds initials, and does not
// say where the person went.
func CardOf(c Case, p Person, full bool, at time.Time) Card {
	card := Card{
		ID:       c.ID,
		Number:   c.Number,
		Name:     p.Name(),
		Initials: !full,
		Sex:      p.Value(DetailSex),
		AgeBand:  p.AgeBand(c.AgedUntil(at)),
		Stage:    c.Stage,
		State:    c.State,
		Urgency:  c.Urgency,
		Lead:     c.Lead,
		Unit:     c.Unit,
		Opened:   c.Opened,
		Changed:  c.Changed,

		NoHandover: c.WasReleased(),
	}
	if full {
		card.To = c.To
	} else {
		card.Name = p.Initials()
	}
	return card
}

// Initials returns the initials of p's name, for lists on shared screens and
// for what may be told before the file may: "S. W.", or "X." without a name.
func (p Person) Initials() string {
	name := cmp.Or(p.Value(DetailName), p.Value(DetailAlias))
	var parts []string
	for _, word := range strings.Fields(name) {
		for _, r := range word {
			if unicode.IsLetter(r) {
				parts = append(parts, string(unicode.ToUpper(r))+".")
				break
			}
		}
	}
	if len(parts) == 0 {
		return "X."
	}
	return strings.Join(parts[:min(len(parts), 4)], " ")
}

// Wants reports whether c passes the filters of q. Text is not one of them.
func (q Query) Wants(c Case) bool {
	return (q.Stage == 0 || c.Stage == q.Stage) && (q.State == 0 || c.State == q.State) && (q.Lead == "" || c.Lead == q.Lead)
}
