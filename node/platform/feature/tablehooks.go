package feature

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// TableHooks do for one table what its declaration asks for.
type TableHooks struct {
	Table table.Name

	// Search tells whom each row is about. A table that is searched needs it.
	Search func(tx domain.Tx, see func(Row)) error
	// Label names a row for the two who erase. Whoever knows people by name needs it.
	Label domain.Label
	// Erase takes a person out of rows that must stay. It may be called again. nil: a row goes whole.
	Erase func(ctx context.Context, erased Who, rows []Row) error

	// OwedTo returns the balai that still wait for something of a case, which its erasure would destroy. It may be nil.
	OwedTo func(tx domain.Tx, c domain.Case) ([]domain.BalaiCode, error)

	// Unfinished calls see for each row that waits for staff, with the cases that must not move meanwhile. A table
	// whose fate names work needs it.
	Unfinished func(tx domain.Tx, see func(cases ...domain.CaseID)) error

	// Sweep destroys what has been kept long enough, once a day. A table with a term needs it.
	Sweep func(ctx context.Context) error
	// Files names the files that rows still need. A table with files needs it.
	Files func(tx domain.Tx, keep func(name string)) error
	// Opens says of the thing that a code opens how staff know it, and when the code was made. The
	// error is NotFound if the code opens nothing any more. A table of codes needs it.
	Opens func(tx domain.Tx, id string) (what string, made time.Time, err error)
}

// A Row is one row of a searched table.
type Row struct {
	Who
	Owner, ID string
	Key       string     // owner of a key that seals only this matter, and is destroyed with it
	Number    string     // by which staff know it
	Day       domain.Day // when it was written
	Waits     bool       // somebody waits for an answer, so it stays
}

// Each makes a Search from a function that looks at one row.
func Each[T any](t stored.Table[T], about func(tx domain.Tx, row T, r *Row) error) func(domain.Tx, func(Row)) error {
	return func(tx domain.Tx, see func(Row)) error {
		var damage error // in one row, which must not hide the rows after it
		err := t.All(tx, func(owner, id string, row T) error {
			r := Row{Owner: owner, ID: id}
			err := about(tx, row, &r)
			see(r)
			if errors.Is(err, rowcache.ErrDamaged) {
				damage = err
			}
			return IgnoreDamage(err)
		})
		return cmp.Or(err, damage)
	}
}

// PointingTo keeps a table whose rows only point to cases, and go with each of them.
func PointingTo[T any](t stored.Table[T], cases func(T) []domain.CaseID) TableHooks {
	return TableHooks{Table: t.Name, Search: Each(t, func(_ domain.Tx, row T, r *Row) error {
		r.Cases = cases(row)
		return nil
	})}
}

// A TableHookList has the table hooks of several features.
type TableHookList []TableHooks

// TableHooksOf returns the table hooks of features, in their order.
func TableHooksOf(features ...Feature) (all TableHookList) {
	for _, f := range features {
		all = append(all, f.Hooks().Tables...)
	}
	return all
}

// Check returns where declarations and table hooks disagree.
func (l TableHookList) Check(tables []table.Table) (err error) {
	for _, t := range tables {
		agree := func(what string, asked bool, does func(TableHooks) bool) {
			if done := slices.ContainsFunc(l, func(k TableHooks) bool { return k.Table == t.Name && does(k) }); asked && !done {
				err = errors.Join(err, fmt.Errorf("table %q needs a keeper with %s", t.Name, what))
			} else if done && !asked {
				err = errors.Join(err, fmt.Errorf("table %q has a keeper with %s, and is not declared so", t.Name, what))
			}
		}
		agree("Search", t.Searched, func(k TableHooks) bool { return k.Search != nil })
		agree("Sweep", t.Days > 0, func(k TableHooks) bool { return k.Sweep != nil })
		agree("Files", t.Files, func(k TableHooks) bool { return k.Files != nil })
		agree("Unfinished", t.Fate.Work != "", func(k TableHooks) bool { return k.Unfinished != nil })
		agree("Opens", t.Codes != "", func(k TableHooks) bool { return k.Opens != nil })
	}
	return err
}

// Sweep runs every sweep. One that fails stops no other.
func (l TableHookList) Sweep(ctx context.Context) (err error) {
	for _, k := range l {
		if k.Sweep == nil {
			continue
		}
		if failed := k.Sweep(ctx); failed != nil {
			err = errors.Join(err, fmt.Errorf("%s: %w", k.Table, failed))
		}
	}
	return err
}

// Files returns the names of all files that a row needs.
func (l TableHookList) Files(tx domain.Tx) (named map[string]bool, err error) {
	named = map[string]bool{}
	for _, k := range l {
		if k.Files != nil {
			if err := k.Files(tx, func(name string) { named[name] = true }); err != nil {
				return nil, err
			}
		}
	}
	return named, nil
}
