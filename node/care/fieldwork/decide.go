package fieldwork

import (
	"cmp"
	"context"
	"errors"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// A FieldDecision files a waiting entry.
type FieldDecision struct {
	Accept Reason        `json:"accept,omitempty" maxLength:"40" doc:"The reason that you have checked. Any other still makes the entry wait"`
	Day    domain.Day    `json:"day,omitempty" maxLength:"10" doc:"When it really happened"`
	Case   domain.CaseID `json:"case,omitempty" maxLength:"32" doc:"For an entry without a case: the one that its person has here"`
}

// File tries an entry again, in the name of by. If it is still not filed, it waits with a new reason.
func (s *Service) File(ctx context.Context, by domain.Actor, id string, in FieldDecision) (FieldReceipt, error) {
	a := &attempt{Service: s, by: by}
	err := s.cfg.ReadVia(ctx, by, domain.AddToCase, ofEntry, func(r *domain.GuardedTx) error {
		card, err := s.openCard(r, by, id)
		if err != nil {
			return err
		}
		entry, err1 := card.entry(r)
		writer, err2 := accountOf(r, card.Writer)
		a.card, a.entry, a.writer = card, entry, writer
		if err := cmp.Or(err1, err2); err != nil {
			return err
		}
		return a.apply(r, in)
	})
	if err == nil {
		err = a.run(ctx)
	}
	if errors.Is(err, errSettled) {
		err = nil
	}
	return stored.ZeroOnError(FieldReceipt{Entry: a.entry.ID, Filed: a.filed}, err)
}

func (a *attempt) apply(r *domain.GuardedTx, in FieldDecision) error {
	var f domain.Checker
	f.Day("day", in.Day)
	f.ID("case", string(in.Case))
	if in.Day.Valid() && in.Day > a.cfg.Today() {
		f.Addf("day", "is in the future")
	}
	if in.Case != "" && a.card.Case != "" && a.card.Kind != KindPerson {
		f.Addf("case", "does not go with this action")
	}
	if len(f) > 0 {
		return domain.JoinFieldErrors(f...)
	}
	if in.Accept == a.card.Reason && !a.card.accepts(in.Accept) {
		a.card.Accepted = append(a.card.Accepted, in.Accept)
	}
	switch in.Day {
	case "", a.day():
	case a.cfg.Today():
		a.card.At = a.cfg.Now()
	default:
		a.card.At = in.Day.In(a.cfg.Zone).Add(12 * time.Hour)
	}
	if in.Case == "" {
		return nil
	}
	a.card.Case, a.card.Taken = in.Case, false
	_, err := r.Case(domain.Find, in.Case)
	return err
}

// Discard deletes a waiting entry for good. A new person takes the entries about them along.
func (s *Service) Discard(ctx context.Context, by domain.Actor, id string) error {
	return s.cfg.WriteVia(ctx, by, domain.AddToCase, ofDiscarded, func(r *domain.GuardedTx) error {
		card, err := s.openCard(r, by, id)
		if err != nil {
			return err
		}
		return card.discard(r)
	})
}
