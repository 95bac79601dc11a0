package store

import (
	"encoding/binary"
	"fmt"
	"math/bits"

	"filippo.io/age"
	"github.com/klauspost/compress/zstd"

	"serasi/node/domain"
	"serasi/node/platform/recoverykey"
)

// A piece is a part of a base, or a batch: what other balai keep of this store. Its text is pieceFormat
// and then entries: kind, length (uvarint), payload. It is packed, padded and sealed with age. Rows
// are in it as JSON, not as stored, because sealed rows do not pack. The kinds are stored: never renumber.
const (
	pieceFormat = 1

	entryOwner    = 1 // number of the data key (8), the key (32), owner; before the rows of that owner
	entryRow      = 2 // schema version, length of the key (2), key of the bucket rows, JSON
	entryGone     = 3 // key of the bucket rows
	entryShredded = 4 // owner
	entryDocument = 5 // number of the data key (8), name of the blob
	entryDropped  = 6 // name of the blob

	maxBatch = 32 << 20          // bytes of text; more is a gap
	maxPiece = maxBatch + maxRow // bytes of text
	padStep  = 512
)

type pieceText []byte

func newPieceText() pieceText { return pieceText{pieceFormat} }

func (p *pieceText) add(kind byte, parts ...[]byte) {
	size := uint64(0)
	for _, part := range parts {
		size += uint64(len(part))
	}
	*p = binary.AppendUvarint(append(*p, kind), size)
	for _, part := range parts {
		*p = append(*p, part...)
	}
}

func eachEntry(text []byte, f func(kind byte, payload []byte) error) error {
	if len(text) == 0 || text[0] != pieceFormat {
		return domain.Invalid.Because("this backup was made by a newer program: upgrade this one")
	}
	for text = text[1:]; len(text) > 0; {
		size, n := binary.Uvarint(text[1:])
		if n <= 0 || size > uint64(len(text)-1-n) { //nolint:gosec // n bytes were read of it
			return fmt.Errorf("%w: a piece of it is cut", errBackup)
		}
		end := 1 + n + int(size) //nolint:gosec // bounded above
		if err := f(text[0], text[1+n:end:end]); err != nil {
			return err
		}
		text = text[end:]
	}
	return nil
}

// NewPieceKey draws the key for which pieces are sealed, and returns its secret half sealed for the
// recovery key. The node keeps only the recipient, and so cannot open its own pieces. The recovery key
// itself would add 1.6 KB to each piece. Keep the recipient secret: without it a quantum computer
// has nothing to attack.
func NewPieceKey(recovery string) (recipient string, sealed []byte, err error) {
	return newPieceKey(recovery, nil)
}

// RenewPieceKey is NewPieceKey for a generation that has pieces for the sealed key former already. The new sealed key
// opens those too: it is an age identity file with one more line. identity is the secret half of the recovery key.
func RenewPieceKey(identity string, former []byte) (recipient string, sealed []byte, err error) {
	recovery, err := recoverykey.RecipientOf(identity)
	if err != nil {
		return "", nil, err
	}
	earlier, err := recoverykey.Unseal(identity, former)
	if err != nil {
		return "", nil, err
	}
	return newPieceKey(recovery, append([]byte("\n"), earlier...))
}

func newPieceKey(recovery string, furtherLines []byte) (recipient string, sealed []byte, err error) {
	id, err := age.GenerateX25519Identity() //nolint:staticcheck // not post-quantum, so its recipient stays secret
	if err != nil {
		return "", nil, fmt.Errorf("store: key of pieces: %w", err)
	}
	sealed, err = recoverykey.SealFor(recovery, append([]byte(id.String()), furtherLines...))
	return id.Recipient().String(), sealed, err
}

// SealPiece seals the text of a piece for a recipient from NewPieceKey.
func (db *DB) SealPiece(recipient string, text []byte) ([]byte, error) {
	packed := db.pack.enc.EncodeAll(text, make([]byte, 4))
	binary.BigEndian.PutUint32(packed, uint32(len(packed)-4)) //nolint:gosec // below maxPiece
	return recoverykey.SealFor(recipient, append(packed, make([]byte, padded(len(packed))-len(packed))...))
}

// padded rounds a size up to 512 bytes, and a large one to one of eight steps between two powers of two.
func padded(size int) int {
	step := max(padStep, 1<<bits.Len(uint(size))>>4) //nolint:gosec // a length
	return (size + step - 1) / step * step
}

func openPiece(dec *zstd.Decoder, identity string, sealed []byte) ([]byte, error) {
	packed, err := recoverykey.Unseal(identity, sealed)
	if err != nil {
		return nil, err
	}
	if len(packed) < 4 || int64(binary.BigEndian.Uint32(packed)) > int64(len(packed)-4) {
		return nil, fmt.Errorf("%w: a piece of it is cut", errBackup)
	}
	text, err := dec.DecodeAll(packed[4:4+binary.BigEndian.Uint32(packed)], nil)
	if err != nil {
		return nil, fmt.Errorf("%w: %w", errBackup, err)
	}
	return text, nil
}
