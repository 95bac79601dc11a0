package integration_test

import (
	"strconv"
	"testing"
	"time"

	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

// All balai see the handle of a case, so it must not tell when the person came.
func TestIDsOfHandoffsBeginWithTheTimeAndThoseOfCasesDoNot(t *testing.T) {
	virtual.Test(t, testIDsOfHandoffsBeginWithTheTimeAndThoseOfCasesDoNot)
}

func testIDsOfHandoffsBeginWithTheTimeAndThoseOfCasesDoNot(t *testing.T) {
	isTimed := func(id string) bool {
		millis, err := strconv.ParseUint(id[:8], 16, 32)
		age := time.Duration(int32(uint32(time.Now().UnixMilli())-uint32(millis))) * time.Millisecond
		return err == nil && age.Abs() < 10*time.Minute
	}
	c := nodetest.Start(t, nil, "SRK", "MGL")
	mgl := c.Of("MGL")
	// One random id in 3,600 looks timed, so it takes two to fail.
	a, b := mgl.Open("Tukiran", nil), mgl.Open("Sarmini", nil)
	if isTimed(string(a.ID)) && isTimed(string(b.ID)) || isTimed(a.Handle) && isTimed(b.Handle) {
		t.Errorf("case %s with handle %s tells the time", a.ID, a.Handle)
	}
	offer := mgl.Offer(a.ID, "SRK", nil)
	if !isTimed(string(offer.ID)) {
		t.Errorf("handoff %s does not begin with the time", offer.ID)
	}
	c.Of("SRK").WaitStage(offer.ID, "offered")
	c.Check()
}
