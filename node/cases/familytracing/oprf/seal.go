package oprf

import (
	"bytes"
	"crypto/aes"
	"crypto/cipher"
	"crypto/rand"
	"crypto/sha256"
	"crypto/subtle"
	"encoding/binary"
	"slices"
)

const (
	// MaxText is how many bytes Seal takes.
	MaxText = 112

	tagSize    = 8
	keySize    = 16
	nonceSize  = 12
	slotSize   = tagSize + keySize
	sealedSize = nonceSize + Inputs*slotSize + MaxText + 16
)

// A Tag is the part of an Output by which its holder finds it in a list.
type Tag uint64

// Tag returns the tag of o. It tells nothing of the rest.
func (o Output) Tag() Tag { return Tag(binary.BigEndian.Uint64(o[:tagSize])) }

// pad hides the key of one seal. The nonce makes it differ when the same person is asked for again.
func (o Output) pad(nonce []byte) []byte {
	sum := sha256.Sum256(slices.Concat([]byte("SERASI sealed question v1"), o[:], nonce))
	return sum[:keySize]
}

// Sealed is a nonce, a tag and a hidden key for each of the Inputs, and a text under that key. All have one length.
type Sealed []byte

// Seal returns text, which has no zero at its end, for whoever has one of the outputs. The error is
// ErrMalformed unless there are as many as Inputs, and the text fits.
func Seal(outputs []Output, text []byte) (Sealed, error) {
	if len(outputs) != Inputs || len(text) > MaxText {
		return nil, ErrMalformed
	}
	nonce, key := random(nonceSize), random(keySize)
	sealed := slices.Clone(nonce)
	for _, o := range outputs {
		hidden := o.pad(nonce)
		subtle.XORBytes(hidden, hidden, key)
		sealed = append(append(sealed, o[:tagSize]...), hidden...)
	}
	aead, err := aeadOf(key)
	if err != nil {
		return nil, err
	}
	padded := append(slices.Clone(text), make([]byte, MaxText-len(text))...)
	return append(sealed, aead.Seal(nil, nonce, padded, sealed)...), nil
}

// Decoy looks like what Seal makes of texts that nobody has.
func Decoy() Sealed { return random(sealedSize) }

// NewSeed returns a seed for a Key or a Request.
func NewSeed() []byte { return random(SeedSize) }

// Valid reports whether s has the length of a seal.
func (s Sealed) Valid() bool { return len(s) == sealedSize }

// Tags are those of the outputs for which s was sealed; none if it is not valid.
func (s Sealed) Tags() (tags []Tag) {
	for i := 0; i < Inputs && s.Valid(); i++ {
		tags = append(tags, Tag(binary.BigEndian.Uint64(s[nonceSize+i*slotSize:])))
	}
	return tags
}

// Open returns the text if s was sealed for o.
func (s Sealed) Open(o Output) (text []byte, ok bool) {
	i := slices.Index(s.Tags(), o.Tag())
	if i < 0 {
		return nil, false
	}
	nonce, head := s[:nonceSize], nonceSize+Inputs*slotSize
	key := o.pad(nonce)
	subtle.XORBytes(key, key, s[nonceSize+i*slotSize+tagSize:][:keySize])
	aead, err := aeadOf(key)
	if err == nil {
		text, err = aead.Open(nil, nonce, s[head:], s[:head])
	}
	return bytes.TrimRight(text, "\x00"), err == nil
}

func aeadOf(key []byte) (cipher.AEAD, error) {
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, err
	}
	return cipher.NewGCM(block)
}

func random(n int) []byte {
	b := make([]byte, n)
	_, _ = rand.Read(b) // it never fails
	return b
}
