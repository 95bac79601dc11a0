package nodeconfig

import (
	"os"
	"slices"

	"serasi/cmd/serasi/internal/cli"
	"serasi/node/server/datadir"
	"serasi/node/server/restore/restoreplan"
)

// FolderState says what the data folder holds. It needs no key, and so never finds the folder locked.
func FolderState(a *cli.App) restoreplan.Folder {
	entries, _ := os.ReadDir(a.Dir) // the command that follows says what is wrong
	switch {
	case datadir.RestoreUnfinished(a.Dir):
		return restoreplan.Empty
	case datadir.NeedsRepair(a.Dir):
		return restoreplan.Damaged
	case slices.ContainsFunc(entries, BelongsToNode):
		return restoreplan.Intact
	}
	return restoreplan.Empty
}
