package restorereview

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/restorestate"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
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
	return stored.Row[[]FormerFolder](tx, table.Settings, domain.NodeOwner, foldersRow)
}

// Store writes what was found in a folder.
func (f Found) Store(tx domain.Tx, from FormerFolder, now time.Time, newID func() string) error {
	for _, work := range f.Work {
		work.ID, work.Folder, work.Listed = newID(), from.Name, now
		if err := tx.Put(table.SetAside, domain.NodeOwner, work.ID, work); err != nil {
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
	return tx.Put(table.Settings, domain.NodeOwner, foldersRow, append(all, from))
}
