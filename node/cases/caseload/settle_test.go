package caseload_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

// Whoever can be helped at once leaves with a record of what was given, and the case is closed in
// the same step.
func TestSettledOnTheSpot(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	k := d.Care()
	c := opened(t, d)
	_, err := k.Settle(ctx, worker, c.ID, c.Version, care.Settlement{Destination: "pulang"})
	kind(t, err, domain.Invalid)
	c, err = k.Settle(ctx, worker, c.ID, c.Version, care.Settlement{Given: "tongkat", Component: "K7", Destination: "pulang"})
	ok(t, err)
	if c.State != domain.Closed || c.Reason != domain.EndedHere {
		t.Errorf("the case is %s because of %q", c.State, c.Reason)
	}
	f, err := k.File(ctx, worker, c.ID, care.PartEnding)
	ok(t, err)
	if n := len(f.Care.Discharges); n != 1 || f.Care.Discharges[0].Data.Results != "tongkat" {
		t.Errorf("recorded as %+v", f.Care.Discharges)
	}
	served, _ := planned(t, d)
	_, err = k.Settle(ctx, worker, served.ID, served.Version, care.Settlement{Given: "a", Destination: "b"})
	kind(t, err, domain.Conflict) // a plan ends with its own record
}
