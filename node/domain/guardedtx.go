package domain

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"serasi/node/domain/data/table"
	"serasi/node/domain/data/writehook"
)

// A GuardedTx is the transaction of a use case, bound to who asks. It gives the rows of a case only
// after the authorizer has opened that case to them, and words about anybody else only after the authorizer has
// said yes to something. Any other read of such rows is an error: a feature that forgot to ask fails,
// and never takes a hidden row for a missing one. A Guard makes it, and writes its lines.
type GuardedTx struct {
	// Line is the line of the audit trail. A use case may add to it.
	Line AuditEntry

	tx         Tx
	authorizer Authorizer
	by         Actor
	open       map[string]bool  // by owner
	found      map[string]*Case // opened only to Find, by owner
	listed     map[string]bool  // opened for a list, by owner
	shown      map[CaseID]bool  // see Shows
	further    []AuditEntry     // of the cases after the first
	refused    AuditEntry       // the case that was refused last
	passed     bool             // the authorizer has said yes
	hid        error            // the refusal that was answered as NotFound

	check writehook.ReadCheck // nil after the first write, and for most use cases
}

var errNoCase = NotFound.Because("there is no such case, or it needs a grant that you do not have")

// May asks the authorizer. It opens no case.
func (g *GuardedTx) May(act Action, c *Case) error {
	err := g.authorizer.Check(g.tx, g.by, act, c)
	g.passed = g.passed || err == nil
	return err
}

// Case opens a case for act, and names it in the trail. A case that is secret to whoever asks, one
// that was erased and one that never was give the same NotFound. Else the error is that of the authorizer.
func (g *GuardedTx) Case(act Action, id CaseID) (Case, error) {
	return g.CaseBehind(act, id, errNoCase)
}

// CaseBehind is Case for somebody who asked for a thing of the case, such as a letter. missing is
// what they would hear if there were no such thing.
func (g *GuardedTx) CaseBehind(act Action, id CaseID, missing error) (Case, error) {
	c, err := CaseOf(g.tx, id)
	if errors.Is(err, NotFound) {
		err = missing
	}
	if err != nil {
		return Case{}, err
	}
	if err := g.Admit(act, string(id), &c, missing); err != nil {
		g.refused, g.Line.Case = AuditEntry{Case: id, Person: c.Person}, cmp.Or(g.Line.Case, id) // a lesser act may open it yet
		return Case{}, err
	}
	switch named := func(l AuditEntry) bool { return l.Case == id }; {
	case g.Line.Case == "" || g.Line.Case == id:
		g.Line.Case, g.Line.Person = id, c.Person
	case !slices.ContainsFunc(g.further, named):
		g.further = append(g.further, AuditEntry{Act: string(act), Case: id, Person: c.Person})
	}
	c.TakesAddenda = g.by.FromField && c.State == HandedOver
	return c, nil
}

// AlsoAbout names one more case in the trail, for a list that gives news of several. It opens none.
func (g *GuardedTx) AlsoAbout(id CaseID) {
	switch named := func(l AuditEntry) bool { return l.Case == id }; {
	case id == "" || g.Line.Case == id:
	case g.Line.Case == "":
		g.Line.Case = id
	case !slices.ContainsFunc(g.further, named):
		g.further = append(g.further, AuditEntry{Act: g.Line.Act, Case: id})
	}
}

// AlsoAboutHandoff is AlsoAbout for a handoff, whose case may not be here yet.
func (g *GuardedTx) AlsoAboutHandoff(h HandoffID, id CaseID) {
	if g.Line.Handoff == "" {
		g.Line.Handoff, g.Line.Case = h, id
		return
	}
	g.further = append(g.further, AuditEntry{Act: g.Line.Act, Case: id, Handoff: h})
}

// Admit opens the rows under a key that stands in for a case, such as that of an offer. The authorizer
// judges c, which may be nil. If it is hidden the error is missing.
func (g *GuardedTx) Admit(act Action, owner string, c *Case, missing error) error {
	err := g.judge(act, c, missing)
	if err == nil {
		g.opensFor(act, owner, c)
	}
	return err
}

func (g *GuardedTx) judge(act Action, c *Case, missing error) error {
	err := g.May(act, c)
	var hidden interface{ Hidden() } // whoever asks may not even know that it is there
	if errors.As(err, &hidden) {
		g.hid = err
		return missing
	}
	return err
}

// Listed opens a case for a row of a list, if act may be done to it. The trail has one line for the
// whole list, which covers the case if its file is read: see Shows. ok is false of every other case, and of one that is not there.
func (g *GuardedTx) Listed(act Action, id CaseID) (c Case, ok bool, err error) {
	if found, err := CasesTable.Get(g.tx, id, id, &c); err != nil || !found {
		return Case{}, false, err
	}
	if ok, err = g.lists(act, &c); !ok {
		c = Case{}
	}
	return c, ok, err
}

// Seen is Listed for a case that the reader reads whole, or follows up after a handover. Any other is zero.
func (g *GuardedTx) Seen(id CaseID) (c Case, whole bool, err error) {
	if c, whole, err = g.Listed(ReadCase, id); whole || err != nil {
		return c, whole, err
	}
	if c, _, err = g.Listed(FollowUp, id); c.State != HandedOver {
		c = Case{}
	}
	return c, false, err
}

