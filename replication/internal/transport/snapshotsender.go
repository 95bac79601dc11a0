package transport

import (
	"bufio"
	"bytes"
	"compress/flate"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"strings"

	"github.com/hashicorp/raft"

	"serasi/replication/internal/disk"
	"serasi/replication/ledger"
)

// Raft sends a snapshot in one piece, and after a cut again from its first byte.
// Over a poor connection the history of some years would never arrive. So the leader
// first asks how much of it the other one has, from its own ledger or from before a
// cut, and sends the rest in parts that are answered one by one. When all is there,
// raft installs it as if it had come in one piece.
//
// The parts travel as appends with a kind of entry that raft does not have. The numbers are on the wire.
const (
	askPart   raft.LogType = 224 // how much is there?
	beginPart raft.LogType = 225 // the header, in Data; what lies beyond Index bytes behind it is dropped
	nextPart  raft.LogType = 226 // Data, packed by pack, belongs Index bytes behind the header
)

// inParts, where raft once had a list of peers, says that a snapshot has come in
// parts.
var inParts = []byte("in parts")

// mostMore bounds what the leader holds in memory to see whether the other end has
// it: the payloads behind the history.
const mostMore = 32 << 20

// extent is how far behind its header a snapshot is there, and what is there.
type extent struct {
	size uint64
	sum  ledger.Hash
}

func encodeExtents(list ...extent) (b []byte) {
	for _, x := range list {
		b = append(binary.BigEndian.AppendUint64(b, x.size), x.sum[:]...)
	}
	return b
}

// decodeExtents reads two: to the end of the last whole event, and all.
func decodeExtents(b []byte) (events, all extent, err error) {
	const one = 8 + 32
	if len(b) != 2*one {
		return events, all, ledger.ErrMalformed
	}
	events = extent{binary.BigEndian.Uint64(b), ledger.Hash(b[8:one])}
	all = extent{binary.BigEndian.Uint64(b[one:]), ledger.Hash(b[one+8:])}
	return events, all, nil
}

// partIn returns the part of a snapshot that a call carries, or nil.
func partIn(cmd any) *raft.Log {
	req, ok := cmd.(*raft.AppendEntriesRequest)
	if !ok || len(req.Entries) != 1 || req.Entries[0].Type < askPart || req.Entries[0].Type > nextPart {
		return nil
	}
	return req.Entries[0]
}

// snapshotSender brings one snapshot to a peer.
type snapshotSender struct {
	t   *Transport
	id  raft.ServerID
	to  raft.ServerAddress
	req *raft.InstallSnapshotRequest
}

// bring returns when all of data is at the other end.
func (s snapshotSender) bring(data io.Reader) error {
	there, err := s.call(&raft.Log{Type: askPart})
	if err != nil {
		return err
	}
	events, all, err := decodeExtents(there.Addr)
	if err != nil {
		return err
	}
	var head bytes.Buffer
	if _, err := ledger.ReadSnapshotHeader(io.TeeReader(data, &head)); err != nil {
		return err
	}
	from, rest, err := beyond(data, events, all)
	if err != nil {
		return err
	}
	if _, err := s.call(&raft.Log{Type: beginPart, Index: from, Data: head.Bytes()}); err != nil {
		return err
	}
	if rest == nil {
		return fmt.Errorf("%s has another history, or a damaged part of one", s.to)
	}
	return s.carry(from, rest)
}

// beyond finds where a snapshot goes on behind what the other end has. Nil means
// that not even its events are those of data.
func beyond(data io.Reader, events, all extent) (from uint64, rest io.Reader, err error) {
	sum := sha256.New()
	if _, err := io.CopyN(sum, data, int64(events.size)); disk.Ignore(err, io.EOF) != nil {
		return 0, nil, err
	}
	if ledger.Hash(sum.Sum(nil)) != events.sum {
		return 0, nil, nil
	}
	var more bytes.Buffer
	if n := all.size - events.size; all.size > events.size && n <= mostMore {
		if _, err := io.CopyN(io.MultiWriter(sum, &more), data, int64(n)); disk.Ignore(err, io.EOF) != nil {
			return 0, nil, err
		}
		if ledger.Hash(sum.Sum(nil)) == all.sum {
			return all.size, data, nil
		}
	}
	return events.size, io.MultiReader(&more, data), nil
}

// carry sends what is left, each part as large as the connection bears. It goes on by
// itself after a cut: raft would begin with a pause, and read the whole snapshot
// again.
func (s snapshotSender) carry(at uint64, rest io.Reader) error {
	to, in := string(s.to), bufio.NewReaderSize(rest, mostLoad)
	for failed := 0; ; {
		part, err := in.Peek(s.t.loads.get(to))
		if err = disk.Ignore(err, io.EOF); err != nil || len(part) == 0 {
			return err
		}
		packed, err := pack(part)
		if err != nil {
			return err
		}
		there, err := s.call(&raft.Log{Type: nextPart, Index: at, Data: packed})
		if err == nil {
			n := int(there.LastLog - at) // more than this part, if only the answer to the last was lost
			if there.LastLog <= at || n > in.Buffered() {
				return fmt.Errorf("%s has %d bytes of a snapshot, and not %d", to, there.LastLog, at)
			}
			if _, err := in.Discard(n); err != nil {
				return err
			}
			at, failed = there.LastLog, 0
			s.t.Peers.took(to)
			continue
		}
		if failed++; failed == tries || strings.HasPrefix(err.Error(), refused) || !s.t.checks.leads() || s.t.ctx.Err() != nil {
			return err
		}
		s.t.unreachable.note(to, false)
		s.t.unreachable.wait(s.t.ctx, to, s.t.checks.leads, s.t.maxHeartbeatPause)
	}
}

// pack makes a part smaller: events have much in common.
func pack(part []byte) ([]byte, error) {
	var b bytes.Buffer
	w, err := flate.NewWriter(&b, flate.DefaultCompression)
	if err == nil {
		_, err = w.Write(part)
	}
	if err == nil {
		err = w.Close()
	}
	return b.Bytes(), err
}

// unpack is the way back. No part has more than mostLoad bytes.
func unpack(b []byte) ([]byte, error) {
	part, err := io.ReadAll(io.LimitReader(flate.NewReader(bytes.NewReader(b)), mostLoad+1))
	if err == nil && len(part) > mostLoad {
		err = errors.New("a part is too large")
	}
	return part, err
}

// tries is how often one part is sent before raft is told that it does not
// arrive.
const tries = 20

func (s snapshotSender) call(part *raft.Log) (*raft.AppendEntriesResponse, error) {
	if !s.t.checks.leads() {
		return nil, errMayNotLead
	}
	var there raft.AppendEntriesResponse
	req := &raft.AppendEntriesRequest{RPCHeader: s.req.RPCHeader, Term: s.req.Term, Entries: []*raft.Log{part}}
	err := s.t.NetworkTransport.AppendEntries(s.id, s.to, req, &there)
	return &there, err
}
