package fieldwork

import (
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/cases/caseload/caseforms"
	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/forms"
)

// fears returns the danger that an entry other than a form reports, or "". A kind of a later release still counts.
func (e FieldEntry) fears() danger.Kind {
	switch e.Kind {
	case KindVisit:
		if kind := danger.Kind(e.Values.One("danger")); kind != "" {
			return kind.Known()
		}
	case KindIncident:
		return e.incident().Fears()
	case KindPerson:
		return danger.Urgent(domain.Urgency(e.Values.One("urgency")) == domain.Within24h)
	}
	return ""
}

func (e FieldEntry) incident() caseload.IncidentReport {
	one := e.Values.One
	return caseload.IncidentReport{
		Event: one("incident"), Account: one("text"), Done: one("done"), Place: one("place"), Serious: one("serious") == forms.Yes,
	}
}

// markWhileWaiting marks the person of a waiting entry, once. An entry without a case marks the cases that have its NIK.
// A match by name alone would be a guess, and is left to the emergency task of the entry.
func (a *attempt) markWhileWaiting(r *domain.GuardedTx) error {
	if a.card.Case != "" {
		return a.markOwnCase(r)
	}
	if !a.isNew {
		return nil
	}
	person, waiting := a.card, []Card{a.card}
	var err error
	if a.card.Kind == KindPerson {
		waiting, err = childrenOf(r, a.card.ID)
		waiting = append(waiting, a.card)
	} else {
		person, err = readCard(r, a.card.Parent)
	}
	if err != nil || person.Kind != KindPerson {
		return err
	}
	return a.markMatches(r, person, waiting)
}

func (a *attempt) markOwnCase(r *domain.GuardedTx) error {
	if !a.card.Danger || a.card.Marked {
		return nil
	}
	w := a.card.dangerOf(a.entry)
	if a.card.Taken {
		w.Forward = a.cfg.ForwardEntry
	} else if _, reached, err := r.Listed(domain.Find, a.card.Case); !reached {
		return err
	}
	a.card.Marked = true
	return a.cfg.Cases.Alarms().RaiseWaiting(r, a.card.Case, w)
}

func (a *attempt) markMatches(r *domain.GuardedTx, person Card, waiting []Card) error {
	registration, err := person.entry(r)
	if err != nil {
		return err
	}
	nik, malformed := domain.ParseNIK(registration.Values.One("nik"))
	waiting = slices.DeleteFunc(waiting, func(c Card) bool { return !c.Danger || c.Case != "" })
	if malformed != nil || nik == "" || len(waiting) == 0 {
		return nil // without a NIK no match is certain
	}
	matches := a.cfg.Cases.Assistance().Match(registration.intake(person.At).Claims).Cases
	for _, card := range waiting {
		e, err := card.entry(r)
		if err != nil {
			return err
		}
		w := card.dangerOf(e)
		w.NIK = string(nik)
		for _, id := range matches {
			if err := a.cfg.Cases.Alarms().RaiseWaiting(r, id, w); err != nil {
				return err
			}
		}
	}
	return nil
}

func (c Card) dangerOf(e FieldEntry) caseload.WaitingDanger {
	w := caseload.WaitingDanger{Entry: domain.NoteID(c.ID), By: c.Writer, Fears: e.fears()}
	if e.Kind != KindForm {
		return w
	}
	w.Filling = caseforms.Filling{Form: e.Form, Answers: e.Answers}
	if !slices.Contains(c.Doubts, WrongClock) && c.Reason != DoubtfulDay {
		w.Filling.At = c.At
	}
	return w
}
