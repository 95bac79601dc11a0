// Package envelope encrypts what one balai sends to another with HPKE, bound to one handoff and part.
package envelope

import (
	"bufio"
	"crypto/hpke"
	"encoding/binary"
	"errors"
	"fmt"
	"io"
	"sync"

	"serasi/replication/ledger"
)

// An envelope is the format of encrypted data between balai: a header and one or more chunks.
// The header holds one byte for the cipher suite, the id of the recipient's key, and the encapsulated key.
// Each chunk is one HPKE (RFC 9180) message with up to 64 KiB of the plaintext. HPKE's message counter protects the order of the chunks.
//
// Encrypted data is stored, and is read by other versions of this program, so these values must never change.
// A new format gets a new suite number.
const (
	suite1     = 1 // Suite 1 is HPKE in base mode, with ML-KEM-768 and X25519, HKDF-SHA256 and AES-256-GCM.
	encapSize  = 1120
	chunkSize  = 64 << 10
	tagSize    = 16
	keyIDSize  = len(ledger.KeyID{})
	headerSize = 1 + keyIDSize + encapSize
)

// lookAhead is the size of a buffer that only tells whether more input follows. A chunk is read past it.
const lookAhead = 16

// A chunkBuffer holds one encrypted chunk. Most envelopes are small, so such buffers would be most of their cost.
type chunkBuffer [chunkSize + tagSize]byte

var chunkBuffers = sync.Pool{New: func() any { return new(chunkBuffer) }}

// release wipes a buffer that has held plaintext.
func (b *chunkBuffer) release() {
	clear(b[:])
	chunkBuffers.Put(b)
}

// additionalData returns the byte that is authenticated with an encrypted chunk, and that says whether the chunk is the last one.
// It keeps a stream that was cut off between two chunks from passing as complete.
func additionalData(isLast bool) []byte {
	if isLast {
		return []byte{1}
	}
	return []byte{0}
}

// ErrSealed is the error for all data that cannot be decrypted. The decryption does not reveal which of the causes applies.
var ErrSealed = errors.New("handoff: the envelope is not for us, altered, in another order, or cut")

// An Address says for which transfer or referral, between which balai and for what kind of content data was encrypted.
// It enters the derivation of the key, so data that is replayed under any other address does not decrypt.
type Address struct {
	Federation ledger.Hash
	Handoff    ledger.ID
	From       ledger.NodeID // From is the balai that encrypts the data.
	To         ledger.NodeID // To is the balai that may decrypt the data.
	Part       string        // Part names the kind of content, such as "summary", "packet" (a case file) or "accept" (its message).
}

// info encodes the address and the recipient's key id as HPKE's info parameter.
// Each string is preceded by its length, so that two different addresses never have the same encoding.
func (a Address) info(key ledger.KeyID) []byte {
	info := append([]byte("SERASI sealed v1\x00"), a.Federation[:]...)
	info = append(info, a.Handoff[:]...)
	for _, field := range []string{string(a.From), string(a.To), string(key[:]), a.Part} {
		info = binary.BigEndian.AppendUint16(info, uint16(len(field)))
		info = append(info, field...)
	}
	return info
}

// Seal encrypts all of src so that only the holder of publicKey's private key can decrypt it, and writes the result to dst.
func Seal(dst io.Writer, src io.Reader, publicKey []byte, address Address) error {
	recipient, err := hpke.MLKEM768X25519().NewPublicKey(publicKey)
	if err != nil {
		return fmt.Errorf("read a sealing key: %w", err)
	}
	keyID := ledger.KeyIDOf(publicKey)
	encapsulatedKey, sender, err := hpke.NewSender(recipient, hpke.HKDFSHA256(), hpke.AES256GCM(), address.info(keyID))
	if err != nil {
		return fmt.Errorf("seal: %w", err)
	}
	header := append([]byte{suite1}, keyID[:]...)
	header = append(header, encapsulatedKey...)
	if _, err := dst.Write(header); err != nil {
		return err
	}
	input := bufio.NewReaderSize(src, lookAhead)
	buffer := chunkBuffers.Get().(*chunkBuffer)
	defer buffer.release()
	for {
		plain, isLast, err := readChunk(input, buffer[:chunkSize])
		if err != nil {
			return err
		}
		sealed, err := sender.Seal(additionalData(isLast), plain)
		if err != nil {
			return fmt.Errorf("seal: %w", err)
		}
		if _, err := dst.Write(sealed); err != nil {
			return err
		}
		if isLast {
			return nil
		}
	}
}

