package bench

import (
	"context"

	"serasi/node/domain"
	"serasi/node/server/datadir"
)

// FillOldNotes gives each of some cases of a stopped node a note for each of so many days. It writes the rows itself,
// in one transaction for each case.
func (Bench) FillOldNotes(ctx context.Context, cfg datadir.Config, cases []string, days int) error {
	_, err := datadir.Use(cfg, func(f *datadir.Folder) (struct{}, error) {
		return struct{}{}, inParallel(len(cases), func(i int) error {
			return f.DB.Update(ctx, func(tx domain.Tx) error { return putOldNotes(tx, f, cases[i], days) })
		})
	})
	return err
}

func putOldNotes(tx domain.Tx, f *datadir.Folder, id string, days int) error {
	for day := range days {
		at := f.Clock().AddDate(0, 0, -day-1)
		note := domain.Note{
			ID: domain.NoteID(datadir.NewID()), Case: domain.CaseID(id), At: at, Written: at, Balai: f.ID.Balai(),
			Kind: "progress", Text: paragraph, Version: 1,
		}
		if err := domain.NotesTable.Put(tx, id, note.ID, note); err != nil {
			return err
		}
	}
	return nil
}
