package handoff_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/platform/feature"
	"serasi/node/tests/nodetest/wait"
)

// The erasure itself could not read the collective offer, so only the hashes of her name are left when it comes back.
func TestSearchAfterRepairTakesAnErasedNameOutOfACollectiveOffer(t *testing.T) {
	wait.Bubble(t, func(t *testing.T) {
		mgl := newWorld(t, 74, "MGL", "SRK").balai["MGL"]
		her := mgl.open("SRK")
		brother, _, _, err := mgl.cases.Open(t.Context(), head, domain.Intake{
			Claims:  []domain.IdentityDetail{{Kind: domain.DetailName, Value: "Budi Rahasia"}},
			Urgency: domain.NotUrgent, Basis: domain.ByConsent, Lead: worker.User,
		})
		mgl.wantError(err, nil)
		consent := domain.Consent{
			Scope: domain.ForSharing, Recipient: "SRK", Purpose: "rehabilitation", How: "written", GivenBy: "person", At: mgl.now(),
		}
		must(mgl.cases.AddConsent(t.Context(), head, brother.ID, consent))
		his := mgl.offer(referral.NewOffer{
			Kind: referral.Transfer, Cases: []domain.CaseID{brother.ID, her}, To: "SRK",
			Reason: "Budi Rahasia ikut KANARI, kakaknya", Wanted: "three months",
		})

		hooks, db := feature.TableHooksOf(mgl.service), store{mgl.disk, &life{}}
		search := feature.LaterSearch{Cases: []domain.CaseID{her}}
		var hashes feature.IdentityHashes
		mgl.wantError(db.View(func(tx domain.Tx) (err error) {
			hashes, err = hooks.Prepare(tx, &search)
			return err
		}), nil)
		mgl.wantError(mgl.shredded(t.Context(), string(her)), nil)
		_, _, err = hooks.EraseLater(t.Context(), db, search, hashes)
		mgl.wantError(err, nil)
		if got := mgl.get(his).Summary.Reason; got != "Budi Rahasia ikut […], kakaknya" {
			t.Errorf("the brother's offer says %q", got)
		}
	})
}
