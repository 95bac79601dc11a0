package domain

import (
	"cmp"
	"errors"
	"fmt"
	"slices"

	"serasi/node/domain/data/table"
	"serasi/node/domain/data/writehook"
)

// A Reader is the transaction of a use case, bound to who asks. It gives the rows of a case only
// after the gate has opened that case to them, and words about anybody else only after the gate has
// said yes to something. Any other read of such rows is an error: a room that forgot to ask fails,
// and never takes a hidden row for a missing one. A Guard makes it, and writes its lines.
type Reader struct {
	// Line is the line of the audit trail. A use case may add to it.
	Line Line

	tx      Tx
	gate    Gate
	by      Actor
	open    map[string]bool  // by owner
	found   map[string]*Case // opened only to Find, by owner
	listed  map[string]bool  // opened for a list, by owner
	shown   map[CaseID]bool  // see Shows
	further []Line           // of the cases after the first
	refused Line             // the case that was refused last
	passed  bool             // the gate has said yes
	hid     error            // the refusal that was answered as NotFound

	check writehook.ReadCheck // nil after the first write, and for most use cases
}

var errNoCase = NotFound.Because("there is no such case, or it needs a grant that you do not have")

// May asks the gate. It opens no case.
func (r *Reader) May(act Action, c *Case) error {
	err := r.gate.Check(r.tx, r.by, act, c)
	r.passed = r.passed || err == nil
	return err
}

// Case opens a case for act, and names it in the trail. A case that is secret to whoever asks, one
// that was erased and one that never was give the same NotFound. Else the error is that of the gate.
func (r *Reader) Case(act Action, id CaseID) (Case, error) { return r.CaseBehind(act, id, errNoCase) }

// CaseBehind is Case for somebody who asked for a thing of the case, such as a letter. missing is
// what they would hear if there were no such thing.
func (r *Reader) CaseBehind(act Action, id CaseID, missing error) (Case, error) {
	c, err := CaseOf(r.tx, id)
	if errors.Is(err, NotFound) {
		err = missing
	}
	if err != nil {
		return Case{}, err
	}
	if err := r.Admit(act, string(id), &c, missing); err != nil {
		r.refused, r.Line.Case = Line{Case: id, Person: c.Person}, cmp.Or(r.Line.Case, id) // a lesser act may open it yet
		return Case{}, err
	}
	switch named := func(l Line) bool { return l.Case == id }; {
	case r.Line.Case == "" || r.Line.Case == id:
		r.Line.Case, r.Line.Person = id, c.Person
	case !slices.ContainsFunc(r.further, named):
		r.further = append(r.further, Line{Act: string(act), Case: id, Person: c.Person})
	}
	c.TakesAddenda = r.by.FromField && c.State == HandedOver
	return c, nil
}

// AlsoAbout names one more case in the trail, for a list that gives news of several. It opens none.
func (r *Reader) AlsoAbout(id CaseID) {
	switch named := func(l Line) bool { return l.Case == id }; {
	case id == "" || r.Line.Case == id:
	case r.Line.Case == "":
		r.Line.Case = id
	case !slices.ContainsFunc(r.further, named):
		r.further = append(r.further, Line{Act: r.Line.Act, Case: id})
	}
}

// AlsoAboutHandoff is AlsoAbout for a handoff, whose case may not be here yet.
func (r *Reader) AlsoAboutHandoff(h HandoffID, id CaseID) {
	if r.Line.Handoff == "" {
		r.Line.Handoff, r.Line.Case = h, id
		return
	}
	r.further = append(r.further, Line{Act: r.Line.Act, Case: id, Handoff: h})
}

// Admit opens the rows under a key that stands in for a case, such as that of an offer. The gate
// judges c, which may be nil. If it is hidden the error is missing.
func (r *Reader) Admit(act Action, owner string, c *Case, missing error) error {
	err := r.judge(act, c, missing)
	if err == nil {
		r.opensFor(act, owner, c)
	}
	return err
}

func (r *Reader) judge(act Action, c *Case, missing error) error {
	err := r.May(act, c)
	var hidden interface{ Hidden() } // whoever asks may not even know that it is there
	if errors.As(err, &hidden) {
		r.hid = err
		return missing
	}
	return err
}

// Listed opens a case for a row of a list, if act may be done to it. The trail has one line for the
// whole list, which covers the case if its file is read: see Shows. ok is false of every other case, and of one that is not there.
func (r *Reader) Listed(act Action, id CaseID) (c Case, ok bool, err error) {
	if found, err := r.tx.Get(table.Cases, string(id), string(id), &c); err != nil || !found {
		return Case{}, false, err
	}
	if ok, err = r.lists(act, &c); !ok {
		c = Case{}
	}
	return c, ok, err
}

// Seen is Listed for a case that the reader reads whole, or follows up after a handover. Any other is zero.
func (r *Reader) Seen(id CaseID) (c Case, whole bool, err error) {
	if c, whole, err = r.Listed(ReadCase, id); whole || err != nil {
		return c, whole, err
	}
	if c, _, err = r.Listed(FollowUp, id); c.State != HandedOver {
		c = Case{}
	}
	return c, false, err
}

