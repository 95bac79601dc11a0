package registerimport

import (
	"cmp"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/cases/caseload/internal/casewrite"
	"serasi/node/cases/caseload/internal/timeline"
	"serasi/node/domain"
	"serasi/node/domain/care"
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

// BacklogDay gives the file of somebody who is being served its turn to be completed.
func BacklogDay(f casewrite.File, inDanger bool) domain.Day {
	if !f.Case().Stage.NeedsAgreement() {
		return ""
	}
	serial, _ := strconv.Atoi(f.Case().Number[strings.LastIndex(f.Case().Number, "-")+1:]) // an archive has no number yet
	atRisk := inDanger || f.Case().Alert != "" || f.Case().Urgency != domain.NotUrgent
	return care.BacklogDay(f.Day(f.Now()), serial, atRisk)
}

// importStep returns the step with which an import of this balai opened c, and when. The time is zero for any other case.
func importStep(tx domain.Tx, c domain.Case, here domain.BalaiCode) (timeline.Row, time.Time, error) {
	rows, err := timeline.StepsTable.Rows(tx, c.ID)
	step, found := domain.First(rows, func(r timeline.Row) bool {
		return r.What == domain.WasOpened && r.Balai == here && r.Words == BegunElsewhere
	})
	if !found || !step.Imported.At.IsZero() {
		return step, step.Imported.At, err
	}
	var own domain.Person // earlier releases kept the time only here
	_, err = domain.PersonsTable.Get(tx, c.ID, c.Person, &own)
	return step, own.Created, err
}

// ImportedAt returns when this balai imported c, or zero.
func ImportedAt(tx domain.Tx, c domain.Case, here domain.BalaiCode) (time.Time, error) {
	_, at, err := importStep(tx, c, here)
	return at, err
}
