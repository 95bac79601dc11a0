package fsm

import (
	"github.com/hashicorp/raft"

	"serasi/replication/ledger"
)

// CommandIn decodes an entry, and reports false if it holds no command.
func CommandIn(e *raft.Log) (n ledger.Entry, ok bool) {
	if e.Type != raft.LogCommand {
		return n, false
	}
	n, err := ledger.DecodeEntry(e.Data)
	return n, err == nil
}

// SetsTimeBack reports whether a command sets the ledger's time back.
func SetsTimeBack(s ledger.Signed) bool {
	c, err := ledger.DecodeCommand(s.Bytes)
	return err == nil && c.Act == ledger.SetBack
}

// AboutMembers reports whether an act may change who is a member, with which
// keys, or who votes. Ticks and the daily anchors of audit logs do not, and are
// most of what is said about members.
func AboutMembers(s ledger.Subject, a ledger.Act) bool {
	return (s.Kind == ledger.OfFederation || s.Kind == ledger.OfMember) && a != ledger.Tick && a != ledger.Anchor
}

// EntryAboutMembers is AboutMembers for an entry of the log.
func EntryAboutMembers(entry []byte) bool {
	n, err := ledger.DecodeEntry(entry)
	if err != nil {
		return false
	}
	c, err := ledger.DecodeCommand(n.Bytes)
	return err == nil && AboutMembers(c.Subject, c.Act)
}
