package tasklist_test

import (
	"testing"

	"serasi/node/domain"
)

func TestOnlyAnEmergencyThatNobodyHasTakenCallsAgain(t *testing.T) {
	b := newBalai(t)
	head := domain.Actor{User: user(domain.Head), Roles: []domain.Role{domain.Head}}
	for _, row := range []struct {
		urgency domain.Urgency
		lead    domain.UserID
		again   bool
	}{{domain.Within24h, "", true}, {domain.Within3d, "", false}, {domain.Within24h, user(domain.Worker), false}} {
		b.open("c1", func(c *domain.Case) { c.Lead, c.Urgency = row.lead, row.urgency })
		if again, err := b.EmergencyWaits(t.Context(), head); err != nil || again != row.again {
			t.Errorf("%+v: %t, %v", row, again, err)
		}
	}
}
