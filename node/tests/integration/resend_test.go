package integration_test

import (
	"net/http"
	"slices"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// While GWA has no disk, SRK sends it an offer with a note, and answers an offer of GWA with a question.
func TestWhatWasSentToALostDiskIsReadableAfterTheRestore(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testWhatWasSentToALostDiskIsReadableAfterTheRestore)
}

func testWhatWasSentToALostDiskIsReadableAfterTheRestore(t *testing.T) {
	const reason, question, note = "Perlu kursi roda", "Apakah ada hasil rontgen?", "Surat menyebut dua tas"
	c := nodetest.StartWithSeats(t, 1, nodetest.WithBackupPeers, "SRK", "MGL", "GWA")
	srk, gwa := c.Of("SRK"), c.Of("GWA")
	key := gwa.Backup()
	outgoing := gwa.Offer(gwa.Open("Wagino", nil).ID, "SRK", nil).ID
	srk.WaitStage(outgoing, "offered")
	gwa.WaitStage(outgoing, "offered")
	mark := c.Mark()
	gwa.WaitKept()
	c.Kill("GWA")

	incoming := srk.Offer(srk.Open("Paimin", nil).ID, "GWA", map[string]any{"reason": reason}).ID
	srk.WaitStage(incoming, "offered")
	c.WaitFor("SRK to read that GWA is off", func() bool { return srk.Handoff(incoming).Outage.Cause == referral.CausePeerOff })
	differs := referral.NewHandoffNote{Kind: referral.NoteDiffers, Text: note}
	srk.Must("head", http.MethodPost, "/handoffs/"+string(incoming)+"/notes", differs, nil)
	srk.Act(outgoing, "ask", map[string]any{"text": question})
	srk.WaitStage(outgoing, "asked")

	if _, err := gwa.ComeBack(nodetest.Comeback{Key: key, Inviter: srk, Kept: mark}); err != nil {
		t.Fatal(err)
	}
	restored := time.Now()
	gwa.Start()
	c.WaitFor("GWA to read the offer", func() bool { return gwa.Handoff(incoming).Summary != nil })
	t.Logf("the offer was readable %s after the restore, in virtual time", domain.Since(time.Now(), restored))
	if got := gwa.Handoff(incoming); got.Summary.Reason != reason || len(got.Talk) > 0 {
		t.Errorf("GWA reads the reason %q and the remarks %+v", got.Summary.Reason, got.Talk)
	}
	c.WaitFor("GWA to read the question", func() bool {
		return slices.ContainsFunc(gwa.Handoff(outgoing).Talk, func(r referral.Remark) bool { return r.Text == question })
	})
	c.WaitFor("GWA to read the note", func() bool { return gwa.Handoff(incoming).LastNote(referral.NoteDiffers).Text == note })
	c.WaitFor("SRK to see the offer delivered", func() bool { return !srk.Handoff(incoming).Ticks.Delivered.IsZero() })
	for _, b := range []*nodetest.Balai{srk, gwa} {
		c.WaitFor(b.Code+" to wait for nothing", func() bool {
			return b.Handoff(incoming).Resend == referral.Resend{} && b.Handoff(outgoing).Resend == referral.Resend{}
		})
	}

	gwa.Act(incoming, "accept", nil)
	gwa.WaitPacket(incoming)
	gwa.Act(incoming, "receive", nil)
	srk.WaitStage(incoming, "received")
	c.Check()
}
