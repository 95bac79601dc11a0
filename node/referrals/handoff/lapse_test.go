package handoff_test

import (
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest/wait"
)

// A sender that is gone for good can make no new offer, so the officers give the case to the balai that has the person.
func TestAReassignmentAfterALapseDoesNotInterruptCare(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		w := newWorld(t, 38, "MGL", "SRK", "GWA")
		mgl, srk := w.balai["MGL"], w.balai["SRK"]
		id := mgl.open("SRK")
		h := mgl.offer(letter("SRK", id))
		srk.sees(h, "offered")
		srk.act(h, "accept", referral.StepInput{})
		wait.For(t, "the file", func() bool { return srk.get(h).Packet == "here" })
		arrival := referral.NewHandoffNote{Kind: referral.NoteArrived, Text: "lelah"}
		if _, err := srk.service.AddNote(t.Context(), head, h, arrival); err != nil {
			t.Fatal(err)
		}
		wait.For(t, "the arrival at the sender", func() bool { return !mgl.get(h).Arrived.IsZero() })
		mgl.setOnline(false)
		w.pass(20 * 24 * time.Hour)
		srk.sees(h, "lapsed")
		there := srk.get(h).Case

		w.reassign(mgl.theCase(id).Handle, "SRK")
		wait.For(t, "the case to be open", func() bool { return srk.theCase(there).State == domain.Open })
		if c := srk.theCase(there); c.Handoff != h || c.Lapsed != "" {
			t.Errorf("the case was not taken over as it stood: %+v", c)
		}
		mgl.setOnline(true)
		wait.For(t, "the sender to give the case up", func() bool { return mgl.theCase(id).State == domain.HandedOver })
		if mgl.get(h).CareContinues() || srk.get(h).CareContinues() {
			t.Error("the heads are still asked about the lapse")
		}
	})
}
