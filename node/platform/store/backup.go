package store

import (
	"context"
	"crypto/cipher"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"os"
	"path/filepath"
	"strings"
	"syscall"
	"time"

	"filippo.io/age"
	"go.etcd.io/bbolt"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/recoverykey"
)

// BackupInfo says what a backup holds.
type BackupInfo struct {
	Node    string    `json:"node"`
	Made    time.Time `json:"made"`
	Rows    int64     `json:"rows"`
	Keys    int64     `json:"keys"`
	Blobs   int64     `json:"blobs"`
	Packets int64     `json:"packets"`
	Bytes   int64     `json:"bytes"`             // before encryption
	Digest  string    `json:"digest"`            // SHA-256 of the content, hex
	Damaged int       `json:"damaged,omitempty"` // blobs that were left out because they do not open; only Backup knows

	Lacks *Damage `json:"lacks,omitempty"` // the rows that the store had lost; nil if none
}

// header is the first frame of a backup.
type header struct {
	Node   string              `json:"node"`
	Made   time.Time           `json:"made"`
	Schema map[table.Name]byte `json:"schema"` // tables beyond schema version 1
	Lacks  *Damage             `json:"lacks,omitempty"`
}

// fileFrame announces a file; frames of its data follow.
type fileFrame struct {
	Folder string `json:"folder"` // blobs or packets
	Name   string `json:"name"`
	Size   int64  `json:"size"`
}

// trailer is the last frame.
type trailer struct {
	Rows    int64  `json:"rows"`
	Keys    int64  `json:"keys"`
	Blobs   int64  `json:"blobs"`
	Packets int64  `json:"packets"`
	Digest  string `json:"digest"` // of all before this frame
}

// Backup writes an encrypted copy of the node to w, for any of the age
// recipients, one a line. It holds the rows as they are at one moment, all
// blobs and packets, and the data keys to read them; not the rows of
// Config.NoBackup. The node goes on meanwhile, however slow w is.
//
// The error is Invalid if a recipient is not one. After an error what w got is
// not a backup, and Restore refuses it.
func (db *DB) Backup(ctx context.Context, w io.Writer, recipients string) (BackupInfo, error) {
	to, err := recoverykey.ParseRecipients(recipients)
	if err != nil {
		return BackupInfo{}, err
	}
	b := &backup{
		db:    db,
		info:  BackupInfo{Node: db.cfg.Node, Made: db.cfg.Now().UTC().Truncate(time.Second)},
		seen:  map[uint64]bool{},
		boxes: map[uint64]cipher.AEAD{},
	}
	release := db.hold()
	defer release()
	if err := b.run(ctx, w, to); err != nil {
		return BackupInfo{}, err
	}
	return b.info, nil
}

// CheckRecipients returns Invalid if backups for them could not be made, or not be
// tested.
func CheckRecipients(recipients string) error {
	_, _, err := TrialKey(recipients)
	return err
}

// TrialKey makes a key pair by which a backup for recipients can be tested, too: both
// must be of one kind, and only the attempt tells. The error is Invalid if there is no
// such kind.
func TrialKey(recipients string) (recipient, identity string, err error) {
	to, err := recoverykey.ParseRecipients(recipients)
	if err != nil {
		return "", "", err
	}
	hybrid, err := age.GenerateHybridIdentity()
	if err != nil {
		return "", "", fmt.Errorf("store: test key: %w", err)
	}
	if _, err := age.Encrypt(io.Discard, append(to, hybrid.Recipient())...); err == nil {
		return hybrid.Recipient().String(), hybrid.String(), nil
	}
	classic, err := age.GenerateX25519Identity() //nolint:staticcheck // age mixes no post-quantum key with this recovery key
	if err != nil {
		return "", "", fmt.Errorf("store: test key: %w", err)
	}
	if _, err := age.Encrypt(io.Discard, append(to, classic.Recipient())...); err != nil {
		return "", "", domain.Invalid.Because("backups cannot be made for these recovery keys: take one, from serasi recovery new")
	}
	return classic.Recipient().String(), classic.String(), nil
}

// backup is one backup being written.
type backup struct {
	db    *DB
	out   *frameWriter
	info  BackupInfo
	seen  map[uint64]bool        // data keys written
	boxes map[uint64]cipher.AEAD // of the owners of blobs
}

