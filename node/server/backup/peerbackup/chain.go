package peerbackup

import (
	"cmp"
	"context"
	"crypto/ed25519"
	"errors"
	"path/filepath"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/store"
	"serasi/node/server/datadir"
)

const (
	ownFolder = "keeping" // in the data folder: the shelf of what the backup peers are to have
	partsFile = "parts"   // on that shelf: for each part of the base a keyed digest of its text, and its name

	generationEnds = 35 * 24 * time.Hour
	newBaseAfter   = 28 * 24 * time.Hour // a poor line has a week for it
	quietTicks     = 15                  // then a batch goes although it is empty, so that a restore can tell quiet from loss
	pastChains     = 64
)

// chainRow is in backups and not in what backup peers have. So a node that comes from a file knows how far
// its backup peers were then.
var chainRow = stored.Setting[chain]{ID: datadir.NotKeptRow + "chain"}

// A chain is an unbroken run of batches, as the node remembers it.
type chain struct {
	position
	At    store.Point `json:"at"`
	Base  name        `json:"base"` // link of the newest
	Begun time.Time   `json:"begun"`
	Raft  string      `json:"raft"` // the incarnation that cuts it

	Recovery  name   `json:"recovery"`  // of the recipient of the recovery key
	Recipient string `json:"recipient"` // of pieces
	Key       name   `json:"key"`       // piece that opens the others

	Limit     batchLimit `json:"limit,omitzero"`
	EarlyBase time.Time  `json:"earlyBase,omitzero"` // when an empty peer last made it cut a base

	Past   []position `json:"past,omitempty"`   // where the chains before it ended, the oldest first
	Unsure bool       `json:"unsure,omitempty"` // the node was restored, and its backup peers have not said yet that it lacks nothing

	// Signers are the keys with which this balai has signed links. A restored node needs them to check what its backup peers
	// answer, because its ledger does not list them until it has caught up.
	Signers []ed25519.PublicKey `json:"signers,omitempty"`
}

// includes reports whether the store has all that a backup peer has up to p. linkAt may be nil; it names the
// batches that led to c, for a machine that was put back may have cut others under the same numbers.
func (c chain) includes(p position, linkAt func(chain, n uint64) (name, bool)) bool {
	known, met := append(slices.Clone(c.Past), c.position), false
	if slices.Contains(known, p) {
		return true
	}
	if linkAt != nil {
		if last, found := linkAt(p.Chain, p.N); found && last != p.Last {
			return false
		}
	}
	for _, k := range known {
		if k.Chain == p.Chain && p.N < k.N {
			return true
		}
		met = met || k.Chain == p.Chain
	}
	return !met && p.Rank < known[0].Rank
}

// A cutter turns the commits of the store into links and pieces on the node's own shelf. One goroutine uses it.
type cutter struct {
	folder *datadir.Folder
	shelf  *shelf
	chain  chain
	named  map[string]bool // documents of the generation that are not gone
	cutAt  time.Time       // of this run of the program

	tick     time.Duration
	tidiedAt time.Time
	urgent   map[name]bool // documents of the generation that go first

	canInherit bool     // the store continues the generation on the shelf, but that has a former key
	renewal    *renewal // nil unless a base is being sealed beside the batches

	uncommitted *link // may be in the shelf's file, although the store's row does not count it
}

func openCutter(f *datadir.Folder) (c *cutter, err error) {
	c = &cutter{folder: f, tick: tickOf(f)}
	if c.shelf, err = openShelf(filepath.Join(f.Config.Dir, ownFolder)); err != nil {
		return nil, err
	}
	if err := f.Setting(chainRow, &c.chain); err != nil {
		return nil, err
	}
	c.findUncommitted()
	g, l, ok := c.generation()
	continues := ok && g.last().position() == c.chain.position && c.chain.Raft == f.ID.Raft.String()
	sameSigner := g.base.signer().Equal(f.ID.PublicKey())             // backup peers take nothing under a former key
	sameKeys := sameSigner && slices.Index(l.parts, c.chain.Key) == 0 // a base must list the key that opens its batches
	c.canInherit = continues && !sameKeys
	if continues && sameKeys {
		c.named = map[string]bool{}
		f.DB.RelistDocuments()
		for _, p := range g.pieces(l) {
			if p.document {
				c.named[p.name.String()] = true
			}
		}
	}
	return c, nil
}

