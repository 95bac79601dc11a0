package packet

import (
	"bufio"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"

	"serasi/node/domain"
	"serasi/node/referrals/handoff/internal/packet/envelope"
	"serasi/replication/ledger"
)

// Files keeps large content outside the rows.
type Files interface {
	// PutBlob stores all of r durably, encrypted with the key of owner, under a
	// new random name. An error of r is returned as it is, and nothing stays.
	PutBlob(ctx context.Context, owner string, r io.Reader) (name string, size int64, sha256hex string, err error)
	// OpenBlob returns the content of a blob; NotFound if there is none.
	OpenBlob(owner, name string) (io.ReadCloser, error)
	// DropBlob removes a blob that no row refers to; that there is none is no error.
	DropBlob(name string) error
	// PutPacket keeps what r holds under a name, in place of what was there,
	// and returns its size and SHA-256 in hex. Packets are sealed already and
	// are stored as they are. A power cut can damage one.
	PutPacket(ctx context.Context, name string, r io.Reader) (size int64, digest string, err error)
	// Packet opens a packet that is whole; NotFound if there is none.
	Packet(name string) (io.ReadSeekCloser, error)
	// DropPacket removes a packet and what was fetched of it; that there is
	// none is no error.
	DropPacket(name string) error
	// Partial opens what is here of a packet being fetched, perhaps nothing.
	// The error is Conflict while another holds it.
	Partial(name string) (Partial, error)
}

// A Partial is a packet being fetched. It outlives a restart. One goroutine
// uses it and ends with Commit or Close.
type Partial interface {
	Size() int64 // bytes that are here
	// Append adds data that begins at offset, which must be Size.
	Append(offset int64, data []byte) error
	// Commit makes the packet whole if its SHA-256 is digest, in
	// hex. Else what was fetched is gone and the error is Conflict.
	Commit(digest string) error
	// Close leaves what is here for the next time.
	Close() error
}

// IsIntact reports whether a sealed file is still the one that its row describes. A crash can come between the two,
// and the disk can change the file.
func (svc *Store) IsIntact(f SealedFile) bool {
	content, err := svc.cfg.Files.Packet(f.Name)
	if err != nil {
		return false
	}
	sum := sha256.New()
	_, err = io.Copy(sum, content)
	return errors.Join(err, content.Close()) == nil && [32]byte(sum.Sum(nil)) == f.Digest
}

// BlobStorer stores the contents of documents as blobs of a case.
func (svc *Store) BlobStorer(
	ctx context.Context, owner domain.CaseID, blobs map[domain.DocumentID]string,
) func(domain.Document, io.Reader) error {
	return func(doc domain.Document, content io.Reader) error {
		if _, twice := blobs[doc.ID]; twice {
			return ErrMalformed
		}
		name, _, _, err := svc.cfg.Files.PutBlob(ctx, string(owner), content)
		if err == nil {
			blobs[doc.ID] = name
		}
		return err
	}
}

// DropBlobs removes contents that no row refers to. What stays because this fails is swept
// later.
func (svc *Store) DropBlobs(blobs map[domain.DocumentID]string) {
	for _, name := range blobs {
		if err := svc.cfg.Files.DropBlob(name); err != nil {
			svc.cfg.Log.Warn("content that is not needed stays behind", "err", err)
		}
	}
}

// PacketPiece is the most that one blob holds of a packet. The store and the backup peers take no larger blob.
const PacketPiece = 100 << 20

// Info is a packet as it lies here, encrypted with the key of its case.
type Info struct {
	Blob   string   `json:"blob"`
	More   []string `json:"more,omitempty"` // the blobs with the rest of a packet above PacketPiece
	Size   int64    `json:"size"`
	Digest [32]byte `json:"digest"` // SHA-256 of the plain packet

	Format Format `json:"format,omitempty"` // earlier releases did not note it, and wrote format 1
}

func (p Info) Blobs() []string { return append([]string{p.Blob}, p.More...) }

