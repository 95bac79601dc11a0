package privacy

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

// An erasure does not wait for the repair of a damaged database, unless the damage is in the person's own cases, where her
// legal hold is too. It erases what can be read, and stores a pendingSearch with keyed hashes of her names and NIK.
//
// The first start on an undamaged database repeats the search. It erases what is surely hers, and destroys the hashes.
// What only has her name waits in the Erasure until one of those who erase has judged it.

// Rows of Settings.
const (
	hashesRow = "erased identity" // under an owner of its own, so that destroying its key leaves no trace on the disk
)

var pendingSearchRow = stored.Setting[pendingSearch]{ID: "erasure after repair "} // followed by pendingSearch.ID

// A pendingSearch waits for the repair of the database.
type pendingSearch struct {
	feature.LaterSearch
	ID          string `json:"id"`
	Erasure     string `json:"erasure,omitempty"`     // that is told the result
	HashesOwner string `json:"hashesOwner,omitempty"` // of hashesRow
	Searched    bool   `json:"searched,omitempty"`    // only the keys are left to destroy
}

func (s pendingSearch) put(tx domain.Tx) error {
	return pendingSearchRow.Of(s.ID).Put(tx, s)
}

// searchHooks pass over what the database is known to have lost. An erasure makes up for that after the repair.
func (p *Service) searchHooks() feature.TableHookList {
	if p.cfg.Damaged() {
		return p.cfg.TableHooks().SkippingDamage()
	}
	return p.cfg.TableHooks()
}

// approved returns the ids of the traces that go with e.
func (e Erasure) approved() []string {
	return slices.DeleteFunc(slices.Clone(e.Shown), func(id string) bool { return slices.Contains(e.Spared, id) })
}

// eraseBesideCases returns the owners of further keys, which the caller must destroy. It sets e.AwaitsRepair if the search
// must be repeated.
func (p *Service) eraseBesideCases(ctx context.Context, e *Erasure) (keys []string, err error) {
	s := pendingSearch{ID: e.ID, Erasure: e.ID}
	s.Cases, s.Approved, s.Others = e.Cases, e.approved(), slices.Clone(e.Spared)
	if e.AwaitsRepair {
		return nil, p.eraseReadable(ctx, s)
	}
	keys, e.AwaitsRepair, err = p.eraseRows(ctx, s)
	return keys, err
}

// EraseLinked erases what is kept of a person who has no case here: the rows that link to some ids, and some owners.
// id names the request. It may be called again.
func (p *Service) EraseLinked(ctx context.Context, id string, links, owners []string) error {
	s := pendingSearch{ID: id}
	s.Links, s.Keys = links, owners
	keys, _, err := p.eraseRows(ctx, s)
	if err != nil {
		return err
	}
	return p.cfg.Shred(ctx, keys...)
}

// eraseRows returns the owners that the caller must destroy, and whether the search must be repeated after a repair.
func (p *Service) eraseRows(ctx context.Context, s pendingSearch) (keys []string, awaitsRepair bool, err error) {
	if !p.cfg.Damaged() {
		keys, err = p.cfg.TableHooks().Erase(ctx, p.store, s.Cases, s.stays, s.Links...)
		s.Keys = slices.Concat(s.Keys, keys)
	}
	if !p.cfg.Damaged() { // asked again, because this very search may have come upon the damage
		return s.Keys, false, err
	}
	return nil, true, p.eraseReadable(ctx, s)
}

func (s pendingSearch) stays(trace string) bool { return !slices.Contains(s.Approved, trace) }

// eraseReadable stores s, and then erases the rows and keys that can be reached without a repair.
func (p *Service) eraseReadable(ctx context.Context, s pendingSearch) error {
	hooks := p.cfg.TableHooks().SkippingDamage()
	if err := p.storeSearch(ctx, hooks, s); err != nil {
		return fmt.Errorf("prepare the search after the repair: %w", err)
	}
	keys, err := hooks.Erase(ctx, p.store, s.Cases, s.stays, s.Links...)
	if err != nil {
		return err
	}
	return feature.IgnoreDamage(p.cfg.Shred(ctx, slices.Concat(s.Keys, keys)...))
}

func (p *Service) storeSearch(ctx context.Context, hooks feature.TableHookList, s pendingSearch) error {
	s.Day = domain.DayOf(p.clock().In(p.cfg.Zone))
	var hashes feature.IdentityHashes
	err := p.store.View(func(tx domain.Tx) (err error) {
		if hashes, err = hooks.Prepare(tx, &s.LaterSearch); err != nil {
			return err
		}
		if !hashes.IsEmpty() {
			s.HashesOwner, err = p.newHashesOwner(tx)
		}
		return err
	})
	if err != nil {
		return err
	}
	return p.store.Update(ctx, func(tx domain.Tx) error {
		var first pendingSearch
		isRepeated, err := pendingSearchRow.Of(s.ID).Get(tx, &first)
		if err != nil {
			return err
		}
		if isRepeated { // the first attempt saw the person whole, and this one may not
			first.Links, first.Keys, first.Searched = union(first.Links, s.Links), union(first.Keys, s.Keys), false
			return first.put(tx)
		}
		if s.HashesOwner != "" {
			if err := hashesTable.Put(tx, s.HashesOwner, hashesRow, hashes); err != nil {
				return err
			}
		}
		return s.put(tx)
	})
}

var hashesTable = stored.Table[feature.IdentityHashes]{Name: table.Settings}

func union(a, b []string) []string {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(a, b))))
}

