package web_test

import (
	"strings"
	"testing"

	"serasi/node/casework"
)

func TestRecordingsOfEveryPhoneHaveAPlayer(t *testing.T) {
	w := newCaseWorld(t)
	recordings := []string{"\x00\x00\x00\x18ftypmp42", "\x00\x00\x00\x18ftyp3gp4", "\x1a\x45\xdf\xa3", "OggS\x00"}
	for _, start := range append(recordings, "%PDF-1.4\n") {
		content := strings.NewReader(start + strings.Repeat("\x00", 64))
		_, err := w.load.AddDocument(t.Context(), ani, w.c.ID, casework.Document{Kind: "letter", Title: "Persetujuan"}, content)
		w.ok(err)
	}
	if n := strings.Count(w.ask(w.at+"/dokumen").body, "<audio"); n != len(recordings) {
		t.Errorf("%d players for %d recordings and a scan", n, len(recordings))
	}
}
