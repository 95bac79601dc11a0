package datadir

import (
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"sync"

	"serasi/node/domain"
	"serasi/node/platform/docarchive"
	"serasi/node/platform/store"
)

// incompleteMarker names the file by which an admin accepts a daily backup that lacks documents.
func incompleteMarker(backup string) string { return backup + ".incomplete" }

// documentsBeside finds the documents of a daily backup in its folder, if the backup is an open file. A backup
// that lacks documents is refused: most likely it was copied alone, and they can still be fetched.
func documentsBeside(backup io.Reader) store.SnapshotDocuments {
	file, ok := backup.(interface{ Name() string })
	if !ok {
		return store.SnapshotDocuments{}
	}
	open := sync.OnceValues(func() (*docarchive.Archive, error) {
		path, err := filepath.EvalSymlinks(file.Name())
		if err != nil { // a pipe
			return nil, fs.ErrNotExist
		}
		return docarchive.Open(filepath.Dir(path))
	})
	return store.SnapshotDocuments{
		Find: func(name string, take func(io.Reader) (bool, error)) error {
			archive, err := open()
			if err != nil {
				return err
			}
			return archive.Find(name, take)
		},
		Missing: func(count int) error {
			marker := incompleteMarker(file.Name())
			if _, err := os.Stat(marker); err == nil {
				return nil
			}
			return domain.Invalid.Because(
				"%d documents are missing or damaged: put all files of the backup folder beside this one. To restore without them, create the file %s",
				count, marker)
		},
	}
}
