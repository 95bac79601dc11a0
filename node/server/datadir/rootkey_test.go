package datadir_test

import (
	"archive/zip"
	"bytes"
	"errors"
	"io/fs"
	"os"
	"path/filepath"
	"testing"

	"serasi/node/domain"
	"serasi/node/platform/recoverykey"
	"serasi/node/platform/vault"
	"serasi/node/server/datadir"
)

func noError(t *testing.T, errs ...error) {
	t.Helper()
	if err := errors.Join(errs...); err != nil {
		t.Fatal(err)
	}
}

func withNewRootKey(t *testing.T, c datadir.Config) datadir.Config {
	t.Helper()
	path := filepath.Join(t.TempDir(), "root.key")
	noError(t, vault.NewFile(path))
	c.Key = "file:" + path
	return c
}

// escrowedFolder restores the backup of an earlier release, whose recovery key then opens the folder too.
func escrowedFolder(t *testing.T) (c datadir.Config, recovery, number string) {
	t.Helper()
	kept, err := zip.OpenReader("testdata/store-2.zip")
	noError(t, err)
	defer kept.Close()
	backup, err1 := fs.ReadFile(kept, "backup.age")
	key, err2 := fs.ReadFile(kept, "recovery.key")
	recipient, err3 := recoverykey.RecipientOf(string(key))
	c = withNewRootKey(t, datadir.Config{Dir: filepath.Join(t.TempDir(), "SRK"), Tuning: datadir.Tuning{MinFree: 1}})
	f, err := datadir.LoadBackup(t.Context(), c, bytes.NewReader(backup), string(key))
	noError(t, err1, err2, err3, err)
	number = lastNumber(t, f)
	noError(t, f.EscrowRootKey(recipient), f.Close())
	return c, string(key), number
}

func mustOpen(t *testing.T, c datadir.Config, number string) {
	t.Helper()
	f, err := datadir.Open(c, nil)
	noError(t, err)
	defer f.Close()
	if got := lastNumber(t, f); got != number {
		t.Errorf("the last case number is %s, and was %s", got, number)
	}
}

func TestTheRecoveryKeyReplacesALostRootKey(t *testing.T) {
	former, recovery, number := escrowedFolder(t)
	_, other, _ := recoverykey.New()
	if err := datadir.ReplaceRootKey(t.Context(), withNewRootKey(t, former), other); !errors.Is(err, domain.Invalid) {
		t.Fatalf("with another key: %v", err)
	}
	mustOpen(t, former, number)
	for range 2 {
		next := withNewRootKey(t, former)
		noError(t, datadir.ReplaceRootKey(t.Context(), next, recovery))
		mustOpen(t, next, number)
		if _, err := datadir.Open(former, nil); !errors.Is(err, vault.ErrRoot) {
			t.Fatalf("with the former root key: %v", err)
		}
		former = next
	}
}

// The power fails while two epochs exist under two root keys, and the new root key is lost too.
func TestAnInterruptedReplacementOfTheRootKeyIsRepeated(t *testing.T) {
	c, recovery, number := escrowedFolder(t)
	recipient, _ := recoverykey.RecipientOf(recovery)
	lost, _ := datadir.KeySource(withNewRootKey(t, c))
	keys, err := vault.OpenFromEscrow(filepath.Join(c.Dir, "kek"),
		func(b []byte) ([]byte, error) { return recoverykey.Unseal(recovery, b) }, lost)
	noError(t, err)
	noError(t, keys.WriteEscrow(func(b []byte) ([]byte, error) { return recoverykey.SealFor(recipient, b) }))
	_, err1 := keys.Settle(0)
	_, err2 := keys.Prepare()
	c = withNewRootKey(t, c)
	noError(t, err1, err2, datadir.ReplaceRootKey(t.Context(), c, recovery))
	mustOpen(t, c, number)
}

func TestTheEscrowFileOfFormat1Opens(t *testing.T) {
	dir := t.TempDir()
	noError(t, os.CopyFS(dir, os.DirFS("testdata/escrow-1")))
	recovery, err := os.ReadFile("../backup/recoverysheet/testdata/sheet-1.key")
	noError(t, err)
	next, _ := datadir.KeySource(withNewRootKey(t, datadir.Config{}))
	_, err = vault.OpenFromEscrow(dir, func(b []byte) ([]byte, error) { return recoverykey.Unseal(string(recovery), b) }, next)
	noError(t, err)
}
