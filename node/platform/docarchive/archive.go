// Package docarchive stores the encrypted documents that daily backups share, each once.
//
// Documents lie in pack files beside the backups. A pack is a ZIP file without compression. A backup names
// documents, not packs, so a pack can be rewritten, and a copy of the folder may hold more packs than it needs.
package docarchive

import (
	"archive/zip"
	"errors"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
)

// Packs end in ".age" as backups do, because scripts copy "*.age". They sort before every backup.
const (
	packPrefix = "0-documents-"
	packSuffix = ".zip.age"
)

// An Archive is the packs of one folder, as Open found them. One goroutine uses it, and only one may change the folder.
type Archive struct {
	dir        string
	packs      []string
	unreadable []string // packs whose table of contents is damaged
	copies     map[string][]location
}

type location struct {
	pack         string
	offset, size int64
}

// Open reads the table of contents of each pack in dir.
func Open(dir string) (*Archive, error) {
	entries, err := os.ReadDir(dir)
	if err != nil {
		return nil, err
	}
	a := &Archive{dir: dir, copies: map[string][]location{}}
	for _, e := range entries {
		pack := e.Name()
		if !strings.HasPrefix(pack, packPrefix) || !strings.HasSuffix(pack, packSuffix) {
			continue
		}
		err := a.index(pack)
		switch {
		case err == nil:
			a.packs = append(a.packs, pack)
		case isDamage(err):
			a.unreadable = append(a.unreadable, pack)
		case !errors.Is(err, fs.ErrNotExist): // a running node may have pruned it
			return nil, err
		}
	}
	return a, nil
}

func (a *Archive) path(name string) string { return filepath.Join(a.dir, name) }

func (a *Archive) index(pack string) error {
	r, err := zip.OpenReader(a.path(pack))
	if err != nil {
		return err
	}
	defer r.Close() //nolint:errcheck // it was only read
	for _, f := range r.File {
		offset, err := f.DataOffset()
		if isDamage(err) {
			continue
		}
		if err != nil {
			return err
		}
		a.copies[f.Name] = append(a.copies[f.Name], location{pack, offset, max(0, f.FileInfo().Size())})
	}
	return nil
}

// isDamage tells bad content and bad sectors from failures that may pass, such as too many open files.
func isDamage(err error) bool {
	var errno syscall.Errno
	return err != nil && (!errors.As(err, &errno) || errno == syscall.EIO || errno == syscall.EINVAL)
}

// Size returns the length of a document, if the archive has it.
func (a *Archive) Size(name string) (size int64, found bool) {
	copies := a.copies[name]
	if len(copies) == 0 {
		return 0, false
	}
	return copies[0].size, true
}

// Find gives take each copy of a document until one is good. The error is fs.ErrNotExist if none is.
func (a *Archive) Find(name string, take func(io.Reader) (good bool, err error)) error {
	for _, at := range a.copies[name] {
		f, err := os.Open(a.path(at.pack))
		if err != nil {
			return err
		}
		good, err := take(untilDamage{io.NewSectionReader(f, at.offset, at.size)})
		_ = f.Close() // it was only read
		if good || err != nil {
			return err
		}
	}
	return fs.ErrNotExist
}

// untilDamage ends at a bad sector, which then costs one document and not the whole restore.
type untilDamage struct{ r io.Reader }

func (u untilDamage) Read(p []byte) (int, error) {
	n, err := u.r.Read(p)
	if isDamage(err) {
		return n, io.EOF
	}
	return n, err
}
