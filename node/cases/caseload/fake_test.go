package caseload_test

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"io"
	"iter"
	"maps"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/office/tasklist"
	"serasi/node/platform/feature"
	"serasi/node/tests/tasktest"
)

// authorizer is a permission table in one function.
type authorizer func(by domain.Actor, act domain.Action, c *domain.Case) bool

func (g authorizer) Check(_ domain.Tx, by domain.Actor, act domain.Action, c *domain.Case) error {
	if g(by, act, c) {
		return nil
	}
	return domain.Forbidden.Because("your role may not do this")
}

// MaySee asks the same function, as if the part were a case of its own group.
func (g authorizer) MaySee(_ domain.Tx, by domain.Actor, c domain.Case, class domain.Class, group domain.ConfidentialityGroup) error {
	what := string(group)
	if what == "" {
		what = string(class)
	}
	if what == "" || what == string(domain.Common) || g(by, domain.Action("see "+what), &c) {
		return nil
	}
	return domain.Forbidden.Because("not for you")
}

// trail keeps lines in the Audit table, without a chain.
type trail struct {
	store *domaintest.Store
	fail  error
}

func (t *trail) Record(tx domain.Tx, line domain.AuditEntry) error {
	if t.fail != nil {
		return t.fail
	}
	last, err := tx.Last(table.Audit, domain.NodeOwner)
	if err != nil {
		return err
	}
	if last != "" {
		if _, err := fmt.Sscanf(last, "%x", &line.Seq); err != nil {
			return err
		}
	}
	line.Seq++
	return tx.Put(table.Audit, domain.NodeOwner, fmt.Sprintf("%016x", line.Seq), line)
}

func (t *trail) lines() []domain.AuditEntry {
	var out []domain.AuditEntry
	err := t.store.View(func(tx domain.Tx) error {
		return tx.Each(table.Audit, domain.NodeOwner, "", func(_ string, decode func(any) error) (bool, error) {
			var l domain.AuditEntry
			err := decode(&l)
			out = append(out, l)
			return true, err
		})
	})
	if err != nil {
		panic(err)
	}
	return out
}

// index finds by substring.
type index struct {
	mu      sync.Mutex // guards entries
	entries map[domain.CaseID]domain.Entry

	loading func() // called in the middle of Load; nil: nothing
}

func (x *index) Put(e domain.Entry) error {
	x.mu.Lock()
	defer x.mu.Unlock()
	x.entries[e.ID] = e
	return nil
}

func (x *index) Load(entries iter.Seq[domain.Entry]) error {
	var all []domain.Entry
	for e := range entries {
		all = append(all, e)
	}
	if x.loading != nil {
		x.loading()
	}
	for _, e := range all {
		if err := x.Put(e); err != nil {
			return err
		}
	}
	return nil
}

func (x *index) get(id domain.CaseID) domain.Entry {
	x.mu.Lock()
	defer x.mu.Unlock()
	return x.entries[id]
}

func (x *index) sorted() []domain.Entry {
	x.mu.Lock()
	defer x.mu.Unlock()
	return slices.SortedFunc(maps.Values(x.entries), func(a, b domain.Entry) int {
		return cmp.Or(b.Changed.Compare(a.Changed), cmp.Compare(a.ID, b.ID))
	})
}

func (x *index) Find(q domain.Query) []domain.CaseID {
	var out []domain.CaseID
	for _, e := range x.sorted() {
		text := strings.ToLower(strings.Join(append(slices.Clone(e.Names), e.Numbers...), " "))
		if strings.Contains(text, strings.ToLower(q.Text)) && len(out) < q.Limit {
			out = append(out, e.ID)
		}
	}
	return out
}

func (x *index) List(q domain.Query) ([]domain.CaseID, string, error) {
	var out []domain.CaseID
	seen := q.Cursor == ""
	for _, e := range x.sorted() {
		fits := q.Wants(domain.Case{Stage: e.Stage, State: e.State, Lead: e.Lead})
		switch {
		case seen && fits && len(out) == q.Limit:
			return out, string(out[len(out)-1]), nil
		case seen && fits:
			out = append(out, e.ID)
		case string(e.ID) == q.Cursor:
			seen = true
		}
	}
	if !seen {
		return nil, "", domain.Invalid.Because("the cursor is not one that was given out")
	}
	return out, "", nil
}

func (x *index) Doubles(p domain.Person, limit int) []caseload.Match {
	var out []caseload.Match
	for _, have := range x.sorted() {
		if slices.Contains(have.Names, p.Name()) && len(out) < limit {
			out = append(out, caseload.Match{Case: have.ID, Strong: true, Reasons: []string{"name"}})
		}
	}
	return out
}

// blobs keeps contents in memory.
type blobs struct {
	mu   sync.Mutex // guards the two below
	data map[string][]byte
	next int
}

