package replication

import (
	"bytes"
	"crypto/ed25519"
	"crypto/sha256"
	"encoding/binary"
	"maps"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/replication/ledger"
)

// rowLayer is a ledger's rows in memory. A command writes into a layer of its own, so a refused one costs no copy.
type rowLayer struct {
	base    map[string][]byte // shared, and never changed
	changes map[string][]byte // nil for a deleted row
}

func layerOver(base map[string][]byte) *rowLayer { return &rowLayer{base, map[string][]byte{}} }

func (l *rowLayer) Get(key []byte) []byte {
	if value, isChanged := l.changes[string(key)]; isChanged {
		return value
	}
	return l.base[string(key)]
}

func (l *rowLayer) Put(key, value []byte) { l.changes[string(key)] = slices.Clone(value) }
func (l *rowLayer) Delete(key []byte)     { l.changes[string(key)] = nil }

func (l *rowLayer) Scan(prefix, from []byte, f func(key, value []byte) bool) {
	var keys []string
	for _, rows := range []map[string][]byte{l.base, l.changes} {
		for key := range rows {
			if strings.HasPrefix(key, string(prefix)) && key >= string(from) {
				keys = append(keys, key)
			}
		}
	}
	slices.Sort(keys)
	for _, key := range slices.Compact(keys) {
		if value := l.Get([]byte(key)); value != nil && !f([]byte(key), value) {
			return
		}
	}
}

// flattened returns all rows in one map, which the next layers can share.
func (l *rowLayer) flattened() *rowLayer {
	if len(l.changes) == 0 {
		return l
	}
	rows := make(map[string][]byte, len(l.base)+len(l.changes))
	maps.Copy(rows, l.base)
	maps.Copy(rows, l.changes)
	maps.DeleteFunc(rows, func(_ string, value []byte) bool { return value == nil })
	return layerOver(rows)
}

// above returns an empty layer on top of all rows.
func (l *rowLayer) above() *rowLayer { return layerOver(l.flattened().base) }

// anySignature spares the search the verification, which would take most of its time.
func anySignature(ed25519.PublicKey, []byte, []byte) bool { return true }

// signers makes the commands of the search.
type signers struct {
	t          testing.TB
	federation ledger.Hash
	officers   [][]byte
	keys       map[ledger.KeyID]ed25519.PrivateKey
	commands   uint64
}

func (s *signers) newKey(seed string) ed25519.PublicKey {
	sum := sha256.Sum256([]byte(seed))
	private := ed25519.NewKeyFromSeed(sum[:])
	public := private.Public().(ed25519.PublicKey)
	s.keys[ledger.KeyIDOf(public)] = private
	return public
}

// identity returns the keys of a member's nth machine.
func (s *signers) identity(code ledger.NodeID, n byte) ledger.MemberIdentity {
	name := append([]byte(code), n)
	return ledger.MemberIdentity{
		Code: code, Sign: s.newKey(string(name)), TLS: name, Seal: bytes.Repeat(name, 304),
		Raft: ledger.RaftID{name[0], name[1], name[2], n}, Addr: "127.0.0.1:7001",
	}
}

// newSigners returns the entry that founds a federation with two officers and five seats.
func newSigners(t testing.TB, founders []ledger.NodeID, now ledger.Time) (*signers, []byte) {
	s := &signers{t: t, keys: map[ledger.KeyID]ed25519.PrivateKey{}}
	s.officers = [][]byte{s.newKey("officer a"), s.newKey("officer b")}
	slices.SortFunc(s.officers, bytes.Compare)
	charter := ledger.Charter{Nonce: ledger.ID{1}, Minute: 1, K: 2, Seats: 5, Officers: s.officers}
	for _, code := range founders {
		charter.Founders = append(charter.Founders, s.identity(code, 1))
	}
	s.federation = charter.Federation()
	body := &ledger.GenesisBody{Core: charter.Encode(), Sigs: make([][ed25519.SignatureSize]byte, len(founders))}
	genesis := ledger.Command{
		Version: ledger.Version, Actor: founders[0], Act: ledger.Genesis, Subject: ledger.FederationSubject(), Body: body,
	}
	return s, s.entry(charter.Founders[0].Sign, genesis, now)
}

func (s *signers) entry(signer ed25519.PublicKey, c ledger.Command, now ledger.Time) []byte {
	var payload []byte
	if c.Act == ledger.Offer {
		payload = []byte("sealed")
		c.Payload = sha256.Sum256(payload)
	}
	s.commands++
	binary.BigEndian.PutUint64(c.ID[:], s.commands)
	c.Federation = s.federation
	signed, err := ledger.Sign(s.keys[ledger.KeyIDOf(signer)], c)
	if err != nil {
		s.t.Fatalf("sign %v: %v", c.Act, err)
	}
	return ledger.Entry{Stamp: now, Proposal: ledger.Proposal{Signed: signed, Payload: payload}}.Encode()
}

// approvals name both officers.
func (s *signers) approvals() (all []ledger.Approval) {
	for _, officer := range s.officers {
		all = append(all, ledger.Approval{Officer: ledger.KeyIDOf(officer)})
	}
	slices.SortFunc(all, func(a, b ledger.Approval) int { return bytes.Compare(a.Officer[:], b.Officer[:]) })
	return all
}

// searchBegins is a fixed time, because the search has no clock.
var searchBegins = ledger.At(time.Date(2026, time.March, 2, 0, 0, 0, 0, time.UTC))
