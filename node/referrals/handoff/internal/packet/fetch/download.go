package fetch

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"io"

	"serasi/node/domain"
	"serasi/node/referrals/handoff/internal/packet"
)

// Peers are the other nodes. rpc.Client is one, apart from the types.
type Peers interface {
	// FetchPacket asks a node for a sealed packet from offset on and writes it to w. Before the
	// first byte accept is told the size and SHA-256 of the whole packet; its error ends the call.
	// The name is that of the handoff, with a suffix for other parts (see OpenPacket). NotFound,
	// Forbidden and ErrLost are answers of that node; all else means: try again.
	FetchPacket(
		ctx context.Context, from domain.BalaiCode, name string, offset int64, w io.Writer,
		accept func(size int64, digest [32]byte) error,
	) (written int64, err error)
}

// IncomingPart is a sealed part that comes into a file here.
type IncomingPart struct {
	ID         domain.HandoffID // of the download job, for its progress
	From       domain.BalaiCode
	File, Name string // here and there
}

// Download fetches a sealed part into a file and returns it open. It goes on where
// it stopped. A part that its source has sealed anew meanwhile does not fit what
// is here; Commit notices, and it comes again from the start. A small part that comes in one go needs no file.
func (svc *Queue) Download(ctx context.Context, p IncomingPart) (io.ReadCloser, error) {
	file := p.File
	whole, err := svc.cfg.Files.Packet(file)
	if !errors.Is(err, domain.NotFound) {
		return whole, err
	}
	part, err := svc.cfg.Files.Partial(file)
	if err != nil {
		return nil, err
	}
	w := &appender{to: part, tell: func(change func(*Progress)) { svc.UpdateProgress(p.ID, change) }}
	var digest [32]byte
	_, err = svc.cfg.Peers.FetchPacket(ctx, p.From, p.Name, part.Size(), w, func(size int64, sum [32]byte) error {
		w.of, digest = size, sum
		return nil
	})
	svc.cfg.FailPoint("fetch.received")
	isWholeInMemory := err == nil && part.Size() == 0 && sha256.Sum256(w.held) == digest
	if isWholeInMemory {
		svc.cfg.FailPoint("fetch.committed")
		return io.NopCloser(bytes.NewReader(w.held)), part.Close()
	}
	flushErr := w.flush()
	err = errors.Join(err, flushErr)
	if err == nil && part.Size() != w.of {
		err = errors.New("it was cut off")
	}
	if err != nil {
		err = errors.Join(err, part.Close())
		if errors.Is(err, domain.Invalid) { // what is here is longer than the part
			err = errors.Join(err, svc.cfg.Files.DropPacket(file))
		}
		return nil, err
	}
	if err := part.Commit(hex.EncodeToString(digest[:])); err != nil {
		return nil, err
	}
	svc.cfg.FailPoint("fetch.committed")
	return svc.cfg.Files.Packet(file)
}

// smallPart is the size up to which a part is held in memory while it comes.
const smallPart = 16 << 10

// appender writes behind what is there.
type appender struct {
	to   packet.Partial
	of   int64
	held []byte // of a small part; flush writes it
	tell func(change func(*Progress))
}

func (a *appender) flush() error {
	if len(a.held) == 0 {
		return nil
	}
	return a.to.Append(a.to.Size(), a.held)
}

func (a *appender) Write(p []byte) (int, error) {
	if a.of <= smallPart {
		a.held = append(a.held, p...)
	} else if err := a.to.Append(a.to.Size(), p); err != nil {
		return 0, err
	}
	got := a.to.Size() + int64(len(a.held))
	a.tell(func(now *Progress) {
		now.Got, now.Of = got, a.of
		now.Moved += int64(len(p))
	})
	return len(p), nil
}
