package replication

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha512"
	"sync"

	"filippo.io/edwards25519"
)

// verifier checks Ed25519 signatures, and is quicker for keys that sign often: it keeps
// multiples of such a key, which spare all doublings.
//
// Nodes would fork if they disagreed on one signature. So it computes the equation of
// crypto/ed25519, without the cofactor and comparing R as bytes, and never checks a batch.
type verifier struct {
	mu   sync.Mutex // guards keys and what it points to
	keys map[[ed25519.PublicKeySize]byte]*signer
}

// signer is a key with at least one good signature.
type signer struct {
	good    int
	negated *multiples // of minus the key; nil until it has signed often
}

const (
	oftenSigned = 64 // good signatures; the multiples take as long as about twenty
	maxSigners  = 64 // with 165 KB of multiples each
	signerBits  = 6
	scalarBits  = 253
)

var baseMultiples = sync.OnceValue(func() *multiples { return multiplesOf(edwards25519.NewGeneratorPoint(), 8) })

// verify is ed25519.Verify for a key and a signature of the right lengths.
func (v *verifier) verify(pub ed25519.PublicKey, msg, sig []byte) bool {
	if negated := v.multiples(pub); negated != nil {
		return verifyWith(negated, pub, msg, sig)
	}
	good := ed25519.Verify(pub, msg, sig)
	if good {
		v.count(pub)
	}
	return good
}

func (v *verifier) multiples(pub ed25519.PublicKey) *multiples {
	v.mu.Lock()
	defer v.mu.Unlock()
	if s := v.keys[[ed25519.PublicKeySize]byte(pub)]; s != nil {
		return s.negated
	}
	return nil
}

// count notes a good signature. When there are too many keys, all begin anew.
func (v *verifier) count(pub ed25519.PublicKey) {
	v.mu.Lock()
	defer v.mu.Unlock()
	key := [ed25519.PublicKeySize]byte(pub)
	s := v.keys[key]
	if s == nil {
		if v.keys == nil || len(v.keys) == maxSigners {
			v.keys = map[[ed25519.PublicKeySize]byte]*signer{}
		}
		s = &signer{}
		v.keys[key] = s
	}
	if s.good++; s.good == oftenSigned {
		s.negated = negatedMultiples(pub)
	}
}

// negatedMultiples returns nil if the key is no point of the curve.
func negatedMultiples(pub ed25519.PublicKey) *multiples {
	p, err := new(edwards25519.Point).SetBytes(pub)
	if err != nil {
		return nil
	}
	return multiplesOf(p.Negate(p), signerBits)
}

// verifyWith reports whether [S]B + [k](-A) is encoded as R, in the terms of RFC 8032.
func verifyWith(negated *multiples, pub ed25519.PublicKey, msg, sig []byte) bool {
	r := sig[:32]
	s, err := new(edwards25519.Scalar).SetCanonicalBytes(sig[32:])
	if err != nil {
		return false
	}
	h := sha512.New()
	h.Write(r)
	h.Write(pub)
	h.Write(msg)
	k, err := new(edwards25519.Scalar).SetUniformBytes(h.Sum(make([]byte, 0, sha512.Size)))
	if err != nil {
		return false
	}
	sum := newPointSum()
	baseMultiples().addTo(&sum, s)
	negated.addTo(&sum, k)
	point, err := sum.point()
	return err == nil && bytes.Equal(point.Bytes(), r)
}
