package web_test

import (
	"context"
	"errors"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"testing"

	"serasi/node/casework"
)

// filled is a form of a page as a browser sends it: with its number.
func (a answer) filled(t *testing.T, pairs ...string) url.Values {
	t.Helper()
	main := a.body[strings.Index(a.body, "<main"):]
	number := between(main, `name="_nomor" value="`, `"`)
	if number == "" {
		t.Fatalf("the form of %s has no number", a.Request.URL)
	}
	fields := url.Values{"_nomor": {number}}
	for i := 0; i+1 < len(pairs); i += 2 {
		fields.Add(pairs[i], pairs[i+1])
	}
	return fields
}

func (w *careWorld) notes() int {
	w.t.Helper()
	page, err := w.load.Notes(w.t.Context(), ani, w.c.ID, "", 100)
	if err != nil {
		w.t.Fatal(err)
	}
	return len(page.Items)
}

func TestAFormCountsOnce(t *testing.T) {
	w := newCaseWorld(t)
	at := w.at + "/catatan"
	form := w.ask(at).filled(t, "_draf", "catatan", "_kasus", string(w.c.ID), "kind", "progress", "text", "Ibu datang pagi")

	var all sync.WaitGroup
	for range 5 {
		all.Go(func() {
			if a := w.do(w.request(at, form)); a.Request.URL.Path != w.at || a.StatusCode != http.StatusOK {
				t.Errorf("one of five led to %s, %d", a.Request.URL, a.StatusCode)
			}
		})
	}
	all.Wait()
	if n := w.notes(); n != 1 {
		t.Fatalf("five presses made %d notes", n)
	}
	if a := w.do(w.request(at, form)); !a.has("tidak disimpan dua kali") {
		t.Error("who loads the page again is not told")
	}

	// Gone back, and something else typed: the writer says whether it is another one.
	form.Set("text", "Ibu datang pagi, lalu pulang")
	a := w.do(w.request(at, form))
	if a.StatusCode != http.StatusConflict || !a.has("lalu pulang") || !a.has("Simpan juga yang ini") || w.notes() != 1 {
		t.Fatalf("another text under the same number: %d, %d notes", a.StatusCode, w.notes())
	}
	again := a.filled(t)
	for name, values := range form {
		if name != "_nomor" {
			again[name] = values
		}
	}
	w.do(w.request(at, again))
	w.do(w.request(at, again))
	if n := w.notes(); n != 2 {
		t.Errorf("there are %d notes, want 2", n)
	}

	// Two forms that were opened apart stay two, though they say the same.
	for range 2 {
		w.do(w.request(at, w.ask(at).filled(t, "kind", "progress", "text", "Dua kali sama")))
	}
	if n := w.notes(); n != 4 {
		t.Errorf("there are %d notes, want 4", n)
	}
}

// A browser that hangs up and asks again, as one does whose owner presses twice on a
// slow line, stops nothing.
func TestWhoHangsUpHalvesNothing(t *testing.T) {
	w := newCaseWorld(t)
	at := w.at + "/catatan"
	form := w.ask(at).filled(t, "kind", "progress", "text", "Saluran lambat")
	ctx, hangUp := context.WithCancel(t.Context())
	w.shelf.Fail = func() error { hangUp(); return nil }
	req := w.request(at, form).WithContext(ctx)
	if resp, err := w.http.Do(req); err == nil {
		_ = resp.Body.Close()
	}
	if a := w.do(w.request(at, form)); a.Request.URL.Path != w.at || w.notes() != 1 {
		t.Errorf("led to %s with %d notes", a.Request.URL, w.notes())
	}
}

func TestARefusedFormMayBeSentAgain(t *testing.T) {
	w := newCaseWorld(t)
	at := w.at + "/catatan"
	form := w.ask(at).filled(t, "kind", "progress", "text", "Pelan-pelan")
	w.gate.refuse = casework.Forbidden.Because("you are not on this case")
	if a := w.do(w.request(at, form)); a.StatusCode != http.StatusForbidden {
		t.Fatalf("%d", a.StatusCode)
	}
	w.gate.refuse = nil
	if a := w.do(w.request(at, form)); a.Request.URL.Path != w.at || w.notes() != 1 {
		t.Errorf("led to %s with %d notes", a.Request.URL, w.notes())
	}

	// A fault of ours hides whether it was stored: nothing is done again unasked.
	form = w.ask(at).filled(t, "_draf", "catatan", "_kasus", string(w.c.ID), "kind", "progress", "text", "Entah tersimpan")
	w.gate.refuse = errors.New("disk on fire")
	if a := w.do(w.request(at, form)); a.StatusCode != http.StatusInternalServerError || !a.has("Entah tersimpan") {
		t.Fatalf("%d", a.StatusCode)
	}
	w.gate.refuse = nil
	if a := w.do(w.request(at, form)); a.StatusCode != http.StatusConflict || !a.has("tidak jelas apakah sudah tersimpan") || w.notes() != 1 {
		t.Errorf("%d with %d notes", a.StatusCode, w.notes())
	}
}

func TestWhatIsTypedComesBack(t *testing.T) {
	w := newCaseWorld(t)
	at := w.at + "/catatan"
	form := w.ask(at).filled(t, "_draf", "catatan", "_kasus", string(w.c.ID), "kind", "progress", "text", "Sepuluh menit menulis", "place", "Rumah")
	for why, refuse := range map[string]error{
		"permission":         casework.Forbidden.Because("you are not on this case"),
		"a case that is off": casework.Conflict.Because("this case is with another balai"),
		"a busy node":        casework.Unavailable.Because("the disk is full"),
	} {
		w.gate.refuse = refuse
		a := w.do(w.request(at, form))
		if a.StatusCode < 400 || !a.has("Sepuluh menit menulis") || !a.has("<h3>Tempat</h3>") || a.has(">progress<") {
			t.Errorf("%s: %d, and the text is gone", why, a.StatusCode)
		}
		draft := strings.ReplaceAll(between(a.body, `href="/draf?`, `"`), "&amp;", "&")
		if a := w.ask("/draf?" + draft); !a.has("Sepuluh menit menulis") || !a.has(`href="`+at+`"`) {
			t.Errorf("%s: the draft does not open", why)
		}
	}
}

// What the address of a page says was chosen after its draft.
func TestADraftUndoesNoLaterChoice(t *testing.T) {
	w := newCaseWorld(t)
	again := "/kasus/baru?lagi=" + string(w.c.ID)
	w.post("/draf", "_draf", "daftar", "_kasus", "", "_lagi", "", "_ibu", "x", "need", "kursi roda")
	if a := w.ask(again); !a.has(`name="_lagi" value="`+string(w.c.ID)+`"`) || !a.has("kursi roda") || a.has(`name="_ibu" value="x"`) {
		t.Error("a new episode forgets whose it is")
	}
	w.post("/draf", "_draf", "daftar", "_kasus", "", "_lagi", string(w.c.ID), "need", "kursi roda")
	if a := w.ask("/kasus/baru"); !a.has(`name="_lagi" value=""`) {
		t.Error("somebody new is taken for who was there before")
	}
	w.post("/draf", "_draf", "persetujuan", "_kasus", string(w.c.ID), "scope", "processing", "recipient", "BKS", "purpose", "terapi")
	if a := w.ask(w.at + "/persetujuan?untuk=MGL"); !a.has(`value="MGL" selected`) || a.has(`value="BKS" selected`) || !a.has(`value="terapi"`) {
		t.Error("a consent for one balai becomes one for another")
	}
}