func (b *blobs) PutBlob(_ context.Context, owner string, r io.Reader) (string, int64, string, error) {
	content, err := io.ReadAll(r)
	if err != nil {
		return "", 0, "", err
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	b.next++
	name := fmt.Sprintf("blob%d", b.next)
	b.data[owner+"/"+name] = content
	sum := sha256.Sum256(content)
	return name, int64(len(content)), hex.EncodeToString(sum[:]), nil
}

func (b *blobs) OpenBlob(owner, name string) (io.ReadCloser, error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	content, ok := b.data[owner+"/"+name]
	if !ok {
		return nil, domain.NotFound.Because("there is no such blob")
	}
	return io.NopCloser(bytes.NewReader(content)), nil
}

func (b *blobs) DropBlob(name string) error {
	b.mu.Lock()
	defer b.mu.Unlock()
	maps.DeleteFunc(b.data, func(k string, _ []byte) bool { return strings.HasSuffix(k, "/"+name) })
	return nil
}

func (b *blobs) count() int {
	b.mu.Lock()
	defer b.mu.Unlock()
	return len(b.data)
}

// desk is the case feature of one balai with everything around it faked.
type desk struct {
	*caseload.Cases
	taskIndex *tasklist.Index
	conf      caseload.Config
	store     *domaintest.Store
	trail     *trail
	index     *index
	blobs     *blobs

	mu   sync.Mutex // guards the three below
	time time.Time
	may  authorizer
	lets func(domain.Case) error
}

func (d *desk) allow(g authorizer) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.may = g
}

func (d *desk) at(t time.Time) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.time = t
}

func (d *desk) now() time.Time {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.time = d.time.Add(time.Second) // so that no two rows are of the same moment
	return d.time
}

var (
	wib   = time.FixedZone("WIB", 7*3600)
	wita  = time.FixedZone("WITA", 8*3600)
	start = time.Date(2026, 3, 2, 1, 0, 0, 0, time.UTC)
)

type failer interface {
	Helper()
	Fatalf(format string, args ...any)
}

func newDesk(t failer, code domain.BalaiCode, zone *time.Location) *desk {
	t.Helper()
	store := &domaintest.Store{}
	d := &desk{
		store: store, trail: &trail{store: store}, index: &index{entries: map[domain.CaseID]domain.Entry{}},
		blobs: &blobs{data: map[string][]byte{}}, time: start,
		may: func(domain.Actor, domain.Action, *domain.Case) bool { return true },
	}
	ids := 0
	var idsMu sync.Mutex
	d.conf = caseload.Config{
		Base: feature.Base{
			Guard: domain.Guard{
				Store: store,
				Trail: d.trail,
				Authorizer: authorizer(func(by domain.Actor, act domain.Action, c *domain.Case) bool {
					d.mu.Lock()
					may := d.may
					d.mu.Unlock()
					return may(by, act, c)
				}),
			},
			Clock: d.now,
			Balai: code,
			Zone:  zone,
			NewID: func() string {
				idsMu.Lock()
				defer idsMu.Unlock()
				ids++
				sum := sha256.Sum256(fmt.Appendf(nil, "%s %d", code, ids))
				return hex.EncodeToString(sum[:16])
			},
		},
		Index: d.index,
		Blobs: d.blobs,
		CheckEditable: func(c domain.Case) error {
			d.mu.Lock()
			lets := d.lets
			d.mu.Unlock()
			if lets == nil {
				return nil
			}
			return lets(c)
		},
	}
	cs, err := caseload.New(d.conf)
	if err != nil {
		t.Fatalf("New: %v", err)
	}
	if err := cs.Rebuild(context.Background(), nil); err != nil {
		t.Fatalf("Rebuild: %v", err)
	}
	d.Cases = cs
	d.taskIndex = tasktest.IndexOver(cs)
	d.store.KeepHistory()
	return d
}

var worker = domain.Actor{User: "11111111111111111111111111111111", Roles: []domain.Role{domain.Worker}, Unit: "anak", Via: "api"}

// id makes the shape of an id of one digit.
func id[S ~string](digit string) S { return S(strings.Repeat(digit, 32)) }

// opened opens a plain case.
func opened(t failer, d *desk, claims ...domain.IdentityDetail) domain.Case {
	t.Helper()
	c, _, _, err := d.Open(context.Background(), worker, domain.Intake{Claims: claims, Urgency: domain.NotUrgent, Basis: domain.ByPublicTask})
	if err != nil {
		t.Fatalf("Open: %v", err)
	}
	return c
}

func named(name string) domain.IdentityDetail {
	return domain.IdentityDetail{Kind: domain.DetailName, Value: name}
}

// kind asserts what kind of error err is.
func kind(t *testing.T, err error, want domain.ErrorKind) {
	t.Helper()
	if got, words := domain.Explain(err); err == nil || got != want {
		t.Fatalf("error %v (%s, %q), want %s", err, got, words, want)
	}
}

func ok(t failer, err error) {
	t.Helper()
	if err != nil {
		t.Fatalf("%v", err)
	}
}
