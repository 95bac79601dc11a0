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

// maxHandoffID is the most hex digits in the name under which another balai requests a file. The name may combine
// the ids of a transfer, of one part of its case file, and of 28 documents.
const maxHandoffID = 930

// A Packet is a file that this node has opened in order to send it to another member, such as an encrypted case file.
type Packet struct {
	Content io.ReadSeekCloser
	Size    int64             // Size is the length of Content in bytes.
	Digest  [sha256.Size]byte // Digest is the SHA-256 of the whole Content, also if the caller fetches only its end.
}

// An Opener opens the file that another balai asks to download by name. The server closes its Content after sending it.
type Opener func(ctx context.Context, caller Caller, name string) (Packet, error)

// HandlePackets returns the handler that sends encrypted case files. The handler does not check who may have which file, so
// open must refuse every member that has no right to the one it asks for.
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

// HandleFetch returns the handler of a call that fetches a small file by name. give returns the whole file in memory.
func HandleFetch(call Name, give func(ctx context.Context, caller Caller, name string) ([]byte, error)) Handler {
	open := func(ctx context.Context, caller Caller, name string) (Packet, error) {
		content, err := give(ctx, caller, name)
		if err != nil {
			return Packet{}, err
		}
		return Packet{Content: inMemory{bytes.NewReader(content)}, Size: int64(len(content)), Digest: sha256.Sum256(content)}, nil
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

// sendPacket sends a header with a file's size and SHA-256, and then its content from offset on. A caller whose
// download was interrupted passes the number of bytes that it already has.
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
	return x.sendChunks(io.LimitReader(p.Content, p.Size-int64(offset)))
}

// sendChunks sends content in small messages, because a broken connection loses the message that is under way, and
// at 32 kbit/s even a small one takes two seconds.
func (x *exchange) sendChunks(content io.Reader) error {
	for {
		// Each chunk needs its own buffer, because gRPC may still read the buffer after Send has returned.
		buffer := make([]byte, chunk)
		n, readErr := io.ReadFull(content, buffer)
		if n > 0 {
			part := &federationpb.PacketPart{Part: &federationpb.PacketPart_Data{Data: buffer[:n]}}
			if err := x.send(part); err != nil {
				return err
			}
		}
		if errors.Is(readErr, io.EOF) || errors.Is(readErr, io.ErrUnexpectedEOF) {
			return nil
		}
		if readErr != nil {
			return readErr
		}
	}
}

// isHandoffID reports whether s is a valid name for a file of a transfer: lower-case hex, of at most maxHandoffID digits.
func isHandoffID(s string) bool {
	if s == "" || len(s) > maxHandoffID {
		return false
	}
	b, err := hex.DecodeString(s)
	if err != nil {
		return false
	}
	return hex.EncodeToString(b) == s
}

// PacketInfo is the header that the sending node announces before the content of a downloaded file.
type PacketInfo struct {
	Size   int64
	Digest [32]byte // Digest is the SHA-256 of the whole file.
}

// FetchPacket downloads the encrypted case file of a transfer from node, starting at offset, and writes it to w. It
// returns the number of bytes written, also after an error. To resume, call it again with offset increased by that number.
//
// Before the first byte is written, accept is called with the file's size and digest, and its error ends the call. FetchPacket
// does not check the digest, because it may see only a part of the file. The caller must check it, or use Download.
//
// The error is Forbidden if this node is not the transfer's destination, NotFound if there is no such file,
// Invalid if offset is beyond its end, and Unavailable if the connection broke and the download can be resumed.
func (c *Client) FetchPacket(
	ctx context.Context, node, handoff string, offset int64, w io.Writer, accept func(PacketInfo) error,
) (int64, error) {
	request := &federationpb.PacketRequest{Handoff: handoff, Offset: uint64(offset)}
	return c.fetch(ctx, node, PacketsFetch, request, w, func(p PacketInfo) error {
		if err := calls[PacketsFetch].checkAnswer(p); err != nil {
			return err
		}
		return accept(p)
	})
}

// Fetch downloads a small file by name from node, starting at offset. After an error it also returns the bytes that had
// arrived, so that the caller can resume.
func (c *Client) Fetch(ctx context.Context, node string, call Name, name string, offset int64) ([]byte, error) {
	var answer bytes.Buffer
	request := &federationpb.NamedRequest{Name: name, Offset: uint64(offset)}
	_, err := c.fetch(ctx, node, call, request, &answer, calls[call].checkAnswer)
	return answer.Bytes(), err
}

func (r callPolicy) checkAnswer(p PacketInfo) error {
	if p.Size > r.maxAnswer {
		return Invalid.Because("an answer of %d bytes is too large for this call", p.Size)
	}
	return nil
}

type fetchRequest interface{ GetOffset() uint64 }

// fetch requests a file from another node, has accept check its announced size and digest, and writes the content to w.
func (c *Client) fetch(
	ctx context.Context, node string, call Name, r fetchRequest, w io.Writer, accept func(PacketInfo) error,
) (int64, error) {
	// gRPC releases a stream that was not read to its end only when its context is cancelled.
	ctx, cancel := context.WithCancel(ctx)
	defer cancel()
	in, err := c.stream(ctx, node, call)
	if err != nil {
		return 0, err
	}
	if link.IsBulk(ctx) {
		go c.keepAlive(ctx, node)
	}
	// SendMsg returns io.EOF if the server has already ended the stream. The RecvMsg below then returns the server's reason.
	if err := in.SendMsg(r); err != nil && !errors.Is(err, io.EOF) {
		return 0, c.failure(node, err)
	}
	first := new(federationpb.PacketPart)
	if err := in.RecvMsg(first); err != nil {
		return 0, c.failure(node, err)
	}
	offset := int64(r.GetOffset())
	info, err := parsePacketHeader(first.GetHeader(), offset)
	if err != nil {
		return 0, err
	}
	if err := accept(info); err != nil {
		return 0, err
	}
	return receiveChunks(node, in, info.Size-offset, w)
}

// parsePacketHeader checks the size and digest that the sender announces for a file that was requested from offset on.
func parsePacketHeader(h *federationpb.PacketHeader, offset int64) (PacketInfo, error) {
	size := int64(h.GetSize())
	hasDigest := len(h.GetDigest()) == sha256.Size
	if !hasDigest || size < offset {
		return PacketInfo{}, Invalid.Because("the packet's header makes no sense")
	}
	return PacketInfo{Size: size, Digest: [sha256.Size]byte(h.GetDigest())}, nil
}

// receiveChunks writes a downloaded file's content to w. It fails unless the sender sends exactly want bytes, and never writes more.
func receiveChunks(node string, in grpc.ClientStream, want int64, w io.Writer) (got int64, err error) {
	for {
		part := new(federationpb.PacketPart)
		err := in.RecvMsg(part)
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			return got, fromWire(node, err)
		}
		data := part.GetData()
		limit := min(maxChunk, want-got)
		if len(data) == 0 || int64(len(data)) > limit {
			return got, Invalid.Because("the packet is not what its header said")
		}
		n, err := w.Write(data)
		got += int64(n)
		if err != nil {
			return got, err
		}
	}
	if got != want {
		return got, Unavailable.Because("the packet ended early")
	}
	return got, nil
}
