package replication

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha512"
	"encoding/hex"
	"math/big"
	"slices"
	"testing"

	"filippo.io/edwards25519"
)

// agreesOn returns a check that fails the test unless the multiples of a key say of a
// signature what crypto/ed25519 says.
func agreesOn(t *testing.T, pub []byte) func(msg, sig []byte) bool {
	negated := negatedMultiples(pub)
	return func(msg, sig []byte) bool {
		t.Helper()
		want := ed25519.Verify(pub, msg, sig)
		if got := negated != nil && verifyWith(negated, pub, msg, sig); got != want {
			t.Fatalf("key %x, message %x, signature %x: %v, but crypto/ed25519 says %v", pub, msg, sig, got, want)
		}
		return want
	}
}

func hashedScalar(parts ...[]byte) *edwards25519.Scalar {
	sum := sha512.Sum512(slices.Concat(parts...))
	s, _ := new(edwards25519.Scalar).SetUniformBytes(sum[:])
	return s
}

// plus adds to a little-endian number of 32 bytes.
func plus(b []byte, decimal string) []byte {
	b = slices.Clone(b)
	slices.Reverse(b)
	n, _ := new(big.Int).SetString(decimal, 10)
	n.Add(n, new(big.Int).SetBytes(b)).FillBytes(b)
	slices.Reverse(b)
	return b
}

const (
	groupOrder = "7237005577332262213973186563042994240857116359379907606001950938285454250989"
	fieldPrime = "57896044618658097711785492504343953926634992332820282019728792003956564819949"
)

// smallPoints are the eight points whose order divides eight.
func smallPoints(t *testing.T) []*edwards25519.Point {
	b, _ := hex.DecodeString("26e8958fc2b227b045c3f489f2ef98f0d5dfac05d3c63339b13802886d53fc05")
	eighth, err := new(edwards25519.Point).SetBytes(b)
	if err != nil {
		t.Fatal(err)
	}
	all := []*edwards25519.Point{eighth}
	for i := range 7 {
		all = append(all, new(edwards25519.Point).Add(all[i], eighth))
	}
	return all
}

// Libraries disagree on points of small and mixed order, on their other encodings, and on
// an S beyond the order of the group.
func TestTheSameSignaturesAreGoodOnEveryNode(t *testing.T) {
	t.Parallel()
	answers := map[bool]int{}
	small := smallPoints(t)
	encodings := [][]byte{plus(make([]byte, 32), fieldPrime), plus(edwards25519.NewIdentityPoint().Bytes(), fieldPrime)}
	for _, p := range small {
		encodings = append(encodings, p.Bytes())
	}
	for _, b := range encodings {
		encodings = append(encodings, append(b[:31:31], b[31]^0x80))
	}
	for _, pub := range encodings {
		agrees := agreesOn(t, pub)
		for i, r := range encodings {
			answers[agrees([]byte{byte(i)}, slices.Concat(r, make([]byte, 32)))]++
		}
	}
	mixed := func(s *edwards25519.Scalar, with *edwards25519.Point) []byte {
		p := new(edwards25519.Point).ScalarBaseMult(s)
		return p.Add(p, with).Bytes()
	}
	for _, inKey := range small {
		secret := hashedScalar(inKey.Bytes())
		pub := mixed(secret, inKey)
		agrees := agreesOn(t, pub)
		for i := range 48 {
			msg := []byte{byte(i)}
			nonce := hashedScalar(pub, msg)
			r := mixed(nonce, small[i%8])
			s := new(edwards25519.Scalar).MultiplyAdd(hashedScalar(r, pub, msg), secret, nonce).Bytes()
			answers[agrees(msg, slices.Concat(r, s))]++
			answers[agrees(msg, slices.Concat(r, plus(s, groupOrder)))]++
		}
	}
	if answers[true] < 50 || answers[false] < 50 {
		t.Errorf("too few good or bad signatures to show anything: %v", answers)
	}
}

func TestMultiplesCarryThroughEveryPlace(t *testing.T) {
	t.Parallel()
	scalars := [][]byte{plus(plus(make([]byte, 32), groupOrder), "-1")}
	for b := range 256 {
		scalars = append(scalars, append(bytes.Repeat([]byte{byte(b)}, 31), byte(b)&0x0f))
	}
	for _, m := range []*multiples{baseMultiples(), multiplesOf(edwards25519.NewGeneratorPoint(), signerBits)} {
		for _, b := range scalars {
			n, err := new(edwards25519.Scalar).SetCanonicalBytes(b)
			if err != nil {
				t.Fatal(err)
			}
			sum := newPointSum()
			m.addTo(&sum, n)
			if got, err := sum.point(); err != nil || got.Equal(new(edwards25519.Point).ScalarBaseMult(n)) != 1 {
				t.Errorf("%x in places of %d bits gives another point", b, m.bits)
			}
		}
	}
}

func TestOnlyKeysThatSignOftenTakeMemory(t *testing.T) {
	t.Parallel()
	var v verifier
	sign := func(who byte, times int) ed25519.PublicKey {
		key := ed25519.NewKeyFromSeed(bytes.Repeat([]byte{who}, ed25519.SeedSize))
		pub, sig := key.Public().(ed25519.PublicKey), ed25519.Sign(key, []byte("signed"))
		for range times {
			if !v.verify(pub, []byte("signed"), sig) || v.verify(pub, []byte("forged"), sig) {
				t.Fatal("a signature was misjudged")
			}
		}
		return pub
	}
	if v.multiples(sign(0, oftenSigned-1)) != nil || v.multiples(sign(0, 2)) == nil {
		t.Errorf("multiples are not made at good signature number %d", oftenSigned)
	}
	for who := range byte(maxSigners + 5) {
		if sign(who, 1); len(v.keys) > maxSigners {
			t.Fatalf("%d keys are kept", len(v.keys))
		}
	}
}

func FuzzVerifier(f *testing.F) {
	f.Add([]byte("a command"), []byte{})
	f.Add([]byte{}, []byte{63: 0x10})
	f.Fuzz(func(t *testing.T, msg, flips []byte) {
		key := ed25519.NewKeyFromSeed(hashedScalar(msg).Bytes())
		both := slices.Concat(ed25519.Sign(key, msg), key[ed25519.SeedSize:])
		for i, b := range flips {
			both[i%len(both)] ^= b
		}
		agreesOn(t, both[ed25519.SignatureSize:])(msg, both[:ed25519.SignatureSize])
	})
}
