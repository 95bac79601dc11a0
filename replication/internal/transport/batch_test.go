package transport

import (
	"bytes"
	"context"
	"net"
	"reflect"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
)

// Whether entries travel as a batch shows only on the wire.

func backlog(n, size int) (entries []*raft.Log) {
	for i := range n {
		entries = append(entries, &raft.Log{Index: uint64(8 + i), Term: uint64(1 + i/4), Data: bytes.Repeat([]byte{byte(i)}, size)})
	}
	return entries
}

// acceptingPeer accepts every connection, and hands it to conns.
type acceptingPeer struct {
	deadLine
	conns *peerListener
}

func (p *acceptingPeer) Dial(context.Context, string) (net.Conn, error) {
	near, far := net.Pipe()
	go func() { // ends with the connection, or hands it on
		if _, err := readPreamble(far); err == nil {
			_, _ = far.Write([]byte{byte(Accepted)})
			p.conns.hand(far)
		}
	}()
	return near, nil
}

func TestABacklogTravelsInBatches(t *testing.T) {
	peer := &acceptingPeer{deadLine{ln: quietListener{}}, newPeerListener("BBB")}
	far := raft.NewNetworkTransportWithLogger(&outbound{peer.conns, nil}, 1, time.Minute, hclog.NewNullLogger())
	defer func() { far.CloseStreams(); _ = far.Close() }()
	const calls = 2
	var batches atomic.Int64
	got := make(chan []*raft.Log, calls)
	go func() { // ends with the last call
		for range calls {
			call := <-far.Consumer()
			req := call.Command.(*raft.AppendEntriesRequest)
			if req.Entries[0].Type == batchEntry {
				batches.Add(1)
			}
			call.Respond(&raft.AppendEntriesResponse{Success: true}, expandBatch(req))
			got <- req.Entries
		}
	}()
	tr := bareTransport(peer, Config{Timeout: time.Minute})
	defer func() { _ = tr.Close() }()
	for range calls {
		req := &raft.AppendEntriesRequest{PrevLogEntry: 7, Entries: backlog(100, 1000)}
		var resp raft.AppendEntriesResponse
		if err := tr.sendEntries("b", "BBB", req, &resp); err != nil || !resp.Success {
			t.Fatalf("%v, %+v", err, resp)
		}
		if !reflect.DeepEqual(<-got, req.Entries) {
			t.Error("other entries came than raft believes")
		}
	}
	if n := batches.Load(); n != calls {
		t.Errorf("%d batches were sent", n)
	}
}

func TestABadBatchIsRefused(t *testing.T) {
	for name, plain := range map[string][]byte{
		"half a head":      encodeBatch(backlog(1, 10))[:batchHead-1],
		"half an entry":    encodeBatch(backlog(1, 10))[:batchHead+9],
		"too many entries": encodeBatch(backlog(MaxAppendEntries+1, 0)),
		"too many bytes":   encodeBatch(backlog(1, mostLoad)),
	} {
		data, err := pack(plain)
		if err != nil {
			t.Fatal(err)
		}
		if expandBatch(&raft.AppendEntriesRequest{Entries: []*raft.Log{{Type: batchEntry, Data: data}}}) == nil {
			t.Errorf("a batch with %s was taken", name)
		}
	}
}
