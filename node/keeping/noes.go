package keeping

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/folder"
	"serasi/node/loop"
)

// The list of noes only grows, at the node and at its keepers, and knows nothing of chains. So a node of any
// older state can ask for the lines that it lacks, and repeat them.

// Rows of Settings.
const (
	noRow    = "no "                           // and its place in the list
	heardRow = folder.NotKeptRow + "no heard " // and its name: a keeper had it, and it is not repeated yet
	staleRow = folder.NotKeptRow + "no stale " // and the name of a subject: see noList.stale
	saltRow  = "salt of noes"                  // a new one makes all lines at the keepers unreadable
)

const (
	noesApart  = 2 * time.Second // bounds how often a batch goes out of turn
	noesAtOnce = 256             // in one transaction
)

// A said is the Nth thing that a row has said.
type said struct {
	access.No
	N uint64 `json:"n"`
}

// subject is the row, whatever it says.
func (s said) subject() access.No { return access.No{Table: s.Table, Owner: s.Owner, ID: s.ID} }

// replaces prefers the no, where two histories have counted equally far.
func (s said) replaces(before said) bool { return s.N > before.N || s.N == before.N && s.Says != "" }

// writes collects the rows that may have said no. It goes by tables, so that no use case can forget it.
type writes struct {
	bell chan struct{}

	mu   sync.Mutex // guards rows
	rows map[access.No]bool
}

// wrote runs on the store's writer.
func (w *writes) wrote(t table.Name, owner, id string) {
	if !slices.Contains(access.TablesOfNoes, t) {
		return
	}
	w.add(access.No{Table: t, Owner: owner, ID: id})
	loop.Ring(w.bell)
}

func (w *writes) add(rows ...access.No) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.rows == nil {
		w.rows = map[access.No]bool{}
	}
	for _, row := range rows {
		w.rows[row] = true
	}
}

func (w *writes) take() []access.No {
	w.mu.Lock()
	rows := w.rows
	w.rows = nil
	w.mu.Unlock()
	return slices.Collect(maps.Keys(rows))
}

// A noList is the node's own list.
type noList struct {
	folder *folder.Folder
	box    noBox

	// By subject; only who notes and repeats uses them.
	last map[access.No]said
	// stale is what a row said here when a later line was heard. That is an older state and no news: as a
	// line it would bring a lifted no back at the next restore.
	stale map[access.No]string

	mu    sync.Mutex // guards what follows
	names []name     // of its lines, in their order
	has   map[name]bool
}

func openNoList(f *folder.Folder) (l *noList, err error) {
	l = &noList{folder: f, last: map[access.No]said{}, stale: map[access.No]string{}, has: map[name]bool{}}
	if l.box, err = openNoBox(f); err != nil {
		return nil, err
	}
	return l, errors.Join(
		l.each(noRow, noRow, func(s said) bool { l.remember(s); return true }),
		l.each(staleRow, staleRow, func(s said) bool { l.stale[s.subject()] = s.Says; return true }),
	)
}

func (l *noList) each(prefix, from string, f func(said) (more bool)) error {
	return l.folder.DB.View(func(tx casework.Tx) error {
		return tx.Each(table.Settings, casework.NodeOwner, from, func(id string, decode func(any) error) (bool, error) {
			var s said
			if !strings.HasPrefix(id, prefix) {
				return false, nil
			}
			err := decode(&s)
			return err == nil && f(s), err
		})
	})
}

func rowOfNo(place int) string { return fmt.Sprintf("%s%08x", noRow, place) }

func (l *noList) nameOf(s said) name { return nameOf(l.box.seal(s)) }

func (l *noList) remember(s said) {
	if s.replaces(l.last[s.subject()]) {
		l.last[s.subject()] = s
	}
	n := l.nameOf(s)
	l.mu.Lock()
	defer l.mu.Unlock()
	l.names, l.has[n] = append(l.names, n), true
}

