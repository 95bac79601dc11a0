package rowmatch

import (
	"slices"
	"time"

	"serasi/node/domain"
)

// A Target is a case, or an earlier row of the file that will open one.
type Target struct {
	Case domain.CaseID
	Row  int
}

// A Case is what rows are compared with.
type Case struct {
	Target
	Person domain.PersonID // the same in all episodes and joined records
	Stay   Stay
	InCare bool

	Names        []string
	CaseNumber   Digest
	OtherNumbers []Digest   // from other balai, so another number in the register is no conflict
	Claims       []Identity // what the file says, the current claims first
	Rows         []Identity // the rows that were imported for it
	Imported     time.Time  // zero: no import opened it
	FirstRow     Identity   // what the import that opened it said of the person
}

func (c *Case) some(holds func(Identity) bool) bool {
	return slices.ContainsFunc(c.Claims, holds) || slices.ContainsFunc(c.Rows, holds)
}

type field func(Identity) Digest

func nameOf(id Identity) Digest   { return id.Name }
func numberOf(id Identity) Digest { return id.Number }
func nikOf(id Identity) Digest    { return id.NIK }
func birthOf(id Identity) Digest  { return id.Born }

func (c *Case) shares(of field, row Identity) bool {
	return of(row) != "" && c.some(func(id Identity) bool { return of(id) == of(row) })
}

func (c *Case) hasOther(of field, row Identity) bool {
	return !c.shares(of, row) && c.some(func(id Identity) bool { return differ(of(id), of(row)) })
}

func (c *Case) isExportedAs(r *Row) bool { return r.Number != "" && r.Number == c.CaseNumber }

func (c *Case) sharesNumber(r *Row) bool {
	isCaseNumber := c.isExportedAs(r) || slices.Contains(c.OtherNumbers, r.Number)
	return isCaseNumber || c.shares(numberOf, r.Identity)
}

// conflictsWith allows a readmission its own number.
func (c *Case) conflictsWith(r *Row) bool {
	hasOtherNumber := !c.sharesNumber(r) && c.hasOther(numberOf, r.Identity) && !c.Stay.isApartFrom(r.Stay)
	return hasOtherNumber || c.hasOther(nikOf, r.Identity)
}

func (c *Case) contradicts(r *Row) bool {
	isPlausible := func(id Identity) bool { return !id.contradicts(r.Identity) }
	return !isPlausible(c.Claims[0]) && !slices.ContainsFunc(c.Rows, isPlausible)
}

func (c *Case) agreesInName(r *Row) bool {
	if r.Name != "" {
		return c.shares(nameOf, r.Identity) || isSpellingOf(r.Spelling, c.Names)
	}
	wasUnnamed := len(c.Names) == 0 || slices.ContainsFunc(c.Rows, func(id Identity) bool { return id.Name == "" })
	return wasUnnamed || c.shares(nikOf, r.Identity)
}

// evidence is the set of identifiers that say that a row is of a case.
type evidence uint8

const (
	byBirth evidence = 1 << iota
	byNIK
	byNumber
	byCaseNumber
)

func (e evidence) includes(other evidence) bool { return e&other == other }

func (c *Case) evidenceFor(r *Row) (e evidence) {
	if !c.agreesInName(r) {
		return 0
	}
	if c.isExportedAs(r) {
		return byCaseNumber | byNumber | byNIK | byBirth
	}
	if c.shares(nameOf, r.Identity) && c.shares(birthOf, r.Identity) {
		e |= byBirth
	}
	if c.shares(nikOf, r.Identity) {
		e |= byNIK
	}
	if c.sharesNumber(r) {
		e |= byNumber
	}
	// One corrected identifier is usual. Two that differ are a namesake who has got a used number.
	hasOtherPapers := c.hasOther(nikOf, r.Identity) && c.hasOther(birthOf, r.Identity)
	switch {
	case e == byNumber && hasOtherPapers, e&byNIK == 0 && c.contradicts(r), e&byNumber == 0 && c.conflictsWith(r):
		return 0
	}
	return e
}

