package federation

import (
	"bytes"
	"cmp"
	"context"
	"encoding/binary"
	"errors"
	"fmt"
	"log/slog"
	"maps"
	"slices"
	"sync"
	"time"

	"serasi/federation/link"
)

const (
	// MaxStatement bounds the body of an entry, in bytes: with its frame it stays
	// under 64 KiB.
	MaxStatement = 63 << 10

	directoryDomain     = "SERASI directory entry v1\x00"
	statementDomain     = "SERASI statement v1\x00"
	directoryVersion    = 1
	maxEncodedStatement = MaxStatement + 256
	maxOwners           = 4096 // entries of one digest
	digestsWaiting      = 16
)

// A Statement is what one balai says about itself under one topic: in the directory its
// services, capacity, opening and partners. Body is for the node to understand.
type Statement struct {
	Owner   string
	Version uint64 // the highest wins
	Body    []byte
	Sig     []byte // by the owner's sign key
}

// signed is what the owner signs, so that an entry counts under its own topic alone.
func (s Statement) signed(topic string) []byte {
	domain := directoryDomain
	if topic != directoryTopic {
		domain = statementDomain + topic + "\x00"
	}
	b := append([]byte(domain), byte(len(s.Owner)))
	b = append(b, s.Owner...)
	b = binary.BigEndian.AppendUint64(b, s.Version)
	return append(b, s.Body...)
}

func (s Statement) encode() []byte {
	b := append([]byte{directoryVersion, byte(len(s.Owner))}, s.Owner...)
	b = binary.BigEndian.AppendUint64(b, s.Version)
	b = binary.BigEndian.AppendUint32(b, uint32(len(s.Body)))
	return append(append(b, s.Body...), s.Sig...)
}

// parseStatement reads what encode wrote, and nothing else.
func parseStatement(b []byte) (Statement, error) {
	r := link.Decoder{Rest: b}
	version := r.Byte()
	e := Statement{Owner: r.Short(), Version: r.Uint64()}
	e.Body = r.Take(int(r.Uint32()))
	e.Sig = r.Take(sigSize)
	isWellFormed := r.Done() && version == directoryVersion && link.CheckID(e.Owner) == nil
	if !isWellFormed || len(e.Body) > MaxStatement {
		return Statement{}, errors.New("directory entry is malformed")
	}
	return e, nil
}

// digest is what a node has: who published which version.
type digest struct {
	from string
	have map[string]uint64
}

func (d digest) encode() []byte {
	b := append([]byte{directoryVersion, byte(len(d.from))}, d.from...)
	b = binary.BigEndian.AppendUint32(b, uint32(len(d.have)))
	for _, owner := range slices.Sorted(maps.Keys(d.have)) {
		b = append(append(b, byte(len(owner))), owner...)
		b = binary.BigEndian.AppendUint64(b, d.have[owner])
	}
	return b
}

func parseDigest(b []byte) (digest, error) {
	r := link.Decoder{Rest: b}
	version := r.Byte()
	d := digest{from: r.Short(), have: map[string]uint64{}}
	n := r.Uint32()
	last := ""
	for i := uint32(0); i < min(n, maxOwners) && !r.Fault; i++ {
		owner := r.Short()
		if owner <= last { // one order, nobody twice
			r.Fault = true
		}
		last, d.have[owner] = owner, r.Uint64()
	}
	if !r.Done() || version != directoryVersion || n > maxOwners || link.CheckID(d.from) != nil {
		return digest{}, errors.New("directory digest is malformed")
	}
	return d, nil
}

// A board keeps the newest entry of each member under one topic. Members exchange digests
// and fetch what they lack, so that kilobytes do not travel again and again.
type board struct {
	topic    string
	self     string
	registry *link.Registry
	sign     func([]byte) []byte
	verify   func(node string, msg, sig []byte) bool
	hasKey   func(node string) bool // may be nil
	founded  func(node string) time.Time
	now      func() time.Time
	log      *slog.Logger
	ring     func(Statement) // told of each entry that is news
	heard    chan []byte     // digests that wait to be compared

	mu      sync.Mutex // guards entries
	entries map[string]Statement
}

