package restorecmd

import (
	"strings"
	"testing"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/server/restore/restoreplan"
)

func TestAFailedFetchIsRepeatedWithTheChosenBackupPeer(t *testing.T) {
	g := &guide{App: cli.Silent(), peer: "TMG"}
	hint := g.Explain(g.withResumeHint(restoreplan.Fetch, exit.New("no copy"))).Hint
	if !strings.HasSuffix(hint, " restore --from TMG") || strings.Contains(hint, "invitation") {
		t.Errorf("the hint is %q", hint)
	}
	if words := CaseWords(g.App, restoreplan.NewDisk); !strings.Contains(words, "backup peers") {
		t.Errorf("%q is wrong for a restore without a file", words)
	}
}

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