func (c *cutter) generation() (g generation, l list, ok bool) {
	for _, g := range generationsOf(c.shelf.links()) {
		if g.base.name == c.chain.Base {
			l, err := c.shelf.listOf(g.base)
			return g, l, err == nil
		}
	}
	return g, l, false
}

// cut makes a batch if there is something to say or the last one is older than quiet. It begins a new chain
// if the present one cannot go on. A rank above zero breaks the chain, and the next one has at least that.
func (c *cutter) cut(ctx context.Context, recovery string, quiet time.Duration, rank uint64) error {
	needsFullCopy := rank > 0 || c.chain.Recovery != nameOf([]byte(recovery))
	inherits := c.canInherit && !needsFullCopy
	c.canInherit = false
	if inherits {
		if err := c.inherit(ctx); err != nil {
			c.canInherit = isStoreUnavailable(err)
			return err
		}
	}
	evenEmpty := inherits || time.Since(c.cutAt) >= quiet
	if c.folder.DB.Damage() != nil { // a base would lack rows, and replace a good one
		if c.named == nil {
			return store.ErrDamaged
		}
		return c.batch(ctx, evenEmpty)
	}
	if c.named == nil || needsFullCopy {
		return c.begin(ctx, recovery, rank)
	}
	err := c.batch(ctx, evenEmpty)
	if errors.Is(err, store.ErrGap) {
		return c.begin(ctx, recovery, 0)
	}
	return err
}

func (c *cutter) batch(ctx context.Context, evenEmpty bool) error {
	made := c.folder.Clock()
	text, cut, changed, err := c.folder.DB.CutBatch(ctx, c.chain.At, c.named)
	if err != nil || !changed && !evenEmpty {
		return err
	}
	if len(cut.Documents) > documentsABatch {
		return store.ErrGap
	}
	next := c.chain
	l := link{linkHead: linkHead{Chain: next.Chain, Rank: next.Rank, N: next.N + 1, Made: made.UnixMilli(), Prev: next.Last}, Documents: blobNames(cut.Documents)}
	if l.Body, err = c.seal(next, text); err != nil {
		return err
	}
	if err := syncPath(c.shelf.path(l.Body)); err != nil {
		return err
	}
	if err := c.shelf.syncPieces(); err != nil {
		return err
	}
	l = l.sign(c.folder.ID.Balai(), c.folder.ID.PrivateKey())
	next.position, next.At = l.position(), cut.At
	next.Limit = next.Limit.add(made, c.tick)
	if err := c.commit(ctx, l, next); err != nil {
		return err
	}
	for _, blob := range cut.Documents {
		c.named[blob] = true
	}
	for _, blob := range cut.Dropped {
		delete(c.named, blob)
	}
	if c.renewal != nil {
		c.renewal.batches = append(c.renewal.batches, cutBatch{l, cut.At})
	}
	return nil
}

func (c *cutter) seal(in chain, text []byte) (name, error) {
	sealed, err := c.folder.DB.SealPiece(in.Recipient, text)
	if err != nil {
		return name{}, err
	}
	return c.shelf.put(sealed)
}

// commit makes a link count, by writing it to the shelf and then to the store's row. If that fails, the chain goes on
// without the link, which no backup peer has seen.
func (c *cutter) commit(ctx context.Context, l link, next chain) error {
	if err := c.removeUncommitted(); err != nil {
		return err
	}
	if !slices.ContainsFunc(next.Signers, func(key ed25519.PublicKey) bool { return key.Equal(l.signer()) }) {
		next.Signers = append(slices.Clone(next.Signers), l.signer())
	}
	committed := len(c.shelf.records)
	err := c.shelf.add(record{since: l.made(), link: l})
	if err == nil {
		err = c.folder.SaveSetting(context.WithoutCancel(ctx), chainRow, next)
	}
	if err != nil {
		c.shelf.records, c.uncommitted = c.shelf.records[:committed], &l
		return err
	}
	c.chain, c.cutAt = next, time.Now()
	return nil
}

