package docarchive

import (
	"archive/zip"
	"crypto/rand"
	"io"

	"serasi/node/platform/durable"
)

// packSize is where a pack ends. Removing a document rewrites its pack, and needs that much free space.
const packSize = 64 << 20

// A Writer adds documents to an archive. Full packs stay if the backup fails, so that the next one resumes.
type Writer struct {
	*Archive
	file *durable.File // nil between packs
	zip  *zip.Writer
	size int64
}

// Add appends a document. It is durable after Flush, and the next Open finds it. After an error, call Discard.
func (w *Writer) Add(name string, content *io.SectionReader) error {
	if w.file == nil {
		file, err := durable.Create(w.path(packPrefix + rand.Text() + packSuffix))
		if err != nil {
			return err
		}
		w.file, w.zip, w.size = file, zip.NewWriter(file), 0
	}
	entry, err := w.zip.CreateHeader(&zip.FileHeader{Name: name, Method: zip.Store})
	if err != nil {
		return err
	}
	if _, err := io.CopyN(entry, content, content.Size()); err != nil {
		return err
	}
	w.size += content.Size()
	if w.size < packSize {
		return nil
	}
	return w.Flush()
}

// Flush finishes the open pack.
func (w *Writer) Flush() error {
	if w.file == nil {
		return nil
	}
	defer w.Discard()
	if err := w.zip.Close(); err != nil {
		return err
	}
	return w.file.Commit()
}

// Discard removes the open pack.
func (w *Writer) Discard() {
	if w.file != nil {
		w.file.Discard()
		w.file = nil
	}
}
