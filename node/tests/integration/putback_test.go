package integration_test

import (
	"net/http"
	"testing"

	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// A machine is put back to a day before its balai had a new key. It notices that the
// others use a key that it does not have, and makes another.
func TestPutBackBeforeANewKey(t *testing.T) {
	long.Test(t)
	t.Parallel()
	virtual.Each(t, []string{"seal", "sign", "tls"}, func(t *testing.T, use string) {
		c := nodetest.Start(t, nil, "SRK", "MGL", "GWA")
		srk, gwa := c.Of("SRK"), c.Of("GWA")
		gwa.Stop()
		before := gwa.Image()
		gwa.Start()
		gwa.WaitLevel()
		if use == "seal" {
			gwa.Must("admin", http.MethodPost, "/membership/keys", map[string]any{"use": use}, nil)
		} else {
			rotateKey(c, gwa, use)
		}
		given(c, srk, gwa, srk.Open("Dengan kunci baru", nil).ID)
		gwa.Stop()
		gwa.PutBack(before)
		gwa.Start()
		if use != "tls" {
			gwa.WaitReopened() // the voters remember more of it
			gwa.Stop()
			gwa.Rejoin()
			gwa.Start()
		}
		if use == "seal" { // no member takes the previous signing or TLS key
			c.WaitFor("it to be level again", func() bool { c.Revive(); return status(t, gwa).Ready })
		}
		if use != "seal" { // which only officers can put right
			c.WaitFor("it to say so", func() bool { return gwa.Checkup().Has("member.out") })
			gwa.Stop()
			gwa.Readmit(srk)
			gwa.WaitLevel()
		}
		given(c, srk, gwa, srk.Open("Sesudah kembali ke hari lama", nil).ID)
		c.WaitLate()
		c.Check()
	})
}

// A machine that is cut off is put back to a day before its balai rejoined. When the line
// returns, the node learns that the others no longer accept it, and says what to do.
func TestPutBackBeforeItBeganAnew(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testPutBackBeforeItBeganAnew)
}

func testPutBackBeforeItBeganAnew(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK", "MGL", "GWA")
	srk, gwa := c.Of("SRK"), c.Of("GWA")
	gwa.Stop()
	before := gwa.Image()
	gwa.Rejoin()
	gwa.Start()
	gwa.WaitLevel()
	given(c, srk, gwa, srk.Open("Sesudah mulai lagi", nil).ID)
	gwa.Stop()
	gwa.PutBack(before)
	c.Cut("GWA")
	gwa.Start()
	c.Heal("GWA")
	c.WaitFor("it to say that it comes from an earlier day", func() bool { return gwa.Checkup().Has("ledger.replaced") })
	gwa.Stop()
	gwa.Rejoin()
	gwa.Start()
	gwa.WaitLevel()
	given(c, srk, gwa, srk.Open("Sesudah kembali ke hari lama", nil).ID)
	c.WaitLate()
	c.Check()
}

// A reverted machine has the same incarnation and the same disk, so only people can tell the courier.
func TestARevertedMachineGetsWhatItHasLostAgain(t *testing.T) {
	long.Test(t)
	t.Parallel()
	virtual.Each(t, []string{"the admin reports it", "the head gives up the newer backup"}, func(t *testing.T, how string) {
		p := postRoundOf(t, nodetest.StartWithSeats(t, 1, nodetest.WithBackupPeers, "SRK", "MGL", "GWA"))
		p.mgl.Backup()
		var orders []string
		for _, measures := range []string{"90 cm", "95 cm"} {
			p.mgl.WaitKept()
			image := p.mgl.ImageUnknownToLedger()
			p.order(measures)
			orders = append(orders, measures)
			p.shows(p.mgl, "none", orders...)
			p.mgl.WaitKept()

			p.mgl.Stop()
			p.mgl.PutBack(image)
			p.mgl.Start()
			p.WaitFor("the newer backup to be found", func() bool { return p.mgl.Checkup().Has("keeper.newer") })
			if how == "the admin reports it" {
				p.mgl.ReportRevert()
				p.shows(p.mgl, "none", orders...)
			}
			p.ok(p.mgl.As("head").GiveUpNewerCopy(t.Context()))
			p.shows(p.mgl, "none", orders...)
		}
		p.Check()
	})
}

func TestARevertedMachineDoesNotBlameItsPeers(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testARevertedMachineDoesNotBlameItsPeers)
}

func testARevertedMachineDoesNotBlameItsPeers(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK", "MGL", "GWA")
	srk, gwa := c.Of("SRK"), c.Of("GWA")
	gwa.Stop()
	image := gwa.Image()
	gwa.Start()
	given(c, srk, c.Of("MGL"), srk.Open("Sesudah snapshot", nil).ID)
	gwa.WaitLevel()

	gwa.Stop()
	gwa.PutBack(image)
	gwa.Start()
	gwa.WaitReopened()
	c.WaitFor("it to say so", func() bool { return gwa.Checkup().Has("ledger.reverted") })
	if gwa.Checkup().Has("peer.odd") {
		t.Error("it tells its admin not to trust the other balai")
	}
	gwa.ReportRevert()
	gwa.Stop()
	gwa.Rejoin()
	gwa.Start()
	gwa.WaitLevel()
	c.WaitFor("the advice to help", func() bool { return !gwa.Checkup().Has("ledger.reverted") })
	given(c, srk, gwa, srk.Open("Sesudah bergabung lagi", nil).ID)
	c.Check()
}
