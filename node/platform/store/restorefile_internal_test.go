package store

import (
	"os"
	"path/filepath"
	"testing"
)

func TestARestoreLeavesNoFileThatItCouldNotSync(t *testing.T) {
	s := &restoring{}
	s.c.Dir, s.file.Folder, s.file.Name = t.TempDir(), packFolder, "packet"
	folder := s.path(packFolder)
	if err := os.Mkdir(folder, 0o700); err != nil {
		t.Fatal(err)
	}
	var err error
	if s.tmp, err = os.Create(filepath.Join(folder, "partial")); err != nil {
		t.Fatal(err)
	}
	if err := s.tmp.Close(); err != nil { // makes Sync fail
		t.Fatal(err)
	}
	if err := s.endFile(); err == nil {
		t.Fatal("the file was taken")
	}
	if err := s.undo(); err != nil {
		t.Error(err)
	}
	if left, err := os.ReadDir(folder); err != nil || len(left) > 0 {
		t.Errorf("left behind: %v, %v", left, err)
	}
}
