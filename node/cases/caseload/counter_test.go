package caseload_test

import (
	"strings"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
)

func TestAMessageFromTheCounterFollowsTheCase(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d)
	for _, bad := range []caseload.Message{{Urgency: "soon"}, {Text: strings.Repeat("x", domain.MaxText+1)}} {
		_, err := d.TellWorker(ctx, worker, c.ID, bad)
		kind(t, err, domain.Invalid)
	}
	offered(t, d, c.ID, h1, "MGL")
	for _, m := range []caseload.Message{{}, {Text: "obat habis"}} {
		_, err := d.TellWorker(ctx, worker, c.ID, m)
		ok(t, err)
	}
	page, err := d.Notes(ctx, worker, c.ID, "", 10)
	if err != nil || len(page.Items) != 1 || page.Items[0].Text != "obat habis" || page.Items[0].Handoff != h1 {
		t.Errorf("the notes are %+v, %v", page.Items, err)
	}
}
