package handoff

import (
	"bytes"
	"context"
	"crypto/sha256"
	"errors"
	"io"
	"os"
	"strconv"
	"strings"
	"testing"
)

func golden(t testing.TB, name string) []byte {
	t.Helper()
	content, err := os.ReadFile("testdata/" + name)
	if err != nil {
		t.Fatal(err)
	}
	return content
}

func TestAStoredRecordIsReadOnlyWhole(t *testing.T) {
	packet := golden(t, "packet-2")
	b, contents, err := ReadPacket(packet)
	if err != nil || len(contents) > 0 || len(b.Documents) == 0 || len(b.Documents[0].Digest) != 2*sha256.Size {
		t.Fatalf("%d documents and %d contents: %v", len(b.Documents), len(contents), err)
	}
	for n := range packet {
		if _, _, err := ReadPacket(packet[:n]); !errors.Is(err, errPacket) {
			t.Fatalf("the first %d bytes: %v", n, err)
		}
	}
	if _, _, err := ReadPacket(append(packet, 0)); !errors.Is(err, errPacket) {
		t.Errorf("with a byte too many: %v", err)
	}
}

func FuzzConfirmation(f *testing.F) {
	sample := golden(f, "confirmation-1.json")
	if c, err := parseConfirmation(sample); err != nil || c.Complete || !c.Ended || c.Documents.Pending() != 29 {
		f.Fatalf("%+v: %v", c, err)
	}
	f.Add(sample)
	f.Add([]byte(`{"format":1,"documents":{"total":1,"arrived":2}}`))
	f.Fuzz(func(t *testing.T, text []byte) {
		c, _ := parseConfirmation(text)
		if p := c.Documents; p != nil && (p.Arrived < 0 || p.Arrived > p.Total) {
			t.Errorf("staff would read %+v", *p)
		}
	})
}

func FuzzPartName(f *testing.F) {
	id := strings.Repeat("1a", 16)
	for _, rest := range []string{"", "0", "02", "05", "05" + id, "06" + id, "05../" + id} {
		f.Add(id + rest)
	}
	f.Fuzz(func(t *testing.T, text string) {
		name, ok := parsePartName(text)
		if ok && !strings.EqualFold(name.handoff.String()+suffixes[name.part]+string(name.document), text) {
			t.Errorf("read as %+v", name)
		}
	})
}

// zeroBlobs keeps blobs of zeros by their sizes.
type zeroBlobs struct{ Files }

func (zeroBlobs) Read(p []byte) (int, error) {
	clear(p)
	return len(p), nil
}

func (zeroBlobs) PutBlob(_ context.Context, _ string, r io.Reader) (string, int64, string, error) {
	size, err := io.Copy(io.Discard, r)
	return strconv.FormatInt(size, 10), size, "", err
}

func (z zeroBlobs) OpenBlob(_, name string) (io.ReadCloser, error) {
	size, err := strconv.ParseInt(name, 10, 64)
	return io.NopCloser(io.LimitReader(z, size)), err
}

func TestAPacketMayBeLargerThanABlob(t *testing.T) {
	svc := &Service{cfg: Config{Files: zeroBlobs{}}}
	p, err := svc.pack(t.Context(), "case", func(w io.Writer) error {
		_, err := io.CopyN(w, zeroBlobs{}, packetPiece+7)
		return err
	})
	if err != nil || p.Size != packetPiece+7 || strings.Join(p.blobs(), " ") != "104857600 7" {
		t.Fatalf("%+v: %v", p, err)
	}
	sum := sha256.New()
	write, err := svc.blobWriter("case", p.blobs()...)
	if err != nil || write(sum) != nil || !bytes.Equal(sum.Sum(nil), p.Digest[:]) {
		t.Errorf("it does not come back as it was packed: %v", err)
	}
}
