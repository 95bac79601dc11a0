package transport

import (
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"net"
	"time"

	"serasi/replication/internal/fsm"
	"serasi/replication/ledger"
)

// Every raft connection begins with what the caller is and how far it got, and
// one byte of answer. It finds most of the disks that were turned back in time:
// a node that votes or counts with less than it once promised could make a
// second leader or lose a commit.

// preamble is what the caller says.
type preamble struct {
	federation ledger.Hash // and the group of it, see guard.group
	raft       ledger.RaftID
	fsm.Position
}

const (
	preambleMagic = "SERASI-RAFT-1\n"
	preambleSize  = len(preambleMagic) + 32 + 8 + 24
)

// Verdict is the answer. The numbers are on the wire.
type Verdict byte

const (
	Accepted   Verdict = 0
	OtherGroup Verdict = 1 // another federation, or another group of it
	Reverted   Verdict = 2 // less than it once had
)

func (p preamble) encode() []byte {
	b := append([]byte(preambleMagic), p.federation[:]...)
	b = append(b, p.raft[:]...)
	for _, n := range []uint64{p.Term, p.Last, p.Floor} {
		b = binary.BigEndian.AppendUint64(b, n)
	}
	return b
}

func readPreamble(r io.Reader) (p preamble, err error) {
	b := make([]byte, preambleSize)
	if _, err := io.ReadFull(r, b); err != nil {
		return p, fmt.Errorf("read preamble: %w", err)
	}
	return decodePreamble(b)
}

func decodePreamble(b []byte) (p preamble, err error) {
	if len(b) != preambleSize || string(b[:len(preambleMagic)]) != preambleMagic {
		return p, errors.New("replication: not a raft connection")
	}
	b = b[len(preambleMagic):]
	copy(p.federation[:], b)
	copy(p.raft[:], b[32:])
	p.Term, p.Last, p.Floor = binary.BigEndian.Uint64(b[40:]), binary.BigEndian.Uint64(b[48:]), binary.BigEndian.Uint64(b[56:])
	return p, nil
}

// hello is what we say of ourselves on a new connection.
func (g *guard) hello() preamble {
	p := preamble{raft: g.ID}
	p.federation, _ = g.group()
	p.Floor = g.FSM.Flushed().Index
	p.Term, p.Last = g.raft.CurrentTerm(), max(g.raft.LastIndex(), p.Floor)
	return p
}

// group is what two nodes must have in common to speak raft. A node whose
// ledger is still empty can be of any.
func (g *guard) group() (tag ledger.Hash, known bool) {
	r := g.FSM.Roster()
	cluster := r.Cluster.ID
	if later := g.Members.Present(); later.Members[g.Self].Raft == g.ID {
		cluster = later.Cluster.ID // this incarnation came after the recovery
	}
	if cluster.IsZero() {
		return g.Federation, r.Founded
	}
	return sha256.Sum256(append(g.Federation[:], cluster[:]...)), true
}

// checkPreamble checks what a peer says of itself. A peer of another group makes this
// node ask what happened.
func (g *guard) checkPreamble(peer string, p preamble) Verdict {
	if tag, known := g.group(); known && p.federation != tag {
		g.Members.SuspectRecovery()
		return OtherGroup
	}
	if g.FSM.NotePosition(ledger.NodeID(peer), p.raft, p.Position) {
		return Reverted
	}
	return Accepted
}

func (t *Transport) acceptHandshake(c net.Conn, peer string) error {
	if err := c.SetDeadline(time.Now().Add(t.conf.Timeout)); err != nil {
		return err
	}
	p, err := readPreamble(c)
	if err != nil {
		return err
	}
	v := t.guard.checkPreamble(peer, p)
	if _, err := c.Write([]byte{byte(v)}); err != nil {
		return err
	}
	if v != Accepted {
		return fmt.Errorf("%s of %s: verdict %d", p.raft, peer, v)
	}
	return c.SetDeadline(time.Time{})
}

func (t *Transport) sendHandshake(c net.Conn, code string, timeout time.Duration) error {
	if err := c.SetDeadline(time.Now().Add(timeout)); err != nil {
		return err
	}
	said := t.checks.hello()
	if _, err := c.Write(said.encode()); err != nil {
		return err
	}
	var v [1]byte
	if _, err := io.ReadFull(c, v[:]); err != nil {
		return fmt.Errorf("await the verdict of %s: %w", code, err)
	}
	// If this node has got further meanwhile, the peer may have heard of that first.
	now := t.checks.hello()
	isFinal := Verdict(v[0]) != Reverted || now.Term == said.Term && now.Last == said.Last
	if isFirst := t.Peers.noteVerdict(code, Verdict(v[0]), isFinal); isFirst && Verdict(v[0]) == Reverted {
		t.guard.OnReverted(code)
	}
	if Verdict(v[0]) == OtherGroup {
		t.guard.Members.SuspectRecovery()
	}
	if Verdict(v[0]) != Accepted {
		return fmt.Errorf("%s refuses this node: verdict %d", code, v[0])
	}
	return c.SetDeadline(time.Time{})
}

// Greet makes only the handshake with a peer, and reports whether that has accepted this node.
func (t *Transport) Greet(code string) bool {
	c, err := t.dial(code, t.conf.Timeout)
	if err != nil {
		return false
	}
	_ = c.Close() // nothing more is sent on it
	return true
}
