package caseload

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"

	"serasi/node/casework"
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
	d := auditEntry{by, casework.Find, ofDoubles}
	claims, _ = casework.ResolveRegions(claims)
	faults := append(casework.CheckClaims("claims", cs.stampClaims(claims, by.User, cs.now())), casework.CheckBirths("claims", claims, cs.today())...)
	if err := casework.Faulty(faults...); err != nil {
		return nil, err
	}
	var out []Double
	var unseen []casework.Case
	err := cs.cfg.Store.View(func(tx casework.Tx) (err error) {
		if err := cs.cfg.Gate.Check(tx, by, casework.Find, nil); err != nil {
			return err
		}
		matches := cs.cfg.Index.Doubles(casework.Person{Claims: claims}, 4*maxDoubles)
		if out, err = cs.visibleDoubles(tx, by, matches); err == nil {
			unseen, err = cs.hiddenMatches(tx, by, matches)
		}
		return err
	})
	if err != nil {
		return nil, cs.denied(ctx, d, "", err)
	}
	return out[:min(len(out), maxDoubles)], cs.recordSearch(ctx, d, unseen)
}

// visibleDoubles makes doubles of the matches that by may find.
func (cs *Cases) visibleDoubles(tx casework.Tx, by casework.Actor, matches []Match) ([]Double, error) {
	var out []Double
	for _, m := range matches {
		c, err := casework.CaseOf(tx, m.Case)
		if errors.Is(err, casework.NotFound) {
			continue // erased since
		}
		if err != nil {
			return nil, fmt.Errorf("read a possible double: %w", err)
		}
		if cs.cfg.Gate.Check(tx, by, casework.Find, &c) != nil {
			continue // not theirs to know of
		}
		card, err := cs.cardFor(tx, by, c)
		if err != nil {
			return nil, err
		}
		out = append(out, Double{Card: card, Strong: m.Strong, Reasons: m.Reasons, Verdict: casework.Undecided})
	}
	return out, nil
}

func (cs *Cases) cardFor(tx casework.Tx, by casework.Actor, c casework.Case) (casework.Card, error) {
	read, full := casework.PersonOf, cs.cfg.Gate.Check(tx, by, casework.ReadCase, &c) == nil
	if full {
		read = func(tx casework.Tx, c casework.Case) (casework.Person, error) {
			return casework.PersonFor(tx, cs.cfg.Gate, by, c)
		}
	}
	p, err := read(tx, c)
	if err != nil {
		return casework.Card{}, err
	}
	at := cs.now().In(cs.cfg.Zone)
	card := casework.CardOf(c, p, full, at).Known(p, at)
	if !full {
		if _, err = casework.Sees(tx, cs.cfg.Gate, by, c); errors.Is(err, casework.Forbidden) {
			card.Shut, err = true, nil
		}
	}
	return card, err
}

// Doubles returns the cases that may be of the person of a case: those joined to it first, then
// those nobody has decided about, the likeliest first, then those decided to be of others. Cases
// of the very same person record are not doubles.
func (cs *Cases) Doubles(ctx context.Context, by casework.Actor, id casework.CaseID) ([]Double, error) {
	var out []Double
	err := cs.read(ctx, auditEntry{by, casework.ReadCase, ofDoubles}, id, func(tx casework.Tx, c casework.Case) (err error) {
		out, err = cs.doublesOf(tx, by, c)
		return err
	})
	return zeroOnError(out, err)
}

func (cs *Cases) doublesOf(tx casework.Tx, by casework.Actor, c casework.Case) ([]Double, error) {
	p, err := casework.PersonOf(tx, c)
	if err != nil {
		return nil, err
	}
	decisions, err := casework.RowsOf[casework.PairDecision](tx, table.Decisions, home(c))
	if err != nil {
		return nil, err
	}
	matches := cs.cfg.Index.Doubles(p, 4*maxDoubles)
	for _, d := range decisions { // a name may have changed since
		at, _ := otherOfPair(d, p.ID)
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
			if _, who := otherOfPair(d, p.ID); who == other.Person {
				f.Verdict, f.Decision = d.Verdict, d
			}
		}
		out = append(out, f)
	}
	slices.SortStableFunc(out, func(a, b Double) int { return cmp.Compare(verdictRank[a.Verdict], verdictRank[b.Verdict]) })
	return out, nil
}

