// Package table declares the tables of a node's database: who owns their rows, what personal data they hold, how long they
// are kept, whether they move with a transferred case, and what they revoke. The store refuses any other table,
// and a node does not start while a declaration asks for something that no feature does (see package feature).
// The type of the rows is in the table's handle, which its feature declares with package stored.
package table

import (
	"fmt"
	"maps"
	"slices"
	"strings"
)

//go:generate go test . -update

// Name names one kind of record in the node's store. The names are stored:
// never rename one, only add.
type Name string

// Owner says under which key the rows of a table are sealed. They are gone when it is destroyed.
type Owner string

// The kinds of owner.
const (
	Node   Owner = "the node"
	Case   Owner = "a case"
	Own    Owner = "a key of its own"
	Varies Owner = "varies"
)

// Content says what the rows of a table tell of people.
type Content string

// What rows may hold. Only the last two may have words that somebody typed about a person.
const (
	Nothing    Content = "nothing of a person" // ids, codes, days, numbers, and the balai's words about itself
	Colleagues Content = "staff"
	Unnamed    Content = "facts without a name"
	TheCase    Content = "the person of the case"
	Somebody   Content = "somebody who may have no case"
)

// A Table is the declaration of one table.
type Table struct {
	Name  Name
	Owner Owner
	Holds Content
	Days  int    // how long a row is kept after its matter has ended; 0: as long as its key
	Stays string // of a case: why it stays behind; empty: it travels, and is in the person's copy
	Scope Scope  // of a case: whether its rows also count in the other cases of the person

	Fate Fate // at a merger and at leaving: see fates

	Revokes Revocation // what its rows can take away; only a table that holds Nothing may leave it empty

	Searched bool // an erasure must find rows that the keys of the erased cases do not reach
	Files    bool // rows name files, which would otherwise be swept away as orphans
	OwnPlace bool // rows travel in a part of the file that is made for them, and are no care.Record
	OnCard   bool // whoever may only find the case gets the rows, for its card on a list

	Personal bool // the id of a row begins with the account that keeps it for itself, and reaches it through Guard.ViewOwn

	Codes string // its rows find what the hash of a code opens; the kind under which a review after a restore lists them
}

// OfPartners stands before the tables of accounts for those of partners.
const OfPartners Name = "partner "

var declared = map[Name]*Table{}

// All returns the declarations, by name.
func All() (all []Table) {
	for _, name := range slices.Sorted(maps.Keys(declared)) {
		all = append(all, *declared[name])
	}
	return all
}

// Table returns the declaration of t, or nil.
func (t Name) Table() *Table {
	if d := declared[t]; d != nil {
		return d
	}
	return declared[Name(strings.TrimPrefix(string(t), string(OfPartners)))]
}

// Days is how long a row of t is kept after its matter has ended.
func (t Name) Days() int { return t.Table().Days }

// Admits returns why a row of an owner cannot be written into t, or nil.
func (t Name) Admits(owner string) error {
	switch d := t.Table(); {
	case d == nil:
		return fmt.Errorf("table %q is not declared in package table", t)
	case d.Owner != Varies && (d.Owner == Node) != (owner == ""):
		return fmt.Errorf("the rows of table %q belong to %s", t, d.Owner)
	}
	return nil
}

// Travels reports whether the rows go with a case to another balai, and into the person's copy.
func (t Table) Travels() bool { return t.Holds == TheCase && t.Stays == "" }

// Records reports whether the rows travel as records of care, for which the declaration is enough.
func (t Table) Records() bool { return t.Travels() && !t.OwnPlace }

// OfRecords are the names of all such tables.
func OfRecords() (names []Name) {
	for name, t := range declared {
		if t.Records() {
			names = append(names, name)
		}
	}
	return names
}

func declare(t Table, more ...func(*Table)) Name {
	if declared[t.Name] != nil {
		panic("two tables are called " + t.Name)
	}
	for _, f := range more {
		f(&t)
	}
	declared[t.Name] = &t
	return t.Name
}

// travels is the alternative to a reason for staying behind.
const travels = ""

// ofCase declares rows under the key of a case. Only who may see the case gets them.
func ofCase(name Name, stays string, more ...func(*Table)) Name {
	return declare(Table{Name: name, Owner: Case, Holds: TheCase, Stays: stays}, more...)
}

// forGood is the alternative to a term.
const forGood = -1

// ofSomebody declares rows with words about a person that lie beside the cases. What belongs to a
// case needs a table of its own, which says whether it travels.
func ofSomebody(name Name, owner Owner, days int, more ...func(*Table)) Name {
	if days == 0 || owner != Node && owner != Own {
		panic("table " + name + " needs a term, and the key of the node or one of its own")
	}
	return declare(Table{Name: name, Owner: owner, Holds: Somebody, Days: max(days, 0), Searched: true}, more...)
}

// ofNobody declares rows of the node that hold no word about a person.
func ofNobody(name Name, more ...func(*Table)) Name {
	return declare(Table{Name: name, Owner: Node, Holds: Nothing}, more...)
}

// ofCodes declares the table by which a feature finds what a code opens. Only access.OpenCode reads it.
func ofCodes(name Name, kind string, more ...func(*Table)) Name {
	return declare(Table{Name: name, Owner: Node, Holds: Nothing, Codes: kind}, more...)
}

func holds(h Content) func(*Table)  { return func(t *Table) { t.Holds = h } }
func ownedBy(o Owner) func(*Table)  { return func(t *Table) { t.Owner = o } }
func keptFor(days int) func(*Table) { return func(t *Table) { t.Days = days } }
func searched(t *Table)             { t.Searched = true }
func withFiles(t *Table)            { t.Files = true }
func onCard(t *Table)               { t.OnCard = true }
func ownPlace(t *Table)             { t.OwnPlace = true }
func personal(t *Table)             { t.Personal = true }
