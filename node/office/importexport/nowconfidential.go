package importexport

import (
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
)

// An import is kept for weeks, and a person in it may become confidential meanwhile. Their rows then close for every
// reader without the grant, the uploader included.
//
// A case that was already confidential at the upload, or was opened as such, closes no row. Otherwise anybody could
// upload a list of names, and see from the closed rows who has a confidential case.

// mostSimilar is how many cases the search for duplicates offers for one row.
const mostSimilar = 20

// hideNowConfidential empties the rows that are, or may be, about somebody whose case has become hidden from by.
func (svc *Service) hideNowConfidential(tx domain.Tx, by domain.Actor, u Upload, rows []ImportRow) error {
	if !u.namesClients() {
		return nil
	}
	check := confidentialCheck{svc: svc, tx: tx, by: by, reader: svc.reader(u)}
	for i, r := range rows {
		closes, err := check.closes(r)
		if err != nil {
			return err
		}
		if closes {
			rows[i] = r.closed(CellFault{Column: -1, Words: "this row may be about somebody whose case is confidential"})
		}
	}
	return nil
}

// namesClients reports whether the rows of u are about people who have, or will have, a case.
func (u Upload) namesClients() bool {
	return slices.Contains([]string{OfPeople, OfPlans, OfDocuments, OfProgrammes}, u.Holds())
}

// A confidentialCheck judges the rows of one import for one reader.
type confidentialCheck struct {
	svc    *Service
	tx     domain.Tx
	by     domain.Actor
	reader *tableReader
}

func (k confidentialCheck) closes(r ImportRow) (bool, error) {
	// The import stored these cases in the row while its uploader could know of them, so closing the row reveals nothing.
	matched := slices.Concat(r.Twins, []domain.CaseID{r.Case, r.For})
	possible, err := k.possibleCases(r)
	if err != nil {
		return false, err
	}
	if r.Known == knownHidden { // its case was hidden already when the row was matched with it
		matched, possible = r.Twins, []domain.CaseID{r.For}
	}
	for _, id := range slices.Concat(matched, possible) {
		if id == "" {
			continue
		}
		isHidden, since, err := caseload.HiddenSince(k.tx, k.svc.cfg.Authorizer, k.by, id)
		if err != nil {
			return false, err
		}
		couldBeKnown := slices.Contains(matched, id) || since.After(k.reader.At)
		if isHidden && couldBeKnown {
			return true, nil
		}
	}
	return false, nil
}

// possibleCases returns whom a row may be about if it has opened no case and was matched with none: it was refused,
// held back or never run, or it repeats another row. Its person may have been registered since.
func (k confidentialCheck) possibleCases(r ImportRow) ([]domain.CaseID, error) {
	isPerson := len(r.Cells) > 0 && (r.Aside == "" || r.Aside == AsideSheet)
	if !isPerson || r.For != "" {
		return nil, nil
	}
	ofFirstRow, err := caseOfKnown(k.tx, k.reader.ID, r)
	if err != nil {
		return nil, err
	}
	return append(casesOf(k.svc.cfg.FindDuplicates(k.reader.read(r).person(), mostSimilar)), ofFirstRow), nil
}
