package integration_test

import (
	"net/http"
	"testing"

	"serasi/node/cluster/membership"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

// MGL can send commands to the leader, but gets no events back. It must not report the last signature as one too few.
func TestANodeWithALateLedgerAsksForTheSignatureAgain(t *testing.T) {
	virtual.Test(t, testANodeWithALateLedgerAsksForTheSignatureAgain)
}

func testANodeWithALateLedgerAsksForTheSignatureAgain(t *testing.T) {
	c := nodetest.Start(t, func(cfg *datadir.Config) { cfg.Tuning.LedgerVersion = 2 }, "SRK", "MGL")
	mgl := c.Of("MGL")
	mgl.WaitLevel()
	upgrade := membership.Matter{Act: "switch", Terms: &membership.MotionTerms{Version: 3}}
	c.CutOneWay("SRK", "MGL")
	_, err := c.SignMatter(mgl, upgrade)
	refused(t, err, http.StatusServiceUnavailable, "")

	c.Heal("MGL")
	c.DecideMatter(mgl, upgrade)
	refused(t, mgl.Do("admin", http.MethodPost, "/motions", upgrade, nil), http.StatusConflict, "") // it is in force
	c.Check()
}
