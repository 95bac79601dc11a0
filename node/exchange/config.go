package exchange

import (
	"context"
	"io"
	"sync"
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/standing"
	"serasi/node/loop"
	"serasi/node/report"
	"serasi/node/room"
)

// Cases are the use cases on cases that an exchange needs. caseload.Cases is
// one.
type Cases interface {
	// Enter opens a case that was begun elsewhere, inside a transaction.
	Enter(tx casework.Tx, by casework.Actor, l caseload.Legacy) (casework.Case, caseload.Mark, error)
	StoreArchived(context.Context, caseload.Bundle, [][]byte) (caseload.Archived, error)
	EnterArchived(casework.Tx, casework.Actor, caseload.Archived, casework.Intake) (casework.Case, caseload.Mark, error)
	// Withdraw takes an entered case back if nobody has touched it; why says
	// why it stays.
	Withdraw(tx casework.Tx, by casework.Actor, id casework.CaseID, mark caseload.Mark) (why string, err error)

	PassOnNews(tx casework.Tx, by casework.Actor, id casework.CaseID, row string, news []caseload.LegacyFact) error

	// These do the same for beds, goals and documents. Each Withdraw takes the receipt of its Enter.
	EnterBeds(casework.Tx, care.House) (receipt []string, err error)
	WithdrawBeds(tx casework.Tx, receipt []string) error
	EnterGoal(casework.Tx, casework.Actor, casework.CaseID, care.Goal) (number string, receipt []string, err error)
	WithdrawGoal(tx casework.Tx, by casework.Actor, id casework.CaseID, receipt []string) error
	EnterOutcome(casework.Tx, casework.Actor, casework.Action, casework.CaseID, caseload.Outcome) (string, []string, error)
	WithdrawOutcome(tx casework.Tx, by casework.Actor, id casework.CaseID, receipt []string) error
	StoreContent(context.Context, casework.Actor, casework.Document, []byte) (casework.Document, error)
	EnterDocument(casework.Tx, casework.Actor, casework.Document) (number string, receipt []string, err error)
	WithdrawDocument(tx casework.Tx, by casework.Actor, id casework.CaseID, receipt []string) error
}

// Files holds the contents of documents.
type Files interface {
	OpenBlob(owner, name string) (io.ReadCloser, error)
}

// Config is what a Service needs. All of it is required.
type Config struct {
	room.Base
	Cases   Cases
	Files   Files
	Doubles func(p casework.Person, limit int) []caseload.Match          // who may be registered as p already
	Forget  func(casework.CaseID)                                        // takes a case out of the index
	Copy    func(casework.Tx, standing.Release) (caseload.Bundle, error) // all that is kept of a case
	// BalaiName is for the page of an archive; nil shows codes.
	BalaiName func(casework.BalaiCode) string
	// Report returns the report of a month, as outsiders may see it if outside, and Served whom it
	// counts. Both return the errors of report.Service.
	Report func(ctx context.Context, by casework.Actor, month report.Month, outside bool) (report.Report, error)
	Served func(casework.Tx, report.Month) ([]casework.CaseID, error)
}

// Check returns all that is wrong with c.
func (c Config) Check() error {
	return casework.Lacking("exchange", map[string]bool{
		"Cases":   c.Cases == nil,
		"Files":   c.Files == nil,
		"Doubles": c.Doubles == nil,
		"Forget":  c.Forget == nil,
		"Copy":    c.Copy == nil,
		"Report":  c.Report == nil,
		"Served":  c.Served == nil,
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
func (svc *Service) wake() { loop.Ring(svc.bell) }
