package store

import (
	"encoding/json"
	"fmt"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
)

// A group holds the writes of all updates that share one commit, and so one sync of the disk. A later update of the group
// reads the writes of the earlier ones as if they were already stored.
type group struct {
	mem       *memory            // mem is a copy of the store's rows in memory, with the group's writes added.
	items     []*item            // items are the group's writes, in the order in which they were made.
	keys      map[string]dataKey // keys caches the data keys that the group has used, by owner.
	nextKey   uint64             // nextKey is the number that the next new data key will get.
	size      int                // size is how many bytes the group has written.
	diskIsLow bool               // diskIsLow says that the disk is nearly full, so only the tables of Config.Reserve may be written.
}

const (
	groupSize  = 16 << 20  // A commit takes no further update once it has written this many bytes.
	updateSize = 256 << 20 // An update that has written this many bytes may write no more.
)

// An update is the domain.Tx of one call of DB.Update. It writes to the memory of its group, and remembers how to undo each
// write, so that a failed update leaves the other updates of the group untouched.
type update struct {
	view
	group       *group
	undo        []undo
	newOwners   []string // newOwners are the owners for which this update has created a data key.
	size        int
	afterCommit []func()
	diskFullErr error // diskFullErr is set when a write of this update was refused for lack of disk space.
}

// An undo records one write of an update: the new item, and the item that it replaced in memory, if there was one.
type undo struct{ now, before *item }

// rollBack removes the writes of a failed update from its group's memory, the last one first.
func (u *update) rollBack() {
	for _, step := range slices.Backward(u.undo) {
		if step.before != nil {
			u.mem.ReplaceOrInsert(slotOf(step.before))
		} else {
			u.mem.Delete(slotOf(step.now))
		}
	}
	for _, owner := range u.newOwners {
		delete(u.group.keys, owner)
	}
}

// addToGroup adds the writes of a successful update to those that the group's commit will store.
func (u *update) addToGroup() {
	for _, step := range u.undo {
		u.group.items = append(u.group.items, step.now)
		// An item without a sequence number is not committed yet. If the same group overwrites it, it need not be stored at all.
		if step.before != nil && step.before.seq == 0 {
			step.before.replaced = true
		}
	}
	u.group.size += u.size
}

func (u *update) After(f func()) { u.afterCommit = append(u.afterCommit, f) }

func (u *update) set(it *item) {
	before, _ := u.mem.ReplaceOrInsert(slotOf(it))
	u.undo = append(u.undo, undo{it, before.item})
	u.size += len(it.key) + len(it.value) + len(it.text)
}

// ownerKey returns the key that encrypts the rows of an owner. If the owner has none yet, it creates one.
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
	return u.createOwnerKey(owner)
}

// createOwnerKey creates the data key of a new owner, and stores it in encrypted form as part of this update.
func (u *update) createOwnerKey(owner string) (dataKey, error) {
	k, wrapped, err := newKey(u.db.cfg.Vault, u.group.nextKey)
	if err != nil {
		return dataKey{}, err
	}
	// The key's number stays used even if this update is rolled back, so that two different keys never share a number.
	u.group.nextKey++
	u.db.ring.put(k.no, k.box)
	u.group.keys[owner] = k
	u.newOwners = append(u.newOwners, owner)
	u.set(&item{key: inBucket(inKeys, keyNo(k.no)), value: wrapped})
	u.set(&item{key: inBucket(inRows, ownerKey(owner)), value: keyNo(k.no)})
	return k, nil
}

// storedKey returns the stored data key of an owner. If the owner has none, the number of the result is 0.
func (v *view) storedKey(owner string) (dataKey, error) {
	entry := v.stored(inRows, ownerKey(owner))
	if entry == nil {
		// An owner whose key was lost to damage must not look like a new owner, or it would get a second key.
		if v.isLostOwner(owner) {
			return dataKey{}, ErrDamaged
		}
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
	if err := u.checkPut(t, owner, id); err != nil {
		return err
	}
	it := &item{key: itemKey(t, owner, id), ver: u.db.cfg.schema(t)}
	if err := it.setRow(t, value); err != nil {
		return err
	}
	if len(it.text) > maxRow || u.size > updateSize {
		return domain.Invalid.Because("this is too large to be stored at once")
	}
	key, err := u.ownerKey(owner)
	if err != nil {
		return err
	}
	it.box = key
	if owner != domain.NodeOwner {
		u.markTableOwned(t)
	}
	u.set(it)
	return nil
}

// checkPut returns an error if the row may not be written, because of its address or the state of the store or the disk.
func (u *update) checkPut(t table.Name, owner, id string) error {
	if err := u.check(t, owner, id); err != nil {
		return err
	}
	if err := t.AdmitsRow(owner, id); err != nil {
		return err
	}
	if err := u.db.refusal(t); err != nil {
		return err
	}
	if u.group.diskIsLow && !u.db.cfg.Reserve(t) {
		u.diskFullErr = errFull()
		return u.diskFullErr
	}
	return nil
}

// setRow gives the item its value as JSON. A hotRow is rewritten by many updates, so it is encoded only once, at the commit.
func (it *item) setRow(t table.Name, value any) error {
	if hot, ok := value.(hotRow); ok {
		it.decoded = hot
		return nil
	}
	text, err := json.Marshal(value)
	if err != nil {
		// The encoder's error may quote the value, which can be personal data, so only the type is reported.
		return fmt.Errorf("store: write a row of table %s: %T does not become JSON", t, value)
	}
	it.text = text
	return nil
}

// markTableOwned records, once for each table, that the table has rows of an owner other than the node.
func (u *update) markTableOwned(t table.Name) {
	if u.db.hasOwned(t) {
		return
	}
	key := inBucket(inMeta, ownedKey(t))
	if u.find(key) == nil {
		u.set(&item{key: key, value: []byte{1}})
	}
}

func (u *update) Delete(t table.Name, owner, id string) error {
	if err := u.check(t, owner, id); err != nil {
		return err
	}
	if err := u.db.refusal(t); err != nil {
		return err
	}
	// A deletion is an item without a value, which hides the stored row from later reads.
	u.set(&item{key: itemKey(t, owner, id)})
	return nil
}

// notifyWatchers calls the functions registered with Watch for each row of a commit that has reached the disk.
func (db *DB) notifyWatchers(items []*item) {
	watcher := db.watcher.Load()
	if watcher == nil {
		return
	}
	for _, it := range items {
		if it.key[0] != inRows {
			continue
		}
		if t, owner, id := partsOfKey(it.key[1:]); t != "" {
			db.runHook(func() { (*watcher)(t, owner, id) })
		}
	}
}

// Watch registers f to be called for each row that is written or deleted from now on. f is called after the change is on
// disk and before its Update returns. It runs on the store's writer goroutine, so it must be quick and must not call the
// store. Each call of Watch adds a watcher, and two calls must not run at the same time.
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

// frozenView returns a view of the update's rows for Each and All, whose callback may write while they iterate. The
// iteration may or may not see the rows that the callback writes.
func (u *update) frozenView() *view {
	v := u.view
	v.mem = u.mem.Clone()
	// The iteration and its callback both decrypt rows, so they must not share one scratch buffer.
	v.scratch = nil
	return &v
}

func (u *update) Each(t table.Name, owner, from string, f func(string, func(any) error) (bool, error)) error {
	return u.frozenView().Each(t, owner, from, f)
}

func (u *update) All(t table.Name, f func(string, string, func(any) error) (bool, error)) error {
	return u.frozenView().All(t, f)
}