// likelyDoubles returns the cases that are likely of the person of c, and that nobody has decided about.
// It looks only at a case that another balai sent: whoever opened a case here saw the possible
// doubles then.
func (cs *Cases) likelyDoubles(tx casework.Tx, c casework.Case) ([]Match, error) {
	if c.From == "" || c.State != casework.Arriving && c.State != casework.Open {
		return nil, nil
	}
	p, err := casework.PersonOf(tx, c)
	if err != nil {
		return nil, err
	}
	var out []Match
	for _, m := range cs.cfg.Index.Doubles(p, 4*maxDoubles) {
		if !m.Strong {
			continue
		}
		other, err := casework.CaseOf(tx, m.Case)
		if errors.Is(err, casework.NotFound) {
			continue // erased since
		}
		if err != nil {
			return nil, fmt.Errorf("read a possible double: %w", err)
		}
		var d casework.PairDecision
		if _, err := tx.Get(table.Decisions, string(home(c)), string(other.Person), &d); err != nil {
			return nil, fmt.Errorf("read a decision: %w", err)
		}
		if other.Person != c.Person && (d.Verdict == "" || d.Verdict == casework.Undecided) {
			out = append(out, m)
		}
	}
	return out, nil
}

// countLikelyDoubles counts those of likelyDoubles that by may find: whoever may not know of a case is not told
// that there is one.
func (cs *Cases) countLikelyDoubles(tx casework.Tx, by casework.Actor, c casework.Case) (int, error) {
	matches, err := cs.likelyDoubles(tx, c)
	if err != nil || len(matches) == 0 {
		return 0, err
	}
	found, err := cs.visibleDoubles(tx, by, matches)
	return len(found), err
}

var verdictRank = map[casework.Verdict]int{casework.SameOne: 0, casework.Undecided: 1, casework.Different: 2}

// otherOfPair returns the other of the two that d is about, with its home case.
func otherOfPair(d casework.PairDecision, me casework.PersonID) (casework.CaseID, casework.PersonID) {
	if d.Persons[0] == me {
		return d.Cases[1], d.Persons[1]
	}
	return d.Cases[0], d.Persons[0]
}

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
	err := cs.write(ctx, auditEntry{by, casework.WriteCase, ofDoubles}, id, func(f *caseTx) error {
		if err := casework.Faulty(j.Check()...); err != nil {
			return err
		}
		second, err := casework.CaseOf(f.tx, other)
		if err != nil {
			return err
		}
		if len(f.c.Secrecy) > 0 {
			second, err = cs.findableCase(f.tx, by, other)
		} else {
			_, err = casework.Sees(f.tx, cs.cfg.Gate, by, second)
		}
		if err != nil {
			return err
		}
		if second.Person == f.c.Person {
			return casework.Conflict.Because("both cases are of one person record already")
		}
		if _, err := f.tx.Get(table.Decisions, string(home(f.c)), string(second.Person), &out); err != nil {
			return fmt.Errorf("read a decision: %w", err)
		}
		out.Cases, out.Persons = pairOf(f.c, second)
		out = out.Judged(j)
		if err := put(f.tx, table.Decisions, home(f.c), string(second.Person), out); err != nil {
			return err
		}
		f.tx.After(func() { cs.waits.Changed(id); cs.waits.Changed(other) }) // it may have been due
		return put(f.tx, table.Decisions, home(second), string(f.c.Person), out)
	})
	return zeroOnError(out, err)
}

func pairOf(a, b casework.Case) ([2]casework.CaseID, [2]casework.PersonID) {
	if b.Person < a.Person {
		a, b = b, a
	}
	return [2]casework.CaseID{home(a), home(b)}, [2]casework.PersonID{a.Person, b.Person}
}

// relatedCards returns the cards of all other cases of the person of c: those of the
// same record, and those of persons joined to it, as far as by may find them.
func (cs *Cases) relatedCards(tx casework.Tx, by casework.Actor, c casework.Case, p casework.Person) ([]casework.Card, error) {
	decisions, err := casework.RowsOf[casework.PairDecision](tx, table.Decisions, home(c))
	if err != nil {
		return nil, err
	}
	ids := slices.Clone(p.Cases)
	for _, d := range decisions {
		if d.Verdict != casework.SameOne {
			continue
		}
		at, who := otherOfPair(d, p.ID)
		var joined casework.Person
		if found, err := tx.Get(table.Persons, string(at), string(who), &joined); err != nil {
			return nil, fmt.Errorf("read a joined person: %w", err)
		} else if found {
			ids = append(ids, joined.Cases...)
		}
	}
	var matches []Match
	for _, id := range ids {
		if id != c.ID {
			matches = append(matches, Match{Case: id})
		}
	}
	doubles, err := cs.visibleDoubles(tx, by, matches)
	var cards []casework.Card
	for _, d := range doubles {
		cards = append(cards, d.Card)
	}
	return cards, err
}
