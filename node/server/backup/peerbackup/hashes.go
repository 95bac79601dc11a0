package peerbackup

import (
	"bytes"
	"context"
	"os"
	"path/filepath"
	"slices"

	"serasi/node/domain/data/stored"
	"serasi/node/server/datadir"
)

const (
	// hashBytes is enough, because only links that this balai has signed are compared.
	hashBytes  = 4
	keptHashes = 1 << 16
)

var hashesRow = stored.Setting[batchHashes]{ID: "batch hashes"}

// batchHashes name the batches that led to this store, after their links have left the shelf. A reverted node makes
// other batches under the same numbers, so only a hash shows whether a backup peer has the same. The oldest come first.
type batchHashes []hashRun

// A hashRun is a part of one chain without a gap.
type hashRun struct {
	Chain  uint64 `json:"chain"`
	Last   uint64 `json:"last"`   // number of the newest batch
	Hashes []byte `json:"hashes"` // from that one backwards
}

func (h batchHashes) find(chain, n uint64) (hash []byte, found bool) {
	for _, run := range h {
		isWithin := n <= run.Last && run.Last-n < uint64(len(run.Hashes))/hashBytes
		if run.Chain == chain && isWithin {
			return run.Hashes[(run.Last-n)*hashBytes:][:hashBytes], true
		}
	}
	return nil, false
}

// contradict reports whether the store came from another batch than the one at p.
func (h batchHashes) contradict(p position) bool {
	hash, found := h.find(p.Chain, p.N)
	return found && !bytes.HasPrefix(p.Last[:], hash)
}

// runTo follows the links back from end, as far as h lacks them. It never reaches a damaged or uncommitted link.
func (h batchHashes) runTo(end position, links []link) hashRun {
	before := map[name]name{}
	for _, l := range links {
		before[l.name] = l.Prev
	}
	run, at := hashRun{Chain: end.Chain, Last: end.N}, end.Last
	for n := end.N; n > 0 && at != (name{}); n-- {
		if _, found := h.find(end.Chain, n); found {
			break
		}
		run.Hashes = append(run.Hashes, at[:hashBytes]...)
		at = before[at]
	}
	return run
}

// trimmed drops old runs once the later ones have keptHashes.
func (h batchHashes) trimmed() batchHashes {
	count := 0
	for i, run := range slices.Backward(h) {
		count += len(run.Hashes) / hashBytes
		if count >= keptHashes {
			return h[i:]
		}
	}
	return h
}

// rememberHashes stores the hashes of the links that lead to end.
func rememberHashes(ctx context.Context, f *datadir.Folder, end position, links []link) error {
	var known batchHashes
	if err := f.Setting(hashesRow, &known); err != nil {
		return err
	}
	run := known.runTo(end, links)
	if len(run.Hashes) == 0 {
		return nil
	}
	return f.SaveSetting(ctx, hashesRow, append(known, run).trimmed())
}

// holds reports whether the store of f, which stands at c, has all that a backup peer has up to p.
func (c chain) holds(f *datadir.Folder, p position, links func() []link) bool {
	if !c.includes(p, nil) {
		return false
	}
	ends := append(slices.Clone(c.Past), c.position)
	isOfKnownChain := slices.ContainsFunc(ends, func(end position) bool { return end.Chain == p.Chain })
	if !isOfKnownChain || slices.Contains(ends, p) {
		return true
	}
	var known batchHashes
	_ = f.Setting(hashesRow, &known) // an unreadable store has a check of its own
	return !append(known, known.runTo(c.position, links())).contradict(p)
}

// storeHolds is holds for a node that has no offer: it has just started, or does not run.
func (c chain) storeHolds(f *datadir.Folder, p position) bool {
	return c.holds(f, p, func() []link { return ownLinks(f) })
}

func ownLinks(f *datadir.Folder) []link {
	own, err := OpenOwnCopy(f.Config.Dir)
	if err != nil { // a restored folder has none
		return nil
	}
	return own.shelf.links()
}

// removeOwnCopy keeps the hashes, because the backup peers may return.
func removeOwnCopy(ctx context.Context, f *datadir.Folder) error {
	if links := ownLinks(f); len(links) > 0 {
		var c chain
		if err := f.Setting(chainRow, &c); err != nil {
			return err
		}
		if err := rememberHashes(ctx, f, c.position, links); err != nil {
			return err
		}
	}
	return os.RemoveAll(filepath.Join(f.Config.Dir, ownFolder))
}
