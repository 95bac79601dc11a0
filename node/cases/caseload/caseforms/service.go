// Package caseforms implements the forms of a case: their definitions, the sheets that staff fill in and sign, and the
// sections that a colleague is asked for.
//
// Package caseload builds the Service, and gives it each case as a File. The functions that take a transaction or a
// File are for caseload's own use cases, and check no access.
package caseforms

import (
	"context"
	"time"

	"serasi/node/cases/caseload/internal/casewrite"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/forms"
)

// A File is a case inside a transaction, with what follows in the rest of the case file from a form.
type File interface {
	casewrite.File

	// EventTime is when the thing happened that is being recorded. It is Now unless SetEventTime was called.
	EventTime() time.Time
	SetEventTime(at time.Time)

	// PutAnswer stores an answer, and indexes the numbers of letters in it.
	PutAnswer(a forms.SavedSection) error
	// RecordAnswers turns answers about civil papers and programmes into records of the case.
	RecordAnswers(form forms.Classified, a forms.SavedSection) error
	// NotePlanned notes which signs of danger a sheet answers, if it is a safety plan.
	NotePlanned(s forms.FormInstance) error
	// RaiseUnmarked marks the person for each danger in a filling that has no sign yet.
	RaiseUnmarked(form forms.Classified, sheet forms.InstanceID, in Filling) error
}

// Config is what a Service needs. All of it is required.
type Config struct {
	domain.Guard
	Balai domain.BalaiCode
	Now   func() time.Time // in the zone of the balai

	// Open returns a case whose access was checked, for writing in the name of by.
	Open func(tx domain.Tx, c domain.Case, by domain.UserID) File
	// MaySeeGroup returns nil if by, who may read c, may see its answers of a confidentiality group. "" is no group.
	MaySeeGroup func(tx domain.Tx, by domain.Actor, c domain.Case, group domain.ConfidentialityGroup) error
	// ProfessionIn returns the profession in which by assists with a case.
	ProfessionIn func(tx domain.Tx, by domain.Actor, id domain.CaseID) (domain.Role, error)
	// KnownAnswers returns what the file already says to the questions of a section, as far as a profession may see it.
	KnownAnswers func(tx domain.Tx, c domain.Case, as domain.Role, form, section string) (forms.Values, error)
}

// Service holds the use cases on forms. All methods may be called concurrently.
type Service struct{ cfg Config }

// New returns the use cases.
func New(c Config) *Service { return &Service{cfg: c} }

// write runs change in one transaction, with the access check and the audit entry of the case.
func (fs *Service) write(
	ctx context.Context, by domain.Actor, act domain.Action, what string, id domain.CaseID, change func(File) error,
) error {
	return fs.cfg.WriteCase(ctx, by, act, what, id, func(r *domain.GuardedTx, c domain.Case) error {
		return change(fs.cfg.Open(r, c, by.User))
	})
}

// readSheet returns the view of a sheet in a case that by may read, once the audit entry is durable.
func (fs *Service) readSheet(
	ctx context.Context, by domain.Actor, id domain.CaseID, view func(*domain.GuardedTx, domain.Case) (forms.InstanceView, error),
) (v forms.InstanceView, err error) {
	err = fs.cfg.ReadCase(ctx, by, domain.ReadCase, PartAnswers, id, func(r *domain.GuardedTx, c domain.Case) (err error) {
		v, err = view(r, c)
		return err
	})
	return stored.ZeroOnError(v, err)
}

// sightOf says which answers by may see in a case that they may read. If that cannot be decided, they see none.
func (fs *Service) sightOf(tx domain.Tx, by domain.Actor, c domain.Case) forms.Sight {
	return func(group domain.ConfidentialityGroup) bool { return fs.cfg.MaySeeGroup(tx, by, c, group) == nil }
}
