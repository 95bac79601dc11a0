package importexport

import (
	"context"
	"io"
	"sync"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/caseload/registerimport"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/disclosure"
	"serasi/node/office/report"
	"serasi/node/platform/feature"
	"serasi/node/platform/loop"
)

// Cases are the use cases on cases that an exchange needs. caseload.Cases is
// one.
type Cases interface {
	// Enter opens a case that was begun elsewhere, inside a transaction.
	Enter(tx domain.Tx, by domain.Actor, l caseload.Legacy) (domain.Case, caseload.VersionStamp, error)
	StoreArchived(context.Context, caseload.Bundle, [][]byte) (caseload.Archived, error)
	EnterArchived(domain.Tx, domain.Actor, caseload.Archived, domain.Intake) (domain.Case, caseload.VersionStamp, error)
	// Withdraw takes an entered case back if nobody has touched it; why says
	// why it stays.
	Withdraw(tx domain.Tx, by domain.Actor, id domain.CaseID, mark caseload.VersionStamp) (why string, err error)

	RegisterImport() *registerimport.Service
	FindCard(tx domain.Tx, by domain.Actor, id domain.CaseID) (domain.Card, error)
	ReportDouble(tx domain.Tx, older, newer domain.CaseID) error

	// These do the same for beds, goals and documents. Each Withdraw takes the receipt of its Enter.
	EnterBeds(domain.Tx, care.Dormitory) (receipt []string, err error)
	WithdrawBeds(tx domain.Tx, receipt []string) error
	EnterGoal(domain.Tx, domain.Actor, domain.CaseID, care.Goal) (number string, receipt []string, err error)
	WithdrawGoal(tx domain.Tx, by domain.Actor, id domain.CaseID, receipt []string) error
	EnterOutcome(domain.Tx, domain.Actor, domain.Action, domain.CaseID, caseload.Outcome) (string, []string, error)
	WithdrawOutcome(tx domain.Tx, by domain.Actor, id domain.CaseID, receipt []string) error
	StoreContent(context.Context, domain.Actor, domain.Document, []byte) (domain.Document, error)
	EnterDocument(domain.Tx, domain.Actor, domain.Document) (number string, receipt []string, err error)
	WithdrawDocument(tx domain.Tx, by domain.Actor, id domain.CaseID, receipt []string) error
}

// Files holds the contents of documents.
type Files interface {
	OpenBlob(owner, name string) (io.ReadCloser, error)
}

// Config is what a Service needs. All of it is required.
type Config struct {
	feature.Base
	Cases           Cases
	Files           Files
	FindDuplicates  func(p domain.Person, limit int) []caseload.Match                     // who may be registered as p already
	RemoveFromIndex func(domain.CaseID)                                                   // takes a case out of the index
	ExportCase      func(domain.Tx, disclosure.DisclosurePermit) (caseload.Bundle, error) // all that is kept of a case
	// BalaiName is for the page of an archive; nil shows codes.
	BalaiName func(domain.BalaiCode) string
	// Report returns the report of a month, as outsiders may see it if outside, and ServedCases whom it
	// counts. Both return the errors of report.Service.
	Report      func(ctx context.Context, by domain.Actor, month report.Month, outside bool) (report.Report, error)
	ServedCases func(domain.Tx, report.Month) ([]domain.CaseID, error)
}

// Check returns all that is wrong with c.
func (c Config) Check() error {
	return domain.Lacking("exchange", map[string]bool{
		"Cases":           c.Cases == nil,
		"Files":           c.Files == nil,
		"FindDuplicates":  c.FindDuplicates == nil,
		"RemoveFromIndex": c.RemoveFromIndex == nil,
		"ExportCase":      c.ExportCase == nil,
		"Report":          c.Report == nil,
		"ServedCases":     c.ServedCases == nil,
	})
}

// Service holds the use cases on imports and archives. Long work is done by Run; all methods may be
// called concurrently.
type Service struct {
	cfg  Config
	bell chan struct{} // there is work

	decoding sync.Mutex  // held while a file lies unpacked in memory, so that only one does
	writing  sync.Mutex  // held while rows are read and written back
	running  *comparison // of the import that the last batch was of; writing guards it

	mu   sync.Mutex    // guards step
	step chan struct{} // closed and made new at each step of the work
}

// New returns the use cases. Imports make no progress until Run is called.
func New(c Config) (*Service, error) {
	if err := c.Check(); err != nil {
		return nil, err
	}
	return &Service{cfg: c, bell: make(chan struct{}, 1), step: make(chan struct{})}, nil
}

func (svc *Service) now() time.Time { return svc.cfg.Clock().UTC().Round(0) }

// wake tells Run that there is work.
func (svc *Service) wake() { loop.Wake(svc.bell) }
