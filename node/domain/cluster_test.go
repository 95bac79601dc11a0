package domain_test

import (
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
)

func TestAnEmptyClusterFollowsTheMainCategory(t *testing.T) {
	for categories, want := range map[string]string{
		"": "", "99": "", "02": "anak", "05": "anak", "08": "lansia", "09": "disabilitas", "09 08": "disabilitas",
		"11": "rentan", "16": "rentan", "17": "rentan", "21": "kbk", "24": "rentan",
	} {
		c := domain.Case{PPKS: strings.Fields(categories)}
		if got := c.EffectiveCluster(); got != want {
			t.Errorf("categories %q: cluster %q, want %q", categories, got, want)
		}
		c.Cluster = "lansia"
		if got := c.EffectiveCluster(); got != "lansia" {
			t.Errorf("categories %q replace the entered cluster with %q", categories, got)
		}
	}
	inForce := domain.Listed(time.Date(2026, 1, 1, 0, 0, 0, 0, time.UTC))
	for _, category := range domain.Categories() {
		if code := (domain.Case{PPKS: []string{category.Code}}).EffectiveCluster(); !inForce(domain.ListCluster, code) {
			t.Errorf("category %s gives the cluster %q, which is not in force", category.Code, code)
		}
	}
}
