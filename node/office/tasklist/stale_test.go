package tasklist_test

import (
	"context"
	"errors"
	"slices"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/domain/todo"
	"serasi/node/office/tasklist"
)

// The calendar may change while the index reads all cases by the old one.
func TestStaleDuringAReadIsNotLost(t *testing.T) {
	var index *tasklist.Index
	reads, store := 0, &domaintest.Store{}
	store.KeepHistory()
	index = tasklist.New(tasklist.Config{
		Guard: domain.Guard{Store: store},
		Clock: func() time.Time { return now },
		Zone:  time.UTC,
		Dues:  func(domain.Tx, care.Calendar) func(domain.Case) ([]care.Due, error) { return nil },
		Shares: func(func(domain.Tx, func(string) bool) error) error {
			if reads++; reads == 1 {
				index.Stale()
			}
			return nil
		},
	})
	for range 3 {
		if err := index.Refresh(t.Context()); err != nil {
			t.Fatal(err)
		}
	}
	if reads != 2 {
		t.Errorf("all cases were read %d times, want 2", reads)
	}
}

func TestWhoeverLeavesMakesNobodyReadAllAgain(t *testing.T) {
	reads, leave, store := 0, func() {}, &domaintest.Store{}
	store.KeepHistory()
	index := tasklist.New(tasklist.Config{
		Guard: domain.Guard{Store: store},
		Clock: func() time.Time { return now },
		Zone:  time.UTC,
		Dues: func(domain.Tx, care.Calendar) func(domain.Case) ([]care.Due, error) {
			leave()
			return nil
		},
		Shares: func(func(domain.Tx, func(string) bool) error) error {
			reads++
			return nil
		},
	})
	for _, when := range []string{"never", "during the read", "before it", "never"} {
		ctx, cancel := context.WithCancel(t.Context())
		if leave = cancel; when == "never" {
			leave = func() {}
		} else if when == "before it" {
			cancel()
		}
		err := store.Update(t.Context(), func(tx domain.Tx) error { // nor does whoever signs a monthly report
			return errors.Join(tx.Delete(table.Cases, "c1", "c1"), tx.Put(table.Reports, domain.NodeOwner, "2026-01", struct{}{}))
		})
		if err != nil {
			t.Fatal(err)
		}
		if err := index.Refresh(ctx); (err != nil) != (when == "before it") {
			t.Errorf("the caller leaves %s: %v", when, err)
		}
		cancel()
	}
	if reads != 1 {
		t.Errorf("all cases were read %d times, want 1", reads)
	}
}

// No list names the tables that the planted sources read.
func TestATaskFollowsWhateverItsSourceReads(t *testing.T) {
	wordsIn := func(tx domain.Tx, name table.Name, owner string) (words string, err error) {
		_, err = tx.Get(name, owner, "planted", &words)
		return words, err
	}
	b, derived := newBalai(t), 0
	planted := func(name table.Name, options todo.Options) todo.Source {
		return todo.Source{Table: name, Options: options, Read: func(r *todo.Reader) ([]todo.Task, error) {
			derived++
			ofNode, err1 := wordsIn(r.Tx, table.Webhooks, domain.NodeOwner)
			ofCase, err2 := wordsIn(r.Tx, table.Documents, "c1")
			exists, err3 := stored.Has(r.Tx, name, r.Owner, r.ID)
			if !exists || ofNode == "" {
				return nil, errors.Join(err1, err2, err3)
			}
			task := todo.TaskItem{Kind: "planted", Words: ofNode + ofCase}
			return []todo.Task{{TaskItem: task, For: todo.Assignees{Roles: []domain.Role{domain.Worker}}}}, errors.Join(err1, err2, err3)
		}}
	}
	b.Use(todo.Provider{Sources: []todo.Source{planted(table.Circulars, 0), planted(table.Relations, todo.UnderCases)}})
	want := func(when string, words ...string) {
		t.Helper()
		var got []string
		for _, task := range b.asks(domain.Worker) {
			if task.Kind == "planted" {
				got = append(got, task.Words)
			}
		}
		if !slices.Equal(got, words) {
			t.Errorf("%s: %q, want %q", when, got, words)
		}
	}
	b.open("c1")
	b.open("c2")
	b.put(table.Circulars, domain.NodeOwner, "row", struct{}{})
	b.put(table.Relations, "c2", "row", struct{}{})
	want("at first")
	b.put(table.Webhooks, domain.NodeOwner, "planted", "a")
	want("after a row of the node was written", "a", "a")
	b.put(table.Documents, "c1", "planted", "b")
	want("after a row of another case was written", "ab", "ab")

	before := derived
	b.put(table.Webhooks, domain.NodeOwner, "unread", "c")
	want("after a row was written that nobody has read", "ab", "ab")
	if derived != before {
		t.Errorf("that row made %d sources run", derived-before)
	}
	b.store.Drop(func(k domaintest.Key) bool { return k.Owner == "c2" })
	want("after a case was erased", "ab")
}
