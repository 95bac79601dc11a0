package tasklist_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/office/tasklist"
)

func TestTheTaskOfAClosedAccountWaitsForTheLead(t *testing.T) {
	b := newBalai(t)
	b.open("c1")
	desk := domain.User{ID: user(domain.FrontDesk), Roles: []domain.Role{domain.FrontDesk}}
	b.dues = []care.Due{{ID: "t", Case: "c1", Kind: care.DueTask, Due: domain.DayOf(now), For: desk.ID}}
	for _, closed := range []bool{false, true, false} {
		desk.Disabled = closed
		b.put(table.Users, domain.NodeOwner, string(desk.ID), desk)
		if got := b.asks(domain.Worker); (len(got) == 1 && got[0].Kind == tasklist.IsDue) != closed {
			t.Errorf("closed: %t; the lead has %+v", closed, got)
		}
	}
}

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
