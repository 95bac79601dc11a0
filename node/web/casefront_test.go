package web_test

import (
	"bytes"
	"image"
	"image/png"
	"net/http"
	"strings"
	"testing"

	"serasi/node/casework"
	"serasi/node/casework/table"
)

func TestAnAlertStandsOnThePagesOfItsCase(t *testing.T) {
	w := newCaseWorld(t)
	edit := func(fields ...string) {
		fields = append(fields, "_versi", w.ask(w.at+"/ubah").seen(), "urgency", "3d", "basis", "consent")
		w.send(w.at+"/ubah", w.at, fields...)
	}
	edit("alert", "Kejang bila demam")
	edit("need", "kursi roda")
	for _, path := range []string{w.at, w.at + "/dokumen", w.begun("F3")} {
		if !strings.Contains(between(w.ask(path).body, `class="care"`, "</p>"), "Kejang bila demam") {
			t.Errorf("%s does not warn", path)
		}
	}
	edit("alert", "")
	if a := w.ask(w.at); a.has(`class="care"`) || !a.has("Harus segera diketahui: Kejang bila demam") {
		t.Error("a deleted alert still warns, or the history has lost it")
	}
}

func TestANoteForAColleague(t *testing.T) {
	w := newCaseWorld(t)
	w.gate.real = true
	stranger := actor(0xa9, "Asing", casework.Worker)
	stranger.Unit = "lansia"
	for _, who := range []casework.Actor{supervisor, stranger} {
		account := casework.User{ID: who.User, Name: who.Name, Roles: who.Roles, Unit: who.Unit}
		w.put(table.Users, casework.NodeOwner, string(who.User), account)
	}
	if a := w.ask(w.at); !a.has("Untuk Ratna") || a.has("Untuk Asing") {
		t.Error("the choice is not of those who may read the case")
	}
	at := w.at + "/catatan"
	a := w.post(at, "kind", "progress", "text", "Tolong lihat", "for", string(stranger.User))
	if a.StatusCode != http.StatusUnprocessableEntity || !a.has("Tolong lihat") {
		t.Errorf("a note for somebody who may not read it: %d", a.StatusCode)
	}
	w.send(at, w.at, "kind", "progress", "text", "Tolong lihat", "for", string(supervisor.User))
	w.send(at, w.at, "kind", "progress", "text", "Hasil tes", "for", string(supervisor.User), "confidential", "1")
	w.become(supervisor)
	if a = w.ask("/"); !a.has("Pesan dari Ani: Tolong lihat") || a.has("Hasil tes") {
		t.Error("the colleague is not told, or is told confidential words")
	}
	for range 2 {
		w.post(w.at + "/tugas/" + between(w.ask(w.at).body, `action="`+w.at+"/tugas/", `"`))
	}
	if w.ask("/").has("Pesan dari") {
		t.Error("what was read still waits")
	}
}

func TestACaseThatEndedEarlyHasNotPassedAllStages(t *testing.T) {
	w := newCaseWorld(t)
	c := w.advance(w.c, casework.Agreement)
	w.see(w.ask(w.at), "sejak 22 Nov", "Minta persetujuan untuk dilayani", "Tenggat tahap")
	_, err := w.load.Close(t.Context(), ani, c.ID, c.Version, "mengundurkan diri", "")
	w.ok(err)
	a := w.ask(w.at)
	if n := strings.Count(between(a.body, `class="stages"`, "</ol>"), `class="done"`); n != 2 || a.has("<textarea") {
		t.Errorf("%d stages are done, want 2 and no note box", n)
	}
}

func TestDraftsKeepTicksAsTheyWereLeft(t *testing.T) {
	w := newCaseWorld(t)
	w.post("/draf", "_draf", "catatan", "_kasus", string(w.c.ID), "text", "separuh", "confidential", "1")
	w.see(w.ask(w.at), "separuh", `name="confidential" value="1"`)

	n, err := w.load.AddNote(t.Context(), ani, w.c.ID, casework.Note{Kind: "visit", Text: "x", Confidential: true})
	w.ok(err)
	at, ticked := w.at+"/catatan?perbaiki="+string(n.ID), `name="confidential" value="1" checked`
	w.see(w.ask(at), ticked, `name="_kotak" value="confidential"`)
	w.post("/draf", "_draf", "catatan "+string(n.ID), "_kasus", string(w.c.ID), "text", "y", "_kotak", "confidential")
	if w.ask(at).has(ticked) {
		t.Error("an unticked box is ticked again")
	}
}

func TestPicturesHaveThumbnails(t *testing.T) {
	w := newCaseWorld(t)
	var picture bytes.Buffer
	w.ok(png.Encode(&picture, image.NewGray(image.Rect(0, 0, 8, 8))))
	for _, kind := range []string{"ktp", "medical"} {
		d := casework.Document{Kind: kind, Title: kind}
		_, err := w.load.AddDocument(t.Context(), ani, w.c.ID, d, bytes.NewReader(picture.Bytes()))
		w.ok(err)
	}
	a := w.ask(w.at + "/dokumen?kamera=1")
	if strings.Count(a.body, "<img") != 1 || !a.has(`capture="environment"`) {
		t.Fatal("want the camera, and a thumbnail of the card but not of the medical picture")
	}
	h := w.ask(between(a.body, `<img src="`, `"`)).Header
	if h.Get("Content-Type") != "image/jpeg" || h.Get("Cache-Control") != "no-store" {
		t.Errorf("the thumbnail came with %v", h)
	}
}

func TestAnAssessmentOpensAtItsNextPart(t *testing.T) {
	w := newCaseWorld(t)
	sheet := w.begun("F3")
	a := w.send(sheet+"/biologis", sheet, "_versi", "0", "riwayat", "asma", "gizi", "kurang", "adl", "sebagian")
	w.see(a, "asma", "Ani Pekerja, 22 Nov", "1 dari ", `action="`+sheet+`/psikologis"`)
}
