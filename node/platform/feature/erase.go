package feature

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"slices"

	"serasi/node/domain"
)

// A Trace is a row beside the cases that the two who erase must judge: it has only the name of
// their person, or somebody still waits for its answer.
type Trace struct {
	ID     string       `json:"id"`
	What   domain.Label `json:"what"`
	Number string       `json:"number,omitempty" doc:"By which staff know it"`
	Day    domain.Day   `json:"day,omitempty"`
	Waits  bool         `json:"waits,omitempty" doc:"Somebody waits for an answer, so it stays"`
	Spared bool         `json:"spared,omitempty" doc:"It is about somebody else, and stays"`
}

// A find is a row that is or may be about the erased.
type find struct {
	Row
	keeper   int
	sure     bool
	approved bool // those who erase have judged it, so it is found even if nothing in it matches any more
}

// eachRow goes on after a table that fails.
func (l TableHookList) eachRow(tx domain.Tx, see func(find)) (err error) {
	for i, k := range l {
		if k.Search == nil {
			continue
		}
		if failed := k.Search(tx, func(r Row) { see(find{Row: r, keeper: i}) }); failed != nil {
			err = errors.Join(err, fmt.Errorf("search %s: %w", k.Table, failed))
		}
	}
	return err
}

// search finds the rows about the person of some cases.
func (l TableHookList) search(tx domain.Tx, cases []domain.CaseID, links ...string) (Who, []find, error) {
	who, unread := personOf(tx, cases)
	who.Links = append(who.Links, links...)
	who, found, err := l.match(tx, who, func(*find) {})
	return who, found, errors.Join(unread, err)
}

// match goes on until it learns nothing new, so that the order of the features does not matter: a
// letter may name only a handoff, which names the case. adjust sees each row before it is judged.
func (l TableHookList) match(tx domain.Tx, who Who, adjust func(*find)) (_ Who, found []find, err error) {
	var linked []find // not about the person, as far as is known yet
	judge := func(f find) {
		switch likeness := who.Is(f.Who); {
		case likeness != Other || f.approved:
			f.sure = likeness == Same
			if found = append(found, f); f.sure && f.Key != "" {
				who.Links = append(who.Links, f.Key)
			}
		case len(f.Links) > 0:
			linked = append(linked, f)
		}
	}
	err = l.eachRow(tx, func(f find) {
		if !slices.Contains(who.Cases, domain.CaseID(f.Owner)) { // else it goes with its key
			adjust(&f)
			judge(f)
		}
	})
	for known := 0; known < len(who.Links); {
		again := linked
		known, linked = len(who.Links), nil
		for _, f := range again {
			judge(f)
		}
	}
	return who, found, err
}

func (l TableHookList) idOf(f find) string {
	sum := sha256.Sum256(fmt.Appendf(nil, "%s\x00%s\x00%s", l[f.keeper].Table, f.Owner, f.ID))
	return hex.EncodeToString(sum[:16])
}

// Traces returns what the two who erase some cases must judge.
func (l TableHookList) Traces(tx domain.Tx, cases []domain.CaseID, spared []string) (list []Trace, err error) {
	_, found, err := l.search(tx, cases)
	for _, f := range found {
		if !f.sure || f.Waits {
			list = append(list, l.traceOf(f, spared))
		}
	}
	return list, err
}

func (l TableHookList) traceOf(f find, spared []string) Trace {
	id := l.idOf(f)
	return Trace{id, l[f.keeper].Label, f.Number, f.Day, f.Waits, slices.Contains(spared, id)}
}

// OwedTo returns the balai that still wait for something of c.
func (l TableHookList) OwedTo(tx domain.Tx, c domain.Case) (all []domain.BalaiCode, _ error) {
	for _, k := range l {
		if k.OwedTo == nil {
			continue
		}
		some, err := k.OwedTo(tx, c)
		if err != nil {
			return nil, err
		}
		all = append(all, some...)
	}
	return all, nil
}

// Erase takes the person of some cases out of all rows beside them, but for the traces that stay. It
// returns the owners of further keys, which the caller must destroy with those of the cases. It may
// be called again. links are the ids of things of the person that lie in no case here.
func (l TableHookList) Erase(
	ctx context.Context, store domain.Store, cases []domain.CaseID, stays func(trace string) bool, links ...string,
) (keys []string, err error) {
	var who Who
	var found []find
	err = store.View(func(tx domain.Tx) (err error) {
		who, found, err = l.search(tx, cases, links...)
		return err
	})
	if err != nil {
		return nil, err
	}
	found = slices.DeleteFunc(found, func(f find) bool { return f.Waits || !f.sure && stays != nil && stays(l.idOf(f)) })
	return l.eraseFound(ctx, store, who, found)
}

func (l TableHookList) eraseFound(ctx context.Context, store domain.Store, who Who, found []find) (keys []string, err error) {
	due := make([][]Row, len(l))
	for _, f := range found {
		if f.Key != "" {
			keys = append(keys, f.Key)
		}
		due[f.keeper] = append(due[f.keeper], f.Row)
	}
	for i, k := range l {
		if k.Erase != nil {
			// A table that fails does not keep the person in the others.
			eraseErr := k.Erase(ctx, who, due[i])
			err = errors.Join(err, eraseErr)
			continue
		}
		deleteErr := Change(ctx, store, due[i], func(tx domain.Tx, r Row) error {
			if r.Key != "" { // it stays until then, to be found again after a crash
				return nil
			}
			return tx.Delete(k.Table, r.Owner, r.ID)
		})
		err = errors.Join(err, deleteErr)
	}
	return keys, err
}

// Change calls f for each of some rows, in one transaction.
func Change(ctx context.Context, store domain.Store, rows []Row, f func(domain.Tx, Row) error) error {
	if len(rows) == 0 {
		return nil
	}
	return store.Update(ctx, func(tx domain.Tx) (err error) {
		for _, r := range rows {
			if err := f(tx, r); err != nil {
				return err
			}
		}
		return nil
	})
}
