package fsm

import (
	"crypto/ed25519"

	"github.com/hashicorp/raft"

	"serasi/replication/ledger"
)

// Vet checks the encoding, payload and signature of a command before Raft stores it. isKnown is false if members
// has no such key, so that the signature is unchecked. Applying the same bytes later does not repeat the work.
func (sm *FSM) Vet(members *Roster, entry []byte) (isKnown bool, err error) {
	isKnown, err = members.View().Remembering(&sm.vetted).Vet(entry, verifyUncached)
	if err != nil || isKnown {
		return isKnown, err
	}
	return !members.Founded && sm.isGenesis(entry), nil
}

// verifyUncached is ed25519.Verify, which would panic on a key of another length.
func verifyUncached(key ed25519.PublicKey, message, signature []byte) bool {
	return len(key) == ed25519.PublicKeySize && ed25519.Verify(key, message, signature)
}

// VerifySignature is a ledger.Verify that remembers good signatures.
func (sm *FSM) VerifySignature(key ed25519.PublicKey, message, signature []byte) bool {
	return sm.signatures.check(key, message, signature)
}

// VetStored checks an entry that was read from the disk. A command that is not applied yet must still have the
// signature with which it was accepted.
func (sm *FSM) VetStored(e *raft.Log) error {
	switch {
	case e.Type == raft.LogConfiguration:
		_, err := DecodeConfiguration(e.Data)
		return err
	case e.Type == raft.LogCommand && e.Index > sm.Applied():
		return sm.vetStoredCommand(e.Data)
	}
	return nil
}

// vetStoredCommand checks the payload and the signature of a command. One of a later ledger version passes unread,
// because the switch may be among the entries before it.
func (sm *FSM) vetStoredCommand(entry []byte) error {
	n, err := ledger.DecodeEntry(entry)
	if err != nil {
		return err
	}
	members := sm.roster.Load()
	if members.Founded && members.Realm.Version > ledger.Version {
		return nil
	}
	if c, err := ledger.DecodeCommand(n.Bytes); err == nil && c.Version > members.Realm.Version {
		return nil
	}
	_, err = members.View().Vet(entry, sm.VerifySignature)
	return err
}
