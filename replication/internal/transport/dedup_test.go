package transport

import (
	"bytes"
	"errors"
	"fmt"
	"io"
	"net"
	"sync/atomic"
	"testing"
	"time"

	"github.com/hashicorp/go-hclog"
	"github.com/hashicorp/raft"
)

// countedConn counts the bytes that are written to it.
type countedConn struct {
	net.Conn
	sent *atomic.Int64
}

func (c countedConn) Write(b []byte) (int, error) {
	c.sent.Add(int64(len(b)))
	return c.Conn.Write(b)
}

// oneLine is a stream layer that dials one connection.
type oneLine struct {
	*peerListener
	conn net.Conn
}

func (l oneLine) Dial(raft.ServerAddress, time.Duration) (net.Conn, error) { return l.conn, nil }

// endOfLine is raft's own transport on c, as an earlier release has it or as today's does.
func endOfLine(t *testing.T, c net.Conn, today, called bool) *raft.NetworkTransport {
	t.Helper()
	if today {
		c = &dedupConn{Conn: c, called: called}
	}
	line := oneLine{newPeerListener("AAA"), c}
	end := raft.NewNetworkTransportWithConfig(&raft.NetworkTransportConfig{
		Stream: line, MaxPool: 1, MaxRPCsInFlight: 1, Timeout: time.Minute, Logger: hclog.NewNullLogger(),
	})
	t.Cleanup(func() { _, _ = end.Close(), c.Close() })
	if called {
		line.hand(c)
	}
	return end
}

// answerAll says in each answer what the call was, and refuses those of term 7.
func answerAll(t *testing.T, end *raft.NetworkTransport) {
	for {
		select {
		case <-t.Context().Done():
			return
		case call := <-end.Consumer():
			req, refusal := call.Command.(*raft.AppendEntriesRequest), error(nil)
			if req.Term == 7 {
				refusal = errors.New("not in this term")
			}
			call.Respond(&raft.AppendEntriesResponse{Term: req.Term, LastLog: req.PrevLogEntry + uint64(len(req.Entries))}, refusal)
		}
	}
}

func TestWhatRaftRepeatsIsOneByte(t *testing.T) {
	for _, today := range [][2]bool{{true, true}, {true, false}, {false, true}} {
		t.Run(fmt.Sprint("caller and called of today: ", today), func(t *testing.T) {
			var sent atomic.Int64
			near, far := net.Pipe()
			caller := endOfLine(t, countedConn{near, &sent}, today[0], false)
			go answerAll(t, endOfLine(t, countedConn{far, &sent}, today[1], true))
			call := func(term, prev uint64, entries ...*raft.Log) {
				t.Helper()
				var got raft.AppendEntriesResponse
				err := caller.AppendEntries("id", "BBB", &raft.AppendEntriesRequest{Term: term, PrevLogEntry: prev, Entries: entries}, &got)
				if (err != nil) != (term == 7) || got.Term != term || got.LastLog != prev+uint64(len(entries)) {
					t.Fatalf("a call of term %d after entry %d got %+v, %v", term, prev, got, err)
				}
			}
			call(7, 0)
			for i := range uint64(300) { // more different ones than are remembered
				call(i*i%11, i/50)
				if i%9 == 0 {
					call(3, i, &raft.Log{Data: bytes.Repeat([]byte{firstAgain}, int(i*i*4))})
				}
			}
			idle := func() { call(9, 0); call(9, 40) }
			idle()
			idle()
			before := sent.Load()
			idle()
			if n := sent.Load() - before; (n == 4) != (today[0] && today[1]) {
				t.Errorf("two idle calls and their answers took %d bytes", n)
			}
		})
	}
}

// tape is a line on which what was written is read again, as it was cut.
type tape struct {
	net.Conn
	pieces *[][]byte
}

func (c tape) Write(b []byte) (int, error) {
	*c.pieces = append(*c.pieces, bytes.Clone(b))
	return len(b), nil
}

func (c tape) Read(b []byte) (int, error) {
	all := *c.pieces
	if len(all) == 0 {
		return 0, io.EOF
	}
	n := copy(b, all[0])
	if all[0] = all[0][n:]; len(all[0]) == 0 {
		*c.pieces = all[1:]
	}
	return n, nil
}

// FuzzTerse has two ends say the lines of a text in turns. Each arrives as it was said, or the connection ends.
func FuzzTerse(f *testing.F) {
	f.Add([]byte("\x00call\n\xa0answer\n\x00call\n\xa0answer\n\x00other\n\xa0answer\n\x00call"), uint8(3))
	f.Add([]byte("\xf0\n\xf1more\n\xff"), uint8(200))
	f.Fuzz(func(t *testing.T, text []byte, atOnce uint8) {
		line := tape{pieces: new([][]byte)}
		from, to := &dedupConn{Conn: line}, &dedupConn{Conn: line, called: true}
		for message := range bytes.Lines(text) {
			if n, err := from.Write(message); n != len(message) || err != nil {
				t.Fatal(n, err)
			}
			var got []byte
			var err error
			for b, n := make([]byte, 1+int(atOnce)), 0; err == nil; got = append(got, b[:n]...) {
				n, err = to.Read(b)
			}
			if message[0] >= firstAgain || message[0] == nilText { // raft says no such thing
				return
			}
			if !bytes.Equal(got, message) || !errors.Is(err, io.EOF) {
				t.Fatalf("%q came as %q, %v", message, got, err)
			}
			from, to = to, from
		}
	})
}
