package caseload_test

import (
	"errors"
	"slices"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
)

func day(n int) time.Time { return start.AddDate(0, 0, n) }

func oldCase(name domain.CaseID, lead domain.UserID, opened int, groups ...domain.ConfidentialityGroup) domain.Case {
	return domain.Case{ID: name, Person: "p", State: domain.Open, By: lead, Lead: lead, Opened: day(opened), Confidentiality: groups}
}

func oldClaim(kind domain.DetailKind, value string, by domain.UserID, at int) domain.IdentityDetail {
	return domain.IdentityDetail{Kind: kind, Value: value, By: by, At: day(at), Balai: "SRK"}
}

// putShared writes a person as store format 2 had them.
func putShared(tx domain.Tx, cases []domain.Case, claims ...domain.IdentityDetail) (err error) {
	p := domain.Person{ID: cases[0].Person, Claims: claims, Version: 9, Created: day(0)}
	for i, c := range cases {
		if p.Cases = append(p.Cases, c.ID); i > 0 {
			c.Home = cases[0].ID
		}
		err = errors.Join(err, tx.Put(table.Cases, string(c.ID), string(c.ID), c))
	}
	return errors.Join(err, tx.Put(table.Persons, string(cases[0].ID), string(p.ID), p))
}

func TestOldClaimsGoToTheirCases(t *testing.T) {
	const alias, name = domain.DetailAlias, domain.DetailName
	tppo, arrived := domain.SecretTPPO, oldCase("b", "ani", 10)
	arrived.NumberThere = "MGL-2026-00001"
	undecided := oldCase("b", "ani", 10)
	undecided.PPKS = []string{"16"}
	ended := oldCase("a", "ani", 0)
	ended.State, ended.Ended = domain.Closed, day(5)
	for title, tt := range map[string]struct {
		cases  []domain.Case
		claims []domain.IdentityDetail
		a, b   []string // what the person of each case then is
	}{
		"one worker, in doubt": {
			[]domain.Case{oldCase("a", "ani", -30), oldCase("b", "ani", 10, tppo)},
			[]domain.IdentityDetail{
				oldClaim(name, "first", "ani", 0), oldClaim(alias, "before", "ani", 5), oldClaim(alias, "typed", "ani", 10),
				oldClaim(alias, "doubt", "ani", 11),
			},
			[]string{"first", "before"}, []string{"first", "before", "typed", "doubt"},
		},
		"two workers and a third": {
			[]domain.Case{oldCase("a", "ani", 0), oldCase("b", "budi", 10, tppo)},
			[]domain.IdentityDetail{
				oldClaim(alias, "ani's", "ani", 11), oldClaim(alias, "budi's", "budi", 12), oldClaim(alias, "head's", "head", 13),
			},
			[]string{"ani's"}, []string{"ani's", "budi's", "head's"},
		},
		"the first is secret": {
			[]domain.Case{oldCase("a", "ani", 0, tppo), oldCase("b", "ani", 10)},
			[]domain.IdentityDetail{oldClaim(name, "first", "ani", 0), oldClaim(name, "typed", "ani", 10), oldClaim(alias, "doubt", "ani", 11)},
			[]string{"first", "typed", "doubt"}, []string{"typed"},
		},
		"the author's other case had ended": {
			[]domain.Case{ended, oldCase("b", "budi", 10, tppo)},
			[]domain.IdentityDetail{oldClaim(name, "first", "ani", 0), oldClaim(domain.DetailAddress, "hideout", "ani", 11)},
			[]string{"first"}, []string{"first", "hideout"},
		},
		"no name was typed after a secret one": {
			[]domain.Case{oldCase("a", "ani", 0, tppo), oldCase("b", "budi", 10)},
			[]domain.IdentityDetail{
				oldClaim(name, "first", "ani", 0), oldClaim(alias, "cover", "ani", 1), oldClaim(domain.DetailAddress, "hideout", "ani", 2),
			},
			[]string{"first", "cover", "hideout", "first"}, []string{"first"},
		},
		"both are secret": {
			[]domain.Case{oldCase("a", "ani", 0, tppo), oldCase("b", "budi", 10, tppo)},
			[]domain.IdentityDetail{oldClaim(name, "first", "ani", 0), oldClaim(domain.DetailAddress, "hideout", "ani", 1)},
			[]string{"first", "hideout"}, []string{"first"},
		},
		"secret by its category alone": {
			[]domain.Case{oldCase("a", "ani", 0), undecided},
			[]domain.IdentityDetail{oldClaim(alias, "doubt", "head", 11)},
			nil, []string{"doubt"},
		},
		"from another balai": {
			[]domain.Case{oldCase("a", "ani", 0, tppo), arrived},
			[]domain.IdentityDetail{oldClaim(alias, "first", "ani", 0), {Kind: name, Value: "came", At: day(3), Balai: "MGL"}},
			[]string{"first", "came"}, []string{"came"},
		},
	} {
		t.Run(title, func(t *testing.T) {
			store := &domaintest.Store{}
			ok(t, store.Update(ctx, func(tx domain.Tx) error { return putShared(tx, tt.cases, tt.claims...) }))
			for range 2 { // the second time as after a crash before the last commit
				ok(t, caseload.SplitSharedPersons(ctx, store, "SRK"))
				ok(t, store.Update(ctx, func(tx domain.Tx) error {
					for id, want := range map[domain.CaseID][]string{"a": tt.a, "b": tt.b} {
						c := surely(domain.CaseOf(tx, id))
						var got []string
						for _, claim := range surely(domain.PersonOf(tx, c)).Claims {
							got = append(got, claim.Value)
						}
						if !slices.Equal(got, want) || c.Home != "" || len(surely(domain.CasesIncludingConfidential(tx, c))) != 2 {
							t.Errorf("case %s with home %q has %v, want %v", id, c.Home, got, want)
						}
					}
					return nil
				}))
			}
		})
	}
}

