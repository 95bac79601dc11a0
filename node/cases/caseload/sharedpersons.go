package caseload

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// Up to store format 2 all episodes of a person shared one row of claims, and their verdicts on
// doubles, under the first case. The later ones named that case in Case.Home.

// SplitSharedPersons puts each claim and verdict of an older folder or backup under its case. It
// must be done before any case is read, and goes on where it was cut short.
// A person with a row that does not open is left as they are: none of their cases opens either.
func SplitSharedPersons(ctx context.Context, store domain.Store, here domain.BalaiCode) error {
	later := map[domain.CaseID]domain.Case{} // one for each first case
	var judged []domain.CaseID
	err := store.View(func(tx domain.Tx) error {
		if err := domain.CasesTable.ScanAll(tx, func(_, _ string, decode func(*domain.Case) error) (bool, error) {
			var c domain.Case
			if decode(&c) == nil && c.Home != "" { // doctor tells of damage
				later[c.Home] = c
			}
			return true, ctx.Err()
		}); err != nil {
			return err
		}
		return stored.AllIDs(tx, table.Decisions, func(owner, _ string) (bool, error) {
			judged = append(judged, domain.CaseID(owner))
			return true, nil
		})
	})
	if err != nil {
		return err
	}
	inBatches := func(ids []domain.CaseID, f func(domain.Tx, domain.CaseID) error) {
		for some := range slices.Chunk(ids, 200) {
			// A chunk that fails does not hold up the others.
			chunkErr := store.Update(ctx, func(tx domain.Tx) (err error) {
				for _, id := range some {
					if err := f(tx, id); err != nil {
						return err
					}
				}
				return nil
			})
			err = cmp.Or(err, chunkErr)
		}
	}
	inBatches(slices.Collect(maps.Keys(later)), func(tx domain.Tx, first domain.CaseID) error {
		return splitPerson(tx, first, later[first].Person, here)
	})
	if err == nil {
		inBatches(slices.Compact(judged), moveDecisions)
	}
	return err
}

// oldEpisodes reads the row under a first case and the cases that it lists. It returns no cases if
// one of them does not open.
func oldEpisodes(tx domain.Tx, first domain.CaseID, who domain.PersonID) (shared domain.Person, cases []domain.Case) {
	if _, err := domain.PersonsTable.Get(tx, first, who, &shared); err != nil {
		return shared, nil
	}
	for _, id := range shared.Cases {
		if c, err := domain.CaseOf(tx, id); err == nil {
			cases = append(cases, c)
		} else if !errors.Is(err, domain.NotFound) {
			return shared, nil
		}
	}
	return shared, cases
}

func splitPerson(tx domain.Tx, first domain.CaseID, who domain.PersonID, here domain.BalaiCode) (err error) {
	shared, cases := oldEpisodes(tx, first, who)
	claims := map[domain.CaseID][]domain.IdentityDetail{}
	for _, claim := range shared.Claims {
		id := first
		if len(cases) > 0 && !claim.At.Equal(shared.Created) { // else it was typed as the first case was opened
			id = guessCase(cases, claim.By, claim.At, claim.Balai != here)
		}
		claims[id] = append(claims[id], claim)
	}
	var all domain.Episodes
	for _, c := range cases {
		own := domain.Person{ID: who, Claims: claims[c.ID], Cases: shared.Cases, Version: 1, Created: c.Opened}
		if c.ID == first {
			own.Unborn, own.Mother, own.Created = shared.Unborn, shared.Mother, shared.Created
		}
		c.Home = ""
		all = append(all, domain.Episodes{{Case: c, Own: own}}...)
	}
	for _, e := range all {
		p := all.PersonOf(e.Case.ID)
		lend := func(known domain.Person) {
			lent := identityFor(e.Case, p, known)
			p.Claims, e.Own.Claims = append(p.Claims, lent...), slices.Concat(e.Own.Claims, lent)
		}
		for _, other := range all { // as a new episode gets it today
			if e.Case.Covers(other.Case) && (other.Case.Opened.Before(e.Case.Opened) || other.Case.Lead == e.Case.Lead) {
				lend(other.Own)
			}
		}
		if !hasName(p) { // it was opened under the name that was known then, and must not become nobody's
			lend(domain.Person{Claims: slices.DeleteFunc(slices.Clone(shared.Claims), func(c domain.IdentityDetail) bool {
				return c.Kind == domain.DetailAlias || c.At.After(e.Case.Opened)
			})})
		}
		if err := put(tx, domain.PersonsTable, e.Case.ID, string(who), e.Own); err != nil {
			return err
		}
		if err := put(tx, domain.CasesTable, e.Case.ID, string(e.Case.ID), e.Case); err != nil {
			return err
		}
	}
	return nil
}

// moveDecisions moves the verdicts that lie under a first case by the id of the other person. Both
// rows of a pair come to the same guess.
func moveDecisions(tx domain.Tx, first domain.CaseID) error {
	return domain.DecisionsTable.Scan(tx, first, "", func(id string, decode func(*domain.PairDecision) error) (bool, error) {
		var d domain.PairDecision
		opens := decode(&d) == nil
		other := slices.Index(d.Persons[:], domain.PersonID(id))
		if !opens || other < 0 {
			return true, nil
		}
		for i, who := range d.Persons {
			if _, cases := oldEpisodes(tx, d.Cases[i], who); len(cases) > 0 {
				d.Cases[i] = guessCase(cases, d.By, d.At, false)
			}
		}
		if err := tx.Delete(table.Decisions, string(first), id); err != nil {
			return true, err
		}
		return true, put(tx, domain.DecisionsTable, d.Cases[1-other], string(d.Cases[other]), d)
	})
}

// guessCase tells by its author and its time with which case something was written, or came from
// another balai. In doubt it is the most secret of those that it can be, then the author's, then
// the newest.
func guessCase(cases []domain.Case, by domain.UserID, at time.Time, came bool) domain.CaseID {
	narrow := func(keep func(domain.Case) bool) {
		if some := slices.DeleteFunc(slices.Clone(cases), func(c domain.Case) bool { return !keep(c) }); len(some) > 0 {
			cases = some
		}
	}
	if came {
		narrow(func(c domain.Case) bool { return c.NumberThere != "" || c.Epoch > 0 })
	} else {
		narrow(func(c domain.Case) bool { return c.Clock || !at.Before(c.Opened) })
		narrow(func(c domain.Case) bool { return c.Ended.IsZero() || !at.After(c.Ended) })
		narrow(func(c domain.Case) bool { return by == c.By && at.Equal(c.Opened) })
		narrow(func(c domain.Case) bool {
			return by != "" && (by == c.Lead || by == c.By) && !slices.ContainsFunc(cases, func(o domain.Case) bool {
				return o.ID != c.ID && (by == o.Lead || by == o.By && by == c.Lead || o.Opened.After(c.Opened) && by != c.Lead)
			})
		})
	}
	groups := func(c domain.Case) int { return len(c.Confidentiality) + len(c.Undecided()) }
	most := groups(slices.MaxFunc(cases, func(a, b domain.Case) int { return groups(a) - groups(b) }))
	narrow(func(c domain.Case) bool { return groups(c) == most })
	narrow(func(c domain.Case) bool { return by == c.Lead })
	return cases[len(cases)-1].ID
}