// newHashesOwner draws names until the store accepts one. A damaged store refuses each new owner that could be a lost one.
func (p *Service) newHashesOwner(tx domain.Tx) (owner string, err error) {
	const draws = 1000
	for range draws {
		owner = "erased " + access.SortableID(p.clock())
		if _, err = stored.Has(tx, table.Settings, owner, hashesRow); !errors.Is(err, rowcache.ErrDamaged) {
			break
		}
	}
	return owner, err
}

// finishRepeated is finishErasure on a restored store, which may be the repaired one already.
func (p *Service) finishRepeated(ctx context.Context, e Erasure) error {
	e, err := p.finishErasure(ctx, e)
	if err != nil {
		return err
	}
	if !e.AwaitsRepair {
		return nil
	}
	return p.searchAfterRepair(ctx)
}

// searchAfterRepair does nothing while the database is damaged.
func (p *Service) searchAfterRepair(ctx context.Context) error {
	if p.cfg.Damaged() {
		return nil
	}
	p.searching.Lock()
	defer p.searching.Unlock()
	all, err := stored.In(p.store.View, func(tx domain.Tx) ([]pendingSearch, error) {
		return pendingSearchRow.Family(tx)
	})
	for _, s := range all {
		failed := p.finishSearch(ctx, s)
		err = errors.Join(err, failed)
	}
	return err
}

// finishSearch may be done again. It keeps s if the database is damaged.
func (p *Service) finishSearch(ctx context.Context, s pendingSearch) error {
	ctx = context.WithoutCancel(ctx) // an erasure must not stop half-way
	if !s.Searched {
		keys, traces, err := p.searchAgain(ctx, s)
		if err != nil {
			return fmt.Errorf("search after the repair: %w", err)
		}
		s.Keys = union(s.Keys, keys)
		if p.cfg.Damaged() {
			return feature.IgnoreDamage(p.cfg.Shred(ctx, s.Keys...))
		}
		s.Searched = true
		if err := p.store.Update(ctx, func(tx domain.Tx) error { return p.noteSearch(tx, s, traces) }); err != nil {
			return err
		}
	}
	if s.HashesOwner != "" {
		s.Keys = append(s.Keys, s.HashesOwner)
	}
	if err := p.cfg.Shred(ctx, s.Keys...); err != nil {
		return fmt.Errorf("erase after the repair: %w", err)
	}
	return p.store.Update(ctx, func(tx domain.Tx) error { return pendingSearchRow.Of(s.ID).Delete(tx) })
}

func (p *Service) searchAgain(ctx context.Context, s pendingSearch) (keys, traces []string, err error) {
	var hashes feature.IdentityHashes
	if s.HashesOwner != "" {
		hashes, err = stored.In(p.store.View, func(tx domain.Tx) (feature.IdentityHashes, error) {
			return hashesTable.Row(tx, s.HashesOwner, hashesRow)
		})
	}
	if err != nil {
		return nil, nil, err
	}
	return p.searchHooks().EraseLater(ctx, p.store, s.LaterSearch, hashes)
}

// noteSearch stores that s was repeated, and hands the traces that it has left to those who erased.
func (p *Service) noteSearch(tx domain.Tx, s pendingSearch, traces []string) error {
	if err := s.put(tx); err != nil {
		return err
	}
	if s.Erasure == "" {
		return nil
	}
	e, err := getErasure(tx, s.Erasure)
	if err != nil {
		return err
	}
	if e.Done.IsZero() { // finishing it would overwrite the traces
		return errors.New("the erasure itself is not finished")
	}
	now := p.clock().UTC()
	e.AwaitsRepair, e.Gone = false, now.Add(BackupsKept)
	if len(traces) > 0 {
		e.Returned, e.Shown = now, traces
	}
	if err := putErasure(tx, e); err != nil {
		return err
	}
	return p.recordDone(tx, e)
}

// mayEraseWithoutCase asks all that the right to erase needs, such as a fresh proof of identity, except a case.
func (p *Service) mayEraseWithoutCase(r *domain.GuardedTx, by domain.Actor) error {
	if err := r.May(domain.KeepPrivacy, nil); err != nil {
		return err
	}
	if err := p.accounts.MayErase(r, by); err != nil {
		return err
	}
	if by.Replaced {
		return access.ErrReplaced
	}
	return p.authorizer.Rule(by, domain.Erase, access.SameBalai)
}

// confirmReturned erases the traces that a repair has brought back, unless they are spared. One person is enough, because
// two have decided to erase whatever is about the person.
func (p *Service) confirmReturned(ctx context.Context, by domain.Actor, id string) (e Erasure, err error) {
	s := pendingSearch{ID: id + " returned"}
	err = p.guard.WriteVia(ctx, by, domain.Erase, "confirmed", func(r *domain.GuardedTx) (err error) {
		r.Line.Why = "erasure " + id
		if err := p.mayEraseWithoutCase(r, by); err != nil {
			return err
		}
		if e, err = getErasure(r, id); err != nil {
			return err
		}
		if !e.AwaitsReview() {
			return domain.Conflict.Because("this was decided already")
		}
		s.Approved = e.approved()
		if err := s.put(r); err != nil { // so that the next start finishes it after a crash
			return err
		}
		if err := keepErasedTraces(r, e); err != nil {
			return err
		}
		e.Returned, e.Shown, e.Spared, e.Gone = time.Time{}, nil, nil, p.clock().UTC().Add(BackupsKept)
		if err := putErasure(r, e); err != nil {
			return err
		}
		return addFormerFolders(r, &e)
	})
	if err != nil {
		return Erasure{}, err
	}
	return stored.ZeroOnError(e, p.finishSearch(ctx, s))
}
