package housekeeping_test

import (
	"archive/zip"
	"bytes"
	"fmt"
	"io/fs"
	"math/rand/v2"
	"path/filepath"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/office/caselist"
	"serasi/node/platform/vault"
)

// copyCase writes the cases from first to before last, each with a person of its own.
func (r *run) copyCase(c domain.Case, first, last int) {
	r.must(r.folder.DB.Update(r.Context(), func(tx domain.Tx) error {
		for i := first; i < last; i++ {
			c.ID, c.Person = domain.CaseID(fmt.Sprintf("c%031x", i)), domain.PersonID(fmt.Sprintf("d%031x", i))
			c.Number = fmt.Sprintf("SRK-2025-%05d", i)
			if err := tx.Put(table.Cases, string(c.ID), string(c.ID), c); err != nil {
				return err
			}
			person := domain.Person{ID: c.Person, Cases: []domain.CaseID{c.ID}, Claims: r.claims()}
			if err := tx.Put(table.Persons, string(c.ID), string(c.Person), person); err != nil {
				return err
			}
		}
		return nil
	}))
}

// This test is here because it needs the case list on a real store. The one in memory is too slow for so many rows.
func TestTheExportHasNoLimitOfCases(t *testing.T) {
	const copies, inOneCommit = 10_500, 500
	h := &history{T: t, random: rand.New(rand.NewPCG(1, 1)), key: filepath.Join(t.TempDir(), "root")}
	h.must(vault.NewFile(h.key))
	r := h.start(t.TempDir())
	defer r.discard()
	h.must(r.putAccount(worker, false))
	h.must(r.putAccount(head, false))
	h.must(r.openCase(worker, ""))
	c, err := stored.In(r.folder.DB.View, func(tx domain.Tx) (domain.Case, error) { return domain.CaseOf(tx, h.cases[0]) })
	h.must(err)
	for first := 0; first < copies; first += inOneCommit {
		r.copyCase(c, first, first+inOneCommit)
	}

	all, err := caselist.Parse("")
	h.must(err)
	file, err := r.Lists.Export(t.Context(), head, all, nil, caselist.WithServicesAndAnswers, domain.Indonesian)
	h.must(err)
	book, err := zip.NewReader(bytes.NewReader(file.Content), int64(len(file.Content)))
	h.must(err)
	people, err := fs.ReadFile(book, "xl/worksheets/sheet1.xml")
	h.must(err)
	if n := bytes.Count(people, []byte("SRK-2025-")); n != copies {
		t.Errorf("the workbook has %d of %d cases", n, copies)
	}
}