// Pack stores what write writes in blobs of a case. They are durable before any row names them.
func (svc *Store) Pack(ctx context.Context, owner domain.CaseID, write func(io.Writer) error) (p Info, err error) {
	r, w := io.Pipe()
	done := make(chan struct{})
	go func() {
		defer close(done)
		w.CloseWithError(write(w)) // nil becomes io.EOF
	}()
	defer func() {
		r.CloseWithError(io.ErrClosedPipe) // lets the writer go if a blob failed
		<-done
	}()
	sum := sha256.New()
	in := bufio.NewReader(io.TeeReader(r, sum))
	for {
		name, size, _, err := svc.cfg.Files.PutBlob(ctx, string(owner), io.LimitReader(in, PacketPiece))
		if err != nil {
			dropErr := svc.DropPacked(p)
			return Info{}, errors.Join(fmt.Errorf("write a packet: %w", err), dropErr)
		}
		if p.Blob == "" {
			p.Blob = name
		} else {
			p.More = append(p.More, name)
		}
		p.Size += size
		if _, err := in.Peek(1); errors.Is(err, io.EOF) { // the pipe repeats any other error to PutBlob
			p.Digest = [32]byte(sum.Sum(nil))
			return p, nil
		}
	}
}

func (svc *Store) DropPacked(p Info) (err error) {
	for _, name := range p.Blobs() {
		err = errors.Join(err, svc.cfg.Files.DropBlob(name))
	}
	return err
}

// BlobWriter returns what writes these blobs one after another. The error is ErrLost if one is missing.
func (svc *Store) BlobWriter(owner domain.CaseID, names ...string) (func(io.Writer) error, error) {
	each := func(use func(io.Reader) error) error {
		for _, name := range names {
			blob, err := svc.cfg.Files.OpenBlob(string(owner), name)
			if err != nil {
				return fmt.Errorf("open a blob of case %s: %w", owner, err)
			}
			if err := errors.Join(use(blob), blob.Close()); err != nil {
				return err
			}
		}
		return nil
	}
	err := each(func(io.Reader) error { return nil })
	if errors.Is(err, domain.NotFound) {
		return nil, ErrLost
	}
	return func(w io.Writer) error {
		return each(func(blob io.Reader) error {
			_, err := io.Copy(w, blob)
			return err
		})
	}, err
}

// SealedFile is a part of a packet as sealed for the other end.
type SealedFile struct {
	Name   string   `json:"name"`
	Size   int64    `json:"size"`
	Digest [32]byte `json:"digest"` // of the sealed bytes
	Key    string   `json:"key"`    // id of the key it is sealed to

	Revision uint64 `json:"revision,omitempty"` // of the case before it was sealed
}

// Recipient is who gets a part, and the key to seal it to: the one in force. What the
// offer named may be lost there, with a disk or because it was put back to an earlier
// day.
type Recipient struct {
	Code domain.BalaiCode
	Seal []byte
}

// SealFile keeps what write writes as a sealed file.
func (svc *Store) SealFile(
	ctx context.Context, file string, write func(io.Writer) error, to Recipient, at envelope.Address,
) (SealedFile, error) {
	plain, plainW := io.Pipe()
	sealed, sealedW := io.Pipe()
	done := make(chan struct{}, 2)
	go func() { plainW.CloseWithError(write(plainW)); done <- struct{}{} }()
	go func() {
		err := envelope.Seal(sealedW, plain, to.Seal, at)
		plain.CloseWithError(io.ErrClosedPipe) // lets the writer go if sealing failed
		sealedW.CloseWithError(err)
		done <- struct{}{}
	}()
	size, digest, err := svc.cfg.Files.PutPacket(ctx, file, sealed)
	sealed.CloseWithError(io.ErrClosedPipe)
	<-done
	<-done
	if err != nil {
		return SealedFile{}, fmt.Errorf("seal the %s of handoff %s: %w", at.Part, at.Handoff, err)
	}
	ready := SealedFile{Name: file, Size: size, Key: ledger.KeyIDOf(to.Seal).String()}
	if n, err := hex.Decode(ready.Digest[:], []byte(digest)); err != nil || n != len(ready.Digest) {
		return SealedFile{}, fmt.Errorf("seal the %s of handoff %s: %q is no digest", at.Part, at.Handoff, digest)
	}
	return ready, nil
}

// An UnsealedPart is a part in plain.
type UnsealedPart struct {
	Write  func(io.Writer) error
	Listed []domain.DocumentID // whose contents follow singly; those of the offer are in record.Docs
}
