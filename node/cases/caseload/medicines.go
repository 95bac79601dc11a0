package caseload

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/care/medchart"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

// Package medicines has the use cases. This file has what they share with a case's summary, and what they need of a case.

// A MedicineAccess says what somebody may do with the medicines of a case. The nurses of the team and the lead keep the
// list, and read all of it. Other readers need to work with health, or to be a carer whom the head lets give doses.
type MedicineAccess struct {
	Reads, Gives, Keeps bool
	InPart              bool                                   // Closed may hide medicines
	Closed              func(domain.ConfidentialityGroup) bool // the groups whose medicines need a grant that the reader lacks
	ClosedInForms       func(domain.ConfidentialityGroup) bool
}

// MedicineAccess is for a case that r has opened: to read its file, or only to assist.
func (a Assistance) MedicineAccess(r *domain.GuardedTx, by domain.Actor, c domain.Case, readsFile bool) (MedicineAccess, error) {
	member, _, err := a.authorizer().MemberOf(r, by, c.ID)
	if err != nil {
		return MedicineAccess{}, err
	}
	may := a.cs.caseIn(r, c, by.User).medicineAccess(by, member)
	if may.Gives && readsFile && r.May(access.Assist, &c) != nil { // by may read the case in an emergency only
		may = MedicineAccess{InPart: by.User != c.Lead, Closed: may.ClosedInForms, ClosedInForms: may.ClosedInForms}
	}
	if may.Reads {
		return may, nil
	}
	if !readsFile && !a.authorizer().HasCareView(r, by, c) {
		return may, nil
	}
	err = a.cs.authorizer.MaySee(r, by, c, domain.Specific, "")
	may.Reads = err == nil
	if errors.Is(err, domain.Forbidden) {
		return may, nil
	}
	return may, err
}

// medicineAccess gives nothing to a nurse who is only asked for a section.
func (f *caseTx) medicineAccess(by domain.Actor, m access.TeamMember) MedicineAccess {
	keeps := m.ProfessionFor(by) == staffing.Nurse && !m.Guest || by.User == f.c.Lead
	gives := keeps || m.ProfessionFor(by) == staffing.Carer && m.GivesDoses
	lacksGrant := func(g domain.ConfidentialityGroup) bool {
		authorizer := f.Assistance().authorizer()
		if authorizer.KeepsGroupForCare(f.tx, by, f.c, g) && (gives || authorizer.HasCareView(f.tx, by, f.c)) {
			return false
		}
		return f.authorizer.MaySee(f.tx, by, f.c, domain.Secret, g) != nil
	}
	// The case itself may have needed the grant, before a repair lost its group.
	seesAll := by.User == f.c.Lead || keeps && restorestate.NotUnchecked(f.tx, f.c.ID) == nil
	return MedicineAccess{
		Reads: gives, Gives: gives, Keeps: keeps, InPart: !seesAll,
		Closed: func(g domain.ConfidentialityGroup) bool { return !seesAll && lacksGrant(g) }, ClosedInForms: lacksGrant,
	}
}

// PersonRecords is what the medicine chart of a case needs of all cases of its person.
type PersonRecords struct {
	Cases     []domain.Case // that case, then the others that it may reveal
	Rows      domain.Tx     // also gives their tables about the person
	Allergies PersonAllergies

	DeathNoted time.Time // when one of Cases first recorded a death; zero if none did

	// Checked has every allergy that was ever recorded, also in confidential cases. It must never be shown.
	Checked  []medchart.Allergy
	HiddenIn map[care.ID]domain.CaseID // the confidential case of some of them
}

// PersonRecordsOf is for a caller who has opened c.
func PersonRecordsOf(tx domain.Tx, c domain.Case) (PersonRecords, error) {
	p, err := personFileOf(tx, c)
	if err != nil {
		return PersonRecords{}, err
	}
	known, err := p.allergies()
	if err != nil {
		return PersonRecords{}, err
	}
	out := PersonRecords{Cases: p.Known(), Rows: p.Rows, Allergies: known, Checked: known.periods, HiddenIn: map[care.ID]domain.CaseID{}}
	if out.DeathNoted, err = p.deathNoted(); err != nil {
		return PersonRecords{}, err
	}
	for _, other := range p.Hidden() {
		hidden, err := p.only(other.Case).allergies()
		if err != nil {
			return PersonRecords{}, err
		}
		for _, a := range hidden.periods {
			out.Checked, out.HiddenIn[a.ID] = append(out.Checked, a), other.ID
		}
	}
	return out, nil
}

// medicineList returns the lines of a case without their doses. now is in the balai's time zone.
func medicineList(tx domain.Tx, id domain.CaseID, now time.Time) ([]*medchart.Line, error) {
	steps, err := care.MedicinesTable.Rows(tx, id)
	_, offset := now.Zone()
	return medchart.New(medchart.History{Case: id, UTCOffset: offset / 60, Steps: steps}).Lines(), err
}

// withoutListed does not offer a medicine again that was stopped.
func withoutListed(named []forms.NamedMedicine, list []*medchart.Line) []forms.NamedMedicine {
	return slices.DeleteFunc(named, func(m forms.NamedMedicine) bool {
		return slices.ContainsFunc(list, func(l *medchart.Line) bool { return m.IsCalled(l.Head().Data.Name) })
	})
}

// UnlistedMedicines returns what the assessments name and the list lacks.
func (a Assistance) UnlistedMedicines(
	tx domain.Tx, by domain.Actor, c domain.Case, may MedicineAccess, list []*medchart.Line,
) ([]forms.NamedMedicine, error) {
	filled, err := answersFor(tx, c, a.cs.sightOf(tx, by, c))
	return slices.DeleteFunc(withoutListed(filled.Medicines(), list), func(m forms.NamedMedicine) bool {
		group := care.ConfidentialityOfMedicine(m.String())
		return group != "" && may.Closed(group)
	}), err
}

// Base returns what cs was made with, for a feature that only adds to cases.
func (cs *Cases) Base() feature.Base { return cs.cfg.Base }

// A RecordWriter adds records to a case in the transaction of another package's use case.
type RecordWriter struct{ f *caseTx }

// WriterOf is for a caller who has checked that by may write. The error is Conflict or Frozen unless the case is in care here.
func WriterOf(cs *Cases, tx domain.Tx, by domain.UserID, c domain.Case) (RecordWriter, error) {
	return RecordWriter{cs.caseIn(tx, c, by)}, checkInCare(c)
}

// NewRecord returns a record that is not stored yet.
func NewRecord[T any](w RecordWriter, data T) care.Record[T] { return newRecord(w.f, data) }

// PutRecords stores new records, and further versions of those that this balai wrote.
func PutRecords[T any](w RecordWriter, t stored.Table[care.Record[T]], list ...care.Record[T]) error {
	for _, r := range list {
		r.Handoff = cmp.Or(w.f.OutgoingTransfer(), r.Handoff)
		if err := put(w.f.tx, t, w.f.c.ID, string(r.ID), r); err != nil {
			return err
		}
	}
	return w.f.Save(len(list) > 0)
}

// voidDoseDigest must follow every write and removal of a row. It drops a medchart.Digest that the row makes untrue.
func voidDoseDigest(tx domain.Tx, t table.Name, owner domain.CaseID, row string) error {
	if t != table.Rounds && t != table.Medicines {
		return nil
	}
	digest, err := medchart.DoseDigestsTable.Row(tx, owner, owner)
	if err != nil || digest.Before == "" || t == table.Rounds && row >= care.RoundPrefix(digest.Before) {
		return err
	}
	return tx.Delete(table.DoseDigests, string(owner), string(owner))
}
