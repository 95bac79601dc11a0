package handoff

import (
	"testing"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/caseworktest"
)

// Once its summary is erased, nothing says whether an offer was confidential.
func TestAnErasedOfferIsListedForNobody(t *testing.T) {
	var svc Service
	svc.cfg.Gate = access.Gate{}
	by := casework.Actor{User: "a", Roles: []casework.Role{casework.Head}}
	for erased, want := range map[bool]visibility{false: whole, true: hidden} {
		offer := record{Erased: erased}
		offer.ID = "offer"
		err := new(caseworktest.Store).View(func(tx casework.Tx) error {
			got, err := svc.visibilityInList(tx, by, offer)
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
