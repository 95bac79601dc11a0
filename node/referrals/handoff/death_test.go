package handoff_test

import (
	"strings"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest/wait"
)

func (b *balai) recordDeath(id domain.CaseID) {
	b.t.Helper()
	_, err := b.cases.RecordDeath(b.t.Context(), head, id, caseload.DeathReport{Day: domain.DayOf(b.theCase(id).Opened.Add(-24 * time.Hour))})
	b.wantError(err, nil)
	b.follows()
}

func TestADeathWithdrawsAnOffer(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		mgl, srk, h := offeredTransfer(t)
		id := mgl.sees(h, "offered").Case
		mgl.recordDeath(id)
		mgl.sees(h, "withdrawn")
		there := srk.sees(h, "withdrawn")
		if n := len(there.Talk); n == 0 || !strings.Contains(there.Talk[n-1].Text, "meninggal dunia") {
			t.Errorf("the other balai is not told why: %+v", there)
		}
		_, err := mgl.service.Offer(t.Context(), head, letter("SRK", id))
		mgl.wantError(err, domain.Conflict)
	})
}

func TestDeathDuringTheJourneyGivesBothHeadsATask(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		mgl, srk, h := offeredTransfer(t)
		srk.takes(h)
		id := mgl.sees(h, "accepted").Case
		mgl.act(h, "depart", referral.StepInput{})
		mgl.sees(h, "departed")
		srk.sees(h, "departed")
		mgl.recordDeath(id)
		if here, there := mgl.get(h), srk.get(h); !here.Died || !there.Died || there.Stopped.IsZero() {
			t.Fatalf("the death has not reached both ends:\n%+v\n%+v", here, there)
		}
		_, err := mgl.cases.TakeBackDeath(t.Context(), head, id, "salah orang")
		mgl.wantError(err, nil)
		if mgl.follows(); srk.get(h).Died || !srk.get(h).Stopped.IsZero() {
			t.Errorf("the mistake stays there: %+v", srk.get(h))
		}
	})
}
