package packet

import (
	"bufio"
	"bytes"
	"compress/gzip"
	"crypto/rand"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/referrals/handoff/internal/packet/envelope"
)

var (
	ErrNotYet           = errors.New("handoff: the sender cannot send this document yet")
	ErrDocumentsPending = errors.New("handoff: documents are still on their way")
)

// IsBad reports whether fetching the same bytes again may help, because these
// are wrong.
func IsBad(err error) bool {
	return errors.Is(err, envelope.ErrSealed) || errors.Is(err, ErrMalformed) || errors.Is(err, ErrContent)
}

var ErrContent = errors.New("handoff: the packet is not the one that was offered")

// CheckedDocuments is the check that Read runs on b before it reads any document.
func CheckedDocuments(b *caseload.Bundle, from domain.BalaiCode, handle string) func() ([]domain.Document, error) {
	return func() ([]domain.Document, error) {
		if b.Balai != from || b.Case.Handle != handle {
			return nil, ErrContent
		}
		return b.Documents, domain.JoinFieldErrors(b.Check()...)
	}
}

// A packet, before it is sealed: 32 random bytes, a line that says what it is,
// the length of its JSON and the JSON, then for each document in the order of
// the JSON its size and content. Its SHA-256 stands in the ledger; the random
// bytes keep anyone from testing a guess against it.
//
// In format 2 the line ends in 2, the JSON is compressed with gzip, and no contents follow. The
// JSON has the digest of each document, so the ledger vouches for those that travel singly too.
const (
	CaseLine  = "SERASI packet 1\n"
	nonceSize = 32
	MaxJSON   = 64 << 20
	MaxRecord = 128 << 20 // of the JSON in format 2
)

// A Format is stored, and stands in the line of a packet.
type Format int

// FormatRecord is the format that this release writes. It also reads format 1, which encloses the documents:
// release 1.0 sends that to a member that it has not heard from.
const FormatRecord Format = 2

func recordLine(line string) string { return strings.TrimSuffix(line, "1\n") + "2\n" }

func packetHead(line string, size int) []byte {
	head := make([]byte, nonceSize, nonceSize+len(line)+8)
	_, _ = rand.Read(head) // never fails
	head = append(head, line...)
	return binary.BigEndian.AppendUint64(head, uint64(size))
}

// Writer returns what writes v as a packet of FormatRecord.
func Writer(line string, v any) func(io.Writer) error {
	return func(w io.Writer) error { return WriteRecord(w, line, v) }
}

// compressors are reused, because a new one allocates a hundred times the size of a usual record.
var compressors = sync.Pool{New: func() any { return gzip.NewWriter(nil) }}

// WriteRecord writes v as a packet of FormatRecord.
func WriteRecord(w io.Writer, line string, v any) error {
	text, err := json.Marshal(v)
	if err != nil {
		return fmt.Errorf("encode a packet: %w", err)
	}
	if len(text) > MaxRecord {
		return domain.Invalid.Because("the case is too large to travel in one packet")
	}
	if _, err := w.Write(packetHead(recordLine(line), len(text))); err != nil {
		return err
	}
	compressed := compressors.Get().(*gzip.Writer)
	defer compressors.Put(compressed)
	compressed.Reset(w)
	_, err = compressed.Write(text)
	return errors.Join(err, compressed.Close())
}

// readRecord decodes the rest of a packet of FormatRecord, to its end.
func readRecord(in io.Reader, size uint64, v any) error {
	compressed, err := gzip.NewReader(in)
	if err != nil || size > MaxRecord {
		return errors.Join(ErrMalformed, err)
	}
	text, err := io.ReadAll(io.LimitReader(compressed, int64(size)+1))
	if err != nil || uint64(len(text)) != size || json.Unmarshal(text, v) != nil {
		return errors.Join(ErrMalformed, err)
	}
	return nil
}

// ErrMalformed means that a packet does not decode.
var ErrMalformed = errors.New("handoff: the packet is malformed")

