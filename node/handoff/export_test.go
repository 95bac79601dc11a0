package handoff

import (
	"bytes"
	"crypto/hpke"
	"errors"
	"io"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/replication/ledger"
)

// What is inside envelopes and packets has no door of its own. These are for the
// tests that try to break them.

// A TestKey is one sealing key and an envelope's place.
type TestKey struct {
	key hpke.PrivateKey
	at  envelopeAddress
}

// NewTestKey makes a key for envelopes of one handoff and part.
func NewTestKey(handoff byte, part string) TestKey {
	key, err := hpke.MLKEM768X25519().GenerateKey()
	if err != nil {
		panic(err)
	}
	return TestKey{key, envelopeAddress{Federation: ledger.Hash{1}, Handoff: ledger.ID{handoff}, From: "MGL", To: "SRK", Part: part}}
}

// For is the same key with another place.
func (k TestKey) For(handoff byte, part string) TestKey {
	k.at.Handoff, k.at.Part = ledger.ID{handoff}, part
	return k
}

// Seal makes an envelope.
func (k TestKey) Seal(text []byte) []byte {
	var out bytes.Buffer
	if err := sealTo(&out, bytes.NewReader(text), k.key.PublicKey().Bytes(), k.at); err != nil {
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
	r, err := openSealed(bytes.NewReader(sealed), ring, k.at)
	if err != nil {
		return nil, err
	}
	return io.ReadAll(r)
}

// ErrSealed is what an envelope that does not open answers.
var ErrSealed = errSealed

// Pad and Unpad are what travels with a command before it is sealed.
var (
	Pad   = pad
	Unpad = unpad
)

// WritePacket writes a packet with the contents given by document.
func WritePacket(b caseload.Bundle, contents map[casework.DocumentID][]byte) ([]byte, error) {
	var out bytes.Buffer
	err := writePacket(&out, packetLine, b, b.Documents, func(d casework.Document) (io.ReadCloser, error) {
		return io.NopCloser(bytes.NewReader(contents[d.ID])), nil
	})
	return out.Bytes(), err
}

// WriteRecord writes a packet whose documents follow singly.
func WriteRecord(b caseload.Bundle) ([]byte, error) {
	var out bytes.Buffer
	err := writeRecord(&out, packetLine, b)
	return out.Bytes(), err
}

// ReadPacket reads a packet and the contents in it.
func ReadPacket(packet []byte) (b caseload.Bundle, contents map[casework.DocumentID][]byte, err error) {
	contents = map[casework.DocumentID][]byte{}
	docs := func() ([]casework.Document, error) { return b.Documents, casework.Faulty(b.Check()...) }
	err = readPacket(bytes.NewReader(packet), packetLine, &b, docs, func(d casework.Document, r io.Reader) error {
		content, err := io.ReadAll(r)
		contents[d.ID] = content
		return err
	})
	return b, contents, err
}

// WordsFor is what a person reads of a refusal of the ledger.
func WordsFor(why ledger.Reason) string { return wordsFor(why) }

// Unsign puts the step of a handoff that waits back to before the sender came to it.
func Unsign(tx casework.Tx, id casework.HandoffID) error {
	r, _, err := pendingAct(tx, id)
	r.forget()
	return errors.Join(err, putOut(tx, r))
}

// Record is the stored row of a handoff.
type Record = record

// EditRecord puts a handoff into a state that otherwise takes a long history to reach.
func EditRecord(tx casework.Tx, id casework.HandoffID, edit func(*Record)) error {
	rec, err := needRecord(tx, id)
	edit(&rec)
	return errors.Join(err, putRecord(tx, rec))
}

// ErrPacket is what a malformed packet answers.
var ErrPacket = errPacket

// SkimPacket reads a packet that is said to hold these documents, and keeps nothing.
func SkimPacket(packet io.Reader, docs ...casework.Document) error {
	list := func() ([]casework.Document, error) { return docs, nil }
	return readPacket(packet, packetLine, new(struct{}), list, func(_ casework.Document, r io.Reader) error {
		_, err := io.Copy(io.Discard, r)
		return err
	})
}

// OpenMessage opens what travels with a command.
func (k TestKey) OpenMessage(sealed []byte) error {
	_, err := openText(sealed, func(ledger.KeyID) hpke.PrivateKey { return k.key }, k.at, new(message))
	return err
}
