package idempotency

import (
	"bytes"

	"serasi/node/domain"
	"serasi/node/platform/feature"
)

// Hooks implements feature.Feature.
func (b *Book) Hooks() feature.Hooks {
	return feature.Hooks{Events: b.eventHandlers(), Tables: b.tableHooks()}
}

// eventHandlers returns the handlers of domain events.
func (*Book) eventHandlers() feature.EventHandlers {
	return feature.EventHandlers{
		Death:           feature.Ignore[feature.Death]("a repeated call gets the answer of the first, for one day"),
		Handover:        feature.Ignore[feature.Handover]("a repeated call gets the answer of the first, for one day"),
		ClosedCase:      feature.Ignore[feature.ClosedCase]("a repeated call gets the answer of the first, for one day"),
		Joined:          feature.Ignore[feature.Joined]("an answer is about the case that was named"),
		ClosedAccount:   feature.Ignore[feature.ClosedAccount]("a closed account cannot repeat a call"),
		ChangedCalendar: feature.Ignore[feature.ChangedCalendar]("an answer is kept for a day on the clock"),
		Retracted:       feature.Follows(dropAnswersAbout),
	}
}

// dropAnswersAbout keeps a repeated call from showing an entry that was entered in error. The call still counts as done.
func dropAnswersAbout(tx domain.Tx, fact feature.Retracted) error {
	return replaysTable.Each(tx, domain.NodeOwner, "", func(id string, o Outcome) error {
		if !fact.InForce() || !bytes.Contains(o.Body, []byte(fact.Case.ID)) && !bytes.Contains(o.Body, []byte(fact.Rows[0].Key)) {
			return nil
		}
		o.Body, o.Header, o.Shown = nil, nil, true
		return replaysTable.Put(tx, domain.NodeOwner, id, o)
	})
}