// Read reads the JSON of a packet into v, a pointer, asks docs which
// documents follow, and gives the content of each to keep. It reads r to its
// end. An error of ErrMalformed or of keep means that nothing of it may be used.
// For a packet of FormatRecord it never calls keep.
func Read(r io.Reader, line string, v any, docs func() ([]domain.Document, error), keep func(domain.Document, io.Reader) error) error {
	in := bufio.NewReaderSize(r, 64<<10)
	head := make([]byte, nonceSize+len(line)+8)
	if _, err := io.ReadFull(in, head); err != nil {
		return packetOr(err)
	}
	size := binary.BigEndian.Uint64(head[len(head)-8:])
	if string(head[nonceSize:len(head)-8]) == recordLine(line) {
		if err := readRecord(in, size, v); err != nil {
			return err
		}
		list, err := docs()
		ids := IdsOf(list)
		slices.Sort(ids)
		if err == nil && len(slices.Compact(ids)) != len(list) {
			return ErrMalformed
		}
		return err
	}
	if string(head[nonceSize:len(head)-8]) != line || size > MaxJSON {
		return ErrMalformed
	}
	var text bytes.Buffer // grows with what comes, not with what was promised
	if n, err := io.Copy(&text, io.LimitReader(in, int64(size))); err != nil || uint64(n) != size {
		return packetOr(err)
	}
	if err := json.Unmarshal(text.Bytes(), v); err != nil {
		return ErrMalformed
	}
	list, err := docs()
	if err != nil {
		return err
	}
	for _, d := range list {
		if err := readContent(in, d, keep); err != nil {
			return err
		}
	}
	if _, err := in.ReadByte(); !errors.Is(err, io.EOF) {
		return packetOr(err)
	}
	return nil
}

// packetOr keeps the errors of a disk and of an envelope apart from those of
// the packet itself.
func packetOr(err error) error {
	if err == nil || errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF) {
		return ErrMalformed
	}
	return err
}

// readContent gives one document to keep and sees to it that it is the one that
// its row speaks of.
func readContent(in io.Reader, d domain.Document, keep func(domain.Document, io.Reader) error) error {
	var size [8]byte
	if _, err := io.ReadFull(in, size[:]); err != nil {
		return packetOr(err)
	}
	if binary.BigEndian.Uint64(size[:]) != uint64(d.Size) || d.Size < 0 || d.Size > domain.MaxDocument {
		return ErrMalformed
	}
	sum := sha256.New()
	counted := &counter{r: io.TeeReader(io.LimitReader(in, d.Size), sum)}
	if err := keep(d, counted); err != nil {
		return err
	}
	if counted.n != d.Size || hex.EncodeToString(sum.Sum(nil)) != d.Digest {
		return ErrMalformed
	}
	return nil
}

type counter struct {
	r io.Reader
	n int64
}

func (c *counter) Read(p []byte) (int, error) {
	n, err := c.r.Read(p)
	c.n += int64(n)
	return n, err
}

// Travelling is b without what only this node can use, and with words for what an older one
// drops. Documents are in the order in which their contents follow.
func Travelling(b caseload.Bundle) caseload.Bundle {
	b.Documents = WithoutBlobs(b.Documents)
	return b.InWords()
}

func WithoutBlobs(docs []domain.Document) []domain.Document {
	out := make([]domain.Document, len(docs))
	for i, d := range docs {
		d.Blob, d.Lost, d.Sender, d.SentWith = "", time.Time{}, "", ""
		out[i] = d
	}
	return out
}

func IdsOf(docs []domain.Document) []domain.DocumentID {
	ids := make([]domain.DocumentID, 0, len(docs))
	for _, d := range docs {
		ids = append(ids, d.ID)
	}
	return ids
}

// BucketOf is the rough size of a packet as the ledger has it: the least power
// of four KiB that holds it.
func BucketOf(size int64) (b uint8) {
	for limit := int64(1 << 10); size > limit && b < 16; limit *= 4 {
		b++
	}
	return b
}

// ErrLost means that a part was here and will never be again.
var ErrLost = errors.New("handoff: the packet was lost with the disk of its balai")

var ErrNotFound = domain.NotFound.Because("there is no such packet for this balai")

var ErrBeingSealed = domain.Unavailable.Because("the packet is being sealed; ask again")
