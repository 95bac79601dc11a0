package peerbackup

import (
	"cmp"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/binary"
	"encoding/hex"
	"errors"
	"slices"
	"time"

	"serasi/node/domain"
)

// A name is that of a piece or a link: the first half of its SHA-256. A document has that of its blob.
type name [16]byte

func nameOf(content []byte) name {
	sum := sha256.Sum256(content)
	return name(sum[:16])
}

func (n name) String() string { return hex.EncodeToString(n[:]) }

func (n name) MarshalText() ([]byte, error) { return []byte(n.String()), nil }

func (n *name) UnmarshalText(text []byte) error {
	if len(text) != 2*len(n) {
		return errMalformed
	}
	_, err := hex.Decode(n[:], text)
	return err
}

var errMalformed = errors.New("keeping: not a link, list or message of this program")

// A position is how far a chain goes.
type position struct {
	Chain uint64 `json:"chain"` // random
	Rank  uint64 `json:"rank"`  // a later chain has a higher one
	N     uint64 `json:"n"`     // batches
	Last  name   `json:"last"`  // link of batch N; zero without one
}

// A link is what a balai signs of a batch or a base. Batch N follows the link Prev. A base holds
// all up to batch N, whose link is Prev.
type link struct {
	linkHead
	Documents []name // that a batch brings; in a base, where the chains before it ended (see pastNames)

	signed []byte // all of it, as it travels
	name   name
}

// linkHead is stored as it is laid out, big endian; then come the documents and the signature.
type linkHead struct {
	Format         byte
	Base           bool
	Chain, Rank, N uint64
	Made           int64 // Unix time in milliseconds
	Prev           name
	Body           name // the piece of a batch, or the list of a base
	Signer         [ed25519.PublicKeySize]byte
}

const (
	linkFormat      = 1
	documentsABatch = 8192 // at most
)

func (l link) made() time.Time { return time.UnixMilli(l.Made).UTC() }

func (l link) position() position {
	if l.Base {
		return position{l.Chain, l.Rank, l.N, l.Prev}
	}
	return position{l.Chain, l.Rank, l.N, l.name}
}

func (l link) follows(p position) bool {
	return !l.Base && p == position{l.Chain, l.Rank, l.N - 1, l.Prev}
}

func signedText(balai domain.BalaiCode, body []byte) []byte {
	return slices.Concat([]byte("SERASI keeping v1\x00"+balai+"\x00"), body)
}

func (l link) sign(balai domain.BalaiCode, key ed25519.PrivateKey) link {
	l.Format, l.Signer = linkFormat, [ed25519.PublicKeySize]byte(key.Public().(ed25519.PublicKey))
	body, _ := binary.Append(nil, binary.BigEndian, l.linkHead) // its size is fixed
	body = appendNames(body, l.Documents)
	l.signed = append(body, ed25519.Sign(key, signedText(balai, body))...)
	l.name = nameOf(l.signed)
	return l
}

func decodeLink(signed []byte) (l link, err error) {
	n, err := binary.Decode(signed, binary.BigEndian, &l.linkHead)
	if err != nil || l.Format != linkFormat || len(signed)-n < ed25519.SignatureSize || !l.Base && l.N == 0 {
		return link{}, errMalformed
	}
	if l.Documents, err = splitNames(signed[n : len(signed)-ed25519.SignatureSize]); err != nil || len(l.Documents) > documentsABatch {
		return link{}, errMalformed
	}
	l.signed, l.name = signed, nameOf(signed)
	return l, nil
}

// genuineLink decodes a link that a balai has signed with one of these keys.
func genuineLink(signed []byte, balai domain.BalaiCode, keys []ed25519.PublicKey) (link, error) {
	l, err := decodeLink(signed)
	if err != nil {
		return l, err
	}
	signer, end := ed25519.PublicKey(l.Signer[:]), len(signed)-ed25519.SignatureSize
	if !slices.ContainsFunc(keys, func(k ed25519.PublicKey) bool { return signer.Equal(k) }) ||
		!ed25519.Verify(signer, signedText(balai, signed[:end]), signed[end:]) {
		return link{}, errors.New("keeping: a link is not signed by its balai")
	}
	return l, nil
}

func appendNames(b []byte, names []name) []byte {
	for _, n := range names {
		b = append(b, n[:]...)
	}
	return b
}

func splitNames(b []byte) (names []name, err error) {
	if len(b)%len(name{}) != 0 {
		return nil, errMalformed
	}
	names = slices.Grow(names, len(b)/len(name{}))
	for part := range slices.Chunk(b, len(name{})) {
		names = append(names, name(part))
	}
	return names, nil
}

