package permission

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/domaintest"
	"serasi/node/platform/access"
	"serasi/node/referrals/handoff/internal/record"
)

// Once its summary is erased, nothing says whether an offer was confidential.
func TestAnErasedOfferIsListedForNobody(t *testing.T) {
	var svc Checker
	svc.cfg.Authorizer = access.Authorizer{}
	by := domain.Actor{User: "a", Roles: []domain.Role{domain.Head}}
	for erased, want := range map[bool]Visibility{false: Whole, true: Hidden} {
		offer := record.Record{Erased: erased}
		offer.ID = "offer"
		err := new(domaintest.Store).View(func(tx domain.Tx) error {
			got, err := svc.VisibilityInList(tx, by, offer)
			if got != want {
				t.Errorf("erased %t: visibility %d, want %d", erased, got, want)
			}
			return err
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}
