package copyrules

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/revocation"
)

// RetractedSince returns what was marked as entered in error in a case after a time. A draft of an earlier
// release does not record what it copied, so it may quote any of these entries.
func RetractedSince(tx domain.Tx, id domain.CaseID, since time.Time) ([]revocation.Retraction, error) {
	all, err := revocation.RetractionsTable.Rows(tx, id)
	return slices.DeleteFunc(all, func(r revocation.Retraction) bool {
		return !r.InForce() || r.Reason == revocation.Duplicate || r.At.Before(since)
	}), err
}

// QuotesRetracted reports whether text quotes a phrase of a retracted entry, although current, which is what
// the case gives for the same place, does not.
func QuotesRetracted(text, current string, phrases []string) bool {
	return slices.ContainsFunc(phrases, func(phrase string) bool { return Quotes(text, phrase) && !Quotes(current, phrase) })
}
