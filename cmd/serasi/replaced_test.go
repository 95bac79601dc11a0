package main

import (
	"archive/zip"
	"bytes"
	"io/fs"
	"strings"
	"testing"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/tests/nodetest"
)

func TestWorkOnAReplacedServerIsExported(t *testing.T) {
	inEmptyFolder(t)
	c := nodetest.StartWithSeats(t, 1, nil, "SRK", "MGL")
	mgl := c.Of("MGL")
	how := nodetest.Comeback{Key: mgl.Backup(), WithFile: true}
	late := mgl.Open("Zqterlambat", nil)
	mgl.Stop()
	old := mgl.OldMachine()
	if _, err := mgl.ComeBack(how); err != nil {
		t.Fatal(err)
	}
	mgl.Start()
	mgl.WaitLevel()
	old.Start()
	c.WaitFor("the old server to know", func() bool { return strings.Contains(string(old.Page("/masuk")), "sudah diganti") })

	var out bytes.Buffer
	args := []string{"--url", old.URL(), "--token-file", tokenOf(t, old, "head"), "replaced", "export", "left"}
	if code := run(t.Context(), args, strings.NewReader(""), &out, &out); code != exit.OK {
		t.Fatalf("exit code %d: %s", code, &out)
	}
	archive, err := zip.OpenReader("left/kasus-" + late.Number + ".zip")
	if err != nil {
		t.Fatalf("%v: %s", err, &out)
	}
	defer archive.Close()
	if page, err := fs.ReadFile(archive, "index.html"); !bytes.Contains(page, []byte("Zqterlambat")) {
		t.Errorf("the archive lacks the person: %v", err)
	}
}