func TestOldVerdictsGoToTheirCases(t *testing.T) {
	store := &domaintest.Store{}
	other := oldCase("x", "ani", 0)
	other.Person = "q"
	d := domain.PairDecision{Cases: [2]domain.CaseID{"a", "x"}, Persons: [2]domain.PersonID{"p", "q"}, Verdict: domain.SameOne, By: "ani", At: day(11)}
	ok(t, store.Update(ctx, func(tx domain.Tx) error {
		return errors.Join(
			putShared(tx, []domain.Case{oldCase("a", "ani", 0), oldCase("b", "ani", 10, domain.SecretHIV)}), putShared(tx, []domain.Case{other}),
			tx.Put(table.Decisions, "a", "q", d), tx.Put(table.Decisions, "x", "p", d))
	}))
	ok(t, caseload.SplitSharedPersons(ctx, store, "SRK"))
	ok(t, store.View(func(tx domain.Tx) error {
		for _, row := range [][2]string{{"b", "x"}, {"x", "b"}} {
			if !surely(tx.Get(table.Decisions, row[0], row[1], &d)) || d.Cases != [2]domain.CaseID{"b", "x"} {
				t.Errorf("under %s lies %+v", row[0], d)
			}
		}
		if all := surely(domain.CasesIncludingConfidential(tx, other)); len(all) != 3 {
			t.Errorf("%d of 3 cases are still joined", len(all))
		}
		return nil
	}))
	if n := store.Count(table.Decisions); n != 2 {
		t.Errorf("%d rows hold one verdict", n)
	}
}

// A damaged case may be the secret one. It stops no start, and opens nothing of its claims.
func TestOldClaimsBesideADamagedCaseStayShut(t *testing.T) {
	store := &domaintest.Store{}
	cases := []domain.Case{oldCase("a", "ani", 0), oldCase("b", "ani", 10, domain.SecretHIV), oldCase("c", "ani", 20)}
	ok(t, store.Update(ctx, func(tx domain.Tx) error {
		return errors.Join(putShared(tx, cases, oldClaim(domain.DetailAlias, "Melati", "ani", 10)), tx.Put(table.Cases, "b", "b", "no case"))
	}))
	ok(t, caseload.SplitSharedPersons(ctx, store, "SRK"))
	ok(t, store.View(func(tx domain.Tx) error {
		for _, c := range []domain.Case{cases[0], cases[2]} {
			if p, err := domain.PersonOf(tx, c); err == nil {
				t.Errorf("case %s opens with %+v", c.ID, p)
			}
		}
		return nil
	}))
}
