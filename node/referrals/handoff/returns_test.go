package handoff_test

import (
	"bytes"
	"encoding/json"
	"os"
	"testing"

	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/tests/nodetest/wait"
)

func TestAReturnDuringATransferIsNotSentToAnEarlierRelease(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		mgl, srk, h := offeredTransfer(t)
		srk.takes(h)
		mgl.sees(h, "accepted")
		srk.pauseWith(func(cfg *handoff.Config) {
			cfg.FollowsReturns = func(domain.BalaiCode) (bool, bool) { return false, true }
		})
		srk.wantError(srk.sendNote(h, arrivalNote), nil)
		srk.wantError(srk.sendNote(h, referral.NewHandoffNote{Kind: referral.NoteReturned}), nil)
		here := srk.sees(h, "accepted")
		if here.Left.IsZero() || here.LastNote(referral.NoteReturned).Delivery != "unsupported" {
			t.Errorf("she has left since %v, and the notes are %+v", here.Left, here.Notes)
		}
	})
}

func TestTheMovesOfRelease10ReadAsTheyWereWritten(t *testing.T) {
	golden, err := os.ReadFile("testdata/moves-1.0.json")
	if err != nil {
		t.Fatal(err)
	}
	var rec record.Record
	if err := json.Unmarshal(golden, &rec); err != nil {
		t.Fatal(err)
	}
	if rec.Place() != journey.Back || len(journey.EarlierAbsences(rec.Stored)) != 1 || !rec.Journey.OutlastsEnd {
		t.Errorf("she is %s after the absences %v, with %+v", rec.Place(), journey.EarlierAbsences(rec.Stored), rec.Journey)
	}
	again, err := json.Marshal(rec)
	if err != nil {
		t.Fatal(err)
	}
	var written, read map[string]json.RawMessage
	if json.Unmarshal(golden, &written) != nil || json.Unmarshal(again, &read) != nil {
		t.Fatal("the row is no object")
	}
	for field, value := range written {
		if !bytes.Equal(read[field], value) {
			t.Errorf("%s was %s, and is written again as %s", field, value, read[field])
		}
	}
}
