package pages_test

import (
	"net/http"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/tests/webtest"
)

func TestAFormIsBegunByItsFirstAnswer(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	sheets := func() int {
		list, err := w.Cases.Forms().Sheets(t.Context(), webtest.Ani, w.C.ID)
		w.OK(err)
		return len(list.Sheets)
	}
	first := w.At + "/formulir/F2/keselamatan"
	w.See(w.Ask(w.At+"/formulir/F2"), `action="`+first+`"`, `data-when="1"`, `data-shows="1"`)
	if sheets() != 0 {
		t.Fatal("a look at the questions began a sheet")
	}
	if a := w.Post(first, "_versi", "0", "ancaman", "perhaps"); a.StatusCode != http.StatusUnprocessableEntity {
		t.Errorf("a wrong answer: %d", a.StatusCode)
	}
	a := w.Post(first, "_versi", "0", "ancaman", "no", "lanjut", "1")
	if !webtest.SheetLink.MatchString(a.Request.URL.Path) || !strings.HasSuffix(a.Request.URL.Path, "/kesehatan") || sheets() != 1 {
		t.Fatalf("led to %s, with %d sheets", a.Request.URL.Path, sheets())
	}
	last := webtest.SheetLink.FindString(a.Request.URL.Path) + "/kesimpulan"
	w.SeeNone(w.Ask(last), "Simpan dan tanda tangani")
	a = w.Post(last, "_versi", "0", "simpulan", "aman", "putusan", "layani", "lanjut", "tanda-tangan")
	if a.StatusCode != http.StatusUnprocessableEntity || !a.Has("Kesadaran") || w.Stage() != domain.Access {
		t.Errorf("signed with answers missing: %d", a.StatusCode)
	}
	if a := w.Get(w.At + "/formulir/F77"); a.StatusCode != http.StatusNotFound {
		t.Errorf("a form that there is not: %d", a.StatusCode)
	}
}

func TestAPlanWaitsOnlyOnceItIsSent(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	at := w.At + "/rencana"
	a := w.Send(at+"/tujuan", at, goalFields("0")...)
	w.See(a, "Rencana belum dikirim", "Kirim ke supervisor")
	w.SeeNone(a, "Menunggu", "Setujui rencana")
	if a = w.Post(at, "_versi", "1", "kirim", "1"); a.StatusCode != http.StatusUnprocessableEntity || !a.Has(`href="#f-withPerson"`) {
		t.Fatalf("sent without anybody's agreement: %d", a.StatusCode)
	}
	w.Send(at, w.At, "_versi", "1", "kirim", "1", "withPerson", "1")
	w.Authorizer.AllowOnly(func(act domain.Action) bool { return act != domain.Assign })
	a = w.Ask(at)
	w.See(a, "Rencana sudah dikirim", "Menunggu")
	w.SeeNone(a, "Kirim ke supervisor")
}

func TestProposedGoalsBeginWithSafetyAndAskForTheirBase(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	w.Post(w.Begun("F2")+"/keselamatan", "_versi", "0", "kekerasan", "yes")
	w.Post(w.Begun("F3")+"/kebutuhan", "_versi", "0", "adminduk", "2")
	const safety, papers = "Terlindung dari kekerasan dan ancaman", "Punya NIK dan kartu keluarga"
	at := w.At + "/rencana"
	page := w.Ask(at).HTML
	if first, lists := webtest.Between(page, `name="goals" value="`, `"`), strings.Count(page, papers+"<"); first != safety || lists != 1 {
		t.Errorf("the first goal is %q, and there are %d lists", first, lists)
	}
	plan := []string{"_versi", "0", "kirim", "1", "withPerson", "1", "goals", safety}
	w.See(w.Post(at, plan...), `href="#f-base"`)
	w.Send(at, w.At, append(plan, "base", "komunitas")...)
	file, err := w.Cases.Care().File(t.Context(), webtest.Ani, w.C.ID, care.PartPlan)
	w.OK(err)
	if goals := file.Plan.Draft.Data.Goals; len(goals) != 1 || goals[0].Base != "komunitas" {
		t.Errorf("the goals are %+v", goals)
	}
}

func TestAConferenceOnItsPage(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	at := w.At + "/konferensi/baru"
	w.See(w.Ask(at), `value="pekerja sosial|Ani Pekerja" checked`, `value="PM|Siti`)
	day := []string{"day.d", "22", "day.m", "11", "day.y", "2026"}
	bad := w.Post(at, day...)
	if bad.StatusCode != http.StatusUnprocessableEntity {
		t.Fatalf("an empty form: %d", bad.StatusCode)
	}
	w.See(bad, `href="#f-hadir"`, `href="#f-decision.0.what"`)
	w.Send(at, w.At, append(day, "hadir", "pekerja sosial|Ani Pekerja", "people.0.name", "Dr. Contoh", "people.0.role", "psikolog",
		"decision.0.what", "Tetap di rumah", "decision.0.for", "-", "decision.3.what", "Telepon Dinsos", "decision.3.days", "3")...)
	file, err := w.Cases.Care().File(t.Context(), webtest.Ani, w.C.ID, care.PartTasks)
	w.OK(err)
	if tasks := file.Care.Tasks; len(tasks) != 1 || tasks[0].Data != (care.Task{What: "Telepon Dinsos", Due: "2026-11-25"}) {
		t.Errorf("the tasks are %+v", tasks)
	}
	tab := w.Ask(w.At + "/rencana")
	w.See(tab, "Dr. Contoh, Ani Pekerja", "Tetap di rumah")
	edit := w.At + "/konferensi/" + webtest.Between(tab.HTML, `class="button" href="`+w.At+"/konferensi/", `"`)
	again := append(day, "_versi", w.Ask(edit).Seen(), "people.0.name", "Dr. Contoh", "people.0.role", "psikolog", "decisions", "Tiga bulan")
	w.See(w.Send(edit, w.At+"/rencana", again...), "Tiga bulan")
	if a := w.Post(edit, again...); a.StatusCode != http.StatusConflict {
		t.Errorf("a stale correction: %d", a.StatusCode)
	}
	w.Authorizer.AllowOnly(func(act domain.Action) bool { return act == domain.ReadCase || act == domain.Find })
	w.SeeNone(w.Ask(at), "/konferensi/")
	if a := w.Post(at, again...); a.StatusCode != http.StatusForbidden {
		t.Errorf("a forbidden conference: %d", a.StatusCode)
	}
}

func TestOnlyWhoSawTheStageTakesItBack(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	w.Send(w.At+"/catatan", w.At, "kind", "rapid assessment", "text", "aman")
	if a := w.Post(w.At+"/kesepakatan", "givenBy", "person"); a.StatusCode != http.StatusUnprocessableEntity || !a.Has(`href="#f-how"`) {
		t.Errorf("half a consent: %d", a.StatusCode)
	}
	w.See(w.Send(w.At+"/kesepakatan", w.At, "givenBy", "person", "how", "written"), "asesmen cepat 22 Nov", "setuju dilayani 22 Nov")
	for _, tt := range []struct {
		seen string
		want domain.Stage
	}{{"1", domain.Assessment}, {"3", domain.Agreement}} {
		w.Send(w.At+"/tahap", w.At, "_versi", w.Ask(w.At+"/tahap").Seen(), "dari", tt.seen, "stage", "2")
		if got := w.Stage(); got != tt.want {
			t.Errorf("asked for stage 2 from a page of stage %s: at %d", tt.seen, got)
		}
	}
	w.See(w.Ask(w.At), "dikerjakan ulang")
}
