package store

import (
	"encoding/json"
	"fmt"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
)

// group is what the updates of one commit wrote so far. Later updates of the
// group read it as if it were stored.
type group struct {
	mem     *memory            // a clone of that of the store
	items   []*item            // what was written, in order
	keys    map[string]dataKey // by owner, those used
	nextKey uint64             // number of the data key made next
	size    int                // bytes written
	low     bool               // the disk is nearly full: only Config.Reserve is written
}

const (
	groupSize  = 16 << 20  // bytes; a commit takes no further update beyond
	updateSize = 256 << 20 // bytes; more in one update is refused
)

// update is the domain.Tx of one caller's function. It writes to the memory
// of the group and can take all of it back.
type update struct {
	view
	group *group
	undo  []undo
	made  []string // owners whose key this update made
	size  int
	hooks []func()
	lack  error // a row was refused for lack of room
}

// undo is one step back: what was written, and what was there before.
type undo struct{ now, before *item }

// rollBack takes back all that this update wrote.
func (u *update) rollBack() {
	for _, step := range slices.Backward(u.undo) {
		if step.before != nil {
			u.mem.ReplaceOrInsert(slotOf(step.before))
		} else {
			u.mem.Delete(slotOf(step.now))
		}
	}
	for _, owner := range u.made {
		delete(u.group.keys, owner)
	}
}

// keep hands what this update wrote to the commit.
func (u *update) keep() {
	for _, step := range u.undo {
		u.group.items = append(u.group.items, step.now)
		if step.before != nil && step.before.seq == 0 {
			step.before.replaced = true
		}
	}
	u.group.size += u.size
}

func (u *update) After(f func()) { u.hooks = append(u.hooks, f) }

func (u *update) set(it *item) {
	before, _ := u.mem.ReplaceOrInsert(slotOf(it))
	u.undo = append(u.undo, undo{it, before.item})
	u.size += len(it.key) + len(it.value) + len(it.text)
}

// ownerKey returns the data key of an owner and makes it if there is none.
func (u *update) ownerKey(owner string) (dataKey, error) {
	if k, ok := u.group.keys[owner]; ok {
		return k, nil
	}
	k, err := u.storedKey(owner)
	if err != nil {
		return dataKey{}, err
	}
	if k.no != 0 {
		u.group.keys[owner] = k
		return k, nil
	}
	k, wrapped, err := newKey(u.db.cfg.Vault, u.group.nextKey)
	if err != nil {
		return dataKey{}, err
	}
	u.group.nextKey++ // also if this update fails: a number is never used twice
	u.db.ring.put(k.no, k.box)
	u.group.keys[owner] = k
	u.made = append(u.made, owner)
	u.set(&item{key: inBucket(inKeys, keyNo(k.no)), value: wrapped})
	u.set(&item{key: inBucket(inRows, ownerKey(owner)), value: keyNo(k.no)})
	return k, nil
}

// storedKey returns the data key of an owner; its number is 0 if there is none.
func (v *view) storedKey(owner string) (dataKey, error) {
	entry := v.stored(inRows, ownerKey(owner))
	if entry == nil && v.isLostOwner(owner) {
		return dataKey{}, ErrDamaged
	}
	if entry == nil {
		return dataKey{}, v.file.outcome(nil)
	}
	no, err := readKeyNo(entry)
	if err != nil {
		return dataKey{}, err
	}
	box, err := v.box(no, true)
	return dataKey{no, box}, err
}

func (u *update) Put(t table.Name, owner, id string, value any) error {
	if err := u.check(t, owner, id); err != nil {
		return err
	}
	if err := t.AdmitsRow(owner, id); err != nil {
		return err
	}
	if err := u.db.refusal(t); err != nil {
		return err
	}
	if u.group.low && !u.db.cfg.Reserve(t) {
		u.lack = errFull()
		return u.lack
	}
	it := &item{key: itemKey(t, owner, id), ver: u.db.cfg.schema(t)}
	var err error
	if hot, ok := value.(hotRow); ok {
		it.decoded = hot
	} else if it.text, err = json.Marshal(value); err != nil {
		return fmt.Errorf("store: write a row of table %s: %T does not become JSON", t, value)
	}
	if len(it.text) > maxRow || u.size > updateSize {
		return domain.Invalid.Because("this is too large to be stored at once")
	}
	if it.box, err = u.ownerKey(owner); err != nil {
		return err
	}
	if owner != domain.NodeOwner && !u.db.hasOwned(t) && u.find(inBucket(inMeta, ownedKey(t))) == nil {
		u.set(&item{key: inBucket(inMeta, ownedKey(t)), value: []byte{1}})
	}
	u.set(it)
	return nil
}

func (u *update) Delete(t table.Name, owner, id string) error {
	if err := u.check(t, owner, id); err != nil {
		return err
	}
	if err := u.db.refusal(t); err != nil {
		return err
	}
	u.set(&item{key: itemKey(t, owner, id)})
	return nil
}

// tellWatcher lets whoever watches know of the rows of a commit that is durable.
func (db *DB) tellWatcher(items []*item) {
	f := db.watcher.Load()
	for _, it := range items {
		if f != nil && it.key[0] == inRows {
			if t, owner, id := partsOfKey(it.key[1:]); t != "" {
				db.runHook(func() { (*f)(t, owner, id) })
			}
		}
	}
}

// Watch makes the store call f for each row that is written or removed from now on, once
// that is durable and before whoever did it goes on. f must be quick and not ask the
// store. Each call adds a watcher; two calls must not run at once.
func (db *DB) Watch(f func(t table.Name, owner, id string)) {
	all := f
	if earlier := db.watcher.Load(); earlier != nil {
		all = func(t table.Name, owner, id string) {
			(*earlier)(t, owner, id)
			f(t, owner, id)
		}
	}
	db.watcher.Store(&all)
}

// frozenView returns a view of what u sees now, for a walk during which more may be
// written: rows written by then may or may not be met.
func (u *update) frozenView() *view {
	v := u.view
	v.mem = u.mem.Clone()
	v.scratch = nil // the walk and what happens in it open rows side by side
	return &v
}

func (u *update) Each(t table.Name, owner, from string, f func(string, func(any) error) (bool, error)) error {
	return u.frozenView().Each(t, owner, from, f)
}

func (u *update) All(t table.Name, f func(string, string, func(any) error) (bool, error)) error {
	return u.frozenView().All(t, f)
}
