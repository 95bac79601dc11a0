package peerbackup

import (
	"context"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/binary"
	"errors"
	"os"
	"path/filepath"
	"slices"
	"time"

	"serasi/node/platform/store"
	"serasi/node/server/datadir"
)

// begin starts a new chain with a full copy: at first, after a restore from a file, for a new recovery key, and after a gap.
func (c *cutter) begin(ctx context.Context, recovery string, rank uint64) error {
	c.abandonRenewal()
	c.named = nil
	if err := c.rememberHashes(ctx); err != nil {
		return err
	}
	next := c.nextChain(rank)
	var fresh []name
	if _, lost := c.shelf.read(next.Key); lost != nil || next.Recovery != nameOf([]byte(recovery)) {
		recipient, key, err := store.NewPieceKey(recovery)
		if err != nil {
			return err
		}
		if next.Key, err = c.shelf.put(key); err != nil {
			return err
		}
		next.Recovery, next.Recipient = nameOf([]byte(recovery)), recipient
		fresh = append(fresh, next.Key)
	}
	d, err := c.sealBase(ctx, next)
	d.fresh = append(d.fresh, fresh...)
	if err != nil {
		return c.discard(d, err)
	}
	next.At = d.at
	if err := c.commitBase(ctx, d, next, next.position); err != nil {
		return err
	}
	c.named = setOf(d.documents)
	c.folder.DB.RelistDocuments()
	return nil
}

// nextChain returns the empty chain that follows the present one, with at least that rank.
func (c *cutter) nextChain(rank uint64) chain {
	next, id := c.chain, c.folder.ID
	if next.Chain != 0 {
		next.Past = append(slices.Clone(next.Past[max(0, len(next.Past)-pastChains):]), next.position)
	}
	var random [8]byte
	_, _ = rand.Read(random[:])   // never fails
	for _, p := range next.Past { // one that was given up may rank higher
		rank = max(rank, p.Rank+1)
	}
	next.position = position{Chain: binary.BigEndian.Uint64(random[:]) | 1, Rank: max(next.Rank+1, rank)}
	next.Unsure = next.Unsure || next.Raft != id.Raft.String() && id.Incarnation > 1
	next.Raft = id.Raft.String()
	return next
}

// rememberHashes comes before each base, because tidy then drops the earlier links.
func (c *cutter) rememberHashes(ctx context.Context) error {
	return rememberHashes(ctx, c.folder, c.chain.position, c.shelf.links())
}

// A draft is a base whose parts are on the shelf, and that has no link yet.
type draft struct {
	list
	made    time.Time
	at      store.Point
	digests []name // the content of partsFile
	fresh   []name // pieces that no other base has. They are removed if it fails, because each try seals others
}

// discard removes the fresh pieces of a draft that has failed for cause, and returns cause with any further error.
func (c *cutter) discard(d draft, cause error) error {
	unremoved := c.shelf.remove(d.fresh)
	return errors.Join(cause, unremoved)
}

// sealBase seals only the parts whose text is new. It uses no state of the cutter, so it may run beside the batches.
func (c *cutter) sealBase(ctx context.Context, in chain) (draft, error) {
	reserve, before := c.folder.DB.Stats().MinFree, c.sealedParts()
	d := draft{made: c.folder.Clock(), list: list{parts: []name{in.Key}}}
	cut, err := c.folder.DB.CutBase(ctx, func(text []byte) (err error) {
		mac := hmac.New(sha256.New, []byte(in.Recipient))
		mac.Write(text)
		digest := name(mac.Sum(nil)[:16])
		part, known := before[digest]
		if !known || !c.shelf.sound(part) {
			if !c.hasRoom(reserve + uint64(len(text))) {
				return errNoRoom
			}
			part, err = c.seal(in, text)
			d.fresh = append(d.fresh, part)
		}
		d.parts, d.digests = append(d.parts, part), append(d.digests, digest, part)
		return err
	})
	d.at, d.documents = cut.At, blobNames(cut.Documents)
	return d, err
}

// commitBase makes d the newest base of next. It holds all batches up to the position after.
func (c *cutter) commitBase(ctx context.Context, d draft, next chain, after position) (err error) {
	defer func() {
		if err != nil {
			err = c.discard(d, err)
		}
	}()
	base := link{linkHead: linkHead{Base: true, Chain: after.Chain, Rank: after.Rank, N: after.N, Made: d.made.UnixMilli(), Prev: after.Last}}
	base.Documents = pastNames(next.Past)
	encoded := d.encode()
	if !c.shelf.has(nameOf(encoded)) { // else the base in force has the same list
		d.fresh = append(d.fresh, nameOf(encoded))
	}
	if base.Body, err = c.shelf.put(encoded); err != nil {
		return err
	}
	if err := writeSynced(filepath.Join(c.shelf.dir, partsFile), os.O_TRUNC, appendNames(nil, d.digests)); err != nil {
		return err
	}
	// Without its list and its key, the chain could not go on after a power cut. The parts are too many to sync one by
	// one, and a lane checks each before it sends it.
	for _, piece := range []name{base.Body, next.Key} {
		if err := syncPath(c.shelf.path(piece)); err != nil {
			return err
		}
	}
	if err := c.shelf.syncPieces(); err != nil {
		return err
	}
	base = base.sign(c.folder.ID.Balai(), c.folder.ID.PrivateKey())
	next.Base, next.Begun = base.name, d.made
	if err := c.commit(ctx, base, next); err != nil {
		return err
	}
	c.urgent = nil
	return nil
}

func setOf(documents []name) map[string]bool {
	set := make(map[string]bool, len(documents))
	for _, n := range documents {
		set[n.String()] = true
	}
	return set
}

var errNoRoom = errors.New("keeping: the disk has no room for a new base")

func (c *cutter) hasRoom(bytes uint64) bool {
	free, _, err := datadir.SystemOf(c.folder.Config).Room(c.folder.Config.Dir)
	return err != nil || free >= bytes // then the write tells
}

// digests returns the content of partsFile. Without the file all parts are sealed anew.
func (c *cutter) digests() []name {
	b, _ := os.ReadFile(filepath.Join(c.shelf.dir, partsFile))
	pairs, _ := splitNames(b)
	return pairs
}

// sealedParts are those of the last base, by their digests.
func (c *cutter) sealedParts() map[name]name {
	pairs, all := c.digests(), map[name]name{}
	for i := 0; i+1 < len(pairs); i += 2 {
		all[pairs[i]] = pairs[i+1]
	}
	return all
}
