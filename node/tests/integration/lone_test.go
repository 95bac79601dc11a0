package integration_test

import (
	"errors"
	"testing"

	"serasi/node/domain"
	"serasi/node/server/member"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

func TestARestoredLoneBalaiSaysThatItMustFoundAgain(t *testing.T) {
	virtual.Test(t, testRestoredLoneBalai)
}

func testRestoredLoneBalai(t *testing.T) {
	c := nodetest.Start(t, nil, "PLU")
	plu := c.Of("PLU")
	old := plu.Open("Paimin", nil)
	saved, admin := plu.Backup(), nodetest.Admin{Balai: plu}
	founding := member.Founding{InPlace: true, K: 1, Officers: [][]byte{admin.Officer().Public()}}
	plu.Stop()
	if _, err := member.Init(t.Context(), admin.Config(), founding); !errors.Is(err, domain.Conflict) {
		t.Errorf("founding over a whole ledger: %v", err)
	}

	plu.Restore(saved)
	plu.Start()
	c.WaitFor("the finding", func() bool { return plu.Checkup().Has("node.alone") })
	plu.Stop()
	if _, err := member.Init(t.Context(), admin.Config(), founding); err != nil {
		t.Fatal(err)
	}
	plu.Start()
	c.WaitFor("the old case to be editable", func() bool {
		was, err := plu.Case(old.ID)
		return err == nil && plu.TryEdit(was.Case, domain.Patch{}) == nil
	})
}
