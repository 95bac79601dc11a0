// Package registerimport relates the old registers that a balai imports to its cases: it tells a worker what a row says
// that the case lacks, gives an imported case its turn to be completed, and repairs the imports of earlier releases.
//
// Package importexport reads the spreadsheets, and package caseload opens the cases and builds the Service.
package registerimport

import (
	"serasi/node/cases/caseload/internal/casewrite"
	"serasi/node/cases/caseload/internal/stagework"
	"serasi/node/cases/caseload/internal/timeline"
	"serasi/node/domain"
	"serasi/node/domain/care"
)

// PartImport is the word of the audit trail for a case that came from a table. It is stored.
const PartImport = "import"

// BegunElsewhere are the words of the step with which an import opens a case. They say why the case is at its stage
// without what the stage asks for. They are stored, and are how an imported case is recognised.
const BegunElsewhere = "imported from the records kept before"

// A File is a case inside a transaction, with what the repair of an import needs of the rest of the case file.
type File interface {
	casewrite.File
	Timeline() timeline.Timeline
	StageWork() stagework.Reader

	// AddToPerson adds claims about the person, in the name of By.
	AddToPerson(claims ...domain.IdentityDetail) error
	// HasSignsOfDanger reports whether a case of the person has a sign of danger.
	HasSignsOfDanger() (bool, error)
}

// Config is what a Service needs. All of it is required.
type Config struct {
	domain.Guard
	Balai domain.BalaiCode

	// Open returns a case for writing in the name of by. It checks no access.
	Open func(tx domain.Tx, c domain.Case, by domain.UserID) File
	// AllCases lists every case. The error is Conflict while the node is still building its index.
	AllCases func(tx domain.Tx) ([]domain.CaseID, error)
	// CheckEditable returns nil if this balai may change c now. A closed case may be corrected too.
	CheckEditable func(c domain.Case) error
	// Allergies returns the list of allergies that holds for the person of c.
	Allergies func(tx domain.Tx, c domain.Case) (care.Record[care.Allergies], error)
}

// Service holds the use cases. All methods may be called concurrently.
type Service struct{ cfg Config }

// New returns the use cases.
func New(c Config) *Service { return &Service{cfg: c} }
