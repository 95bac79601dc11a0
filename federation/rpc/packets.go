package rpc

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"

	"google.golang.org/grpc"

	"serasi/federation/federationpb"
	"serasi/federation/link"
)

const maxHandoffID = 66 // hex digits: a handoff, a part and a document

// A Packet is the open answer to a call that fetches by name.
type Packet struct {
	Content io.ReadSeekCloser
	Size    int64             // in bytes
	Digest  [sha256.Size]byte // of all of Content
}

// An Opener opens what a caller asks for by name. The server closes it.
type Opener func(ctx context.Context, caller Caller, name string) (Packet, error)

// HandlePackets returns the handler that sends the sealed parts of case files. open must refuse
// every member that has no right to that file.
func HandlePackets(open Opener) Handler {
	return Handler{name: PacketsFetch, serve: func(x *exchange) error {
		r := new(federationpb.PacketRequest)
		if err := x.receive(r); err != nil {
			return err
		}
		if !isHandoffID(r.GetHandoff()) {
			return Invalid.Because("a handoff id is lower-case hex")
		}
		return x.sendPacket(open, r.GetHandoff(), r.GetOffset())
	}}
}

// HandleFetch returns the handler of a call that takes a NamedRequest.
func HandleFetch(call Name, give func(ctx context.Context, caller Caller, name string) ([]byte, error)) Handler {
	open := func(ctx context.Context, caller Caller, name string) (Packet, error) {
		content, err := give(ctx, caller, name)
		return Packet{Content: inMemory{bytes.NewReader(content)}, Size: int64(len(content)), Digest: sha256.Sum256(content)}, err
	}
	return Handler{name: call, serve: func(x *exchange) error {
		r := new(federationpb.NamedRequest)
		if err := x.receive(r); err != nil {
			return err
		}
		return x.sendPacket(open, r.GetName(), r.GetOffset())
	}}
}

type inMemory struct{ *bytes.Reader }

func (inMemory) Close() error { return nil }

// sendPacket sends the header and then what the caller lacks.
func (x *exchange) sendPacket(open Opener, name string, offset uint64) error {
	p, err := open(x.stream.Context(), x.caller, name)
	if err != nil {
		return err
	}
	defer func() {
		if err := p.Content.Close(); err != nil {
			x.server.cfg.Log.Warn("packet did not close", "err", err)
		}
	}()
	if offset > uint64(p.Size) {
		return Invalid.Because("the packet has %d bytes only", p.Size)
	}
	header := &federationpb.PacketHeader{Size: uint64(p.Size), Digest: p.Digest[:]}
	if err := x.send(&federationpb.PacketPart{Part: &federationpb.PacketPart_Header{Header: header}}); err != nil {
		return err
	}
	if _, err := p.Content.Seek(int64(offset), io.SeekStart); err != nil {
		return err
	}
	return send(x, io.LimitReader(p.Content, p.Size-int64(offset)))
}

// send cuts content into chunks. Only whole chunks count after a cut, so they
// are small: on a line of 32 kbit/s this one takes two seconds. Each chunk has a
// buffer of its own: gRPC may still read it when Send has returned.
func send(out *exchange, content io.Reader) error {
	for {
		b := make([]byte, chunk)
		n, err := io.ReadFull(content, b)
		if n > 0 {
			part := &federationpb.PacketPart{Part: &federationpb.PacketPart_Data{Data: b[:n]}}
			if err := out.send(part); err != nil {
				return err
			}
		}
		switch {
		case errors.Is(err, io.EOF), errors.Is(err, io.ErrUnexpectedEOF):
			return nil
		case err != nil:
			return err
		}
	}
}

func isHandoffID(s string) bool {
	b, err := hex.DecodeString(s)
	return err == nil && len(b) > 0 && len(s) <= maxHandoffID && hex.EncodeToString(b) == s
}

// PacketInfo is what the source says of a packet before it sends it.
type PacketInfo struct {
	Size   int64
	Digest [32]byte // SHA-256 of the whole packet
}

