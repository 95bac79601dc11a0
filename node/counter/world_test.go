package counter_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/caseworktest"
	"serasi/node/casework/table"
	"serasi/node/counter"
	"serasi/node/room/roomtest"
	"serasi/node/waits"
)

var (
	wib = time.FixedZone("WIB", 7*3600)

	clerk      = actor(1, casework.FrontDesk)
	worker     = actor(2, casework.Worker)
	supervisor = actor(3, casework.Supervisor)
	head       = actor(4, casework.Head)
)

func actor(n int, role casework.Role) casework.Actor {
	return casework.Actor{User: casework.UserID(fmt.Sprintf("a%031x", n)), Name: string(role), Roles: []casework.Role{role}}
}

// world is a counter over the real cases and permission table, with a store in memory.
type world struct {
	*counter.Service
	t     *testing.T
	ctx   context.Context
	now   time.Time
	store *caseworktest.Store
	cases *caseload.Cases
	waits *waits.Index
	told  []string // kinds of the notices to workers

	requests bookedRequests
}

type noIndex struct{ caseload.Index }

func (noIndex) Put(casework.Entry) error { return nil }

type caseTrail struct{ access.Trail }

func (caseTrail) OfCase(casework.CaseID, string, int) ([]casework.Line, string, error) {
	return nil, "", nil
}

func newWorld(t *testing.T) *world {
	w := &world{t: t, ctx: t.Context(), now: time.Date(2026, 11, 30, 9, 0, 0, 0, wib), store: &caseworktest.Store{}}
	clock := func() time.Time { return w.now }
	base := roomtest.Base("SRK", w.store, clock)
	base.Trail = caseTrail{access.Trail{Clock: clock}}
	var ids atomic.Uint64
	base.NewID = func() string { return fmt.Sprintf("%08x%024x", ids.Add(1), ids.Add(1)) }
	w.cases = must(caseload.New(caseload.Config{
		Base:  base,
		Index: noIndex{},
		Blobs: struct{ caseload.Blobs }{},
		Tell: func(_ casework.Tx, _ casework.Case, n access.Notice, _ casework.UserID) error {
			w.told = append(w.told, string(n.Kind))
			return nil
		},
	}))
	w.waits = waits.Over(w.cases)
	w.store.Wrote = w.waits.Wrote
	w.Service = must(counter.New(counter.Config{Base: base, Cases: w.cases, Requests: &w.requests}))
	for _, a := range []casework.Actor{clerk, worker, supervisor, head} {
		w.is(nil, w.store.Update(w.ctx, func(tx casework.Tx) error {
			return tx.Put(table.Users, casework.NodeOwner, string(a.User), casework.User{ID: a.User, Name: a.Name, Roles: a.Roles})
		}))
	}
	w.is(nil, w.store.Update(w.ctx, func(tx casework.Tx) error { // as the first account of a balai does
		return tx.Put(table.Settings, casework.NodeOwner, access.OneUnitRow, map[string]time.Time{"since": w.now})
	}))
	return w
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(fmt.Sprint(err, casework.Faults(err)))
	}
	return v
}

func errorOf[T any](_ T, err error) error { return err }

func (w *world) is(want, got error) {
	w.t.Helper()
	if !errors.Is(got, want) {
		w.t.Errorf("got %v, want %v", got, want)
	}
}

func (w *world) equal(got any, want string) {
	w.t.Helper()
	if fmt.Sprint(got) != want {
		w.t.Errorf("got %v, want %s", got, want)
	}
}

func (w *world) pass(minutes int) { w.now = w.now.Add(time.Duration(minutes) * time.Minute) }

func (w *world) arrive(a counter.Arrival) counter.Ticket {
	if a.Need == "" {
		a.Need = "tongkat"
	}
	return must(w.Arrive(w.ctx, clerk, a))
}

func (w *world) callAll() (numbers []string) {
	for {
		t, err := w.CallNext(w.ctx, clerk, "A")
		if err != nil {
			w.is(casework.Conflict, err)
			return numbers
		}
		numbers = append(numbers, t.Number)
	}
}

func (w *world) errands(by casework.Actor) (kinds []string) {
	for _, e := range must(w.waits.Errands(w.ctx, by, waits.ErrandQuery{})).Items {
		if e.Kind != waits.DecreeMissing { // it is the end of November
			kinds = append(kinds, e.Kind)
		}
	}
	return kinds
}

// keeps reports whether a text is anywhere outside a case.
func (w *world) keeps(text string) bool {
	tables := []table.Name{table.Tickets, table.OpenTickets, table.Visitors, table.Settings, table.Audit}
	return slices.ContainsFunc(tables, func(t table.Name) bool { return w.store.Holds(t, text) })
}
