package peerbackup

import (
	"context"
	"crypto/ed25519"
	"maps"
	"slices"
	"time"

	"serasi/node/platform/store"
	"serasi/node/server/datadir"
)

// Rows downloads the rows of the copy that reaches furthest, and reports whether it has more than file. file is a folder
// that a backup file has filled, or nil. The error is NotFound if no backup peer that answers has a whole copy.
func (f *Fetch) Rows(ctx context.Context, file *datadir.Folder) (hasMore bool, err error) {
	var was chain
	if file != nil {
		if err := file.Setting(chainRow, &was); err != nil {
			return false, err
		}
		f.files = file.Config.Dir
	}
	fileHasAllThatIsShown := file != nil && f.areWithin(was)
	if err := f.doubt(); err != nil && !fileHasAllThatIsShown {
		return false, err
	}
	links, givenUp := f.usable()
	g, l, err := f.best(ctx, links)
	if err != nil {
		return false, err
	}
	f.newest = fetchedCopy{generation: g, list: l, givenUp: givenUp}
	return !hasAll(file, was, g), nil
}

// A fetchedCopy is the generation whose rows a Fetch has downloaded.
type fetchedCopy struct {
	generation
	list
	givenUp []position // the ends of the copies that the admin's choice of a backup peer gives up
}

// Documents downloads the documents of that copy, except those that the file has.
func (f *Fetch) Documents(ctx context.Context, recovery string) error {
	if err := f.checkKey(f.newest.list, recovery); err != nil {
		return err
	}
	return f.documentsOf(ctx, f.newest.generation, f.newest.list)
}

// TakeDocumentsOf closes a folder that a backup file has filled, deletes its database, and keeps its documents for Replay.
func (f *Fetch) TakeDocumentsOf(file *datadir.Folder) error {
	f.files = f.shelf.dir
	return file.Discard(f.files)
}

// Replayed describes a folder that was built from the peers' copy.
type Replayed struct {
	Until   time.Time // the folder has no work after this time
	Sources []Source
	Lacking int // documents that had not reached a backup peer
}

// Replay builds a database in cfg.Dir from what Rows and Documents have downloaded. The caller closes the folder,
// which may be open after an error too.
func (f *Fetch) Replay(ctx context.Context, cfg datadir.Config, recovery string) (*datadir.Folder, Replayed, error) {
	rows, err := f.forStore(ctx, f.newest.generation, f.newest.list)
	if err != nil {
		return nil, Replayed{}, err
	}
	node, lacking, err := datadir.Replay(ctx, cfg, rows, recovery)
	if err != nil {
		return nil, Replayed{}, err
	}
	sources, err := f.sourcesOf(node)
	if err != nil {
		return node, Replayed{}, err
	}
	f.replayed = &replayed{f.newest.generation, f.newest.list, store.Point{Epoch: node.DB.Stats().KeyEpoch}}
	err = noteOrigin(ctx, node, f.newest.generation, f.newest.givenUp, vouched(f.holdings, f.chosen))
	return node, Replayed{Until: rows.Made, Sources: sources, Lacking: lacking}, err
}

// sourcesOf returns the backup peers that the members have named, and the silent ones that only the restored folder names.
// A member forgets whom another keeps when it is restored itself, or when that other one gets new keys.
func (f *Fetch) sourcesOf(node *datadir.Folder) (all []Source, _ error) {
	silent, err := Answers{holdings: f.holdings}.SilentPeers(node)
	if err != nil {
		return nil, err
	}
	for _, code := range silent {
		f.sources[code] = &Source{Balai: code, Silent: true}
	}
	for _, code := range slices.Sorted(maps.Keys(f.sources)) {
		all = append(all, *f.sources[code])
	}
	return all, nil
}

// hasAll reports whether a restored file, which may be nil and stands at was, has all that g has.
func hasAll(file *datadir.Folder, was chain, g generation) bool {
	if file == nil || file.DB.Damage() != nil {
		return false
	}
	return !behindOf(file).IsOpen() && was.storeHolds(file, g.last().position())
}

// noteOrigin tells a store that it was made from g.
func noteOrigin(ctx context.Context, f *datadir.Folder, g generation, givenUp []position, signers []ed25519.PublicKey) (err error) {
	now := g.chain()
	now.Signers = signers
	if len(givenUp) > 0 { // these go last, because oldestRank reads the first entry
		now.Past = slices.Concat(now.Past, []position{now.position}, givenUp)
		err = f.SaveSetting(ctx, hashesRow, batchHashes{}) // they would contradict what was given up
	} else {
		err = rememberHashes(ctx, f, now.position, g.batches)
	}
	if err != nil {
		return err
	}
	return f.SaveSetting(ctx, chainRow, now)
}
