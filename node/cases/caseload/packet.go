package caseload

import (
	"fmt"
	"slices"
	"time"

	"serasi/node/cases/letter"
	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/revocation"
)

// Export returns the file of the released case as it would travel now: everything but the contents
// of the documents. The caller has asked the authorizer.
func (cs *Cases) Export(tx domain.Tx, r disclosure.DisclosurePermit) (Bundle, error) {
	b, err := cs.bundle(tx, r.Case().ID)
	return b.withoutLostDocuments(), err
}

// ForNextBalai adds to an exported case what only the balai that takes it over gets: the holds on erasure, and how its earlier
// transfers went. The person's own copy must not have them, because a hold can tell of an investigation.
func (b Bundle) ForNextBalai(tx domain.Tx) (_ Bundle, err error) {
	b.Steps = slices.Clone(b.Steps)
	if err := addCourses(tx, b.Case.ID, b.Balai, b.Steps); err != nil {
		return b, err
	}
	b.Holds, _, err = privacy.HoldsToSend(tx, b.Case, b.Balai)
	return b, err
}

// MarkOf returns the mark that the file of a case has now.
func (cs *Cases) MarkOf(tx domain.Tx, id domain.CaseID) (VersionStamp, error) {
	b, err := cs.bundle(tx, id)
	return b.Mark(), err
}

// bundle has its rows in a fixed order, so the same case gives the same bundle.
func (cs *Cases) bundle(tx domain.Tx, id domain.CaseID) (Bundle, error) {
	b := Bundle{Format: BundleFormat, Balai: cs.cfg.Balai, KeepsAlert: true}
	var err error
	if b.Case, err = domain.CaseOf(tx, id); err != nil {
		return b, err
	}
	b.Case.Arrived, b.Case.Lapsed, b.Case.Unsettled, b.Case.LostGroups = time.Time{}, "", "", 0 // they are true only here
	if b.Person, err = domain.PersonOf(tx, b.Case); err != nil {
		return b, err
	}
	if b.Steps, err = domain.StepsTable.Rows(tx, id); err != nil {
		return b, err
	}
	if b.Notes, err = domain.NotesTable.Rows(tx, id); err != nil {
		return b, err
	}
	if b.Documents, err = domain.DocumentsTable.Rows(tx, id); err != nil {
		return b, err
	}
	if b.Consents, err = disclosure.ConsentsToSend(tx, b.Case); err != nil {
		return b, err
	}
	if b.Filled, err = formsToSend(tx, id); err != nil {
		return b, err
	}
	if b.Care, err = care.Read(tx, id, table.OfRecords()...); err != nil {
		return b, err
	}
	if b.Retractions, err = revocation.RetractionsTable.Rows(tx, id); err != nil {
		return b, err
	}
	b.Letters, err = signedLetters(tx, id)
	return b, err
}

// signedLetters are the letters of a case that somebody signed, here or at the balai it came from.
// Drafts do not travel: nobody has approved them yet.
func signedLetters(tx domain.Tx, id domain.CaseID) ([]letter.Letter, error) {
	list, err := letter.LettersTable.Rows(tx, id)
	return slices.DeleteFunc(list, func(l letter.Letter) bool { return !l.State.Final() || isRetractedLetter(l) }), err
}

// Addenda returns what another balai may lack of the exported case: what was written while a
// transfer of it was under way, here or elsewhere, and the documents that did not go
// with the file. Some of it may be there already; Attach adds nothing twice.
func (b Bundle) Addenda(tx domain.Tx, of Owed) (_ Addenda, err error) {
	a := Addenda{Handoff: of.Handoff}
	b.Notes, b.Consents, b.Documents = slices.Clone(b.Notes), slices.Clone(b.Consents), slices.Clone(b.Documents)
	b = b.withoutEarlierVersions()
	a.Retractions = b.Retractions
	a.Notes, a.Consents, a.Filled, a.Care = b.Notes, b.Consents, b.Filled, b.Care
	if of.Since.IsZero() {
		a.Notes = slices.DeleteFunc(b.Notes, func(n domain.Note) bool { return n.Handoff == "" })
		a.Consents = slices.DeleteFunc(b.Consents, func(c domain.Consent) bool { return c.Handoff == "" })
		a.Filled, a.Care = b.Filled.Addenda(), b.Care.Addenda()
	}
	a.Documents = slices.DeleteFunc(b.Documents, func(d domain.Document) bool {
		switch {
		case d.Handoff == of.Handoff && d.Balai == b.Balai:
			return false
		case !of.Since.IsZero():
			return d.At.Before(of.Since) && !d.Addendum
		}
		return of.Has == nil || slices.Contains(of.Has, d.ID)
	})
	if !of.Since.IsZero() {
		a.Claims = slices.DeleteFunc(slices.Clone(b.Person.Claims), func(c domain.IdentityDetail) bool { return c.Balai != b.Balai })
		changes, err := changeNotes(tx, b.Case, of.Handoff)
		if err != nil {
			return a, err
		}
		a.Notes = append(a.Notes, changes...)
	}
	a.Letters = b.Letters // all of them: that of an offer is signed when the packet is packed already
	a.Succession, err = lateSuccession(tx, b.Case, of.Handoff)
	return a, err
}

// Place returns the case here that has a handle, if it ever travelled. Whoever
// receives a packet asks before writing its blobs, which belong to that case.
func (cs *Cases) Place(tx domain.Tx, handle string) (domain.CaseID, bool, error) {
	var id domain.CaseID
	found, err := domain.HandlesTable.Get(tx, domain.NodeOwner, handle, &id)
	if err != nil {
		return "", false, fmt.Errorf("look for a case by its handle: %w", err)
	}
	return id, found, nil
}
