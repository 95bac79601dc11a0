package packet

import (
	"bytes"
	"context"
	"crypto/sha256"
	"io"
	"strconv"
	"strings"
	"testing"
)

func FuzzPartName(f *testing.F) {
	id := strings.Repeat("1a", 16)
	other := strings.Repeat("2b", 16)
	for _, rest := range []string{"", "0", "02", "05", "05" + id, "06" + id, "07" + id, "05../" + id, "08" + id + other, "09"} {
		f.Add(id + rest)
	}
	f.Fuzz(func(t *testing.T, text string) {
		name, ok := ParseName(text)
		if ok && !strings.EqualFold(name.Handoff.String()+Suffixes[name.Part]+string(name.Document)+name.Have+JoinIDs(name.Bundle), text) {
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
	svc := New(Config{Files: zeroBlobs{}})
	p, err := svc.Pack(t.Context(), "case", func(w io.Writer) error {
		_, err := io.CopyN(w, zeroBlobs{}, PacketPiece+7)
		return err
	})
	if err != nil || p.Size != PacketPiece+7 || strings.Join(p.Blobs(), " ") != "104857600 7" {
		t.Fatalf("%+v: %v", p, err)
	}
	sum := sha256.New()
	write, err := svc.BlobWriter("case", p.Blobs()...)
	if err != nil || write(sum) != nil || !bytes.Equal(sum.Sum(nil), p.Digest[:]) {
		t.Errorf("it does not come back as it was packed: %v", err)
	}
}
