package bench

import (
	"context"

	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/folder"
)

// FillOldNotes gives each of some cases of a stopped node a note for each of so many days. It writes the rows itself,
// in one transaction for each case.
func (Bench) FillOldNotes(ctx context.Context, cfg folder.Config, cases []string, days int) error {
	_, err := folder.Use(cfg, func(f *folder.Folder) (struct{}, error) {
		return struct{}{}, inParallel(len(cases), func(i int) error {
			return f.DB.Update(ctx, func(tx casework.Tx) error { return putOldNotes(tx, f, cases[i], days) })
		})
	})
	return err
}

func putOldNotes(tx casework.Tx, f *folder.Folder, id string, days int) error {
	for day := range days {
		at := f.Clock().AddDate(0, 0, -day-1)
		note := casework.Note{
			ID: casework.NoteID(folder.NewID()), Case: casework.CaseID(id), At: at, Written: at, Balai: f.ID.Balai(),
			Kind: "progress", Text: paragraph, Version: 1,
		}
		if err := tx.Put(table.Notes, id, string(note.ID), note); err != nil {
			return err
		}
	}
	return nil
}
