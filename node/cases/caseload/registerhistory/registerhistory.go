// Package registerhistory says how the houses, partners and staff of a balai stood at an earlier time.
// Their rows have no dates of their own, and a past month's report must not follow a later change.
package registerhistory

import (
	"fmt"
	"reflect"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// Counted is the part of a row that reports count. It names nobody.
type Counted struct {
	Beds []Bed `json:"beds,omitempty"` // of a house

	Kind       string     `json:"kind,omitempty"` // of a partner
	Grade      string     `json:"grade,omitempty"`
	GradeUntil domain.Day `json:"gradeUntil,omitempty"`
	Ended      bool       `json:"ended,omitempty"`

	Certificates []Certificate `json:"certificates,omitempty"` // of a staff member
}

// A Bed is one place in a house.
type Bed struct {
	ID     string `json:"id"`
	Closed bool   `json:"closed,omitempty"`
}

// A Certificate is one paper of a staff member.
type Certificate struct {
	Kind  string     `json:"kind"`
	Until domain.Day `json:"until,omitempty"`
}

type version struct {
	Table    table.Name `json:"table"`
	ID       string     `json:"id"`
	Replaced time.Time  `json:"replaced"`
	Was      *Counted   `json:"was,omitempty"` // nil: there was no such row
}

var registerHistoryTable = stored.Table[version]{Name: table.RegisterHistory}

// hourOf begins the id of a version. Months begin on the hour, so the first version of each hour is enough.
func hourOf(t time.Time) string { return t.UTC().Format("2006-01-02T15") }

func read(tx domain.Tx, t table.Name, id string) (*Counted, error) {
	var row Counted
	if found, err := stored.As[Counted](t).Get(tx, domain.NodeOwner, id, &row); err != nil || !found {
		return nil, err
	}
	return &row, nil
}

// Put writes a row of Houses, Partners or Staff, and keeps what reports have counted of it until now.
func Put[T any](tx domain.Tx, t stored.Table[T], id string, row T, now time.Time) error {
	return keepCounted(tx, t.Name, id, now, func() error { return t.Put(tx, domain.NodeOwner, id, row) })
}

func keepCounted(tx domain.Tx, t table.Name, id string, now time.Time, write func() error) error {
	was, err := read(tx, t, id)
	if err != nil {
		return err
	}
	if err := write(); err != nil {
		return fmt.Errorf("write to %s: %w", t, err)
	}
	is, err := read(tx, t, id)
	if err != nil || reflect.DeepEqual(was, is) {
		return err
	}
	key := hourOf(now) + "/" + string(t) + "/" + id
	if isKept, err := registerHistoryTable.Get(tx, domain.NodeOwner, key, new(version)); err != nil || isKept {
		return err
	}
	return registerHistoryTable.Put(tx, domain.NodeOwner, key, version{t, id, now.UTC(), was})
}

// Earlier has, by table and id, the rows that have changed since some time. One that did not exist then is nil.
type Earlier map[table.Name]map[string]*Counted

// At returns the rows as they were just before then. A change after now was dated by a wrong clock, and is left out.
func At(tx domain.Tx, then, now time.Time) (Earlier, error) {
	all := Earlier{}
	err := registerHistoryTable.Scan(tx, domain.NodeOwner, hourOf(then), func(_ string, decode func(*version) error) (bool, error) {
		var v version
		if err := decode(&v); err != nil {
			return false, err
		}
		if all[v.Table] == nil {
			all[v.Table] = map[string]*Counted{}
		}
		if _, hasOlder := all[v.Table][v.ID]; !hasOlder && !v.Replaced.After(now) {
			all[v.Table][v.ID] = v.Was
		}
		return true, nil
	})
	return all, err
}
