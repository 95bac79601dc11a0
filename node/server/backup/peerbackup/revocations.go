package peerbackup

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

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/platform/access"
	"serasi/node/platform/loop"
	"serasi/node/server/datadir"
)

// The list of revocations only grows, at the node and at its backup peers, and knows nothing of chains. So a node of any
// older state can ask for the lines that it lacks, and repeat them.

// Rows of Settings.
var (
	// The id ends with its place in the list.
	revocationRow = stored.Setting[revocation.Record]{ID: "no "}
	// The id ends with the name of a subject: see revocationList.stale.
	staleRow = stored.Setting[revocation.Record]{ID: datadir.NotKeptRow + "no stale "}
)

var (
	// The id ends with its name: a backup peer had it, and it is not repeated yet.
	heardRow = stored.Setting[revocation.Record]{ID: datadir.NotKeptRow + "no heard "}
	// A new one makes all lines at the backup peers unreadable.
	saltRow = stored.Setting[string]{ID: "salt of noes"}
)

const (
	revocationsApart  = 2 * time.Second // bounds how often a batch goes out of turn
	revocationsAtOnce = 256             // in one transaction
)

// replaces prefers the revocation to its lifting, where two histories have counted equally far.
func replaces(r, before revocation.Record) bool {
	return r.N > before.N || r.N == before.N && r.Says != ""
}

// writes collects the rows that may have said no. It goes by tables, so that no use case can forget it.
type writes struct {
	rules revocation.Rules
	bell  chan struct{}

	mu   sync.Mutex // guards rows
	rows map[revocation.Effect]bool
}

// wrote runs on the store's writer.
func (w *writes) wrote(t table.Name, owner, id string) {
	if subjects := w.rules.SubjectsOf(t, owner, id); len(subjects) > 0 {
		w.add(subjects...)
		loop.Wake(w.bell)
	}
}

func (w *writes) add(rows ...revocation.Effect) {
	w.mu.Lock()
	defer w.mu.Unlock()
	if w.rows == nil {
		w.rows = map[revocation.Effect]bool{}
	}
	for _, row := range rows {
		w.rows[row] = true
	}
}

func (w *writes) take() []revocation.Effect {
	w.mu.Lock()
	rows := w.rows
	w.rows = nil
	w.mu.Unlock()
	return slices.Collect(maps.Keys(rows))
}

// A revocationList is the node's own list.
type revocationList struct {
	folder  *datadir.Folder
	box     revocationBox
	rules   revocation.Rules // nil during a restore, which only hears
	signer  revocation.Signer
	origins *origins
	atStart int // how many lines it had when it was opened

	// stale is what a row said here when a later line was heard. That is an older state and no news: as a
	// line it would bring a lifted no back at the next restore. Only who notes and repeats uses it.
	stale map[revocation.Effect]string

	mu    sync.Mutex // guards what follows
	names []name     // of its lines, in their order
	has   map[name]bool
	last  map[revocation.Effect]revocation.Record // by subject
}

func openRevocationList(f *datadir.Folder, rules revocation.Rules) (l *revocationList, err error) {
	l = &revocationList{
		folder: f, rules: rules, signer: f.ID.RevocationSigner(), origins: newOrigins(),
		last: map[revocation.Effect]revocation.Record{}, stale: map[revocation.Effect]string{}, has: map[name]bool{},
	}
	if l.box, err = openRevocationBox(f); err != nil {
		return nil, err
	}
	if err := l.each(revocationRow.ID, revocationRow.ID, func(s revocation.Record) bool { l.remember(s); return true }); err != nil {
		return l, err
	}
	return l, l.each(staleRow.ID, staleRow.ID, func(s revocation.Record) bool { l.stale[s.Subject()] = s.Says; return true })
}

func (l *revocationList) each(prefix, from string, f func(revocation.Record) (more bool)) error {
	return l.folder.DB.View(func(tx domain.Tx) error {
		return revocationsTable.Scan(tx, domain.NodeOwner, from, func(id string, decode func(*revocation.Record) error) (bool, error) {
			var s revocation.Record
			if !strings.HasPrefix(id, prefix) {
				return false, nil
			}
			err := decode(&s)
			return err == nil && f(s), err
		})
	})
}

var revocationsTable = stored.Table[revocation.Record]{Name: table.Settings}

func rowOfRevocation(place int) stored.Setting[revocation.Record] {
	return revocationRow.Of(fmt.Sprintf("%08x", place))
}

func (l *revocationList) nameOf(s revocation.Record) name { return nameOf(l.box.seal(s)) }

func (l *revocationList) remember(s revocation.Record) {
	l.origins.observe(s)
	n := l.nameOf(s)
	l.mu.Lock()
	defer l.mu.Unlock()
	if replaces(s, l.last[s.Subject()]) {
		l.last[s.Subject()] = s
	}
	l.names, l.has[n] = append(l.names, n), true
}

func (l *revocationList) lastOf(subject revocation.Effect) revocation.Record {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.last[subject]
}

func (l *revocationList) holds(n name) bool {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.has[n]
}