func (l *noList) holds(n name) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.has[n]
}

func (l *noList) count() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.names)
}

// beginning returns how many lines from the first on have this sum together.
func (l *noList) beginning(sum name) (count int, found bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for ; sum != (name{}) && count < len(l.names); count++ {
		sum = sum.xor(l.names[count])
	}
	return count, sum == name{}
}

// add puts lines at the end, and takes them out of those that were only heard.
func (l *noList) add(ctx context.Context, all []said) error {
	for some := range slices.Chunk(all, noesAtOnce) {
		var fresh []said
		err := l.folder.DB.Update(context.WithoutCancel(ctx), func(tx casework.Tx) (err error) {
			fresh = nil
			for _, s := range some {
				n := l.nameOf(s)
				if !l.holds(n) {
					err = errors.Join(err, tx.Put(table.Settings, casework.NodeOwner, rowOfNo(l.count()+len(fresh)), s))
					fresh = append(fresh, s)
				}
				if heard, _ := tx.Get(table.Settings, casework.NodeOwner, heardRow+n.String(), new(said)); heard {
					err = errors.Join(err, tx.Delete(table.Settings, casework.NodeOwner, heardRow+n.String()))
				}
			}
			return err
		})
		if err != nil {
			return err
		}
		for _, s := range fresh {
			l.remember(s)
		}
	}
	return nil
}

