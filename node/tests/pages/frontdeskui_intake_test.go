package pages_test

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/tests/webtest"
)

func TestTheCounterAsksSixQuestionsAndLosesNoAnswer(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Actor(0xa4, "Loket", domain.FrontDesk))
	known := w.OpenCase(domain.NotUrgent, webtest.Named("Rahmat Hidayatullah"))
	var asked []string
	unfolded := regexp.MustCompile(`(?s)<details class="fold">.*?</details>`).ReplaceAllString(w.Get("/kasus/baru").HTML, "")
	for _, m := range regexp.MustCompile(`<(?:input|textarea|select)[^>]* name="(.*?)"`).FindAllStringSubmatch(unfolded, -1) {
		if !strings.Contains(m[0], "hidden") {
			asked = append(asked, m[1])
		}
	}
	if asked = slices.Compact(asked); len(asked) != 6 {
		t.Errorf("the counter asks %v", asked)
	}
	typed := []string{"name", "Rahmat", "f1.pelapor.nama", "Joko", "urgency", "normal", "basis", "consent", "standing", "stated"}
	a := w.Post("/kasus/baru", append(typed, "cari", "1")...)
	if w.See(a, known.Number, "Orang yang sama", `value="Joko"`); a.Has("Hidayatullah") || a.Has(`name="nik"`) {
		t.Error("looking somebody up shows the whole name, or the full form")
	}
	w.See(w.Post("/kasus/baru", append(typed, "lengkap", "1")...), `name="nik"`, `value="Rahmat"`, `value="Joko"`)
	w.Post("/draf", "_draf", "daftar", "_kasus", "", "nik", "3372")
	w.See(w.Get("/kasus/baru"), `value="3372"`)
	w.See(w.Post("/kasus/baru", append(typed, "lengkap", "f1.berkas.", "ppks", "05")...), `name="f1.berkas.ktp"`, `name="ppks"`, `value="Joko"`)
	a = w.Post("/kasus/baru", append(typed, "_lagi", "", "lanjut", string(known.ID))...)
	w.See(a, "Kasus baru untuk orang", `value="Joko"`, `value="Rahmat"`) // without it the episode would have no name
	// A browser sends the empty hidden field along with the button.
	w.See(w.Post("/kasus/baru", append(typed, "_lagi", "", "ini", string(known.ID))...), "SRK-2026-00002")
	if o, err := w.Cases.Get(t.Context(), webtest.Head, known.ID); err != nil || len(o.Also) != 1 {
		t.Errorf("the new case is not of the known person: %v, %v", o.Also, err)
	}
}

func TestWhatTheCounterTypedReachesTheWorker(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Actor(0xa4, "Loket", domain.FrontDesk))
	c := w.OpenCase(domain.NotUrgent, webtest.Named("Rahmat Hidayatullah"))
	id := string(c.ID)
	typed := []string{
		"sini", id, "name", "Rahmat Hidayatullah", "urgency", "24h", "need", "obat habis sejak kemarin",
		"phone", "0812 000", "born.y", "1950", "cluster", "", "source", "", "ppks", "11",
	}
	a := w.Post("/kasus/baru", append(typed, "others", "Siti; P; 7")...)
	w.See(a, "sudah diberi tahu", "belum terdaftar", "Siti; P; 7", "obat habis sejak kemarin")
	w.See(w.Post("/kasus/baru", "sini", id), "sudah diberi tahu") // the button in the list of cases
	w.See(w.Get(a.Request.URL.RequestURI()), "Siti; P; 7")
	w.See(w.Post("/kasus/baru", typed...), "Ani Pekerja sudah diberi tahu", "disimpan sebagai catatan")

	notes, err := w.Cases.Notes(t.Context(), webtest.Ani, c.ID, "", 10)
	if err != nil || len(notes.Items) != 1 || !notes.Items[0].Confidential {
		t.Fatalf("the notes are %+v, %v", notes.Items, err)
	}
	if text := notes.Items[0].Text; strings.Count(text, "\n") != 6 {
		t.Errorf("the note has not a line for each of six answers:\n%s", text)
	}
	w.Become(webtest.Ani)
	w.See(w.Get("/kasus/"+id), "Kebutuhan: obat habis sejak kemarin", "0812 000", "1950", "Gelandangan")
	if first := webtest.Between(w.Get("/").HTML, `class="group urgent"`, "</li>"); !strings.Contains(first, "Darurat") {
		t.Errorf("on top of the worker's page is %s", first)
	}
}

func TestASecretTypedForAKnownPersonOpensASecretEpisode(t *testing.T) {
	for field, value := range map[string]string{"secrecy": "HIV", "ppks": "16"} {
		w := webtest.NewStrict(t, webtest.CounterClerk)
		id := string(w.OpenCase(domain.NotUrgent, webtest.Named("Rahmat Hidayatullah")).ID)
		w.Post("/kasus/baru", "sini", id, "name", "Rahmat", "urgency", "normal", "basis", "consent", "need", "ARV", field, value)
		if w.Store.Holds(table.Notes, "ARV") || !w.Store.Holds(table.Cases, `"secrecy":["HIV"]`) {
			t.Errorf("with %s the secret is in a note of the ordinary case, or in no secret case", field)
		}
	}
}

func TestTheFullFormOfAVisitKeepsItsDraft(t *testing.T) {
	w := webtest.NewStrict(t, webtest.CounterClerk)
	w.Post("/loket", "name", "Darmi", "need", "tongkat")
	page := "/kasus/baru?tiket=" + firstTicket
	name := regexp.MustCompile(`name="_draf" value="(.*?)"`).FindStringSubmatch(w.Get(page).HTML)[1]
	w.Post("/draf", "_draf", name, "_kasus", "", "nik", "3372")
	w.See(w.Get(page), `value="3372"`, `value="Darmi"`)
}
