package integration_test

import (
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"serasi/node/platform/store"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/replication/ledger"
)

// Whoever upgrades a federation reads on one page which program each balai runs, and the
// versions of the ledger and of the store.
func TestThePageOfTheNodeShowsAllVersions(t *testing.T) {
	virtual.Test(t, testThePageOfTheNodeShowsAllVersions)
}

func testThePageOfTheNodeShowsAllVersions(t *testing.T) {
	versions := map[string]string{"SRK": "v0.7.1", "MGL": "v0.7.2", "GWA": "v0.7.3"}
	c := nodetest.Start(t, func(cfg *datadir.Config) { cfg.Version = versions[filepath.Base(cfg.Dir)] }, "SRK", "MGL", "GWA")
	page := ""
	for _, code := range []string{"MGL", "GWA"} {
		c.WaitFor("the version of "+code+" in its row", func() bool {
			page = adminPage(t, c.Of("SRK"), "/pantau")
			rows := regexp.MustCompile(`(?s)<tr.*?</tr>`).FindAllString(page, -1)
			return slices.ContainsFunc(rows, func(row string) bool {
				return strings.Contains(row, "/pantau/"+code) && strings.Contains(row, versions[code])
			})
		})
	}
	page = adminPage(t, c.Of("SRK"), "/pantau/SRK")
	for _, want := range []string{
		versions["SRK"],
		fmt.Sprintf("Catatan antarbalai: versi %d berlaku, program ini mengenal sampai %d.", ledger.Initial, ledger.Version),
		fmt.Sprintf("Format data: %d.", store.Format),
	} {
		if !strings.Contains(page, want) {
			t.Errorf("the page does not say %q", want)
		}
	}
	c.Check()
}
