package casework_test

import (
	"errors"
	"strings"
	"testing"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/caseworktest"
	"serasi/node/casework/table"
)

func guarded(t *testing.T) (casework.Guard, *pages, casework.Actor) {
	t.Helper()
	store, trail := &caseworktest.Store{}, &pages{}
	err := store.Update(t.Context(), func(tx casework.Tx) (err error) {
		for _, c := range []casework.Case{{ID: "plain"}, {ID: "other"}, {ID: "secret", Secrecy: []casework.Secrecy{casework.SecretHIV}}} {
			c.State, c.Unit = casework.Open, "u"
			err = errors.Join(err, tx.Put(table.Cases, string(c.ID), string(c.ID), c), tx.Put(table.Notes, string(c.ID), "n", casework.Note{Text: "kata"}))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return casework.Guard{Store: store, Gate: access.Gate{}, Trail: trail}, trail, casework.Actor{User: "s", Unit: "u", Roles: []casework.Role{casework.Supervisor}}
}

func TestSecretAndUnknownAreTheSame(t *testing.T) {
	g, trail, supervisor := guarded(t)
	admin := casework.Actor{User: "a", Roles: []casework.Role{casework.AdminIT}}
	read := func(by casework.Actor, id casework.CaseID) error {
		return g.ReadCase(t.Context(), by, casework.ReadCase, "notes", id, func(r *casework.Reader, _ casework.Case) error {
			_, err := casework.RowsOf[casework.Note](r, table.Notes, id)
			return err
		})
	}
	for _, by := range []casework.Actor{supervisor, admin} {
		trail.lines = nil
		if secret, unknown := read(by, "secret"), read(by, "never"); !errors.Is(secret, casework.NotFound) || errors.Is(secret, casework.Forbidden) || secret.Error() != unknown.Error() {
			t.Errorf("%s: %v, and %v", by.Roles, secret, unknown)
		}
		if len(trail.lines) != 1 || trail.lines[0].Outcome != casework.Denied || trail.lines[0].Case != "secret" {
			t.Errorf("%s: the trail says %+v", by.Roles, trail.lines)
		}
	}
	supervisor.Grants = []casework.Secrecy{casework.SecretHIV}
	if granted, refused := read(supervisor, "secret"), read(admin, "plain"); granted != nil || !errors.Is(refused, casework.Forbidden) {
		t.Errorf("with the grant: %v; without the role: %v", granted, refused)
	}
}

func TestAReadWithoutTheGateFails(t *testing.T) {
	g, _, by := guarded(t)
	walk := func(string, string, func(any) error) (bool, error) { return true, nil }
	for name, f := range map[string]func(*casework.Reader) error{
		"a case":       func(r *casework.Reader) error { _, err := casework.CaseOf(r, "plain"); return err },
		"its notes":    func(r *casework.Reader) error { _, err := r.Last(table.Notes, "plain"); return err },
		"all notes":    func(r *casework.Reader) error { return r.All(table.Notes, walk) },
		"all visitors": func(r *casework.Reader) error { return r.All(table.Visitors, walk) },
		"nothing":      func(*casework.Reader) error { return nil },
		"of another case": func(r *casework.Reader) error {
			_, err1 := r.Case(casework.ReadCase, "plain")
			_, _, err2 := r.Listed(casework.ReadCase, "secret")
			_, err3 := casework.RowsOf[casework.Note](r, table.Notes, "secret")
			return errors.Join(err1, err2, err3)
		},
	} {
		if err := g.ReadVia(t.Context(), by, casework.ReadCase, "", f); err == nil || !strings.Contains(err.Error(), "the gate") {
			t.Errorf("%s: %v", name, err)
		}
	}
	if err := g.Plain(func(tx casework.Tx) error { return tx.All(table.Drafts, walk) }); err == nil {
		t.Error("a plain view gives drafts")
	}
}

func TestEachOpenedCaseHasItsLine(t *testing.T) {
	g, trail, by := guarded(t)
	listed := 0
	err := g.WriteCase(t.Context(), by, casework.ReadCase, "pair", "plain", func(r *casework.Reader, _ casework.Case) error {
		_, err1 := r.Case(casework.ReadCase, "other")
		_, err2 := r.Case(casework.ReadCase, "other")
		return errors.Join(err1, err2, r.EachListed(casework.Find, func(casework.Case) error { listed++; return nil }))
	})
	if err != nil || listed != 2 || len(trail.lines) != 2 || trail.lines[0].Case != "plain" || trail.lines[1].Case != "other" || trail.lines[1].What != "pair" {
		t.Errorf("%v, %d listed, %+v", err, listed, trail.lines)
	}
}

func TestWhoMayOnlyFindGetsOnlyTheCard(t *testing.T) {
	g, _, supervisor := guarded(t)
	read := func(by casework.Actor, name table.Name) error {
		return g.ReadCase(t.Context(), by, casework.Find, "", "plain", func(r *casework.Reader, _ casework.Case) error {
			_, err := r.Last(name, "plain")
			return err
		})
	}
	desk := casework.Actor{User: "d", Roles: []casework.Role{casework.FrontDesk}}
	if err := errors.Join(read(desk, table.Persons), read(supervisor, table.Notes)); err != nil {
		t.Error(err)
	}
	if err := read(desk, table.Notes); err == nil || !strings.Contains(err.Error(), "the gate") {
		t.Errorf("the front desk reads notes: %v", err)
	}
}
