package nodetest

import (
	"context"
	"encoding/binary"
	"errors"
	"sync/atomic"
	"time"

	"serasi/federation/link"
	"serasi/federation/rpc"
	"serasi/node/server/datadir"
	"serasi/replication/ledger"
)

// OldMachine returns the machine of a balai that is stopped and about to be restored, so that a test can
// switch it on beside the new one. It listens elsewhere, shares the balai's connections, and Check does not know it.
func (b *Balai) OldMachine() *Balai {
	old := &Balai{c: b.c, balaiState: &balaiState{Code: b.Code, Dir: b.Dir, config: b.config, http: b.http}}
	old.config.Listen, old.config.People = FreePort(b.c.T), FreePort(b.c.T)
	for login, token := range b.tokens.Range {
		old.tokens.Store(login, token)
	}
	b.c.T.Cleanup(old.Stop)
	return old
}

// A Liar is a member that answers "you were replaced" to everybody, and forges the proof.
type Liar struct {
	*Rogue
	Asked atomic.Int64 // for the proof

	id datadir.Identity
}

// Lie is Fall for a member that goes on answering at its address.
func (b *Balai) Lie() *Liar {
	b.c.T.Helper()
	l := &Liar{Rogue: b.Fall()}
	b.steal(&l.id)
	self, err := l.id.TLSKey()
	b.require("read the stolen key", err)
	endpoint, err := link.Listen(
		link.Config{Listen: b.config.Listen, Identity: self, Registry: l.Endpoint.Registry(), Network: b.config.Network()},
	)
	b.require("open the liar's port", err)
	handlers := append(rpc.HandleLedger(forger{liar: l}), rpc.HandlePing(nil), rpc.HandleBackupPeer(nil))
	server, err := rpc.Serve(rpc.ServerConfig{Endpoint: endpoint, Handlers: handlers, Incarnations: forger{}})
	b.require("answer as a liar", err)
	b.c.T.Cleanup(func() { b.require("stop the liar", errors.Join(server.Close(), endpoint.Close())) })
	return l
}

type forger struct {
	rpc.Ledger // a former incarnation reaches only Fetch
	liar       *Liar
}

func (forger) Own() string                       { return "" }
func (forger) CatchUp()                          {}
func (forger) Standing(_, _ string) rpc.Standing { return rpc.Former }

// Fetch tells of a new incarnation of the caller, in which only the signing key is wrong.
func (f forger) Fetch(_ context.Context, caller rpc.Caller, _ uint64, _ int) ([][]byte, error) {
	defer f.liar.Asked.Add(1)
	victim, _ := f.liar.View.Member(ledger.NodeID(caller.Member))
	id := f.liar.id
	id.Code = victim.Code
	signed, err := id.SignCommand(ledger.Command{
		Act: ledger.Renew, Subject: ledger.MemberSubject(victim.Code), Prev: victim.Head, Minute: time.Now().Unix() / 60,
		Body: &ledger.RenewBody{Raft: ledger.RaftID{1}, TLS: victim.TLS[0], Seal: make([]byte, len(victim.Seal)), Addr: victim.Addr},
	})
	entry := ledger.Entry{Stamp: ledger.At(time.Now()), Proposal: ledger.Proposal{Signed: signed}}.Encode()
	lesson := binary.BigEndian.AppendUint32(binary.BigEndian.AppendUint64(nil, 1000), uint32(len(entry)))
	return [][]byte{append(lesson, entry...)}, err
}
