package caseload

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// A Match is a case that may be of the same person as another, with the codes of
// what speaks for it: nik, name, born, year, digit, mother, region. It never says what
// was compared, and a shared address, KK or phone is not among them.
type Match struct {
	Case    domain.CaseID `json:"case"`
	Strong  bool          `json:"strong"`
	Reasons []string      `json:"reasons,omitempty"`
	Plain   bool          `json:"-"` // the index knows that the case is in no secrecy group
}

// A Double is a match as people see it, with what was decided about it.
type Double struct {
	Card     domain.Card         `json:"card"`
	Strong   bool                `json:"strong"`
	Reasons  []string            `json:"reasons,omitempty"`
	Verdict  domain.Verdict      `json:"verdict"`
	Decision domain.PairDecision `json:"decision,omitzero"`
}

const ofDoubles = "doubles"

// Suspects returns the cases that may be of the person whom claims describe, as far as by may find
// them, the likeliest first. It is asked before a case is opened and changes nothing; the look is
// recorded as a search.
func (cs *Cases) Suspects(ctx context.Context, by domain.Actor, claims []domain.IdentityDetail) ([]Double, error) {
	claims, _ = domain.ResolveRegions(claims)
	faults := append(domain.CheckIdentityDetails("claims", cs.stampClaims(claims, by.User, cs.now())),
		domain.CheckBirths("claims", claims, cs.cfg.Today())...)
	if err := domain.JoinFieldErrors(faults...); err != nil {
		return nil, err
	}
	var out []Double
	err := cs.hidden.Search(ctx, by, ofDoubles, "", func(r *domain.GuardedTx) (_ []domain.Case, err error) {
		matches := cs.cfg.Index.Doubles(domain.Person{Claims: claims}, 4*maxDoubles)
		if out, err = cs.visibleDoubles(r, by, matches); err != nil {
			return nil, err
		}
		return cs.hidden.Among(r, by, perhapsHidden(matches))
	})
	return stored.ZeroOnError(out[:min(len(out), maxDoubles)], err)
}

// visibleDoubles makes doubles of the matches that by may find.
func (cs *Cases) visibleDoubles(tx domain.Tx, by domain.Actor, matches []Match) ([]Double, error) {
	var out []Double
	for _, m := range matches {
		c, ok, err := cs.listed(tx, by, domain.Find, m.Case)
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
		out = append(out, Double{Card: card, Strong: m.Strong, Reasons: m.Reasons, Verdict: domain.Undecided})
	}
	return out, nil
}

// findableMatches returns the first cases of matches that by may find. It makes no cards, and reads
// no case beyond the most.
func (cs *Cases) findableMatches(tx domain.Tx, by domain.Actor, matches []Match, most int) (ids []domain.CaseID, err error) {
	for _, m := range matches {
		if len(ids) == most {
			break
		}
		if _, ok, err := cs.listed(tx, by, domain.Find, m.Case); err != nil {
			return nil, fmt.Errorf("read a possible double: %w", err)
		} else if ok {
			ids = append(ids, m.Case)
		}
	}
	return ids, nil
}

func (cs *Cases) cardFor(tx domain.Tx, by domain.Actor, c domain.Case) (domain.Card, error) {
	read, full := domain.PersonOf, cs.authorizer.Check(tx, by, domain.ReadCase, &c) == nil
	if full {
		read = func(tx domain.Tx, c domain.Case) (domain.Person, error) {
			return domain.PersonFor(tx, cs.authorizer, by, c)
		}
	}
	p, err := read(tx, c)
	if err != nil {
		return domain.Card{}, err
	}
	at := cs.cfg.Now()
	card := domain.CardOf(c, p, full, at).Known(p, c.AgedUntil(at))
	card.Checking = cs.cfg.IsCustodyInDoubt != nil && cs.cfg.IsCustodyInDoubt(c)
	if !full {
		if _, err = c.Unopened().Sees(tx, cs.authorizer, by); errors.Is(err, domain.Forbidden) {
			card.Shut, err = true, nil
		} else {
			card.To = c.To
		}
	}
	if err != nil {
		return card, err
	}
	return cs.withPresentBalai(tx, card, c)
}

// Doubles returns the cases that may be of the person of a case: those joined to it first, then
// those nobody has decided about, the likeliest first, then those decided to be of others. Cases
// of the very same person record are not doubles.
func (cs *Cases) Doubles(ctx context.Context, by domain.Actor, id domain.CaseID) ([]Double, error) {
	return read(ctx, cs, by, ofDoubles, id, func(r *domain.GuardedTx, c domain.Case) ([]Double, error) {
		return cs.doublesOf(r, by, c)
	})
}

