package changes

import (
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/referrals/handoff/internal/record"
)

// An entry that is written during a transfer is marked with that transfer, and the changes of a case are its marked entries.
// A node that was restored or reverted may not know that its case has left, so its staff write entries without a mark.
// It forwards them to the responsible balai. If that balai has already packed the case for a further transfer, they are
// neither in the file nor among the marked entries. Such a transfer therefore sends all entries as changes.

// sinceEver is the caseload.Owed.Since that selects all entries of a case.
var sinceEver = time.Unix(0, 0).UTC()

// noteUnmarkedEntries makes the transfer id send all entries, if some that an earlier balai has just delivered have no mark.
func noteUnmarkedEntries(tx domain.Tx, id domain.HandoffID, in caseload.Addenda) error {
	if !hasUnmarkedEntries(in) {
		return nil
	}
	rec, found, err := record.Load(tx, id)
	if err != nil {
		return err
	}
	if !found {
		return nil
	}
	rec.HasUnmarkedEntries = true
	return record.Put(tx, rec)
}

func hasUnmarkedEntries(in caseload.Addenda) bool {
	for _, records := range in.Care.All() {
		for _, r := range records {
			if r.Handoff == "" {
				return true
			}
		}
	}
	hasNote := slices.ContainsFunc(in.Notes, func(n domain.Note) bool { return n.Handoff == "" })
	hasConsent := slices.ContainsFunc(in.Consents, func(c domain.Consent) bool { return c.Handoff == "" })
	hasForm := len(in.Filled.Addenda().Sheets) < len(in.Filled.Sheets)
	return hasNote || hasConsent || hasForm
}
