package custody

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/hex"
	"encoding/json"
	"fmt"
	"time"

	"serasi/node/domain"
	"serasi/replication/ledger"
)

// A file is a line with the format, the body as JSON, and a line with the key and the seal over all before it.
const (
	anyFormat = "SERASI custody "
	firstLine = anyFormat + "1\n"
	sealLine  = "seal %x %x\n"
	sealBytes = len("seal  \n") + 2*ed25519.PublicKeySize + 2*ed25519.SignatureSize

	// MaxFile is the size of the largest file that is read.
	MaxFile = 64 << 20
)

type body struct {
	Case      ledger.ID `json:"case"`
	Number    string    `json:"number"`
	Opened    time.Time `json:"opened,omitzero"` // if the issuer had the case first
	Closed    time.Time `json:"closed,omitzero"` // if the issuer has it now
	Issuer    witness   `json:"issuer"`
	Witnesses []witness `json:"witnesses,omitempty"`
	Events    []event   `json:"events"`
}

type event struct {
	N         uint64      `json:"n"`
	Time      ledger.Time `json:"time"`
	Command   []byte      `json:"command,omitempty"` // none: the clock made the event
	Signature []byte      `json:"signature,omitempty"`
}

// A witness is one balai's word that its ledger gave an excerpt.
type witness struct {
	Balai     domain.BalaiCode `json:"balai"`
	Event     uint64           `json:"event"` // the last of that ledger
	Hash      ledger.Hash      `json:"hash"`
	Until     ledger.Time      `json:"until"`
	Signature []byte           `json:"signature"`
}

// signed is what a witness signs. The events begin with the charter, so they name the federation.
func (w witness) signed(excerpt ledger.Hash) []byte {
	return fmt.Appendf(nil, "SERASI custody witness v1\x00%q %d %s %d %s", w.Balai, w.Event, w.Hash, w.Until, excerpt)
}

// digest names the case and all events of x, with their numbers and times.
func digest(x ledger.Excerpt) ledger.Hash {
	h := sha256.New()
	h.Write(x.Case[:])
	for _, e := range x.Events {
		h.Write(fmt.Appendf(nil, "%d %d %s %x\n", e.N, e.Time, e.Signed.Hash(), e.Signed.Sig))
	}
	return ledger.Hash(h.Sum(nil))
}

func eventsOf(x ledger.Excerpt) (all []event) {
	for _, e := range x.Events {
		written := event{N: e.N, Time: e.Time}
		if len(e.Signed.Bytes) > 0 {
			written.Command, written.Signature = e.Signed.Bytes, e.Signed.Sig[:]
		}
		all = append(all, written)
	}
	return all
}

func (b body) excerpt() ledger.Excerpt {
	x := ledger.Excerpt{Case: b.Case}
	for _, e := range b.Events {
		signed := ledger.Signed{Bytes: e.Command}
		copy(signed.Sig[:], e.Signature)
		x.Events = append(x.Events, ledger.ExcerptEvent{N: e.N, Time: e.Time, Signed: signed})
	}
	return x
}

// sealed is what the seal of a file signs.
func sealed(text []byte) []byte {
	return fmt.Appendf(nil, "SERASI custody seal v1\x00%x", sha256.Sum256(text))
}

func (b body) encode(key Key) ([]byte, error) {
	text, err := json.MarshalIndent(b, "", " ")
	if err != nil {
		return nil, fmt.Errorf("encode a custody file: %w", err)
	}
	text = fmt.Appendf(nil, "%s%s\n", firstLine, text)
	return fmt.Appendf(text, sealLine, []byte(key.PublicKey()), key.SignBytes(sealed(text))), nil
}

var (
	errNoFile  = domain.Invalid.Because("this is no custody file of SERASI")
	errLater   = domain.Invalid.Because("this custody file needs a later version of the program")
	errChanged = domain.Invalid.Because("the seal does not fit: this file was changed, or its end is cut off")
)

// decode returns the body of a file whose seal fits, and the key that sealed it.
func decode(file []byte) (b body, key []byte, err error) {
	switch {
	case len(file) > MaxFile || !bytes.HasPrefix(file, []byte(anyFormat)):
		return b, nil, errNoFile
	case len(file) < len(firstLine)+sealBytes:
		return b, nil, errChanged
	case !bytes.HasPrefix(file, []byte(firstLine)):
		return b, nil, errLater
	}
	text, last := file[:len(file)-sealBytes], file[len(file)-sealBytes:]
	words := bytes.Fields(last)
	if len(words) != 3 {
		return b, nil, errChanged
	}
	key, _ = hex.DecodeString(string(words[1])) // what is no hex is not written again the same
	seal, _ := hex.DecodeString(string(words[2]))
	if string(last) != fmt.Sprintf(sealLine, key, seal) || len(key) != ed25519.PublicKeySize || !ed25519.Verify(key, sealed(text), seal) {
		return b, nil, errChanged
	}
	if json.Unmarshal(text[len(firstLine):], &b) != nil {
		return b, nil, errNoFile
	}
	return b, key, nil
}
