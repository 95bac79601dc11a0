package upgrade

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/platform/durable"
)

const (
	shelfFolder = "releases"
	listFile    = "list.json"
	whole       = ".deb"
	begun       = ".part"
)

// ErrChecksum says that a file is not the one which the officers signed.
var ErrChecksum = domain.Invalid.Because("the package does not have the checksum that the federation officers signed")

// A shelf is the folder of packages. A package gets the name of a whole one only after it was checked.
type shelf string

// PackageFile is where the node of a data folder keeps the package of b.
func PackageFile(dir string, b Build) string { return shelfOf(dir).path(b.Package + whole) }

func shelfOf(dir string) shelf { return shelf(filepath.Join(dir, shelfFolder)) }

func (s shelf) path(name string) string { return filepath.Join(string(s), name) }

// has returns how many bytes of a package are here; all of them only if it was checked.
func (s shelf) has(b Build) int64 {
	if info, err := os.Stat(s.path(b.Package + whole)); err == nil && info.Size() == b.Bytes {
		return b.Bytes
	}
	if info, err := os.Stat(s.path(b.Package + begun)); err == nil {
		return min(info.Size(), b.Bytes-1) // a crash may have come before the check
	}
	return 0
}

// add writes bytes of a package without leaving a gap. The error is ErrChecksum if they complete a package
// that is wrong, of which nothing is then kept.
func (s shelf) add(b Build, offset int64, data []byte) error {
	have := s.has(b)
	if offset < 0 || offset > have || int64(len(data)) > b.Bytes-offset {
		return domain.Conflict.Because("this node has %d of the %d bytes of that package", have, b.Bytes)
	}
	if have == b.Bytes { // it came from a person and from a member at once
		return nil
	}
	if err := os.MkdirAll(string(s), 0o700); err != nil {
		return err
	}
	part := s.path(b.Package + begun)
	f, err := os.OpenFile(part, os.O_CREATE|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	_, err = f.WriteAt(data, offset)
	last := offset+int64(len(data)) == b.Bytes
	if err == nil && last {
		err = f.Sync()
	}
	if err = errors.Join(err, f.Close()); err != nil || !last {
		return err
	}
	if err := checkOrRemove(part, b); err != nil {
		return err
	}
	return durable.Rename(part, s.path(b.Package+whole))
}

func checkOrRemove(path string, b Build) error {
	f, err := os.Open(path)
	if err != nil {
		return err
	}
	err = errors.Join(CopyChecked(io.Discard, f, b.Bytes, b.Package), f.Close())
	if errors.Is(err, ErrChecksum) {
		return errors.Join(err, os.Remove(path))
	}
	return err
}

// CopyChecked copies a file of at most so many bytes. The error is ErrChecksum if it has another checksum.
func CopyChecked(to io.Writer, from io.Reader, most int64, checksum string) error {
	sum := sha256.New()
	n, err := io.Copy(io.MultiWriter(to, sum), io.LimitReader(from, most+1))
	if err == nil && (n > most || hex.EncodeToString(sum.Sum(nil)) != checksum) {
		return ErrChecksum
	}
	return err
}

// clear removes every package but those to keep.
func (s shelf) clear(keep map[string]Build) error {
	files, err := os.ReadDir(string(s))
	for _, f := range files {
		name, _, _ := strings.Cut(f.Name(), ".")
		_, kept := keep[name]
		if !kept && !slices.Contains([]string{listFile, lastSignedFile, failureFile, datesFile}, f.Name()) {
			err = errors.Join(err, os.Remove(s.path(f.Name())))
		}
	}
	return err
}

// saveList writes the list whole or not at all. A withdrawal must outlive a power cut.
func (s shelf) saveList(text []byte) error {
	if err := os.MkdirAll(string(s), 0o700); err != nil {
		return err
	}
	return WriteWhole(s.path(listFile), 0o600, func(f *os.File) error {
		_, err := f.Write(text)
		return err
	})
}

// WriteWhole replaces a file by what write writes. After an error, a crash or a power cut the
// path holds the old file or all of the new one.
func WriteWhole(path string, mode os.FileMode, write func(*os.File) error) error {
	next := path + ".new"
	f, err := os.OpenFile(next, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	err = write(f)
	if err == nil {
		err = f.Chmod(mode)
	}
	if err := errors.Join(err, f.Sync(), f.Close()); err != nil {
		return errors.Join(err, os.Remove(next))
	}
	return durable.Rename(next, path)
}
