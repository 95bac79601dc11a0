package main

import (
	"testing"

	"serasi/cmd/serasi/internal/command/healthcmd"
	"serasi/node/cluster/health"
	"serasi/node/domain"
)

func TestABalaiWithTwoFaultsHasOnePhoneLine(t *testing.T) {
	reportOf := func(balai domain.BalaiCode) health.Finding {
		return health.Finding{Code: "peer.ill", Balai: balai, Silent: []health.Silent{{Balai: balai}}}
	}
	folded := healthcmd.FoldAlike([]health.Finding{reportOf("MGL"), reportOf("MGL"), reportOf("BKS")})
	if len(folded) != 1 || len(folded[0].Silent) != 2 {
		t.Errorf("%+v", folded)
	}
}