func (r *Reader) lists(act Action, c *Case) (bool, error) {
	err := r.May(act, c)
	if err == nil {
		r.opensFor(act, string(c.ID), c)
		if r.listed == nil {
			r.listed = map[string]bool{}
		}
		r.listed[string(c.ID)] = true
	} else if errors.Is(err, Forbidden) {
		return false, nil
	}
	return err == nil, err
}

// opensFor opens the rows of an owner. Finding a case opens only what its card needs.
func (r *Reader) opensFor(act Action, owner string, c *Case) {
	if act != Find || c == nil {
		r.opens(owner)
		return
	}
	if r.found == nil {
		r.found = map[string]*Case{}
	}
	r.found[owner] = new(*c)
}

func (r *Reader) opens(owner string) {
	if r.open == nil {
		r.open = map[string]bool{}
	}
	r.open[owner] = true
}

// AsNode returns the transaction behind a Reader, which gives every row. It is for what the node must
// know whoever asks, such as whether a bed is taken. Nothing that is read in it may be shown. A test
// lists its callers, and those of a Store.
func AsNode(tx Tx) Tx {
	switch r := tx.(type) {
	case *Reader:
		return r.tx
	case ownTx:
		return r.tx
	}
	return tx
}

func (r *Reader) gives(t table.Name, owner string) error {
	d := t.Table()
	if c := r.found[owner]; c != nil && d != nil && d.Holds == table.TheCase && !r.open[owner] {
		if d.OnCard {
			return nil
		}
		if _, err := c.Unopened().Sees(r.tx, r.gate, r.by); err != nil {
			return fmt.Errorf("table %q is not declared onCard, and the gate lets only find the case", t)
		}
		r.opens(owner)
	}
	if d != nil && (d.Holds == table.TheCase && !r.open[owner] || d.Holds == table.Somebody && !r.passed) {
		return fmt.Errorf("table %q was read without the gate", t)
	}
	r.noteRead(d, owner)
	return nil
}

// Get is that of Tx.
func (r *Reader) Get(t table.Name, owner, id string, into any) (bool, error) {
	if err := r.gives(t, owner); err != nil {
		return false, err
	}
	found, err := r.tx.Get(t, owner, id, into)
	if found && r.check != nil {
		r.check.Saw(into)
	}
	return found, err
}

// Each is that of Tx.
func (r *Reader) Each(t table.Name, owner, from string, f func(string, func(any) error) (bool, error)) error {
	if err := r.gives(t, owner); err != nil {
		return err
	}
	check := r.check
	if check == nil {
		return r.tx.Each(t, owner, from, f)
	}
	return r.tx.Each(t, owner, from, func(id string, decode func(any) error) (bool, error) {
		return f(id, func(into any) error {
			defer check.Saw(into)
			return decode(into)
		})
	})
}

// All is that of Tx. It gives no table of cases.
func (r *Reader) All(t table.Name, f func(string, string, func(any) error) (bool, error)) error {
	if err := r.gives(t, "\x00"); err != nil {
		return err
	}
	return r.tx.All(t, f)
}

// Last is that of Tx.
func (r *Reader) Last(t table.Name, owner string) (string, error) {
	if err := r.gives(t, owner); err != nil {
		return "", err
	}
	return r.tx.Last(t, owner)
}

// Put is that of Tx. Whoever writes a new case has it open, and so has whoever adds to one that they
// found: saving it takes all its rows.
func (r *Reader) Put(t table.Name, owner, id string, v any) error {
	if r.check != nil {
		if err := r.check.BeforeWrite(); err != nil {
			return err
		}
		r.check = nil
	}
	if t == table.Cases || r.found[owner] != nil {
		r.opens(owner)
	}
	return r.tx.Put(t, owner, id, v)
}

// Delete is that of Tx.
func (r *Reader) Delete(t table.Name, owner, id string) error { return r.tx.Delete(t, owner, id) }

// After is that of Tx.
func (r *Reader) After(f func()) { r.tx.After(f) }

// history is rowcache.History: it tells when rows were written, and gives none.
type history interface {
	Moment() uint64
	WrittenSince(t table.Name, moment uint64, f func(owner, id string)) bool
	UnchangedSince(t table.Name, moment uint64) bool
}

// Moment is that of rowcache.History.
func (r *Reader) Moment() uint64 {
	if h, ok := r.tx.(history); ok {
		return h.Moment()
	}
	return 0
}

// WrittenSince is that of rowcache.History, for the tables that All gives.
func (r *Reader) WrittenSince(t table.Name, moment uint64, f func(owner, id string)) bool {
	h, ok := r.tx.(history)
	return ok && r.gives(t, "\x00") == nil && h.WrittenSince(t, moment, f)
}

// UnchangedSince is that of rowcache.History, for the tables that All gives.
func (r *Reader) UnchangedSince(t table.Name, moment uint64) bool {
	h, ok := r.tx.(history)
	return ok && r.gives(t, "\x00") == nil && h.UnchangedSince(t, moment)
}

// Version is that of the store's views, for the rows that Each gives.
func (r *Reader) Version(t table.Name, owner string) (version [2]uint64, isKnown bool) {
	v, ok := r.tx.(interface {
		Version(table.Name, string) ([2]uint64, bool)
	})
	if !ok || r.gives(t, owner) != nil {
		return version, false
	}
	return v.Version(t, owner)
}
