package frontdesk_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/office/frontdesk"
	"serasi/node/office/tasklist"
	"serasi/node/platform/access"
	"serasi/node/tests/featuretest"
	"serasi/node/tests/tasktest"
)

var (
	wib = time.FixedZone("WIB", 7*3600)

	clerk      = actor(1, domain.FrontDesk)
	worker     = actor(2, domain.Worker)
	supervisor = actor(3, domain.Supervisor)
	head       = actor(4, domain.Head)
)

func actor(n int, role domain.Role) domain.Actor {
	return domain.Actor{User: domain.UserID(fmt.Sprintf("a%031x", n)), Name: string(role), Roles: []domain.Role{role}}
}

// world is a counter over the real cases and permission table, with a store in memory.
type world struct {
	*frontdesk.Service
	t         *testing.T
	ctx       context.Context
	now       time.Time
	store     *domaintest.Store
	cases     *caseload.Cases
	taskIndex *tasklist.Index
	told      []string // kinds of the notices to workers

	requests bookedRequests
}

type noIndex struct{ caseload.Index }

func (noIndex) Put(domain.Entry) error { return nil }

type caseTrail struct{ access.AuditTrail }

func (caseTrail) OfCase(domain.CaseID, string, int) ([]domain.AuditEntry, string, error) {
	return nil, "", nil
}

func newWorld(t *testing.T) *world {
	w := &world{t: t, ctx: t.Context(), now: time.Date(2026, 11, 30, 9, 0, 0, 0, wib), store: &domaintest.Store{}}
	clock := func() time.Time { return w.now }
	base := featuretest.Base("SRK", w.store, clock)
	base.Trail = caseTrail{access.AuditTrail{Clock: clock}}
	var ids atomic.Uint64
	base.NewID = func() string { return fmt.Sprintf("%08x%024x", ids.Add(1), ids.Add(1)) }
	w.cases = must(caseload.New(caseload.Config{
		Base:  base,
		Index: noIndex{},
		Blobs: struct{ caseload.Blobs }{},
		NotifyLead: func(_ domain.Tx, _ domain.Case, n access.Notice, _ domain.UserID) error {
			w.told = append(w.told, string(n.Kind))
			return nil
		},
	}))
	w.taskIndex = tasktest.IndexOver(w.cases)
	w.store.KeepHistory()
	w.Service = must(frontdesk.New(frontdesk.Config{Base: base, Cases: w.cases, Requests: &w.requests}))
	for _, a := range []domain.Actor{clerk, worker, supervisor, head} {
		w.is(nil, w.store.Update(w.ctx, func(tx domain.Tx) error {
			return tx.Put(table.Users, domain.NodeOwner, string(a.User), domain.User{ID: a.User, Name: a.Name, Roles: a.Roles})
		}))
	}
	w.is(nil, w.store.Update(w.ctx, func(tx domain.Tx) error { // as the first account of a balai does
		return tx.Put(table.Settings, domain.NodeOwner, access.OneUnitRow.ID, map[string]time.Time{"since": w.now})
	}))
	return w
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(fmt.Sprint(err, domain.FieldErrors(err)))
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

func (w *world) arrive(a frontdesk.Arrival) frontdesk.Ticket {
	if a.Need == "" {
		a.Need = "tongkat"
	}
	return must(w.Arrive(w.ctx, clerk, a))
}

func (w *world) callAll() (numbers []string) {
	for {
		t, err := w.CallNext(w.ctx, clerk, "A")
		if err != nil {
			w.is(domain.Conflict, err)
			return numbers
		}
		numbers = append(numbers, t.Number)
	}
}

func (w *world) tasks(by domain.Actor) (kinds []string) {
	for _, e := range must(w.taskIndex.TaskItems(w.ctx, by, tasklist.TaskQuery{})).Items {
		if e.Kind != tasklist.DecreeMissing { // it is the end of November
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