// A key leads to the cases that are worth comparing with a row.
type key struct {
	kind  string
	value Digest
}

func (id Identity) identifierKeys() []key {
	all := []key{{"number", id.Number}, {"nik", id.NIK}, {"birth", id.nameAndBirth()}}
	return slices.DeleteFunc(all, func(k key) bool { return k.value == "" })
}

func (id Identity) cellsKey() key { return key{"cells", id.Cells} }
func (id Identity) nameKey() key  { return key{"name", id.Name} }
func (id Identity) factsKey() key {
	return key{"name and facts", id.Name + "/" + id.Facts + Digest(id.Sex)}
}

func (id Identity) keys() []key {
	keys := append(id.identifierKeys(), id.nameKey(), id.factsKey())
	if id.Cells != "" {
		keys = append(keys, id.cellsKey())
	}
	return keys
}

// wantedKeys also lead to a case that had the row's facts while the name was not known.
func (r *Row) wantedKeys() []key {
	unnamed := r.Identity
	unnamed.Name = ""
	return append(r.keys(), unnamed.factsKey())
}

func (c *Case) keys() []key {
	keys := []key{{"number", c.CaseNumber}}
	for _, number := range c.OtherNumbers {
		keys = append(keys, key{"number", number})
	}
	for _, id := range c.Claims {
		keys = append(append(keys, id.identifierKeys()...), id.nameKey())
	}
	for _, id := range c.Rows {
		keys = append(keys, id.keys()...)
	}
	return keys
}

// Concerning returns a test for the cases that can matter to some rows, so that the others need no memory.
func Concerning(rows []Row) func(*Case) bool {
	wanted := map[key]bool{}
	for _, r := range rows {
		for _, k := range r.wantedKeys() {
			wanted[k] = true
		}
	}
	return func(c *Case) bool { return slices.ContainsFunc(c.keys(), func(k key) bool { return wanted[k] }) }
}

// mostCompared bounds the work for one key, such as a number that stands in every row.
const mostCompared = 200

type index map[key][]*Case

func (x index) add(c *Case) {
	for _, k := range c.keys() {
		if have := x[k]; len(have) == 0 || have[len(have)-1] != c {
			x[k] = append(have, c)
		}
	}
}

func (x index) find(wants func(*Case) bool, keys ...key) (found []*Case) {
	for _, k := range keys {
		earlier := len(found)
		for _, c := range x[k][max(0, len(x[k])-mostCompared):] {
			if !slices.Contains(found[:earlier], c) && wants(c) {
				found = append(found, c)
			}
		}
	}
	return found
}

// Doubles returns the pairs of cases that the rule would have kept an import from opening twice, the older one first.
// The cases must be in the order in which they were entered.
func Doubles(cases []Case) (pairs [][2]domain.CaseID) {
	earlier := index{}
	for i := range cases {
		c := &cases[i]
		if !c.Imported.IsZero() {
			for _, first := range earlier.find(c.isDoubleOf, c.Rows[0].keys()...) {
				pairs = append(pairs, [2]domain.CaseID{first.Case, c.Case})
			}
		}
		earlier.add(c)
	}
	return pairs
}

// oneImport is how close in time the cases of neighbouring rows are opened. Such rows may be alike, and two people.
const oneImport = 2 * time.Second

func (c *Case) isDoubleOf(first *Case) bool {
	r := &Row{Identity: c.Rows[0], Stay: c.Stay}
	if first.Person == c.Person {
		return false
	}
	isAnotherImport := domain.Elapsed(c.Imported, first.Imported) > oneImport
	isSameRow := isAnotherImport && slices.ContainsFunc(first.Rows, r.hasSameFacts) && !first.conflictsWith(r)
	return isSameRow || first.evidenceFor(r) != 0
}
