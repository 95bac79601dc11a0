package letter

import (
	"cmp"
	"errors"
	"fmt"

	"serasi/node/domain"
	"serasi/node/domain/referral"
)

// Words of the audit trail for what is read or written here. They are stored:
// add, never rename.
const (
	ofLetter   = "letter"
	ofLetters  = "letters"
	ofRegister = "letter register"
	ofSettings = "letter settings"
)

var errNoLetter = domain.NotFound.Because("there is no such letter")

// file is one letter inside one transaction, with the case it is about if that
// is here.
type file struct {
	tx    domain.Tx
	owner string
	l     Letter
	c     *domain.Case

	source        *source
	changedUnseen bool // the case has changed the text in this transaction
}

func cardOf(tx domain.Tx, id ID) (CardRow, error) {
	return LetterCardsTable.Need(tx, domain.NodeOwner, id, errNoLetter)
}

// load reads a letter and its case. One that was erased is like one that never was.
func load(tx domain.Tx, id ID) (*file, error) {
	k, err := cardOf(tx, id)
	if err != nil {
		return nil, err
	}
	var row letterRow
	found, err := letterRowsTable.Get(tx, k.Owner, id, &row)
	if err != nil {
		return nil, fmt.Errorf("read letter %s: %w", id, err)
	}
	f := &file{tx: tx, owner: k.Owner, l: row.Letter, source: row.Source}
	if f.c, err = caseOf(tx, f.l); !found || errors.Is(err, domain.NotFound) {
		return nil, errNoLetter
	}
	return f, err
}

// open returns a letter if the authorizer lets the reader read it, and names its case and handoff in the
// trail. One that is secret to them is like one that never was.
func open(r *domain.GuardedTx, id ID) (*file, error) {
	k, err := cardOf(r, id)
	if err != nil {
		return nil, err
	}
	of, c, err := about(r, k.Case, k.Handoff)
	if errors.Is(err, domain.NotFound) {
		return nil, errNoLetter
	}
	if r.Line.Handoff = k.Handoff; of != "" {
		r.Line.Case = of
	}
	if err == nil {
		_, err = r.Open(rightToRead(of != ""), c, errNoLetter, k.Owner)
	}
	if errors.Is(err, domain.Forbidden) {
		if f, failed := kept(r, id); f == nil { // the card outlives the letter of an offer
			err = cmp.Or(failed, errNoLetter)
		}
	}
	if err != nil {
		return nil, err
	}
	return load(r, id)
}

// caseIDOf is the case a letter is about: its own, or the one that its handoff has brought since.
func caseIDOf(tx domain.Tx, id domain.CaseID, handoff domain.HandoffID) (domain.CaseID, error) {
	if id != "" || handoff == "" {
		return id, nil
	}
	h, err := referral.HandoffsTable.Row(tx, domain.NodeOwner, handoff)
	return h.Case, err
}

// about is caseIDOf, and what the authorizer judges for such a letter.
func about(tx domain.Tx, id domain.CaseID, handoff domain.HandoffID) (of domain.CaseID, c domain.Unopened, err error) {
	if of, err = caseIDOf(tx, id, handoff); err == nil {
		c, err = referral.About(tx, of, handoff)
	}
	return of, c, err
}

func caseOf(tx domain.Tx, l Letter) (*domain.Case, error) {
	id, err := caseIDOf(tx, l.Case, l.Handoff)
	if id == "" {
		return nil, err
	}
	c, err := domain.CaseOf(tx, id)
	return &c, err
}

// save writes the letter as its next version.
func (f *file) save() error {
	f.l.Version++
	return f.put()
}

// put writes the letter and its card.
func (f *file) put() error {
	if f.l.State == Dropped {
		f.source = nil
	}
	if f.source != nil && !f.followsCase() {
		f.source.Parts = trimSource(f.source.Parts, f.l.Parts)
	}
	if err := letterRowsTable.Put(f.tx, f.owner, f.l.ID, letterRow{f.l, f.source}); err != nil {
		return fmt.Errorf("write letter %s: %w", f.l.ID, err)
	}
	if err := LetterCardsTable.Put(f.tx, domain.NodeOwner, f.l.ID, CardRow{
		Filing: f.l.Filing(),
		Owner:  f.owner,
	}); err != nil {
		return fmt.Errorf("write the card of letter %s: %w", f.l.ID, err)
	}
	return nil
}

// mayPrepare is the permission to write letters: that of preparing an offer, or
// an answer where there is no case yet.
func (svc *Service) mayPrepare(by domain.Actor, f *file) error {
	if err := svc.mayRead(by, f); err != nil || f.c == nil {
		return err
	}
	return svc.cfg.Authorizer.Check(f.tx, by, domain.PrepareOffer, f.c)
}

// mayRead checks that by may read the case of a letter or, without a case, has the secrecy
// groups of its handoff. A handover closes drafts too, because they quote the case.
func (svc *Service) mayRead(by domain.Actor, f *file) error {
	c, err := f.guarded()
	if err != nil {
		return err
	}
	return c.May(f.tx, svc.cfg.Authorizer, by, rightToRead(f.c != nil))
}

func rightToRead(caseIsHere bool) domain.Action {
	if !caseIsHere {
		return domain.PrepareAnswer
	}
	return domain.ReadCase
}

// guarded is what the authorizer judges for the letter.
func (f *file) guarded() (domain.Unopened, error) {
	if f.c != nil {
		return f.c.Unopened(), nil
	}
	return referral.About(f.tx, "", f.l.Handoff)
}

// nameIn notes in a line of the trail what f is about.
func (f *file) nameIn(line *domain.AuditEntry) {
	line.Handoff = f.l.Handoff
	if f.c != nil {
		line.Case = f.c.ID
	}
}
