package district_test

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"slices"
	"testing"
	"time"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/caseworktest"
	"serasi/node/casework/table"
	"serasi/node/district"
	"serasi/node/partner"
	"serasi/node/room"
	"serasi/node/room/roomtest"
	"serasi/node/waits"
)

const password = "sebelas ikan di kolam"

var (
	ctx                             = context.Background()
	worker, supervisor, head, clerk = staff(1, casework.Worker), staff(2, casework.Supervisor), staff(3, casework.Head), staff(4, casework.FrontDesk)
)

func staff(n int, role casework.Role) casework.Actor {
	return casework.Actor{User: casework.UserID(fmt.Sprintf("%032d", n)), Roles: []casework.Role{role}, Unit: "lansia"}
}

// world is a balai with one Puskesos, M00001, whose manager has signed in.
type world struct {
	*district.Register
	t        testing.TB
	now      time.Time
	ids      int
	cfg      district.Config
	store    *caseworktest.Store
	accounts *access.Accounts
	cases    *caseload.Cases
	partners *partner.Register
	waits    *waits.Index
	manager  district.Agent
}

// index finds nothing.
type index struct{ caseload.Index }

func (index) Load(all iter.Seq[casework.Entry]) error {
	for range all {
	}
	return nil
}

func (index) Put(casework.Entry) error                      { return nil }
func (index) Find(casework.Query) []casework.CaseID         { return nil }
func (index) Doubles(casework.Person, int) []caseload.Match { return nil }

type trail struct{ access.Trail }

func (trail) OfCase(casework.CaseID, string, int) ([]casework.Line, string, error) {
	return nil, "", nil
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(fmt.Sprint(err, casework.Faults(err)))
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
	w := &world{t: t, now: time.Date(2026, 3, 2, 3, 0, 0, 0, time.UTC), store: &caseworktest.Store{}}
	clock := func() time.Time { return w.now }
	newID := func() string { w.ids++; return fmt.Sprintf("%06x%026x", w.ids, w.ids) }
	base := roomtest.Base("SRK", w.store, clock)
	base.Trail, base.Zone, base.NewID = trail{}, time.UTC, newID
	w.accounts = must(access.New(access.Config{Store: w.store, Clock: clock, Cost: access.Cost{Time: 1, Memory: 8, Threads: 1}}))
	must(w.accounts.ClaimFirst(ctx, must(w.accounts.FirstCode(ctx)), "admin", password))
	w.cases = must(caseload.New(caseload.Config{
		Base: room.Base{
			Guard: casework.Guard{Store: w.store, Gate: access.Gate{}, Trail: trail{}},
			Clock: clock, NewID: newID, Balai: "SRK", Zone: time.UTC,
		},
		Index: index{}, Blobs: struct{ caseload.Blobs }{},
	}))
	w.waits = waits.Over(w.cases)
	w.store.Wrote = w.waits.Wrote
	w.partners = must(partner.Open(partner.Config{Base: base, Cases: w.cases}))
	w.cfg = district.Config{Base: base, Accounts: w.accounts, Cases: w.cases, Partners: w.partners, Blobs: struct{ caseload.Blobs }{}}
	w.Register = must(district.Open(w.cfg))
	for _, a := range []casework.Actor{worker, supervisor, head} {
		row := map[string]any{"id": a.User, "roles": a.Roles, "unit": a.Unit, "password": "x"}
		w.is(nil, w.store.Update(ctx, func(tx casework.Tx) error { return tx.Put(table.Users, "", string(a.User), row) }))
	}
	must(w.partners.Add(ctx, head, partner.Details{Name: "Puskesos Jebres", Kind: "puskesos"}))
	w.manager = w.agent(district.Manager)
	return w
}

func (w *world) shred(_ context.Context, owners ...string) error {
	w.store.Drop(func(k caseworktest.Key) bool { return slices.Contains(owners, k.Owner) })
	return nil
}

func (w *world) account(role district.Role) district.PartnerAccount {
	w.ids++
	in := district.NewPartnerAccount{Login: fmt.Sprint("orang", w.ids), Name: "Endah", Role: role}
	return must(w.AddAccount(ctx, supervisor, "M00001", in))
}

func (w *world) claim(a district.PartnerAccount) (cookie string) {
	cookie, _, err := w.Desk().Sessions().ClaimLink(ctx, access.LinkClaim{Code: a.Link.Code, Password: password})
	return must(cookie, err)
}

func (w *world) agent(role district.Role) district.Agent {
	return must(w.Desk().Agent(ctx, w.claim(w.account(role))))
}

// send takes a referral of Wagiman through the whole chain.
func (w *world) send(in district.ReferralText) district.ID {
	in.Name, in.Need = "Wagiman", "kursi roda"
	id := must(w.Desk().Draft(ctx, w.manager, "", 0, in, true))
	for step := 1; step <= 3; step++ {
		w.is(nil, w.Desk().Advance(ctx, w.manager, id, step, "421/PKS/III"))
	}
	return id
}

// waitsFor fails the test unless an errand of a kind waits for exactly these people.
func (w *world) waitsFor(kind string, want ...casework.Actor) {
	w.t.Helper()
	for _, by := range []casework.Actor{worker, supervisor, head} {
		got := len(must(w.waits.Errands(ctx, by, waits.ErrandQuery{Kind: kind})).Items) > 0
		if got != slices.ContainsFunc(want, func(a casework.Actor) bool { return a.User == by.User }) {
			w.t.Errorf("%q waits for %s: %t", kind, by.Roles, got)
		}
	}
}
