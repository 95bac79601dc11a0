package importexport_test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/office/importexport"
	spreadsheet "serasi/node/office/importexport/sheet"
	"serasi/node/tests/nodetest/wait"
)

const sheet = `Nama;NIK;L/P;Tgl lahir;Tanggal masuk;Tahap;Keterangan
Siti Satu;3372045708900001;P;17-08-1990;01-03-2026;5;kamar 3
Budi Dua;;L;1985;02-03-2026;;-
#N/A;;x;17-08-1990;03-03-2026;;
Ani Tiga;3,37204E+15;P;17-08-90;04-03-2026;terapi penghidupan;
Siti Satu;3372045708900001;P;17-08-1990;01-03-2026;5;
`

func TestImport(t *testing.T) {
	w := newWorld(t)
	w.run()
	u := w.upload(sheet)
	if u.State != importexport.ImportChecked || u.Rows != 5 || u.Good != 3 || u.Bad != 1 || u.Doubles != 1 || u.Done != 5 {
		t.Fatalf("the dry run: %+v", u)
	}
	if w.count(table.Cases) != 0 {
		t.Fatal("the dry run opened a case")
	}
	bad := w.rows(u, importexport.RowBad)
	if len(bad) != 1 || bad[0].No != 4 || spreadsheet.CellName(bad[0].Faults[0].Column, bad[0].No) != "A4" {
		t.Errorf("bad rows %+v", bad)
	}
	if d := w.rows(u, importexport.RowDouble); len(d) != 1 || d[0].No != 6 || d[0].Same != 2 {
		t.Errorf("doubles %+v", d)
	}
	u, err := w.desk.Start(t.Context(), chief, u.ID, u.Version, importexport.RunChoice{})
	w.must(err)
	u = w.wait(u)
	if u.State != importexport.ImportDone || u.Opened != 3 || w.count(table.Cases) != 3 {
		t.Fatalf("opened: %+v", u)
	}
	rows := w.rows(u, importexport.RowOpened)
	over, err := w.cases.Get(t.Context(), head, rows[0].Case)
	w.must(err)
	if c := over.Case; c.Stage != domain.Implementation || c.Opened.Format(time.DateOnly) != "2026-02-28" && c.Opened.In(w.now.Location()).Format(time.DateOnly) != "2026-03-01" ||
		c.Register == "" || over.Person.Value(domain.DetailNIK) != "3372045708900001" || over.Notes != 1 {
		t.Errorf("the first case: %+v %+v", c, over.Person)
	}
	if len(rows[0].Cells) != 0 {
		t.Error("what was typed is kept twice")
	}
}

func TestUndoLeavesWhatWasTouched(t *testing.T) {
	w := newWorld(t)
	w.run()
	u := w.upload(sheet)
	u, err := w.desk.Start(t.Context(), chief, u.ID, u.Version, importexport.RunChoice{Doubles: true})
	w.must(err)
	u = w.wait(u)
	if u.Opened != 3 { // the repeated row is known
		t.Fatalf("with doubles: %+v", u)
	}
	rows := w.rows(u, importexport.RowOpened)
	_, err = w.cases.AddNote(t.Context(), chief, rows[1].Case, domain.Note{Kind: "visit", Text: "Bertemu."})
	w.must(err)
	u, err = w.desk.Undo(t.Context(), chief, u.ID, u.Version)
	w.must(err)
	u = w.wait(u)
	if u.State != importexport.ImportUndone || u.Undone != 2 || u.Kept != 1 || w.count(table.Cases) != 1 || w.count(table.Persons) != 1 {
		t.Fatalf("undone: %+v", u)
	}
	kept := w.rows(u, importexport.RowKept)
	if len(kept) != 1 || kept[0].Case != rows[1].Case || kept[0].Why == "" {
		t.Errorf("kept %+v", kept)
	}
	if _, err := w.cases.Get(t.Context(), head, rows[0].Case); !isKind(err, domain.NotFound) {
		t.Errorf("a case that was taken back: %v", err)
	}
	if w.index.Doubles(domain.Person{Claims: []domain.IdentityDetail{{Kind: domain.DetailName, Value: "Ani Tiga"}}}, 1) != nil {
		t.Error("a case that was taken back is still found")
	}
	cancelled := 0
	w.must(w.db.View(func(tx domain.Tx) error {
		return tx.Each(table.Numbers, domain.NodeOwner, "", func(_ string, decode func(any) error) (bool, error) {
			var row struct{ Cancelled string }
			err := decode(&row)
			if row.Cancelled != "" {
				cancelled++
			}
			return true, err
		})
	}))
	if cancelled != 2 || w.count(table.Numbers) != 3 {
		t.Errorf("%d of %d register numbers are cancelled", cancelled, w.count(table.Numbers))
	}
	if states, err := w.cases.States(); err != nil || states[domain.Open] != 1 {
		t.Errorf("states %v, %v", states, err)
	}
}

