package membership_test

import (
	"strings"
	"testing"

	"serasi/node/cluster/membership"
	"serasi/node/domain"
)

func TestEveryRiskLeadsToARecoveryInBothLanguages(t *testing.T) {
	for _, e := range []membership.Effect{
		{Risk: membership.RiskNoMajority},
		{Risk: membership.RiskNeedsMember},
		{Risk: membership.RiskStops},
		{Risk: membership.RiskStops, Silent: []domain.BalaiCode{"BKS", "GWA"}},
	} {
		warning := membership.Motion{Code: "MGL", Effect: &e}.Warning()
		if !strings.Contains(warning, "run serasi restore") {
			t.Errorf("%s has the warning %q", e.Risk, warning)
		}
		if said := domain.Indonesian.Words(warning); !strings.Contains(said, "jalankan serasi restore") {
			t.Errorf("%s has the Indonesian warning %q", e.Risk, said)
		}
	}
}
