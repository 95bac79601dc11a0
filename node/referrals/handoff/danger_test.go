package handoff_test

import (
	"fmt"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/tests/nodetest/wait"
)

func (b *balai) flagRisk(id domain.CaseID) {
	sign := danger.Sign{ID: newID(), Kind: danger.SuicidePlan, Since: b.now(), Balai: b.code}
	b.write(func(tx domain.Tx) error { return b.cases.TakeSigns(tx, id, []danger.Sign{sign}) })
}

// riskFlag reports whether a handoff has a risk flag at this balai, and whether the flag has yet to reach the other one.
func (b *balai) riskFlag(h domain.HandoffID) (flagged, undelivered bool) {
	var rec referral.Stored
	var told referral.Told
	b.write(func(tx domain.Tx) error {
		_, err := tx.Get(table.Handoffs, domain.NodeOwner, string(h), &rec)
		if err == nil {
			_, err = tx.Get(table.Correspondence, rec.Held, string(h), &told)
		}
		return err
	})
	return told.Danger != nil && len(told.Danger.Signs) > 0, told.DangerUnheard
}

func TestWithheldRiskFlagAsksForAPhoneCallAndIsSentOnceAllowed(t *testing.T) {
	for name, hinder := range map[string]func(b *balai, id domain.CaseID, on bool){
		"a restriction": func(b *balai, id domain.CaseID, on bool) {
			if b.lift(id); on {
				b.restrict(id)
			}
		},
		"an untold secret": func(b *balai, id domain.CaseID, on bool) {
			b.write(func(tx domain.Tx) error {
				c, err := domain.CaseOf(tx, id)
				b.wantError(err, nil)
				if c.Confidentiality = nil; on {
					c.Confidentiality = []domain.ConfidentialityGroup{domain.SecretTPPO}
				}
				return tx.Put(table.Cases, string(id), string(id), c)
			})
		},
	} {
		t.Run(name, func(t *testing.T) {
			wait.Bubble(t, func(t *testing.T) {
				mgl, srk, h := offeredTransfer(t)
				srk.takes(h)
				id := mgl.sees(h, "accepted").Case
				mgl.act(h, "depart", referral.StepInput{})
				mgl.sees(h, "departed")
				mgl.flagRisk(id)
				for _, hindered := range []bool{true, false} {
					hinder(mgl, id, hindered)
					mgl.follows()
					if _, undelivered := mgl.riskFlag(h); undelivered != hindered {
						t.Errorf("the source shows the risk flag as undelivered: %t, want %t", undelivered, hindered)
					}
					if flagged, _ := srk.riskFlag(h); flagged == hindered {
						t.Errorf("the destination has the risk flag: %t, want %t", flagged, !hindered)
					}
				}
			})
		})
	}
}

func TestRiskFlagAndRestrictionSurviveFullQueue(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		mgl, srk, h := offeredTransfer(t)
		srk.takes(h)
		id := mgl.sees(h, "accepted").Case
		mgl.act(h, "depart", referral.StepInput{})
		mgl.sees(h, "departed")
		mgl.write(func(tx domain.Tx) (err error) {
			for i := 0; i < 1000 && err == nil; i++ {
				row := fmt.Sprintf("SRK/%016x", i)
				err = tx.Put(table.CourierQueue, domain.NodeOwner, row, map[string]string{"row": row, "to": "SRK"})
			}
			return err
		})
		mgl.flagRisk(id)
		mgl.wantError(mgl.service.FollowStanding(t.Context()), nil)
		mgl.restrict(id)
		mgl.wantError(mgl.service.FollowStanding(t.Context()), nil)
		if _, undelivered := mgl.riskFlag(h); !undelivered {
			t.Error("the risk flag is not marked as undelivered")
		}
		if mgl.get(h).Stopped.IsZero() {
			t.Error("the restriction was not recorded")
		}
	})
}
