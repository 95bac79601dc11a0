package ledger

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/binary"
)

// These are the size limits of a log entry and its parts. The decoders refuse anything larger as malformed.
const (
	MaxCommand = 16 << 10       // MaxCommand is the most bytes of one signed command.
	MaxPayload = 64<<10 + 2<<10 // MaxPayload is the most bytes of a command's encrypted message: 64 KiB of text plus overhead.
	MaxEntry   = MaxCommand + MaxPayload + 128
)

// Each kind of signed message starts with its own prefix, so that a signature for one purpose is never valid for another.
const (
	commandDomain = "SERASI ledger command v1\x00"
	newKeyDomain  = "SERASI ledger new key v1\x00"
)

// A Command is one member's request to change the ledger. Build it and call [Sign]. After that, pass on only the signed bytes.
type Command struct {
	Version    uint16
	Federation Hash
	ID         ID
	Actor      NodeID
	Key        KeyID // Key identifies the key with which the sending balai signed the command.
	Act        Act
	Subject    Subject
	Prev       Hash // Prev is the hash of the last command that the sender saw change the same transfer or other record, or zero.
	Payload    Hash // Payload is the SHA-256 of the encrypted payload that is sent with the command, or zero if there is none.
	Staff      Staff
	Minute     int64 // Minute is when the command was made, in Unix minutes of the sender's clock. It is only for information.
	Body       Body
}

// Signed is an encoded command with its signature. Nodes store and forward exactly these bytes and never encode the command
// again, so the signature stays valid.
type Signed struct {
	Bytes []byte
	Sig   [ed25519.SignatureSize]byte
}

// Hash identifies the command. The next command that changes the same record, such as a transfer, must name this
// hash in Prev, to prove that its sender has seen this change.
func (s Signed) Hash() Hash { return sha256.Sum256(s.Bytes) }

// Sign encodes c and signs it with the sending balai's key. It returns ErrMalformed if other nodes could not decode the command.
func Sign(key ed25519.PrivateKey, c Command) (Signed, error) {
	c.Key = KeyIDOf(key.Public().(ed25519.PublicKey))
	encoded := c.encode()
	decoded, err := DecodeCommand(encoded)
	if err != nil {
		return Signed{}, ErrMalformed
	}
	if decoded.Act != c.Act {
		return Signed{}, ErrMalformed
	}
	s := Signed{Bytes: encoded}
	copy(s.Sig[:], ed25519.Sign(key, signedBytes(encoded)))
	return s, nil
}

func signedBytes(command []byte) []byte {
	b := make([]byte, 0, len(commandDomain)+len(command))
	return append(append(b, commandDomain...), command...)
}

func (c Command) encode() []byte {
	e := encoder{b: make([]byte, 0, 512)}
	e.u16(c.Version)
	e.fixed(c.Federation[:])
	e.fixed(c.ID[:])
	e.string(string(c.Actor))
	e.fixed(c.Key[:])
	e.u8(uint8(c.Act))
	e.u8(uint8(c.Subject.Kind))
	e.string(c.Subject.Name)
	e.fixed(c.Prev[:])
	e.fixed(c.Payload[:])
	e.fixed(c.Staff[:])
	e.u64(uint64(c.Minute))
	// The body's length comes before the body, so its four bytes are reserved here and filled in afterwards.
	lengthAt := len(e.b)
	e.u32(0)
	if c.Body != nil {
		c.Body.encode(&e)
	}
	binary.BigEndian.PutUint32(e.b[lengthAt:], uint32(len(e.b)-lengthAt-4))
	return e.b
}

// DecodeCommand reads a command strictly: an unknown type of command, a second encoding of the same value and
// trailing bytes are ErrMalformed. A command of a newer version than this program knows is returned without its Body.
func DecodeCommand(b []byte) (Command, error) { return decodeCommand(b, Version) }