// FetchPacket asks node for the sealed packet of a handoff, from offset on, and
// writes what comes to w. It returns how many bytes were written, which counts
// also after an error: a later call with offset moved on by as much resumes.
//
// Before the first byte, accept is asked about the packet; its error ends the
// call. The digest covers the whole packet, so the caller checks it, or uses
// Download. The kinds are Forbidden (we are not the destination), NotFound,
// Invalid (offset is beyond the end) and Unavailable (cut off: resume).
func (c *Client) FetchPacket(ctx context.Context, node, handoff string, offset int64, w io.Writer, accept func(PacketInfo) error) (int64, error) {
	request := &federationpb.PacketRequest{Handoff: handoff, Offset: uint64(offset)}
	return c.fetch(ctx, node, PacketsFetch, request, w, func(p PacketInfo) error {
		if err := calls[PacketsFetch].checkAnswer(p); err != nil {
			return err
		}
		return accept(p)
	})
}

// Fetch makes a call that takes a NamedRequest, and returns the answer from offset on. With an error it
// returns what had arrived by then.
func (c *Client) Fetch(ctx context.Context, node string, call Name, name string, offset int64) ([]byte, error) {
	var answer bytes.Buffer
	request := &federationpb.NamedRequest{Name: name, Offset: uint64(offset)}
	_, err := c.fetch(ctx, node, call, request, &answer, calls[call].checkAnswer)
	return answer.Bytes(), err
}

func (r rule) checkAnswer(p PacketInfo) error {
	if p.Size > r.maxAnswer {
		return Invalid.Because("an answer of %d bytes is too large for this call", p.Size)
	}
	return nil
}

type fetchRequest interface{ GetOffset() uint64 }

func (c *Client) fetch(
	ctx context.Context, node string, call Name, r fetchRequest, w io.Writer, accept func(PacketInfo) error,
) (int64, error) {
	ctx, cancel := context.WithCancel(ctx) // ends the stream however we leave
	defer cancel()
	in, err := c.stream(ctx, node, call)
	if err != nil {
		return 0, err
	}
	if link.IsBulk(ctx) {
		go c.keepAlive(ctx, node)
	}
	if err := in.SendMsg(r); err != nil && !errors.Is(err, io.EOF) { // after EOF, reading tells why
		return 0, c.failure(node, err)
	}
	first := new(federationpb.PacketPart)
	if err := in.RecvMsg(first); err != nil {
		return 0, c.failure(node, err)
	}
	offset := int64(r.GetOffset())
	info, err := infoOf(first.GetHeader(), offset)
	if err != nil {
		return 0, err
	}
	if err := accept(info); err != nil {
		return 0, err
	}
	return receive(node, in, info.Size-offset, w)
}

func infoOf(h *federationpb.PacketHeader, offset int64) (info PacketInfo, err error) {
	info.Size = int64(h.GetSize())
	if h == nil || info.Size < offset || copy(info.Digest[:], h.GetDigest()) != len(info.Digest) || len(h.GetDigest()) != len(info.Digest) {
		return PacketInfo{}, Invalid.Because("the packet's header makes no sense")
	}
	return info, nil
}

// receive writes exactly want bytes to w.
func receive(node string, in grpc.ClientStream, want int64, w io.Writer) (got int64, err error) {
	for {
		part := new(federationpb.PacketPart)
		err := in.RecvMsg(part)
		switch {
		case errors.Is(err, io.EOF) && got == want:
			return got, nil
		case errors.Is(err, io.EOF):
			return got, Unavailable.Because("the packet ended early")
		case err != nil:
			return got, fromWire(node, err)
		}
		b := part.GetData()
		if len(b) == 0 || len(b) > maxChunk || int64(len(b)) > want-got {
			return got, Invalid.Because("the packet is not what its header said")
		}
		n, err := w.Write(b)
		got += int64(n)
		if err != nil {
			return got, err
		}
	}
}
