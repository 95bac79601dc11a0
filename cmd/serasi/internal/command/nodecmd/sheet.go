package nodecmd

import (
	"context"

	"github.com/spf13/cobra"

	"serasi/cmd/serasi/internal/cli/terminal"
	"serasi/cmd/serasi/internal/command/backupcmd"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
)

// withBackups lets create make a node, and gives that node its recovery key.
func (a Commands) withBackups(
	ctx context.Context, cfg datadir.Config, o origin, balai string, create func() (member.SetupResult, error),
) (member.SetupResult, error) {
	if !a.makesRecoveryKey(cfg, o) {
		return create()
	}
	backups := backupcmd.New(a.App)
	sheet, err := backups.HandOverFirstSheet(balai, o.sheet)
	if err != nil {
		return member.SetupResult{}, err
	}
	made, err := create()
	if err != nil {
		a.Tell("%s", a.Paint(terminal.Amber, a.T("Server tidak jadi dibuat, jadi lembar pemulihannya tidak berlaku.",
			"The node was not made, so its recovery sheet is void.")))
		return made, err
	}
	return made, backups.StartFirstBackups(ctx, cfg, sheet)
}

func (a Commands) makesRecoveryKey(cfg datadir.Config, o origin) bool {
	switch {
	case a.DryRun:
		return false
	case a.IsStep: // setup makes the key itself, with a sheet to print
		return false
	case o.from != "": // a restored node keeps the key of its backup
		return false
	}
	hasRealCases := !cfg.IsRehearsal() && !cfg.NoCases
	return hasRealCases || o.sheet != ""
}

func (a Commands) setFirstKey(cmd *cobra.Command, in initFlags) error {
	cfg, err := nodeconfig.Stored(a.App, cmd)
	if err != nil {
		return err
	}
	return backupcmd.New(a.App).SetFirstKeyOffline(cmd.Context(), cfg, in.code, in.sheet)
}
