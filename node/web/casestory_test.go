package web_test

import "testing"

func TestAnEditSaysWhatItChanged(t *testing.T) {
	w := newCaseWorld(t)
	w.send(w.at+"/ubah", w.at, "_versi", w.ask(w.at+"/ubah").seen(), "urgency", "3d", "basis", "consent", "need", "kursi roda")
	a := w.ask(w.at + "?jenis=step")
	w.see(a, "Seberapa mendesak kasusnya dinilai ulang.", "Kebutuhannya diperbarui.")
	if a.has("Keterangan tentang kasus ini diperbarui") || a.has("Kerahasiaan kasusnya diubah") {
		t.Error("the story tells of more than what was changed")
	}
}
