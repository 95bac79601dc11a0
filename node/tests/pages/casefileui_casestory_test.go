package pages_test

import (
	"testing"

	"serasi/node/tests/webtest"
)

func TestAnEditSaysWhatItChanged(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	w.Send(w.At+"/ubah", w.At, "_versi", w.Ask(w.At+"/ubah").Seen(), "urgency", "3d", "basis", "consent", "need", "kursi roda")
	a := w.Ask(w.At + "?jenis=step")
	w.See(a, "Seberapa mendesak kasusnya dinilai ulang.", "Kebutuhannya diperbarui.")
	if a.Has("Keterangan tentang kasus ini diperbarui") || a.Has("Kerahasiaan kasusnya diubah") {
		t.Error("the story tells of more than what was changed")
	}
}