func (l *revocationList) count() int {
	l.mu.Lock()
	defer l.mu.Unlock()
	return len(l.names)
}

// beginning returns how many lines from the first on have this sum together.
func (l *revocationList) beginning(sum name) (count int, found bool) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for ; sum != (name{}) && count < len(l.names); count++ {
		sum = sum.xor(l.names[count])
	}
	return count, sum == name{}
}

// add puts lines at the end, and takes them out of those that were only heard.
func (l *revocationList) add(ctx context.Context, all []revocation.Record) error {
	for some := range slices.Chunk(all, revocationsAtOnce) {
		var fresh []revocation.Record
		err := l.folder.DB.Update(context.WithoutCancel(ctx), func(tx domain.Tx) (err error) {
			fresh = nil
			for _, s := range some {
				n := l.nameOf(s)
				if !l.holds(n) {
					if err := rowOfRevocation(l.count()+len(fresh)).Put(tx, s); err != nil {
						return err
					}
					fresh = append(fresh, s)
				}
				if err := clearPending(tx, n, s.Effect); err != nil {
					return err
				}
			}
			return nil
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

// clearPending forgets that a line was heard and that its effect is pending, because the list holds it now.
func clearPending(tx domain.Tx, n name, e revocation.Effect) error {
	if heard, _ := heardRow.Of(n.String()).Get(tx, new(revocation.Record)); heard {
		if err := heardRow.Of(n.String()).Delete(tx); err != nil {
			return err
		}
	}
	return revocation.Clear(tx, e)
}

// note adds a line for each of the rows that says something else than before. One that cannot be read is
// damage, which has a check of its own.
func (l *revocationList) note(ctx context.Context, rows []revocation.Effect) error {
	for some := range slices.Chunk(rows, revocationsAtOnce) {
		var news []revocation.Record
		var renewed []revocation.Effect
		err := l.folder.DB.View(func(tx domain.Tx) error {
			for _, row := range some {
				now, known, _ := l.rules.Read(tx, row)
				was, stale := l.stale[row]
				if !known || stale && now.Says == was {
					continue
				}
				if stale {
					renewed = append(renewed, row)
				}
				if next, isNews := l.lineFor(now); isNews {
					news = append(news, next)
				}
			}
			return ctx.Err()
		})
		if err == nil {
			// The new lines are listed even if the marks of older states could not be removed.
			staleErr := l.setStale(ctx, renewed, false)
			addErr := l.add(ctx, news)
			err = errors.Join(staleErr, addErr)
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// lineFor signs what a subject says now, unless the list says so already. A replaced machine that has
// rejoined signs anew what it wrote meanwhile, which a restore would otherwise ignore.
func (l *revocationList) lineFor(now revocation.Effect) (_ revocation.Record, isNews bool) {
	last := l.lastOf(now.Subject())
	counts := last.Signature.Incarnation == l.signer.Incarnation || !l.origins.isAfterReplacement(last.Signature)
	if now.Says == last.Says && counts {
		return last, false
	}
	return l.signer.Sign(revocation.Record{Effect: now, N: last.N + 1, Kind: now.Table.Revokes()}, l.folder.Clock()), true
}

// setStale notes what the rows say now as an older state, or forgets that they were in one.
func (l *revocationList) setStale(ctx context.Context, rows []revocation.Effect, stale bool) error {
	for some := range slices.Chunk(rows, revocationsAtOnce) {
		says := map[revocation.Effect]string{}
		err := l.folder.DB.Update(ctx, func(tx domain.Tx) (err error) {
			for _, row := range some {
				note := staleRow.Of(l.nameOf(revocation.Record{Effect: row}).String())
				if now, known, _ := l.rules.Read(tx, row); stale && known {
					says[row] = now.Says
					err = note.Put(tx, revocation.Record{Effect: now})
				} else if _, was := l.stale[row]; was {
					err = note.Delete(tx)
				}
				if err != nil {
					return err
				}
			}
			return nil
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
func (l *revocationList) subjects() ([]revocation.Effect, error) {
	all := slices.AppendSeq(slices.Collect(maps.Keys(l.last)), maps.Keys(l.stale))
	err := l.folder.DB.View(func(tx domain.Tx) error {
		inForce, err := l.rules.InForce(tx)
		for _, e := range inForce {
			all = append(all, e.Subject())
		}
		return err
	})
	return all, err
}

// byAge puts the latest that a subject has said last.
func byAge(a, b revocation.Record) int {
	return cmp.Or(cmp.Compare(a.N, b.N), cmp.Compare(a.Says, b.Says))
}

// hear stores those of a backup peer's lines that count, for repeatHeard. The access check obeys them from here on.
func (l *revocationList) hear(ctx context.Context, lines map[name]revocation.Record, from source) error {
	lines, err := l.admit(lines, from)
	if err != nil {
		return err
	}
	// The latest first, or a revocation might be repeated before the line is here that lifts it.
	news := slices.SortedFunc(maps.Keys(lines), func(a, b name) int { return byAge(lines[b], lines[a]) })
	newest := map[revocation.Effect]name{}
	for _, n := range slices.Backward(news) {
		newest[lines[n].Subject()] = n
	}
	for some := range slices.Chunk(news, revocationsAtOnce) {
		err := l.folder.DB.Update(ctx, func(tx domain.Tx) (err error) {
			for _, n := range some {
				r := lines[n]
				if err := heardRow.Of(n.String()).Put(tx, r); err != nil {
					return err
				}
				if newest[r.Subject()] == n && r.Says != "" && l.isLater(r) {
					if err := access.MarkHeard(tx, r.Effect, false); err != nil {
						return err
					}
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}

// isLater reports whether r is beyond all that this list has of its subject.
func (l *revocationList) isLater(r revocation.Record) bool {
	return replaces(r, l.lastOf(r.Subject())) && !l.holds(l.nameOf(r))
}

// repeatHeard repeats the last that was heard of each row, unless this node knows a later one. What fails
// stays heard and pending. It returns the rows, which may say otherwise here: a revocation that was lifted is not lifted again.
func (l *revocationList) repeatHeard(ctx context.Context) (rows []revocation.Effect, err error) {
	heard := map[revocation.Effect][]revocation.Record{}
	err = l.each(heardRow.ID, heardRow.ID, func(s revocation.Record) bool {
		heard[s.Subject()] = append(heard[s.Subject()], s)
		return true
	})
	var done []revocation.Record
	var overtaken []revocation.Effect
	for _, row := range slices.SortedFunc(maps.Keys(heard), revocation.ArrivalsFirst) {
		all := heard[row]
		newest := slices.MaxFunc(all, byAge)
		later := l.isLater(newest)
		if later {
			if failed := l.applyOrDefer(ctx, newest.Effect); failed != nil {
				if !errors.Is(failed, revocation.ErrAwaitsReview) {
					err = cmp.Or(err, failed)
				}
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
	// What was repeated is listed even if another row failed.
	addErr := l.add(ctx, done)
	deferredErr := l.repeatDeferred(ctx)
	return rows, errors.Join(err, addErr, deferredErr)
}

// apply carries e out, or notes for doctor that it could not.
func (l *revocationList) apply(ctx context.Context, e revocation.Effect) error {
	err := l.rules.Apply(ctx, e)
	if err == nil || errors.Is(err, revocation.ErrAwaitsReview) {
		return err
	}
	markErr := l.folder.DB.Update(ctx, func(tx domain.Tx) error { return access.MarkHeard(tx, e, true) })
	return errors.Join(err, markErr)
}

// RepeatRevocations does what a restore has heard of erasures, withdrawals and ended access since its file. Call it
// before Run, and before anybody is answered. What fails is tried again while the node runs.
func (s *Service) RepeatRevocations(ctx context.Context) {
	if s.every < 0 || s.folder.Config.NoCases {
		return
	}
	l, err := openRevocationList(s.folder, s.writes.rules)
	if err != nil {
		s.folder.Log.Error("the list of erasures and withdrawals cannot be read", "err", err)
		return
	}
	if err := l.beginTakeover(ctx); err != nil {
		s.folder.Log.Error("the list of revocations does not know this incarnation", "err", err)
	}
	l.atStart = l.count()
	s.revocations.Store(l)
	s.repeatHeard(ctx, l)
}

func (s *Service) repeatHeard(ctx context.Context, l *revocationList) {
	rows, err := l.repeatHeard(ctx)
	s.writes.add(rows...)
	if s.unrepeated.Swap(err != nil) != (err != nil) && err != nil && ctx.Err() == nil {
		s.folder.Log.Error("an erasure, a withdrawal or an end of access from before the restore is not repeated yet", "err", err)
	}
}

// updateList repeats what was heard, and then adds the revocations that were written since the last call.
func (s *Service) updateList(ctx context.Context, l *revocationList) {
	s.repeatHeard(ctx, l)
	if rows := s.writes.take(); l.note(ctx, rows) != nil { // the store's own figures report it
		s.writes.add(rows...)
	}
}

// isInLedger reports whether the ledger has this incarnation, and agrees with its clock.
func (s *Service) isInLedger() bool {
	return s.federation.Incarnations() != nil && s.federation.LedgerBearsClockOut()
}

// watchRevocations keeps the list up with the rows and with what the backup peers have, and has each new line sent at once.
func (s *Service) watchRevocations(ctx context.Context, l *revocationList) {
	rows, err := l.subjects()
	if err != nil {
		s.folder.Log.Error("not all erasures and withdrawals could be read for the keepers", "err", err)
	}
	s.writes.add(rows...)
	tick := time.NewTicker(min(s.every, 10*time.Second))
	defer tick.Stop()
	for {
		before := l.count()
		_ = l.announceTakeover(ctx, s.isInLedger) // the store's own figures report a failure
		s.updateList(ctx, l)
		if l.count() > before && s.offer.Load() != nil {
			loop.Wake(s.bell)
		}
		if rest(ctx, min(revocationsApart, s.every)) != nil {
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
