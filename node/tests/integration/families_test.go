package integration_test

import (
	"testing"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

func TestMembersTravelWithTheirHouseholdAndBack(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testMembersTravelWithTheirHouseholdAndBack)
}

func testMembersTravelWithTheirHouseholdAndBack(t *testing.T) {
	c := nodetest.Start(t, nil, "BTR", "BKS")
	from, to := c.Of("BTR"), c.Of("BKS")
	id := from.Open("Keluarga Darmo", nil).ID
	member := client.HouseholdMember{Name: "Wati", Role: "child", Since: "2020-01-02"}
	from.Must("worker", "POST", "/cases/"+string(id)+"/members", member, nil)
	for _, code := range []string{"BKS", "BTR"} {
		h := from.Offer(id, code, nil)
		to.WaitStage(h.ID, "offered")
		to.Act(h.ID, "accept", nil)
		to.WaitStage(h.ID, "accepted")
		to.Act(h.ID, "receive", nil)
		from.WaitStage(h.ID, "received")
		c.WaitFor("the case to open", func() bool {
			id = to.Handoff(h.ID).Case
			o, err := to.Case(id)
			return err == nil && o.Case.State == domain.Open
		})
		to.Assign(id)
		list, err := to.As("worker").ListHouseholdMembers(t.Context(), string(id))
		if err != nil || len(list.Items) != 1 || list.Items[0].Data != member {
			t.Fatalf("at %s: %+v, %v", code, list, err)
		}
		member.Need = "Sekolah di " + code
		row := list.Items[0]
		if _, err := to.As("worker").EditHouseholdMember(t.Context(), string(id), row.ID, row.Version, member); err != nil {
			t.Fatal(err)
		}
		from, to = to, from
	}
	c.Check()
}
