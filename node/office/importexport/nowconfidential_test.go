package importexport_test

import (
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/office/importexport"
)

const (
	darsihHeadings = "Nama,Tgl lahir,L/P,Tgl masuk\n"
	darsihRow      = "Darsih Handayani,29-11-1975,P,20-01-2026\n"
	darsihMarked   = "Darsih Handayani,29-11-1975,P,31-02-2026\n"
	kartoMarked    = "Karto Dimejo,22-03-1948,L,31-02-2026\n"
)

// everythingShown returns all that by gets of an import: its questions, its rows and the download.
func (w *world) everythingShown(by domain.Actor, u importexport.Upload) string {
	w.Helper()
	whole, err := w.desk.Get(w.Context(), by, u.ID, importexport.GetOptions{People: true})
	w.must(err)
	rows, err := w.desk.Rows(w.Context(), by, u.ID, "", "", 100)
	w.must(err)
	file, err := w.desk.Corrections(w.Context(), by, u.ID, domain.Indonesian)
	w.must(err)
	return w.jsonOf(whole) + w.jsonOf(rows) + string(file.Content)
}

// makeConfidential returns the case as it is afterwards. The clock moves, as it does between two acts of staff.
func (w *world) makeConfidential(granted domain.Actor, id domain.CaseID) domain.Case {
	w.Helper()
	w.now = w.now.Add(time.Minute)
	led := w.file(id).Case
	led.Lead = worker.User // a case without a lead stays open to whoever imported it
	w.put(table.Cases, id, string(id), led)
	c, err := w.cases.Edit(w.Context(), granted, id, led.Version,
		domain.Patch{Confidentiality: &[]domain.ConfidentialityGroup{domain.SecretHIV}})
	w.must(err)
	w.now = w.now.Add(time.Minute)
	return c
}

func TestEarlierImportsHideWhoHasBecomeConfidential(t *testing.T) {
	w, granted := newPilot(t)
	uploader, colleague := importer{w, chief}, actor("e", domain.Head)
	run := func(u importexport.Upload) importexport.Upload {
		return uploader.after(w.desk.Start(t.Context(), chief, u.ID, u.Version, importexport.RunChoice{OnlyReady: true}))
	}
	check := func(rows string) importexport.Upload { return uploader.check(darsihHeadings + rows + kartoMarked) }
	unchecked, err := w.desk.Upload(t.Context(), chief, "", "daftar.csv", strings.NewReader(darsihHeadings+darsihRow+kartoMarked))
	w.must(err)
	imports := map[string]importexport.Upload{"never checked": unchecked}
	imports["held back before she had a case"] = run(check(darsihMarked))
	imports["previewed before she had a case"] = check(darsihRow)
	imports["opened her case, and has her twice"] = run(check(darsihRow + darsihRow))
	imports["repeated"] = run(check(darsihRow))
	imports["previewed again"] = check(darsihRow)
	imports["asks who she is"] = check("Darsih Handayani,,P\nDarsi Handayani,29-11-1976,P\n")
	imports["of plans"] = w.dryRun(w.desk.Upload(t.Context(), chief, importexport.OfPlans, "rencana.csv", strings.NewReader(
		"Nama;Masalah;Tujuan;Komponen;Kegiatan;Basis;Mulai;Sampai\nDarsih Handayani;a;b;c;d;e;f;g\nKarto Dimejo;a;b;c;d;e;f;g\n")))
	for name, u := range imports {
		if !strings.Contains(w.everythingShown(chief, u), "Darsih") {
			t.Fatalf("%s: the uploader does not see an ordinary person", name)
		}
	}

	c := w.makeConfidential(granted, w.rows(imports["opened her case, and has her twice"], importexport.RowOpened)[0].Case)
	for name, u := range imports {
		for who, by := range map[string]domain.Actor{"the uploader": chief, "a colleague": colleague} {
			shown := w.everythingShown(by, u)
			w.lacks(name+", for "+who, shown, "Darsi", string(c.ID), c.Number)
			if !strings.Contains(shown, "Karto") {
				t.Errorf("%s: %s no longer sees the other row", name, who)
			}
		}
		if !strings.Contains(w.everythingShown(granted, u), "Darsih") {
			t.Errorf("%s: the row is hidden despite the grant", name)
		}
	}

	// The run forgets which case a previewed row was matched with.
	u := run(imports["previewed again"])
	w.lacks("run afterwards", w.everythingShown(chief, u), "Darsi", string(c.ID), c.Number)
}

func TestHiddenRowsDoNotTellWhoHasAConfidentialCase(t *testing.T) {
	w, granted := newPilot(t)
	uploader := importer{w, chief}
	w.makeConfidential(granted, w.rows(w.importNow("", darsihHeadings+darsihRow), "")[0].Case)
	u := uploader.check(darsihHeadings + darsihRow + darsihMarked + "Siti,,P\n")
	before := w.everythingShown(chief, u)
	if strings.Count(before, `"name":"Darsih Handayani"`) != 2 {
		t.Errorf("a case that was confidential before the upload hides a row: %s", before)
	}
	w.now = w.now.Add(time.Minute)
	w.secretSiti()
	w.equal("after a confidential case was opened", w.everythingShown(chief, u), before)
}