// run writes the rows to a spool first, because a client may be slow and a long
// view keeps old pages alive. The spool is a part of the encrypted backup
// itself, so nothing plain is on the disk.
func (b *backup) run(ctx context.Context, w io.Writer, to []age.Recipient) error {
	spool, err := os.CreateTemp(b.db.cfg.Dir, halfMade+"backup-")
	if err != nil {
		return fileErr(err)
	}
	defer func() { _, _ = spool.Close(), os.Remove(spool.Name()) }() // what it holds is of no use alone
	turn := &switchWriter{w: spool}
	sealed, err := age.Encrypt(turn, to...)
	if err != nil {
		return fmt.Errorf("store: encrypt backup: %w", err)
	}
	files, err := b.rows(ctx, sealed)
	if err != nil {
		return fileErr(err)
	}
	if _, err := spool.Seek(0, io.SeekStart); err != nil {
		return fileErr(err)
	}
	if _, err := copyUpTo(ctx, w, spool, 1<<62); err != nil {
		return err
	}
	turn.w = w
	if err := b.files(ctx, files); err != nil {
		return err
	}
	if err := b.end(); err != nil {
		return err
	}
	if err := sealed.Close(); err != nil {
		return fmt.Errorf("store: encrypt backup: %w", err)
	}
	return nil
}

// switchWriter is a writer whose target can change: first the spool, then the client.
type switchWriter struct{ w io.Writer }

func (t *switchWriter) Write(p []byte) (int, error) { return t.w.Write(p) }

// begin takes the moment of the backup, and writes the magic that fits it.
func (b *backup) begin(ctx context.Context, w io.Writer, magic, ifIncomplete string) (*reader, error) {
	r, err := b.db.verified(ctx)
	if err != nil {
		return nil, err
	}
	if b.info.Lacks = r.damage; r.damage != nil {
		magic = ifIncomplete
	}
	if b.out, err = newFrameWriter(w, magic); err != nil {
		r.end()
		return nil, err
	}
	return r, nil
}

// rows writes header, rows and data keys as of one moment, and lists the files
// of that moment. No file goes while the backup holds them.
func (b *backup) rows(ctx context.Context, w io.Writer) (files []fileFrame, err error) {
	tx, err := b.begin(ctx, w, backupMagic, incompleteBackupMagic)
	if err != nil {
		return nil, err
	}
	defer tx.end()
	if files, err = b.list(); err != nil {
		return nil, err
	}
	head := header{Node: b.info.Node, Made: b.info.Made, Schema: map[table.Name]byte{}, Lacks: b.info.Lacks}
	if err := b.out.json(frameHeader, head); err != nil {
		return nil, err
	}
	keys, v := tx.Bucket(keysBucket), tx.view(newMemory())
	var owner []byte // the entry of the owner of the rows that follow
	cur := tx.cursor(v.rows)
	for key, value := cur.Seek(nil); key != nil; key, value = cur.Next() {
		if err := ctx.Err(); err != nil {
			return nil, err
		}
		t, name, id, err := splitKey(key)
		if err != nil {
			return nil, err
		}
		if t == "" {
			owner = value
			continue
		}
		if b.db.cfg.NoBackup(t, name, id) {
			continue
		}
		if owner != nil { // an owner's key is saved only if one of its rows is
			if err := b.owner(keys, name, owner); err != nil {
				return nil, err
			}
			owner = nil
		}
		// Restore would refuse the whole backup, and it would push good ones out.
		if _, _, err := v.open(cell{key: key, value: value, listed: true}); err != nil {
			return nil, fmt.Errorf("back up table %s: %w", t, err)
		}
		if err := b.out.row(key, value); err != nil {
			return nil, err
		}
		b.info.Rows++
	}
	return files, tx.outcome(b.skipOrphans(v, files))
}

// owner writes the data key of an owner and the entry that names it.
func (b *backup) owner(keys *bbolt.Bucket, name string, entry []byte) error {
	no, err := readKeyNo(entry)
	if err != nil {
		return err
	}
	if err := b.key(keys, no); err != nil {
		return err
	}
	return b.out.row(ownerKey(name), entry)
}

func (b *backup) key(keys *bbolt.Bucket, no uint64) error {
	if b.seen[no] {
		return nil
	}
	b.seen[no] = true
	raw, err := b.db.cfg.Vault.Unwrap(keyPlace(no), keys.Get(keyNo(no)))
	if err != nil {
		return fmt.Errorf("store: data key %d: %w", no, err)
	}
	defer clear(raw)
	b.info.Keys++
	return b.out.frame(frameKey, keyNo(no), raw)
}

