package features_test

import (
	"bytes"
	"encoding/base64"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"strings"
	"testing"

	"serasi/node/care/fieldwork"
	"serasi/node/cases/phoneseal"
	"serasi/node/domain"
)

// goldenEntryFile was sealed by the page's script, to the key of 32 sevens. It never changes.
func goldenEntryFile(t testing.TB) []byte {
	text, err := os.ReadFile("testdata/entries-1.json")
	if err != nil {
		t.Fatal(err)
	}
	return text
}

func TestAFileOfEntriesOfVersion1Opens(t *testing.T) {
	file, err := fieldwork.ParseEntryFile(bytes.NewReader(goldenEntryFile(t)))
	if err != nil {
		t.Fatal(err)
	}
	var texts []string
	for _, e := range file.Entries {
		sealed, err1 := base64.StdEncoding.DecodeString(e.Sealed)
		plain, err2 := phoneseal.Open(bytes.Repeat([]byte{7}, 32), fieldwork.SealPurpose, string(e.Writer), sealed)
		opened, err3 := fieldwork.ParseEntry(plain)
		if err := errors.Join(err1, err2, err3); err != nil {
			t.Fatal(err)
		}
		texts = append(texts, opened.Values.One("text"))
	}
	if !slices.Equal(texts, []string{"Atapnya bocor", "Sudah diperbaiki"}) || file.Saved.Year() != 2026 {
		t.Errorf("saved at %v: %q", file.Saved, texts)
	}
}

func TestABadFileOfEntriesIsRefusedWithItsReason(t *testing.T) {
	golden := string(goldenEntryFile(t))
	with := func(entries string) string {
		return `{"format":"serasi field entries","version":1,"entries":[` + entries + `]}`
	}
	for name, c := range map[string]struct{ text, words string }{
		"empty":          {"", "no complete file"},
		"cut off":        {golden[:len(golden)/2], "no complete file"},
		"another format": {strings.Replace(golden, "field entries", "form", 1), "no complete file"},
		"no entries":     {with(""), "no complete file"},
		"many entries":   {with(strings.Repeat("{},", 2000) + "{}"), "no complete file"},
		"a large entry":  {with(fmt.Sprintf(`{"sealed":%q}`, strings.Repeat("A", 1<<20+1))), "no complete file"},
		"later":          {`{"entries":"other","format":"serasi field entries","version":2}`, "later release"},
		"large":          {golden + strings.Repeat(" ", 25<<20), "larger than 25 MiB"},
	} {
		_, err := fieldwork.ParseEntryFile(strings.NewReader(c.text))
		if faults := domain.FieldErrors(err); len(faults) != 1 || !strings.Contains(faults[0].Words, c.words) {
			t.Errorf("%s: %v", name, err)
		}
	}
}

func FuzzParseEntryFile(f *testing.F) {
	f.Add(goldenEntryFile(f))
	f.Add([]byte(`{"format":"serasi field entries","version":1,"entries":[null],"entries":[{}]}`))
	f.Fuzz(func(t *testing.T, text []byte) {
		file, err := fieldwork.ParseEntryFile(bytes.NewReader(text))
		if err != nil {
			if !errors.Is(err, domain.Invalid) {
				t.Fatal(err)
			}
			return
		}
		written, err := json.Marshal(map[string]any{"format": file.Format, "version": file.Version, "entries": file.Entries})
		if err != nil {
			t.Fatal(err)
		}
		again, err := fieldwork.ParseEntryFile(bytes.NewReader(written))
		if err != nil || !slices.Equal(again.Entries, file.Entries) {
			t.Errorf("written anew, the file has other entries: %v", err)
		}
	})
}
