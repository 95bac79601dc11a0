package importexport_test

import (
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

// The names are no longer known when those who erased confirm a trace that a repair has brought back.
func TestTraceConfirmedAfterRepairTakesTheNameOffAnUpload(t *testing.T) {
	w := newWorld(t)
	siti := w.rows(w.importNow("", "Nama\nSiti Aminah\n"), "")[0].Case
	w.dryRun(w.desk.Upload(t.Context(), chief, "", "bu Siti.csv", strings.NewReader("Nama;L/P\nParto;L\nSiti Aminah;P\n")))
	hooks := feature.TableHooksOf(w.desk)
	search := feature.LaterSearch{Cases: []domain.CaseID{siti}, Day: domain.DayOf(w.now).Plus(1)}
	var hashes feature.IdentityHashes
	w.must(w.db.View(func(tx domain.Tx) (err error) {
		hashes, err = hooks.Prepare(tx, &search)
		return err
	}))
	left := func() string { return strings.ToLower(w.stored(table.Imports) + w.stored(table.ImportRows)) }

	_, traces, err := hooks.EraseLater(t.Context(), w.db, search, hashes)
	w.must(err)
	if len(traces) != 1 || !strings.Contains(left(), "siti aminah") {
		t.Fatalf("want her row as the one trace that waits, got %d and %s", len(traces), left())
	}
	_, _, err = hooks.EraseLater(t.Context(), w.db, feature.LaterSearch{Approved: traces}, feature.IdentityHashes{})
	w.must(err)
	if strings.Contains(left(), "siti") || !strings.Contains(left(), "parto") {
		t.Errorf("left %s", left())
	}
}