// skipOrphans leaves out of files the blobs whose owner is not in the backup:
// those just written and not named by a row, and those that were shredded.
func (b *backup) skipOrphans(v *view, files []fileFrame) error {
	for i, f := range files {
		if f.Folder != blobFolder {
			continue
		}
		file, err := os.Open(filepath.Join(b.db.path(blobFolder), f.Name))
		if err != nil {
			return fmt.Errorf("store: backup: %w", err)
		}
		no, err := readBlobHead(file)
		_ = file.Close() // it was only read
		switch {
		case isSystemFailure(err):
			return fmt.Errorf("back up a document: %w", err)
		case err != nil:
			b.leaveOut(f, err)
		case no > v.keys.Sequence()+keysMeanwhile:
			b.leaveOut(f, errors.New("it names a key that never was"))
		case b.seen[no]:
			if b.boxes[no], err = v.box(no, false); err != nil {
				return err
			}
			continue
		}
		files[i].Folder = ""
	}
	return nil
}

// keysMeanwhile is more data keys than can be made between the view of a backup and its list of files.
const keysMeanwhile = 1 << 16

// isSystemFailure reports whether a file may be sound although it could not be read, as with too many
// open files. A bad sector counts as damage: otherwise no backup would ever succeed on that disk.
func isSystemFailure(err error) bool {
	var failed *fs.PathError
	return errors.As(err, &failed) && (failed.Op == "open" || !errors.Is(err, syscall.EIO))
}

func (b *backup) leaveOut(f fileFrame, why error) {
	b.info.Damaged++
	b.db.Documents().Suspect(f.Name)
	b.db.cfg.Log.Error("a damaged document is left out of the backup", "blob", f.Name, "err", why)
}

func (b *backup) box(no uint64) (cipher.AEAD, error) {
	if b.boxes[no] == nil {
		return nil, errors.New("store: blob changed during the backup")
	}
	return b.boxes[no], nil
}

func (b *backup) list() (files []fileFrame, err error) {
	for _, folder := range []string{blobFolder, packFolder} {
		entries, err := os.ReadDir(b.db.path(folder))
		if err != nil {
			return nil, fmt.Errorf("store: backup: %w", err)
		}
		for _, e := range entries {
			info, err := e.Info()
			if errors.Is(err, fs.ErrNotExist) || strings.HasPrefix(e.Name(), halfMade) || strings.HasSuffix(e.Name(), partSuffix) {
				continue
			}
			if err != nil {
				return nil, fmt.Errorf("store: backup: %w", err)
			}
			files = append(files, fileFrame{folder, e.Name(), info.Size()})
		}
	}
	return files, nil
}

func (b *backup) files(ctx context.Context, files []fileFrame) error {
	buf := make([]byte, dataFrame)
	for _, f := range files {
		if f.Folder == "" {
			continue
		}
		if f.Folder == blobFolder { // Restore refuses a backup with a blob that does not open
			err := scrubBlob(b.db.cfg.Vault, b.box, filepath.Join(b.db.path(blobFolder), f.Name))
			if isSystemFailure(err) {
				return fmt.Errorf("back up a document: %w", err)
			}
			if err != nil {
				b.leaveOut(f, err)
				continue
			}
		}
		if err := b.file(ctx, f, buf); err != nil {
			return err
		}
		if f.Folder == blobFolder {
			b.info.Blobs++
		} else {
			b.info.Packets++
		}
	}
	return nil
}

func (b *backup) file(ctx context.Context, f fileFrame, buf []byte) error {
	file, err := os.Open(filepath.Join(b.db.path(f.Folder), f.Name))
	if err != nil {
		return fmt.Errorf("store: backup: %w", err)
	}
	defer file.Close() //nolint:errcheck // it was only read
	if info, err := file.Stat(); err == nil {
		f.Size = info.Size() // a packet may have been put again
	}
	if err := b.out.json(frameFile, f); err != nil {
		return err
	}
	for left := f.Size; left > 0; {
		if err := ctx.Err(); err != nil {
			return err
		}
		part := buf[:min(left, int64(len(buf)))]
		if _, err := io.ReadFull(file, part); err != nil {
			return fmt.Errorf("store: backup: %w", err)
		}
		if err := b.out.frame(frameData, part); err != nil {
			return err
		}
		left -= int64(len(part))
	}
	return nil
}

func (b *backup) end() error {
	b.info.Bytes, b.info.Digest = b.out.n, hex.EncodeToString(b.out.hash.Sum(nil))
	t := trailer{b.info.Rows, b.info.Keys, b.info.Blobs, b.info.Packets, b.info.Digest}
	if err := b.out.json(frameEnd, t); err != nil {
		return err
	}
	if err := b.out.w.Flush(); err != nil {
		return fmt.Errorf("store: write backup: %w", err)
	}
	return nil
}
