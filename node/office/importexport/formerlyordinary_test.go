package importexport_test

import (
	"strings"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/office/importexport"
	"serasi/node/office/importexport/rowmatch"
)

const (
	residentHeadings = "Nama;NIK;Tgl lahir;L/P;Alamat;Tgl masuk;Lama Tinggal;Alergi\n"
	darsihResident   = "Darsih Handayani;3372016911750001;29-11-1975;P;Dusun Krajan;20-01-2026;3 bulan;\n"
	kartoResident    = "Karto Dimejo;;22-03-1948;L;Jl. Nangka 2;21-01-2026;3 bulan;\n"
	newResident      = "Yosef Kolimon;;15-05-1960;L;Jl. Kenari 8;22-01-2026;1 bulan;\n"
)

// importAndHide has the supervisor import a register, and makes the person of its first row confidential.
func importAndHide(t *testing.T, rows string) (uploader importer, granted domain.Actor, hidden domain.Case) {
	w, granted := newPilot(t)
	uploader = importer{w, chief}
	return uploader, granted, w.makeConfidential(granted, uploader.rows(uploader.enter(residentHeadings + rows))[0].Case)
}

func (w *world) urgentDoubleTasks(id domain.CaseID) (n int) {
	w.must(w.db.View(func(tx domain.Tx) error {
		tasks, err := care.TasksTable.Rows(tx, id)
		for _, task := range tasks {
			if caseload.AsksAboutOrdinaryDouble(task.Data.What) {
				n++
			}
		}
		return err
	}))
	return n
}

func TestARepeatedRowOfAPersonWhoBecameConfidentialOpensNoCase(t *testing.T) {
	for name, row := range map[string]string{
		"with identifiers":  darsihResident,
		"with facts alone":  "Darsih Handayani;;;P;Dusun Krajan;20-01-2026;3 bulan;\n",
		"with a name alone": "Darsih Handayani;;;;;;;\n",
	} {
		t.Run(name, func(t *testing.T) {
			i, _, hidden := importAndHide(t, row+kartoResident)
			before := i.written()
			preview := i.check(residentHeadings + row + kartoResident + newResident)
			i.equal("ready, known, questions", []int{preview.Good, preview.Known, len(personQuestions(preview))}, "[1 2 0]")
			i.equal("her row in the preview", i.rows(preview)[0].Known, "not compared")
			i.lacks("the preview", i.everythingShown(chief, preview), string(hidden.ID), hidden.Number, `"hidden"`)

			done := i.after(i.desk.Start(t.Context(), chief, preview.ID, preview.Version, importexport.RunChoice{Doubles: true}))
			i.equal("cases and tasks", []int{i.count(table.Cases), i.count(table.Tasks)}, []int{before[0] + 1, before[2]})
			i.equal("her row after the run", i.rows(done)[0].Known, "not compared")
			i.lacks("the result", i.everythingShown(chief, done), string(hidden.ID), hidden.Number)
			i.lacks("a colleague's view", i.everythingShown(actor("e", domain.Head), done), "Darsih", string(hidden.ID))

			i.undo(done)
			i.equal("ready after the undo", i.check(residentHeadings+row).Good, 0)
		})
	}
}

func TestARepeatedRowPassesItsNewsToTheConfidentialCaseOnce(t *testing.T) {
	i, _, hidden := importAndHide(t, darsihResident)
	i.now = i.now.AddDate(0, 1, 0)
	later := strings.Replace(darsihResident, "3 bulan;", "4 bulan;penisilin", 1)
	before := i.written()
	for range 2 {
		i.enter(residentHeadings + later + later)
		i.equal("cases, notes and tasks", i.written(), [3]int{1, before[1] + 1, before[2] + 1})
	}
	i.equal("her case has the allergy", strings.Contains(i.textOf(hidden.ID, table.Notes), "penisilin"), true)
}

