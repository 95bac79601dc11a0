package leaks_test

import (
	"archive/zip"
	"bytes"
	"encoding/json"
	"slices"
	"strings"
	"testing"
)

// A guard that never fails may not be looking. These tests hold its parts to small examples.

func TestAMarkerIsFoundInEveryWrapping(t *testing.T) {
	all := markers{}
	word := all.word(&person{name: "erased"}, "addNote.text")
	var archive bytes.Buffer
	w := zip.NewWriter(&archive)
	file, _ := w.Create("notes.txt")
	file.Write([]byte(strings.Repeat("tidur ", 50) + word))
	w.Close()
	row, _ := json.Marshal(map[string][]byte{"body": []byte(`{"text":"` + word + `"}`)})
	for name, data := range map[string][]byte{
		"at the end": []byte("zqz " + word), "in capitals": []byte(strings.ToUpper(word) + "."), "in an archive": archive.Bytes(), "in the bytes of a row": row,
	} {
		if found := all.inRow(data); len(found) != 1 || found[0].written != "addNote.text" {
			t.Errorf("%s: found %v", name, found)
		}
	}
}

func TestAnUnlistedHitAndAStaleExceptionAreNamed(t *testing.T) {
	exceptions := readExceptions(t, []line{{"a line", "erased* | addNote.* | listNotes, timeline | head | leak | why"}})
	var h hits
	h.add(hit{"erased with NIK", "addNote.text", "listNotes", "head"})
	h.add(hit{"erased with NIK", "addNote.text", "timeline", "desk"})
	if got := h.unlisted(exceptions); len(got) != 1 || !strings.HasSuffix(got[0], "erased with NIK | addNote.text | timeline | desk") {
		t.Errorf("unlisted: %q", got)
	}
	if got := staleExceptions(exceptions); len(got) != 1 || !strings.Contains(got[0], `["timeline"]`) {
		t.Errorf("stale: %q", got)
	}
}

func TestAnUnfilledCallOrFieldIsNamed(t *testing.T) {
	var calls []*call
	if err := json.Unmarshal([]byte(`[
		{"operationId":"lendBook","requestBody":{"content":{"application/json":{"schema":{"type":"object","properties":{
			"title":{"type":"string"},"state":{"type":"string","enum":["out"]},"notes":{"type":["array","null"],"items":{"type":"string"}}}}}}}},
		{"operationId":"returnBook"},
		{"operationId":"setShelves"}]`), &calls); err != nil {
		t.Fatal(err)
	}
	w := &world{
		document: &document{calls: calls}, filled: map[string]bool{"lendBook": true, "lendBook.title": true},
		unmarked: list{{"a line", patternsOf("setShelves, lendBook.title"), "why"}},
	}
	var named []string
	for _, fault := range w.unfilled() {
		named = append(named, strings.Fields(fault)[0])
	}
	if !slices.Equal(named, []string{"lendBook.notes", "returnBook"}) {
		t.Errorf("unfilled: %q", named)
	}
	if got := w.unmarked.stale(); len(got) != 1 || !strings.Contains(got[0], `["lendBook.title"]`) {
		t.Errorf("stale: %q", got)
	}
}
