package publicrequest_test

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"iter"
	"slices"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/office/publicrequest"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/referrals/directory"
	"serasi/node/tests/featuretest"
	"serasi/node/tests/tasktest"
)

const day = 24 * time.Hour

var (
	ctx = context.Background()
	wib = time.FixedZone("WIB", 7*3600)

	worker, colleague = staff(1, domain.Worker), staff(2, domain.Worker)
	desk, supervisor  = staff(3, domain.FrontDesk), staff(4, domain.Supervisor)
	head              = staff(5, domain.Head)

	father = publicrequest.Submission{Need: "sering jatuh", Name: "Daeng Rewa", Place: "Gowa", Asker: "Nur", Reach: "0800"}
	agreed = publicrequest.NewsConsent{GivenBy: "person"}
)

func staff(n int, role domain.Role) domain.Actor {
	return domain.Actor{User: domain.UserID(fmt.Sprintf("a%031d", n)), Roles: []domain.Role{role}, StepUp: true}
}

// world is three balai on a Monday morning.
type world struct {
	t             testing.TB
	now           time.Time
	ids           int
	line          error  // the answer to every message, if it is not nil
	wire          string // all that has travelled
	bks, gwa, srk *balai
}

type balai struct {
	*publicrequest.Service
	*world
	store     *domaintest.Store
	cases     *caseload.Cases
	taskIndex *tasklist.Index
	post      *peerqueue.Courier
}

// silentIndex panics at every search: nothing that an asker does may look for a person.
type silentIndex struct{ caseload.Index }

func (silentIndex) Put(domain.Entry) error { return nil }

func (silentIndex) Load(all iter.Seq[domain.Entry]) error {
	for range all {
	}
	return nil
}

// Doubles makes one exception: a person whom staff have registered.
func (silentIndex) Doubles(p domain.Person, _ int) []caseload.Match {
	if slices.ContainsFunc(p.Claims, func(c domain.IdentityDetail) bool { return c.By == "" }) {
		panic("a search for what an asker typed")
	}
	return nil
}

func newWorld(t testing.TB) *world {
	w := &world{t: t, now: time.Date(2026, 11, 2, 9, 0, 0, 0, wib)}
	w.bks, w.gwa, w.srk = w.newBalai("BKS"), w.newBalai("GWA"), w.newBalai("SRK")
	return w
}

func (w *world) newBalai(self domain.BalaiCode) *balai {
	b := &balai{world: w, store: &domaintest.Store{}}
	b.startWithoutIndex(self)
	must(b, b.cases.Rebuild(ctx, nil))
	return b
}

func (b *balai) startWithoutIndex(self domain.BalaiCode) {
	w := b.world
	clock := func() time.Time { return w.now }
	newID := func() string { w.ids++; return fmt.Sprintf("%032x", w.ids) }
	base := featuretest.Base(self, b.store, clock)
	base.NewID, base.Zone = newID, wib
	b.cases = must(caseload.New(caseload.Config{Base: base, Index: silentIndex{}, Blobs: struct{ caseload.Blobs }{}}))
	b.taskIndex = tasktest.IndexOver(b.cases)
	b.store.KeepHistory()
	b.post = must(peerqueue.New(peerqueue.Config{
		Self: self, Store: b.store, NewID: newID, Clock: clock,
		Members: func() []domain.BalaiCode { return []domain.BalaiCode{"BKS", "GWA", "SRK"} },
		Incarnations: func() map[domain.BalaiCode]string {
			return map[domain.BalaiCode]string{"BKS": "1", "GWA": "1", "SRK": "1"}
		},
		Send: func(ctx context.Context, to domain.BalaiCode, text []byte) error {
			if w.line != nil {
				return w.line
			}
			w.wire += string(text)
			return map[domain.BalaiCode]*balai{"BKS": w.bks, "GWA": w.gwa, "SRK": w.srk}[to].post.Hear(ctx, self, text)
		},
	}))
	b.Service = must(publicrequest.New(publicrequest.Config{
		Base: featuretest.Base(self, b.store, clock), Port: struct{ publicrequest.Port }{}, Cases: b.cases, Courier: b.post,
		Directory: func(context.Context, domain.Actor) ([]directory.Candidate, error) {
			return []directory.Candidate{
				{Profile: directory.Profile{Code: "SRK", Areas: []string{"73"}}, Connected: true},
				{Profile: directory.Profile{Code: "GWA"}, Region: "73.06", Connected: true},
			}, nil
		},
	}))
	for _, a := range []domain.Actor{worker, colleague, desk, supervisor, head} {
		b.put(table.Users, string(a.User), map[string]any{"id": a.User, "roles": a.Roles, "password": "x"})
	}
}

