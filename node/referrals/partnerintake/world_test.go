package partnerintake_test

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/referrals/partner"
	"serasi/node/referrals/partnerintake"
	"serasi/node/tests/featuretest"
	"serasi/node/tests/tasktest"
)

const password = "sebelas ikan di kolam"

var (
	ctx                             = context.Background()
	worker, supervisor, head, clerk = staff(1, domain.Worker), staff(2, domain.Supervisor), staff(3, domain.Head), staff(4, domain.FrontDesk)
)

func staff(n int, role domain.Role) domain.Actor {
	return domain.Actor{User: domain.UserID(fmt.Sprintf("%032d", n)), Roles: []domain.Role{role}, Unit: "lansia"}
}

// world is a balai with one Puskesos, M00001, whose manager has signed in.
type world struct {
	*partnerintake.StaffService
	t         testing.TB
	now       time.Time
	ids       int
	cfg       partnerintake.Config
	store     *domaintest.Store
	accounts  *access.Accounts
	cases     *caseload.Cases
	partners  *partner.Register
	taskIndex *tasklist.Index
	manager   partnerintake.Agent
}

// index finds nothing.
type index struct{ caseload.Index }

func (index) Load(all iter.Seq[domain.Entry]) error {
	for range all {
	}
	return nil
}

func (index) Put(domain.Entry) error                      { return nil }
func (index) Find(domain.Query) []domain.CaseID           { return nil }
func (index) Doubles(domain.Person, int) []caseload.Match { return nil }

type trail struct{ access.AuditTrail }

func (trail) OfCase(domain.CaseID, string, int) ([]domain.AuditEntry, string, error) {
	return nil, "", nil
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(fmt.Sprint(err, domain.FieldErrors(err)))
	}
	return v
}

func errorOf[T any](_ T, err error) error { return err }

// is fails the test unless err is of a kind, or nil if want is.
func (w *world) is(want, err error) {
	w.t.Helper()
	if !errors.Is(err, want) {
		w.t.Fatalf("got %v, want %v", err, want)
	}
}

func newWorld(t testing.TB) *world {
	w := newWorldWithoutIndex(t)
	w.is(nil, w.cases.Rebuild(ctx, nil))
	return w
}

func newWorldWithoutIndex(t testing.TB) *world {
	w := &world{t: t, now: time.Date(2026, 3, 2, 3, 0, 0, 0, time.UTC), store: &domaintest.Store{}}
	clock := func() time.Time { return w.now }
	newID := func() string { w.ids++; return fmt.Sprintf("%06x%026x", w.ids, w.ids) }
	base := featuretest.Base("SRK", w.store, clock)
	base.Trail, base.Zone, base.NewID = trail{}, time.UTC, newID
	w.accounts = must(access.New(access.Config{Store: w.store, Clock: clock, Cost: access.Cost{Time: 1, Memory: 8, Threads: 1}}))
	must(w.accounts.ClaimFirst(ctx, must(w.accounts.FirstCode(ctx)), "admin", password))
	w.cases = must(caseload.New(caseload.Config{
		Base: feature.Base{
			Guard: domain.Guard{Store: w.store, Authorizer: access.Authorizer{}, Trail: trail{}},
			Clock: clock, NewID: newID, Balai: "SRK", Zone: time.UTC,
		},
		Index: index{}, Blobs: struct{ caseload.Blobs }{},
	}))
	w.taskIndex = tasktest.IndexOver(w.cases)
	w.store.KeepHistory()
	w.partners = must(partner.Open(partner.Config{Base: base, Cases: w.cases}))
	w.cfg = partnerintake.Config{Base: base, Accounts: w.accounts, Cases: w.cases, Partners: w.partners, Blobs: struct{ partner.Blobs }{}}
	w.StaffService = must(partnerintake.Open(w.cfg))
	for _, a := range []domain.Actor{worker, supervisor, head} {
		row := map[string]any{"id": a.User, "roles": a.Roles, "unit": a.Unit, "password": "x"}
		w.is(nil, w.store.Update(ctx, func(tx domain.Tx) error { return tx.Put(table.Users, "", string(a.User), row) }))
	}
	must(w.partners.Add(ctx, head, partner.Details{Name: "Puskesos Jebres", Kind: "puskesos"}))
	w.manager = w.agent(partnerintake.Manager)
	return w
}

func (w *world) shred(_ context.Context, owners ...string) error {
	w.store.Drop(func(k domaintest.Key) bool { return slices.Contains(owners, k.Owner) })
	return nil
}

func (w *world) account(role partnerintake.Role) partnerintake.PartnerAccount {
	w.ids++
	in := partnerintake.NewPartnerAccount{Login: fmt.Sprint("orang", w.ids), Name: "Endah", Role: role}
	return must(w.AddAccount(ctx, supervisor, "M00001", in))
}

func (w *world) claim(a partnerintake.PartnerAccount) (cookie string) {
	cookie, _, err := w.Desk().Sessions().ClaimLink(ctx, access.LinkClaim{Code: a.Link.Code, Password: password})
	return must(cookie, err)
}

func (w *world) agent(role partnerintake.Role) partnerintake.Agent {
	return must(w.Desk().Agent(ctx, w.claim(w.account(role))))
}

// send takes a referral of Wagiman through the whole chain.
func (w *world) send(in partnerintake.ReferralText) partnerintake.ID {
	in.Name, in.Need = "Wagiman", "kursi roda"
	id := must(w.Desk().Draft(ctx, w.manager, "", 0, in, true))
	for step := 1; step <= 3; step++ {
		w.is(nil, w.Desk().Advance(ctx, w.manager, id, step, "421/PKS/III"))
	}
	return id
}

// waitsFor fails the test unless a task of a kind waits for exactly these people.
func (w *world) waitsFor(kind string, want ...domain.Actor) {
	w.t.Helper()
	for _, by := range []domain.Actor{worker, supervisor, head} {
		got := len(must(w.taskIndex.TaskItems(ctx, by, tasklist.TaskQuery{Kind: kind})).Items) > 0
		if got != slices.ContainsFunc(want, func(a domain.Actor) bool { return a.User == by.User }) {
			w.t.Errorf("%q waits for %s: %t", kind, by.Roles, got)
		}
	}
}
