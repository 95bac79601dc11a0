package pages_test

import (
	"context"
	"errors"
	"net/http"
	"strings"
	"sync"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/tests/webtest"
)

func TestAFormCountsOnce(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	at := w.At + "/catatan"
	form := w.Ask(at).Filled(t, "_draf", "catatan", "_kasus", string(w.C.ID), "kind", "progress", "text", "Ibu datang pagi")

	var all sync.WaitGroup
	for range 5 {
		all.Go(func() {
			if a := w.Do(w.Request(at, form)); a.Request.URL.Path != w.At || a.StatusCode != http.StatusOK {
				t.Errorf("one of five led to %s, %d", a.Request.URL, a.StatusCode)
			}
		})
	}
	all.Wait()
	if n := w.Notes(); n != 1 {
		t.Fatalf("five presses made %d notes", n)
	}
	if a := w.Do(w.Request(at, form)); !a.Has("tidak disimpan dua kali") {
		t.Error("who loads the page again is not told")
	}

	// Gone back, and something else typed: the writer says whether it is another one.
	form.Set("text", "Ibu datang pagi, lalu pulang")
	a := w.Do(w.Request(at, form))
	if a.StatusCode != http.StatusConflict || !a.Has("lalu pulang") || !a.Has("Simpan juga yang ini") || w.Notes() != 1 {
		t.Fatalf("another text under the same number: %d, %d notes", a.StatusCode, w.Notes())
	}
	again := a.Filled(t)
	for name, values := range form {
		if name != "_nomor" {
			again[name] = values
		}
	}
	w.Do(w.Request(at, again))
	w.Do(w.Request(at, again))
	if n := w.Notes(); n != 2 {
		t.Errorf("there are %d notes, want 2", n)
	}

	// Two forms that were opened apart stay two, though they say the same.
	for range 2 {
		w.Do(w.Request(at, w.Ask(at).Filled(t, "kind", "progress", "text", "Dua kali sama")))
	}
	if n := w.Notes(); n != 4 {
		t.Errorf("there are %d notes, want 4", n)
	}
}

func TestAFormThatWaitedForThePasswordIsKnownAsDone(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	at := w.At + "/catatan"
	note := w.Ask(at).Filled(t, "kind", "progress", "text", "Sesudah kata sandi")
	w.Fail(webtest.ErrStepUp, domain.AddToCase)
	asked := w.Do(w.Request(at, note))
	w.Fail(nil)
	password := asked.Filled(t, "untuk", asked.Request.URL.Query().Get("untuk"), "password", "benar")
	w.Do(w.Request("/masuk/ulang", password))

	w.Now = w.Now.Add(10 * time.Minute)
	w.Do(w.Request(at, w.Ask(at).Filled(t, "kind", "progress", "text", "Yang lain"))) // which drops old answers from memory
	if a := w.Do(w.Request("/masuk/ulang", password)); a.Request.URL.Path != w.At || w.Notes() != 2 {
		t.Errorf("sent again, it led to %s (%d) with %d notes", a.Request.URL, a.StatusCode, w.Notes())
	}
}

// A browser that hangs up and asks again, as one does whose owner presses twice on a
// slow line, stops nothing.
func TestWhoHangsUpHalvesNothing(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	at := w.At + "/catatan"
	form := w.Ask(at).Filled(t, "kind", "progress", "text", "Saluran lambat")
	ctx, hangUp := context.WithCancel(t.Context())
	w.Store.Fail = func() error { hangUp(); return nil }
	req := w.Request(at, form).WithContext(ctx)
	if resp, err := w.Client.Do(req); err == nil {
		_ = resp.Body.Close()
	}
	if a := w.Do(w.Request(at, form)); a.Request.URL.Path != w.At || w.Notes() != 1 {
		t.Errorf("led to %s with %d notes", a.Request.URL, w.Notes())
	}
}

