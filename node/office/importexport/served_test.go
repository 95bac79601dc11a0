package importexport_test

import (
	"fmt"
	"strings"
	"testing"

	"serasi/node/cases/caseload/registerimport"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/office/importexport"
)

func questionsAbout(u importexport.Upload, about string) (list []importexport.ImportQuestion) {
	for _, q := range u.Questions {
		if q.About == about {
			list = append(list, q)
		}
	}
	return list
}

func worldWithWorker(t *testing.T) *world {
	t.Helper()
	w := newWorld(t)
	w.run()
	sri := domain.User{ID: worker.User, Name: "Sri Rekaan", Roles: worker.Roles, Unit: "anak"}
	w.put(table.Users, domain.NodeOwner, string(sri.ID), sri)
	return w
}

func (w *world) dues(id domain.CaseID) []care.Due {
	w.Helper()
	file, err := w.cases.Care().File(w.Context(), chief, id, care.PartTasks)
	w.must(err)
	return file.Dues
}

func TestTheFileProposesWhetherPeopleAreServed(t *testing.T) {
	for file, want := range map[string]string{
		"Nama;L/P;Tgl Masuk\nSastro;L;13-02-2024":                      "5",
		"Nama;L/P;Wisma\nSastro;L;Melati":                              "5",
		"Nama;L/P;Status\nSastro;L;Aktif\nKarto;L;Meninggal":           "5; - !",
		"Nama;Tgl Masuk;Tahap\nSastro;13-02-2024;\nKarto;13-02-2024;2": "5; 2",
		"Nama;L/P;Tgl Masuk\nSastro;L;20-11-2026":                      "-",
		"Nama;L/P\nSastro;L":                                           "-",
		"Timestamp;Nama;L/P\n13-02-2026;Sastro;L":                      "-",
		"DAFTAR CALON PM\nNama;L/P;Tgl Masuk\nSastro;L;13-02-2026":     "-",
	} {
		u, rows, err := importexport.TryTable(importexport.OfPeople, "daftar", []byte(file), readDay)
		if got := summary(u, rows, "stage"); err != nil || got != want || u.OpenQuestions() != 0 {
			t.Errorf("%q: stages %q, want %q; %v", file, got, want, err)
		}
	}
}

func TestTheForecastFollowsTheAnswer(t *testing.T) {
	w := worldWithWorker(t)
	const file = "Nama;L/P;Tgl Masuk;Tgl Keluar\nSastro;L;13-02-2024;\nKarto;L;;\nDarmo;L;13-02-2024;14-11-2026\nParto;L;13-02-2024;14-11-2025"
	u := w.upload(file)
	if want := (importexport.ImportForecast{Counted: 3, Served: 2, Former: 2, Undated: 1, Unassigned: 2, NoOrigin: 3}); u.Forecast != want {
		t.Errorf("as proposed: %+v", u.Forecast)
	}
	u = w.answer(w.answer(u, "served", "no"))
	if u.Forecast.Counted != 1 || u.Forecast.Applicants != 2 || w.upload(file).Forecast.Served != 2 {
		t.Errorf("a no holds for this import, and not for the next: %+v", u.Forecast)
	}
	done := w.start(u, importexport.RunChoice{})
	dues := w.dues(w.rows(done, "")[0].Case)
	if done.Forecast != u.Forecast || len(dues) != 1 || dues[0].Kind != care.DueStage || dues[0].Late != 0 {
		t.Errorf("imported %+v, due %+v", done.Forecast, dues)
	}
}

func TestEachUnclearValueIsAskedOnce(t *testing.T) {
	w := worldWithWorker(t)
	const file = "Nama;Peksos;Desa;Kabupaten\nSastro;SRI REKAAN;Satu;Cilacap\nKarto;Bu Sri;Dua;Magelang\nDarmo;bu sri;Dua;MAGELANG\n" +
		"Parto;;Tiga;Antah"
	u := w.upload(file)
	w.reads(u, "lead village region", "Sri Rekaan Satu 33.01; - Dua -; - Dua -; - Tiga -")
	workers, regions := questionsAbout(u, importexport.AskWorker), questionsAbout(u, importexport.AskRegion)
	if len(workers) != 1 || len(regions) != 2 || workers[0].Count != 2 || fmt.Sprint(workers[0].Examples) != "[Bu Sri]" {
		t.Fatalf("asked %+v", u.Questions)
	}
	for _, q := range []importexport.ImportQuestion{workers[0], regions[0]} {
		m := importexport.Mapping{Targets: u.Targets, Defaults: u.Defaults, Answers: []importexport.ImportAnswer{{Key: q.Key, Answer: "Magelang"}}}
		if _, err := w.desk.Map(t.Context(), chief, u.ID, u.Version, m); !isKind(err, domain.Invalid) {
			t.Errorf("an unclear answer about a %s: %v", q.About, err)
		}
	}
	u = w.answer(u, workers[0].Key, string(worker.User), regions[0].Key, "33.08", regions[1].Key, "Klaten")
	const answered = "Sri Rekaan 33.01; Sri Rekaan 33.08; Sri Rekaan 33.08; - 33.10"
	w.reads(u, "lead region", answered)
	w.reads(w.upload(file), "lead region", answered)
	if kept := w.stored(table.Imports) + w.stored(table.Settings); strings.Contains(kept, "Antah") {
		t.Error("a cell is kept outside the key of its upload")
	}
	b := w.file(w.rows(w.start(u, importexport.RunChoice{}), "")[1].Case)
	if b.Person.Village() != "Dua" || b.Person.Value(domain.DetailRegion) != "33.08" {
		t.Errorf("imported as %+v", b.Person)
	}
	w.reads(w.upload("Nama;Pendamping\nWarto;Sri Rekaan"), "lead", "Sri Rekaan")
	if u := w.upload("Nama;Pendamping\nWarto;Kakak"); u.Targets[1] != "note" {
		t.Errorf("a relative is taken for %s", u.Targets[1])
	}
}

