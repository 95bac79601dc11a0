package fsm

import (
	"crypto/ed25519"
	"crypto/sha256"
	"sync"
)

// signatureCache remembers good signatures, so that a replay checks each only once. Bad ones are not
// remembered; nobody needs to be quick with them. New entries do not need it, because ledger.Vetted has them.
//
// It holds two generations of at most half its size each and drops the older
// when the younger is full.
type signatureCache struct {
	mu         sync.Mutex // guards young and old
	young, old map[[32]byte]struct{}
}

const generation = 16 << 10 // signatures; about a megabyte

// check is a ledger.Verify.
func (v *signatureCache) check(pub ed25519.PublicKey, msg, sig []byte) bool {
	if len(pub) != ed25519.PublicKeySize || len(sig) != ed25519.SignatureSize {
		return false // and so the parts of the key below cannot run into another
	}
	h := sha256.New()
	h.Write(pub)
	h.Write(sig)
	h.Write(msg)
	var key [32]byte
	h.Sum(key[:0])
	if v.knows(key) {
		return true
	}
	if !verifyUncached(pub, msg, sig) {
		return false
	}
	v.keep(key)
	return true
}

func (v *signatureCache) knows(key [32]byte) bool {
	v.mu.Lock()
	defer v.mu.Unlock()
	if _, ok := v.young[key]; ok {
		return true
	}
	_, ok := v.old[key]
	return ok
}

func (v *signatureCache) keep(key [32]byte) {
	v.mu.Lock()
	defer v.mu.Unlock()
	if v.young == nil || len(v.young) >= generation {
		v.old, v.young = v.young, make(map[[32]byte]struct{}, 1024)
	}
	v.young[key] = struct{}{}
}
