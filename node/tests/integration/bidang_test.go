package integration_test

import (
	"testing"

	"serasi/node/domain/referral"
	reports "serasi/node/office/report"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

func TestAReferralCarriesItsFieldOfTheMinistry(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testAReferralCarriesItsFieldOfTheMinistry)
}

func testAReferralCarriesItsFieldOfTheMinistry(t *testing.T) {
	c := nodetest.Start(t, nil, "BTR", "BKS")
	from, to := c.Of("BTR"), c.Of("BKS")
	id := from.Open("Sugeng Bidang", nil).ID
	if _, err := from.TryOffer(id, "BKS", map[string]any{"bidang": "olahraga"}); err == nil {
		t.Error("a fifth field was taken")
	}
	h := from.Offer(id, "BKS", map[string]any{"bidang": referral.Poverty})
	to.WaitStage(h.ID, "offered")
	if got := to.Handoff(h.ID).Summary.Bidang; got != referral.Poverty {
		t.Errorf("the destination reads the field %q", got)
	}
	counted := 0.0
	for ahead := range 2 { // the month of the balai may be ahead of UTC
		var month reports.Report
		from.Must("head", "GET", "/reports/"+string(reports.MonthOf(h.Created.UTC()).Add(ahead)), nil, &month)
		counted += month.Figure(referral.Poverty.ReferredFigure()).Value
	}
	if counted == 0 {
		t.Error("the report does not count the referral in its field")
	}
	c.Check()
}