func TestTheBacklogIsLevelAndBeginsWithPeopleAtRisk(t *testing.T) {
	w := worldWithWorker(t)
	var file strings.Builder
	file.WriteString("Nama;Tgl Masuk;Risiko\n")
	for i := range 60 {
		fmt.Fprintf(&file, "Orang %d;13-02-2024;\n", i)
	}
	rows := w.rows(w.start(w.upload(file.String()+"Sastro;13-02-2024;bunuh diri"), importexport.RunChoice{}), "")
	today, atRisk, perWeek := domain.DayOf(w.now), w.dues(rows[60].Case)[0].Due, map[int]int{}
	for _, r := range rows[:60] {
		dues := w.dues(r.Case)
		if len(dues) != 1 || dues[0].Kind != care.DueConsent || dues[0].Due < atRisk || atRisk <= today {
			t.Fatalf("due %+v; the person at risk on %s", dues, atRisk)
		}
		perWeek[today.Until(dues[0].Due)/7]++
	}
	if len(perWeek) < 20 {
		t.Errorf("files in each week: %v", perWeek)
	}
	if n := w.count(table.Consents) + w.count(table.FormSheets) + w.count(table.Plans); n != 0 {
		t.Errorf("%d consents, assessments or plans were invented", n)
	}
}

// importAsBefore stores a register as earlier releases did.
func (w *world) importAsBefore(file string) (ids []domain.CaseID) {
	w.Helper()
	u := w.upload(file)
	u.Targets[3] = "note"
	for _, r := range w.rows(w.start(w.answer(u, "served", "no"), importexport.RunChoice{}), "") {
		var steps []domain.HistoryEntry
		w.must(w.db.View(func(tx domain.Tx) (err error) {
			steps, err = domain.StepsTable.Rows(tx, r.Case)
			return err
		}))
		w.put(table.Steps, r.Case, steps[0].ID, steps[0])
		ids = append(ids, r.Case)
	}
	return ids
}

func TestEarlierImportsArePutRightInOneStep(t *testing.T) {
	w, ctx := worldWithWorker(t), t.Context()
	const headings, rest = "Nama;Tgl Masuk;Alamat;Pekerja sosial;PPKS\n", ";13-02-2024;Satu, Cilacap;Sri Rekaan;"
	ids := w.importAsBefore(headings + "Sastro" + rest + "\nKarto" + rest + "\nDarmo" + rest + "\nParto" + rest + "Korban NAPZA")
	w.now = w.now.AddDate(0, 0, 1)
	applicant := w.importAsBefore(headings + "Warto" + rest)[0]
	w.done(w.cases.MoveStage(ctx, chief, ids[1], w.file(ids[1]).Case.Version, domain.Agreement, "sudah lama di sini", ""))
	w.done(w.cases.Close(ctx, chief, ids[2], w.file(ids[2]).Case.Version, "meninggal dunia", ""))

	list, err := w.cases.RegisterImport().EarlierImports(ctx, head)
	if err != nil || len(list) != 2 || list[0].Uncounted != 3 {
		t.Fatalf("without the grant: %+v, %v", list, err)
	}
	if _, err := w.cases.RegisterImport().RepairEarlierImports(ctx, worker, nil); !isKind(err, domain.Forbidden) {
		t.Errorf("a worker: %v", err)
	}
	granted := head
	granted.Grants = domain.ConfidentialityGroups
	for _, want := range []registerimport.ImportRepair{{People: 4, Assigned: 3, Origins: 4}, {}} {
		if done, err := w.cases.RegisterImport().RepairEarlierImports(ctx, granted, []domain.Day{list[0].Day}); err != nil || done != want {
			t.Fatalf("repaired %+v, want %+v; %v", done, want, err)
		}
	}
	for i, id := range ids[:3] {
		b := w.file(id)
		opening, _ := domain.First(b.Steps, func(s domain.HistoryEntry) bool { return s.What == domain.WasOpened })
		if opening.Stage != domain.Implementation || opening.At.Year() != 2024 || (b.Case.State == domain.Closed) != (i == 2) {
			t.Errorf("case %d is %s, and opened with %+v", i, b.Case.State, opening)
		}
		if dues := w.dues(id); i < 2 && (len(dues) != 1 || !dues[0].Backlog || dues[0].Late != 0 || dues[0].For != worker.User) {
			t.Errorf("due in case %d: %+v", i, dues)
		}
	}
	if stage := w.file(applicant).Case.Stage; stage != domain.Access {
		t.Errorf("the other day's import is at stage %d", stage)
	}
}
