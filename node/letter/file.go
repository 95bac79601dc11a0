package letter

import (
	"errors"
	"fmt"

	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/table"
)

// Words of the audit trail for what is read or written here. They are stored:
// add, never rename.
const (
	ofLetter   = "letter"
	ofLetters  = "letters"
	ofRegister = "letter register"
	ofSettings = "letter settings"
)

var errNoLetter = casework.NotFound.Because("there is no such letter")

// file is one letter inside one transaction, with the case it is about if that
// is here.
type file struct {
	tx    casework.Tx
	owner string
	l     Letter
	c     *casework.Case
}

func cardOf(tx casework.Tx, id ID) (k CardRow, err error) {
	switch found, err := tx.Get(table.LetterCards, casework.NodeOwner, string(id), &k); {
	case err != nil:
		return k, fmt.Errorf("read the card of letter %s: %w", id, err)
	case !found:
		return k, errNoLetter
	}
	return k, nil
}

// load reads a letter and its case. One that was erased is like one that never was.
func load(tx casework.Tx, id ID) (*file, error) {
	k, err := cardOf(tx, id)
	if err != nil {
		return nil, err
	}
	f := &file{tx: tx, owner: k.Owner}
	found, err := tx.Get(table.Letters, k.Owner, string(id), &f.l)
	if err != nil {
		return nil, fmt.Errorf("read letter %s: %w", id, err)
	}
	if f.c, err = caseOf(tx, f.l); !found || errors.Is(err, casework.NotFound) {
		return nil, errNoLetter
	}
	return f, err
}

// open returns a letter if the gate lets the reader read it, and names its case and handoff in the
// trail. One that is secret to them is like one that never was.
func open(r *casework.Reader, id ID) (*file, error) {
	f, err := load(casework.AsNode(r), id) // it says what the gate has to judge
	if err != nil {
		return nil, err
	}
	f.tx = r
	f.nameIn(&r.Line)
	c, err := f.guarded()
	if err == nil {
		err = r.Admit(f.rightToRead(), f.owner, c, errNoLetter)
	}
	if err == nil && f.c != nil && string(f.c.ID) != f.owner {
		err = r.Admit(casework.ReadCase, string(f.c.ID), c, errNoLetter)
	}
	if err != nil {
		return nil, err
	}
	return f, nil
}

// caseOf is the case a letter is about: its own, or the one that its handoff has
// brought since.
func caseOf(tx casework.Tx, l Letter) (*casework.Case, error) {
	id := l.Case
	if id == "" && l.Handoff != "" {
		var h referral.Handoff
		if _, err := tx.Get(table.Handoffs, casework.NodeOwner, string(l.Handoff), &h); err != nil {
			return nil, fmt.Errorf("read handoff %s: %w", l.Handoff, err)
		}
		id = h.Case
	}
	if id == "" {
		return nil, nil
	}
	c, err := casework.CaseOf(tx, id)
	return &c, err
}

// save writes the letter and its card.
func (f *file) save() error {
	f.l.Version++
	if err := f.tx.Put(table.Letters, f.owner, string(f.l.ID), f.l); err != nil {
		return fmt.Errorf("write letter %s: %w", f.l.ID, err)
	}
	if err := f.tx.Put(table.LetterCards, casework.NodeOwner, string(f.l.ID), CardRow{
		Filing: f.l.Filing(),
		Owner:  f.owner,
	}); err != nil {
		return fmt.Errorf("write the card of letter %s: %w", f.l.ID, err)
	}
	return nil
}

// mayPrepare is the permission to write letters: that of preparing an offer, or
// an answer where there is no case yet.
func (svc *Service) mayPrepare(by casework.Actor, f *file) error {
	if err := svc.mayRead(by, f); err != nil || f.c == nil {
		return err
	}
	return svc.cfg.Gate.Check(f.tx, by, casework.PrepareOffer, f.c)
}

// mayRead checks that by may read the case of a letter or, without a case, has the secrecy
// groups of its handoff. A handover closes drafts too, because they quote the case.
func (svc *Service) mayRead(by casework.Actor, f *file) error {
	c, err := f.guarded()
	if err != nil {
		return err
	}
	return svc.cfg.Gate.Check(f.tx, by, f.rightToRead(), c)
}

func (f *file) rightToRead() casework.Action {
	if f.c == nil {
		return casework.PrepareAnswer
	}
	return casework.ReadCase
}

// guarded is the case whose secrecy covers the letter: its own, a stand-in for the one that an
// offer is about, or nil.
func (f *file) guarded() (*casework.Case, error) {
	if f.c != nil || f.l.Handoff == "" {
		return f.c, nil
	}
	return referral.Unseen(f.tx, f.l.Handoff)
}

// nameIn notes in a line of the trail what f is about.
func (f *file) nameIn(line *casework.Line) {
	line.Handoff = f.l.Handoff
	if f.c != nil {
		line.Case = f.c.ID
	}
}
