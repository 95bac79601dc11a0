// Package phoneseal opens what a phone has encrypted to a public key of the node, with ECDH on P-256, HKDF-SHA-256 and
// AES-256-GCM. Every browser has these. A message is the sender's one-time public key, followed by the ciphertext.
package phoneseal

import (
	"crypto/aes"
	"crypto/cipher"
	"crypto/ecdh"
	"crypto/hkdf"
	"crypto/rand"
	"crypto/sha256"
	"encoding/base64"
	"errors"
	"fmt"
)

const pointSize = 65 // an uncompressed point of P-256

// NewKey returns a private key.
func NewKey() ([]byte, error) {
	key, err := ecdh.P256().GenerateKey(rand.Reader)
	if err != nil {
		return nil, fmt.Errorf("make a key for phones: %w", err)
	}
	return key.Bytes(), nil
}

// PublicKey returns the public half of a key in base64.
func PublicKey(private []byte) (string, error) {
	key, err := ecdh.P256().NewPrivateKey(private)
	if err != nil {
		return "", fmt.Errorf("read the key for phones: %w", err)
	}
	return base64.StdEncoding.EncodeToString(key.PublicKey().Bytes()), nil
}

// Open decrypts a message. It does not prove who wrote it: anybody with the public key can name any writer.
func Open(private []byte, purpose, writer string, sealed []byte) ([]byte, error) {
	if len(sealed) < pointSize {
		return nil, errors.New("the message is too short")
	}
	ours, err := ecdh.P256().NewPrivateKey(private)
	if err != nil {
		return nil, err
	}
	point := sealed[:pointSize]
	aead, err := cipherOf(ours, point, point, purpose)
	if err != nil {
		return nil, err
	}
	// Each message has a key of its own, so the nonce may be zero.
	return aead.Open(nil, make([]byte, aead.NonceSize()), sealed[pointSize:], []byte(writer))
}

// Seal does what a phone does. The key and the result are in base64.
func Seal(public, purpose, writer string, plain []byte) (string, error) {
	theirs, err1 := base64.StdEncoding.DecodeString(public)
	ours, err2 := ecdh.P256().GenerateKey(rand.Reader)
	if err := errors.Join(err1, err2); err != nil {
		return "", err
	}
	point := ours.PublicKey().Bytes()
	aead, err := cipherOf(ours, theirs, point, purpose)
	if err != nil {
		return "", err
	}
	return base64.StdEncoding.EncodeToString(aead.Seal(point, make([]byte, aead.NonceSize()), plain, []byte(writer))), nil
}

func cipherOf(ours *ecdh.PrivateKey, public, salt []byte, purpose string) (cipher.AEAD, error) {
	theirs, err := ecdh.P256().NewPublicKey(public)
	if err != nil {
		return nil, err
	}
	shared, err := ours.ECDH(theirs)
	if err != nil {
		return nil, err
	}
	key, err := hkdf.Key(sha256.New, shared, salt, purpose, 32)
	if err != nil {
		return nil, err
	}
	block, err := aes.NewCipher(key)
	if err != nil {
		return nil, err
	}
	return cipher.NewGCM(block)
}
