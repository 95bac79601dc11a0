package store

import (
	"bytes"
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"iter"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/klauspost/compress/zstd"

	"serasi/node/domain"
	"serasi/node/platform/recoverykey"
)

// A Generation is a base and the batches since, as they came back from other balai.
type Generation struct {
	Made   time.Time                // of the last batch
	Key    []byte                   // from NewPieceKey
	Pieces iter.Seq2[[]byte, error] // sealed: the parts of the base, then the batches, in order
	// Document gives take one copy of a blob after the other, as SealedDocument had it, until take is
	// content. The error is fs.ErrNotExist if no copy is left. If it is nil, only rows are restored.
	Document func(name string, take func(io.Reader) (good bool, err error)) error
}

// Replay is Restore from a generation. A document of which nobody has a good copy is left
// out, and counted as damaged.
func Replay(ctx context.Context, c Config, g Generation, recovery string) (BackupInfo, error) {
	if err := c.Check(); err != nil {
		return BackupInfo{}, err
	}
	identity, err := recoverykey.Unseal(recovery, g.Key)
	if err != nil {
		return BackupInfo{}, err
	}
	r := newReplaying(&restoring{c: c.withDefaults(), head: header{Made: g.Made}})
	info, err := r.build(func() (string, error) {
		digest, err := r.pieces(ctx, g, string(identity))
		if err != nil {
			return "", err
		}
		return digest, r.takeDocuments(ctx, g)
	})
	info.Damaged = r.lacking
	return info, err
}

type replaying struct {
	*restoring
	documents map[string]uint64 // name -> number of its key
	lacking   int
	scratch   []byte

	secondKeys map[uint64]secondKey // by number
	verifyOnly bool                 // documents are not stored
}

func newReplaying(s *restoring) *replaying {
	return &replaying{restoring: s, documents: map[string]uint64{}, secondKeys: map[uint64]secondKey{}}
}

func (r *replaying) pieces(ctx context.Context, g Generation, identity string) (digest string, err error) {
	dec, err := zstd.NewReader(nil, zstd.WithDecoderMaxMemory(2*maxPiece), zstd.WithDecoderConcurrency(1))
	if err != nil {
		return "", fmt.Errorf("store: %w", err)
	}
	defer dec.Close()
	hash := sha256.New()
	for sealed, err := range g.Pieces {
		if err = cmp.Or(err, ctx.Err()); err != nil {
			return "", err
		}
		hash.Write(sealed)
		text, err := openPiece(dec, identity, sealed)
		if err == nil {
			err = eachEntry(text, r.entry)
		}
		if err != nil {
			return "", err
		}
	}
	return hex.EncodeToString(hash.Sum(nil)), nil
}

func (r *replaying) entry(kind byte, p []byte) error {
	switch {
	case kind == entryOwner && len(p) >= 8+32 && len(p) <= 8+32+maxOwner:
		return r.owner(p[:8+32], string(p[8+32:]))
	case kind == entryRow && len(p) >= 3 && len(p)-3 >= int(binary.BigEndian.Uint16(p[1:])):
		n := 3 + int(binary.BigEndian.Uint16(p[1:]))
		return r.row(p[0], p[3:n], p[n:])
	case kind == entryGone:
		if t, _, _, err := splitKey(p); err == nil && t != "" {
			return r.tx.Bucket(rowsBucket).Delete(p)
		}
	case kind == entryShredded && len(p) > 0 && len(p) <= maxOwner:
		r.lastB = nil
		_, err := deleteOwners(r.tx, (&seal{}).marking(), []string{string(p)}) // finish counts the marks
		return err
	case kind == entryDocument && len(p) > 8 && isBlobName(string(p[8:])):
		r.documents[string(p[8:])] = binary.BigEndian.Uint64(p)
		return nil
	case kind == entryDropped:
		delete(r.documents, string(p))
		return nil
	}
	return fmt.Errorf("%w: an entry of kind %d cannot be read", errBackup, kind)
}

// owner takes a data key, which each batch repeats.
func (r *replaying) owner(key []byte, owner string) error {
	switch entry := r.tx.Bucket(rowsBucket).Get(ownerKey(owner)); {
	case bytes.Equal(entry, key[:8]):
		return nil
	case entry != nil:
		return r.takeSecondKey(key, entry)
	}
	if err := r.takeKey(key); err != nil {
		return err
	}
	return r.put(r.tx.Bucket(rowsBucket), ownerKey(owner), bytes.Clone(key[:8]))
}

func (r *replaying) row(version byte, key, text []byte) error {
	t, owner, _, err := splitKey(key)
	if err != nil || t == "" || version == 0 || len(text) > maxRow {
		return fmt.Errorf("%w: a row in it cannot be read", errBackup)
	}
	if version > rowVersion {
		return domain.Invalid.Because("this backup was made by a newer program: upgrade this one")
	}
	no, err := readKeyNo(r.tx.Bucket(rowsBucket).Get(ownerKey(owner)))
	if err != nil {
		return fmt.Errorf("%w: the owner of rows in it has no key", errBackup)
	}
	box, err := r.box(no)
	if err != nil {
		return err
	}
	var value []byte
	value, r.scratch = sealRow(r.pack, box, rowHead{version, no}, key, text, r.scratch)
	return r.putRow(t, owner, key, value)
}

func (r *replaying) takeDocuments(ctx context.Context, g Generation) error {
	if g.Document == nil {
		return nil
	}
	for _, name := range slices.Sorted(maps.Keys(r.documents)) {
		no := r.documents[name]
		if r.tx.Bucket(keysBucket).Get(keyNo(r.keptKey(no))) == nil { // erased
			continue
		}
		err := g.Document(name, func(content io.Reader) (bool, error) { return r.document(ctx, name, no, content) })
		if errors.Is(err, fs.ErrNotExist) {
			r.lacking++
		} else if err != nil {
			return err
		}
	}
	return nil
}

func (r *replaying) document(ctx context.Context, name string, no uint64, content io.Reader) (good bool, err error) {
	if r.verifyOnly {
		return r.verifyDocument(ctx, name, no, content)
	}
	path := filepath.Join(r.path(blobFolder), name)
	f, err := os.OpenFile(path, os.O_CREATE|os.O_TRUNC|os.O_WRONLY, 0o600)
	if err != nil {
		return false, fileErr(err)
	}
	_, err = io.Copy(f, ctxReader{ctx, io.MultiReader(bytes.NewReader([]byte(blobMagic)), bytes.NewReader(keyNo(no)), content)})
	if err = errors.Join(err, f.Sync(), f.Close()); err != nil {
		return false, errors.Join(fileErr(err), os.Remove(path))
	}
	if scrubBlob(r.c.Vault, r.documentBox, path) != nil {
		return false, os.Remove(path)
	}
	r.made = append(r.made, path)
	r.got.Blobs++
	if r.keptKey(no) != no {
		return true, r.resealDocument(name, r.secondKeys[no])
	}
	return true, nil
}

// Discard removes the closed store in dir, and moves its blobs to where SealedDocument finds them in another folder.
func Discard(dir, blobsTo string) error {
	moved := filepath.Join(blobsTo, blobFolder)
	err := os.RemoveAll(moved)
	if err == nil {
		err = os.Rename(filepath.Join(dir, blobFolder), moved)
	}
	// The store goes in any case: it is a step of a restore, and must not be taken for the result.
	for _, name := range append(journalNames[:], fileName, cacheName, packFolder) {
		err = errors.Join(err, os.RemoveAll(filepath.Join(dir, name)))
	}
	return err
}
