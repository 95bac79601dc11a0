package letter

import (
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

// An auditEntry is who does what, as the gate judges it and the trail records it.
type auditEntry struct {
	by      casework.Actor
	act     casework.Action
	what    string
	why     string
	id      casework.CaseID
	handoff casework.HandoffID
}

// file is one letter inside one transaction, with the case it is about if that
// is here.
type file struct {
	tx    casework.Tx
	owner string
	l     Letter
	c     *casework.Case
}

func (svc *Service) open(tx casework.Tx, id ID) (*file, error) {
	var k CardRow
	found, err := tx.Get(table.LetterCards, casework.NodeOwner, string(id), &k)
	if err != nil {
		return nil, fmt.Errorf("read the card of letter %s: %w", id, err)
	}
	f := &file{tx: tx, owner: k.Owner}
	if found {
		found, err = tx.Get(table.Letters, k.Owner, string(id), &f.l)
	}
	switch {
	case err != nil:
		return nil, fmt.Errorf("read letter %s: %w", id, err)
	case !found:
		return nil, casework.NotFound.Because("there is no such letter")
	}
	f.c, err = caseOf(tx, f.l)
	return f, err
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
	if f.c != nil {
		return svc.cfg.Gate.Check(f.tx, by, casework.ReadCase, f.c)
	}
	c, err := f.guarded()
	if err != nil {
		return err
	}
	return svc.cfg.Gate.Check(f.tx, by, casework.PrepareAnswer, c)
}

// guarded is the case whose secrecy covers the letter: its own, a stand-in for the one that an
// offer is about, or nil.
func (f *file) guarded() (*casework.Case, error) {
	if f.c != nil || f.l.Handoff == "" {
		return f.c, nil
	}
	return referral.Unseen(f.tx, f.l.Handoff)
}

func (x auditEntry) line() casework.Line {
	line := x.by.Did(x.act, x.what)
	line.Case, line.Handoff, line.Why = x.id, x.handoff, x.why
	return line
}

// about notes in x what f is about.
func (x *auditEntry) about(f *file) {
	x.handoff = f.l.Handoff
	if f.c != nil {
		x.id = f.c.ID
	}
}
