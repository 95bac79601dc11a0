package datarights

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/platform/feature"
	"serasi/node/platform/loop"
)

// sayAgainAfter is how often a balai that has not acknowledged a wish hears it again. The courier tries far
// more often while the line is down; this is for a lost answer, and for a program that was too old.
const sayAgainAfter = 24 * time.Hour

// pending is what stays in memory of a row.
type pending struct {
	id        string
	undecided bool
	unsaid    bool
	toWrite   bool      // a letter with news is still to be written
	said      time.Time // the longest ago, to a balai that owes an answer; zero: none does
}

func pendingOf(r row) *pending {
	p := &pending{id: r.ID, undecided: isOpen(r.State) || r.hasFailed(), unsaid: r.Unsaid}
	for _, l := range r.Lines {
		p.toWrite = p.toWrite || l.State == ToWrite && isNews(r.Kind)
		if said := r.Given[l.Holder].Said; l.IsOpen() && !l.IsPartner && (p.said.IsZero() || said.Before(p.said)) {
			p.said = said
		}
	}
	return p
}

func (s *Service) isDueAgain(said time.Time) bool {
	return !said.IsZero() && domain.Elapsed(s.now(), said) >= sayAgainAfter
}

func (s *Service) ring() { loop.Wake(s.wake) }

// Run calls Follow until ctx ends. While nothing is owed it reads and sends nothing.
func (s *Service) Run(ctx context.Context) {
	if err := s.forwarder.forwardEarlier(ctx); err != nil && ctx.Err() == nil {
		s.cfg.Log.Warn("a correction request could not be forwarded", "err", err)
	}
	said := ""
	for range loop.AfterEvery(ctx, cmp.Or(s.cfg.Poll, 15*time.Second), s.wake) {
		if err := s.Follow(ctx); err != nil && ctx.Err() == nil && err.Error() != said {
			said = err.Error()
			s.cfg.Log.Warn("a wish of a person could not be carried out", "err", err)
		}
	}
}

// Follow carries out what people have decided, and says again what was not acknowledged. One wish that
// fails holds back no other.
func (s *Service) Follow(ctx context.Context) error {
	s.following.Lock()
	defer s.following.Unlock()
	var jobs []func() error
	err := s.cfg.Store.View(func(tx domain.Tx) error {
		needsWork := func(p *pending) bool { return p.undecided || p.unsaid || p.toWrite || s.isDueAgain(p.said) }
		list, err := s.pending.Select(tx, wishesTable.ReadOnly, pendingOf, needsWork)
		for _, p := range list {
			r, _, err1 := load(tx, p.id)
			barred, err2 := s.barLetters(tx, &r)
			if p.unsaid {
				jobs = append(jobs, func() error { return s.change(ctx, p.id, s.resume) })
			} else if barred || s.isDueAgain(p.said) {
				jobs = append(jobs, func() error { return s.change(ctx, p.id, s.remind) })
			}
			job, err3 := s.jobFor(ctx, tx, r)
			if err = errors.Join(err, err1, err2, err3); job != nil {
				jobs = append(jobs, job)
			}
		}
		return err
	})
	for _, job := range jobs {
		// A job that fails does not hold up the others.
		jobErr := job()
		err = errors.Join(err, jobErr)
	}
	return err
}

// change saves what f has made of a row.
func (s *Service) change(ctx context.Context, id string, f func(domain.Tx, *row) error) error {
	return s.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		r, found, err := load(tx, id)
		if !found {
			return err
		}
		if err := f(tx, &r); errors.Is(err, errUnchanged) {
			return nil
		} else if err != nil {
			return err
		}
		return s.save(tx, &r)
	})
}

// barLetters withholds the news that are still to be written to a holder who may not hear them any more.
func (s *Service) barLetters(tx domain.Tx, r *row) (barred bool, _ error) {
	for i, l := range r.Lines {
		if l.State != ToWrite || !isNews(r.Kind) {
			continue
		}
		if may, err := s.stillHears(tx, r, l); err != nil {
			return false, err
		} else if !may {
			r.Lines[i].State, barred = Withheld, true
		}
	}
	return barred, nil
}

func (s *Service) remind(tx domain.Tx, r *row) error {
	_, err := s.barLetters(tx, r)
	if err != nil {
		return err
	}
	for _, l := range r.Lines {
		if l.IsOpen() && !l.IsPartner && s.isDueAgain(r.Given[l.Holder].Said) {
			if err := s.sayAgain(tx, r, l.Holder); err != nil {
				return err
			}
		}
	}
	return nil
}

// jobFor returns what the node has to do about its own part of a wish, or nil.
func (s *Service) jobFor(ctx context.Context, tx domain.Tx, r row) (func() error, error) {
	if r.hasFailed() {
		return func() error { return s.retry(ctx, r.ID) }, nil
	}
	c, err := caseHere(tx, r.Case)
	if err != nil || !isOpen(r.State) {
		return nil, err
	}
	changing := func(f func(domain.Tx, *row) error) func() error {
		return func() error { return s.change(ctx, r.ID, f) }
	}
	caseIsGone := r.Case != "" && c.ID == ""
	switch {
	case r.Kind != feature.Erasure && (r.State == Agreed || caseIsGone):
		return changing(s.apply), nil
	case r.Kind != feature.Erasure, r.State == Waiting && !caseIsGone:
		return nil, nil
	case c.ID == "":
		return s.erasing(ctx, tx, r)
	}
	if asked, err := erasureOf(tx, c.ID); err != nil || asked != "" {
		return nil, err
	}
	return changing(func(tx domain.Tx, r *row) error { // the second person did not agree
		asked, err := erasureOf(tx, r.Case)
		if asked == "" && r.State == Agreed {
			r.Outcome = Outcome{State: Waiting}
		}
		return err
	}), nil
}