// atCounter runs f as a use case of the counter does.
func (b *balai) atCounter(f func(*domain.GuardedTx) error) {
	base := featuretest.Base("", b.store, func() time.Time { return b.now })
	b.is(base.Write(ctx, desk, access.ServeCounter, "ticket", f), nil)
}

func (b *balai) shred(_ context.Context, owners ...string) error {
	b.store.Drop(func(k domaintest.Key) bool { return slices.Contains(owners, k.Owner) })
	return nil
}

func (b *balai) erase(id domain.CaseID) {
	b.is(b.shred(ctx, append(must(feature.TableHooksOf(b).Erase(ctx, b.store, []domain.CaseID{id}, nil)), string(id))...), nil)
}

func (b *balai) restore(backup map[domaintest.Key][]byte) {
	b.store.Drop(func(domaintest.Key) bool { return true })
	for k, row := range backup {
		b.is(b.store.Update(ctx, func(tx domain.Tx) error { return tx.Put(k.Table, k.Owner, k.ID, json.RawMessage(row)) }), nil)
	}
}

func (b *balai) put(t table.Name, id string, row any) {
	b.is(b.store.Update(ctx, func(tx domain.Tx) error { return tx.Put(t, domain.NodeOwner, id, row) }), nil)
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(fmt.Sprint(err, domain.FieldErrors(err)))
	}
	return v
}

func errOf[T any](_ T, err error) error { return err }

func (w *world) is(err, want error) {
	w.t.Helper()
	if !errors.Is(err, want) {
		w.t.Fatalf("got %v %v, want %v", err, domain.FieldErrors(err), want)
	}
}

func (w *world) equal(got, want any) {
	w.t.Helper()
	if a, b := fmt.Sprintf("%+v", got), fmt.Sprintf("%+v", want); a != b {
		w.t.Fatalf("got  %s\nwant %s", a, b)
	}
}

// pass lets time go by, and then all nodes do their background work.
func (w *world) pass(d time.Duration) {
	w.t.Helper()
	w.now = w.now.Add(d)
	for _, b := range []*balai{w.bks, w.gwa, w.srk, w.gwa, w.bks} {
		w.is(errors.Join(b.Relay(ctx), b.post.Deliver(ctx), b.Sweep(ctx)), nil)
	}
}

func (b *balai) ask(in publicrequest.Submission) string { return must(b.Ask(ctx, "192.0.2.1", "", in)) }

func (b *balai) list(by domain.Actor) []publicrequest.PublicRequest {
	return must(b.List(ctx, by, publicrequest.Query{})).Items
}

func (b *balai) close(in publicrequest.RequestEnding) {
	r := b.list(worker)[0]
	must(b.Close(ctx, worker, r.ID, r.Version, in))
}

func (b *balai) openCase(in publicrequest.CaseFromRequest) domain.Case {
	r := b.list(worker)[0]
	return must(b.OpenCase(ctx, worker, r.ID, r.Version, in)).Case
}

func (b *balai) passTo(to domain.BalaiCode) {
	r := b.list(desk)[0]
	must(b.Pass(ctx, desk, r.ID, r.Version, publicrequest.RequestPassing{To: to}))
	b.pass(0)
}

// tasks are the kinds of what waits for somebody about requests.
func (b *balai) tasks(by domain.Actor) (kinds []string) {
	for _, e := range must(b.taskIndex.TaskItems(ctx, by, tasklist.TaskQuery{})).Items {
		if len(e.Kind) > 4 && e.Kind[:4] == "home" {
			kinds = append(kinds, e.Kind)
		}
	}
	return kinds
}
