package caseload

import (
	"bytes"
	"cmp"
	"context"
	"slices"

	"serasi/node/cases/caseload/internal/casewrite"
	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
)

// Archived is a case from an archive whose documents are stored already.
type Archived struct {
	bundle Bundle
	id     domain.CaseID // that it gets here
}

// CheckArchived refuses an archive whose case is still here, was erased here, or lacks a form.
func CheckArchived(tx domain.Tx, b Bundle) error {
	refuse := func(words string) error {
		return domain.JoinFieldErrors(domain.FieldError{Field: "file", Words: words})
	}
	imported := b.Case.ID // or the case that an earlier import made of it
	if _, err := importedArchivesTable.Get(tx, domain.NodeOwner, b.Case.ID, &imported); err != nil {
		return err
	}
	erased := func(e privacy.Erasure) bool {
		return !e.Confirmed.IsZero() && (slices.Contains(e.Cases, b.Case.ID) || slices.Contains(e.Cases, imported))
	}
	erasures, err := privacy.ErasuresTable.Rows(tx, domain.NodeOwner)
	switch {
	case err != nil:
		return err
	case slices.ContainsFunc(erasures, erased):
		return refuse("holds a case that was erased here; destroy this copy")
	case !caseErased(tx, b.Case.ID), !caseErased(tx, imported):
		return refuse("holds a case that this balai still has")
	}
	for _, s := range b.Filled.Sheets {
		_, builtIn := forms.BuiltInByRef(s.Form)
		if !builtIn && !slices.ContainsFunc(b.Filled.Forms, func(f forms.Form) bool { return f.Ref() == s.Form }) {
			return refuse("is damaged or incomplete; save or download it again")
		}
	}
	return nil
}

// StoreArchived keeps the contents of the documents of b, outside any transaction, for EnterArchived.
// If that never follows, housekeeping removes them.
func (cs *Cases) StoreArchived(ctx context.Context, b Bundle, contents [][]byte) (a Archived, err error) {
	a = Archived{b, domain.CaseID(cs.cfg.NewID())}
	for i, content := range contents {
		d := &b.Documents[i]
		if d.Blob, d.Size, d.Digest, err = cs.cfg.Blobs.PutBlob(ctx, string(a.id), bytes.NewReader(content)); err != nil {
			return a, err
		}
	}
	return a, nil
}

// EnterArchived is Enter for a whole file. The case gets a new number and a new handle: only the
// ledger moves responsibility. Of in, it takes the lead and the unit.
func (cs *Cases) EnterArchived(tx domain.Tx, by domain.Actor, a Archived, in domain.Intake) (domain.Case, VersionStamp, error) {
	b, old := a.bundle, a.bundle.AssessedCase()
	f := &caseTx{Cases: cs, tx: tx, by: by.User, c: cs.newCase(by, in), now: cs.now()}
	c := &f.c
	c.ID, c.NumberThere, c.Opened, c.Stage, c.Mode = a.id, old.Number, cmp.Or(old.Opened, f.now), old.Stage, old.Mode
	c.Cluster, c.PPKS, c.Ragam, c.Confidentiality, c.Assessed = old.Cluster, old.PPKS, old.Ragam, old.Groups(), old.Assessed
	c.Urgency, c.Basis, c.Source, c.Need, c.Alert = old.Urgency, old.Basis, old.Source, old.Need, old.Alert
	c.FormerNumber = old.FormerNumber
	*c = c.WithConfidentiality(domain.Case{}) // only the head of this balai takes a case out of a group
	if old.Died.Valid() {
		c.Died = old.Died
	}
	if old.State == domain.Closed {
		c.State, c.Ended, c.Reason = domain.Closed, cmp.Or(old.Ended, f.now), old.Reason
	}
	faults := append(beforeBirthFieldErrors("at", f.day(c.Opened), b.Person), f.futureDayFieldErrors("at", f.day(c.Opened))...)
	refusal := cmp.Or(cs.unlock(tx, by, domain.Register, c.ID, nil), CheckArchived(tx, b), domain.JoinFieldErrors(faults...))
	if err := cmp.Or(refusal, f.checkBeforeImport()); err != nil {
		return *c, VersionStamp{}, err
	}
	if err := f.mergeArchived(b); err != nil {
		return *c, VersionStamp{}, err
	}
	if err := importedArchivesTable.Put(tx, domain.NodeOwner, b.Case.ID, c.ID); err != nil {
		return *c, VersionStamp{}, err
	}
	history := Legacy{Stage: c.Stage, Ended: c.Ended, Reason: c.Reason}
	history.Note = "Diimpor dari arsip kasus " + old.Number + ". Persetujuan berbagi data perlu diminta lagi."
	if err := f.writeLegacyHistory(history, c.Opened); err != nil {
		return *c, VersionStamp{}, err
	}
	if err := f.saveNew(); err != nil {
		return *c, VersionStamp{}, err
	}
	if old.Died.Valid() {
		if err := f.noteDeath(old.Died, f.now); err != nil {
			return *c, VersionStamp{}, err
		}
	}
	return *c, VersionStamp{Case: c.Revision, Person: f.own.Version}, cs.record(tx, by, domain.Import, ofImport, *c)
}

var importedArchivesTable = stored.Table[domain.CaseID]{Name: table.ImportedArchives}

func (f *caseTx) mergeArchived(b Bundle) error {
	m := &merger{caseTx: f, from: casewrite.ArchiveOrigin, blobs: map[domain.DocumentID]string{}}
	for _, d := range b.Documents {
		m.blobs[d.ID] = d.Blob
	}
	for _, form := range b.Filled.Forms { // also our own: this node may have been set up anew
		if err := m.addIfMissing(forms.FormsThereTable, string(form.Ref()), form); err != nil {
			return err
		}
	}
	b.Consents = clearedCopy(b.Consents, func(c *domain.Consent) { // the person may have withdrawn one since
		switch {
		case c.Scope != domain.ForSharing:
		case !c.At.Before(f.now):
			c.Withdrawn = c.At
		case c.Valid(f.now):
			c.Until = f.now
		}
	})
	b.Person.ID = domain.PersonID(f.cfg.NewID())
	return m.bundle(b.withoutAccounts(), true)
}

// withoutAccounts returns b with no row that names an account as its author, signer or reader.
func (b Bundle) withoutAccounts() Bundle {
	out := b.withoutAuthors()
	out.Notes = clearedCopy(b.Notes, func(n *domain.Note) { n.By, n.For = "", "" })
	out.Filled.Sheets = clearedCopy(b.Filled.Sheets, func(s *forms.FormInstance) {
		s.By, s.Signatures = "", clearedCopy(s.Signatures, func(g *forms.Signature) {
			if g.Name != "" && g.Signer == "" && g.Name != string(casewrite.ArchiveOrigin) {
				g.TypedBy = cmp.Or(g.TypedBy, string(g.Balai))
			}
			g.By, g.Name = "", cmp.Or(g.Name, string(casewrite.ArchiveOrigin)) // a signature needs one of the two
		})
	})
	return out
}
