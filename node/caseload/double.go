package caseload

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
)

// A Match is a case that may be of the same person as another, with the codes of
// what speaks for it: nik, name, born, year, digit, mother, region. It never says what
// was compared, and a shared address, KK or phone is not among them.
type Match struct {
	Case    casework.CaseID `json:"case"`
	Strong  bool            `json:"strong"`
	Reasons []string        `json:"reasons,omitempty"`
	Plain   bool            `json:"-"` // the index knows that the case is in no secrecy group
}

// A Double is a match as people see it, with what was decided about it.
type Double struct {
	Card     casework.Card         `json:"card"`
	Strong   bool                  `json:"strong"`
	Reasons  []string              `json:"reasons,omitempty"`
	Verdict  casework.Verdict      `json:"verdict"`
	Decision casework.PairDecision `json:"decision,omitzero"`
}

const ofDoubles = "doubles"

// Suspects returns the cases that may be of the person whom claims describe, as far as by may find
// them, the likeliest first. It is asked before a case is opened and changes nothing; the look is
// recorded as a search.
func (cs *Cases) Suspects(ctx context.Context, by casework.Actor, claims []casework.Claim) ([]Double, error) {
	claims, _ = casework.ResolveRegions(claims)
	faults := append(casework.CheckClaims("claims", cs.stampClaims(claims, by.User, cs.now())), casework.CheckBirths("claims", claims, cs.cfg.Today())...)
	if err := casework.Faulty(faults...); err != nil {
		return nil, err
	}
	var out []Double
	err := cs.hidden.Search(ctx, by, ofDoubles, "", func(r *casework.Reader) (_ []casework.Case, err error) {
		matches := cs.cfg.Index.Doubles(casework.Person{Claims: claims}, 4*maxDoubles)
		if out, err = cs.visibleDoubles(r, by, matches); err != nil {
			return nil, err
		}
		return cs.hidden.Among(r, by, perhapsHidden(matches))
	})
	return stored.UnlessFailed(out[:min(len(out), maxDoubles)], err)
}

// visibleDoubles makes doubles of the matches that by may find.
func (cs *Cases) visibleDoubles(tx casework.Tx, by casework.Actor, matches []Match) ([]Double, error) {
	var out []Double
	for _, m := range matches {
		c, ok, err := cs.listed(tx, by, casework.Find, m.Case)
		if err != nil {
			return nil, fmt.Errorf("read a possible double: %w", err)
		}
		if !ok {
			continue // erased since, or not theirs to know of
		}
		card, err := cs.cardFor(tx, by, c)
		if err != nil {
			return nil, err
		}
		out = append(out, Double{Card: card, Strong: m.Strong, Reasons: m.Reasons, Verdict: casework.Undecided})
	}
	return out, nil
}

// findableMatches returns the first cases of matches that by may find. It makes no cards, and reads
// no case beyond the most.
func (cs *Cases) findableMatches(tx casework.Tx, by casework.Actor, matches []Match, most int) (ids []casework.CaseID, err error) {
	for _, m := range matches {
		if len(ids) == most {
			break
		}
		if _, ok, err := cs.listed(tx, by, casework.Find, m.Case); err != nil {
			return nil, fmt.Errorf("read a possible double: %w", err)
		} else if ok {
			ids = append(ids, m.Case)
		}
	}
	return ids, nil
}

func (cs *Cases) cardFor(tx casework.Tx, by casework.Actor, c casework.Case) (casework.Card, error) {
	read, full := casework.PersonOf, cs.gate.Check(tx, by, casework.ReadCase, &c) == nil
	if full {
		read = func(tx casework.Tx, c casework.Case) (casework.Person, error) {
			return casework.PersonFor(tx, cs.gate, by, c)
		}
	}
	p, err := read(tx, c)
	if err != nil {
		return casework.Card{}, err
	}
	at := cs.cfg.Now()
	card := casework.CardOf(c, p, full, at).Known(p, c.AgedUntil(at))
	card.Checking = cs.cfg.CheckingCustody != nil && cs.cfg.CheckingCustody(c)
	if !full {
		if _, err = c.Unopened().Sees(tx, cs.gate, by); errors.Is(err, casework.Forbidden) {
			card.Shut, err = true, nil
		} else {
			card.To = c.To
		}
	}
	return card, err
}

// Doubles returns the cases that may be of the person of a case: those joined to it first, then
// those nobody has decided about, the likeliest first, then those decided to be of others. Cases
// of the very same person record are not doubles.
func (cs *Cases) Doubles(ctx context.Context, by casework.Actor, id casework.CaseID) ([]Double, error) {
	return read(ctx, cs, by, ofDoubles, id, func(r *casework.Reader, c casework.Case) ([]Double, error) {
		return cs.doublesOf(r, by, c)
	})
}