func (cs *Cases) doublesOf(tx domain.Tx, by domain.Actor, c domain.Case) ([]Double, error) {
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
		other, err := domain.CaseOf(tx, f.Card.ID)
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
func (cs *Cases) decisionsFor(tx domain.Tx, by domain.Actor, c domain.Case) (domain.Episodes, []domain.PairDecision, error) {
	all, err := domain.EpisodesIncludingConfidential(tx, c)
	if err != nil {
		return nil, nil, err
	}
	decisions, err := all.Decisions(tx, func(one domain.Case) bool {
		return one.ID == c.ID || cs.authorizer.Check(tx, by, domain.Find, &one) == nil
	})
	return all, decisions, err
}

// LooksForDoubles reports whether the tasks of c depend on the search index.
func LooksForDoubles(c domain.Case) bool {
	return c.From != "" && (c.State == domain.Arriving || c.State == domain.Open)
}

// likelyDoubles returns the cases that are likely of the person of c, and that nobody has decided about.
// It looks only at a case that another balai sent: whoever opened a case here saw the possible
// doubles then.
func (cs *Cases) likelyDoubles(tx domain.Tx, c domain.Case) ([]Match, error) {
	if !LooksForDoubles(c) {
		return nil, nil
	}
	tx = domain.UnguardedTx(tx)
	all, err := domain.EpisodesIncludingConfidential(tx, c)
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
		decisions, err := all.Decisions(tx, func(one domain.Case) bool {
			return c.Covers(one) || other.Covers(one) || one.ID == c.ID || one.ID == other.ID
		})
		if err != nil {
			return nil, err
		}
		decided := func(d domain.PairDecision) bool {
			return slices.Contains(d.Persons[:], other.Person) && d.Verdict != domain.Undecided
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
func likelyDouble(tx domain.Tx, c domain.Case, m Match, here domain.BalaiCode) (other domain.Case, likely bool, _ error) {
	other, err := domain.CasesTable.Row(tx, m.Case, m.Case)
	if err != nil || other.ID == "" || m.Strong { // no id: erased since
		return other, other.ID != "", err
	}
	if other.From != "" || other.ID == c.ID {
		return other, false, nil
	}
	steps, err := domain.StepsTable.Rows(tx, c.ID)
	leftHere := func(s domain.HistoryEntry) bool { return s.What == domain.Came && s.Other == here }
	isOlder := func(s domain.HistoryEntry) bool { return !s.At.After(other.Opened) }
	if err != nil || !slices.ContainsFunc(steps, leftHere) || !slices.ContainsFunc(steps, isOlder) {
		return other, false, err
	}
	first, err := domain.PersonOf(tx, c)
	if err != nil {
		return other, false, err
	}
	second, err := domain.PersonOf(tx, other)
	return other, strings.EqualFold(first.Name(), second.Name()), err
}

// countLikelyDoubles counts those of likelyDoubles that by may find: whoever may not know of a case is not told
// that there is one.
func (cs *Cases) countLikelyDoubles(tx domain.Tx, by domain.Actor, c domain.Case) (int, error) {
	matches, err := cs.likelyDoubles(tx, c)
	if err != nil || len(matches) == 0 {
		return 0, err
	}
	found, err := cs.findableMatches(tx, by, matches, len(matches))
	return len(found), err
}

var verdictRank = map[domain.Verdict]int{domain.SameOne: 0, domain.Undecided: 1, domain.Different: 2}

// Judge stores what a person says about the persons of two cases: that they are
// one, that they are not, or that it is open again. Nothing is moved, so a
// merger can be taken back at any time, and "not the same" is remembered.
//
// It needs the right to write the first case and to see the second. Whoever has a secret case need
// only find the second: whoever has that one cannot know of the first, so nobody else could say
// it. The error is Invalid, NotFound, Forbidden, or Conflict if both cases are of one person
// record already.
func (cs *Cases) Judge(ctx context.Context, by domain.Actor, id, other domain.CaseID, j domain.Judgement) (domain.PairDecision, error) {
	var out domain.PairDecision
	j.By, j.At = by.User, cs.now()
	err := cs.write(ctx, by, domain.WriteCase, ofDoubles, id, func(f *caseTx) error {
		if err := domain.JoinFieldErrors(j.Check()...); err != nil {
			return err
		}
		var second domain.Case
		var err error
		if f.c.NeedsGrant() {
			second, err = cs.findableCase(f.tx, by, other)
		} else if second, err = cs.permitted(f.tx, by, domain.Find, other); err == nil {
			_, err = second.Unopened().Sees(f.tx, cs.authorizer, by)
		}
		if err != nil {
			return err
		}
		if second.Person == f.c.Person {
			return domain.Conflict.Because("both cases are of one person record already")
		}
		if out, err = f.judge(second, j); err != nil {
			return err
		}
		if out.Verdict != domain.Undecided {
			if err := f.dropAskAboutDouble(second); err != nil {
				return err
			}
		}
		return f.raiseVerdict(second, out)
	})
	return stored.ZeroOnError(out, err)
}

// judge stores a verdict under the case and under the other one.
func (f *caseTx) judge(other domain.Case, j domain.Judgement) (d domain.PairDecision, err error) {
	if _, err := domain.DecisionsTable.Get(f.tx, f.c.ID, other.ID, &d); err != nil {
		return d, fmt.Errorf("read a decision: %w", err)
	}
	a, b := f.c, other
	if b.Person < a.Person {
		a, b = b, a
	}
	d.Cases, d.Persons = [2]domain.CaseID{a.ID, b.ID}, [2]domain.PersonID{a.Person, b.Person}
	d = d.Judged(j)
	if err := put(f.tx, domain.DecisionsTable, a.ID, string(b.ID), d); err != nil {
		return d, err
	}
	return d, put(f.tx, domain.DecisionsTable, b.ID, string(a.ID), d)
}

// relatedCards returns the cards of all other cases of the person of c: those of the
// same record, and those of persons joined to it, as far as by may find them.
func (cs *Cases) relatedCards(tx domain.Tx, by domain.Actor, c domain.Case) ([]domain.Card, error) {
	all, decisions, err := cs.decisionsFor(tx, by, c)
	if err != nil {
		return nil, err
	}
	for _, d := range decisions {
		if d.Verdict != domain.SameOne {
			continue
		}
		id, who := d.Other(c.Person)
		rows := withPersonRows(tx, func(domain.CaseID) bool { return true })
		joined, err := domain.EpisodesIncludingConfidential(rows, domain.Case{ID: id, Person: who})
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
	var cards []domain.Card
	for _, d := range doubles {
		cards = append(cards, d.Card)
	}
	return cards, err
}
