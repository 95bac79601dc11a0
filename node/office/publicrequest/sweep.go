package publicrequest

import (
	"cmp"
	"context"
	"errors"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
	"serasi/node/platform/loop"
)

// KeepDays is how long a request stays after its answer. It is the same for every outcome, so the day
// on which a code stops working tells nothing about the person.
var KeepDays = table.PublicRequests.Days()

// Run relays news until ctx ends.
func (s *Service) Run(ctx context.Context) {
	for range loop.AfterEvery(ctx, cmp.Or(s.cfg.Poll, 15*time.Second), nil) {
		if err := s.Relay(ctx); err != nil && ctx.Err() == nil {
			s.cfg.Log.Warn("public requests could not be relayed", "err", err)
		}
	}
}

// Sweep shreds the requests whose time is over. A card goes last, so that a crash leaves no key behind.
func (s *Service) Sweep(ctx context.Context) error {
	if err := s.introduceEarlierAskers(ctx); err != nil { // before their requests go
		return err
	}
	expired, err := s.expiredCards()
	if err != nil || expired == nil {
		return err
	}
	var owners []string
	err = s.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		for _, c := range expired {
			if gone, err := retire(tx, c); err != nil {
				return err
			} else if gone {
				owners = append(owners, string(c.ID))
			}
		}
		return nil
	})
	if err != nil || owners == nil {
		return err
	}
	if err := s.cfg.Shred(ctx, owners...); err != nil {
		return err
	}
	return s.cfg.Store.Update(ctx, func(tx domain.Tx) (err error) {
		for _, id := range owners {
			if err := tx.Delete(table.RequestCards, domain.NodeOwner, id); err != nil {
				return err
			}
		}
		return nil
	})
}

// expiredCards searches the index for each old request with a consent, so it does not hold the store's one writer.
func (s *Service) expiredCards() (expired []storedCard, err error) {
	if !s.cfg.Cases.ProgressKnown() {
		return nil, nil
	}
	err = s.cfg.Store.View(func(tx domain.Tx) error {
		cards, err := allCards(tx)
		for _, c := range cards {
			if over, err := s.isExpired(tx, c); err != nil {
				return err
			} else if over {
				expired = append(expired, c)
			}
		}
		return err
	})
	return expired, err
}

// isExpired reports whether the time of a request is over. A code that follows a case with consent
// stays until that case has ended as long ago.
func (s *Service) isExpired(tx domain.Tx, c storedCard) (bool, error) {
	oldest := s.cfg.Today().Plus(-KeepDays)
	if c.Deleting || c.Answered.IsZero() || domain.DayOf(c.Answered.In(s.cfg.Zone)) > oldest {
		return c.Deleting, nil
	}
	r, err := load(tx, c.ID)
	if err != nil {
		return false, err
	}
	news, err := s.newsOf(r)
	p := news.Progress
	if cmp.Or(r.To, r.TakenFrom) != "" && (r.Case == "" || p.Accepted == "") &&
		r.HeardAt.After(oldest.In(s.cfg.Zone)) { // a line that is down must not end the code
		p = r.Heard.Progress
	}
	return p.Accepted == "" || cmp.Or(p.Left, p.Referred, s.cfg.Today()) <= oldest, err
}

// retire makes a request unreachable, unless it has changed since c was read.
func retire(tx domain.Tx, c storedCard) (bool, error) {
	r, err := load(tx, c.ID)
	if errors.Is(err, domain.NotFound) { // an earlier sweep retired it
		return true, nil
	} else if err != nil || r.Version != c.Version {
		return false, err
	}
	if r.Deleting = true; r.CodeHash != "" {
		err = tx.Delete(table.RequestCodes, domain.NodeOwner, r.CodeHash)
	}
	if err != nil {
		return true, err
	}
	if err := r.hold(Appointment{}); err != nil {
		return true, err
	}
	if err := tx.Delete(table.RelayedRequests, domain.NodeOwner, string(r.ID)); err != nil {
		return true, err
	}
	return true, r.save()
}

// tableHooks look after what was asked. An erasure leaves the card for its usual time: a code that
// stopped working at once would tell of it.
func (s *Service) tableHooks() []feature.TableHooks {
	return []feature.TableHooks{requestCodes, {
		Table: table.PublicRequests,
		Label: domain.Label{ID: "Permohonan layanan daring", EN: "An online request"},
		Sweep: s.Sweep,
		Unfinished: feature.UnfinishedWhere(requestCardsTable, func(k storedCard) (bool, []domain.CaseID) {
			return k.Answered.IsZero() && !k.Deleting && k.To == "", nil // the courier waits for one that was passed on
		}),
		Search: feature.Each(publicRequestsTable, func(tx domain.Tx, c content, r *feature.Row) error {
			var k storedCard
			_, err := requestCardsTable.Get(tx, domain.NodeOwner, r.ID, &k)
			r.Cases, r.Key, r.Number, r.Day = []domain.CaseID{k.Case}, r.Owner, k.ID.Number(), domain.DayOf(k.At.In(s.cfg.Zone))
			if r.Links = []string{r.ID}; k.Case == "" {
				r.Names, r.Waits = []string{c.Said.Name, withoutCounter(c.Said.Asker)}, k.Answered.IsZero()
			}
			return err
		}),
	}}
}
