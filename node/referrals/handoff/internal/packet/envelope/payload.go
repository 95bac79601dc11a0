package envelope

import (
	"bytes"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"serasi/node/domain"
	"serasi/replication/ledger"
)

// buckets are the sizes that what travels with a command is padded to, so that its length says
// nothing of what is in it.
var buckets = []int{1 << 10, 4 << 10, 16 << 10, 64 << 10}

// errTooLong means that a text does not fit beside a command.
var errTooLong = errors.New("handoff: the text is too long to go with a command")

// Pad puts a length before text and zeros behind it.
func Pad(text []byte) ([]byte, error) {
	for _, size := range buckets {
		if len(text)+4 <= size {
			b := binary.BigEndian.AppendUint32(make([]byte, 0, size), uint32(len(text)))
			return append(b, text...)[:size], nil
		}
	}
	return nil, errTooLong
}

// CheckPayloadSize refuses what would not fit beside a command, while the person who wrote
// it is still there to shorten it.
func CheckPayloadSize(v any) error {
	text, err := json.Marshal(v)
	if err != nil {
		return fmt.Errorf("encode what goes with a command: %w", err)
	}
	if _, err := Pad(text); err != nil {
		return domain.Invalid.Because("all that is written here is too long together; say less, or add a document to the case")
	}
	return nil
}

func Unpad(b []byte) ([]byte, error) {
	if len(b) < 4 {
		return nil, ErrSealed
	}
	n := binary.BigEndian.Uint32(b)
	if uint64(n) > uint64(len(b)-4) || len(bytes.Trim(b[4+n:], "\x00")) > 0 {
		return nil, ErrSealed
	}
	return b[4 : 4+n], nil
}

// SealText seals a value as the payload of a command.
func SealText(v any, public []byte, at Address) ([]byte, error) {
	text, err := json.Marshal(v)
	if err != nil {
		return nil, fmt.Errorf("encode what goes with a command: %w", err)
	}
	padded, err := Pad(text)
	if err != nil {
		return nil, err
	}
	var out bytes.Buffer
	if err := Seal(&out, bytes.NewReader(padded), public, at); err != nil {
		return nil, err
	}
	return out.Bytes(), nil
}

// OpenText opens the payload of a command into a value and returns the text it
// was decoded from.
func OpenText(payload []byte, keys Keyring, at Address, into any) ([]byte, error) {
	r, err := Open(bytes.NewReader(payload), keys, at)
	if err != nil {
		return nil, err
	}
	padded, err := io.ReadAll(io.LimitReader(r, ledger.MaxPayload))
	if err != nil {
		return nil, err
	}
	text, err := Unpad(padded)
	if err != nil {
		return nil, err
	}
	if err := json.Unmarshal(text, into); err != nil {
		return nil, ErrSealed
	}
	return text, nil
}

// Clip cuts s to at most n runes.
func Clip(s string, n int) string {
	for i := range s {
		if n--; n < 0 {
			return s[:i]
		}
	}
	return s
}
