package caseload

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/platform/access"
)

// ImportedRegister is the source of the signs of danger that an import raises.
var ImportedRegister = domain.Label{ID: "Daftar yang diimpor", EN: "Imported register"}

// PossibleLeads returns the colleagues who can lead a case, by name.
func PossibleLeads(tx domain.Tx) (leads []domain.Colleague, err error) {
	staff, err := access.StaffOf(tx)
	for _, u := range staff {
		if !u.Disabled && (slices.Contains(u.Roles, domain.Worker) || slices.Contains(u.Roles, domain.Supervisor)) {
			leads = append(leads, domain.Colleague{ID: u.ID, Name: u.Name, Roles: u.Roles, Unit: u.Unit})
		}
	}
	slices.SortStableFunc(leads, func(a, b domain.Colleague) int { return cmp.Compare(a.Name, b.Name) })
	return leads, err
}

// backlogDay gives the file of somebody who is being served its turn to be completed.
func (f *caseTx) backlogDay(inDanger bool) domain.Day {
	if !f.c.Stage.NeedsAgreement() {
		return ""
	}
	serial, _ := strconv.Atoi(f.c.Number[strings.LastIndex(f.c.Number, "-")+1:]) // an archive has no number yet
	atRisk := inDanger || f.c.Alert != "" || f.c.Urgency != domain.NotUrgent
	return care.BacklogDay(f.day(f.now), serial, atRisk)
}

// importStep returns the step with which an import of this balai opened c, and when. The time is zero for any other case.
func importStep(tx domain.Tx, c domain.Case, here domain.BalaiCode) (stepRow, time.Time, error) {
	rows, err := stored.Rows[stepRow](tx, table.Steps, c.ID)
	step, found := domain.First(rows, func(r stepRow) bool {
		return r.What == domain.WasOpened && r.Balai == here && r.Words == begunElsewhere
	})
	if !found || !step.Imported.At.IsZero() {
		return step, step.Imported.At, err
	}
	var own domain.Person // earlier releases kept the time only here
	_, err = tx.Get(table.Persons, string(c.ID), string(c.Person), &own)
	return step, own.Created, err
}

// ImportedAt returns when this balai imported c, or zero.
func ImportedAt(tx domain.Tx, c domain.Case, here domain.BalaiCode) (time.Time, error) {
	_, at, err := importStep(tx, c, here)
	return at, err
}

// readMissingWork adds what tells whether a file lacks its assessment or its plan. Most cases need neither table.
func readMissingWork(tx domain.Tx, d *care.Dossier) (err error) {
	if d.Case.State != domain.Open {
		return nil
	}
	if care.PlanOf(d.Care.Plans).Current == nil {
		d.Care.Services, err = records[care.Service](tx, table.Services, d.Case.ID)
	}
	if err != nil || d.Imported.Backlog == "" {
		return err
	}
	sheets, err := stored.Rows[forms.Sheet](tx, table.FormSheets, d.Case.ID)
	bySocialWorker := func(g forms.Signature) bool { return g.Profession == forms.SocialWorker }
	d.Assessed = slices.ContainsFunc(sheets, func(s forms.Sheet) bool {
		code, _, _, _ := s.Form.Split()
		return code == forms.Assessment && slices.ContainsFunc(s.Signatures, bySocialWorker)
	})
	return err
}