func TestARefusedFormMayBeSentAgain(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	at := w.At + "/catatan"
	form := w.Ask(at).Filled(t, "kind", "progress", "text", "Pelan-pelan")
	w.Fail(domain.Forbidden.Because("you are not on this case"), domain.AddToCase)
	if a := w.Do(w.Request(at, form)); a.StatusCode != http.StatusForbidden {
		t.Fatalf("%d", a.StatusCode)
	}
	w.Fail(nil)
	if a := w.Do(w.Request(at, form)); a.Request.URL.Path != w.At || w.Notes() != 1 {
		t.Errorf("led to %s with %d notes", a.Request.URL, w.Notes())
	}

	// A fault of ours hides whether it was stored: nothing is done again unasked.
	form = w.Ask(at).Filled(t, "_draf", "catatan", "_kasus", string(w.C.ID), "kind", "progress", "text", "Entah tersimpan")
	w.Fail(errors.New("disk on fire"), domain.AddToCase)
	if a := w.Do(w.Request(at, form)); a.StatusCode != http.StatusInternalServerError || !a.Has("Entah tersimpan") {
		t.Fatalf("%d", a.StatusCode)
	}
	w.Fail(nil)
	if a := w.Do(w.Request(at, form)); a.StatusCode != http.StatusConflict || !a.Has("tidak jelas apakah sudah tersimpan") || w.Notes() != 1 {
		t.Errorf("%d with %d notes", a.StatusCode, w.Notes())
	}
}

func TestWhatIsTypedComesBack(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	at := w.At + "/catatan"
	form := w.Ask(at).Filled(t, "_draf", "catatan", "_kasus", string(w.C.ID), "kind", "progress", "text", "Sepuluh menit menulis", "place", "Rumah")
	for why, refuse := range map[string]error{
		"permission":         domain.Forbidden.Because("you are not on this case"),
		"a case that is off": domain.Conflict.Because("this case is with another balai"),
		"a busy node":        domain.Unavailable.Because("the disk is full"),
	} {
		w.Fail(refuse, domain.AddToCase)
		a := w.Do(w.Request(at, form))
		if a.StatusCode < 400 || !a.Has("Sepuluh menit menulis") || !a.Has("<h3>Tempat</h3>") || a.Has(">progress<") {
			t.Errorf("%s: %d, and the text is gone", why, a.StatusCode)
		}
		draft := strings.ReplaceAll(webtest.Between(a.HTML, `href="/draf?`, `"`), "&amp;", "&")
		if a := w.Ask("/draf?" + draft); !a.Has("Sepuluh menit menulis") || !a.Has(`href="`+at+`"`) {
			t.Errorf("%s: the draft does not open", why)
		}
	}
}

// What the address of a page says was chosen after its draft.
func TestADraftUndoesNoLaterChoice(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	draft := strings.Repeat("a", 32)
	again := "/kasus/baru?draf=" + draft + "&lagi=" + string(w.C.ID)
	w.Post("/draf", "_draf", "daftar "+draft, "_kasus", "", "_lagi", "", "_ibu", "x", "need", "kursi roda")
	if a := w.Ask(again); !a.Has(`name="_lagi" value="`+string(w.C.ID)+`"`) || !a.Has("kursi roda") || a.Has(`name="_ibu" value="x"`) {
		t.Error("a new episode forgets whose it is")
	}
	w.Post("/draf", "_draf", "daftar", "_kasus", "", "_lagi", string(w.C.ID), "need", "kursi roda")
	if a := w.Ask("/kasus/baru"); !a.Has(`name="_lagi" value=""`) {
		t.Error("somebody new is taken for who was there before")
	}
	w.Post("/draf", "_draf", "persetujuan", "_kasus", string(w.C.ID), "scope", "processing", "recipient", "BKS", "purpose", "terapi")
	if a := w.Ask(w.At + "/persetujuan?untuk=MGL"); !a.Has(`value="MGL" selected`) || a.Has(`value="BKS" selected`) || !a.Has(`value="terapi"`) {
		t.Error("a consent for one balai becomes one for another")
	}
}
