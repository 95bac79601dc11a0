package peerbackup

import (
	"context"
	"crypto/ed25519"
	"encoding/binary"
	"encoding/json"
	"time"

	"serasi/node/domain"
)

// What a balai asks of a backup peer, always about itself. The words are on the wire.
const (
	askHolding = "holding" // how far it has come
	askPut     = "put"     // take chunks, and then links
	askLacks   = "lacks"   // which pieces of a generation are missing, from one on
	askProve   = "prove"   // read these pieces now
	askRelease = "release" // others keep this balai: let all end with its term
	askLinks   = "links"   // hand out the links, from one on
	askGet     = "get"     // hand out a piece, from a byte on

	askDocument = "document" // give back one document, from a byte on; 0.6 does not know it

	askPutRevocations = "put noes" // add lines to the list of revocations, which has so many bytes
	askRevocations    = "noes"     // give that list, from a byte on
)

// asksOfARestore only read. A machine may ask them before the ledger lists it.
var asksOfARestore = []string{askHolding, askRevocations, askLinks, askGet}

const (
	chunkBytes  = 32 << 10  // of a call at first, which takes 8 s on the poorest connection
	handedBytes = 256 << 10 // in one answer to a balai that has nothing else to do
	lacksAtOnce = 512
	callWithin  = 2 * time.Minute
)

// A request is JSON after its length (4 bytes), and then the data of its chunks. So is an answer.
type request struct {
	Ask    string   `json:"ask"`
	Chunks []chunk  `json:"chunks,omitempty"`
	Links  [][]byte `json:"links,omitempty"`
	Name   name     `json:"name,omitzero"` // of a base, or of a piece to hand out
	From   int64    `json:"from,omitempty"`
	To     int64    `json:"to,omitempty"`
	Skip   []int64  `json:"skip,omitempty"`
	Nonce  []byte   `json:"nonce,omitempty"`
}

// A chunk is a piece or a stretch of one.
type chunk struct {
	Name     name  `json:"name"`
	Size     int64 `json:"size"` // of the piece
	Offset   int64 `json:"offset,omitempty"`
	Length   int64 `json:"length,omitempty"`
	Document name  `json:"document,omitzero"` // its digest; any other piece is named by its own
}

type answer struct {
	Holding *holding `json:"holding,omitempty"`
	Have    int64    `json:"have,omitempty"` // bytes of the last chunk's piece; of a piece that is handed out, all
	Lacks   []int64  `json:"lacks,omitempty"`
	To      int64    `json:"to,omitempty"` // how far Lacks has looked
	Proof   []byte   `json:"proof,omitempty"`
	Links   [][]byte `json:"links,omitempty"`
}

// A holding is what a member has of the balai that asks, and knows of it.
type holding struct {
	Newest      []byte              `json:"newest,omitempty"` // link
	Whole       []byte              `json:"whole,omitempty"`  // the last link that a restore would reach
	Base        name                `json:"base,omitzero"`    // the newest
	Keys        []ed25519.PublicKey `json:"keys,omitempty"`   // with which the balai signs or signed, by the ledger
	BackupPeers []domain.BalaiCode  `json:"keepers,omitempty"`
	Revocations tally               `json:"noes,omitzero"`
}

func encodeMessage(head any, data []byte) []byte {
	text, _ := json.Marshal(head)                                                                  // of bytes, words and numbers
	return append(append(binary.BigEndian.AppendUint32(nil, uint32(len(text))), text...), data...) //nolint:gosec // a length
}

func decodeMessage(b []byte, head any) (data []byte, err error) {
	if len(b) < 4 || int64(binary.BigEndian.Uint32(b)) > int64(len(b)-4) {
		return nil, errMalformed
	}
	end := 4 + int(binary.BigEndian.Uint32(b))
	if json.Unmarshal(b[4:end], head) != nil {
		return nil, errMalformed
	}
	return b[end:], nil
}

// A Line carries a request to a backup peer and returns its answer.
type Line interface {
	AskBackupPeer(ctx context.Context, peer domain.BalaiCode, request []byte) ([]byte, error)
}

func ask(ctx context.Context, line Line, peer domain.BalaiCode, r request, data []byte) (a answer, _ []byte, err error) {
	within := callWithin
	if r.Ask == askProve { // the backup peer reads its disk
		within *= 3
	}
	ctx, cancel := context.WithTimeout(ctx, within)
	defer cancel()
	b, err := line.AskBackupPeer(ctx, peer, encodeMessage(r, data))
	if err != nil {
		return a, nil, err
	}
	if data, err = decodeMessage(b, &a); err == nil && r.Ask == askHolding && a.Holding == nil {
		err = errMalformed
	}
	return a, data, err
}
