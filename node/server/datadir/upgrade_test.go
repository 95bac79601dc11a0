package datadir_test

import (
	"archive/zip"
	"bytes"
	"errors"
	"io/fs"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/server/datadir"
)

// testdata/store-2.zip has a folder and a backup that a node of store format 2 wrote. One worker
// opened a secret episode after an ordinary one, and for somebody else an ordinary one after a secret one.
func TestClaimsOfFormat2GoUnderTheirCases(t *testing.T) {
	want := map[string]string{
		"00001": "Sri Contoh, Jalan Biasa",
		"00002": "Sri Contoh, Jalan Biasa, Melati, Rumah Aman",
		"00003": "Budi Contoh, Rumah Singgah, Budi C.",
		"00004": "Budi C.",
	}
	kept, err := zip.OpenReader("testdata/store-2.zip")
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = kept.Close() }()
	backup, err1 := fs.ReadFile(kept, "backup.age")
	recovery, err2 := fs.ReadFile(kept, "recovery.key")
	if err := errors.Join(err1, err2); err != nil {
		t.Fatal(err)
	}
	for name, open := range map[string]func(datadir.Config) (*datadir.Folder, error){
		"the folder": func(c datadir.Config) (*datadir.Folder, error) { return datadir.Open(c, nil) },
		"the folder on a nearly full disk": func(c datadir.Config) (*datadir.Folder, error) {
			c.Tuning.MinFree = 0
			c.Tuning.System.Room = func(string) (uint64, uint64, error) { return 50e6, 100e9, nil }
			return datadir.Open(c, nil)
		},
		"the backup": func(c datadir.Config) (*datadir.Folder, error) {
			c.Dir += "-restored"
			return datadir.LoadBackup(t.Context(), c, bytes.NewReader(backup), string(recovery))
		},
	} {
		t.Run(name, func(t *testing.T) {
			dir := t.TempDir()
			root := filepath.Join(dir, "root.key")
			if err := errors.Join(os.CopyFS(dir, kept), os.Chmod(root, 0o600)); err != nil {
				t.Fatal(err)
			}
			f, err := open(datadir.Config{Dir: filepath.Join(dir, "SRK"), Key: "file:" + root, Tuning: datadir.Tuning{MinFree: 1}})
			if err != nil {
				t.Fatal(err)
			}
			got, err := claimsByNumber(f)
			if err := errors.Join(err, f.Close()); err != nil || !maps.Equal(got, want) {
				t.Errorf("the cases have %q, %v", got, err)
			}
		})
	}
}

func claimsByNumber(f *datadir.Folder) (map[string]string, error) {
	got := map[string]string{}
	return got, f.DB.View(func(tx domain.Tx) error {
		return tx.All(table.Cases, func(_, _ string, decode func(any) error) (bool, error) {
			var c domain.Case
			if err := decode(&c); err != nil {
				return false, err
			}
			p, err := domain.PersonOf(tx, c)
			var values []string
			for _, claim := range p.Claims {
				if claim.Kind != domain.DetailSex && claim.Kind != domain.DetailBorn {
					values = append(values, claim.Value)
				}
			}
			got[c.Number[len(c.Number)-len("00001"):]] = strings.Join(values, ", ")
			return true, err
		})
	})
}
