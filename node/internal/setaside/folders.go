package setaside

import (
	"time"

	"serasi/node/casework"
	"serasi/node/casework/stored"
	"serasi/node/casework/table"
	"serasi/node/internal/restorestate"
)

const foldersRow = "former folders"

// A FormerFolder is a data folder that serasi restore has set aside.
type FormerFolder struct {
	Name       string `json:"name"`
	Incomplete bool   `json:"incomplete,omitempty" doc:"Not all of it could be read, so it may have more work than is listed"`
	Open       int    `json:"open,omitempty" doc:"How many of its items wait, also those that you may not see"`
}

// Folders returns those whose work was listed.
func Folders(tx stored.Tx) ([]FormerFolder, error) {
	return stored.Row[[]FormerFolder](tx, table.Settings, casework.NodeOwner, foldersRow)
}

// Store writes what was found in a folder.
func (f Found) Store(tx casework.Tx, from FormerFolder, now time.Time, newID func() string) error {
	for _, work := range f.Work {
		work.ID, work.Folder, work.Listed = newID(), from.Name, now
		if err := tx.Put(table.SetAside, casework.NodeOwner, work.ID, work); err != nil {
			return err
		}
	}
	for _, u := range f.Unchecked {
		u.Since = now
		if err := restorestate.MarkUnchecked(tx, u); err != nil {
			return err
		}
	}
	all, err := Folders(tx)
	if err != nil {
		return err
	}
	return tx.Put(table.Settings, casework.NodeOwner, foldersRow, append(all, from))
}
