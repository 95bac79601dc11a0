package pages_test

import (
	"bytes"
	"image"
	"image/png"
	"net/http"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/tests/webtest"
)

func TestAnAlertStandsOnThePagesOfItsCase(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	edit := func(fields ...string) {
		fields = append(fields, "_versi", w.Ask(w.At+"/ubah").Seen(), "urgency", "3d", "basis", "consent")
		w.Send(w.At+"/ubah", w.At, fields...)
	}
	edit("alert", "Kejang bila demam")
	edit("need", "kursi roda")
	for _, path := range []string{w.At, w.At + "/dokumen", w.Begun("F3")} {
		if !strings.Contains(webtest.Between(w.Ask(path).HTML, `class="care"`, "</p>"), "Kejang bila demam") {
			t.Errorf("%s does not warn", path)
		}
	}
	edit("alert", "")
	if a := w.Ask(w.At); a.Has(`class="care"`) || !a.Has("Harus segera diketahui: Kejang bila demam") {
		t.Error("a deleted alert still warns, or the history has lost it")
	}
}

func TestANoteForAColleague(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	stranger := webtest.Actor(0xa9, "Asing", domain.Worker)
	stranger.Unit = "lansia"
	for _, who := range []domain.Actor{webtest.Supervisor, stranger} {
		account := domain.User{ID: who.User, Name: who.Name, Roles: who.Roles, Unit: who.Unit}
		w.Put(table.Users, domain.NodeOwner, string(who.User), account)
	}
	if a := w.Ask(w.At); !a.Has("Untuk Ratna") || a.Has("Untuk Asing") {
		t.Error("the choice is not of those who may read the case")
	}
	at := w.At + "/catatan"
	a := w.Post(at, "kind", "progress", "text", "Tolong lihat", "for", string(stranger.User))
	if a.StatusCode != http.StatusUnprocessableEntity || !a.Has("Tolong lihat") {
		t.Errorf("a note for somebody who may not read it: %d", a.StatusCode)
	}
	w.Send(at, w.At, "kind", "progress", "text", "Tolong lihat", "for", string(webtest.Supervisor.User))
	w.Send(at, w.At, "kind", "progress", "text", "Hasil tes", "for", string(webtest.Supervisor.User), "confidential", "1")
	w.Become(webtest.Supervisor)
	if a = w.Ask("/"); !a.Has("Pesan dari Ani: Tolong lihat") || a.Has("Hasil tes") {
		t.Error("the colleague is not told, or is told confidential words")
	}
	for range 2 {
		w.Post(w.At + "/tugas/" + webtest.Between(w.Ask(w.At).HTML, `action="`+w.At+"/tugas/", `"`))
	}
	if w.Ask("/").Has("Pesan dari") {
		t.Error("what was read still waits")
	}
}

func TestACaseThatEndedEarlyHasNotPassedAllStages(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	c := w.Advance(w.C, domain.Agreement)
	w.See(w.Ask(w.At), "sejak 22 Nov", "Minta persetujuan untuk dilayani", "Tenggat tahap")
	_, err := w.Cases.Close(t.Context(), webtest.Ani, c.ID, c.Version, "mengundurkan diri", "")
	w.OK(err)
	a := w.Ask(w.At)
	if n := strings.Count(webtest.Between(a.HTML, `class="stages"`, "</ol>"), `class="done"`); n != 2 || a.Has("<textarea") {
		t.Errorf("%d stages are done, want 2 and no note box", n)
	}
}

func TestDraftsKeepTicksAsTheyWereLeft(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	w.Post("/draf", "_draf", "catatan", "_kasus", string(w.C.ID), "text", "separuh", "confidential", "1")
	w.See(w.Ask(w.At), "separuh", `name="confidential" value="1"`)

	n, err := w.Cases.AddNote(t.Context(), webtest.Ani, w.C.ID, domain.Note{Kind: "visit", Text: "x", Confidential: true})
	w.OK(err)
	at, ticked := w.At+"/catatan?perbaiki="+string(n.ID), `name="confidential" value="1" checked`
	w.See(w.Ask(at), ticked, `name="_kotak" value="confidential"`)
	w.Post("/draf", "_draf", "catatan "+string(n.ID), "_kasus", string(w.C.ID), "text", "y", "_kotak", "confidential")
	if w.Ask(at).Has(ticked) {
		t.Error("an unticked box is ticked again")
	}
}

func TestPicturesHaveThumbnails(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	var picture bytes.Buffer
	w.OK(png.Encode(&picture, image.NewGray(image.Rect(0, 0, 8, 8))))
	for _, kind := range []string{"ktp", "medical"} {
		d := domain.Document{Kind: kind, Title: kind}
		_, err := w.Cases.AddDocument(t.Context(), webtest.Ani, w.C.ID, d, bytes.NewReader(picture.Bytes()))
		w.OK(err)
	}
	a := w.Ask(w.At + "/dokumen?kamera=1")
	if strings.Count(a.HTML, "<img") != 1 || !a.Has(`capture="environment"`) {
		t.Fatal("want the camera, and a thumbnail of the card but not of the medical picture")
	}
	h := w.Ask(webtest.Between(a.HTML, `<img src="`, `"`)).Header
	if h.Get("Content-Type") != "image/jpeg" || h.Get("Cache-Control") != "no-store" {
		t.Errorf("the thumbnail came with %v", h)
	}
}

func TestAPictureWithoutAPreviewSaysSo(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	heic := strings.NewReader("\x00\x00\x00\x24ftypheic" + strings.Repeat("\x00", 64))
	_, err := w.Cases.AddDocument(t.Context(), webtest.Ani, w.C.ID, domain.Document{Kind: "ktp", Title: "KTP", Media: "image/heic"}, heic)
	w.OK(err)
	w.See(w.Ask(w.At+"/dokumen"), "Foto HEIC tidak punya pratinjau")
}

func TestAnAssessmentOpensAtItsNextPart(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	sheet := w.Begun("F3")
	a := w.Send(sheet+"/biologis", sheet, "_versi", "0", "riwayat", "asma", "gizi", "kurang", "adl", "sebagian")
	w.See(a, "asma", "Ani Pekerja, 22 Nov", "1 dari ", `action="`+sheet+`/psikologis"`)
}
