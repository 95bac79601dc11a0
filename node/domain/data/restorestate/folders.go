package restorestate

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// FoldersRow is the row of Settings that lists the former data folders.
var FoldersRow = stored.Setting[[]Folder]{ID: "former folders"}

// A Folder is what the node remembers of a data folder that a restore has set aside.
type Folder struct {
	Name       string `json:"name"`
	Incomplete bool   `json:"incomplete,omitempty"` // not all of it could be read
	Unlisted   bool   `json:"unlisted,omitempty"`   // no restore has compared it with this node

	Outside bool `json:"outside,omitempty"` // it lies beside the data folder, where the node may not delete it
	Gone    bool `json:"gone,omitempty"`    // it is not on this machine; the row stays, so that its work is listed only once

	Tested    time.Time `json:"tested,omitzero"`    // when the restored node first read a backup of its own back
	Confirmed time.Time `json:"confirmed,omitzero"` // when the head decided that it is destroyed
}

// AwaitsHead reports whether the head may now have the folder destroyed.
func (f Folder) AwaitsHead() bool {
	isInReach := !f.Gone && !f.Outside
	return isInReach && !f.Tested.IsZero() && f.Confirmed.IsZero()
}

// AwaitsTest reports whether the folder stays until a backup has been tested.
func (f Folder) AwaitsTest() bool { return !f.Gone && f.Tested.IsZero() }

// Folders returns all former folders, also those that are gone.
func Folders(tx stored.Tx) ([]Folder, error) {
	return FoldersRow.Value(tx)
}

// FolderNames names the former folders that are still on this machine. They may hold people who were erased.
func FolderNames(tx stored.Tx) (names []string, _ error) {
	all, err := Folders(tx)
	for _, f := range all {
		if !f.Gone {
			names = append(names, f.Name)
		}
	}
	return names, err
}

// ChangeFolders stores what change makes of a copy of the list, if that differs.
func ChangeFolders(tx domain.Tx, change func([]Folder) []Folder) error {
	was, err := Folders(tx)
	if err != nil {
		return err
	}
	now := change(slices.Clone(was))
	if slices.Equal(was, now) {
		return nil
	}
	return FoldersRow.Put(tx, now)
}

// NoteTestedBackup records that the node no longer depends on its former folders for a copy of its data.
func NoteTestedBackup(tx domain.Tx, at time.Time) error {
	return ChangeFolders(tx, func(all []Folder) []Folder {
		for i, f := range all {
			if f.AwaitsTest() {
				all[i].Tested = at
			}
		}
		return all
	})
}