func (cs *Cases) doublesOf(tx casework.Tx, by casework.Actor, c casework.Case) ([]Double, error) {
	all, decisions, err := cs.decisionsFor(tx, by, c)
	if err != nil {
		return nil, err
	}
	p := all.PersonOf(c.ID)
	matches := cs.cfg.Index.Doubles(p, 4*maxDoubles)
	for _, d := range decisions { // a name may have changed since
		at, _ := d.Other(p.ID)
		if !slices.ContainsFunc(matches, func(m Match) bool { return m.Case == at }) {
			matches = append(matches, Match{Case: at})
		}
	}
	found, err := cs.visibleDoubles(tx, by, matches)
	if err != nil {
		return nil, err
	}
	out := found[:0]
	for _, f := range found {
		other, err := casework.CaseOf(tx, f.Card.ID)
		if err != nil {
			return nil, err
		}
		if other.Person == p.ID {
			continue
		}
		for _, d := range decisions {
			if _, who := d.Other(p.ID); who == other.Person {
				f.Verdict, f.Decision = d.Verdict, d
			}
		}
		out = append(out, f)
	}
	slices.SortStableFunc(out, func(a, b Double) int { return cmp.Compare(verdictRank[a.Verdict], verdictRank[b.Verdict]) })
	return out, nil
}

// decisionsFor returns the episodes of the person of c, secret ones too, and the verdicts about them
// that were said of two cases that by may find.
func (cs *Cases) decisionsFor(tx casework.Tx, by casework.Actor, c casework.Case) (casework.Episodes, []casework.PairDecision, error) {
	all, err := casework.EpisodesWithSecret(tx, c)
	if err != nil {
		return nil, nil, err
	}
	decisions, err := all.Decisions(tx, func(one casework.Case) bool {
		return one.ID == c.ID || cs.gate.Check(tx, by, casework.Find, &one) == nil
	})
	return all, decisions, err
}

// LooksForDoubles reports whether the tasks of c depend on the search index.
func LooksForDoubles(c casework.Case) bool {
	return c.From != "" && (c.State == casework.Arriving || c.State == casework.Open)
}

// likelyDoubles returns the cases that are likely of the person of c, and that nobody has decided about.
// It looks only at a case that another balai sent: whoever opened a case here saw the possible
// doubles then.
func (cs *Cases) likelyDoubles(tx casework.Tx, c casework.Case) ([]Match, error) {
	if !LooksForDoubles(c) {
		return nil, nil
	}
	tx = casework.AsNode(tx)
	all, err := casework.EpisodesWithSecret(tx, c)
	if err != nil {
		return nil, err
	}
	var out []Match
	for _, m := range cs.cfg.Index.Doubles(all.PersonOf(c.ID), 4*maxDoubles) {
		other, likely, err := likelyDouble(tx, c, m, cs.cfg.Balai)
		if err != nil {
			return nil, fmt.Errorf("read a possible double: %w", err)
		}
		if !likely {
			continue
		}
		decisions, err := all.Decisions(tx, func(one casework.Case) bool {
			return c.Covers(one) || other.Covers(one) || one.ID == c.ID || one.ID == other.ID
		})
		if err != nil {
			return nil, err
		}
		decided := func(d casework.PairDecision) bool {
			return slices.Contains(d.Persons[:], other.Person) && d.Verdict != casework.Undecided
		}
		if other.Person != c.Person && !slices.ContainsFunc(decisions, decided) {
			out = append(out, m)
		}
	}
	return out, nil
}

// likelyDouble returns the case of a match that is strong. For a case that has returned, the same name is enough if
// the other was opened here later: a restore may have lost the first, so that nobody was warned and a client's repeated
// request opened it again.
func likelyDouble(tx casework.Tx, c casework.Case, m Match, here casework.BalaiCode) (other casework.Case, likely bool, _ error) {
	other, err := stored.Row[casework.Case](tx, table.Cases, m.Case, m.Case)
	if err != nil || other.ID == "" || m.Strong { // no id: erased since
		return other, other.ID != "", err
	}
	if other.From != "" || other.ID == c.ID {
		return other, false, nil
	}
	steps, err := stored.Rows[casework.Step](tx, table.Steps, c.ID)
	leftHere := func(s casework.Step) bool { return s.What == casework.Came && s.Other == here }
	isOlder := func(s casework.Step) bool { return !s.At.After(other.Opened) }
	if err != nil || !slices.ContainsFunc(steps, leftHere) || !slices.ContainsFunc(steps, isOlder) {
		return other, false, err
	}
	first, err := casework.PersonOf(tx, c)
	if err != nil {
		return other, false, err
	}
	second, err := casework.PersonOf(tx, other)
	return other, strings.EqualFold(first.Name(), second.Name()), err
}