func newBoard(c Config, topic string, known []Statement, ring func(Statement)) *board {
	d := &board{
		topic: topic, self: c.Endpoint.Self(), registry: c.Endpoint.Registry(), sign: c.Sign, verify: c.Verify, now: c.Now, log: c.Log,
		ring: func(Statement) {}, heard: make(chan []byte, digestsWaiting), entries: map[string]Statement{}, founded: c.Founded,
		hasKey: c.HasKey,
	}
	for _, e := range known {
		if err := d.merge(e); err != nil {
			d.log.Warn("stored directory entry is left out", "owner", e.Owner, "err", err)
		}
	}
	d.ring = ring
	return d
}

func (d *board) publish(body []byte) error {
	if len(body) > MaxStatement {
		return fmt.Errorf("a directory entry has at most %d bytes", MaxStatement)
	}
	now := max(1, d.firstVersion(d.self), uint64(d.now().UnixMilli()))
	return d.put(func(Statement) ([]byte, uint64) { return body, now })
}

// firstVersion is the lowest version that a member's statement can have in this federation. A
// directory entry describes the balai alone, so it holds in any.
func (d *board) firstVersion(owner string) uint64 {
	if d.founded == nil || d.topic == directoryTopic {
		return 0
	}
	return uint64(max(0, d.founded(owner).UnixMilli()))
}

// put signs what say makes of this node's entry, in a version that is at least the one say
// returns, and above the entry it stands in for. If that one changed while this was
// signed, say is asked again: this node's latest entry must not lose to one from before a
// restore. A version of 0 leaves all as it is.
func (d *board) put(say func(last Statement) (body []byte, version uint64)) error {
	for {
		d.mu.Lock()
		last := d.entries[d.self]
		d.mu.Unlock()
		body, version := say(last)
		if version == 0 {
			return nil
		}
		e := Statement{Owner: d.self, Version: max(version, last.Version+1), Body: bytes.Clone(body)}
		if e.Sig = d.sign(e.signed(d.topic)); len(e.Sig) != sigSize {
			return fmt.Errorf("sign directory entry: a signature of %d bytes", len(e.Sig))
		}
		if d.replace(last.Version, e) {
			d.ring(e)
			return nil
		}
	}
}

// replace stores e if this node's entry still has the version that it had.
func (d *board) replace(was uint64, e Statement) bool {
	d.mu.Lock()
	defer d.mu.Unlock()
	if d.entries[d.self].Version != was {
		return false
	}
	d.entries[d.self] = e
	return true
}

// of returns the entry of one member, which must not be changed.
func (d *board) of(owner string) (Statement, bool) {
	d.mu.Lock()
	defer d.mu.Unlock()
	e, have := d.entries[owner]
	return e, have
}

func (d *board) all() (all []Statement) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, e := range d.entries {
		if _, ok := d.registry.Find(e.Owner); ok {
			e.Body, e.Sig = bytes.Clone(e.Body), bytes.Clone(e.Sig)
			all = append(all, e)
		}
	}
	slices.SortFunc(all, func(a, b Statement) int { return cmp.Compare(a.Owner, b.Owner) })
	return all
}

func (d *board) prune() {
	d.mu.Lock()
	defer d.mu.Unlock()
	for owner := range d.entries {
		if _, ok := d.registry.Find(owner); !ok {
			delete(d.entries, owner)
		}
	}
}

func (d *board) digest() []byte {
	d.mu.Lock()
	defer d.mu.Unlock()
	mine := digest{from: d.self, have: map[string]uint64{}}
	for owner, e := range d.entries {
		mine.have[owner] = e.Version
	}
	return mine.encode()
}

// hear takes the digest of another node, or drops it when many wait.
func (d *board) hear(b []byte) {
	select {
	case d.heard <- bytes.Clone(b):
	default:
	}
}

