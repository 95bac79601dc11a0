package webhook

import (
	"cmp"
	"context"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/table"
	"serasi/node/referrals/partnerapp"
	"serasi/node/referrals/partnerintake"
)

const (
	// restFactor keeps the looks at all referrals to a twentieth of one processor, however many there are.
	restFactor = 20
	// lookAnyway is for what changes without a row being written, such as a consent whose time is over.
	lookAnyway  = 5 * time.Minute
	waitForLoop = 2 * time.Second
)

// lastLook is what the loop remembers between two rounds.
type lastLook struct {
	cards    rowcache.Moment // up to which the written cards were looked at
	basis    rowcache.Basis  // of the last look at all referrals
	hearers  []domain.BalaiCode
	at, rest time.Time // when that was, and before when the next must not be
}

// A difference is what a look found for one partner.
type difference struct {
	partner domain.BalaiCode
	fresh   []partnerintake.News
	stale   []*eventRow
}

// Look does once, for all referrals, what Run does whenever something has changed.
func (s *Service) Look(ctx context.Context) error { return s.lookInTurn(ctx, new(lastLook)) }

func (s *Service) lookInTurn(ctx context.Context, last *lastLook) error {
	s.looking <- struct{}{}
	defer func() { <-s.looking }()
	return s.look(ctx, last, true)
}

// catchUp lets a reader of the feed find what it has just handed in. Readers hold the authorizer's few lanes, so only one
// waits for the loop, and not for long. What fails here, the loop tries again and reports.
func (s *Service) catchUp(ctx context.Context) {
	if !s.catchingUp.TryLock() {
		return
	}
	defer s.catchingUp.Unlock()
	select {
	case s.looking <- struct{}{}:
		defer func() { <-s.looking }()
		_ = s.look(ctx, &s.last, false)
	case <-time.After(waitForLoop):
	}
}

// look looks at once at the referrals whose cards were written. It looks at all, after a rest, if any table was
// written that the last such look read: so nobody has to list what news depend on. A referral that cannot be read
// stops no other.
func (s *Service) look(ctx context.Context, last *lastLook, mayTakeLong bool) error {
	callers, err := s.cfg.Callers(partnerapp.Changes)
	if err != nil {
		return err
	}
	if err = s.cfg.Desk.KnowsNews(); err != nil {
		return err
	}
	var hearers []domain.BalaiCode
	for _, c := range callers {
		hearers = append(hearers, c.Partner.Code)
	}
	var found []difference
	var unread error
	next, began := *last, time.Now()
	err = s.cfg.Store.View(func(tx domain.Tx) error {
		var written []partnerintake.ID
		complete := last.cards.Written(tx, table.PartnerReferralCards, func(owner, id string) {
			if owner == domain.NodeOwner { // and not the key of somebody erased
				written = append(written, partnerintake.ID(id))
			}
		})
		next.cards = rowcache.MomentOf(tx)
		blind := !complete || !slices.Equal(hearers, last.hearers) // the written cards do not tell what is new
		outdated := !last.basis.Holds(tx) || time.Since(last.at) > lookAnyway
		if blind || mayTakeLong && outdated && began.After(last.rest) {
			reads := rowcache.Track(tx)
			found, unread = s.differences(tx, reads, hearers, nil)
			next.basis, next.hearers, next.at, next.rest = reads.Basis(), hearers, began, began.Add(restFactor*time.Since(began))
		} else if len(written) > 0 {
			found, unread = s.differences(tx, tx, hearers, slices.Compact(slices.Sorted(slices.Values(written))))
		}
		return nil
	})
	for _, d := range found {
		// A failure for one partner does not hold up the others.
		applyErr := s.apply(ctx, d)
		err = cmp.Or(err, applyErr)
	}
	if err == nil {
		*last = next
	}
	return cmp.Or(err, unread)
}

// differences compares some referrals, or all, reading their news through source. A program that is switched off
// gets no new events, and still loses those that it could not read any more.
func (s *Service) differences(tx, source domain.Tx, hearers []domain.BalaiCode, only []partnerintake.ID) (all []difference, err error) {
	hooks, err := allHooks(tx)
	partners := slices.Clone(hearers)
	for _, h := range hooks {
		partners = append(partners, h.Partner)
	}
	for _, code := range slices.Compact(slices.Sorted(slices.Values(partners))) {
		events, failed := s.known(tx, code, func(e *eventRow) bool {
			_, among := slices.BinarySearch(only, e.Referral)
			return among || len(only) == 0
		})
		if failed != nil {
			return nil, failed
		}
		news, failed := s.cfg.Desk.NewsFor(source, code, only...)
		err = cmp.Or(err, failed) // the events of a referral that cannot be read go, and come back with it
		d := s.compare(code, news, events)
		if !slices.Contains(hearers, code) {
			d.fresh = nil
		}
		if len(d.fresh)+len(d.stale) > 0 {
			all = append(all, d)
		}
	}
	return all, err
}

func (s *Service) compare(code domain.BalaiCode, news []partnerintake.News, events []*eventRow) difference {
	d, untold := difference{partner: code}, map[string]partnerintake.News{}
	for _, n := range news {
		untold[s.idOf(code, n)] = n
	}
	for _, e := range events {
		_, stands := untold[e.ID]
		if _, passed := s.passedOver.Load(e.key()); stands && !passed {
			delete(untold, e.ID)
		} else {
			d.stale = append(d.stale, e)
		}
	}
	for _, n := range untold {
		d.fresh = append(d.fresh, n)
	}
	return d
}

func (s *Service) apply(ctx context.Context, d difference) error {
	err := s.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		h, err := hookOf(tx, d.partner)
		if err != nil {
			return err
		}
		h.Place = max(h.Place+1, s.now().UnixMicro())
		for _, e := range d.stale {
			if err := e.remove(tx); err != nil {
				return err
			}
		}
		for _, n := range d.fresh {
			if err := s.newEvent(h, n).save(tx); err != nil {
				return err
			}
		}
		return h.save(tx)
	})
	if err != nil {
		return err
	}
	for _, e := range d.stale {
		s.passedOver.Delete(e.key())
	}
	return nil
}
