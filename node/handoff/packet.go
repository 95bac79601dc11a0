package handoff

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
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
)

// A packet, before it is sealed: 32 random bytes, a line that says what it is,
// the length of its JSON and the JSON, then for each document in the order of
// the JSON its size and content. Its SHA-256 stands in the ledger; the random
// bytes keep anyone from testing a guess against it.
//
// In format 2 the line ends in 2, the JSON is compressed with gzip, and no contents follow. The
// JSON has the digest of each document, so the ledger vouches for those that travel singly too.
const (
	packetLine  = "SERASI packet 1\n"
	addendaLine = "SERASI addenda 1\n"
	nonceSize   = 32
	maxJSON     = 64 << 20
	maxRecord   = 128 << 20 // of the JSON in format 2
)

// A packetFormat is stored, and stands in the line of a packet.
type packetFormat int

const (
	formatWhole  packetFormat = 1
	formatRecord packetFormat = 2
)

func recordLine(line string) string { return strings.TrimSuffix(line, "1\n") + "2\n" }

func packetHead(line string, size int) []byte {
	head := make([]byte, nonceSize, nonceSize+len(line)+8)
	_, _ = rand.Read(head) // never fails
	head = append(head, line...)
	return binary.BigEndian.AppendUint64(head, uint64(size))
}

// packetWriter returns what writes v, which lists docs, as a packet.
func (svc *Service) packetWriter(format packetFormat, line string, v any, docs []casework.Document) func(io.Writer) error {
	if format == formatRecord {
		return func(w io.Writer) error { return writeRecord(w, line, v) }
	}
	open := func(d casework.Document) (io.ReadCloser, error) {
		return svc.cfg.Files.OpenBlob(string(d.Case), d.Blob)
	}
	return func(w io.Writer) error { return writePacket(w, line, v, docs, open) }
}

// writeRecord writes v as a packet of formatRecord.
func writeRecord(w io.Writer, line string, v any) error {
	text, err := json.Marshal(v)
	if err != nil {
		return fmt.Errorf("encode a packet: %w", err)
	}
	if len(text) > maxRecord {
		return casework.Invalid.Because("the case is too large to travel in one packet")
	}
	if _, err := w.Write(packetHead(recordLine(line), len(text))); err != nil {
		return err
	}
	compressed := gzip.NewWriter(w)
	_, err = compressed.Write(text)
	return errors.Join(err, compressed.Close())
}

// readRecord decodes the rest of a packet of formatRecord, to its end.
func readRecord(in io.Reader, size uint64, v any) error {
	compressed, err := gzip.NewReader(in)
	if err != nil || size > maxRecord {
		return errors.Join(errPacket, err)
	}
	text, err := io.ReadAll(io.LimitReader(compressed, int64(size)+1))
	if err != nil || uint64(len(text)) != size || json.Unmarshal(text, v) != nil {
		return errors.Join(errPacket, err)
	}
	return nil
}

// errPacket means that a packet does not decode.
var errPacket = errors.New("handoff: the packet is malformed")

// writePacket writes v and the contents of docs as a packet.
func writePacket(w io.Writer, line string, v any, docs []casework.Document, open func(casework.Document) (io.ReadCloser, error)) error {
	text, err := json.Marshal(v)
	if err != nil {
		return fmt.Errorf("encode a packet: %w", err)
	}
	if len(text) > maxJSON {
		return casework.Invalid.Because("the case is too large to travel in one packet")
	}
	if _, err := w.Write(append(packetHead(line, len(text)), text...)); err != nil {
		return err
	}
	for _, d := range docs {
		if err := writeContent(w, d, open); err != nil {
			return err
		}
	}
	return nil
}

func writeContent(w io.Writer, d casework.Document, open func(casework.Document) (io.ReadCloser, error)) error {
	content, err := open(d)
	if err != nil {
		return fmt.Errorf("open document %s: %w", d.ID, err)
	}
	_, err = w.Write(binary.BigEndian.AppendUint64(nil, uint64(d.Size)))
	var n int64
	if err == nil {
		n, err = io.Copy(w, io.LimitReader(content, d.Size+1))
	}
	if err = errors.Join(err, content.Close()); err != nil {
		return fmt.Errorf("pack document %s: %w", d.ID, err)
	}
	if n != d.Size {
		return fmt.Errorf("pack document %s: it has not the size its row says", d.ID)
	}
	return nil
}

// readPacket reads the JSON of a packet into v, a pointer, asks docs which
// documents follow, and gives the content of each to keep. It reads r to its
// end. An error of errPacket or of keep means that nothing of it may be used.
// For a packet of formatRecord it never calls keep.
func readPacket(r io.Reader, line string, v any, docs func() ([]casework.Document, error), keep func(casework.Document, io.Reader) error) error {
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
		ids := idsOf(list)
		slices.Sort(ids)
		if err == nil && len(slices.Compact(ids)) != len(list) {
			return errPacket
		}
		return err
	}
	if string(head[nonceSize:len(head)-8]) != line || size > maxJSON {
		return errPacket
	}
	var text bytes.Buffer // grows with what comes, not with what was promised
	if n, err := io.Copy(&text, io.LimitReader(in, int64(size))); err != nil || uint64(n) != size {
		return packetOr(err)
	}
	if err := json.Unmarshal(text.Bytes(), v); err != nil {
		return errPacket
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
		return errPacket
	}
	return err
}

// readContent gives one document to keep and sees to it that it is the one that
// its row speaks of.
func readContent(in io.Reader, d casework.Document, keep func(casework.Document, io.Reader) error) error {
	var size [8]byte
	if _, err := io.ReadFull(in, size[:]); err != nil {
		return packetOr(err)
	}
	if binary.BigEndian.Uint64(size[:]) != uint64(d.Size) || d.Size < 0 || d.Size > casework.MaxDocument {
		return errPacket
	}
	sum := sha256.New()
	counted := &counter{r: io.TeeReader(io.LimitReader(in, d.Size), sum)}
	if err := keep(d, counted); err != nil {
		return err
	}
	if counted.n != d.Size || hex.EncodeToString(sum.Sum(nil)) != d.Digest {
		return errPacket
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

// travelling is b without what only this node can use, and with words for what an older one
// drops. Documents are in the order in which their contents follow.
func travelling(b caseload.Bundle) caseload.Bundle {
	b.Documents = withoutBlobs(b.Documents)
	return b.InWords()
}

func withoutBlobs(docs []casework.Document) []casework.Document {
	out := make([]casework.Document, len(docs))
	for i, d := range docs {
		d.Blob, d.Lost, d.Sender, d.SentWith = "", time.Time{}, "", ""
		out[i] = d
	}
	return out
}

func idsOf(docs []casework.Document) []casework.DocumentID {
	ids := make([]casework.DocumentID, 0, len(docs))
	for _, d := range docs {
		ids = append(ids, d.ID)
	}
	return ids
}

// bucketOf is the rough size of a packet as the ledger has it: the least power
// of four KiB that holds it.
func bucketOf(size int64) (b uint8) {
	for limit := int64(1 << 10); size > limit && b < 16; limit *= 4 {
		b++
	}
	return b
}