// readChunk fills buffer as far as the input reaches, and reports whether the input has ended.
// A read error is returned as such, so that an input that breaks off is never taken for a complete one.
func readChunk(input *bufio.Reader, buffer []byte) (chunk []byte, isLast bool, err error) {
	n, err := io.ReadFull(input, buffer)
	if err != nil && !isEndOfInput(err) {
		return nil, false, err
	}
	// A chunk that fills the buffer may still be the last one, which only a look at the next byte can tell.
	_, err = input.Peek(1)
	if errors.Is(err, io.EOF) {
		return buffer[:n], true, nil
	}
	if err != nil {
		return nil, false, err
	}
	return buffer[:n], false, nil
}

// isEndOfInput reports whether an error of io.ReadFull means that the input was shorter than the buffer.
func isEndOfInput(err error) bool {
	return errors.Is(err, io.EOF) || errors.Is(err, io.ErrUnexpectedEOF)
}

// A Keyring returns this node's private decryption key with an id, or nil if the node does not have that key.
type Keyring func(ledger.KeyID) hpke.PrivateKey

// Open returns a reader that decrypts what Seal wrote. Damaged or truncated data shows only when the reader reaches the damage, so the
// caller must not act on any of the plaintext before the reader has returned io.EOF.
func Open(src io.Reader, keys Keyring, address Address) (io.Reader, error) {
	header := make([]byte, headerSize)
	_, err := io.ReadFull(src, header)
	if isEndOfInput(err) {
		return nil, ErrSealed
	}
	if err != nil {
		// An I/O error is not reported as a failed decryption (ErrSealed), because the data may be intact and need no new download.
		return nil, err
	}
	if header[0] != suite1 {
		return nil, ErrSealed
	}
	keyID := ledger.KeyID(header[1 : 1+keyIDSize])
	encapsulatedKey := header[1+keyIDSize:]
	key := keys(keyID)
	if key == nil {
		return nil, fmt.Errorf("%w: it is sealed to key %s, which is not here", ErrSealed, keyID)
	}
	recipient, err := hpke.NewRecipient(encapsulatedKey, key, hpke.HKDFSHA256(), hpke.AES256GCM(), address.info(keyID))
	if err != nil {
		return nil, ErrSealed
	}
	return &envelopeReader{
		src:       bufio.NewReaderSize(src, lookAhead),
		recipient: recipient,
	}, nil
}

// An envelopeReader decrypts a stream one chunk at a time, so that a large file is never in memory as a whole.
type envelopeReader struct {
	src       *bufio.Reader
	recipient *hpke.Recipient
	unread    []byte // unread is the plaintext that has been decrypted, but that Read has not yet returned.
	err       error  // Read returns err once unread is empty. After the last chunk it is io.EOF.
}

// Read implements io.Reader.
func (r *envelopeReader) Read(p []byte) (int, error) {
	for len(r.unread) == 0 {
		if r.err != nil {
			return 0, r.err
		}
		r.unread, r.err = r.openNextChunk()
	}
	n := copy(p, r.unread)
	r.unread = r.unread[n:]
	return n, nil
}

// openNextChunk returns the plaintext of the next chunk. With the last chunk it also returns io.EOF.
func (r *envelopeReader) openNextChunk() ([]byte, error) {
	buffer := chunkBuffers.Get().(*chunkBuffer)
	defer chunkBuffers.Put(buffer)
	sealed, isLast, err := readChunk(r.src, buffer[:])
	if err != nil {
		return nil, err
	}
	plain, err := r.recipient.Open(additionalData(isLast), sealed)
	if err != nil {
		return nil, ErrSealed
	}
	if isLast {
		return plain, io.EOF
	}
	return plain, nil
}