// TestTheWorkGoesOn stops the desk again and again in the middle, as a power cut
// does between two transactions, and counts what came of it.
func TestTheWorkGoesOn(t *testing.T) {
	w := newWorld(t)
	var file strings.Builder
	file.WriteString("Nama;Tgl lahir\n")
	const n = 500
	for i := range n {
		fmt.Fprintf(&file, "Orang Rekaan %d;%02d-03-19%02d\n", i, i%28+1, i%90+10)
	}
	u, err := w.desk.Upload(t.Context(), chief, "", "besar.csv", strings.NewReader(file.String()))
	w.must(err)
	u, err = w.desk.Map(t.Context(), chief, u.ID, u.Version, importexport.Mapping{Targets: u.Targets, Defaults: u.Defaults})
	w.must(err)
	stops := 0
	u = w.interrupted(u, &stops)
	if u.Good != n {
		t.Fatalf("checked %+v", u)
	}
	u, err = w.desk.Start(t.Context(), chief, u.ID, u.Version, importexport.RunChoice{})
	w.must(err)
	u = w.interrupted(u, &stops)
	if u.Opened != n || w.count(table.Cases) != n || len(w.rows(u, importexport.RowOpened)) != n {
		t.Errorf("%d stops: %d cases of %+v", stops, w.count(table.Cases), u)
	}
	u, err = w.desk.Undo(t.Context(), chief, u.ID, u.Version)
	w.must(err)
	if u = w.interrupted(u, &stops); u.Undone != n || w.count(table.Cases) != 0 {
		t.Errorf("%d stops: %d cases are left of %+v", stops, w.count(table.Cases), u)
	}
	if stops < 12 {
		t.Errorf("control: the work was stopped %d times only", stops)
	}
}

// cutStore ends the work after so many commits.
type cutStore struct {
	domain.Store
	left *atomic.Int32
	cut  func()
}

func (s cutStore) Update(ctx context.Context, f func(domain.Tx) error) error {
	err := s.Store.Update(ctx, f)
	if s.left.Add(-1) == 0 {
		s.cut()
	}
	return err
}

// interrupted runs a new desk for every two commits of the work, until it is done.
func (w *world) interrupted(u importexport.Upload, stops *int) importexport.Upload {
	w.Helper()
	for ; u.Working(); *stops++ {
		ctx, stop := context.WithCancel(context.Background())
		conf, left := w.conf, new(atomic.Int32)
		if u.State != importexport.ImportChecking || *stops == 0 { // a dry run begins anew after a stop, so the second must come to its end
			left.Store(2)
		}
		conf.Store = cutStore{conf.Store, left, stop}
		desk, err := importexport.New(conf)
		w.must(err)
		var all sync.WaitGroup
		all.Go(func() { desk.Run(ctx) })
		look := func() bool {
			u, err = w.desk.Get(w.Context(), chief, u.ID, importexport.GetOptions{})
			w.must(err)
			return !u.Working() || ctx.Err() != nil
		}
		wait.For(w, "the work to be cut or done", look)
		stop()
		all.Wait()
		look()
	}
	return u
}

func TestRoundedColumn(t *testing.T) {
	w := newWorld(t)
	w.run()
	var file strings.Builder
	file.WriteString("Nama;NIK\n")
	for i := range 6 {
		fmt.Fprintf(&file, "Orang %d;337204570890%03d0\n", i, i+1)
	}
	u := w.upload(file.String())
	if !u.Rounded {
		t.Fatalf("not noticed: %+v", u)
	}
	if r := w.rows(u, importexport.RowGood); len(r) != 6 || len(r[0].Doubts) == 0 {
		t.Errorf("rows %+v", r)
	}
}

