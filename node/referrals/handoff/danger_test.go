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

func (b *balai) mark(id domain.CaseID) {
	sign := danger.Sign{ID: newID(), Kind: danger.SuicidePlan, Since: b.now(), Balai: b.code}
	b.write(func(tx domain.Tx) error { return b.cases.TakeSigns(tx, id, []danger.Sign{sign}) })
}

// toldOf returns whether a handoff has a mark here, and whether people are asked to telephone about it.
func (b *balai) toldOf(h domain.HandoffID) (marked, unheard bool) {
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

func TestAMarkThatMayNotLeaveIsTelephonedAndFollows(t *testing.T) {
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
				if c.Secrecy = nil; on {
					c.Secrecy = []domain.Secrecy{domain.SecretTPPO}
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
				mgl.act(h, "depart", referral.Said{})
				mgl.sees(h, "departed")
				mgl.mark(id)
				for _, hindered := range []bool{true, false} {
					hinder(mgl, id, hindered)
					mgl.follows()
					_, unheard := mgl.toldOf(h)
					if there, _ := srk.toldOf(h); unheard != hindered || there == hindered {
						t.Errorf("hindered %t: unheard %t, marked there %t", hindered, unheard, there)
					}
				}
			})
		})
	}
}

func TestAFullQueueHoldsBackNoMarkAndNoStop(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		mgl, srk, h := offeredTransfer(t)
		srk.takes(h)
		id := mgl.sees(h, "accepted").Case
		mgl.act(h, "depart", referral.Said{})
		mgl.sees(h, "departed")
		mgl.write(func(tx domain.Tx) (err error) {
			for i := 0; i < 1000 && err == nil; i++ {
				row := fmt.Sprintf("SRK/%016x", i)
				err = tx.Put(table.CourierQueue, domain.NodeOwner, row, map[string]string{"row": row, "to": "SRK"})
			}
			return err
		})
		mgl.mark(id)
		mgl.wantError(mgl.desk.FollowStanding(t.Context()), nil)
		mgl.restrict(id)
		mgl.wantError(mgl.desk.FollowStanding(t.Context()), nil)
		if _, unheard := mgl.toldOf(h); !unheard || mgl.get(h).Stopped.IsZero() {
			t.Error("the mark or the stop was rolled back")
		}
	})
}
