package directory_test

import (
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/referrals/directory"
)

func TestSoloRayaIsSevenRegions(t *testing.T) {
	srk := open(t, &street{entries: map[domain.BalaiCode]directory.Entry{}}, "SRK")
	p := profile("Sentra Satu", 2)
	p.Areas = []string{"Solo Raya", "Jogja"}
	now, err := srk.SetProfile(t.Context(), head, 0, p)
	if err != nil || strings.Join(now.Areas, " ") != "33.72 33.09 33.10 33.11 33.12 33.13 33.14 34.71" {
		t.Error(now.Areas, err)
	}
}
