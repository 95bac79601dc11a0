package domain

import (
	"errors"
	"fmt"
	"slices"
)

// PersonOf reads the person of a case: what was written down with it, and with those of their
// other episodes that are not secret. It has no trace of another secret episode, whoever asks, so
// it may be shown, indexed and sent wherever the case may.
func PersonOf(tx Tx, c Case) (Person, error) {
	return personWith(tx, c, func(Case) (bool, error) { return true, nil })
}

// PersonFor is PersonOf without the claims of episodes that by, who may read c, may not see: to
// lead one case of somebody opens no other.
func PersonFor(tx Tx, g Authorizer, by Actor, c Case) (Person, error) {
	return personWith(tx, c, func(other Case) (bool, error) {
		_, err := other.Unopened().Sees(tx, g, by)
		if errors.Is(err, Forbidden) {
			return false, nil
		}
		return err == nil, err
	})
}

func personWith(tx Tx, c Case, reads func(other Case) (bool, error)) (Person, error) {
	all, err := EpisodesIncludingConfidential(tx, c)
	if err != nil {
		return Person{}, err
	}
	for i, e := range all {
		if e.Case.ID == c.ID {
			if e.Own.ID == "" {
				return Person{}, fmt.Errorf("case %s has no person", c.ID)
			}
		} else if yes, err := reads(e.Case); err != nil {
			return Person{}, err
		} else if !yes {
			all[i].Own.Claims = nil
		}
	}
	return all.PersonOf(c.ID), nil
}

// Episodes are the cases of one record of a person, oldest first.
type Episodes []episode

type episode struct {
	Case Case
	Own  Person // the row under the case: only its own claims, but all cases
}

// EpisodesIncludingConfidential reads all episodes of the person of c, with c as it is given. It asks no
// authorizer: the caller must not show them, nor how many they are.
func EpisodesIncludingConfidential(tx Tx, c Case) (Episodes, error) {
	this, err := episodeOf(tx, c)
	if err != nil || len(this.Own.Cases) < 2 {
		return Episodes{this}, err
	}
	var all Episodes
	tx = UnguardedTx(tx)
	for _, id := range this.Own.Cases {
		if id == c.ID {
			all = append(all, this)
			continue
		}
		other, err := CaseOf(tx, id)
		if errors.Is(err, NotFound) {
			continue // erased since
		}
		if err != nil {
			return nil, err
		}
		e, err := episodeOf(tx, other)
		if err != nil {
			return nil, err
		}
		all = append(all, e)
	}
	return all, nil
}

func episodeOf(tx Tx, c Case) (episode, error) {
	var own Person
	if _, err := PersonsTable.Get(tx, c.ID, c.Person, &own); err != nil {
		return episode{}, fmt.Errorf("read the person of case %s: %w", c.ID, err)
	}
	return episode{c, own}, nil
}

// PersonOf is the function of that name for one of the episodes.
func (all Episodes) PersonOf(id CaseID) Person {
	return all.union(func(c Case) bool { return c.ID == id || (Case{}).Covers(c) })
}

// PersonWithSecrets has the claims of all episodes. It is for finding what must be erased or
// hidden, and never for showing.
func (all Episodes) PersonWithSecrets() Person { return all.union(func(Case) bool { return true }) }

func (all Episodes) union(takes func(Case) bool) (p Person) {
	for _, e := range all {
		switch {
		case !takes(e.Case):
		case p.Cases == nil:
			p = e.Own
			p.Cases = []CaseID{e.Case.ID}
		default:
			p.Cases, p.Version = append(p.Cases, e.Case.ID), p.Version+e.Own.Version
			p.Claims = slices.Concat(p.Claims, p.Lacks(e.Own.Claims))
			slices.SortStableFunc(p.Claims, func(a, b IdentityDetail) int { return a.At.Compare(b.At) })
		}
	}
	return p
}

// Lacks returns those of claims that p does not have. A claim that has travelled may have lost its
// author and its balai, and is still the same.
func (p Person) Lacks(claims []IdentityDetail) []IdentityDetail {
	return slices.DeleteFunc(slices.Clone(claims), func(a IdentityDetail) bool {
		return slices.ContainsFunc(p.Claims, func(b IdentityDetail) bool {
			return a.Kind == b.Kind && a.Value == b.Value && a.Standing == b.Standing && a.Source == b.Source && a.At.Equal(b.At)
		})
	})
}

// Covers reports whether c is in every secrecy group that other is in, or waits to be put in.
func (c Case) Covers(other Case) bool {
	return !slices.ContainsFunc(slices.Concat(other.Groups(), other.Undecided()), func(g ConfidentialityGroup) bool {
		return !slices.Contains(c.Groups(), g)
	})
}

// Decisions returns the newest verdict about each other person. It counts only those that were
// said of two cases that known accepts; nil accepts all.
func (all Episodes) Decisions(tx Tx, known func(Case) bool) (newest []PairDecision, err error) {
	tx = UnguardedTx(tx)
	for _, e := range all {
		if known != nil && !known(e.Case) {
			continue
		}
		rows, err := DecisionsTable.Rows(tx, e.Case.ID)
		if err != nil {
			return nil, err
		}
		for _, d := range rows {
			if known != nil {
				id, _ := d.Other(e.Case.Person)
				if other, err := CaseOf(tx, id); err != nil && !errors.Is(err, NotFound) {
					return nil, err
				} else if err != nil || !known(other) {
					continue
				}
			}
			if i := slices.IndexFunc(newest, func(have PairDecision) bool { return have.Persons == d.Persons }); i < 0 {
				newest = append(newest, d)
			} else if !d.At.Before(newest[i].At) {
				newest[i] = d
			}
		}
	}
	return newest, nil
}

// CasesIncludingConfidential returns c, the other episodes of its person, and those of all records that were
// joined to theirs. It asks no authorizer: the caller must not show them, nor how many they are.
func CasesIncludingConfidential(tx Tx, c Case) ([]Case, error) { return casesOfPerson(tx, c, nil) }

// OwnCases is CasesIncludingConfidential as far as it may show in c: it has no case that is more secret, and no
// record that only such a case has joined. It asks no authorizer.
func (c Case) OwnCases(tx Tx) ([]Case, error) {
	return casesOfPerson(tx, c, func(other Case) bool { return other.ID == c.ID || c.Covers(other) })
}

// Among reports whether c is one of some cases.
func (c Case) Among(cases []Case) bool {
	return slices.ContainsFunc(cases, func(one Case) bool { return one.ID == c.ID })
}

func casesOfPerson(tx Tx, c Case, known func(Case) bool) ([]Case, error) {
	cases, tx := []Case{c}, UnguardedTx(tx)
	for records := []Case{c}; len(records) > 0; records = records[1:] {
		all, err := EpisodesIncludingConfidential(tx, records[0])
		if err != nil {
			return nil, err
		}
		for _, e := range all {
			if e.Case.ID != records[0].ID && (known == nil || known(e.Case)) {
				cases = append(cases, e.Case)
			}
		}
		decisions, err := all.Decisions(tx, known)
		if err != nil {
			return nil, err
		}
		for _, d := range decisions {
			id, who := d.Other(records[0].Person)
			if d.Verdict != SameOne || slices.ContainsFunc(cases, func(c Case) bool { return c.ID == id || c.Person == who }) {
				continue
			}
			if other, err := CaseOf(tx, id); err == nil {
				cases, records = append(cases, other), append(records, other)
			} else if !errors.Is(err, NotFound) {
				return nil, err
			}
		}
	}
	return cases, nil
}
