package domain_test

import (
	"errors"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/platform/access"
)

func guarded(t *testing.T) (domain.Guard, *pages, domain.Actor) {
	t.Helper()
	store, trail := &domaintest.Store{}, &pages{}
	err := store.Update(t.Context(), func(tx domain.Tx) (err error) {
		for _, c := range []domain.Case{
			{ID: "plain"}, {ID: "other"}, {ID: "secret", Confidentiality: []domain.ConfidentialityGroup{domain.SecretHIV}},
		} {
			c.State, c.Unit = domain.Open, "u"
			err = errors.Join(err, tx.Put(table.Cases, string(c.ID), string(c.ID), c), tx.Put(table.Notes, string(c.ID), "n", domain.Note{Text: "kata"}))
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return domain.Guard{Store: store, Authorizer: access.Authorizer{}, Trail: trail}, trail,
		domain.Actor{User: "s", Unit: "u", Roles: []domain.Role{domain.Supervisor}}
}

func TestConfidentialCaseLooksLikeAMissingOne(t *testing.T) {
	g, trail, supervisor := guarded(t)
	admin := domain.Actor{User: "a", Roles: []domain.Role{domain.AdminIT}}
	read := func(by domain.Actor, id domain.CaseID) error {
		return g.ReadCase(t.Context(), by, domain.ReadCase, "notes", id, func(r *domain.GuardedTx, _ domain.Case) error {
			_, err := domain.NotesTable.Rows(r, id)
			return err
		})
	}
	for _, by := range []domain.Actor{supervisor, admin} {
		trail.lines = nil
		if secret, unknown := read(by, "secret"), read(by, "never"); !errors.Is(secret, domain.NotFound) || errors.Is(secret, domain.Forbidden) || secret.Error() != unknown.Error() {
			t.Errorf("%s: a confidential case gives %v and a missing one %v, want the same NotFound", by.Roles, secret, unknown)
		}
		if len(trail.lines) != 1 || trail.lines[0].Outcome != domain.Denied || trail.lines[0].Case != "secret" {
			t.Errorf("%s: the audit log has %+v, want one denial for the confidential case", by.Roles, trail.lines)
		}
	}
	supervisor.Grants = []domain.ConfidentialityGroup{domain.SecretHIV}
	if granted, refused := read(supervisor, "secret"), read(admin, "plain"); granted != nil || !errors.Is(refused, domain.Forbidden) {
		t.Errorf("with the grant: %v; without the role: %v", granted, refused)
	}
}

func TestReadWithoutAnAccessCheckFails(t *testing.T) {
	g, _, by := guarded(t)
	walk := func(string, string, func(any) error) (bool, error) { return true, nil }
	for name, f := range map[string]func(*domain.GuardedTx) error{
		"a case":       func(r *domain.GuardedTx) error { _, err := domain.CaseOf(r, "plain"); return err },
		"its notes":    func(r *domain.GuardedTx) error { _, err := r.Last(table.Notes, "plain"); return err },
		"all notes":    func(r *domain.GuardedTx) error { return r.All(table.Notes, walk) },
		"all visitors": func(r *domain.GuardedTx) error { return r.All(table.Visitors, walk) },
		"nothing":      func(*domain.GuardedTx) error { return nil },
		"of another case": func(r *domain.GuardedTx) error {
			_, err1 := r.Case(domain.ReadCase, "plain")
			_, _, err2 := r.Listed(domain.ReadCase, "secret")
			_, err3 := domain.NotesTable.Rows(r, "secret")
			return errors.Join(err1, err2, err3)
		},
	} {
		if err := g.ReadVia(t.Context(), by, domain.ReadCase, "", f); err == nil || !strings.Contains(err.Error(), "the gate") {
			t.Errorf("reading %s without an access check returned %v, want an error that says so", name, err)
		}
	}
	if err := g.ViewImpersonal(func(tx domain.Tx) error { return tx.All(table.Drafts, walk) }); err == nil {
		t.Error("Plain could read drafts, which are personal data")
	}
}

func TestEachOpenedCaseGetsAnAuditEntry(t *testing.T) {
	g, trail, by := guarded(t)
	err := g.WriteCase(t.Context(), by, domain.ReadCase, "pair", "plain", func(r *domain.GuardedTx, _ domain.Case) error {
		_, err1 := r.Case(domain.ReadCase, "other")
		_, err2 := r.Case(domain.ReadCase, "other")
		return errors.Join(err1, err2)
	})
	if err != nil || len(trail.lines) != 2 || trail.lines[0].Case != "plain" || trail.lines[1].Case != "other" || trail.lines[1].What != "pair" {
		t.Errorf("WriteCase returned %v with the audit entries %+v, want one for each of the two cases", err, trail.lines)
	}
}

func TestWhoMayOnlyFindGetsOnlyTheCard(t *testing.T) {
	g, _, supervisor := guarded(t)
	read := func(by domain.Actor, name table.Name) error {
		return g.ReadCase(t.Context(), by, domain.Find, "", "plain", func(r *domain.GuardedTx, _ domain.Case) error {
			_, err := r.Last(name, "plain")
			return err
		})
	}
	desk := domain.Actor{User: "d", Roles: []domain.Role{domain.FrontDesk}}
	if err := errors.Join(read(desk, table.Persons), read(supervisor, table.Notes)); err != nil {
		t.Error(err)
	}
	if err := read(desk, table.Notes); err == nil || !strings.Contains(err.Error(), "the gate") {
		t.Errorf("the front desk's read of notes returned %v, want a missing access check", err)
	}
}

func TestUnopenedCaseNeedsAnAccessCheck(t *testing.T) {
	g, trail, by := guarded(t)
	missing := domain.NotFound.Because("there is no such letter")
	for id, want := range map[domain.CaseID]error{"plain": nil, "secret": missing} {
		trail.lines = nil
		err := g.Read(t.Context(), by, domain.Find, "", func(r *domain.GuardedTx) error {
			u, err := domain.UnopenedCase(r, id)
			if verdict := u.May(r, g.Authorizer, by, domain.ReadCase); err != nil || (verdict == nil) != (want == nil) {
				t.Errorf("%s: UnopenedCase returned %v, and its May returned the unexpected %v", id, err, verdict)
			}
			if _, err := r.Last(table.Notes, string(id)); err == nil {
				t.Errorf("%s: the notes could be read after May, before the case was opened", id)
			}
			c, err := r.Open(domain.ReadCase, u, missing, "offer")
			_, ofCase := r.Last(table.Notes, string(id))
			_, ofOffer := r.Last(table.Correspondence, "offer")
			if opened := want == nil; (c != nil) != opened || (ofCase == nil) != opened || (ofOffer == nil) != opened {
				t.Errorf("%s: the case %v, its notes %v, its offer %v", id, c, ofCase, ofOffer)
			}
			return err
		})
		if !errors.Is(err, want) || len(trail.lines) != 1 || (trail.lines[0].Outcome == domain.Done) != (want == nil) {
			t.Errorf("%s: Read returned %v with the audit entries %+v, want one entry with that outcome", id, err, trail.lines)
		}
	}
}

func TestAskGivesNoAccessToPersonalData(t *testing.T) {
	g, trail, by := guarded(t)
	read := func(act domain.Action, name table.Name) error {
		return g.Authorize(t.Context(), by, act, "", func(tx domain.Tx) error { _, err := tx.Last(name, domain.NodeOwner); return err })
	}
	if settings, complaints := read(domain.Find, table.Settings), read(domain.Find, table.Complaints); settings != nil || complaints == nil || len(trail.lines) > 0 {
		t.Errorf("settings: %v; complaints: %v; the trail: %+v", settings, complaints, trail.lines)
	}
	if err := read(domain.ManageUsers, table.Settings); !errors.Is(err, domain.Forbidden) || len(trail.lines) != 1 {
		t.Errorf("without the right: %v; the trail: %+v", err, trail.lines)
	}
}

func TestPeopleReachOnlyTheirOwnRows(t *testing.T) {
	g, _, _ := guarded(t)
	do := func(user domain.UserID, f func(domain.Tx) error) error {
		return g.UpdateOwn(t.Context(), domain.Actor{User: user}, f)
	}
	for _, user := range []domain.UserID{"ani", "anita"} {
		if err := do(user, func(tx domain.Tx) error { return tx.Put(table.Drafts, "secret", string(user)+" note", user) }); err != nil {
			t.Fatal(err)
		}
	}
	var seen []string
	err := do("ani", func(tx domain.Tx) error {
		return tx.Each(table.Drafts, "secret", "ani ", func(id string, _ func(any) error) (bool, error) {
			seen = append(seen, id)
			return true, nil
		})
	})
	if err != nil || len(seen) != 1 {
		t.Errorf("Each visited %q and returned %v, want only the user's own draft", seen, err)
	}
	for name, f := range map[string]func(domain.Tx) error{
		"reads a colleague's draft": func(tx domain.Tx) error {
			_, err := tx.Get(table.Drafts, "secret", "anita note", new(string))
			return err
		},
		"lists all drafts":          func(tx domain.Tx) error { _, err := stored.IDs(tx, table.Drafts, "secret"); return err },
		"drops a colleague's draft": func(tx domain.Tx) error { return tx.Delete(table.Drafts, "secret", "anita note") },
		"reads the case":            func(tx domain.Tx) error { _, err := domain.CaseOf(tx, "secret"); return err },
		"joins its team":            func(tx domain.Tx) error { return tx.Put(table.Teams, "secret", "ani", struct{}{}) },
	} {
		if err := do("ani", f); err == nil || !strings.Contains(err.Error(), "the gate") {
			t.Errorf("a user who %s got %v, want a missing access check", name, err)
		}
	}
}
