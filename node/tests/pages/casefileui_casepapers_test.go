package pages_test

import (
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/tests/webtest"
)

func TestRecordingsOfEveryPhoneHaveAPlayer(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	recordings := []string{"\x00\x00\x00\x18ftypmp42", "\x00\x00\x00\x18ftyp3gp4", "\x1a\x45\xdf\xa3", "OggS\x00"}
	for _, start := range append(recordings, "%PDF-1.4\n") {
		content := strings.NewReader(start + strings.Repeat("\x00", 64))
		_, err := w.Cases.AddDocument(t.Context(), webtest.Ani, w.C.ID, domain.Document{Kind: "letter", Title: "Persetujuan"}, content)
		w.OK(err)
	}
	if n := strings.Count(w.Ask(w.At+"/dokumen").HTML, "<audio"); n != len(recordings) {
		t.Errorf("%d players for %d recordings and a scan", n, len(recordings))
	}
}