// decodeCommand decodes a command, but leaves out its Body if its version is above maxVersion. Apply passes the version
// that the federation uses, so that older and newer programs give the same answer to a command of a later version.
func decodeCommand(b []byte, maxVersion uint16) (Command, error) {
	if len(b) > MaxCommand {
		return Command{}, ErrMalformed
	}
	var c Command
	d := decoder{b: b}
	c.Version = d.u16()
	d.fixed(c.Federation[:])
	d.fixed(c.ID[:])
	c.Actor = d.node()
	d.fixed(c.Key[:])
	c.Act = Act(d.u8())
	c.Subject = Subject{Kind: SubjectKind(d.u8()), Name: d.string(16)}
	d.fixed(c.Prev[:])
	d.fixed(c.Payload[:])
	d.fixed(c.Staff[:])
	c.Minute = int64(d.u64())
	body := d.view(MaxCommand)
	if err := d.end(); err != nil {
		return Command{}, ErrMalformed
	}
	headerIsComplete := c.Version != 0 && c.Actor != "" && !c.ID.IsZero() && c.Subject.valid()
	if !headerIsComplete {
		return Command{}, ErrMalformed
	}
	if c.Version > maxVersion {
		return c, nil
	}

	c.Body = newBody(c.Act)
	if c.Body == nil || c.Version < introducedIn[c.Act] {
		return Command{}, ErrMalformed
	}
	bodyDecoder := decoder{b: body}
	c.Body.decode(&bodyDecoder)
	if err := bodyDecoder.end(); err != nil {
		return Command{}, ErrMalformed
	}
	// A command is identified by the hash of its bytes, so only one encoding of each command may be valid.
	if !bytes.Equal(c.encode(), b) {
		return Command{}, ErrMalformed
	}
	return c, nil
}

// A Proposal is what a node sends to the Raft leader: a signed command, and its encrypted payload if it has one.
type Proposal struct {
	Signed
	Payload []byte
}

// Encode returns the bytes in which a node forwards the proposal to the leader.
func (p Proposal) Encode() []byte {
	var e encoder
	p.encodeTo(&e)
	return e.b
}

func (p Proposal) encodeTo(e *encoder) {
	e.bytes(p.Bytes)
	e.fixed(p.Sig[:])
	e.bytes(p.Payload)
}

func (p *Proposal) decodeFrom(d *decoder) {
	p.Bytes = d.view(MaxCommand)
	d.fixed(p.Sig[:])
	p.Payload = d.view(MaxPayload)
}

// DecodeProposal reads what [Proposal.Encode] wrote. It does not check the command inside. The result shares memory with b,
// so the caller must not change b afterwards.
func DecodeProposal(b []byte) (p Proposal, err error) {
	if len(b) > MaxEntry {
		return Proposal{}, ErrMalformed
	}
	d := decoder{b: b}
	p.decodeFrom(&d)
	return p, d.end()
}

// An Entry is one entry of Raft's log: a proposal, and the time at which the leader accepted it.
type Entry struct {
	Stamp Time
	Proposal
}

const entryFormat = 1

// Encode returns the bytes of the entry as Raft's log stores them.
func (n Entry) Encode() []byte {
	e := encoder{b: make([]byte, 0, len(n.Bytes)+len(n.Payload)+96)}
	e.u8(entryFormat)
	e.time(n.Stamp)
	n.encodeTo(&e)
	return e.b
}

// DecodeEntry reads what [Entry.Encode] wrote. It does not check the command inside. The result shares memory with b, so
// the caller must not change b afterwards.
func DecodeEntry(b []byte) (n Entry, err error) {
	if len(b) > MaxEntry {
		return Entry{}, ErrMalformed
	}
	d := decoder{b: b}
	format := d.u8()
	n.Stamp = d.time()
	n.decodeFrom(&d)
	if format != entryFormat || n.Stamp > MaxStamp {
		return Entry{}, ErrMalformed
	}
	return n, d.end()
}

// ProveKey signs a member's code with its new signing key. The signature proves that the member holds the private key, so
// that no member can register somebody else's public key as its own.
func ProveKey(key ed25519.PrivateKey, federation Hash, member NodeID) (sig [ed25519.SignatureSize]byte) {
	copy(sig[:], ed25519.Sign(key, newKeyBytes(federation, member, key.Public().(ed25519.PublicKey))))
	return sig
}

func newKeyBytes(federation Hash, member NodeID, pub []byte) []byte {
	e := encoder{b: []byte(newKeyDomain)}
	e.fixed(federation[:])
	e.string(string(member))
	e.bytes(pub)
	return e.b
}
