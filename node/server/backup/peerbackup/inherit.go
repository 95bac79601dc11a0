package peerbackup

import (
	"context"
	"os"
	"path/filepath"
	"slices"

	"serasi/node/platform/recoverykey"
	"serasi/node/platform/store"
	"serasi/node/server/datadir"
)

// A node with a new signing key must begin a new chain, and a backup peer can restore none of that chain's work until it
// has the whole base. After a restore or a change of key, the base therefore consists of pieces that the peers have already.

// inherit begins a chain whose base lists the parts and batches of the generation on the shelf. That base keeps the date
// of the earlier one, so the peers delete erased data no later than they would have.
func (c *cutter) inherit(ctx context.Context) error {
	g, l, ok := c.generation()
	if !ok {
		return errDamaged
	}
	if err := c.rememberHashes(ctx); err != nil {
		return err
	}
	d := draft{made: g.base.made(), digests: c.digests(), list: list{parts: []name{c.chain.Key}}}
	listed := map[name]bool{}
	for _, p := range g.pieces(l)[2:] { // after the list itself and its key, which a restore has renewed
		switch {
		case !p.document:
			d.parts = append(d.parts, p.name)
		case !listed[p.name] && c.folder.DB.HasBlob(p.name.String()):
			d.documents, listed[p.name] = append(d.documents, p.name), true
		}
	}
	next := c.nextChain(0)
	if err := c.commitBase(ctx, d, next, next.position); err != nil {
		return err
	}
	c.named = setOf(d.documents)
	c.folder.DB.RelistDocuments()
	return nil
}

// A replayed is the generation from which a restore has built a store.
type replayed struct {
	generation
	list
	at store.Point // of that store, before anything was written to it
}

// KeepAsOwnCopy makes the fetched generation the restored node's own copy, from which its first chain inherits.
// Call it when the node has its new identity. It does nothing if the node came from a file.
func (f *Fetch) KeepAsOwnCopy(ctx context.Context, node *datadir.Folder, recovery string) error {
	from := f.replayed
	if from == nil {
		return nil
	}
	var c chain
	if err := node.Setting(chainRow, &c); err != nil {
		return err
	}
	id, err := node.Identity()
	if err != nil {
		return err
	}
	recipient, err := recoverykey.RecipientOf(recovery)
	if err != nil {
		return err
	}
	own, err := f.linkPieces(filepath.Join(node.Config.Dir, ownFolder))
	if err != nil {
		return err
	}
	if c.Recipient, c.Key, err = renewKey(own, from.parts[0], recovery); err != nil {
		return err
	}
	c.Recovery = nameOf([]byte(recipient))
	c.Base, c.Begun, c.At = from.base.name, from.base.made(), from.at
	c.Raft, c.Unsure = id.Raft.String(), true
	return node.SaveSetting(ctx, chainRow, c)
}

// renewKey puts a new key of pieces on the shelf, which also opens the pieces of the former one. Whoever had the lost
// machine knows the former public key, and could use it to read the restored node's pieces with a quantum computer.
func renewKey(own *shelf, former name, recovery string) (recipient string, key name, _ error) {
	sealed, err := own.read(former)
	if err != nil {
		return "", key, err
	}
	if recipient, sealed, err = store.RenewPieceKey(recovery, sealed); err != nil {
		return "", key, err
	}
	if key, err = own.put(sealed); err != nil {
		return "", key, err
	}
	if err := syncPath(own.path(key)); err != nil {
		return "", key, err
	}
	return recipient, key, own.syncPieces()
}

// linkPieces makes a shelf of the replayed generation in dir. Hard links leave the downloads in place for another try.
func (f *Fetch) linkPieces(dir string) (*shelf, error) {
	if err := os.RemoveAll(dir); err != nil {
		return nil, err
	}
	own, err := openShelf(dir)
	if err != nil {
		return nil, err
	}
	from := f.replayed
	for _, p := range from.pieces(from.list) {
		if p.document || own.has(p.name) {
			continue
		}
		if err := os.Link(f.shelf.path(p.name), own.path(p.name)); err != nil {
			return nil, err
		}
	}
	if err := own.syncPieces(); err != nil {
		return nil, err
	}
	var records []record
	for _, l := range slices.Concat([]link{from.base}, from.batches) {
		records = append(records, record{since: l.made(), link: l})
	}
	return own, own.rewriteLinks(records)
}

// ContinueChain lets the instance that a rejoin has just stored in f go on with the chain of f.ID, so that the backup peers
// need no new full copy. It is only for a store that nothing suggests was reverted or damaged. If a crash comes
// before it, the node sends a full copy, as after any other rejoin.
func ContinueChain(ctx context.Context, f *datadir.Folder) error {
	next, err := f.StoredIdentity()
	if err != nil {
		return err
	}
	var c chain
	if err := f.Setting(chainRow, &c); err != nil {
		return err
	}
	if c.Raft != f.ID.Raft.String() {
		return nil
	}
	c.Raft = next.Raft.String()
	return f.SaveSetting(ctx, chainRow, c)
}
