package pages_test

import (
	"path/filepath"
	"testing"
	"time"

	"go.etcd.io/bbolt"
	"golang.org/x/sys/unix"

	"serasi/replication/pages"
)

func TestAReaderFreesTheFileWhileAChildProcessStarts(t *testing.T) {
	path := filepath.Join(t.TempDir(), "ledger.db")
	openToWrite := func() error {
		db, err := bbolt.Open(path, 0o600, &bbolt.Options{Timeout: time.Millisecond})
		if err != nil {
			return err
		}
		return db.Close()
	}
	if err := openToWrite(); err != nil {
		t.Fatal(err)
	}
	reader, err := pages.OpenReadOnly(path, time.Second)
	if err != nil {
		t.Fatal(err)
	}
	childsCopy, err := unix.Dup(int(reader.File.Fd()))
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = unix.Close(childsCopy) }()
	if openToWrite() == nil {
		t.Error("a writer opened the file beside a reader")
	}
	if err := reader.Close(); err != nil {
		t.Fatal(err)
	}
	if err := openToWrite(); err != nil {
		t.Errorf("after the reader has closed the file: %v", err)
	}
}