// erasureOf returns the id of the erasure of a case that was asked for and not dropped, or "".
func erasureOf(tx domain.Tx, id domain.CaseID) (string, error) {
	all, err := privacy.ErasuresTable.Rows(tx, domain.NodeOwner)
	e, _ := domain.First(all, func(e privacy.Erasure) bool { return e.Dropped.IsZero() && slices.Contains(e.Cases, id) })
	return e.ID, err
}

// besideTheCase finds again what this balai holds for r that does not go with a case.
func (s *Service) besideTheCase(tx domain.Tx, r row) (list []find, _ error) {
	for _, t := range r.Things {
		share, known := s.shareOf(t.Way)
		if !known || isFile(t.Thing) && r.Case != "" {
			continue
		}
		if held, err := share.Held(tx, t.From, t.Thing); err != nil {
			return nil, err
		} else if held != nil {
			list = append(list, find{t.Thing, *held, share})
		}
	}
	return list, nil
}

// erasing destroys what is left once the case has gone. The keys go first, so that a crash leaves the job.
func (s *Service) erasing(ctx context.Context, tx domain.Tx, r row) (func() error, error) {
	left, err := s.besideTheCase(tx, r)
	if err != nil || r.State == Waiting && len(left) > 0 { // the case went for another reason, and the rest is still to decide
		return nil, err
	}
	var links, keys []string
	for _, f := range left {
		links, keys = append(links, f.Links...), append(keys, f.Keys...)
	}
	return func() error {
		if len(left) > 0 {
			if err := s.cfg.EraseLinked(ctx, r.ID, links, keys); err != nil {
				markErr := s.change(ctx, r.ID, markFailed)
				return errors.Join(err, markErr)
			}
		}
		return s.change(ctx, r.ID, func(tx domain.Tx, now *row) error {
			if len(now.Things) == len(r.Things) { // else another balai has named more meanwhile
				now.Outcome = Outcome{State: Done, By: now.By, Decided: s.now(), BackupsEnd: s.now().Add(privacy.BackupsKept)}
			}
			return revocation.Clear(tx, now.ownEffect())
		})
	}, nil
}

// apply takes over a correction or a death, and passes it on.
func (s *Service) apply(tx domain.Tx, r *row) error {
	news, kept, err := r.news(tx)
	if err != nil || !isOpen(r.State) {
		return err
	}
	if r.Outcome = (Outcome{State: Done, By: r.By, Decided: s.now()}); !kept {
		r.State = Nothing
		return nil
	}
	left, err := s.besideTheCase(tx, *r)
	if err != nil {
		return err
	}
	for _, f := range left {
		if r.Kind == feature.Correction && f.share.Correct != nil {
			if err := f.share.Correct(tx, f.Owner, news.outline()); err != nil {
				return err
			}
		}
	}
	if r.Case == "" {
		return nil
	}
	if r.Kind == feature.Correction {
		return s.applyCorrection(tx, r, news)
	}
	return s.applyDeath(tx, r, news)
}

func (s *Service) applyDeath(tx domain.Tx, r *row, news News) error {
	o := occasion{news: news}
	earlier, err := rowsWhere(tx, func(e row) bool { return e.Case == r.Case && e.ID != r.ID && isOfLife(e) && e.State != Dropped })
	if err != nil {
		return err
	}
	for _, e := range earlier {
		o.before = append(o.before, e.Lines...)
	}
	if err := s.dropAll(tx, earlier); err != nil {
		return err
	}
	if err := r.put(tx); err != nil { // first, so that the fact finds it told
		return err
	}
	if err := s.cfg.Cases.TakeDeath(tx, r.Case, news.Died, r.From); err != nil {
		return err
	}
	if o.c, err = domain.CaseOf(tx, r.Case); err != nil {
		return err
	}
	return s.spreadFromCase(tx, r, o)
}

// tableHooks destroy the wishes that have passed their term.
func (s *Service) tableHooks() []feature.TableHooks {
	return []feature.TableHooks{
		{Table: table.Wishes, Sweep: s.Sweep, Unfinished: feature.UnfinishedWhere(wishesTable, row.waitsForStaff)},
		{Table: table.Requests, Unfinished: feature.UnfinishedWhere(privacy.RequestsTable, isUnanswered)},
		{Table: table.Erasures, Unfinished: feature.UnfinishedWhere(privacy.ErasuresTable, isUndecided)},
	}
}

// Sweep forgets a wish that nobody has had to do anything about for its term.
func (s *Service) Sweep(ctx context.Context) error {
	limit := s.now().AddDate(0, 0, -table.Wishes.Days())
	isOld := func(r row) bool {
		recent := func(l RecipientStatus) bool { return l.Decided.After(limit) }
		return !r.IsOpen() && !r.hasFailed() && r.At.Before(limit) && r.Decided.Before(limit) && !slices.ContainsFunc(r.Lines, recent)
	}
	var old []row
	err := s.cfg.Store.View(func(tx domain.Tx) (err error) {
		old, err = rowsWhere(tx, isOld)
		return err
	})
	if err != nil || len(old) == 0 {
		return err
	}
	return s.cfg.Store.Update(ctx, func(tx domain.Tx) (err error) {
		for _, r := range old {
			if err := tx.Delete(table.Wishes, domain.NodeOwner, r.ID); err != nil {
				return err
			}
			if r.Owner == "" {
				continue
			}
			if err := tx.Delete(table.WishWords, r.Owner, r.ID); err != nil {
				return err
			}
		}
		return nil
	})
}
