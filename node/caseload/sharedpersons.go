package caseload

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/table"
)

// Up to store format 2 all episodes of a person shared one row of claims, and their verdicts on
// doubles, under the first case. The later ones named that case in Case.Home.

// SplitSharedPersons puts each claim and verdict of an older folder or backup under its case. It
// must be done before any case is read, does its work once, and goes on where it was cut short.
// A person with a row that does not open is left as they are: none of their cases opens either.
func SplitSharedPersons(ctx context.Context, store casework.Store, here casework.BalaiCode) error {
	const doneRow = "claims under cases" // in Settings, so that it is in backups
	var done bool
	later := map[casework.CaseID]casework.Case{} // one for each first case
	var judged []casework.CaseID
	err := store.View(func(tx casework.Tx) error {
		if _, err := tx.Get(table.Settings, casework.NodeOwner, doneRow, &done); done || err != nil {
			return err
		}
		return errors.Join(
			tx.All(table.Cases, func(_, _ string, decode func(any) error) (bool, error) {
				var c casework.Case
				if decode(&c) == nil && c.Home != "" { // doctor tells of damage
					later[c.Home] = c
				}
				return true, ctx.Err()
			}),
			tx.All(table.Decisions, func(owner, _ string, _ func(any) error) (bool, error) {
				judged = append(judged, casework.CaseID(owner))
				return true, nil
			}))
	})
	if done || err != nil {
		return err
	}
	inBatches := func(ids []casework.CaseID, f func(casework.Tx, casework.CaseID) error) {
		for some := range slices.Chunk(ids, 200) {
			err = cmp.Or(err, store.Update(ctx, func(tx casework.Tx) (err error) {
				for _, id := range some {
					err = errors.Join(err, f(tx, id))
				}
				return err
			}))
		}
	}
	inBatches(slices.Collect(maps.Keys(later)), func(tx casework.Tx, first casework.CaseID) error {
		return splitPerson(tx, first, later[first].Person, here)
	})
	if err == nil {
		inBatches(slices.Compact(judged), moveDecisions)
	}
	if err != nil {
		return fmt.Errorf("put claims under their cases: %w", err)
	}
	return store.Update(ctx, func(tx casework.Tx) error { return tx.Put(table.Settings, casework.NodeOwner, doneRow, true) })
}

// oldEpisodes reads the row under a first case and the cases that it lists. It returns no cases if
// one of them does not open.
func oldEpisodes(tx casework.Tx, first casework.CaseID, who casework.PersonID) (shared casework.Person, cases []casework.Case) {
	if _, err := tx.Get(table.Persons, string(first), string(who), &shared); err != nil {
		return shared, nil
	}
	for _, id := range shared.Cases {
		if c, err := casework.CaseOf(tx, id); err == nil {
			cases = append(cases, c)
		} else if !errors.Is(err, casework.NotFound) {
			return shared, nil
		}
	}
	return shared, cases
}

func splitPerson(tx casework.Tx, first casework.CaseID, who casework.PersonID, here casework.BalaiCode) (err error) {
	shared, cases := oldEpisodes(tx, first, who)
	claims := map[casework.CaseID][]casework.Claim{}
	for _, claim := range shared.Claims {
		id := first
		if len(cases) > 0 && !claim.At.Equal(shared.Created) { // else it was typed as the first case was opened
			id = guessCase(cases, claim.By, claim.At, claim.Balai != here)
		}
		claims[id] = append(claims[id], claim)
	}
	var all casework.Episodes
	for _, c := range cases {
		own := casework.Person{ID: who, Claims: claims[c.ID], Cases: shared.Cases, Version: 1, Created: c.Opened}
		if c.ID == first {
			own.Unborn, own.Mother, own.Created = shared.Unborn, shared.Mother, shared.Created
		}
		c.Home = ""
		all = append(all, casework.Episodes{{Case: c, Own: own}}...)
	}
	for _, e := range all {
		p := all.PersonOf(e.Case.ID)
		lend := func(known casework.Person) {
			lent := identityFor(e.Case, p, known)
			p.Claims, e.Own.Claims = append(p.Claims, lent...), slices.Concat(e.Own.Claims, lent)
		}
		for _, other := range all { // as a new episode gets it today
			if e.Case.Covers(other.Case) && (other.Case.Opened.Before(e.Case.Opened) || other.Case.Lead == e.Case.Lead) {
				lend(other.Own)
			}
		}
		if !hasName(p) { // it was opened under the name that was known then, and must not become nobody's
			lend(casework.Person{Claims: slices.DeleteFunc(slices.Clone(shared.Claims), func(c casework.Claim) bool {
				return c.Kind == casework.ClaimAlias || c.At.After(e.Case.Opened)
			})})
		}
		err = errors.Join(err, put(tx, table.Persons, e.Case.ID, string(who), e.Own), put(tx, table.Cases, e.Case.ID, string(e.Case.ID), e.Case))
	}
	return err
}

// moveDecisions moves the verdicts that lie under a first case by the id of the other person. Both
// rows of a pair come to the same guess.
func moveDecisions(tx casework.Tx, first casework.CaseID) error {
	return tx.Each(table.Decisions, string(first), "", func(id string, decode func(any) error) (bool, error) {
		var d casework.PairDecision
		opens := decode(&d) == nil
		other := slices.Index(d.Persons[:], casework.PersonID(id))
		if !opens || other < 0 {
			return true, nil
		}
		for i, who := range d.Persons {
			if _, cases := oldEpisodes(tx, d.Cases[i], who); len(cases) > 0 {
				d.Cases[i] = guessCase(cases, d.By, d.At, false)
			}
		}
		return true, errors.Join(tx.Delete(table.Decisions, string(first), id), put(tx, table.Decisions, d.Cases[1-other], string(d.Cases[other]), d))
	})
}

// guessCase tells by its author and its time with which case something was written, or came from
// another balai. In doubt it is the most secret of those that it can be, then the author's, then
// the newest.
func guessCase(cases []casework.Case, by casework.UserID, at time.Time, came bool) casework.CaseID {
	narrow := func(keep func(casework.Case) bool) {
		if some := slices.DeleteFunc(slices.Clone(cases), func(c casework.Case) bool { return !keep(c) }); len(some) > 0 {
			cases = some
		}
	}
	if came {
		narrow(func(c casework.Case) bool { return c.NumberThere != "" || c.Epoch > 0 })
	} else {
		narrow(func(c casework.Case) bool { return c.Clock || !at.Before(c.Opened) })
		narrow(func(c casework.Case) bool { return c.Ended.IsZero() || !at.After(c.Ended) })
		narrow(func(c casework.Case) bool { return by == c.By && at.Equal(c.Opened) })
		narrow(func(c casework.Case) bool {
			return by != "" && (by == c.Lead || by == c.By) && !slices.ContainsFunc(cases, func(o casework.Case) bool {
				return o.ID != c.ID && (by == o.Lead || by == o.By && by == c.Lead || o.Opened.After(c.Opened) && by != c.Lead)
			})
		})
	}
	groups := func(c casework.Case) int { return len(c.Secrecy) + len(c.Undecided()) }
	most := groups(slices.MaxFunc(cases, func(a, b casework.Case) int { return groups(a) - groups(b) }))
	narrow(func(c casework.Case) bool { return groups(c) == most })
	narrow(func(c casework.Case) bool { return by == c.Lead })
	return cases[len(cases)-1].ID
}
