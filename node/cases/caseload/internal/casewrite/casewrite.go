// Package casewrite gives one case inside one transaction to the packages that each own a subject of the case file.
//
// Package caseload opens the transaction, checks access and writes the audit line. These packages do none of that,
// and store rows only through the File.
package casewrite

import (
	"crypto/sha256"
	"fmt"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
)

// A File is one case inside one transaction, as the packages below caseload see it. Its only implementation is
// the transaction type of package caseload, which these packages cannot name, because caseload imports them.
type File interface {
	Tx() domain.Tx
	// Case is the case as it shall be: the next Save stores a change.
	Case() *domain.Case
	// By is the user who writes. It is empty for work of the node itself.
	By() domain.UserID
	Now() time.Time
	Balai() domain.BalaiCode
	Zone() *time.Location
	NewID() string

	// Day is the day of at at the balai.
	Day(at time.Time) domain.Day
	// OnDay is a moment of day after last: noon, so that it is the same day at every balai.
	OnDay(day domain.Day, last time.Time) time.Time
	// Knows reports whether something of one case of a person may show in their case c.
	Knows(c, other domain.Case) bool

	// Writer is for the function Put.
	Writer() stored.Writer
	// Step adds a line to the history of the case.
	Step(s domain.HistoryEntry) error
	// Save stores the case if it has changed. touched says that one of its rows has.
	Save(touched bool) error

	// NewTask returns a task that is not stored yet.
	NewTask(task care.Task) care.Record[care.Task]
	// PutTask stores a task, and does not save the case.
	PutTask(task care.Record[care.Task]) error
	// SaveTask stores a task, and saves the case.
	SaveTask(task care.Record[care.Task]) error

	// OutgoingTransfer is the transfer that takes along what is written now, or "".
	OutgoingTransfer() domain.HandoffID
	// Other returns another case in the same transaction, for work of the node. The error is NotFound if it was erased.
	Other(id domain.CaseID) (File, error)
}

// A Loader returns a case for work of the node. The error is NotFound if it was erased.
type Loader func(tx domain.Tx, id domain.CaseID) (File, error)

// RowID is the same whenever c, as it stands, says the same words at the same time.
func RowID(c domain.Case, at time.Time, words string) string {
	id := sha256.Sum256(fmt.Append(nil, c.Handle, at.UnixNano(), words))
	return fmt.Sprintf("%x", id[:16])
}

// Later returns the later of two times.
func Later(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}

// Earlier returns the earlier of two times.
func Earlier(a, b time.Time) time.Time {
	if b.Before(a) {
		return b
	}
	return a
}

// IsResponsible reports whether this balai answers for a case that has not ended.
func IsResponsible(c domain.Case) bool {
	return c.State == domain.Open || c.State == domain.OnOffer
}

// CheckInCare returns nil if the person is in the care of this balai, also during a transfer, and whether
// or not the ledger is reachable: care goes on meanwhile, and what is recorded of it follows the case.
func CheckInCare(c domain.Case) error {
	if c.InCare() || c.TakesAddenda {
		return nil
	}
	return c.Editable()
}

// AccountOf returns an account, or none if it is not of this balai.
func AccountOf(tx domain.Tx, id domain.UserID) (u domain.User, err error) {
	if id != "" {
		_, err = domain.UsersTable.Get(tx, domain.NodeOwner, id, &u)
	}
	return u, err
}

// clockSlack is how far ahead the clock of the PC at the desk may be.
const clockSlack = 5 * time.Minute

// FutureTimeFieldErrors returns a fault of the field "at" if that time has not come yet.
func FutureTimeFieldErrors(at, now time.Time) []domain.FieldError {
	if at.After(now.Add(clockSlack)) {
		return []domain.FieldError{{Field: "at", Words: "is in the future"}}
	}
	return nil
}

// ArchiveOrigin stands for this balai in rows that come back from an archive. Anybody can edit an
// archive, so its rows must not pass for what a colleague here wrote or signed.
const ArchiveOrigin domain.BalaiCode = "ARSIP"

// TasksOpen returns nil if something may be left to do for c here.
func TasksOpen(c domain.Case) error {
	if c.State == domain.HandedOver {
		return c.Editable()
	}
	return nil
}

// HasEnded reports whether a case was closed or handed over.
func HasEnded(c domain.Case) bool {
	return c.State == domain.Closed || c.State == domain.HandedOver
}

// Put stores a row under the case, and does not save the case.
func Put[T any](f File, t stored.Table[T], id string, row T) error {
	return t.Put(f.Writer(), f.Case().ID, id, row)
}
