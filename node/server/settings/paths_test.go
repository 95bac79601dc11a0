package settings_test

import (
	"os"
	"path/filepath"
	"testing"

	"serasi/node/server/settings"
)

// A folder that is moved to another disk takes the files beside it along, whether its
// settings were written today or by a program that kept whole paths.
func TestMovedFolderFindsItsFiles(t *testing.T) {
	old, now := filepath.Join(t.TempDir(), "old"), filepath.Join(t.TempDir(), "now")
	for _, dir := range []string{old, now} {
		if err := os.MkdirAll(filepath.Join(dir, "srk"), 0o700); err != nil {
			t.Fatal(err)
		}
	}
	for _, name := range []string{"srk.key", "srk/ahead"} { // only where the folder is now
		if err := os.WriteFile(filepath.Join(now, name), nil, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	s := settings.Defaults()
	s.Key, s.Clock, s.Peers = "file:"+filepath.Join(old, "srk.key"), filepath.Join(old, "srk", "ahead"), "/etc/hosts"
	for name, tt := range map[string]struct {
		text  []byte
		found int
	}{"of today": {s.Beside(filepath.Join(old, "srk")).Text(), 0}, "of before": {s.Text(), 2}} {
		file := filepath.Join(now, "srk", "serasi.yaml")
		r, err := settings.Read(settings.Sources{File: file, Text: tt.text})
		if err != nil {
			t.Fatal(err)
		}
		found := r.Find(file)
		if r.Key != "file:"+filepath.Join(now, "srk.key") || r.Clock != filepath.Join(now, "srk", "ahead") || r.Peers != "/etc/hosts" || len(found) != tt.found {
			t.Errorf("%s: %+v, found %v", name, r.Settings, found)
		}
	}
}

// What was typed is meant from where it was typed, and so is what a file of before
// says of a file that is only there.
func TestTypedPathsStayAsTyped(t *testing.T) {
	t.Chdir(t.TempDir())
	if err := os.WriteFile("ahead", nil, 0o600); err != nil {
		t.Fatal(err)
	}
	r, err := settings.Read(settings.Sources{File: "srk/serasi.yaml", Text: []byte("clock: ahead\n"), Flags: map[string]string{"key": "file:srk.key"}})
	if err != nil {
		t.Fatal(err)
	}
	if found := r.Find("srk/serasi.yaml"); r.Clock != "ahead" || r.Key != "file:srk.key" || found != nil {
		t.Errorf("%+v %v", r.Settings, found)
	}
}
