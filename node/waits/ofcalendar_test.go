package waits_test

import (
	"testing"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/table"
	"serasi/node/waits"
)

func TestTheTaskOfAClosedAccountWaitsForTheLead(t *testing.T) {
	b := newBalai(t)
	b.open("c1")
	desk := casework.User{ID: user(casework.FrontDesk), Roles: []casework.Role{casework.FrontDesk}}
	b.dues = []care.Due{{ID: "t", Case: "c1", Kind: care.DueTask, Due: casework.DayOf(now), For: desk.ID}}
	for _, closed := range []bool{false, true, false} {
		desk.Disabled = closed
		b.put(table.Users, casework.NodeOwner, string(desk.ID), desk)
		if got := b.asks(casework.Worker); (len(got) == 1 && got[0].Kind == waits.IsDue) != closed {
			t.Errorf("closed: %t; the lead has %+v", closed, got)
		}
	}
}

func TestOnlyAnEmergencyThatNobodyHasTakenCallsAgain(t *testing.T) {
	b := newBalai(t)
	head := casework.Actor{User: user(casework.Head), Roles: []casework.Role{casework.Head}}
	for _, row := range []struct {
		urgency casework.Urgency
		lead    casework.UserID
		again   bool
	}{{casework.Within24h, "", true}, {casework.Within3d, "", false}, {casework.Within24h, user(casework.Worker), false}} {
		b.open("c1", func(c *casework.Case) { c.Lead, c.Urgency = row.lead, row.urgency })
		if again, err := b.EmergencyWaits(t.Context(), head); err != nil || again != row.again {
			t.Errorf("%+v: %t, %v", row, again, err)
		}
	}
}
