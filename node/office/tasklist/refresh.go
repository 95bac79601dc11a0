package tasklist

import (
	"context"
	"maps"
	"reflect"
	"slices"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/todo"
	"serasi/node/platform/access"
)

// inputs are what all entries share. They are read once and compared, because most writes to their rows concern no task:
// a sign-in writes the account, and a new case writes the counter that the first calendar depends on.
type inputs struct {
	staff    todo.Staff
	calendar care.Calendar
	signed   []string // the months whose report is signed, in order
}

// The follower's keys for the inputs.
var (
	staffKey    = rowcache.Key{ID: "staff"}
	calendarKey = rowcache.Key{ID: "calendar"}
	signedKey   = rowcache.Key{ID: "signed months"}

	inputKeys = []rowcache.Key{staffKey, calendarKey, signedKey}
)

// read replaces the input that key stands for.
func (in *inputs) read(tx domain.Tx, key rowcache.Key) (err error) {
	switch key {
	case staffKey:
		in.staff, err = readStaff(tx)
	case calendarKey:
		in.calendar, err = caseload.CalendarOf(tx)
	case signedKey:
		in.signed, err = signedMonths(tx)
	}
	return err
}

func readStaff(tx domain.Tx) (todo.Staff, error) {
	users, err := access.StaffOf(tx)
	staff := todo.Staff{}
	for _, u := range users {
		staff[u.ID] = todo.Account{
			Name: u.Name, Roles: u.Roles, Unit: u.Unit, Disabled: u.Disabled, SignsIn: u.SignsIn, Left: u.Left, FormerNames: u.FormerNames,
		}
	}
	return staff, err
}

// keyOfRow returns the follower's key for the entry of a row. Each row of the node has its own. All rows of a case
// share one, so the follower needs no memory for them.
func keyOfRow(at row) rowcache.Key {
	if at.owner != domain.NodeOwner {
		return rowcache.Key{Owner: at.owner}
	}
	return rowcache.Key{Table: at.table, ID: at.id}
}

// Stale says that everything must be read again, for a reason that is not in the rows.
func (x *Index) Stale() { x.follower.Reset() }

// Refresh brings the index up to what is stored now. It reads for all who ask, so a read goes on when
// its caller leaves: otherwise each page that is closed would make the next one read all cases. Only the
// first read ends with ctx, so that a node can be stopped while it starts.
func (x *Index) Refresh(ctx context.Context) error {
	x.reading.Lock()
	defer x.reading.Unlock()
	if err := ctx.Err(); err != nil {
		return err
	}
	if x.staff != nil {
		ctx = context.WithoutCancel(ctx)
	}
	var concernsAll bool
	err := x.cfg.Store.View(func(tx domain.Tx) (err error) {
		concernsAll, err = x.catchUp(tx)
		return err
	})
	if err == nil && concernsAll {
		err = x.readAll(ctx)
	}
	if err != nil {
		x.Stale()
	}
	return err
}

// catchUp derives the stale entries again, unless a change concerns all. The caller holds x.reading.
func (x *Index) catchUp(view domain.Tx) (concernsAll bool, _ error) {
	stale, all := x.follower.Stale(view, x.cfg.Clock())
	stale = slices.DeleteFunc(stale, func(key rowcache.Key) bool { // most settings have no source
		return key.Table != "" && !x.hasSource(row{key.Table, key.Owner, key.ID})
	})
	if all || len(stale) == 0 {
		return all, nil
	}
	tx, in, keys := rowcache.Track(view), x.inputs, map[rowcache.Key]bool{}
	for _, key := range stale {
		if !slices.Contains(inputKeys, key) {
			keys[keyOfRow(row{key.Table, key.Owner, key.ID})] = true
		} else if err := x.follower.Derive(tx, key, func() error { return in.read(tx, key) }); err != nil {
			return false, err
		}
	}
	if slices.Contains(stale, calendarKey) && !reflect.DeepEqual(in.calendar, x.calendar) {
		return true, nil
	}
	if slices.Contains(stale, staffKey) {
		x.addReassigned(keys, in.staff)
	}
	isComplete := x.readSome(tx, in, keys)
	return !isComplete, nil
}

// addReassigned adds the keys of the entries that may wait for somebody else, now that the accounts are staff.
func (x *Index) addReassigned(keys map[rowcache.Key]bool, staff todo.Staff) {
	same := func(a, b todo.Account) bool {
		return a.Disabled == b.Disabled && a.SignsIn == b.SignsIn && a.Unit == b.Unit && slices.Equal(a.Roles, b.Roles)
	}
	if maps.EqualFunc(x.staff, staff, same) {
		return
	}
	for k := range x.things.all {
		c := k.shared.Value()
		hasLeadChanged := c.lead != "" && !same(x.staff[c.lead], staff[c.lead])
		if !c.isCase || c.followsStaff || hasLeadChanged {
			keys[keyOfRow(k.more().at)] = true
		}
	}
}

// readSome replaces the inputs, and the entries of some keys. It changes nothing and returns false if a row does not
// open, because only a read of everything counts such rows.
func (x *Index) readSome(tx *rowcache.Tracker, in inputs, keys map[rowcache.Key]bool) (isComplete bool) {
	r, fresh := x.reader(tx, in), map[row]*kept{}
	isComplete = true
	found := func(at row, t *entry, err error) {
		if err != nil {
			isComplete = false
			return
		}
		fresh[at] = x.likes.keep(at, t)
	}
	for key := range keys {
		for _, at := range x.owned[key.Owner] {
			fresh[at] = nil // unless the row is still there
		}
		r.follow(tx, key, found)
	}
	if !isComplete {
		return false
	}
	x.mu.Lock()
	defer x.mu.Unlock()
	for at, k := range fresh {
		x.put(at, k)
	}
	x.inputs = in
	return true
}
