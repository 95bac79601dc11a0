package staffapi_test

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"
	"sync"
	"sync/atomic"
	"testing/iotest"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/search"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

// newCases returns the real use cases on the store of the world.
func (w *world) newCases() *caseload.Cases {
	w.t.Helper()
	cases, err := caseload.New(caseload.Config{
		Base: feature.Base{
			Guard: domain.Guard{Store: w.disk, Authorizer: access.Authorizer{Clock: w.clock.now}, Trail: access.AuditTrail{Clock: w.clock.now}},
			Clock: w.clock.now, Balai: "SRK", Zone: time.FixedZone("WIB", 7*3600), NewID: w.disk.newID,
		},
		Index: index{search.New()}, Blobs: w.disk,
	})
	if err != nil {
		w.t.Fatal(err)
	}
	return cases
}

// disk is the store and the blobs of caseload. It counts changes, and a test can make it fail or wait.
type disk struct {
	domain.Store
	blobs        sync.Map // contents by name
	ids, changes atomic.Int64

	// A test sets these while no request runs.
	fail         error         // every write returns it
	panics       bool          // every write panics
	cut          bool          // a blob breaks off while it is read
	enter, leave chan struct{} // a write sends on enter, then waits for leave
}

func (d *disk) newID() string {
	return fmt.Sprintf("%.16x", sha256.Sum256(fmt.Append(nil, d.ids.Add(1))))
}

// changed returns how many transactions wrote more than the audit trail.
func (d *disk) changed() int64 { return d.changes.Load() }

func (d *disk) Update(ctx context.Context, f func(domain.Tx) error) error {
	switch {
	case d.panics:
		panic("the disk is on fire")
	case d.fail != nil:
		return d.fail
	case d.enter != nil:
		d.enter <- struct{}{}
		<-d.leave
	}
	count := sync.OnceFunc(func() { d.changes.Add(1) })
	return d.Store.Update(ctx, func(tx domain.Tx) error { return f(countingTx{tx, count}) })
}

type countingTx struct {
	domain.Tx
	count func()
}

func (tx countingTx) Put(t table.Name, owner, id string, v any) error {
	if t != table.Audit && t != table.AuditByCase && t != table.Settings { // which has the head of the trail
		tx.After(tx.count)
	}
	return tx.Tx.Put(t, owner, id, v)
}

func (d *disk) PutBlob(_ context.Context, _ string, r io.Reader) (string, int64, string, error) {
	content, err := io.ReadAll(r)
	if err != nil {
		return "", 0, "", err
	}
	name := d.newID()
	d.blobs.Store(name, content)
	return name, int64(len(content)), fmt.Sprintf("%x", sha256.Sum256(content)), nil
}

func (d *disk) OpenBlob(_, name string) (io.ReadCloser, error) {
	content, ok := d.blobs.Load(name)
	if !ok {
		return nil, domain.NotFound
	}
	var r io.Reader = bytes.NewReader(content.([]byte))
	if d.cut {
		r = io.MultiReader(io.LimitReader(r, 3), iotest.ErrReader(errors.New("the disk is gone")))
	}
	return io.NopCloser(r), nil
}

func (d *disk) HasBlob(name string) bool {
	_, found := d.blobs.Load(name)
	return found
}

func (d *disk) DropBlob(name string) error {
	d.blobs.Delete(name)
	return nil
}

// index is the real search index, as caseload asks for it.
type index struct{ *search.Index }

func (x index) Put(e domain.Entry) error { return x.Add(e) }

func filter(q domain.Query) search.Filter {
	return search.Filter{Stage: q.Stage, State: q.State, Lead: q.Lead, Hide: q.Hide}
}

func (x index) Find(q domain.Query) (ids []domain.CaseID) {
	for _, hit := range x.Index.Find(search.Query{Text: q.Text, Filter: filter(q), Limit: q.Limit}) {
		ids = append(ids, hit.ID)
	}
	return ids
}

func (x index) List(q domain.Query) (ids []domain.CaseID, next string, err error) {
	refs, next, err := x.Index.List(filter(q), q.Cursor, q.Limit)
	for _, r := range refs {
		ids = append(ids, r.ID)
	}
	return ids, next, err
}

func (x index) Doubles(p domain.Person, limit int) (out []caseload.Match) {
	for _, d := range x.Index.Doubles(search.CandidateOf(p), nil, limit) {
		out = append(out, caseload.Match{Case: d.ID, Strong: d.Band == search.Strong, Reasons: d.Reasons})
	}
	return out
}
