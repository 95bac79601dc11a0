// Package hiddencases tells the lead of a confidential case that somebody has searched for its person.
//
// Whoever looks for somebody whose case they may not know of finds nobody, in the same steps as if
// there were none. The lead of that case gets a notice, and can join the two records.
package hiddencases

import (
	"context"
	"crypto/hmac"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"strings"
	"unicode"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/access"
)

// A Finder serves the searches of one balai.
type Finder struct {
	Guard domain.Guard
	NewID func() string

	// Tell gives a notice to the lead of a case; never to by. nil: nobody is told.
	Tell func(tx domain.Tx, c domain.Case, n access.Notice, by domain.UserID) error
	// Doubles returns the cases that may be of a person, except those that the index knows to be in no secrecy group.
	Doubles func(domain.Person) []domain.CaseID
	// Find returns the best hits of a search.
	Find func(text string) []domain.CaseID
}

// Among returns the cases of ids that by may not find.
func (f Finder) Among(tx domain.Tx, by domain.Actor, ids []domain.CaseID) (list []domain.Case, err error) {
	for _, id := range ids {
		hidden, err := Lookup(tx, f.Guard.Authorizer, by, id)
		if err != nil {
			return nil, err
		}
		if hidden != nil {
			list = append(list, hidden.Case)
		}
	}
	return list, nil
}

// Search is Guard.Read for a find that returns the cases which it hid from by. Their leads are told
// in the commit of the line, so that it takes no longer if there are any. The trail of by must not
// name those cases: people read their own lines. Of text it keeps a digest.
func (f Finder) Search(
	ctx context.Context, by domain.Actor, what, text string, find func(*domain.GuardedTx) ([]domain.Case, error),
) error {
	var unseen []domain.Case
	if err := f.Guard.Peek(ctx, by, domain.Find, what, func(r *domain.GuardedTx) (err error) {
		if err = r.May(domain.Find, nil); err == nil {
			unseen, err = find(r)
		}
		return err
	}); err != nil {
		return err
	}
	return f.Guard.Write(ctx, by, domain.Find, what, func(r *domain.GuardedTx) (err error) {
		if text != "" {
			if r.Line.What, err = f.searchDigest(r, text); err != nil {
				return err
			}
		}
		return f.NotifyLeads(r, by, unseen, "")
	})
}

// NotifyLeads tells the leads of these cases that by searched for their people. If by opened a new
// case all the same, the notice names it.
func (f Finder) NotifyLeads(tx domain.Tx, by domain.Actor, unseen []domain.Case, opened domain.CaseID) error {
	if f.Tell == nil {
		return nil
	}
	for _, c := range unseen {
		n := access.Notice{Kind: access.NoticeAsked, Case: c.ID, Number: c.Number, About: string(opened), By: by.Name}
		if err := f.Tell(domain.UnguardedTx(tx), c, n, by.User); err != nil {
			return err
		}
	}
	return nil
}

// MeantBy returns the cases hidden from by that a search clearly means: the whole name or a number
// matches. Their leads should not get a notice for each search for a first name.
func (f Finder) MeantBy(tx domain.Tx, by domain.Actor, text string) (meant []domain.Case, err error) {
	if text == "" || len(by.Lacks()) == 0 {
		return nil, nil
	}
	number := digits(text)
	matches := f.Doubles(domain.Person{Claims: []domain.IdentityDetail{{Kind: domain.DetailName, Value: text}}})
	if len(number) >= shortestNumber {
		matches = f.Find(text)
	}
	unseen, err := f.Among(tx, by, matches)
	if err != nil || len(number) < shortestNumber {
		return unseen, err
	}
	for _, c := range unseen {
		p, err := domain.PersonOf(domain.UnguardedTx(tx), c)
		if err != nil {
			return nil, err
		}
		if slices.ContainsFunc(domain.EntryOf(c, p).Numbers, func(n string) bool { return digits(n) == number }) {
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

// searchKeyRow is the row of Settings with the key that search terms are
// digested with: a digest without a key can be guessed, a NIK in an hour.
var searchKeyRow = stored.Setting[string]{ID: "caseload search key"}

// searchDigest returns what the trail keeps of a search: enough to see that the
// same words were looked for again, and not the words.
func (f Finder) searchDigest(tx domain.Tx, text string) (string, error) {
	var key string
	found, err := searchKeyRow.Get(tx, &key)
	if err == nil && !found {
		key = f.NewID() + f.NewID()
		err = searchKeyRow.Put(tx, key)
	}
	if err != nil {
		return "", fmt.Errorf("digest the search terms: %w", err)
	}
	mac := hmac.New(sha256.New, []byte(key))
	mac.Write([]byte(text))
	return "search " + hex.EncodeToString(mac.Sum(nil))[:16], nil
}
