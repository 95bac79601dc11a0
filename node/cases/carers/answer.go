package carers

import (
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// errMalformed has words, because a bare kind counts as a fault of this node, and the sender would try again.
var errMalformed = domain.Invalid.Because("this balai does not take this message")

// A question names no child. Its receiver stores nothing of it.
type question struct {
	Carers []asked `json:"carers"`
}

type asked struct {
	Handle string `json:"handle"`
	Proof  string `json:"proof"` // that the asker holds the other half of a link of that case
}

// An answer lists proofs. It leaves out a case that is arriving or has left, because one of the two ledgers is behind.
type answer struct {
	Shown   []string `json:"shown,omitempty"`
	Refused []string `json:"refused,omitempty"`
}

func (s *Service) receiveQuestion(tx domain.Tx, from domain.BalaiCode, q question) error {
	malformed := func(a asked) bool { return !domain.IsID(a.Handle) || !domain.IsID(a.Proof) }
	if len(q.Carers) > maxAsked || slices.ContainsFunc(q.Carers, malformed) {
		return errMalformed
	}
	a, err := s.answerTo(tx, q)
	if err != nil {
		return err
	}
	return s.send(tx, from, kindAnswer, a)
}

func (s *Service) answerTo(tx domain.Tx, q question) (a answer, _ error) {
	cases, err := s.casesByHandle(tx, q)
	if err != nil {
		return a, err
	}
	for _, one := range q.Carers {
		c := cases[one.Handle]
		if c.State == domain.Arriving || c.State == domain.HandedOver {
			continue
		}
		shown, err := caseload.MayShowCarer(tx, c, one.Proof, s.cfg.Balai, s.cfg.Now())
		switch {
		case err != nil:
			return a, err
		case shown:
			a.Shown = append(a.Shown, one.Proof)
		default:
			a.Refused = append(a.Refused, one.Proof)
		}
	}
	return a, nil
}

// casesByHandle finds the cases that q names. One that has never travelled is in no index, but has a relation here.
func (s *Service) casesByHandle(tx domain.Tx, q question) (map[string]domain.Case, error) {
	candidates, allPlaced := map[domain.CaseID]bool{}, true
	for _, one := range q.Carers {
		id, placed, err := s.cfg.Cases.Place(tx, one.Handle)
		if err != nil {
			return nil, err
		}
		if placed {
			candidates[id] = true
		}
		allPlaced = allPlaced && placed
	}
	if !allPlaced {
		err := stored.AllIDs(tx, table.Relations, func(owner, _ string) (bool, error) {
			candidates[domain.CaseID(owner)] = true
			return true, nil
		})
		if err != nil {
			return nil, err
		}
	}
	cases := map[string]domain.Case{}
	for id := range candidates {
		c, err := caseload.VisibleCase(tx, id)
		if err != nil {
			return nil, err
		}
		cases[c.Handle] = c
	}
	return cases, nil
}

// receiveAnswer believes only the balai that serves the carer now.
func (s *Service) receiveAnswer(tx domain.Tx, from domain.BalaiCode, a answer) error {
	if len(a.Shown)+len(a.Refused) > maxAsked {
		return errMalformed
	}
	links, err := linksToCarers(tx)
	if err != nil {
		return err
	}
	for _, l := range links {
		at, err := s.custodianOf(l)
		switch {
		case err != nil:
			return err
		case at != from:
			continue
		case slices.Contains(a.Refused, l.Proof):
			l.LinkRow = l.WithoutCarer()
			l.Withheld = true
		case slices.Contains(a.Shown, l.Proof):
			l.Confirmed, l.ConfirmedBy = s.cfg.Now().UTC(), from
		default:
			continue
		}
		if err := l.Put(tx, l.owner); err != nil {
			return err
		}
	}
	return nil
}
