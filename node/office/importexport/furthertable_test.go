package importexport_test

import (
	"strings"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/office/importexport"
)

// loan is the record of a feature that package importexport has never heard of.
type loan struct{ Book string }

func (l loan) InWords() string          { return "meminjam buku " + l.Book }
func (loan) Check() []domain.FieldError { return nil }

// It borrows the name of a table that no test here uses, because only package table declares any.
func init() {
	table.Inquiries.Table().Stays = ""
	care.AddTestKind[loan](care.Kind{Table: table.Inquiries, Title: "Pinjaman"})
}

func TestADeclaredTableIsInBothArchives(t *testing.T) {
	w := newWorld(t)
	c, _, _, err := w.cases.Open(t.Context(), worker, domain.Intake{Urgency: domain.NotUrgent, Basis: domain.ByPublicTask, Unit: "anak"})
	w.must(err)
	w.must(w.db.Update(t.Context(), func(tx domain.Tx) error {
		loans := stored.As[care.Record[loan]](table.Inquiries)
		_, err := caseload.SaveRecord(w.cases, tx, worker.User, loans, care.Record[loan]{Case: c.ID, Data: loan{"Atlas"}})
		return err
	}))
	for _, kind := range []string{importexport.WholeCase, importexport.SubjectCopy} {
		files := w.archive(head, c.ID, kind)
		page := files["index.html"]
		if !strings.Contains(page, "<h2>Pinjaman</h2>") || !strings.Contains(page, "meminjam buku Atlas") || !strings.Contains(files["kasus.json"], "Atlas") {
			t.Errorf("%s lacks the record: %s", kind, page)
		}
	}
}
