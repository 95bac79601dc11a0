package caseload_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
)

func TestAReferralOnPaperEndsACaseWithItsDestination(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d)
	record := care.Discharge{Reason: domain.EndedReferred, Outcome: care.Outcomes[0]}
	_, err := d.Care().Discharge(ctx, worker, c.ID, c.Version, record)
	kind(t, err, domain.Invalid)

	record.Destination = "Panti Contoh, surat 12/2026"
	c, err = d.Care().Discharge(ctx, worker, c.ID, c.Version, record)
	ok(t, err)
	if c.State != domain.Closed || c.Reason != domain.EndedReferred {
		t.Fatalf("the case is %s for the reason %q", c.State, c.Reason)
	}
	for _, reason := range []string{"lainnya", domain.EndedReferred} {
		c, err = d.CorrectClosure(ctx, worker, c.ID, c.Version, reason)
		if err != nil || c.Reason != reason {
			t.Fatalf("corrected to %q, want %q: %v", c.Reason, reason, err)
		}
	}
}
