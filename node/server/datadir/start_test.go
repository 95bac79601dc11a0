package datadir_test

import (
	"archive/zip"
	"bytes"
	"errors"
	"io/fs"
	"path/filepath"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
	"serasi/node/platform/vault"
	"serasi/node/server/datadir"
)

// The power fails when the store is whole and nothing is suspended yet.
func TestARestoreThatWasCutShortIsFinishedAtTheStart(t *testing.T) {
	kept, err := zip.OpenReader("testdata/store-2.zip")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = kept.Close() }()
	backup, err1 := fs.ReadFile(kept, "backup.age")
	recovery, err2 := fs.ReadFile(kept, "recovery.key")
	for name, disk := range map[string]func() (string, error){
		"on the same disk":             func() (string, error) { return "old", nil },
		"on a disk that does not tell": func() (string, error) { return "", errors.New("no time of birth") },
	} {
		t.Run(name, func(t *testing.T) {
			root := filepath.Join(t.TempDir(), "root.key")
			c := datadir.Config{Dir: filepath.Join(t.TempDir(), "SRK"), Key: "file:" + root, Tuning: datadir.Tuning{MinFree: 1}}
			c.Tuning.System.Disk = disk
			made := vault.NewFile(root)
			f, err := datadir.LoadBackup(t.Context(), c, bytes.NewReader(backup), string(recovery))
			if err := errors.Join(err1, err2, made, err); err != nil {
				t.Fatal(err)
			}
			defer func() { _ = f.Close() }()
			err = f.DB.Update(t.Context(), func(tx domain.Tx) error {
				return errors.Join(
					tx.Put(table.Users, domain.NodeOwner, "u", struct{}{}),
					tx.Put(table.Settings, domain.NodeOwner, "disk", "old"),
					tx.Delete(table.Settings, domain.NodeOwner, access.SuspensionRow.ID),
				)
			})
			if err != nil {
				t.Fatal(err)
			}
			before := lastNumber(t, f)
			var s access.Suspension
			row := stored.Setting[access.Suspension]{ID: access.SuspensionRow.ID}
			if err := errors.Join(f.NoticeCopy(), f.Setting(row, &s)); err != nil || s.Cause != access.AfterBackup || s.Known.IsZero() {
				t.Errorf("the suspension is %+v, %v", s, err)
			}
			skipped := lastNumber(t, f)
			if err := f.NoticeCopy(); err != nil || skipped == before || lastNumber(t, f) != skipped {
				t.Errorf("numbers must be skipped once: %s, %s, %s, %v", before, skipped, lastNumber(t, f), err)
			}
		})
	}
}

func lastNumber(t *testing.T, f *datadir.Folder) (last string) {
	t.Helper()
	err := f.DB.View(func(tx domain.Tx) (err error) {
		last, err = tx.Last(table.Numbers, domain.NodeOwner)
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	return last
}