// findUncommitted takes back a batch that the last run wrote to the shelf and not to the store's row, because of a
// power cut or a disk that hung. The store still knows those changes, so the next batch has them.
func (c *cutter) findUncommitted() {
	last := len(c.shelf.records) - 1
	if last < 0 || c.chain.Raft != c.folder.ID.Raft.String() {
		return
	}
	if l := c.shelf.records[last].link; l.follows(c.chain.position) {
		c.shelf.records, c.uncommitted = c.shelf.records[:last], &l
	}
}

// removeUncommitted removes that link from the shelf's file, so that another can take its number.
func (c *cutter) removeUncommitted() error {
	l := c.uncommitted
	if l == nil {
		return nil
	}
	if err := c.shelf.rewriteLinks(c.shelf.records); err != nil {
		return err
	}
	c.uncommitted = nil
	if l.Base { // commitBase has removed its pieces
		return nil
	}
	return c.shelf.remove([]name{l.Body})
}

func blobNames(blobs []string) []name {
	all := make([]name, len(blobs))
	for i, blob := range blobs {
		_ = all[i].UnmarshalText([]byte(blob)) // the store has checked it
	}
	return all
}

// tidy leaves the newest generation on the shelf, and for a day the batches before it, which a backup peer may still lack.
func (c *cutter) tidy() error {
	c.tidiedAt = time.Now()
	if err := c.removeUncommitted(); err != nil { // it would look like damage
		return err
	}
	if damaged, err := c.shelf.repairLinks(c.folder.Clock()); err != nil {
		return err
	} else if damaged {
		c.folder.NoteRepair(ownFolder)
	}
	g, l, ok := c.generation()
	if !ok {
		return nil
	}
	keep, err := c.shelf.newMarks()
	if err != nil {
		return err
	}
	now := c.folder.Clock()
	keep.generation(g, l)
	for _, r := range c.shelf.records {
		if !r.Base && r.Chain == c.chain.Chain && domain.Since(now, r.since) < unnamedFor {
			keep.links[r.name] = true
			keep.piece(r.Body)
		}
	}
	return c.shelf.keepOnly(keep, now)
}

// An offer is what the backup peers are to have. Nobody changes it.
type offer struct {
	chain
	shelf   *shelf // only its files
	base    link
	batches []link // of the chain, without a gap; some may be older than the base
	pieces  []wanted
	urgent  map[name]bool
}

func (c *cutter) offer() (*offer, bool) {
	g, l, ok := c.generation()
	if !ok || g.last().position() != c.chain.position {
		c.named = nil
		return nil, false
	}
	o := &offer{chain: c.chain, shelf: c.shelf, base: g.base, pieces: g.pieces(l), urgent: c.urgent}
	for _, r := range c.shelf.records {
		if !r.Base && r.Chain == c.chain.Chain {
			o.batches = append(o.batches, r.link)
		}
	}
	return o, true
}

// extend is offer after one more batch, without reading the whole generation again.
func (c *cutter) extend(o *offer) (*offer, bool) {
	if o == nil || len(c.shelf.records) == 0 {
		return c.offer()
	}
	last := c.shelf.records[len(c.shelf.records)-1].link
	if o.Base != c.chain.Base || !last.follows(o.position) || last.position() != c.chain.position {
		return c.offer()
	}
	// Whoever holds o never looks beyond its lengths.
	return &offer{
		chain: c.chain, shelf: c.shelf, base: o.base, urgent: c.urgent,
		batches: append(o.batches, last), pieces: last.appendPieces(o.pieces),
	}, true
}

func (o *offer) batch(n uint64) (link, bool) {
	if i, found := slices.BinarySearchFunc(o.batches, n, func(l link, n uint64) int { return cmp.Compare(l.N, n) }); found {
		return o.batches[i], true
	}
	return link{}, false
}

func (o *offer) names(piece name) bool {
	return slices.ContainsFunc(o.pieces, func(p wanted) bool { return p.name == piece }) ||
		slices.ContainsFunc(o.batches, func(l link) bool { return l.Body == piece })
}

func (o *offer) has(p position) bool {
	return o.includes(p, func(chain, n uint64) (name, bool) {
		l, found := o.batch(n)
		return l.name, found && chain == o.Chain
	})
}