// namesAPosition is how many names hold a position: its fields big endian, and eight zeros.
const namesAPosition = 3

func pastNames(past []position) []name {
	var b []byte
	for _, p := range past {
		b, _ = binary.Append(b, binary.BigEndian, p) // its size is fixed
		b = append(b, make([]byte, 8)...)
	}
	names, _ := splitNames(b)
	return names
}

func (l link) past() (all []position) {
	for names := range slices.Chunk(l.Documents, namesAPosition) {
		var p position
		if _, err := binary.Decode(appendNames(nil, names), binary.BigEndian, &p); err == nil {
			all = append(all, p)
		}
	}
	return all
}

// A list names what a base consists of. It is not sealed: a backup peer must know what it may throw away.
type list struct {
	parts     []name // the first is the key of the others, sealed for the recovery key
	documents []name
}

func (l list) encode() []byte {
	return appendNames(appendNames(binary.BigEndian.AppendUint32(nil, uint32(len(l.parts))), l.parts), l.documents) //nolint:gosec // a length
}

func decodeList(b []byte) (list, error) {
	if len(b) < 4 {
		return list{}, errMalformed
	}
	names, err := splitNames(b[4:])
	parts := int64(binary.BigEndian.Uint32(b))
	if err != nil || parts == 0 || parts > int64(len(names)) {
		return list{}, errMalformed
	}
	return list{names[:parts], names[parts:]}, nil
}

// A generation is a base and the batches that follow it without a gap.
type generation struct {
	base    link
	batches []link
}

// generationsOf returns the generations among links, the one that reaches furthest first. Those of one
// chain share their batches, so that many bases cost no more memory than one.
func generationsOf(links []link) (all []generation) {
	next := map[position]int{}
	for i, l := range links {
		if l.Base {
			all = append(all, generation{base: l})
		} else {
			next[position{l.Chain, l.Rank, l.N - 1, l.Prev}] = i
		}
	}
	slices.SortStableFunc(all, func(a, b generation) int { return cmp.Compare(a.base.N, b.base.N) })
	longest := map[uint64]generation{} // by chain
	for i := range all {
		g := &all[i]
		if rest, passes := longest[g.base.Chain].after(g.base.position()); passes {
			g.batches = rest
			continue
		}
		for at, more := next[g.base.position()]; more; at, more = next[links[at].position()] {
			g.batches = append(g.batches, links[at])
		}
		if len(g.batches) > 0 {
			longest[g.base.Chain] = *g
		}
	}
	slices.SortStableFunc(all, func(a, b generation) int { return b.compare(a) })
	return all
}

// after returns the batches of g that follow p, if g passes there.
func (g generation) after(p position) (rest []link, passes bool) {
	if i := p.N - g.base.N; p.N >= g.base.N && i < uint64(len(g.batches)) && g.batches[i].follows(p) {
		return g.batches[i:], true
	}
	return nil, false
}

// chain is what a store knows of itself that was restored from g.
func (g generation) chain() chain { return chain{position: g.last().position(), Past: g.base.past()} }

func (g generation) last() link {
	if len(g.batches) == 0 {
		return g.base
	}
	return g.batches[len(g.batches)-1]
}

func (g generation) compare(h generation) int {
	return slices.Compare([]uint64{g.base.Rank, g.last().N, g.base.N}, []uint64{h.base.Rank, h.last().N, h.base.N})
}

// A wanted is one piece of a generation.
type wanted struct {
	name     name
	document bool
	link     []byte // that names it, unless the list does
}

// pieces lists all that g names, in the order by which a balai and its backup peer count.
func (g generation) pieces(l list) []wanted {
	count := 1 + len(l.parts) + len(l.documents) + len(g.batches)
	for _, b := range g.batches {
		count += len(b.Documents)
	}
	all := append(make([]wanted, 0, count), wanted{name: g.base.Body, link: g.base.signed})
	all = appendWanted(appendWanted(all, l.parts, false), l.documents, true)
	for _, b := range g.batches {
		all = b.appendPieces(all)
	}
	return all
}

func (l link) appendPieces(all []wanted) []wanted {
	return appendWanted(append(all, wanted{name: l.Body, link: l.signed}), l.Documents, true)
}

func appendWanted(all []wanted, names []name, document bool) []wanted {
	for _, n := range names {
		all = append(all, wanted{name: n, document: document})
	}
	return all
}
