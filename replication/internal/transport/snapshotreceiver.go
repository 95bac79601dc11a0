package transport

import (
	"bufio"
	"bytes"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"os"
	"sync"
	"time"

	"github.com/hashicorp/raft"

	"serasi/replication/internal/disk"
	"serasi/replication/internal/fsm"
	"serasi/replication/ledger"
)

// mostArriving bounds a snapshot that comes in parts, which is checked when it is
// whole.
const mostArriving = 4 << 30

// mostEvent is more than one event has, in bytes.
const mostEvent = ledger.MaxCommand + 1<<10

// partialSnapshot is a snapshot that is coming in parts, in a file that outlives cuts and
// restarts. It begins as a snapshot of our own ledger, because that history need not
// come again. What the file holds counts for nothing before raft installs it.
type partialSnapshot struct {
	path string
	fsm  *fsm.FSM

	mu      sync.Mutex // guards the file, and what follows
	written time.Time  // when it was last written, as the file said at the last look,
	noticed time.Time  // and since when it has said so
}

// takePart answers a call with a part of a snapshot. Raft has no share in it.
func (t *Transport) takePart(peer string, call raft.RPC, part *raft.Log) {
	if err := t.guard.checkCaller(peer, call.Command); err != nil {
		t.refuse(peer, call, err)
		return
	}
	answer := &raft.AppendEntriesResponse{Success: true}
	var err error
	switch part.Type {
	case askPart:
		answer.Addr, err = t.arriving.have()
	case beginPart:
		err = t.arriving.begin(part.Index, part.Data)
	default:
		answer.LastLog, err = t.arriving.next(part.Index, part.Data)
	}
	if err != nil {
		t.refuse(peer, call, err)
		return
	}
	t.Peers.heard(peer, 0)
	call.Respond(answer, nil)
}

// have says how much is there. What came is used if it reaches further than the
// ledger here does.
func (a *partialSnapshot) have() ([]byte, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	n, events, all, err := a.survey()
	if err != nil || n < a.fsm.Flushed().Event {
		if err = a.copyOwn(); err == nil {
			_, events, all, err = a.survey()
		}
	}
	return encodeExtents(events, all), err
}

// copyOwn begins with the history that is here.
func (a *partialSnapshot) copyOwn() error {
	f, err := os.OpenFile(a.path, os.O_CREATE|os.O_WRONLY|os.O_TRUNC, 0o600)
	if err != nil {
		return err
	}
	return errors.Join(a.fsm.WriteHistory(f), f.Close())
}

// survey counts the whole events in the file, and tells how far they and all that
// is there reach behind the header.
func (a *partialSnapshot) survey() (n uint64, events, all extent, err error) {
	f, err := os.Open(a.path)
	if err != nil {
		return 0, events, all, err
	}
	defer func() { _ = f.Close() }() // it is only read
	h, err := ledger.ReadSnapshotHeader(f)
	if err != nil {
		return 0, events, all, err
	}
	sum, in := sha256.New(), bufio.NewReaderSize(f, 64<<10)
	for ; n < h.Events; n++ {
		size, err := in.Peek(4)
		if err != nil || binary.BigEndian.Uint32(size) > mostEvent {
			break
		}
		frame := make([]byte, 4+binary.BigEndian.Uint32(size))
		if got, err := io.ReadFull(in, frame); err != nil {
			events.sum = ledger.Hash(sum.Sum(nil))
			_, _ = sum.Write(frame[:got]) // a hash takes everything
			all = extent{events.size + uint64(got), ledger.Hash(sum.Sum(nil))}
			return n, events, all, nil
		}
		_, _ = sum.Write(frame)
		events.size += uint64(len(frame))
	}
	events.sum = ledger.Hash(sum.Sum(nil))
	more, err := io.Copy(sum, in)
	return n, events, extent{events.size + uint64(more), ledger.Hash(sum.Sum(nil))}, err
}

// begin takes the header of the snapshot that comes, and keeps so many bytes
// behind it.
func (a *partialSnapshot) begin(keep uint64, head []byte) error {
	rest := bytes.NewReader(head)
	if _, err := ledger.ReadSnapshotHeader(rest); err != nil || rest.Len() > 0 {
		return errors.Join(ledger.ErrSnapshot, err)
	}
	return a.write(func(f *os.File) error {
		s, err := f.Stat()
		if err != nil {
			return err
		}
		if room := s.Size() - int64(len(head)); room < 0 || keep > uint64(room) {
			return fmt.Errorf("%w: less is here", ledger.ErrSnapshot)
		}
		if err := f.Truncate(int64(len(head)) + int64(keep)); err != nil {
			return err
		}
		_, err = f.WriteAt(head, 0)
		return err
	})
}

// next adds a part if it is the next one, and returns how far the snapshot is
// there.
func (a *partialSnapshot) next(at uint64, packed []byte) (there uint64, err error) {
	part, err := unpack(packed)
	if err != nil {
		return 0, err
	}
	err = a.write(func(f *os.File) error {
		if _, err := ledger.ReadSnapshotHeader(f); err != nil {
			return err
		}
		header, err1 := f.Seek(0, io.SeekCurrent)
		end, err2 := f.Seek(0, io.SeekEnd)
		if err := errors.Join(err1, err2); err != nil {
			return err
		}
		if there = uint64(end - header); there != at {
			return nil
		}
		if end+int64(len(part)) > mostArriving {
			return fmt.Errorf("a snapshot has %d bytes at most", int64(mostArriving))
		}
		if _, err := f.Write(part); err != nil {
			truncateErr := f.Truncate(end)
			return errors.Join(err, truncateErr)
		}
		there += uint64(len(part))
		return nil
	})
	return there, err
}

func (a *partialSnapshot) write(do func(*os.File) error) error {
	a.mu.Lock()
	defer a.mu.Unlock()
	f, err := os.OpenFile(a.path, os.O_RDWR, 0o600)
	if err != nil {
		return err
	}
	return errors.Join(do(f), f.Close())
}

// take opens the snapshot, of which the leader says how long it is.
func (a *partialSnapshot) take(size int64) (io.ReadCloser, error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	f, err := os.Open(a.path)
	if err != nil {
		return nil, err
	}
	if s, err := f.Stat(); err != nil || s.Size() != size {
		return nil, errors.Join(errors.New("a snapshot is not whole"), err, f.Close())
	}
	return f, nil
}

// drop forgets what came: raft has it, or refused it.
func (a *partialSnapshot) drop() {
	a.mu.Lock()
	defer a.mu.Unlock()
	_ = os.Remove(a.path) // else tidy does it
}

// tidy drops a snapshot that nobody goes on with, because the entries came
// instead: after a day, of which an hour must have been seen to pass.
func (a *partialSnapshot) tidy() error {
	a.mu.Lock()
	defer a.mu.Unlock()
	s, err := os.Stat(a.path)
	if err != nil {
		return disk.Ignore(err, os.ErrNotExist)
	}
	if !s.ModTime().Equal(a.written) {
		a.written, a.noticed = s.ModTime(), time.Now()
	}
	if time.Since(a.noticed) < time.Hour || time.Since(a.written).Abs() < 24*time.Hour {
		return nil
	}
	return os.Remove(a.path)
}

// DropStaleSnapshot removes a partly received snapshot that no leader has continued for a day.
func (t *Transport) DropStaleSnapshot() error { return t.arriving.tidy() }