func TestWhoMayImport(t *testing.T) {
	w := newWorld(t)
	for name, by := range map[string]domain.Actor{"worker": worker, "admin it": admin} {
		if _, err := w.desk.Upload(t.Context(), by, "", "a.csv", strings.NewReader(sheet)); !isKind(err, domain.Forbidden) {
			t.Errorf("%s uploads: %v", name, err)
		}
	}
	w.run()
	u := w.upload(sheet)
	unproven := chief
	unproven.StepUp = false
	if _, err := w.desk.Start(t.Context(), unproven, u.ID, u.Version, importexport.RunChoice{}); !isKind(err, domain.Forbidden) {
		t.Errorf("without step-up: %v", err)
	}
	if _, err := w.desk.Start(t.Context(), chief, u.ID, u.Version+1, importexport.RunChoice{}); !isKind(err, domain.Conflict) {
		t.Errorf("another version: %v", err)
	}
	if _, err := w.desk.Undo(t.Context(), chief, u.ID, u.Version); !isKind(err, domain.Conflict) {
		t.Errorf("undo of what was not run: %v", err)
	}
	if _, err := w.desk.Map(t.Context(), chief, u.ID, u.Version, importexport.Mapping{Targets: []importexport.Target{"name"}}); !isKind(err, domain.Invalid) {
		t.Errorf("a mapping that does not fit: %v", err)
	}
	w.must(w.desk.Discard(t.Context(), chief, u.ID, u.Version))
	if _, err := w.desk.Get(t.Context(), chief, u.ID, importexport.GetOptions{}); !isKind(err, domain.NotFound) ||
		w.count(table.ImportRows) != 0 {
		t.Errorf("after it was thrown away: %v, %d rows", err, w.count(table.ImportRows))
	}
}

func TestPossibleDoublesHere(t *testing.T) {
	w := newWorld(t)
	w.run()
	_, _, _, err := w.cases.Open(t.Context(), worker, domain.Intake{
		Urgency: domain.NotUrgent, Basis: domain.ByPublicTask,
		Claims: []domain.IdentityDetail{{Kind: domain.DetailName, Value: "Budi Dua", Standing: domain.Stated}},
	})
	w.must(err)
	u := w.upload(sheet)
	if d := w.rows(u, importexport.RowDouble); len(d) != 2 || d[0].No != 3 || len(d[0].Twins) != 1 {
		t.Errorf("doubles %+v", d)
	}
}

// One cell cannot tell which comes first, the day or the month: the column can.
func TestDaysWithTheMonthFirst(t *testing.T) {
	w := newWorld(t)
	w.run()
	const rows = "Siti Satu;03/04/1990\nBudi Dua;12/31/1985\nAni Tiga;07/25/1992\nTono Empat;10/11/1988\n"
	for name, tt := range map[string]struct {
		file      string
		good, bad int
		first     string // how the first row is read
		doubts    int    // in the first row
	}{
		"month first": {"Nama;Tgl Lahir\n" + rows, 4, 0, "1990-03-04", 0},
		"both":        {"Nama;Tgl Lahir\n" + rows + "Tini Lima;31/12/1985\n", 5, 0, "1990-04-03", 1},
		"day first":   {"Nama;Tgl Lahir\nSiti Satu;03/04/1990\nTini Lima;31/12/1985\n", 2, 0, "1990-04-03", 0},
	} {
		u := w.upload(tt.file)
		if u.Good != tt.good || u.Bad != tt.bad || len(u.American) == 1 != (name == "month first") || len(u.Mixed) == 1 != (name == "both") {
			t.Errorf("%s: %+v", name, u)
		}
		l, _, doubts := importexport.ReadPerson(u, w.now, "Siti Satu", "03/04/1990")
		if got := (domain.Person{Claims: l.Intake.Claims}).Value(domain.DetailBorn); got != tt.first || len(doubts) != tt.doubts {
			t.Errorf("%s: the first is born on %s, with doubts %v", name, got, doubts)
		}
	}
}

// Lists end in rows that add up the others.
func TestSumsAreNobody(t *testing.T) {
	w := newWorld(t)
	w.run()
	u := w.upload("No;Nama;Umur\n1;Siti Satu;40\n2;Jumlah Santoso;55\n;Jumlah;2\n;TOTAL;95\nJumlah PM;;95\n;Rata-rata umur;47,5\n")
	if bad := w.rows(u, importexport.RowAside); u.Good != 2 || len(bad) != 4 || bad[0].Aside != importexport.AsideTotal {
		t.Errorf("%+v, bad rows %+v", u, bad)
	}
}
