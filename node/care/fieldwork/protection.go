package fieldwork

import (
	"cmp"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
)

// A Queue is the waiting entries as one transaction sees them. All entries about one person share one protection:
// that of their contents together, and of the person's case or the cases that match them.
type Queue struct {
	tx         domain.Tx
	authorizer domain.Authorizer
	match      caseload.Matcher
	cards      []Card
	byID       map[string]Card
	content    map[string][]domain.ConfidentialityGroup // by person
	known      map[string]disclosure.Protection         // by person, as far as it was asked for
}

// ReadQueue reads the cards of all waiting entries.
func ReadQueue(tx domain.Tx, authorizer domain.Authorizer, match caseload.Matcher) (*Queue, error) {
	cards, err := fieldCardsTable.Rows(tx, domain.NodeOwner)
	if err != nil {
		return nil, err
	}
	q := &Queue{
		tx: tx, authorizer: authorizer, match: match, cards: cards,
		byID: map[string]Card{}, content: map[string][]domain.ConfidentialityGroup{}, known: map[string]disclosure.Protection{},
	}
	for _, card := range cards {
		q.byID[card.ID] = card
	}
	for _, card := range cards {
		person := q.leading(card).person()
		q.content[person] = joinGroups(q.content[person], card.Groups)
	}
	return q, nil
}

func joinGroups(a, b []domain.ConfidentialityGroup) []domain.ConfidentialityGroup {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(a, b))))
}

// leading returns the card that says whom card is about: the waiting registration of its person, or else card itself.
func (q *Queue) leading(card Card) Card {
	if parent, waits := q.byID[card.Parent]; waits && card.Case == "" {
		return parent
	}
	return card
}

func (c Card) person() string { return cmp.Or(string(c.Case), c.Parent, c.ID) }

func (q *Queue) protection(card Card) (disclosure.Protection, error) {
	card = q.leading(card)
	p, known := q.known[card.person()]
	if known {
		return p, nil
	}
	if card.Case != "" {
		p.Cases = []domain.CaseID{card.Case}
	} else if card.Kind == KindPerson {
		e, err := card.entry(q.tx)
		if err != nil {
			return p, err
		}
		p = q.match(e.intake(card.At).Claims)
	}
	p.Groups = joinGroups(p.Groups, q.content[card.person()])
	q.known[card.person()] = p
	return p, nil
}

// OpensTo reports whether by wrote an entry, or passes the protection of its person.
func (q *Queue) OpensTo(by domain.Actor, id string) (bool, error) {
	card := q.byID[id]
	if card.Writer == by.User {
		return true, nil
	}
	p, err := q.protection(card)
	if err != nil {
		return false, err
	}
	return p.OpensTo(q.tx, q.authorizer, by)
}

// decides reports whether by may read and decide about an entry: as its writer, as the lead of its case, or as a supervisor.
func (q *Queue) decides(r *domain.GuardedTx, by domain.Actor, card Card) (bool, error) {
	isWriter := card.Writer == by.User
	if card.Case == "" {
		if !isWriter && !supervises(by) {
			return false, nil
		}
		return q.OpensTo(by, card.ID)
	}
	act := domain.WriteCase
	if isWriter {
		act = domain.AddToCase
	}
	c, ok, err := r.Listed(act, card.Case)
	if !ok || c.Lead == by.User {
		return ok, err
	}
	return q.OpensTo(by, card.ID)
}

// shown returns a card as the reader may know it. If only a colleague can see the possible duplicate,
// the entry seems to wait as it did before that colleague tried to file it.
func (q *Queue) shown(r *domain.GuardedTx, card Card) (Card, error) {
	if card.Reason != Duplicate {
		return card, nil
	}
	p, err := q.protection(card)
	if err != nil {
		return Card{}, err
	}
	for _, id := range p.Cases {
		if _, found, err := r.Listed(domain.Find, id); found || err != nil {
			return card, err
		}
	}
	card.Reason = Ready
	if n := len(card.Accepted); n > 0 {
		card.Reason = card.Accepted[n-1]
	}
	return card, nil
}
