// Package revocation defines the one record of something that was taken away: an erasure, a withdrawn consent,
// a restriction, raised confidentiality, ended access, a ban on contact, an opt-out from tracing, or an entry made in error.
//
// Package datarights carries records to the other balai that hold something of a person. Package peerbackup carries
// them to the backup peers, and back after a restore. A record that was heard and is not carried out yet is
// [Pending], and the access check already obeys it.
//
// A new kind needs a table.Revocation, a table that declares it, and a [Rule]. One about a part of the node's own rows
// needs only a rule with a topic.
//
// A case that arrived after the snapshot or backup is fetched again under a new id. Its records wait for it as [Deferred].
package revocation

import (
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/base64"
	"encoding/binary"
	"encoding/hex"
	"strconv"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
)

// Format is the version of the signed bytes. Format 1 is a record without a signature.
const Format = 2

// Ended is what most effects say. The word is stored.
const Ended = "ended"

// An Effect says what is revoked. It outlives an erasure, so it holds ids and numbers: no text, and no secrecy group.
//
// Within a balai it names a row. Between balai it has no table, and Owner is the handle of the case.
type Effect struct {
	Table table.Name `json:"t"`
	Owner string     `json:"o"`
	ID    string     `json:"i"`
	Says  string     `json:"s,omitempty"` // empty: it was lifted
}

// Subject is the row, whatever it says.
func (e Effect) Subject() Effect { return Effect{Table: e.Table, Owner: e.Owner, ID: e.ID} }

// A Record is one revocation. Earlier releases read and write only Effect and N.
type Record struct {
	Effect
	N         uint64           `json:"n"` // counts what the subject has said
	Kind      table.Revocation `json:"kind,omitempty"`
	Nonce     string           `json:"nonce,omitempty"` // tells equal revocations apart where nobody counts them
	Signature Signature        `json:"sig,omitzero"`
}

// A Signature says which incarnation of which balai made a record, and when.
type Signature struct {
	Format      int              `json:"v"`
	Origin      domain.BalaiCode `json:"by"`
	Incarnation string           `json:"inc"`
	At          int64            `json:"at"`  // Unix time in milliseconds, by the origin's clock
	Key         string           `json:"key"` // base64, as is Value
	Value       string           `json:"val"`
}

// PublicKey returns nil for a malformed key.
func (s Signature) PublicKey() ed25519.PublicKey {
	key, err := base64.RawStdEncoding.DecodeString(s.Key)
	if err != nil || len(key) != ed25519.PublicKeySize {
		return nil
	}
	return key
}

// Name is a hash of all that r revokes, in the form of an ID. Whoever changes a record has made another, which
// cannot take its place. The signature is left out, because an earlier release passes a record on without it.
func (r Record) Name() string {
	sum := sha256.Sum256(r.content())
	return hex.EncodeToString(sum[:16])
}

func (r Record) content() []byte {
	return appendFields([]byte("SERASI revocation v2\x00"),
		string(r.Kind), string(r.Table), r.Owner, r.ID, r.Says, strconv.FormatUint(r.N, 10), r.Nonce)
}

func (r Record) signedBytes() []byte {
	s := r.Signature
	return appendFields(r.content(), string(s.Origin), s.Incarnation, strconv.FormatInt(s.At, 10))
}

func appendFields(b []byte, fields ...string) []byte {
	for _, field := range fields {
		b = binary.AppendUvarint(b, uint64(len(field)))
		b = append(b, field...)
	}
	return b
}

// IsSigned reports whether r has a signature in a format that this release can check.
func (r Record) IsSigned() bool { return r.Signature.Format == Format }

// Verify reports whether r is as the key in its signature signed it. The caller asks whose key that is.
func (r Record) Verify() bool {
	key := r.Signature.PublicKey()
	value, err := base64.RawStdEncoding.DecodeString(r.Signature.Value)
	return r.IsSigned() && key != nil && err == nil && ed25519.Verify(key, r.signedBytes(), value)
}

// A Signer is one incarnation of a balai.
type Signer struct {
	Origin      domain.BalaiCode
	Incarnation string
	Key         ed25519.PrivateKey
}

// Sign returns r with a signature of s.
func (s Signer) Sign(r Record, at time.Time) Record {
	r.Signature = Signature{Format: Format, Origin: s.Origin, Incarnation: s.Incarnation, At: at.UnixMilli(), Key: s.encodedKey()}
	r.Signature.Value = base64.RawStdEncoding.EncodeToString(ed25519.Sign(s.Key, r.signedBytes()))
	return r
}

// Made reports whether a verified signature is that of s.
func (s Signer) Made(sig Signature) bool {
	return sig.Format == Format && sig.Origin == s.Origin && sig.Incarnation == s.Incarnation && sig.Key == s.encodedKey()
}

func (s Signer) encodedKey() string {
	return base64.RawStdEncoding.EncodeToString(s.Key[ed25519.SeedSize:])
}
