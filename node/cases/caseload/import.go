package caseload

import (
	"context"
	"errors"

	"serasi/node/cases/caseload/registerimport"
	"serasi/node/domain"
)

// The files import*.go enter and withdraw the rows of an import. They stay in this package because a case is opened,
// housed and marked there by the same private steps as at the front desk.

// RegisterImport returns the use cases that compare a register with the cases, and that repair earlier imports.
func (cs *Cases) RegisterImport() *registerimport.Service {
	return registerimport.New(registerimport.Config{
		Guard:         cs.cfg.Guard,
		Balai:         cs.cfg.Balai,
		Open:          func(tx domain.Tx, c domain.Case, by domain.UserID) registerimport.File { return cs.caseIn(tx, c, by) },
		AllCases:      cs.allIDs,
		CheckEditable: cs.editableOrClosed,
		Allergies: func(tx domain.Tx, c domain.Case) (allergyRecord, error) {
			records, err := PersonRecordsOf(tx, c)
			return records.Allergies.List, err
		},
	})
}

func (cs *Cases) allIDs(tx domain.Tx) (all []domain.CaseID, _ error) {
	if !cs.indexer.IsReady() {
		return nil, domain.Conflict.Because("the node is still reading its cases; try again in a moment")
	}
	for q := (domain.Query{Limit: 100}); ; {
		ids, next, err := cs.ids(tx, q)
		all, q.Cursor = append(all, ids...), next
		if err != nil || next == "" {
			return all, err
		}
	}
}

// AddToPerson is that of registerimport.File.
func (f *caseTx) AddToPerson(claims ...domain.IdentityDetail) error {
	return f.addClaims(f.stampClaims(claims, f.by, f.now))
}

// HasSignsOfDanger is that of registerimport.File.
func (f *caseTx) HasSignsOfDanger() (bool, error) {
	risks, err := DangersOf(f.tx, f.c, f.cfg.Balai)
	if err != nil {
		return false, err
	}
	return risks.HasSigns(), nil
}

// TakeFormerNumbersFromNotes gives the cases that an earlier release imported their Case.FormerNumber. It leaves
// their revision: the file says nothing new.
func TakeFormerNumbersFromNotes(ctx context.Context, cs *Cases) error {
	wants := func(tx domain.Tx, c domain.Case) bool {
		number, err := registerimport.FormerNumberInNote(tx, c)
		return err == nil && number != "" // doctor tells of damage
	}
	return upgradeCases(ctx, cs.cfg.Store, wants, func(tx domain.Tx, id domain.CaseID) error {
		f, err := cs.loadCase(tx, id, "")
		if errors.Is(err, domain.NotFound) { // erased meanwhile
			return nil
		}
		if err != nil {
			return err
		}
		number, err := registerimport.FormerNumberInNote(tx, f.c)
		if err != nil || number == "" {
			return err
		}
		f.c.FormerNumber = number
		p, err := domain.PersonOf(tx, f.c)
		if err != nil {
			return err
		}
		f.indexAfterCommit(domain.EntryOf(f.c, p))
		return put(tx, domain.CasesTable, id, string(id), f.c)
	})
}
