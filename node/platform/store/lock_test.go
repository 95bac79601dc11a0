package store_test

import (
	"os"
	"path/filepath"
	"strconv"
	"testing"

	"golang.org/x/sys/unix"

	"serasi/node/platform/store"
)

func TestCloseFreesTheFolderWhileAChildProcessStarts(t *testing.T) {
	db, c := fresh(t)
	duplicateDescriptorOf(t, filepath.Join(c.Dir, "store.lock"))
	for range 2 {
		if !store.InUse(c.Dir) {
			t.Fatal("an open store is not in use, or asking freed it")
		}
	}
	if err := db.Close(); err != nil {
		t.Fatal(err)
	}
	if store.InUse(c.Dir) {
		t.Fatal("a closed store is still in use")
	}
	open(t, c)
}

// duplicateDescriptorOf does to this process's descriptor of a file what fork does.
func duplicateDescriptorOf(t *testing.T, path string) {
	t.Helper()
	want, err := os.Stat(path)
	if err != nil {
		t.Fatal(err)
	}
	descriptors, err := os.ReadDir("/dev/fd")
	if err != nil {
		t.Fatal(err)
	}
	for _, d := range descriptors {
		if is, err := os.Stat("/dev/fd/" + d.Name()); err != nil || !os.SameFile(is, want) {
			continue
		}
		fd, err := strconv.Atoi(d.Name())
		if err != nil {
			t.Fatal(err)
		}
		duplicate, err := unix.Dup(fd)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = unix.Close(duplicate) })
		return
	}
	t.Fatalf("%s is not open", path)
}
