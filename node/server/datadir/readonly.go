package datadir

import (
	"slices"

	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
)

// SetReadOnly stops all writing on a machine that was replaced, except what it takes to let people in
// to read and export, and to record that.
func (f *Folder) SetReadOnly() {
	f.DB.SetReadOnly(access.ErrReplaced, func(t table.Name) bool {
		return onLowDisk(t) || slices.Contains([]table.Name{table.Grants, table.Seconds, table.Replays}, t)
	})
}
