package handoff_test

import (
	"slices"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/tests/nodetest/wait"
)

func TestTheAnswerToAnOfferSaysWhatAnOlderNodeDrops(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		mgl := found(t, 72, "MGL", "SRK", "GWA").balai["MGL"]
		for to, want := range map[domain.BalaiCode][]string{"SRK": nil, "GWA": {"cleared"}} {
			id := mgl.open(to)
			mgl.wantError(store{mgl.disk, &life{}}.Update(t.Context(), func(tx domain.Tx) error {
				c, err := domain.CaseOf(tx, id)
				mgl.wantError(err, nil)
				c.Cleared = []domain.Secrecy{domain.SecretHIV}
				return tx.Put(table.Cases, string(id), string(id), c)
			}), nil)
			made, err := mgl.desk.Offer(t.Context(), head, letter(to, id))
			mgl.wantError(err, nil)
			if later := mgl.get(made[0].ID); !slices.Equal(made[0].Drops, want) || later.Drops != nil {
				t.Errorf("to %s the answer says %v, and the handoff later %v", to, made[0].Drops, later.Drops)
			}
		}
	})
}