// note adds a line for each of the rows that says something else than before. One that cannot be read is
// damage, which has a check of its own.
func (l *noList) note(ctx context.Context, rows []access.No) error {
	for some := range slices.Chunk(rows, noesAtOnce) {
		var news []said
		var renewed []access.No
		err := l.folder.DB.View(func(tx casework.Tx) error {
			for _, row := range some {
				now, known, _ := row.Now(tx)
				was, stale := l.stale[row]
				if !known || stale && now.Says == was {
					continue
				}
				if stale {
					renewed = append(renewed, row)
				}
				if now.Says != l.last[row].Says {
					news = append(news, said{now, l.last[row].N + 1})
				}
			}
			return ctx.Err()
		})
		if err == nil {
			err = errors.Join(l.setStale(ctx, renewed, false), l.add(ctx, news))
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// setStale notes what the rows say now as an older state, or forgets that they were in one.
func (l *noList) setStale(ctx context.Context, rows []access.No, stale bool) error {
	for some := range slices.Chunk(rows, noesAtOnce) {
		says := map[access.No]string{}
		err := l.folder.DB.Update(ctx, func(tx casework.Tx) (err error) {
			for _, row := range some {
				id := staleRow + l.nameOf(said{No: row}).String()
				if now, known, _ := row.Now(tx); stale && known {
					says[row], err = now.Says, errors.Join(err, tx.Put(table.Settings, casework.NodeOwner, id, said{No: now}))
				} else if _, was := l.stale[row]; was {
					err = errors.Join(err, tx.Delete(table.Settings, casework.NodeOwner, id))
				}
			}
			return err
		})
		if err != nil {
			return err
		}
		for _, row := range some {
			delete(l.stale, row)
		}
		maps.Copy(l.stale, says)
	}
	return nil
}

// subjects are all rows that say no or might: a crash may have come between a write and its line.
func (l *noList) subjects() ([]access.No, error) {
	all := slices.Collect(maps.Keys(l.last))
	err := l.folder.DB.View(func(tx casework.Tx) (err error) {
		for _, t := range access.TablesOfNoes {
			err = errors.Join(err, tx.All(t, func(owner, id string, _ func(any) error) (bool, error) {
				row := access.No{Table: t, Owner: owner, ID: id}
				_, stale := l.stale[row]
				if now, _, _ := row.Now(tx); stale || now.Says != "" { // most cases say no to nothing
					all = append(all, row)
				}
				return true, nil
			}))
		}
		return err
	})
	return all, err
}

// hear stores the lines of a keeper that this list lacks, for repeatHeard.
func (l *noList) hear(ctx context.Context, lines map[name]said) error {
	news := slices.DeleteFunc(slices.Collect(maps.Keys(lines)), l.holds)
	// The latest first, or a no might be repeated before the line is here that lifts it.
	slices.SortFunc(news, func(a, b name) int { return cmp.Compare(lines[b].N, lines[a].N) })
	for some := range slices.Chunk(news, noesAtOnce) {
		err := l.folder.DB.Update(ctx, func(tx casework.Tx) (err error) {
			for _, n := range some {
				err = errors.Join(err, tx.Put(table.Settings, casework.NodeOwner, heardRow+n.String(), lines[n]))
			}
			return err
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// repeatHeard repeats the last that was heard of each row, unless this node knows a later one. What fails
// stays heard. It returns the rows, which may say otherwise here: a no that was lifted is not lifted again.
func (l *noList) repeatHeard(ctx context.Context, repeat func(context.Context, access.No) error) (rows []access.No, err error) {
	heard := map[access.No][]said{}
	err = l.each(heardRow, heardRow, func(s said) bool {
		heard[s.subject()] = append(heard[s.subject()], s)
		return true
	})
	var done []said
	var overtaken []access.No
	for row, all := range heard {
		newest := slices.MaxFunc(all, func(a, b said) int { return cmp.Or(cmp.Compare(a.N, b.N), cmp.Compare(a.Says, b.Says)) })
		later := newest.replaces(l.last[row]) && !l.holds(l.nameOf(newest))
		if later && newest.Says != "" {
			if failed := repeat(ctx, newest.No); failed != nil {
				err = cmp.Or(err, failed)
				continue
			}
		}
		if done, rows = append(done, all...), append(rows, row); later {
			overtaken = append(overtaken, row)
		}
	}
	if failed := l.setStale(ctx, overtaken, true); failed != nil {
		return nil, errors.Join(err, failed)
	}
	return rows, errors.Join(err, l.add(ctx, done))
}

// RepeatNoes does what a restore has heard of erasures, withdrawals and ended access since its file. Call it
// before Run, and before anybody is answered. What fails is tried again while the node runs.
func (s *Service) RepeatNoes(ctx context.Context) {
	if s.every < 0 || s.folder.Config.NoCases {
		return
	}
	l, err := openNoList(s.folder)
	if err != nil {
		s.folder.Log.Error("the list of erasures and withdrawals cannot be read", "err", err)
		return
	}
	s.noes.Store(l)
	s.repeatHeard(ctx, l)
}

func (s *Service) repeatHeard(ctx context.Context, l *noList) {
	rows, err := l.repeatHeard(ctx, s.repeatNo)
	s.writes.add(rows...)
	if s.unrepeated.Swap(err != nil) != (err != nil) && err != nil && ctx.Err() == nil {
		s.folder.Log.Error("an erasure, a withdrawal or an end of access from before the restore is not repeated yet", "err", err)
	}
}

// watchNoes keeps the list up with the rows and with what the keepers have, and has each new line sent at once.
func (s *Service) watchNoes(ctx context.Context, l *noList) {
	rows, err := l.subjects()
	if err != nil {
		s.folder.Log.Error("not all erasures and withdrawals could be read for the keepers", "err", err)
	}
	s.writes.add(rows...)
	tick := time.NewTicker(min(s.every, 10*time.Second))
	defer tick.Stop()
	for {
		before := l.count()
		s.repeatHeard(ctx, l)
		if rows = s.writes.take(); l.note(ctx, rows) != nil { // the store's own figures report it
			s.writes.add(rows...)
		}
		if l.count() > before && s.offer.Load() != nil {
			loop.Ring(s.bell)
		}
		if rest(ctx, min(noesApart, s.every)) != nil {
			return
		}
		select {
		case <-ctx.Done():
			return
		case <-s.writes.bell:
		case <-tick.C:
		}
	}
}
