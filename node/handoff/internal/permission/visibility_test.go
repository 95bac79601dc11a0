package permission

import (
	"testing"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/caseworktest"
	"serasi/node/handoff/internal/record"
)

// Once its summary is erased, nothing says whether an offer was confidential.
func TestAnErasedOfferIsListedForNobody(t *testing.T) {
	var svc Checker
	svc.cfg.Gate = access.Gate{}
	by := casework.Actor{User: "a", Roles: []casework.Role{casework.Head}}
	for erased, want := range map[bool]Visibility{false: Whole, true: Hidden} {
		offer := record.Record{Erased: erased}
		offer.ID = "offer"
		err := new(caseworktest.Store).View(func(tx casework.Tx) error {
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
