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
	oftenSigned = 64 // good signatures; the multiples take as long as about ten
	maxSigners  = 64 // with 220 KB of multiples each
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
	sum := edwards25519.NewIdentityPoint()
	baseMultiples().addTo(sum, s)
	negated.addTo(sum, k)
	return bytes.Equal(sum.Bytes(), r)
}

// multiples holds, for each place of a number in base 2^bits, a point times the digits
// 1 to 2^(bits-1) at that place. A larger digit becomes a negative one and a carry.
type multiples struct {
	bits   int // from signerBits to 8
	places [][]edwards25519.Point
}

func multiplesOf(p *edwards25519.Point, bits int) *multiples {
	m := &multiples{bits: bits, places: make([][]edwards25519.Point, scalarBits/bits+1)}
	one := new(edwards25519.Point).Set(p)
	for i := range m.places {
		digits := make([]edwards25519.Point, 1<<(bits-1))
		digits[0].Set(one)
		for d := 1; d < len(digits); d++ {
			digits[d].Add(&digits[d-1], one)
		}
		m.places[i] = digits
		one.Double(&digits[len(digits)-1])
	}
	return m
}

// addTo adds n times the point to sum. Its time depends on n, which must be public.
func (m *multiples) addTo(sum *edwards25519.Point, n *edwards25519.Scalar) {
	var b [33]byte // little-endian, with room to read beyond the last place
	copy(b[:], n.Bytes())
	// All terms are fetched before the first is added, so that the waits for memory overlap.
	var terms [scalarBits/signerBits + 1]edwards25519.Point
	var signs [len(terms)]int
	base, carry := 1<<m.bits, 0
	for i, digits := range m.places {
		at := i * m.bits
		digit := (int(b[at/8])|int(b[at/8+1])<<8)>>(at%8)&(base-1) + carry
		if carry = 0; digit > base/2 {
			digit, carry = digit-base, 1
		}
		if signs[i] = digit; digit != 0 {
			terms[i].Set(&digits[max(digit, -digit)-1])
		}
	}
	for i, sign := range signs {
		switch {
		case sign > 0:
			sum.Add(sum, &terms[i])
		case sign < 0:
			sum.Subtract(sum, &terms[i])
		}
	}
}
