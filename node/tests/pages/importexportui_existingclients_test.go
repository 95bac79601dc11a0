package pages_test

import (
	"net/http"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/tests/webtest"
)

func TestOneButtonCorrectsAnEarlierImport(t *testing.T) {
	head := webtest.Supervisor
	head.Roles, head.StepUp = []domain.Role{domain.Head}, true
	w := webtest.NewStrict(t, webtest.Ani)
	c := w.OpenCase(domain.NotUrgent, webtest.Named("Sastro"))
	step := domain.HistoryEntry{
		ID: w.NewID(), Case: c.ID, At: c.Opened, Balai: "SRK", What: domain.WasOpened, Stage: domain.Access,
		Words: "imported from the records kept before",
	}
	w.Put(table.Steps, string(c.ID), step.ID, step)
	w.Become(head)
	if a := w.Post("/impor/lama"); a.StatusCode != http.StatusUnprocessableEntity || !a.Has("Belum dihitung: 1") {
		t.Fatalf("without a day: %d", a.StatusCode)
	}
	w.Post("/impor/lama", "days", string(domain.DayOf(c.Opened.In(webtest.WIB))))
	if !w.Get("/impor/lama").Has("Tidak ada impor yang perlu diperbaiki") || !w.Get("/kasus/"+string(c.ID)).Has("Tahap 5 dari 7") {
		t.Error("the import was not corrected")
	}
}
