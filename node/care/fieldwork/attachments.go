package fieldwork

import (
	"slices"

	"serasi/node/domain"
)

// A phone sends the photos and the signature of an entry, and the form of a new person, as entries of their own.
// They name no entry that they belong to, but have its writer, its person and both of its times.

func (k EntryKind) isPicture() bool { return k == KindPhoto || k == KindSignature }

// mayBeAttachedTo is what the cards alone can tell.
func (c Card) mayBeAttachedTo(main Card) bool {
	if c.Writer != main.Writer || main.Kind.isPicture() {
		return false
	}
	if c.Parent == main.ID {
		return c.Kind.isPicture() || c.Kind == KindForm
	}
	return c.Kind.isPicture() && c.Owner == main.Owner
}

func (e FieldEntry) isAttachedTo(main FieldEntry) bool {
	isSamePerson := e.Case == main.Case && e.Parent == main.Parent
	if main.Kind == KindPerson {
		isSamePerson = e.Parent == main.ID
	}
	return isSamePerson && e.At.Equal(main.At) && e.Written.Equal(main.Written)
}

// redateAttachments gives the corrected day of an entry to its waiting attachments, which are then filed after it.
func (a *attempt) redateAttachments(tx domain.Tx) error {
	candidates, err := fieldCardsTable.Where(tx, func(c Card) bool {
		return c.mayBeAttachedTo(a.card) && domain.DayOf(c.At.In(a.cfg.Zone)) != a.day()
	})
	if err != nil {
		return err
	}
	for _, card := range candidates {
		entry, err := card.entry(tx)
		if err != nil {
			return err
		}
		if !entry.isAttachedTo(a.entry) {
			continue
		}
		card.At = a.card.At
		for _, reason := range a.card.Accepted {
			if !card.accepts(reason) {
				card.Accepted = append(card.Accepted, reason)
			}
		}
		if err := card.save(tx); err != nil {
			return err
		}
		a.released = slices.DeleteFunc(a.released, func(c Card) bool { return c.ID == card.ID })
		a.released = append(a.released, card)
	}
	return nil
}
