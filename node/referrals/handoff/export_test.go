package handoff

import (
	"bytes"
	"crypto/hpke"
	"crypto/rand"
	"encoding/binary"
	"encoding/json"
	"errors"
	"io"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/packet"
	"serasi/node/referrals/handoff/internal/packet/envelope"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// What is inside envelopes and packets has no public interface. These are for the
// tests that try to break them.

// A TestKey is one sealing key and an envelope's place.
type TestKey struct {
	key hpke.PrivateKey
	at  envelope.Address
}

// NewTestKey makes a key for envelopes of one handoff and part.
func NewTestKey(handoff byte, part string) TestKey {
	key, err := hpke.MLKEM768X25519().GenerateKey()
	if err != nil {
		panic(err)
	}
	return TestKey{key, envelope.Address{Federation: ledger.Hash{1}, Handoff: ledger.ID{handoff}, From: "MGL", To: "SRK", Part: part}}
}

// For is the same key with another place.
func (k TestKey) For(handoff byte, part string) TestKey {
	k.at.Handoff, k.at.Part = ledger.ID{handoff}, part
	return k
}

// Seal makes an envelope.
func (k TestKey) Seal(text []byte) []byte {
	var out bytes.Buffer
	if err := envelope.Seal(&out, bytes.NewReader(text), k.key.PublicKey().Bytes(), k.at); err != nil {
		panic(err)
	}
	return out.Bytes()
}

// Open opens an envelope.
func (k TestKey) Open(sealed []byte) ([]byte, error) {
	ring := func(id ledger.KeyID) hpke.PrivateKey {
		if id != ledger.KeyIDOf(k.key.PublicKey().Bytes()) {
			return nil
		}
		return k.key
	}
	r, err := envelope.Open(bytes.NewReader(sealed), ring, k.at)
	if err != nil {
		return nil, err
	}
	return io.ReadAll(r)
}

// ErrSealed is what an envelope that does not open answers.
var ErrSealed = envelope.ErrSealed

// Pad and Unpad are what travels with a command before it is sealed.
var (
	Pad   = envelope.Pad
	Unpad = envelope.Unpad
)

// WritePacket writes a packet of format 1, as release 1.0 does for a member that it has not heard from.
func WritePacket(b caseload.Bundle, contents map[domain.DocumentID][]byte) ([]byte, error) {
	out := append([]byte(rand.Text() + rand.Text())[:32], packet.CaseLine...)
	add := func(part []byte) { out = append(binary.BigEndian.AppendUint64(out, uint64(len(part))), part...) }
	text, err := json.Marshal(b)
	add(text)
	for _, d := range b.Documents {
		add(contents[d.ID])
	}
	return out, err
}

// WriteRecord writes a packet whose documents follow singly.
func WriteRecord(b caseload.Bundle) ([]byte, error) {
	var out bytes.Buffer
	err := packet.WriteRecord(&out, packet.CaseLine, b)
	return out.Bytes(), err
}

// ReadPacket reads a packet and the contents in it.
func ReadPacket(text []byte) (b caseload.Bundle, contents map[domain.DocumentID][]byte, err error) {
	contents = map[domain.DocumentID][]byte{}
	docs := func() ([]domain.Document, error) { return b.Documents, domain.JoinFieldErrors(b.Check()...) }
	err = packet.Read(bytes.NewReader(text), packet.CaseLine, &b, docs, func(d domain.Document, r io.Reader) error {
		content, err := io.ReadAll(r)
		contents[d.ID] = content
		return err
	})
	return b, contents, err
}

// WordsFor is what a person reads of a refusal of the ledger.
func WordsFor(why ledger.Reason) string { return outbox.WordsFor(why) }

// Unsign puts the step of a handoff that waits back to before the sender came to it.
func Unsign(tx domain.Tx, id domain.HandoffID) error {
	r, _, err := outbox.PendingAct(tx, id)
	r.DropSignature()
	return errors.Join(err, outbox.Put(tx, r))
}

// Record is the stored row of a handoff.
type Record = record.Record

// EditRecord puts a handoff into a state that otherwise takes a long history to reach.
func EditRecord(tx domain.Tx, id domain.HandoffID, edit func(*Record)) error {
	rec, err := record.Need(tx, id)
	edit(&rec)
	return errors.Join(err, record.Put(tx, rec))
}

// ErrPacket is what a malformed packet answers.
var ErrPacket = packet.ErrMalformed

// SkimPacket reads a packet that is said to hold these documents, and keeps nothing.
func SkimPacket(text io.Reader, docs ...domain.Document) error {
	list := func() ([]domain.Document, error) { return docs, nil }
	return packet.Read(text, packet.CaseLine, new(struct{}), list, func(_ domain.Document, r io.Reader) error {
		_, err := io.Copy(io.Discard, r)
		return err
	})
}

// OpenMessage opens what travels with a command.
func (k TestKey) OpenMessage(sealed []byte) error {
	_, err := envelope.OpenText(sealed, func(ledger.KeyID) hpke.PrivateKey { return k.key }, k.at, new(record.Message))
	return err
}
