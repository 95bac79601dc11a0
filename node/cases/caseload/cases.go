package caseload

import (
	"context"
	"io"
	"iter"
	"log/slog"
	"time"

	"serasi/node/cases/caseload/internal/caseindex"
	"serasi/node/cases/caseload/internal/hiddencases"
	"serasi/node/domain"
	"serasi/node/domain/concurrent"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

// Authorizer is what Config.Authorizer must be: it also judges the parts of a case.
type Authorizer interface {
	domain.Authorizer
	// MaySee returns nil if by, who may read c, may see a part of it that is of
	// a class and a secrecy group; "" is none. The error is Forbidden.
	MaySee(tx domain.Tx, by domain.Actor, c domain.Case, class domain.Class, group domain.ConfidentialityGroup) error
}

// Index finds cases by name, number and place in the lists. It lives in memory and may be behind
// while Rebuild runs. All methods may be called concurrently.
type Index interface {
	// Put adds a case or replaces it. An error is a fault of ours, not of e.
	Put(e domain.Entry) error
	// Load is Put for many.
	Load(entries iter.Seq[domain.Entry]) error
	// Find returns the cases that q asks for, best first, at most q.Limit.
	Find(q domain.Query) []domain.CaseID
	// List returns the cases that q, which has no Text, asks for, newest change
	// first, and the cursor of the next page, or "". A cursor it did not give
	// is Invalid.
	List(q domain.Query) (ids []domain.CaseID, next string, err error)
	// Doubles returns the cases that may be of the same person as p, best first,
	// at most limit. If p is in the index, so are p's own cases.
	Doubles(p domain.Person, limit int) []Match
}

// Blobs keeps the contents of documents, encrypted with the key of owner.
type Blobs interface {
	// PutBlob stores all of r durably under a new random name and returns the
	// name, the size in bytes and the SHA-256 of the content in hex. An error
	// of r is returned as it is, and nothing stays behind.
	PutBlob(ctx context.Context, owner string, r io.Reader) (name string, size int64, sha256hex string, err error)
	// OpenBlob returns the content of a blob. The error is NotFound if there
	// is none.
	OpenBlob(owner, name string) (io.ReadCloser, error)
	// DropBlob removes a blob that no row names; a missing one is no error.
	DropBlob(name string) error
}

// Config is what Cases needs. Base, Index and Blobs are required.
type Config struct {
	feature.Base
	Index Index
	Blobs Blobs

	// NotifyLead gives a notice to the lead of a case or, without one, to those who oversee it; never to by.
	// nil: nobody is told.
	NotifyLead func(tx domain.Tx, c domain.Case, n access.Notice, by domain.UserID) error

	// CheckEditable returns nil if this balai may edit c now as far as the ledger is
	// concerned, which c itself cannot tell: another balai may have got a case
	// that was out of this node's sight for too long. Its error is given to
	// the person; addenda stay possible. It must be quick and not ask the
	// store. nil: always.
	CheckEditable func(c domain.Case) error

	// CheckNotArchived returns an error if staff may only read and erase c, because this balai has left the federation.
	// Unlike CheckEditable, it also ends addenda and records of care. It must be quick and not ask the store. nil: never.
	CheckNotArchived func(c domain.Case) error

	// IsCustodyInDoubt reports whether c may have been offered or handed over without this node knowing it,
	// as after a restore. It must be quick. nil: never.
	IsCustodyInDoubt func(c domain.Case) bool

	// ResponsibleFor returns the balai that the ledger names for c, or "" if it names none. It must be quick and not ask
	// the store. nil: it never does.
	ResponsibleFor func(c domain.Case) domain.BalaiCode

	// ClockIsWrong reports whether the clock is known to be wrong: a day that it gave is marked,
	// and people correct it. It must be quick. nil: nobody knows.
	ClockIsWrong func() bool

	NoCases bool // this node only carries and votes: it writes no case

	// LateEntriesReceiver returns the balai that has received what was written of a case after it was offered, or ""
	// while that is on its way. nil: nobody knows.
	LateEntriesReceiver func(tx domain.Tx, c domain.Case) domain.BalaiCode

	// RecordReturn records in a transfer that its person is back, and tells the destination. nil: there are no transfers.
	RecordReturn func(tx domain.Tx, h domain.HandoffID) error
}

// Cases holds the use cases on the cases of this balai. It starts no goroutine; all methods may be
// called concurrently.
type Cases struct {
	cfg        Config
	authorizer Authorizer

	indexer *caseindex.Keeper
	hidden  hiddencases.Finder

	taskIndex TaskIndex
	channels  concurrent.Map // of IntakeChannel, by ByRequest and ByReferral

	decoding chan struct{} // full while Thumbnail has a picture in memory
}

// New returns the use cases, with nothing in the index yet: see Rebuild.
func New(c Config) (*Cases, error) {
	authorizer, _ := c.Authorizer.(Authorizer)
	lacks := map[string]bool{"Gate": authorizer == nil, "Index": c.Index == nil, "Blobs": c.Blobs == nil}
	if err := domain.Lacking("caseload", lacks); err != nil {
		return nil, err
	}
	if c.Log == nil {
		c.Log = slog.New(slog.DiscardHandler)
	}
	cs := &Cases{cfg: c, authorizer: authorizer, taskIndex: noTaskIndex{}, decoding: make(chan struct{}, 1)}
	cs.channels = concurrent.NewMap()
	cs.indexer = &caseindex.Keeper{Store: c.Store, Index: c.Index, Log: c.Log}
	cs.hidden = hiddencases.Finder{
		Guard: c.Guard, NewID: c.NewID, Tell: c.NotifyLead,
		Doubles: func(p domain.Person) []domain.CaseID { return perhapsHidden(c.Index.Doubles(p, 4*maxDoubles)) },
		Find: func(text string) []domain.CaseID {
			return c.Index.Find(domain.Query{Text: text, Limit: 4 * maxDoubles})
		},
	}
	if c.Facts != nil {
		return cs, nil
	}
	cs.cfg.Facts = new(feature.Facts) // no other feature is open
	return cs, cs.cfg.Facts.Reach(cs)
}

// now is the time that goes into rows: in UTC, without a monotonic reading.
func (cs *Cases) now() time.Time { return cs.cfg.Clock().UTC().Round(0) }
