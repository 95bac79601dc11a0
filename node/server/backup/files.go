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

	"serasi/node/cluster/membership"
	"serasi/node/server/datadir"
)

const (
	backupName    = "20060102T150405Z" // the time in the name of a backup
	incompleteTag = "-incomplete-"     // before that time, if rows are missing
	scratchPrefix = ".test-"           // of the folder in which Try restores
)

// A File is one backup. The size of a daily backup leaves out the documents, which it shares with the others.
type File struct {
	File  string    `json:"file"`
	Made  time.Time `json:"made"`
	Bytes int64     `json:"bytes"`

	Incomplete bool `json:"incomplete,omitempty"` // the node had lost rows by then

	// Only Try counts these.
	DamagedPlaces    int `json:"damagedPlaces,omitempty"`
	DamagedCases     int `json:"damagedCases,omitempty"` // at most
	MissingDocuments int `json:"missingDocuments,omitempty"`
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
		incomplete := strings.Contains(stem, incompleteTag)
		all = append(all, File{File: filepath.Join(dir, e.Name()), Made: made, Bytes: info.Size(), Incomplete: incomplete})
	}
	slices.SortFunc(all, func(a, b File) int { return b.Made.Compare(a.Made) })
	return all, nil
}

// Try restores a backup into a scratch folder beside it, opens every row
// and file of it, and throws it away. The keys of the copy are only in memory.
// For a backup on read-only media, the scratch folder is in the system's temporary folder.
// A daily backup needs the other files of its folder beside it.
// The error is Invalid if the file does not restore with that recovery key.
// Unless look is nil, it may read the restored folder.
func Try(ctx context.Context, cfg datadir.Config, path, recovery string, look func(*datadir.Folder) error) (_ File, err error) {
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
	tried, err := datadir.TryRestore(ctx, cfg, f, recovery, look)
	if err != nil {
		return File{}, err
	}
	size, err := f.Seek(0, io.SeekEnd)
	file := File{File: path, Made: tried.Made, Bytes: size, MissingDocuments: tried.Documents}
	if d := tried.Lacks; d != nil {
		file.Incomplete, file.DamagedPlaces, file.DamagedCases = true, d.Places(), d.Cases
	}
	return file, err
}

// Complete returns the backups of the node in dir that lack no rows, the newest first.
func Complete(dir string) ([]File, error) {
	files, err := List(dir)
	return slices.DeleteFunc(files, func(f File) bool { return f.Incomplete }), err
}

// KeyFingerprint tells recovery keys apart for people: it is made of the public half.
func KeyFingerprint(recipient string) string {
	return membership.Fingerprint(sha256.Sum256([]byte(strings.TrimSpace(recipient))))
}

// CodeIn returns the code of the balai whose daily backups are in the data folder dir, or "" if there are none.
func CodeIn(dir string) string {
	files, _ := Complete(dir) // an unreadable folder tells nothing
	if len(files) == 0 {
		return ""
	}
	name := filepath.Base(files[0].File)
	return name[:max(0, strings.LastIndexByte(name, '-'))]
}
