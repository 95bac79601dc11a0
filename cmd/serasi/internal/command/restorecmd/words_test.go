package restorecmd

import (
	"strings"
	"testing"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/host/restoreplan"
)

func TestTheOnlySurvivorIsToldWhatItsNodeWaitsFor(t *testing.T) {
	recovered := map[restoreplan.Action]bool{restoreplan.Recover: true}
	for want, facts := range map[string]restoreplan.Facts{
		"to find that they are silent": {Node: &restoreplan.Node{AwaitsPeers: true}},
		"to go on with the ledger":     {Node: &restoreplan.Node{AwaitsPeers: true}, Done: recovered},
		"goes on within 90 seconds":    {Node: &restoreplan.Node{AwaitsPeers: true, IsLevel: true}, Done: recovered},
	} {
		g := &guide{App: cli.Silent(), facts: facts}
		if words := g.nodeWaitWords(); !strings.Contains(words, want) {
			t.Errorf("%q lacks %q", words, want)
		}
	}
}
