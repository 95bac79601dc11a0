package backup

import (
	"context"
	"crypto/sha256"
	"errors"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"serasi/node/folder"
	"serasi/node/membership"
)

const (
	backupName    = "20060102T150405Z" // the time in the name of a backup
	scratchPrefix = ".test-"           // of the folder in which Try restores
)

// A File is one backup. The size of a daily backup leaves out the documents, which it shares with the others.
type File struct {
	File  string    `json:"file"`
	Made  time.Time `json:"made"`
	Bytes int64     `json:"bytes"`
}

// List returns the backups that the node in dir keeps, the newest first.
func List(dir string) ([]File, error) { return listFolder(filepath.Join(dir, "backups")) }

func listFolder(dir string) ([]File, error) {
	entries, err := os.ReadDir(dir)
	if errors.Is(err, os.ErrNotExist) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	var all []File
	for _, e := range entries {
		stem, ok := strings.CutSuffix(e.Name(), ".age")
		made, err := time.Parse(backupName, stem[strings.LastIndexByte(stem, '-')+1:])
		if !ok || err != nil {
			continue // not ours
		}
		info, err := e.Info()
		if errors.Is(err, os.ErrNotExist) { // pruned meanwhile
			continue
		}
		if err != nil {
			return nil, err
		}
		all = append(all, File{File: filepath.Join(dir, e.Name()), Made: made, Bytes: info.Size()})
	}
	slices.SortFunc(all, func(a, b File) int { return b.Made.Compare(a.Made) })
	return all, nil
}

// Try restores a backup into a scratch folder beside it, opens every row
// and file of it, and throws it away. The keys of the copy are only in memory.
// For a backup on read-only media, the scratch folder is in the system's temporary folder.
// A daily backup needs the other files of its folder beside it.
// The error is Invalid if the file does not restore with that recovery key.
func Try(ctx context.Context, cfg folder.Config, path, recovery string) (_ File, err error) {
	f, err := os.Open(path)
	if err != nil {
		return File{}, err
	}
	defer func() { err = errors.Join(err, f.Close()) }()
	dir, err := os.MkdirTemp(filepath.Dir(path), scratchPrefix)
	if err != nil {
		dir, err = os.MkdirTemp("", "serasi"+scratchPrefix)
	}
	if err != nil {
		return File{}, err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(dir)) }()
	cfg.Dir = dir
	made, err := folder.TryRestore(ctx, cfg, f, recovery)
	if err != nil {
		return File{}, err
	}
	size, err := f.Seek(0, io.SeekEnd)
	return File{File: path, Made: made, Bytes: size}, err
}

// KeyFingerprint tells recovery keys apart for people: it is made of the public half.
func KeyFingerprint(recipient string) string {
	return membership.Fingerprint(sha256.Sum256([]byte(strings.TrimSpace(recipient))))
}
