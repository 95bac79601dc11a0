package main

import (
	"strings"
	"testing"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/command/restorecmd"
	"serasi/node/server/restore/restoreplan"
)

func TestAFailedFetchIsRepeatedWithTheChosenBackupPeer(t *testing.T) {
	app := cli.Silent()
	hint := app.Explain(restorecmd.WithResumeHint(app, "TMG", restoreplan.Fetch, exit.New("no copy"))).Hint
	if !strings.HasSuffix(hint, " restore --from TMG") || strings.Contains(hint, "invitation") {
		t.Errorf("the hint is %q", hint)
	}
	if words := restorecmd.CaseWords(app, restoreplan.NewDisk); !strings.Contains(words, "backup peers") {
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
		if words := restorecmd.NodeWaitWords(cli.Silent(), facts); !strings.Contains(words, want) {
			t.Errorf("%q lacks %q", words, want)
		}
	}
}
