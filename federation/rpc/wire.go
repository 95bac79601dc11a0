package rpc

import (
	"encoding/binary"
	"errors"
	"fmt"
	"io"

	"serasi/federation/link"
)

// putShort appends a string of at most 255 bytes with its length.
func putShort(b []byte, s string) []byte {
	return append(append(b, byte(len(s))), s...)
}

// putLong appends bytes with their length.
func putLong(b, p []byte) []byte {
	return append(binary.BigEndian.AppendUint32(b, uint32(len(p))), p...)
}

// flag reads a byte that says yes or no, in one way each.
func flag(r *link.Decoder) bool {
	b := r.Byte()
	r.Fault = r.Fault || b > 1
	return b == 1
}

// writeFrame sends one message with its length before it.
func writeFrame(w io.Writer, b []byte) error {
	_, err := w.Write(putLong(nil, b))
	return err
}

// readFrame reads one message of at most limit bytes. Memory grows with what
// comes, not with what a length promises.
func readFrame(r io.Reader, limit int) ([]byte, error) {
	var size [4]byte
	if _, err := io.ReadFull(r, size[:]); err != nil {
		return nil, err
	}
	n := binary.BigEndian.Uint32(size[:])
	if uint64(n) > uint64(limit) {
		return nil, fmt.Errorf("a message of %d bytes is too long", n)
	}
	b, err := io.ReadAll(io.LimitReader(r, int64(n)))
	if err == nil && len(b) < int(n) {
		err = errors.New("the message ended early")
	}
	return b, err
}
