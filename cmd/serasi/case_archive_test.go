package main

import (
	"archive/zip"
	"bytes"
	"errors"
	"io/fs"
	"net/http"
	"os"
	"slices"
	"strings"
	"testing"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/domain"
	"serasi/node/tests/nodetest"
)

var _ = addAsking(map[string]askingVerb{"case archive": {domain.Export, "arsip"}})

func TestTheHeadArchivesAllCasesAndLearnsWhichAreLeftOut(t *testing.T) {
	inEmptyFolder(t)
	c := nodetest.Start(t, nil, "TMG")
	b := c.Of("TMG")
	open, closed, restricted := b.Open("Rizal", nil), b.Open("Dewi", nil), b.Open("Tumini", nil)
	terminalAt(t, c, "TMG", "worker")("case settle Dewi --given informasi --destination rumah", "closed")
	b.Must("head", http.MethodPut, "/cases/"+string(restricted.ID)+"/restriction", map[string]any{"why": "diminta oleh orangnya"}, nil)

	var out bytes.Buffer
	args := []string{"--url", b.URL(), "--token-file", tokenOf(t, b, "head"), "case", "archive", "arsip"}
	code := run(t.Context(), args, strings.NewReader(""), &out, &out)
	if code != exit.Failed || !strings.Contains(out.String(), restricted.Number) {
		t.Errorf("the restricted case is not reported: exit code %d: %s", code, &out)
	}
	if saved, err := os.ReadDir("arsip"); len(saved) != 2 {
		t.Fatalf("saved %v: %v", saved, err)
	}
	for name, file := range map[string]string{"Rizal": open.Number + "-" + string(open.ID), "Dewi": closed.Number + "-" + string(closed.ID)} {
		archive, err := zip.OpenReader("arsip/kasus-" + file + ".zip")
		if err != nil {
			t.Fatal(err)
		}
		if page, err := fs.ReadFile(archive, "index.html"); !bytes.Contains(page, []byte(name)) {
			t.Errorf("the archive lacks %s: %v", name, err)
		}
		_ = archive.Close() // only read
	}
}

func TestArchivingGoesOnWhereItStopped(t *testing.T) {
	inEmptyFolder(t)
	b := nodetest.Start(t, nil, "TMG").Of("TMG")
	var files []string
	for _, name := range []string{"Rizal", "Dewi"} {
		c := b.Open(name, nil)
		files = append(files, "arsip/kasus-"+c.Number+"-"+string(c.ID)+".zip")
	}
	if err := errors.Join(os.Mkdir("arsip", 0o700), os.WriteFile(files[0], []byte("earlier"), 0o600)); err != nil {
		t.Fatal(err)
	}
	signedIn := []string{"--url", b.URL(), "--token-file", tokenOf(t, b, "head"), "case"}
	for _, tt := range []struct{ command, file, begins string }{
		{"archive arsip --continue", files[0], "earlier"},
		{"archive arsip --continue", files[1], "PK"},
		{"archive arsip", files[0], "PK"},
		{"export kasus.xlsx", "kasus.xlsx", "PK"},
	} {
		var out bytes.Buffer
		code := run(t.Context(), slices.Concat(signedIn, strings.Fields(tt.command)), strings.NewReader(""), &out, &out)
		if content, err := os.ReadFile(tt.file); code != 0 || !bytes.HasPrefix(content, []byte(tt.begins)) {
			t.Errorf("after %s, %s does not begin with %q: exit code %d, %v: %s", tt.command, tt.file, tt.begins, code, err, &out)
		}
	}
}
