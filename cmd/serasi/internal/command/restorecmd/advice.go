package restorecmd

import (
	"context"
	"os"
	"slices"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/cmd/serasi/internal/host/localnode"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/node/cluster/health"
	"serasi/node/server/restore/restoreplan"
)

// Outlook is the plan of serasi restore as far as it needs no question. checkup is nil for a node that does not run.
func Outlook(a *cli.App, checkup *health.Checkup) restoreplan.Plan {
	f := restoreplan.Facts{Folder: nodeconfig.FolderState(a), Said: map[restoreplan.Question]bool{}}
	if checkup == nil {
		lookAtStopped(a, &f)
	} else if f.Node = restoreplan.NodeOf(*checkup); !checkup.Has("store.damaged") {
		f.Folder = restoreplan.Intact // the node may be on another machine
	}
	if f.Node == nil || !f.Node.Reverted {
		f.Said[restoreplan.WasReverted] = false
	}
	return restoreplan.Choose(f)
}

// A claim is what somebody says by typing one of the older commands.
type claim struct {
	said  []restoreplan.Question // to each of which the answer is yes
	cases []restoreplan.Case     // in which the command is right
}

var claims = map[string]claim{
	"recover": {cases: []restoreplan.Case{restoreplan.LostMajority, restoreplan.LoneLedger, restoreplan.Outdated}},
	"rejoin": {
		said:  []restoreplan.Question{restoreplan.WasReverted},
		cases: []restoreplan.Case{restoreplan.Reverted, restoreplan.Superseded, restoreplan.Replaced},
	},
	"init": {cases: []restoreplan.Case{restoreplan.LoneBalai}},
	"join": {cases: []restoreplan.Case{restoreplan.AllLost}},
}

// Advised makes one of the older commands tell a person when serasi restore finds another case, and ask.
func Advised(a *cli.App, cmd *cobra.Command) *cobra.Command {
	do := cmd.RunE
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		isOuter := os.Getenv("CREDENTIALS_DIRECTORY") == "" // else it runs as a unit of the process that has asked
		isAttended := a.Interactive() && !a.Yes && !a.IsStep
		if !isOuter || !isAttended || cmd.Flags().Changed("dry-run") {
			return do(cmd, args)
		}
		found, err := newGuide(a, localnode.New(a)).caseAgainst(cmd.Context(), args)
		if err != nil {
			return err
		}
		if found != "" {
			a.Tell("%s", a.Paint(terminal.Amber, CaseWords(a, found)))
			a.Tell("%s %s", a.T("Perintah ini bukan untuk kondisi itu. Jalannya:", "This command is not for that case. The way back is:"),
				a.CommandLine("restore"))
			if err := confirm(a); err != nil {
				return err
			}
		}
		return do(cmd, args)
	}
	return cmd
}

// caseAgainst returns the case that the facts show, if the typed command is not for it.
func (g *guide) caseAgainst(ctx context.Context, args []string) (restoreplan.Case, error) {
	claim := claims[g.Cmd.Name()]
	if from := g.Cmd.Flag("from"); from != nil {
		if !from.Changed || nodeconfig.FolderState(g.App) != restoreplan.Empty {
			return "", nil
		}
		if err := g.take(ctx, Given{Backup: from.Value.String(), Invitation: fileOrText(args)}); err != nil {
			return "", err
		}
		if !g.facts.Backup.FindsLedger { // only people know whether the others are lost
			return "", nil
		}
	}
	if err := g.look(ctx); err != nil {
		return "", err
	}
	g.facts.Said[restoreplan.WasReverted] = false
	for _, q := range claim.said {
		g.facts.Said[q] = true
	}
	if found := restoreplan.Choose(g.facts).Case; !slices.Contains(claim.cases, found) {
		return found, nil
	}
	return "", nil
}

// fileOrText leaves stdin to the command itself.
func fileOrText(args []string) string {
	if len(args) == 0 || args[0] == "-" {
		return ""
	}
	return args[0]
}