func (g *GuardedTx) lists(act Action, c *Case) (bool, error) {
	err := g.May(act, c)
	if err == nil {
		g.opensFor(act, string(c.ID), c)
		if g.listed == nil {
			g.listed = map[string]bool{}
		}
		g.listed[string(c.ID)] = true
	} else if errors.Is(err, Forbidden) {
		return false, nil
	}
	return err == nil, err
}

// opensFor opens the rows of an owner. Finding a case opens only what its card needs.
func (g *GuardedTx) opensFor(act Action, owner string, c *Case) {
	if act != Find || c == nil {
		g.opens(owner)
		return
	}
	if g.found == nil {
		g.found = map[string]*Case{}
	}
	g.found[owner] = new(*c)
}

func (g *GuardedTx) opens(owner string) {
	if g.open == nil {
		g.open = map[string]bool{}
	}
	g.open[owner] = true
}

// UnguardedTx returns the transaction behind a GuardedTx, which gives every row. It is for what the node must
// know whoever asks, such as whether a bed is taken. Nothing that is read in it may be shown. A test
// lists its callers, and those of a Store.
func UnguardedTx(tx Tx) Tx {
	switch r := tx.(type) {
	case *GuardedTx:
		return r.tx
	case ownTx:
		return r.tx
	}
	return tx
}

func (g *GuardedTx) gives(t table.Name, owner string) error {
	d := t.Table()
	if c := g.found[owner]; c != nil && d != nil && d.Holds == table.TheCase && !g.open[owner] {
		if d.OnCard {
			return nil
		}
		if _, err := c.Unopened().Sees(g.tx, g.authorizer, g.by); err != nil {
			return fmt.Errorf("table %q is not declared onCard, and the gate lets only find the case", t)
		}
		g.opens(owner)
	}
	if d != nil && (d.Holds == table.TheCase && !g.open[owner] || d.Holds == table.Somebody && !g.passed) {
		return fmt.Errorf("table %q was read without the gate", t)
	}
	g.noteRead(d, owner)
	return nil
}

// Get is that of Tx.
func (g *GuardedTx) Get(t table.Name, owner, id string, into any) (bool, error) {
	if err := g.gives(t, owner); err != nil {
		return false, err
	}
	found, err := g.tx.Get(t, owner, id, into)
	if found && g.check != nil {
		g.check.Saw(into)
	}
	return found, err
}

// Each is that of Tx.
func (g *GuardedTx) Each(t table.Name, owner, from string, f func(string, func(any) error) (bool, error)) error {
	if err := g.gives(t, owner); err != nil {
		return err
	}
	check := g.check
	if check == nil {
		return g.tx.Each(t, owner, from, f)
	}
	return g.tx.Each(t, owner, from, func(id string, decode func(any) error) (bool, error) {
		return f(id, func(into any) error {
			defer check.Saw(into)
			return decode(into)
		})
	})
}

// All is that of Tx. It gives no table of cases.
func (g *GuardedTx) All(t table.Name, f func(string, string, func(any) error) (bool, error)) error {
	if err := g.gives(t, "\x00"); err != nil {
		return err
	}
	return g.tx.All(t, f)
}

// Last is that of Tx.
func (g *GuardedTx) Last(t table.Name, owner string) (string, error) {
	if err := g.gives(t, owner); err != nil {
		return "", err
	}
	return g.tx.Last(t, owner)
}

// Put is that of Tx. Whoever writes a new case has it open, and so has whoever adds to one that they
// found: saving it takes all its rows.
func (g *GuardedTx) Put(t table.Name, owner, id string, v any) error {
	if g.check != nil {
		if err := g.check.BeforeWrite(); err != nil {
			return err
		}
		g.check = nil
	}
	if t == table.Cases || g.found[owner] != nil {
		g.opens(owner)
	}
	return g.tx.Put(t, owner, id, v)
}

// Delete is that of Tx.
func (g *GuardedTx) Delete(t table.Name, owner, id string) error { return g.tx.Delete(t, owner, id) }

// After is that of Tx.
func (g *GuardedTx) After(f func()) { g.tx.After(f) }

// history is rowcache.History: it tells when rows were written, and gives none.
type history interface {
	Moment() uint64
	WrittenSince(t table.Name, moment uint64, f func(owner, id string)) bool
	UnchangedSince(t table.Name, moment uint64) bool
}

// Moment is that of rowcache.History.
func (g *GuardedTx) Moment() uint64 {
	if h, ok := g.tx.(history); ok {
		return h.Moment()
	}
	return 0
}

// WrittenSince is that of rowcache.History, for the tables that All gives.
func (g *GuardedTx) WrittenSince(t table.Name, moment uint64, f func(owner, id string)) bool {
	h, ok := g.tx.(history)
	return ok && g.gives(t, "\x00") == nil && h.WrittenSince(t, moment, f)
}

// UnchangedSince is that of rowcache.History, for the tables that All gives.
func (g *GuardedTx) UnchangedSince(t table.Name, moment uint64) bool {
	h, ok := g.tx.(history)
	return ok && g.gives(t, "\x00") == nil && h.UnchangedSince(t, moment)
}

// Version is that of the store's views, for the rows that Each gives.
func (g *GuardedTx) Version(t table.Name, owner string) (version [2]uint64, isKnown bool) {
	v, ok := g.tx.(interface {
		Version(table.Name, string) ([2]uint64, bool)
	})
	if !ok || g.gives(t, owner) != nil {
		return version, false
	}
	return v.Version(t, owner)
}
