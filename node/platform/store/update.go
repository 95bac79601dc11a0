package store

import (
	"encoding/json"
	"fmt"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
)

// A group holds the writes of all transactions that are committed together, with one fsync. A later transaction of
// the group reads the writes of the earlier ones as if they were already stored.
type group struct {
	mem       memory             // mem is a copy of the rows that the store keeps in memory, with this commit's writes added.
	items     []*item            // items are the writes of this commit, in the order in which they were made.
	keys      map[string]dataKey // keys caches the encryption keys used in this commit, by the case or other owner of the rows.
	nextKey   uint64             // nextKey is the number that the next new encryption key will get.
	size      int                // size is how many bytes the transactions of this commit have written.
	diskIsLow bool               // diskIsLow says that the disk is nearly full, so only essential tables (Config.Reserve) may be written.
}

const (
	groupSize  = 16 << 20  // No further transaction joins a shared commit once that commit holds this many bytes.
	updateSize = 256 << 20 // A transaction that has written this many bytes may write no more.
)

// An update is the write transaction of one call of DB.Update. It writes to rows in memory that it shares with the other
// transactions of the same commit. It remembers how to undo each write, so that its failure leaves those others untouched.
type update struct {
	view
	group       *group
	undo        []undo
	newOwners   []string // newOwners are the cases or other owners of rows for which this transaction has created an encryption key.
	size        int
	afterCommit []func()
	diskFullErr error // diskFullErr is set when a write of this transaction was refused for lack of disk space.
}

// An undo records one write of a transaction for a rollback: the new row, and the row that it replaced in memory, if there was one.
type undo struct{ now, before *item }

// rollBack undoes the in-memory writes of a failed transaction, the last one first, so that the other transactions
// of the same commit neither see nor store them.
func (u *update) rollBack() {
	for _, step := range slices.Backward(u.undo) {
		if step.before != nil {
			treeOf(u.mem).Set(slotOf(step.before))
		} else {
			treeOf(u.mem).Delete(slotOf(step.now))
		}
	}
	for _, owner := range u.newOwners {
		delete(u.group.keys, owner)
	}
}

// addToGroup adds the writes of a successful transaction to those that the next commit will store.
func (u *update) addToGroup() {
	for _, step := range u.undo {
		u.group.items = append(u.group.items, step.now)
		// A write without a sequence number is not on disk yet. If the same commit overwrites it, it need not be stored at all.
		if step.before != nil && step.before.seq == 0 {
			step.before.replaced = true
		}
	}
	u.group.size += u.size
}

func (u *update) After(f func()) { u.afterCommit = append(u.afterCommit, f) }

func (u *update) set(it *item) {
	before, _ := treeOf(u.mem).Set(slotOf(it))
	u.undo = append(u.undo, undo{it, before.item})
	u.size += len(it.key) + len(it.value) + len(it.text)
}

// ownerKey returns the key that encrypts all rows of one owner, which is usually a case. If there is none yet, it creates one.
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

// createOwnerKey creates the encryption key for the rows of a new case or other owner. The key is stored, itself
// encrypted, as part of this transaction.
func (u *update) createOwnerKey(owner string) (dataKey, error) {
	k, wrapped, err := newKey(u.db.cfg.Vault, u.group.nextKey)
	if err != nil {
		return dataKey{}, err
	}
	// The key's number stays used even if this transaction is rolled back, so that two different keys never share a number.
	u.group.nextKey++
	u.db.ring.put(k.no, k.box)
	u.group.keys[owner] = k
	u.newOwners = append(u.newOwners, owner)
	u.set(&item{key: inBucket(inKeys, keyNo(k.no)), value: wrapped})
	u.set(&item{key: inBucket(inRows, ownerKey(owner)), value: keyNo(k.no)})
	return k, nil
}

// storedKey reads the key that encrypts the rows of a case or other owner. If there is none, the number of the result is 0.
func (v *view) storedKey(owner string) (dataKey, error) {
	entry := v.stored(inRows, ownerKey(owner))
	if entry == nil {
		// A case, or the node itself, whose encryption key was lost to disk damage must not look new, or it would get a second key.
		if v.mayLack(owner, ownerKey(owner), keyAfter(ownerKey(owner))) {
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
	it := &item{key: itemKey(t, owner, id), ver: rowVersion}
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

// checkPut returns an error if a row may not be written: its table, owner or id is not allowed, the store refuses
// writes, or the disk is nearly full.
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

// setRow encodes the value of a written row as JSON. A row that many transactions rewrite, such as a counter (a
// hotRow), is encoded only once, at the commit.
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

// markTableOwned records, once for each table, that the table has rows of a case or another owner, and not only node-wide rows.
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
	// A deletion is recorded as a write without a value, which hides the stored row from later reads.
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

// frozenView returns a snapshot of the transaction's rows to iterate over, so that the callback of Each or All may
// write meanwhile. The iteration may or may not see the rows that the callback writes.
func (u *update) frozenView() *view {
	v := u.view
	v.mem = u.mem.clone()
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
