package docarchive

import (
	"archive/zip"
	"context"
	"errors"
	"io"
	"io/fs"
	"os"
)

// CopyFrom adds the sound documents of source that w lacks, and flushes them. Source may change meanwhile.
func (w *Writer) CopyFrom(ctx context.Context, source *Archive) error {
	for _, pack := range source.packs {
		if err := w.copyPack(ctx, source.path(pack)); err != nil {
			return err
		}
	}
	return w.Flush()
}

// copyPack reads the table of contents again, because the pack may have been rewritten since it was indexed.
func (w *Writer) copyPack(ctx context.Context, path string) error {
	file, err := os.Open(path)
	if errors.Is(err, fs.ErrNotExist) { // pruned meanwhile
		return nil
	}
	if err != nil {
		return err
	}
	defer file.Close() //nolint:errcheck // it was only read
	info, err := file.Stat()
	if err != nil {
		return err
	}
	pack, err := zip.NewReader(file, info.Size())
	if err != nil {
		return err
	}
	for _, document := range pack.File {
		if err := ctx.Err(); err != nil {
			return err
		}
		if _, copied := w.Size(document.Name); copied {
			continue
		}
		if err := w.copyDocument(file, document); err != nil {
			return err
		}
	}
	return nil
}

// copyDocument skips a damaged document, which would otherwise get a fresh checksum and never be replaced.
func (w *Writer) copyDocument(pack io.ReaderAt, document *zip.File) error {
	err := verifyChecksum(document)
	if isDamage(err) {
		return nil
	}
	if err != nil {
		return err
	}
	offset, err := document.DataOffset()
	if err != nil {
		return err
	}
	return w.Add(document.Name, io.NewSectionReader(pack, offset, document.FileInfo().Size()))
}
