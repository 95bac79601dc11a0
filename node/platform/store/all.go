package store

import (
	"bytes"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
)

// All visits the rows of the file first, and then those that only memory has. It passes over the gaps of
// cases, so that one damaged case stops no list. Whoever shows the result says so while there is Damage.
func (v *view) All(t table.Name, f func(string, string, func(any) error) (bool, error)) error {
	if err := v.check(t, "", "-"); err != nil {
		return err
	}
	at, outer := new(shelf), v.visiting
	v.visiting = at
	defer func() { v.visiting = outer }()
	visit := func(c cell, owner, id string) (bool, error) {
		if at.owner != owner {
			at.owner, at.read = owner, false
		}
		return f(owner, id, func(into any) error { return v.decode(t, c, into) })
	}
	more, err := v.walk(t, visit)
	if err != nil || !more {
		return v.file.outcome(err)
	}
	for _, it := range v.onlyInMemory(t) {
		if err != nil || !more {
			break
		}
		var owner, id string
		if _, owner, id, err = splitKey([]byte(it.key[1:])); err == nil {
			more, err = visit(cellOf(it), owner, id)
		}
	}
	if own := tablePrefix(t, domain.NodeOwner); err == nil && more && v.mayLack(domain.NodeOwner, own, prefixEnd(own)) {
		return lacking(t)
	}
	return v.file.outcome(err)
}

// onlyInMemory lists the rows of t that the file does not have at all.
func (v *view) onlyInMemory(t table.Name) (fresh []*item) {
	treeOf(v.mem).Ascend(slotOf(&item{key: string(rune(inRows))}), func(it slot) bool {
		if rt, _, _ := partsOfKey(it.key[1:]); rt == t && !it.deletes() && v.seeker.rows.Get([]byte(it.key[1:])) == nil {
			fresh = append(fresh, it.item)
		}
		return true
	})
	return fresh
}

// walk calls f for the rows of t that the file has, as they stand now. Rows of
// an owner lie together, so it steps through an owner with few other rows and
// jumps over one with many.
func (v *view) walk(t table.Name, f func(c cell, owner, id string) (bool, error)) (more bool, err error) {
	const patience = 16 // steps that cost about as much as a jump
	cur := v.file.cursor(v.rows)
	key, value := cur.Seek(tablePrefix(t, domain.NodeOwner))
	ofCases := v.db.hasOwned(t)
	for missed := 0; key != nil; {
		rt, owner, id, err := cutKey(key)
		if err != nil {
			return false, err
		}
		if string(owner) != domain.NodeOwner && !ofCases {
			return true, nil
		}
		if string(rt) != string(t) {
			if missed++; missed < patience {
				key, value = cur.Next()
				continue
			}
			missed = 0
			if shelf := tablePrefix(t, string(owner)); bytes.Compare(key, shelf) < 0 {
				key, value = cur.Seek(shelf)
			} else {
				key, value = cur.Seek(ownerEnd(string(owner)))
			}
			continue
		}
		missed = 0
		c := cell{key: key, value: value, listed: true}
		it := v.findRow(key)
		if it != nil {
			c = cellOf(it)
		}
		key, value = cur.Next()
		if it != nil && it.deletes() {
			continue
		}
		if more, err := f(c, string(owner), string(id)); err != nil || !more {
			return false, err
		}
	}
	return true, nil
}

// ownerEnd is beyond all keys of an owner: no table has a name that long.
func ownerEnd(owner string) []byte {
	b := ownerKey(owner)
	b[len(b)-1] = 0xff
	return b
}
