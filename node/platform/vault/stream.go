package vault

import (
	"bufio"
	"crypto/cipher"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"sync"
)

// chunk is how much plain text one sealed chunk of a stream holds.
const chunk = 64 << 10

// A chunkBuffer holds a sealed chunk. Most streams are short, so their buffers would be most of what a node allocates.
type chunkBuffer [chunk + 64]byte

var chunkBuffers = sync.Pool{New: func() any { return new(chunkBuffer) }}

// release wipes the buffer, which has held plain text.
func (b *chunkBuffer) release() {
	clear(b[:])
	chunkBuffers.Put(b)
}

// ErrDamaged means that a sealed stream was cut, changed, extended, or belongs
// to another place or key.
var ErrDamaged = errors.New("sealed file is damaged or not the one it should be")

// SealStream returns a writer that seals what it gets in chunks of 64 KiB onto
// w. The order of chunks, which is the last, and place are bound, so a cut,
// swapped, extended or moved stream does not open. Close writes the last chunk
// and does not close w; without it the stream does not open.
func (v *Vault) SealStream(w io.Writer, box cipher.AEAD, place []byte) io.WriteCloser {
	buffer := chunkBuffers.Get().(*chunkBuffer)
	return &sealer{w: w, box: box, place: newStreamPlace(place), buffer: buffer, plain: buffer[:0]}
}

// OpenStream returns a reader of what SealStream wrote for the same place. It
// gives out no byte that was not verified; the error wraps [ErrDamaged]. Only
// io.EOF says that the end is the true end.
func (v *Vault) OpenStream(r io.Reader, box cipher.AEAD, place []byte) io.Reader {
	const lookAhead = 16 // a chunk is read past this buffer, which only tells whether more follows
	buffer := chunkBuffers.Get().(*chunkBuffer)
	return &opener{
		r: bufio.NewReaderSize(r, lookAhead), box: box, place: newStreamPlace(place), buffer: buffer, sealed: buffer[:chunk+box.Overhead()],
	}
}

// streamPlace is what a chunk is bound to: place || number || last.
type streamPlace struct {
	aad []byte
	n   uint64
}

func newStreamPlace(place []byte) streamPlace {
	aad := append([]byte("serasi stream v1\x00"), place...)
	return streamPlace{aad: append(aad, make([]byte, 9)...)}
}

// of returns the place of the next chunk.
func (p *streamPlace) of(last bool) []byte {
	tail := p.aad[len(p.aad)-9:]
	binary.BigEndian.PutUint64(tail, p.n)
	tail[8] = 0
	if last {
		tail[8] = 1
	}
	p.n++
	return p.aad
}

type sealer struct {
	w      io.Writer
	box    cipher.AEAD
	place  streamPlace
	buffer *chunkBuffer
	plain  []byte // in buffer
	err    error
}

func (s *sealer) Write(p []byte) (int, error) {
	total := len(p)
	for len(p) > 0 && s.err == nil {
		if len(s.plain) == chunk { // a full chunk leaves only when more follows
			s.flush(false)
			continue
		}
		n := min(chunk-len(s.plain), len(p))
		s.plain = append(s.plain, p[:n]...)
		p = p[n:]
	}
	return total - len(p), s.err
}

func (s *sealer) Close() error {
	if s.err != nil {
		return s.err
	}
	s.flush(true)
	s.buffer.release()
	err := s.err
	s.err = errors.New("sealed stream is closed")
	return err
}

func (s *sealer) flush(last bool) {
	sealed := s.box.Seal(s.plain[:0], nil, s.plain, s.place.of(last))
	s.plain = s.plain[:0]
	if _, err := s.w.Write(sealed); err != nil {
		s.err = fmt.Errorf("seal stream: %w", err)
	}
}

type opener struct {
	r      *bufio.Reader
	box    cipher.AEAD
	place  streamPlace
	buffer *chunkBuffer // nil after the end
	sealed []byte       // in buffer
	plain  []byte       // what is verified and not yet read
	err    error
}

func (o *opener) Read(p []byte) (int, error) {
	if len(p) == 0 {
		return 0, nil
	}
	for len(o.plain) == 0 {
		if o.err != nil {
			o.release()
			return 0, o.err
		}
		o.plain, o.err = o.next()
	}
	n := copy(p, o.plain)
	o.plain = o.plain[n:]
	return n, nil
}

func (o *opener) release() {
	if o.buffer != nil {
		o.buffer.release()
		o.buffer = nil
	}
}

// next opens one chunk. With the last it returns io.EOF.
func (o *opener) next() ([]byte, error) {
	first := o.place.n == 0
	n, err := io.ReadFull(o.r, o.sealed)
	if err != nil && !errors.Is(err, io.ErrUnexpectedEOF) {
		if errors.Is(err, io.EOF) {
			err = ErrDamaged // the last chunk would have said so
		}
		return nil, fmt.Errorf("open stream: %w", err)
	}
	_, err = o.r.Peek(1)
	last := errors.Is(err, io.EOF)
	if err != nil && !last {
		return nil, fmt.Errorf("open stream: %w", err)
	}
	plain, err := o.box.Open(o.sealed[:0], nil, o.sealed[:n], o.place.of(last))
	if err != nil || len(plain) == 0 && !first {
		return nil, fmt.Errorf("open stream: chunk %d: %w", o.place.n-1, ErrDamaged)
	}
	if last {
		return plain, io.EOF
	}
	return plain, nil
}
