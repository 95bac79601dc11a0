package revocation

import (
	"encoding/json"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// pendingRow begins a row of Settings. A case follows, or the table and id of one of the node's own rows.
// So an access check needs one look-up, and the mark can be written while the case's rows cannot.
var pendingRow = stored.Setting[PendingList]{ID: "not kept: pending revocations "}

// Pending is a revocation that was heard and is not carried out yet.
type Pending struct {
	Effect
	Kind   table.Revocation `json:"kind"`
	Failed bool             `json:"failed,omitempty"` // it was tried
}

// A PendingList is what is pending for one case, or for one of the node's own rows.
type PendingList []Pending

// Has reports whether one of a kind is pending.
func (l PendingList) Has(kind table.Revocation) bool {
	return slices.ContainsFunc(l, func(p Pending) bool { return p.Kind == kind })
}

// Hides reports whether the case must be treated as confidential.
func (l PendingList) Hides() bool { return l.Has(table.Secrecy) || l.Has(table.Erasure) }

// Says returns what is pending for one row, or "".
func (l PendingList) Says(t table.Name, id string) string {
	p, _ := domain.First(l, func(p Pending) bool { return p.Table == t && p.ID == id })
	return p.Says
}

// PendingFor returns what is pending for a case.
func PendingFor(tx domain.Tx, id domain.CaseID) (PendingList, error) {
	return pendingIn(tx, string(id))
}

// PendingCases returns the cases for which something is pending.
func PendingCases(tx domain.Tx) (ids []domain.CaseID, err error) {
	err = pendingRow.Each(tx, func(row string, _ PendingList) error {
		if scope := row[len(pendingRow.ID):]; domain.IsID(scope) {
			ids = append(ids, domain.CaseID(scope))
		}
		return nil
	})
	return ids, err
}

// IsEnding reports whether the end of one of the node's own rows is pending, such as an account or a token.
// It is true if that cannot be read.
func IsEnding(tx domain.Tx, t table.Name, id string) bool {
	list, err := pendingIn(tx, nodeScope(t, id))
	return err != nil || list.Says(t, id) == Ended
}

// PendingOf returns what is pending for a subject among the node's own rows, or "".
func PendingOf(tx domain.Tx, subject Effect) (says string, _ error) {
	list, err := pendingIn(tx, nodeScope(subject.Table, subject.ID))
	return list.Says(subject.Table, subject.ID), err
}

func pendingIn(tx domain.Tx, scope string) (PendingList, error) {
	return pendingRow.Of(scope).Value(tx)
}

func nodeScope(t table.Name, id string) string { return string(t) + "/" + id }

// Erased is what the effect of an erasure says, as JSON.
type Erased struct {
	Cases  []domain.CaseID `json:"cases"`
	Traces []string        `json:"traces,omitempty"`
	// Incomplete says that the database was damaged, so nobody has judged the traces that it had lost.
	Incomplete bool `json:"incomplete,omitempty"`
}

func (e Effect) scopes() []string {
	if id, isOfCase := e.Case(); isOfCase {
		return []string{string(id)}
	}
	var erased Erased
	if e.Table == table.Erasures && json.Unmarshal([]byte(e.Says), &erased) == nil {
		return domain.StringsOf(erased.Cases...)
	}
	return []string{nodeScope(e.Table, e.ID)}
}

// Mark makes the access check obey p until Clear. A subject that is pending already keeps its kind.
func Mark(tx domain.Tx, p Pending) error {
	return changePending(tx, p.Effect, func(list PendingList, i int) PendingList {
		if i < 0 {
			return append(list, p)
		}
		list[i].Says = p.Says
		list[i].Failed = list[i].Failed || p.Failed
		return list
	})
}

// Clear ends what is pending for the subject of e, if anything is.
func Clear(tx domain.Tx, e Effect) error {
	return changePending(tx, e, func(list PendingList, i int) PendingList {
		if i < 0 {
			return list
		}
		return slices.Delete(list, i, i+1)
	})
}

// changePending gives change each list that e concerns, with the place of its subject there or -1.
func changePending(tx domain.Tx, e Effect, change func(PendingList, int) PendingList) error {
	for _, scope := range e.scopes() {
		before, err := pendingIn(tx, scope)
		if err != nil {
			return err
		}
		place := slices.IndexFunc(before, func(p Pending) bool { return p.Subject() == e.Subject() })
		after := change(slices.Clone(before), place)
		switch {
		case slices.Equal(before, after):
		case len(after) == 0:
			err = pendingRow.Of(scope).Delete(tx)
		default:
			err = pendingRow.Of(scope).Put(tx, after)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// CountFailed returns how many revocations could not be carried out.
func CountFailed(tx domain.Tx) (int, error) {
	lists, err := pendingRow.Family(tx)
	failed := map[Effect]bool{}
	for _, p := range slices.Concat(lists...) {
		if p.Failed {
			failed[p.Subject()] = true
		}
	}
	return len(failed), err
}

// CaseOfPendingRow returns the case whose pending revocations a row of table.Settings holds.
func CaseOfPendingRow(row string) (_ domain.CaseID, ok bool) {
	scope, isPending := strings.CutPrefix(row, pendingRow.ID)
	return domain.CaseID(scope), isPending && domain.IsID(scope)
}
