package store

import (
	"maps"
	"slices"
)

// restoreOwners gives its entry back to each owner that the file has lost, but of which the journal had later rows. Those
// rows name the key. Without the entry, no backup could hold them. It runs on the writer, or before the writer starts.
func (s salvager) restoreOwners() error {
	db := s.db
	if db.Damage() == nil {
		return nil
	}
	if err := db.checkpointAll(); err != nil {
		return err
	}
	keys, err := s.ownersWithoutEntry()
	if err != nil || len(keys) == 0 {
		return err
	}
	d := *db.Damage()
	d.Gaps = slices.Clone(d.Gaps)
	var entries []*item
	for _, owner := range slices.Sorted(maps.Keys(keys)) {
		d.addWholeGap(owner)
		entries = append(entries, &item{key: inBucket(inRows, ownerKey(owner)), value: keyNo(keys[owner])})
	}
	// The gaps come first. A view that saw an entry without its gap would take the lost rows for absent ones.
	if err := db.replaceDamage(&d, nil); err != nil {
		return err
	}
	counted := d
	counted.Lost = max(0, d.Lost-len(keys))
	counted.countCases()
	return db.replaceDamage(&counted, entries)
}

// ownersWithoutEntry returns the number of the data key of each such owner.
func (s salvager) ownersWithoutEntry() (map[string]uint64, error) {
	r, err := s.db.begin()
	if err != nil {
		return nil, err
	}
	defer r.end()
	keys := map[string]uint64{}
	cur := r.cursor(r.Bucket(rowsBucket))
	for key, value := cur.Seek(nil); key != nil; {
		t, owner, _, err := splitKey(key)
		if err != nil {
			return nil, err
		}
		if t != "" { // an entry lies before all rows of its owner
			h, _, err := cutHead(value)
			if err != nil {
				return nil, err
			}
			keys[owner] = h.key
		}
		key, value = cur.Seek(ownerEnd(owner))
	}
	return keys, r.outcome(nil)
}
