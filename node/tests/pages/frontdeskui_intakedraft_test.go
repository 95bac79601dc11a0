package pages_test

import (
	"html"
	"regexp"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/tests/webtest"
)

func hiddenValue(t *testing.T, a webtest.Answer, name string) string {
	t.Helper()
	found := regexp.MustCompile(`name="` + name + `" value="(.*?)"`).FindStringSubmatch(a.HTML)
	if found == nil {
		t.Fatalf("%s has no field %s", a.Request.URL, name)
	}
	return html.UnescapeString(found[1])
}

func TestEachVisitorsRegistrationHasItsOwnDraft(t *testing.T) {
	w := webtest.NewStrict(t, webtest.CounterClerk)
	begin := func(name, nik string) (draft, page string) {
		atCounter := hiddenValue(t, w.Get("/loket"), "_draf")
		full := w.Post("/loket", "_draf", atCounter, "name", name, "need", "tongkat", "desk", "A", "lengkap", "1")
		draft, page = hiddenValue(t, full, "_draf"), hiddenValue(t, full, "_halaman")
		if draft != atCounter {
			t.Errorf("the full form has the draft %q, and the counter %q", draft, atCounter)
		}
		w.Post("/draf", "_draf", draft, "_halaman", page, "_meja", "A", "name", name, "nik", nik)
		return draft, page
	}
	_, pageOfFirst := begin("Darmi Contoh", "337201")
	second, pageOfSecond := begin("Wagiman", "337202")
	w.See(w.Post(pageOfSecond, "_draf", second, "name", "Wagiman", "urgency", "normal", "basis", "consent"), "SRK-2026-00001")

	if left := w.Drafts(); len(left) != 1 || left[0].Form == second {
		t.Errorf("after the second registration the drafts are %v", left)
	}
	w.See(w.Get(pageOfFirst), `value="337201"`, `name="_meja" value="A"`)
	counter := w.Get("/loket")
	w.See(counter, "Pendaftaran Anda yang belum selesai")
	w.SeeNone(counter, "Darmi")
}

func TestTheAnswerOnAQueueNumberKeepsADraftUntilItIsSaved(t *testing.T) {
	w := webtest.NewStrict(t, webtest.CounterClerk)
	first := w.Post("/loket", "need", "tongkat", "state", "called").Request.URL.Path
	second := w.Post("/loket", "need", "kursi roda", "state", "called").Request.URL.Path
	draft := hiddenValue(t, w.Get(first), "_draf")
	w.Post("/draf", "_draf", draft, "answer", "Diberi alamat bengkel")
	w.See(w.Get(first), "Diberi alamat bengkel")
	w.SeeNone(w.Get(second), "Diberi alamat bengkel")
	w.Post(first, "_draf", draft, "state", "referred", "answer", "Diberi alamat bengkel")
	if len(w.Drafts()) != 1 {
		t.Error("a refused form has lost its draft")
	}
	w.Post(first, "_draf", draft, "state", "informed", "answer", "Diberi alamat bengkel")
	if len(w.Drafts()) != 0 {
		t.Error("a saved form still has a draft")
	}
}

func TestAnotherNameAtTheCounterDropsTheChosenPerson(t *testing.T) {
	w := webtest.NewStrict(t, webtest.CounterClerk)
	id := string(w.OpenCase(domain.NotUrgent, webtest.Named("Wagiman")).ID)
	for _, button := range []string{"state", "daftar"} {
		value := map[string]string{"daftar": "1"}[button]
		a := w.Post("/loket", "_dicari", "Wagiman", "case", id, "name", "Bambang Lain", "need", "minta perlindungan", button, value)
		w.See(a, "Namanya berubah", "minta perlindungan")
	}
	if w.Store.Holds(table.Notes, "minta perlindungan") {
		t.Error("the words of another visitor are in the file")
	}
	w.See(w.Post("/loket", "_dicari", "Wagiman", "case", id, "name", "Wagiman", "need", "tongkat"), "masuk berkas kasus")
}

func TestOthersInAGroupMayBeWrittenWithCommas(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	typed := []string{"name", "Darmi", "urgency", "normal", "basis", "consent", "standing", "stated", "ganda", "baru"}
	w.See(w.Post("/kasus/baru", append(typed, "others", "Budi Kecil, anak, 7")...), `href="#f-others"`)
	w.Post("/kasus/baru", append(typed, "others", "Budi Kecil, L, 7\nJoko, S.Pd")...)
	for _, value := range []string{"Budi Kecil", "2018..2019", "Joko, S.Pd"} {
		if !w.Store.Holds(table.Persons, `"value":"`+value+`"`) {
			t.Errorf("%q is not stored", value)
		}
	}
}