// fetch asks for what heard digests show to be newer, until ctx ends.
func (d *board) fetch(ctx context.Context, from *transport) {
	for {
		var b []byte
		select {
		case <-ctx.Done():
			return
		case b = <-d.heard:
		}
		theirs, err := parseDigest(b)
		if err != nil {
			d.log.Warn("directory digest", "err", err)
			continue
		}
		wanted := d.lacking(theirs)
		if _, ok := d.registry.Find(theirs.from); !ok || len(wanted) == 0 || theirs.from == d.self {
			continue
		}
		found, err := from.ask(ctx, theirs.from, wanted)
		if err != nil {
			d.log.Debug("directory entries did not come", "from", theirs.from, "err", err)
		}
		d.mergeAll(theirs.from, found)
	}
}

func (d *board) lacking(theirs digest) (owners []string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for owner, version := range theirs.have {
		if _, ok := d.registry.Find(owner); ok && version > d.entries[owner].Version {
			owners = append(owners, owner)
		}
	}
	slices.Sort(owners)
	return owners
}

// mergeAll takes entries one by one: a bad one is reported, and the others
// count.
func (d *board) mergeAll(from string, found [][]byte) {
	for _, b := range found {
		e, err := parseStatement(b)
		if err == nil {
			err = d.merge(e)
		}
		// The next exchange of digests brings again what cannot be checked yet.
		if err != nil && !errors.Is(err, errNoKeyYet) {
			d.log.Warn("an entry is left out", "topic", d.topic, "from", from, "err", err)
		}
	}
}

var errNoKeyYet = errors.New("the key of the entry's owner is not known yet")

// merge keeps e if its owner signed it and it is newer. An entry of this node that is
// newer than ours dates from before a restore: if the node has published since, merge
// publishes that again with a higher version.
func (d *board) merge(e Statement) error {
	if _, ok := d.registry.Find(e.Owner); !ok {
		return fmt.Errorf("%s: %w", e.Owner, link.ErrStranger)
	}
	if ours, have := d.of(e.Owner); have && ours.Version == e.Version && bytes.Equal(ours.Sig, e.Sig) {
		return nil // gossip brings the same many times
	}
	if d.hasKey != nil && !d.hasKey(e.Owner) {
		return errNoKeyYet
	}
	if len(e.Body) > MaxStatement || !d.verify(e.Owner, e.signed(d.topic), e.Sig) {
		return fmt.Errorf("the entry is not signed by %s", e.Owner)
	}
	if e.Version < d.firstVersion(e.Owner) {
		return fmt.Errorf("the entry of %s is older than this federation", e.Owner)
	}
	// What a former key signed with a clock that ran ahead must not outrank all that the new key will sign.
	was, have := d.of(e.Owner)
	void := have && e.Version <= was.Version && e.Owner != d.self && !d.verify(e.Owner, was.signed(d.topic), was.Sig)
	d.mu.Lock()
	ours, have := d.entries[e.Owner]
	newer := !have || e.Version > ours.Version || void && ours.Version == was.Version
	republish := have && newer && e.Owner == d.self
	if newer && !republish {
		e.Body, e.Sig = bytes.Clone(e.Body), bytes.Clone(e.Sig)
		d.entries[e.Owner] = e
	}
	d.mu.Unlock()
	if newer && !republish {
		d.ring(e)
	}
	if !republish {
		return nil
	}
	return d.put(func(last Statement) ([]byte, uint64) {
		if last.Version > e.Version {
			return nil, 0 // published anew meanwhile
		}
		return last.Body, e.Version + 1
	})
}

// pick returns the encoded entries of owners that are known here.
func (d *board) pick(owners []string) (found [][]byte) {
	d.mu.Lock()
	defer d.mu.Unlock()
	for _, owner := range owners {
		if e, ok := d.entries[owner]; ok {
			found = append(found, e.encode())
		}
	}
	return found
}
