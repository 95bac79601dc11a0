package web_test

import (
	"net/http"
	"strings"
	"testing"

	"serasi/node/casework"
	"serasi/node/casework/care"
)

func (w *careWorld) stage() casework.Stage {
	w.t.Helper()
	o, err := w.load.Get(w.t.Context(), ani, w.c.ID)
	w.ok(err)
	return o.Case.Stage
}

func TestAFormIsBegunByItsFirstAnswer(t *testing.T) {
	w := newCaseWorld(t)
	sheets := func() int {
		list, err := w.load.Forms().Sheets(t.Context(), ani, w.c.ID)
		w.ok(err)
		return len(list.Sheets)
	}
	first := w.at + "/formulir/F2/keselamatan"
	w.see(w.ask(w.at+"/formulir/F2"), `action="`+first+`"`, `data-when="1"`, `data-shows="1"`)
	if sheets() != 0 {
		t.Fatal("a look at the questions began a sheet")
	}
	if a := w.post(first, "_versi", "0", "ancaman", "perhaps"); a.StatusCode != http.StatusUnprocessableEntity {
		t.Errorf("a wrong answer: %d", a.StatusCode)
	}
	a := w.post(first, "_versi", "0", "ancaman", "no", "lanjut", "1")
	if !sheetLink.MatchString(a.Request.URL.Path) || !strings.HasSuffix(a.Request.URL.Path, "/kesehatan") || sheets() != 1 {
		t.Fatalf("led to %s, with %d sheets", a.Request.URL.Path, sheets())
	}
	last := sheetLink.FindString(a.Request.URL.Path) + "/kesimpulan"
	w.seeNone(w.ask(last), "Simpan dan tanda tangani")
	a = w.post(last, "_versi", "0", "simpulan", "aman", "putusan", "layani", "lanjut", "tanda-tangan")
	if a.StatusCode != http.StatusUnprocessableEntity || !a.has("Kesadaran") || w.stage() != casework.Access {
		t.Errorf("signed with answers missing: %d", a.StatusCode)
	}
	if a := w.get(w.at + "/formulir/F77"); a.StatusCode != http.StatusNotFound {
		t.Errorf("a form that there is not: %d", a.StatusCode)
	}
}

func TestAPlanWaitsOnlyOnceItIsSent(t *testing.T) {
	w := newCaseWorld(t)
	at := w.at + "/rencana"
	a := w.send(at+"/tujuan", at, goalFields("0")...)
	w.see(a, "Rencana belum dikirim", "Kirim ke supervisor")
	w.seeNone(a, "Menunggu", "Setujui rencana")
	if a = w.post(at, "_versi", "1", "kirim", "1"); a.StatusCode != http.StatusUnprocessableEntity || !a.has(`href="#f-withPerson"`) {
		t.Fatalf("sent without anybody's agreement: %d", a.StatusCode)
	}
	w.send(at, w.at, "_versi", "1", "kirim", "1", "withPerson", "1")
	w.gate.may = func(act casework.Action) bool { return act != casework.Assign }
	a = w.ask(at)
	w.see(a, "Rencana sudah dikirim", "Menunggu")
	w.seeNone(a, "Kirim ke supervisor")
}

func TestAProposedGoalCanBeAdapted(t *testing.T) {
	w := newCaseWorld(t)
	sheet := w.begun("F3")
	w.send(sheet+"/kebutuhan", sheet, "_versi", "0", "adminduk", "2")
	link := between(w.ask(w.at+"/rencana").body, `href="`+w.at+"/rencana/tujuan?", `"`)
	w.see(w.ask(w.at+"/rencana/tujuan?"+link), "Punya NIK dan kartu keluarga", `value="pengurusan dokumen"`)
}

func TestAConferenceOnItsPage(t *testing.T) {
	w := newCaseWorld(t)
	at := w.at + "/konferensi/baru"
	w.see(w.ask(at), `value="pekerja sosial|Ani Pekerja" checked`, `value="PM|Siti`)
	day := []string{"day.d", "22", "day.m", "11", "day.y", "2026"}
	bad := w.post(at, day...)
	if bad.StatusCode != http.StatusUnprocessableEntity {
		t.Fatalf("an empty form: %d", bad.StatusCode)
	}
	w.see(bad, `href="#f-hadir"`, `href="#f-decision.0.what"`)
	w.send(at, w.at, append(day, "hadir", "pekerja sosial|Ani Pekerja", "people.0.name", "Dr. Contoh", "people.0.role", "psikolog",
		"decision.0.what", "Tetap di rumah", "decision.0.for", "-", "decision.3.what", "Telepon Dinsos", "decision.3.days", "3")...)
	file, err := w.load.Care().File(t.Context(), ani, w.c.ID, care.PartTasks)
	w.ok(err)
	if tasks := file.Care.Tasks; len(tasks) != 1 || tasks[0].Data != (care.Task{What: "Telepon Dinsos", Due: "2026-11-25"}) {
		t.Errorf("the tasks are %+v", tasks)
	}
	tab := w.ask(w.at + "/konferensi")
	w.see(tab, "Dr. Contoh, Ani Pekerja", "Tetap di rumah")
	edit := w.at + "/konferensi/" + between(tab.body, `class="button" href="`+w.at+"/konferensi/", `"`)
	again := append(day, "_versi", w.ask(edit).seen(), "people.0.name", "Dr. Contoh", "people.0.role", "psikolog", "decisions", "Tiga bulan")
	w.see(w.send(edit, w.at+"/rencana", again...), "Tiga bulan")
	if a := w.post(edit, again...); a.StatusCode != http.StatusConflict {
		t.Errorf("a stale correction: %d", a.StatusCode)
	}
	w.gate.may = func(act casework.Action) bool { return act == casework.ReadCase || act == casework.Find }
	w.seeNone(w.ask(at), "/konferensi/")
	if a := w.post(at, again...); a.StatusCode != http.StatusForbidden {
		t.Errorf("a forbidden conference: %d", a.StatusCode)
	}
}

func TestOnlyWhoSawTheStageTakesItBack(t *testing.T) {
	w := newCaseWorld(t)
	w.send(w.at+"/catatan", w.at, "kind", "rapid assessment", "text", "aman")
	if a := w.post(w.at+"/kesepakatan", "givenBy", "person"); a.StatusCode != http.StatusUnprocessableEntity || !a.has(`href="#f-how"`) {
		t.Errorf("half a consent: %d", a.StatusCode)
	}
	w.see(w.send(w.at+"/kesepakatan", w.at, "givenBy", "person", "how", "written"), "asesmen cepat 22 Nov", "setuju dilayani 22 Nov")
	for _, tt := range []struct {
		seen string
		want casework.Stage
	}{{"1", casework.Assessment}, {"3", casework.Agreement}} {
		w.send(w.at+"/tahap", w.at, "_versi", w.ask(w.at+"/tahap").seen(), "dari", tt.seen, "stage", "2")
		if got := w.stage(); got != tt.want {
			t.Errorf("asked for stage 2 from a page of stage %s: at %d", tt.seen, got)
		}
	}
	w.see(w.ask(w.at), "dikerjakan ulang")
}
