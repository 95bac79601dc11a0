package store

import (
	"context"
	"crypto/cipher"
	"errors"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"time"

	"filippo.io/age"
	"github.com/klauspost/compress/zstd"

	"serasi/node/platform/recoverykey"
)

// snapshotPiece is how much text is compressed at once. Rows of different cases are much alike.
const snapshotPiece = 4 << 20

// A DocumentArchive holds the documents that snapshots share, as SealedDocument reads them.
type DocumentArchive interface {
	// Size returns the length of the archive's copy, if it has one.
	Size(name string) (size int64, found bool)
	// Add copies a document that has just been verified.
	Add(name string, content *io.SectionReader) error
	// Flush makes the added documents durable.
	Flush() error
}

// BytesToArchive returns about how much a snapshot would add to the archive.
func (db *DB) BytesToArchive(archive DocumentArchive) (total uint64, err error) {
	names, err := db.blobNames()
	for _, name := range names {
		if _, found := archive.Size(name); found {
			continue
		}
		if info, err := os.Stat(filepath.Join(db.path(blobFolder), name)); err == nil {
			total += uint64(info.Size()) //nolint:gosec // a length
		}
	}
	return total, err
}

// Snapshot writes a backup that has all rows but only names its documents, and adds to the archive the documents
// that it lacks. As in the copy at backup peers, rows are compressed and packets are left out. Restore reads it.
// A view stays open while the rows are written, so w must be fast.
func (db *DB) Snapshot(ctx context.Context, w io.Writer, recipients string, archive DocumentArchive) (BackupInfo, error) {
	to, err := recoverykey.ParseRecipients(recipients)
	if err != nil {
		return BackupInfo{}, err
	}
	sealed, err := age.Encrypt(w, to...)
	if err != nil {
		return BackupInfo{}, fmt.Errorf("store: encrypt backup: %w", err)
	}
	s := &snapshot{backup: backup{db: db, boxes: map[uint64]cipher.AEAD{}}, text: newPieceText()}
	s.info = BackupInfo{Node: db.cfg.Node, Made: db.cfg.Now().UTC().Truncate(time.Second)}
	s.compressor, err = zstd.NewWriter(nil, zstd.WithEncoderConcurrency(1), zstd.WithWindowSize(1<<20))
	if err != nil {
		return BackupInfo{}, fmt.Errorf("store: %w", err)
	}
	release := db.hold()
	defer release()
	if err := s.write(ctx, sealed, archive); err != nil {
		return BackupInfo{}, err
	}
	return s.info, sealed.Close()
}

// snapshot is one snapshot being written.
type snapshot struct {
	backup
	compressor *zstd.Encoder
	text       pieceText // not written yet
	documents  []ownedDocument
}

type ownedDocument struct {
	name string
	key  uint64 // number of the data key
}

func (s *snapshot) write(ctx context.Context, w io.Writer, archive DocumentArchive) error {
	if err := s.writeRows(ctx, w); err != nil {
		return err
	}
	for _, d := range s.documents {
		if err := ctx.Err(); err != nil {
			return err
		}
		archived, err := s.archiveDocument(d.name, archive)
		if err != nil {
			return fmt.Errorf("back up a document: %w", err)
		}
		if archived {
			s.info.Blobs++
			s.text.add(entryDocument, keyNo(d.key), []byte(d.name))
		}
		if err := s.flushFrom(snapshotPiece); err != nil {
			return err
		}
	}
	if err := archive.Flush(); err != nil {
		return err
	}
	if err := s.flushFrom(0); err != nil {
		return err
	}
	return s.end()
}

// writeRows writes the rows of one moment, and lists the documents of their owners.
func (s *snapshot) writeRows(ctx context.Context, w io.Writer) error {
	tx, err := s.begin(ctx, w, snapshotMagic, incompleteSnapshotMagic)
	if err != nil {
		return err
	}
	defer tx.end()
	if err := s.out.json(frameHeader, header{Node: s.info.Node, Made: s.info.Made, Lacks: s.info.Lacks}); err != nil {
		return err
	}
	c := &cutting{v: tx.view(newMemory()), text: newPieceText(), omits: s.db.notInBackup}
	documents, err := s.listDocuments(c.v)
	if err != nil {
		return err
	}
	owners, err := ownersByAge(tx.cursor(c.v.rows))
	if err != nil {
		return err
	}
	for _, o := range owners {
		if err := ctx.Err(); err != nil {
			return err
		}
		if err := c.wholeOwner(o.key, nil, s.addPart); err != nil {
			return err
		}
		hasRows := c.owner != nil && *c.owner == o.key
		if !hasRows || len(documents[o.at]) == 0 {
			continue
		}
		s.boxes[o.at], err = c.v.box(o.at, false)
		if err != nil {
			return err
		}
		for _, name := range documents[o.at] {
			s.documents = append(s.documents, ownedDocument{name, o.at})
		}
	}
	return tx.outcome(c.endPart(s.addPart))
}

func (db *DB) notInBackup(key string) bool {
	t, owner, id := partsOfKey(key)
	return t == "" || db.cfg.NoBackup(t, owner, id)
}

// listDocuments sorts the documents by their data keys, and counts those whose head is damaged.
func (s *snapshot) listDocuments(v *view) (map[uint64][]string, error) {
	names, err := s.db.blobNames()
	if err != nil {
		return nil, err
	}
	byKey, err := s.db.blobsByKey(names)
	if err != nil {
		return nil, err
	}
	hasKey := make(map[string]bool, len(names))
	for no, owned := range byKey {
		for _, name := range owned {
			hasKey[name] = no <= v.keys.Sequence()+keysMeanwhile
		}
	}
	for _, name := range names {
		if !hasKey[name] && s.db.HasBlob(name) {
			s.leaveOut(fileFrame{Name: name}, errors.New("its head is damaged"))
		}
	}
	return byKey, nil
}

// archiveDocument reports whether the archive has a good copy afterwards. A document never changes, so
// it is read only if it is new or its length is wrong. A damaged original does not replace its copy.
func (s *snapshot) archiveDocument(name string, archive DocumentArchive) (archived bool, err error) {
	path := filepath.Join(s.db.path(blobFolder), name)
	info, err := os.Stat(path)
	if err != nil {
		return false, err
	}
	size, archived := archive.Size(name)
	if archived && size == info.Size()-int64(blobHead) {
		return true, nil
	}
	err = scrubBlob(s.db.cfg.Vault, s.box, path)
	if isSystemFailure(err) {
		return false, err
	}
	if err != nil {
		s.leaveOut(fileFrame{Name: name}, err)
		return archived, nil
	}
	content, file, err := SealedDocument(s.db.cfg.Dir, name)
	if err != nil {
		return false, err
	}
	return true, errors.Join(archive.Add(name, content), file.Close())
}

// addPart joins the parts of a base into larger pieces. A large part stays alone, so that its frame is within maxFrame.
func (s *snapshot) addPart(text []byte) error {
	if err := s.flushFrom(snapshotPiece - len(text)); err != nil {
		return err
	}
	s.text = append(s.text, text[1:]...) // without its pieceFormat
	return nil
}

// flushFrom writes the waiting text if it has at least size bytes.
func (s *snapshot) flushFrom(size int) error {
	if len(s.text) < size {
		return nil
	}
	compressed := s.compressor.EncodeAll(s.text, nil)
	if len(compressed) > maxFrame {
		return errors.New("store: a row is too large for a snapshot")
	}
	s.text = s.text[:1]
	return s.out.frame(framePiece, compressed)
}
