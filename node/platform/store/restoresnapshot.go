package store

import (
	"context"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"io"
	"io/fs"

	"github.com/klauspost/compress/zstd"

	"serasi/node/domain"
)

// SnapshotDocuments says where Restore finds the documents of a snapshot. A complete backup needs none.
type SnapshotDocuments struct {
	// Find works as Generation.Document. If it is nil, no document is found.
	Find func(name string, take func(io.Reader) (good bool, err error)) error
	// Missing returns the error for documents without a good copy, or nil to restore without them.
	// If Missing itself is nil, such a snapshot is refused.
	Missing func(count int) error
	// VerifyOnly decrypts each document without storing it, so that a test needs no room for them.
	VerifyOnly bool
}

func (s *restoring) readSnapshot(ctx context.Context, frames *frameReader, from SnapshotDocuments) (digest string, err error) {
	r := newReplaying(s)
	r.verifyOnly = from.VerifyOnly
	digest, err = r.snapshotFrames(ctx, frames)
	if err != nil {
		return "", err
	}
	if from.Find == nil {
		from.Find = func(string, func(io.Reader) (bool, error)) error { return fs.ErrNotExist }
	}
	if err := r.takeDocuments(ctx, Generation{Document: from.Find}); err != nil || r.lacking == 0 {
		return digest, err
	}
	if from.Missing != nil {
		return digest, from.Missing(r.lacking)
	}
	return "", domain.Invalid.Because(
		"%d documents of this daily backup are missing or damaged: it needs all files of the backup folder beside it", r.lacking)
}

func (r *replaying) snapshotFrames(ctx context.Context, frames *frameReader) (digest string, err error) {
	dec, err := zstd.NewReader(nil, zstd.WithDecoderMaxMemory(2*maxPiece), zstd.WithDecoderConcurrency(1))
	if err != nil {
		return "", fmt.Errorf("store: %w", err)
	}
	defer dec.Close()
	for n := 0; ctx.Err() == nil; n++ {
		kind, payload, sum, err := frames.next()
		switch {
		case err != nil:
		case n == 0 && kind == frameHeader:
			err = r.takeHeader(payload)
		case n > 0 && kind == framePiece:
			err = r.compressedPiece(dec, payload)
		case n > 0 && kind == frameEnd:
			var want trailer
			if json.Unmarshal(payload, &want) != nil || want.Digest != hex.EncodeToString(sum) {
				return "", fmt.Errorf("%w: something in it is missing or was changed", errBackup)
			}
			return want.Digest, frames.end()
		default:
			err = fmt.Errorf("%w: its parts are out of order", errBackup)
		}
		if err != nil {
			return "", err
		}
	}
	return "", ctx.Err()
}

func (r *replaying) compressedPiece(dec *zstd.Decoder, payload []byte) error {
	text, err := dec.DecodeAll(payload, nil)
	if err != nil {
		return fmt.Errorf("%w: %w", errBackup, err)
	}
	return eachEntry(text, r.entry)
}

func (r *replaying) verifyDocument(ctx context.Context, name string, no uint64, content io.Reader) (good bool, err error) {
	box, err := r.documentBox(no)
	if err != nil {
		return false, err
	}
	_, damage := io.Copy(io.Discard, r.c.Vault.OpenStream(content, box, blobPlace(name)))
	return damage == nil, ctx.Err()
}
