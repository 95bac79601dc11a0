package fieldwork

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strconv"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/forms"
)

// A WaitingEntry has reached the node and is in no case yet.
type WaitingEntry struct {
	ID          string              `json:"id"`
	Kind        EntryKind           `json:"kind"`
	Writer      string              `json:"writer" doc:"Name of who wrote it"`
	Case        domain.CaseID       `json:"case,omitempty"`
	Number      string              `json:"number,omitempty"`
	Name        string              `json:"name,omitempty"`
	Parent      string              `json:"parent,omitempty" doc:"The waiting entry that registers its person"`
	At          time.Time           `json:"at" doc:"When it happened. With the reason clock, this is an estimate"`
	Danger      bool                `json:"danger,omitempty"`
	Reason      Reason              `json:"reason" doc:"Such as duplicate, newer answers, clock, writer left or refused"`
	FieldErrors []domain.FieldError `json:"faults,omitempty" doc:"Why its use case refused it"`
}

// WaitingContent is what a person needs to decide about an entry.
type WaitingContent struct {
	WaitingEntry
	Entry      FieldEntry        `json:"entry"`
	Form       forms.Form        `json:"form,omitzero" doc:"In the version that was answered"`
	Duplicates []caseload.Double `json:"duplicates,omitempty"`
	Dependants int               `json:"dependants,omitempty" doc:"Entries that are filed or discarded with this new person"`

	Earlier []care.ReceivedAid `json:"earlier,omitempty" doc:"Of aid: when the person got that item, newest first"`
}

func supervises(by domain.Actor) bool { return slices.Contains(by.Roles, domain.Supervisor) }

func (s *Service) queue(r *domain.GuardedTx) (*Queue, error) {
	return ReadQueue(r, s.cfg.Authorizer, s.cfg.Cases.Assistance().Match)
}

func (s *Service) visibleCards(r *domain.GuardedTx, by domain.Actor) (visible []Card, _ error) {
	q, err := s.queue(r)
	if err != nil {
		return nil, err
	}
	for _, card := range q.cards {
		ok, err := q.decides(r, by, card)
		if err != nil {
			return nil, err
		}
		if !ok {
			continue
		}
		card, err = q.shown(r, card)
		if err != nil {
			return nil, err
		}
		visible = append(visible, card)
	}
	return visible, nil
}

// openCard returns a card that by decides about, and names its case in the audit trail.
func (s *Service) openCard(r *domain.GuardedTx, by domain.Actor, id string) (Card, error) {
	if err := mayEver(r, by); err != nil {
		return Card{}, err
	}
	q, err := s.queue(r)
	if err != nil {
		return Card{}, err
	}
	card, waits := q.byID[id]
	if !waits {
		return Card{}, errNoRecord
	}
	if ok, err := q.decides(r, by, card); !ok {
		return Card{}, cmp.Or(err, errNoRecord)
	}
	r.AlsoAbout(card.Case)
	return q.shown(r, card)
}

func describe(r *domain.GuardedTx, card Card) (WaitingEntry, error) {
	writer, err := accountOf(r, card.Writer)
	w := WaitingEntry{
		ID: card.ID, Kind: card.Kind, Writer: writer.NameAt(card.At), Case: card.Case, At: card.At,
		Danger: card.Danger, Reason: card.Reason, FieldErrors: card.FieldErrors,
	}
	if card.Reason == PersonWaits {
		w.Parent = card.Parent
	}
	if card.Case == "" {
		person, failed := fieldEntriesTable.Row(r, domain.NodeOwner, cmp.Or(w.Parent, card.ID))
		if person.Kind == KindPerson {
			w.Name = person.Values.One("name")
		}
		return w, cmp.Or(err, failed)
	}
	c, err1 := domain.CaseOf(r, card.Case)
	p, err2 := domain.PersonOf(r, c)
	w.Number, w.Name = c.Number, p.Initials()
	if r.May(domain.ReadCase, &c) == nil {
		w.Name = p.Name()
	}
	return w, errors.Join(err, err1, err2)
}

// Waiting lists the entries that by can decide about: danger first, then the oldest.
func (s *Service) Waiting(ctx context.Context, by domain.Actor, cursor string, limit int) (page domain.Page[WaitingEntry], err error) {
	key := func(c Card) paging.Key {
		return paging.By.Text(strconv.FormatBool(!c.Danger)).Text(c.At.UTC().Format(time.RFC3339)).Text(c.ID)
	}
	err = s.cfg.ForReading().ReadVia(ctx, by, domain.Find, ofEntry, func(r *domain.GuardedTx) error {
		if err := mayEver(r, by); err != nil {
			return err
		}
		all, err := s.visibleCards(r, by)
		if err != nil {
			return err
		}
		cards, err := paging.Cut(all, key, cursor, limit)
		page = domain.Page[WaitingEntry]{Items: []WaitingEntry{}, Next: cards.Next, Total: len(all)}
		for _, card := range cards.Items {
			w, failed := describe(r, card)
			page.Items = append(page.Items, w)
			err = cmp.Or(err, failed)
		}
		return err
	})
	return stored.ZeroOnError(page, err)
}

// Content returns a waiting entry. The error is NotFound unless by can decide about it.
func (s *Service) Content(ctx context.Context, by domain.Actor, id string) (out WaitingContent, err error) {
	err = s.cfg.ForReading().ReadVia(ctx, by, domain.ReadCase, ofEntry, func(r *domain.GuardedTx) error {
		card, err := s.openCard(r, by, id)
		if err != nil {
			return err
		}
		summary, err1 := describe(r, card)
		entry, err2 := card.entry(r)
		children, err3 := childrenOf(r, id)
		out = WaitingContent{WaitingEntry: summary, Entry: entry, Dependants: len(children)}
		if entry.Kind == KindForm {
			out.Form, err = formOf(r, card.Case, entry.Form)
		} else {
			out.Earlier, err = entry.earlierAid(r, card.Case)
		}
		return errors.Join(err, err1, err2, err3)
	})
	if err == nil && out.Reason == Duplicate {
		out.Duplicates, err = s.cfg.Cases.Suspects(ctx, by, out.Entry.intake(out.At).Claims)
	}
	return stored.ZeroOnError(out, err)
}
