package handoff

import (
	"bufio"
	"context"
	"crypto/sha256"
	"errors"
	"fmt"
	"io"

	"serasi/node/caseload"
	"serasi/node/casework"
)

// packetPiece is the most that one blob holds of a packet. The store and the backup peers take no larger blob.
const packetPiece = 100 << 20

// packetInfo is a packet as it lies here, encrypted with the key of its case.
type packetInfo struct {
	Blob   string   `json:"blob"`
	More   []string `json:"more,omitempty"` // the blobs with the rest of a packet above packetPiece
	Size   int64    `json:"size"`
	Digest [32]byte `json:"digest"` // SHA-256 of the plain packet

	Format packetFormat `json:"format,omitempty"` // earlier releases did not note it, and wrote formatWhole
}

func (p packetInfo) blobs() []string { return append([]string{p.Blob}, p.More...) }

// packDraft packs the file of a transfer in the format that its destination reads.
func (svc *Service) packDraft(ctx context.Context, dr *draft, b caseload.Bundle) error {
	format := svc.formatFor(dr.rec.To)
	p, err := svc.pack(ctx, dr.rec.Case, svc.packetWriter(format, packetLine, travelling(b), b.Documents))
	if err != nil {
		return err
	}
	p.Format = format
	dr.rec.Packed, dr.rec.Content, dr.rec.Packet, dr.rec.Docs = &p, p.Digest, packetSealed, idsOf(b.Documents)
	if format == formatRecord {
		dr.sum.Bytes += p.Size // it has counted the documents
	} else {
		dr.sum.Bytes = p.Size
	}
	return nil
}

// sendsDocumentsSingly reports whether documents follow the packet that r has offered.
func (r record) sendsDocumentsSingly() bool {
	return r.Packed != nil && r.Packed.Format == formatRecord && len(r.Docs) > 0
}

// pack stores what write writes in blobs of a case. They are durable before any row names them.
func (svc *Service) pack(ctx context.Context, owner casework.CaseID, write func(io.Writer) error) (p packetInfo, err error) {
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
		name, size, _, err := svc.cfg.Files.PutBlob(ctx, string(owner), io.LimitReader(in, packetPiece))
		if err != nil {
			return packetInfo{}, errors.Join(fmt.Errorf("write a packet: %w", err), svc.dropPacked(p))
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

func (svc *Service) dropPacked(p packetInfo) (err error) {
	for _, name := range p.blobs() {
		err = errors.Join(err, svc.cfg.Files.DropBlob(name))
	}
	return err
}

// blobWriter returns what writes these blobs one after another. The error is ErrLost if one is missing.
func (svc *Service) blobWriter(owner casework.CaseID, names ...string) (func(io.Writer) error, error) {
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
	if errors.Is(err, casework.NotFound) {
		return nil, ErrLost
	}
	return func(w io.Writer) error {
		return each(func(blob io.Reader) error {
			_, err := io.Copy(w, blob)
			return err
		})
	}, err
}
