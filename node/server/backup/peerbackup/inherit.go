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
	d := draft{made: g.base.made(), digests: c.digests()}
	listed := map[name]bool{}
	for _, p := range g.pieces(l)[1:] { // the first is the list itself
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
	return nil
}

// A replayed is the generation from which a restore has built a store.
type replayed struct {
	generation
	list
	at store.Point // of that store, before anything was written to it
}

// keepForInheritance makes the fetched generation the restored node's own copy, from which its first chain inherits.
// Call it when the node has its new identity. It does nothing if the node came from a file.
func (f *fetch) keepForInheritance(ctx context.Context, node *datadir.Folder, recovery string) error {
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
	key, err := f.shelf.read(from.parts[0])
	if err != nil {
		return err
	}
	if c.Recipient, err = recipientOfPieces(recovery, key); err != nil {
		return err
	}
	recipient, err := recoverykey.RecipientOf(recovery)
	if err != nil {
		return err
	}
	if err := f.linkPieces(filepath.Join(node.Config.Dir, ownFolder)); err != nil {
		return err
	}
	c.Recovery, c.Key = nameOf([]byte(recipient)), from.parts[0]
	c.Base, c.Begun, c.At = from.base.name, from.base.made(), from.at
	c.Raft, c.Unsure = id.Raft.String(), true
	return node.SaveSetting(ctx, chainRow, c)
}

func recipientOfPieces(recovery string, sealedKey []byte) (string, error) {
	identity, err := recoverykey.Unseal(recovery, sealedKey)
	if err != nil {
		return "", err
	}
	return recoverykey.RecipientOf(string(identity))
}

// linkPieces makes a shelf of the replayed generation in dir. Hard links leave the downloads in place for another try.
func (f *fetch) linkPieces(dir string) error {
	if err := os.RemoveAll(dir); err != nil {
		return err
	}
	own, err := openShelf(dir)
	if err != nil {
		return err
	}
	from := f.replayed
	for _, p := range from.pieces(from.list) {
		if p.document || own.has(p.name) {
			continue
		}
		if err := os.Link(f.shelf.path(p.name), own.path(p.name)); err != nil {
			return err
		}
	}
	if err := own.syncPieces(); err != nil {
		return err
	}
	var records []record
	for _, l := range slices.Concat([]link{from.base}, from.batches) {
		records = append(records, record{since: l.made(), link: l})
	}
	return own.rewriteLinks(records)
}
