package casework_test

import (
	"errors"
	"strings"
	"testing"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/caseworktest"
	"serasi/node/casework/stored"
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
			_, err := stored.Rows[casework.Note](r, table.Notes, id)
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
			_, err3 := stored.Rows[casework.Note](r, table.Notes, "secret")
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
	err := g.WriteCase(t.Context(), by, casework.ReadCase, "pair", "plain", func(r *casework.Reader, _ casework.Case) error {
		_, err1 := r.Case(casework.ReadCase, "other")
		_, err2 := r.Case(casework.ReadCase, "other")
		return errors.Join(err1, err2)
	})
	if err != nil || len(trail.lines) != 2 || trail.lines[0].Case != "plain" || trail.lines[1].Case != "other" || trail.lines[1].What != "pair" {
		t.Errorf("%v, %+v", err, trail.lines)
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

func TestAnUnopenedCaseOpensOnlyByTheGate(t *testing.T) {
	g, trail, by := guarded(t)
	missing := casework.NotFound.Because("there is no such letter")
	for id, want := range map[casework.CaseID]error{"plain": nil, "secret": missing} {
		trail.lines = nil
		err := g.Read(t.Context(), by, casework.Find, "", func(r *casework.Reader) error {
			u, err := casework.UnopenedCase(r, id)
			if verdict := u.May(r, g.Gate, by, casework.ReadCase); err != nil || (verdict == nil) != (want == nil) {
				t.Errorf("%s: %v, and the verdict %v", id, err, verdict)
			}
			if _, err := r.Last(table.Notes, string(id)); err == nil {
				t.Errorf("%s: a verdict gives its notes", id)
			}
			c, err := r.Open(casework.ReadCase, u, missing, "offer")
			_, ofCase := r.Last(table.Notes, string(id))
			_, ofOffer := r.Last(table.Correspondence, "offer")
			if opened := want == nil; (c != nil) != opened || (ofCase == nil) != opened || (ofOffer == nil) != opened {
				t.Errorf("%s: the case %v, its notes %v, its offer %v", id, c, ofCase, ofOffer)
			}
			return err
		})
		if !errors.Is(err, want) || len(trail.lines) != 1 || (trail.lines[0].Outcome == casework.Done) != (want == nil) {
			t.Errorf("%s: %v, and the trail says %+v", id, err, trail.lines)
		}
	}
}

func TestAYesToAskGivesNothingOfAPerson(t *testing.T) {
	g, trail, by := guarded(t)
	read := func(act casework.Action, name table.Name) error {
		return g.Ask(t.Context(), by, act, "", func(tx casework.Tx) error { _, err := tx.Last(name, casework.NodeOwner); return err })
	}
	if settings, complaints := read(casework.Find, table.Settings), read(casework.Find, table.Complaints); settings != nil || complaints == nil || len(trail.lines) > 0 {
		t.Errorf("settings: %v; complaints: %v; the trail: %+v", settings, complaints, trail.lines)
	}
	if err := read(casework.ManageUsers, table.Settings); !errors.Is(err, casework.Forbidden) || len(trail.lines) != 1 {
		t.Errorf("without the right: %v; the trail: %+v", err, trail.lines)
	}
}

func TestPeopleReachOnlyTheirOwnRows(t *testing.T) {
	g, _, _ := guarded(t)
	do := func(user casework.UserID, f func(casework.Tx) error) error {
		return g.UpdateOwn(t.Context(), casework.Actor{User: user}, f)
	}
	for _, user := range []casework.UserID{"ani", "anita"} {
		if err := do(user, func(tx casework.Tx) error { return tx.Put(table.Drafts, "secret", string(user)+" note", user) }); err != nil {
			t.Fatal(err)
		}
	}
	var seen []string
	err := do("ani", func(tx casework.Tx) error {
		return tx.Each(table.Drafts, "secret", "ani ", func(id string, _ func(any) error) (bool, error) {
			seen = append(seen, id)
			return true, nil
		})
	})
	if err != nil || len(seen) != 1 {
		t.Errorf("she walks over %q: %v", seen, err)
	}
	for name, f := range map[string]func(casework.Tx) error{
		"reads a colleague's draft": func(tx casework.Tx) error {
			_, err := tx.Get(table.Drafts, "secret", "anita note", new(string))
			return err
		},
		"lists all drafts":          func(tx casework.Tx) error { _, err := stored.IDs(tx, table.Drafts, "secret"); return err },
		"drops a colleague's draft": func(tx casework.Tx) error { return tx.Delete(table.Drafts, "secret", "anita note") },
		"reads the case":            func(tx casework.Tx) error { _, err := casework.CaseOf(tx, "secret"); return err },
		"joins its team":            func(tx casework.Tx) error { return tx.Put(table.Teams, "secret", "ani", struct{}{}) },
	} {
		if err := do("ani", f); err == nil || !strings.Contains(err.Error(), "the gate") {
			t.Errorf("she %s: %v", name, err)
		}
	}
}
