package caseload

import (
	"context"
	"strconv"

	"serasi/node/cases/caseload/casenumbers"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// States returns how many cases are in each state, for the status page. It
// names no case and needs no permission.
func (cs *Cases) States() (map[domain.State]int, error) {
	return stored.In(cs.cfg.ViewImpersonal, casenumbers.States)
}

// maxSkip bounds how many register numbers one call may cancel.
const maxSkip = 10_000

// SkipNumbers moves both counters of this year on by n, 1 to 10,000. A node
// restored from a backup calls it before it opens a case, because it cannot
// know which numbers were given out since. The numbers skipped stay in the
// register as cancelled, with reason, so that the gap is seen.
func (cs *Cases) SkipNumbers(ctx context.Context, n uint64, reason string) error {
	if n < 1 || n > maxSkip {
		return domain.JoinFieldErrors(domain.FieldError{Field: "n", Words: "must be 1 to " + strconv.Itoa(maxSkip)})
	}
	return cs.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		now := cs.now()
		if err := casenumbers.Skip(tx, now, cs.cfg.Zone, n, reason); err != nil {
			return err
		}
		return cs.cfg.Trail.Record(tx, domain.AuditEntry{
			At:      now,
			Via:     "node",
			Act:     "skip numbers",
			Outcome: "done",
			Why:     reason,
		})
	})
}