// countLikelyDoubles counts those of likelyDoubles that by may find: whoever may not know of a case is not told
// that there is one.
func (cs *Cases) countLikelyDoubles(tx casework.Tx, by casework.Actor, c casework.Case) (int, error) {
	matches, err := cs.likelyDoubles(tx, c)
	if err != nil || len(matches) == 0 {
		return 0, err
	}
	found, err := cs.findableMatches(tx, by, matches, len(matches))
	return len(found), err
}

var verdictRank = map[casework.Verdict]int{casework.SameOne: 0, casework.Undecided: 1, casework.Different: 2}

// Judge stores what a person says about the persons of two cases: that they are
// one, that they are not, or that it is open again. Nothing is moved, so a
// merger can be taken back at any time, and "not the same" is remembered.
//
// It needs the right to write the first case and to see the second. Whoever has a secret case need
// only find the second: whoever has that one cannot know of the first, so nobody else could say
// it. The error is Invalid, NotFound, Forbidden, or Conflict if both cases are of one person
// record already.
func (cs *Cases) Judge(ctx context.Context, by casework.Actor, id, other casework.CaseID, j casework.Judgement) (casework.PairDecision, error) {
	var out casework.PairDecision
	j.By, j.At = by.User, cs.now()
	err := cs.write(ctx, by, casework.WriteCase, ofDoubles, id, func(f *caseTx) error {
		if err := casework.Faulty(j.Check()...); err != nil {
			return err
		}
		var second casework.Case
		var err error
		if f.c.NeedsGrant() {
			second, err = cs.findableCase(f.tx, by, other)
		} else if second, err = cs.permitted(f.tx, by, casework.Find, other); err == nil {
			_, err = second.Unopened().Sees(f.tx, cs.gate, by)
		}
		if err != nil {
			return err
		}
		if second.Person == f.c.Person {
			return casework.Conflict.Because("both cases are of one person record already")
		}
		f.tx.After(func() { cs.waits.Changed(id); cs.waits.Changed(other) }) // it may have been due
		if out, err = f.judge(second, j); err != nil {
			return err
		}
		if out.Verdict != casework.Undecided {
			if err := f.dropAskAboutDouble(second); err != nil {
				return err
			}
		}
		return f.raiseVerdict(second, out)
	})
	return stored.UnlessFailed(out, err)
}

// judge stores a verdict under the case and under the other one.
func (f *caseTx) judge(other casework.Case, j casework.Judgement) (d casework.PairDecision, err error) {
	if _, err := f.tx.Get(table.Decisions, string(f.c.ID), string(other.ID), &d); err != nil {
		return d, fmt.Errorf("read a decision: %w", err)
	}
	a, b := f.c, other
	if b.Person < a.Person {
		a, b = b, a
	}
	d.Cases, d.Persons = [2]casework.CaseID{a.ID, b.ID}, [2]casework.PersonID{a.Person, b.Person}
	d = d.Judged(j)
	return d, errors.Join(put(f.tx, table.Decisions, a.ID, string(b.ID), d), put(f.tx, table.Decisions, b.ID, string(a.ID), d))
}

// relatedCards returns the cards of all other cases of the person of c: those of the
// same record, and those of persons joined to it, as far as by may find them.
func (cs *Cases) relatedCards(tx casework.Tx, by casework.Actor, c casework.Case) ([]casework.Card, error) {
	all, decisions, err := cs.decisionsFor(tx, by, c)
	if err != nil {
		return nil, err
	}
	for _, d := range decisions {
		if d.Verdict != casework.SameOne {
			continue
		}
		id, who := d.Other(c.Person)
		rows := withPersonRows(tx, func(casework.CaseID) bool { return true })
		joined, err := casework.EpisodesWithSecret(rows, casework.Case{ID: id, Person: who})
		if err != nil {
			return nil, err
		}
		all = append(all, joined...)
	}
	var matches []Match
	for _, e := range all {
		if e.Case.ID != c.ID {
			matches = append(matches, Match{Case: e.Case.ID})
		}
	}
	doubles, err := cs.visibleDoubles(tx, by, matches)
	var cards []casework.Card
	for _, d := range doubles {
		cards = append(cards, d.Card)
	}
	return cards, err
}