func TestAnyOtherRowOfAConfidentialPersonReadsAsNew(t *testing.T) {
	for name, probe := range map[string]string{
		"her name":           "Darsih Handayani;;;;;;;\n",
		"her name and NIK":   "Darsih Handayani;3372016911750001;;;;;;\n",
		"her name and birth": "Darsih Handayani;;29-11-1975;P;;;;\n",
	} {
		t.Run(name, func(t *testing.T) {
			i, _, hidden := importAndHide(t, darsihResident)
			// A confidential row is remembered in the case that it finds. That must not make its ordinary twin known.
			i.enter(strings.Replace(residentHeadings, "\n", ";Jenis PPKS\n", 1) + strings.Replace(probe, "\n", ";Korban NAPZA\n", 1))
			preview := i.check(residentHeadings + probe)
			i.equal("ready and known", []int{preview.Good, preview.Known}, "[1 0]")
			i.run(preview)
			i.equal("urgent tasks to join the cases", i.urgentDoubleTasks(hidden.ID), 1)
		})
	}
}

func TestARowThatWasFirstImportedIntoAConfidentialCaseReadsAsNew(t *testing.T) {
	w, granted := newPilot(t)
	c := w.registerDarsih()
	w.makeConfidential(granted, c.ID)
	w.equal("known to the head", importer{w, granted}.enter(residentHeadings+darsihResident).Known, 1)
	w.equal("ready for the supervisor", importer{w, chief}.check(residentHeadings+darsihResident).Good, 1)
}

func TestARowThatWasMatchedWithAnOrdinaryCaseStaysKnown(t *testing.T) {
	w, granted := newPilot(t)
	c, i := w.registerDarsih(), importer{w, chief}
	i.enter(residentHeadings + darsihResident)
	w.makeConfidential(granted, c.ID)
	i.enter(residentHeadings + darsihResident)
	w.equal("cases", w.count(table.Cases), 1)
}

func (w *world) registerDarsih() domain.Case {
	c, _, _, err := w.cases.Open(w.Context(), worker, domain.Intake{
		Urgency: domain.NotUrgent, Basis: domain.ByPublicTask, Claims: []domain.IdentityDetail{
			{Kind: domain.DetailName, Value: "Darsih Handayani", Standing: domain.Stated},
			{Kind: domain.DetailNIK, Value: "3372016911750001", Standing: domain.Stated},
		},
	})
	w.must(err)
	w.now = w.now.Add(time.Minute)
	return c
}

func TestTheRowThatOpenedACaseInRelease11StaysKnown(t *testing.T) {
	i, _, hidden := importAndHide(t, darsihResident)
	remembered := map[string]rowmatch.Identity{}
	i.must(i.db.View(func(tx domain.Tx) error {
		return stored.As[rowmatch.Identity](table.RegisterRows).Each(tx, hidden.ID, "", func(id string, row rowmatch.Identity) error {
			remembered[id] = row
			return nil
		})
	}))
	i.equal("remembered rows", len(remembered), 1)
	for id, row := range remembered {
		row.WhileOrdinary = false
		i.put(table.RegisterRows, hidden.ID, id, row)
	}
	i.enter(residentHeadings + darsihResident)
	i.equal("cases", i.count(table.Cases), 1)
}

func TestAPlainRemarkGivesTheReasonOfLeaving(t *testing.T) {
	w, granted := newPilot(t)
	i := importer{w, granted}
	for remark, want := range map[string]string{
		"pulang ke keluarga":       "reunifikasi",
		"Melarikan diri":           "meninggalkan balai tanpa izin",
		"tidak pulang ke keluarga": "lainnya",
		"mandiri":                  "lainnya",
		"meninggal":                "lainnya",
	} {
		done := i.enter("Nama;Tgl masuk;Tgl keluar;Keterangan\nPaimin;20-01-2026;20-03-2026;" + remark + "\n")
		w.equal(remark, w.file(i.rows(done)[0].Case).Case.Reason, want)
		i.undo(done)
	}
}
