package integration_test

import (
	"bytes"
	"io"
	"net/http"
	"slices"
	"testing"

	"serasi/node/cluster/membership"
	"serasi/node/domain"
	"serasi/node/referrals/custody"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// A case goes through three balai while one changes its key and the federation is recovered. The first
// balai, restored and behind a router, proves it all.
func TestCustodyIsProvenAfterANewKeyARecoveryAndARestore(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testCustodyIsProvenAfterANewKeyARecoveryAndARestore)
}

func testCustodyIsProvenAfterANewKeyARecoveryAndARestore(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK", "MGL", "GWA")
	srk, mgl, gwa := c.Of("SRK"), c.Of("MGL"), c.Of("GWA")
	opened := mgl.Open("Paimin Sastro", nil)
	_, atSRK := given(c, mgl, srk, opened.ID)
	saved, oldKey := mgl.Backup(), gwa.Member("SRK").Key
	srk.Must("admin", http.MethodPost, "/membership/keys", map[string]any{"use": "sign"}, nil)
	c.WaitFor("SRK's new key", func() bool { return gwa.Member("SRK").Key != oldKey })
	c.WaitFor("SRK to start with it", func() bool { return c.Revive() > 0 })
	for _, b := range c.Balai {
		b.WaitLevel()
	}
	for _, b := range c.Balai {
		b.Stop()
	}
	gwa.Recover()
	gwa.Start()
	srk.Rejoin()
	srk.Start()
	mgl.Restore(saved)
	mgl.Start()
	srk.WaitLevel()
	mgl.WaitLevel()
	given(c, srk, gwa, atSRK)
	mgl.WaitLevel() // it took no part in that handoff, and may not have heard its end
	c.Shut("MGL")
	c.WaitFor("MGL to be carried", func() bool { return gwa.Member("MGL").Carried })

	realm, _ := gwa.As("admin").LedgerHead(t.Context())
	var file []byte
	var proven membership.CustodySheet
	c.WaitFor("a file with both others as witnesses", func() bool {
		content, err := mgl.As("head").GetCustodyFile(t.Context(), string(opened.ID))
		if err != nil {
			t.Fatal(err)
		}
		defer content.Close()
		file, _ = io.ReadAll(content)
		if proven, err = custody.Verify(file, realm.Federation); err != nil {
			t.Fatal(err)
		}
		return len(proven.Witnesses) == 2
	})
	var had []domain.BalaiCode
	for _, p := range proven.Periods {
		had = append(had, p.Balai)
	}
	if !slices.Equal(had, []domain.BalaiCode{"MGL", "SRK", "GWA"}) {
		t.Errorf("%v had it", had)
	}
	if sheet, err := mgl.As("head").GetCustodySheet(t.Context(), string(opened.ID)); err != nil || sheet.Code != proven.Code {
		t.Errorf("the sheet has the code %q, the file %q: %v", sheet.Code, proven.Code, err)
	}
	if found := nodetest.Leaks(file, "Paimin", "Sastro"); found != nil || bytes.Contains(file, []byte(opened.ID)) {
		t.Errorf("the file names %v, or the id of the case", found)
	}
	t.Logf("the file has %d bytes", len(file))
	c.Check()
}
