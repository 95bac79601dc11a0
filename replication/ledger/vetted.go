package ledger

import (
	"bytes"
	"crypto/ed25519"
	"sync"
)

// Vetted remembers what Vet has found, so that Apply need not decode, hash and verify the same bytes again.
// It only saves time: Apply answers the same with and without it. The zero value is ready.
type Vetted struct {
	mu         sync.Mutex // guards all below
	young, old map[[ed25519.SignatureSize]byte]*vettedCommand
	youngBytes int
}

// A vettedCommand decodes, has the payload that it names, and is signed by key.
type vettedCommand struct {
	Proposal
	maxVersion uint16 // the version up to which it was read
	cmd        Command
	key        ed25519.PublicKey
}

// vettedGeneration bounds the bytes of one generation. Apply takes a command out, so only those that are never applied grow old.
const vettedGeneration = 4 << 20

// Remembering returns v with a memory for Vet and Apply.
func (v View) Remembering(m *Vetted) View {
	v.vetted = m
	return v
}

func (m *Vetted) keep(c *vettedCommand) {
	if m == nil {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	if m.young == nil || m.youngBytes > vettedGeneration {
		m.old, m.young, m.youngBytes = m.young, map[[ed25519.SignatureSize]byte]*vettedCommand{}, 0
	}
	m.young[c.Sig] = c
	m.youngBytes += len(c.Bytes) + len(c.Payload)
}

// take returns what is known of exactly these bytes under this version, and forgets it; or nil.
func (m *Vetted) take(p Proposal, maxVersion uint16) *vettedCommand {
	if m == nil {
		return nil
	}
	m.mu.Lock()
	c := m.young[p.Sig]
	if c == nil {
		c = m.old[p.Sig]
	}
	delete(m.young, p.Sig)
	delete(m.old, p.Sig)
	m.mu.Unlock()
	if c == nil || c.maxVersion != maxVersion {
		return nil
	}
	if !bytes.Equal(c.Bytes, p.Bytes) || !bytes.Equal(c.Payload, p.Payload) {
		return nil
	}
	return c
}

func (c *vettedCommand) isSignedBy(key ed25519.PublicKey) bool { return c != nil && c.key.Equal(key) }
