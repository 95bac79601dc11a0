package featuretest

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"io/fs"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/search"
	"serasi/node/cases/search/casesearch"
	"serasi/node/domain"
	"serasi/node/domain/domaintest"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

// A Balai is the fixture for the tests of a feature: the real access check, audit trail, accounts, cases and search
// over a store in memory. A test can make it refuse more than a node would, and never less.
type Balai struct {
	Base       feature.Base // for the configuration of the feature under test
	Store      *domaintest.Store
	Authorizer *Authorizer
	Trail      *AuditTrail
	Blobs      *Blobs
	Accounts   *access.Accounts
	Cases      *caseload.Cases
}

// New returns a balai without accounts or cases. The functions may change how its cases are configured.
func New(t testing.TB, code domain.BalaiCode, clock func() time.Time, configure ...func(*caseload.Config)) *Balai {
	t.Helper()
	b := &Balai{
		Store:      &domaintest.Store{},
		Authorizer: &Authorizer{Authorizer: access.Authorizer{Clock: clock}},
		Trail:      &AuditTrail{AuditTrail: access.AuditTrail{Clock: clock}},
		Blobs:      &Blobs{},
	}
	FormOneUnit(t, b.Store, clock())
	b.Base = Base(code, b.Store, clock)
	b.Base.Authorizer, b.Base.Trail = b.Authorizer, b.Trail
	var err error
	if b.Accounts, err = access.New(access.Config{Store: b.Store, Clock: clock}); err != nil {
		t.Fatal(err)
	}
	cfg := caseload.Config{Base: b.Base, Index: casesearch.Over(search.New()), Blobs: b.Blobs, NotifyLead: b.Accounts.TellLead}
	for _, change := range configure {
		change(&cfg)
	}
	b.Base = cfg.Base
	if b.Cases, err = caseload.New(cfg); err != nil {
		t.Fatal(err)
	}
	if err := b.Cases.Rebuild(t.Context(), nil); err != nil {
		t.Fatal(err)
	}
	return b
}

// Authorizer is the node's access check. Set its fields while no use case runs.
type Authorizer struct {
	access.Authorizer
	// Refuse is asked first, to play a missing permission or a failing disk. nil: only the permission table decides.
	Refuse func(by domain.Actor, act domain.Action, c *domain.Case) error
}

// Check asks Refuse, and then the permission table.
func (a *Authorizer) Check(tx domain.Tx, by domain.Actor, act domain.Action, c *domain.Case) error {
	if a.Refuse != nil {
		if err := a.Refuse(by, act, c); err != nil {
			return err
		}
	}
	return a.Authorizer.Check(tx, by, act, c)
}

// AllowOnly refuses the actions for which may is false.
func (a *Authorizer) AllowOnly(may func(domain.Action) bool) {
	a.Refuse = func(_ domain.Actor, act domain.Action, _ *domain.Case) error {
		if may(act) {
			return nil
		}
		return domain.Forbidden.Because("your role may not do this")
	}
}

// AuditTrail is the node's audit trail. It also remembers the lines for a test to look at.
type AuditTrail struct {
	access.AuditTrail
	mu    sync.Mutex // guards lines
	lines []domain.AuditEntry
}

// Record stores a line.
func (t *AuditTrail) Record(tx domain.Tx, line domain.AuditEntry) error {
	tx.After(func() {
		t.mu.Lock()
		defer t.mu.Unlock()
		t.lines = append(t.lines, line)
	})
	return t.AuditTrail.Record(tx, line)
}

// Lines returns the committed lines, the oldest first.
func (t *AuditTrail) Lines() []domain.AuditEntry {
	t.mu.Lock()
	defer t.mu.Unlock()
	return slices.Clone(t.lines)
}

// Blobs keeps the contents of documents in memory. The zero value is empty.
type Blobs struct {
	contents sync.Map // by name
	count    atomic.Int64
}

type blob struct {
	owner   string
	content []byte
}

// PutBlob stores a document.
func (b *Blobs) PutBlob(_ context.Context, owner string, r io.Reader) (name string, size int64, sha string, err error) {
	content, err := io.ReadAll(r)
	if err != nil {
		return "", 0, "", err
	}
	name = fmt.Sprintf("blob%d", b.count.Add(1))
	b.contents.Store(name, blob{owner, content})
	sum := sha256.Sum256(content)
	return name, int64(len(content)), hex.EncodeToString(sum[:]), nil
}

// OpenBlob opens a document, for its owner only.
func (b *Blobs) OpenBlob(owner, name string) (io.ReadCloser, error) {
	stored, _ := b.contents.Load(name)
	if found, ok := stored.(blob); ok && found.owner == owner {
		return io.NopCloser(bytes.NewReader(found.content)), nil
	}
	return nil, fs.ErrNotExist
}

// HasBlob reports whether a document is there.
func (b *Blobs) HasBlob(name string) bool {
	_, found := b.contents.Load(name)
	return found
}

// DropBlob removes a document.
func (b *Blobs) DropBlob(name string) error {
	b.contents.Delete(name)
	return nil
}
