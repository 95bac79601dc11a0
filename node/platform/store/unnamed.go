package store

import (
	"maps"
	"slices"
)

// The store remembers the blobs that it has written, so that a batch costs what has changed, and not a listing of all documents.

// RelistDocuments makes the next batch list the whole folder. Call it after taking a name out of the set that CutBatch is given.
func (db *DB) RelistDocuments() {
	db.blobs.mu.Lock()
	defer db.blobs.mu.Unlock()
	db.blobs.unnamed = nil
}

func (b *blobs) noteWritten(name string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.unnamed != nil {
		b.unnamed[name] = true
	}
}

// unnamedBlobs returns in order the blobs that named lacks. It forgets a blob only when it finds it in named, because
// the batch that this call serves may fail.
func (db *DB) unnamedBlobs(named map[string]bool) ([]string, error) {
	b := &db.blobs
	b.mu.Lock()
	unnamed, mustList := b.unnamed, b.unnamed == nil
	if mustList { // first, so that a blob that is written during the listing is noted
		unnamed = map[string]bool{}
		b.unnamed = unnamed
	}
	b.mu.Unlock()
	var listed []string
	if mustList {
		var err error
		if listed, err = db.blobNames(); err != nil {
			db.RelistDocuments()
			return nil, err
		}
	}
	b.mu.Lock()
	defer b.mu.Unlock()
	for _, name := range listed {
		if !named[name] {
			unnamed[name] = true
		}
	}
	maps.DeleteFunc(unnamed, func(name string, _ bool) bool { return named[name] })
	return slices.Sorted(maps.Keys(unnamed)), nil
}

// removedAmong returns in order the named blobs that were removed on purpose.
func (b *blobs) removedAmong(named map[string]bool) (names []string) {
	b.mu.Lock()
	defer b.mu.Unlock()
	for name := range b.removed {
		if named[name] {
			names = append(names, name)
		}
	}
	slices.Sort(names)
	return names
}
