package caseload

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"serasi/node/access"
	"serasi/node/casework"
)

// Whoever looks for somebody whose case they may not know of finds nobody, in the same steps as if
// there were none. The lead of that case gets a notice, and can join the two records.

// readsCases reports whether by reads cases at all. Front desk staff do not.
func (cs *Cases) readsCases(tx casework.Tx, by casework.Actor) bool {
	return cs.gate.Check(tx, by, casework.ReadCase, &casework.Case{Lead: by.User}) == nil
}

// hiddenMatches returns the cases of matches that by may not find.
func (cs *Cases) hiddenMatches(tx casework.Tx, by casework.Actor, matches []Match) (list []casework.Case, err error) {
	for _, m := range matches {
		if m.Plain {
			continue
		}
		c, err := casework.CaseOf(casework.AsNode(tx), m.Case)
		if errors.Is(err, casework.NotFound) {
			continue // erased since
		}
		if err != nil {
			return nil, fmt.Errorf("read a possible double: %w", err)
		}
		if c.NeedsGrant() && errors.Is(cs.gate.Check(tx, by, casework.Find, &c), casework.Forbidden) {
			list = append(list, c)
		}
	}
	return list, nil
}

// search is Guard.Read for a find that returns the cases which it hid from by. Their leads are told
// in the commit of the line, so that it takes no longer if there are any. The trail of by must not
// name those cases: people read their own lines. Of text it keeps a digest.
func (cs *Cases) search(ctx context.Context, by casework.Actor, what, text string, find func(*casework.Reader) ([]casework.Case, error)) error {
	var unseen []casework.Case
	if err := cs.cfg.Peek(ctx, by, casework.Find, what, func(r *casework.Reader) (err error) {
		if err = r.May(casework.Find, nil); err == nil {
			unseen, err = find(r)
		}
		return err
	}); err != nil {
		return err
	}
	return cs.cfg.Write(ctx, by, casework.Find, what, func(r *casework.Reader) (err error) {
		if text != "" {
			r.Line.What, err = cs.searchDigest(r, text)
		}
		return errors.Join(err, cs.notifyOfSearch(r, by, unseen, ""))
	})
}

// notifyOfSearch tells the leads of these cases that by searched for their people. If by opened a new
// case all the same, the notice names it.
func (cs *Cases) notifyOfSearch(tx casework.Tx, by casework.Actor, unseen []casework.Case, opened casework.CaseID) error {
	if cs.cfg.Tell == nil {
		return nil
	}
	for _, c := range unseen {
		n := access.Notice{Kind: access.NoticeAsked, Case: c.ID, Number: c.Number, About: string(opened), By: by.Name}
		if err := cs.cfg.Tell(casework.AsNode(tx), c, n, by.User); err != nil {
			return err
		}
	}
	return nil
}

// hiddenSearchHits returns the cases hidden from by that a search clearly means: the whole name or a number
// matches. Their leads should not get a notice for each search for a first name.
func (cs *Cases) hiddenSearchHits(tx casework.Tx, by casework.Actor, text string) (meant []casework.Case, err error) {
	if text == "" || len(by.Lacks()) == 0 {
		return nil, nil
	}
	number := digits(text)
	matches := cs.cfg.Index.Doubles(casework.Person{Claims: []casework.Claim{{Kind: casework.ClaimName, Value: text}}}, 4*maxDoubles)
	if len(number) >= shortestNumber {
		matches = nil
		for _, id := range cs.cfg.Index.Find(casework.Query{Text: text, Limit: 4 * maxDoubles}) {
			matches = append(matches, Match{Case: id})
		}
	}
	unseen, err := cs.hiddenMatches(tx, by, matches)
	if err != nil || len(number) < shortestNumber {
		return unseen, err
	}
	for _, c := range unseen {
		p, err := casework.PersonOf(casework.AsNode(tx), c)
		if err != nil {
			return nil, err
		}
		if slices.ContainsFunc(casework.EntryOf(c, p).Numbers, func(n string) bool { return digits(n) == number }) {
			meant = append(meant, c)
		}
	}
	return meant, nil
}

// shortestNumber is the fewest digits that identify a person in a search: as many as in a case
// number.
const shortestNumber = 9

func digits(text string) string {
	return strings.Map(func(r rune) rune {
		if unicode.IsDigit(r) {
			return r
		}
		return -1
	}, text)
}
