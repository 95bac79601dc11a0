package member

import (
	"slices"

	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/replication/ledger"
)

// fillVoid adds the time of the named event to the terms. It refuses a motion that would void nothing.
func fillVoid(t *membership.MotionTerms, v ledger.View, code domain.BalaiCode) error {
	if _, known := v.Member(ledger.NodeID(code)); !known {
		return domain.NotFound.Because("there is no balai %s in the federation", code)
	}
	if state, _ := v.Realm(); state.Version < ledger.MinVersion(ledger.Void, ledger.OfMember) {
		return refusal(ledger.NotInForce)
	}
	named, found := v.Event(t.Event)
	if !found {
		return domain.JoinFieldErrors(domain.FieldError{Field: "event", Words: "is not the number of an event in the ledger"})
	}
	terms := ledger.VoidBody{From: named.N, Since: named.Time}
	if !slices.ContainsFunc(v.Keys(ledger.NodeID(code)).Periods, terms.Covers) {
		return domain.Conflict.Because("no key of %s has ended after that event: revoke the balai first, or name an earlier event", code)
	}
	t.EventTime = named.Time.Time().UTC()
	return nil
}
