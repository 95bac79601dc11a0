package importexport_test

import (
	"bytes"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/office/importexport"
	"serasi/node/platform/feature"
)

// An import commits its batch also when a row is refused, so a refusal must come before the row's first write.
func TestAnImportAtAMergedBalaiLeavesNothingOfThePerson(t *testing.T) {
	source := newWorld(t)
	archive, err := source.desk.Archive(t.Context(), head, source.ordinaryCase().ID, importexport.WholeCase)
	source.must(err)
	var packed bytes.Buffer
	source.must(archive.Write(&packed))

	for name, file := range map[string]string{"a register": sheet, "an archive": packed.String()} {
		t.Run(name, func(t *testing.T) {
			w := newWorld(t)
			w.ids, w.now = 1000, source.now.AddDate(0, 0, 1)
			w.run()
			checked := w.upload(file)
			w.must(w.db.Update(t.Context(), func(tx domain.Tx) error { return feature.CloseIntake(tx, "Sentra Penerus") }))

			u := w.start(checked, importexport.RunChoice{})
			if u.Opened != 0 || u.Bad <= checked.Bad {
				t.Errorf("the import opened %d cases and refused %d rows, of which %d before it began", u.Opened, u.Bad, checked.Bad)
			}
			for _, in := range []table.Name{table.Cases, table.Persons, table.Steps, table.ImportedArchives} {
				if n := w.count(in); n != 0 {
					t.Errorf("%d rows are left in %s", n, in)
				}
			}
		})
	}
}
