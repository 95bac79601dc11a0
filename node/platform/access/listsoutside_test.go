package access_test

import (
	"context"
	"errors"
	"testing"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/platform/access"
)

// hurriedStore refuses to walk through a table inside an update, where all other writers would wait.
type hurriedStore struct{ domain.Store }

type hurriedUpdate struct{ domain.Tx }

func (s hurriedStore) Update(ctx context.Context, f func(domain.Tx) error) error {
	return s.Store.Update(ctx, func(tx domain.Tx) error { return f(hurriedUpdate{tx}) })
}

func (hurriedUpdate) All(t table.Name, _ func(string, string, func(any) error) (bool, error)) error {
	return errors.New("an update lists " + string(t))
}

func (u hurriedUpdate) Each(t table.Name, _, _ string, _ func(string, func(any) error) (bool, error)) error {
	return u.All(t, nil)
}

func TestNoListIsMadeInsideAWrite(t *testing.T) {
	a, err1 := access.New(access.Config{Store: hurriedStore{new(domaintest.Store)}, Clock: time.Now})
	p, err2 := privacy.New(privacy.Config{
		Accounts:        a,
		Zone:            time.UTC,
		Shred:           func(context.Context, ...string) error { return nil },
		RemoveFromIndex: func(domain.CaseID) {},
	})
	if err := errors.Join(err1, err2); err != nil {
		t.Fatal(err)
	}
	by := domain.Actor{User: "0123456789abcdef0123456789abcdef", Roles: []domain.Role{domain.Head}, StepUp: true, Via: "web"}
	check := func(_ any, err error) {
		t.Helper()
		if err != nil {
			t.Error(err)
		}
	}
	check(a.Emergencies(t.Context(), by))
	check(a.Grants(t.Context(), by))
	check(p.Requests(t.Context(), by))
	check(p.Incidents(t.Context(), by))
	check(p.Erasures(t.Context(), by))
}
