package frontdesk_test

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io/fs"
	"testing"

	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/web/internal/webtest"
)

func TestTheExportHasNoLimitOfCases(t *testing.T) {
	const more = 10_001
	w := newVillagers(t)
	w.OK(w.Store.Update(t.Context(), func(tx casework.Tx) error {
		for i := range more {
			c := w.cases[2]
			c.ID, c.Person, c.Number = casework.CaseID(w.NewID()), casework.PersonID(w.NewID()), fmt.Sprintf("SRK-2025-%05d", i)
			person := casework.Person{ID: c.Person, Cases: []casework.CaseID{c.ID}, Claims: []casework.Claim{webtest.Named("Warga")}}
			if err := tx.Put(table.Persons, string(c.ID), string(c.Person), person); err != nil {
				return err
			}
			if err := tx.Put(table.Cases, string(c.ID), string(c.ID), c); err != nil {
				return err
			}
		}
		return nil
	}))
	head := webtest.Head
	head.StepUp = true
	file, err := w.Lists.Export(t.Context(), head, w.query(""), nil, casework.Indonesian)
	w.OK(err)
	book, err := zip.NewReader(bytes.NewReader(file.Content), int64(len(file.Content)))
	w.OK(err)
	people, err := fs.ReadFile(book, "xl/worksheets/sheet1.xml")
	w.OK(err)
	if n := bytes.Count(people, []byte("SRK-2025-")); n != more {
		t.Errorf("the workbook has %d of %d cases", n, more)
	}
}
