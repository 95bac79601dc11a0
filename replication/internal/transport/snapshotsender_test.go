package transport

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net"
	"testing"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
)

// How an older program answers shows only on the wire.

// oldPeer takes connections as a program does that knows nothing of parts.
type oldPeer struct {
	deadLine
	conns *peerListener
}

func (o *oldPeer) Dial(context.Context, string) (net.Conn, error) {
	near, far := net.Pipe()
	go func() { // ends with the connection, or hands it on
		if _, err := readPreamble(far); err == nil {
			_, _ = far.Write([]byte{byte(Accepted)})
			o.conns.hand(far)
		}
	}()
	return near, nil
}

func TestAnOlderProgramGetsASnapshotInOnePiece(t *testing.T) {
	peer := &oldPeer{deadLine{ln: quietListener{}}, newPeerListener("BBB")}
	old := raft.NewNetworkTransportWithConfig(&raft.NetworkTransportConfig{
		Stream: &outbound{peer.conns, nil}, Timeout: time.Minute, Logger: hclog.NewNullLogger(),
	})
	defer func() { old.CloseStreams(); _ = old.Close() }()
	got := make(chan []byte, 1)
	go func() { // ends with the last call
		for call := range old.Consumer() {
			if _, in := call.Command.(*raft.InstallSnapshotRequest); in {
				b, _ := io.ReadAll(call.Reader)
				call.Respond(&raft.InstallSnapshotResponse{Success: true}, nil)
				got <- b
				return
			}
			if len(call.Command.(*raft.AppendEntriesRequest).Entries) == 0 {
				call.Respond(&raft.AppendEntriesResponse{Success: true}, nil)
				continue
			}
			call.Respond(nil, errors.New("refused: entry 0: type 224 is not used here"))
		}
	}()
	tr := bareTransport(peer, Config{Timeout: time.Minute, Heartbeat: time.Second})
	defer func() { _ = tr.Close() }()
	whole := bytes.Repeat([]byte("x"), 100<<10)
	req := &raft.InstallSnapshotRequest{Term: 1, Size: int64(len(whole))}
	var resp raft.InstallSnapshotResponse
	if err := tr.InstallSnapshot("b", "BBB", req, &resp, bytes.NewReader(whole)); err != nil || !resp.Success {
		t.Fatalf("%v, %+v", err, resp)
	}
	if !bytes.Equal(<-got, whole) {
		t.Error("another snapshot came")
	}
}
