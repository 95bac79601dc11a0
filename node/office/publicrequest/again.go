package publicrequest

import (
	"cmp"
	"errors"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
)

const kindCheck peerqueue.Kind = "public request check"

// A check asks the balai that passed a request here whether anything of it was missed. It is
// refused if that balai no longer has the request.
type check struct {
	Ref     ID  `json:"ref"`
	Changes int `json:"changes,omitempty"` // how many of the asker's changes this balai has
}

// openRequests are those that another balai has yet to answer, and those that one passed here.
type openRequests struct{ *Service }

func (c storedCard) isOpenAt(balai domain.BalaiCode) bool {
	return c.To == balai && c.Answered.IsZero()
}
func (c storedCard) isFrom(balai domain.BalaiCode) bool { return c.From == balai && !c.Recalled }

func (openRequests) Open(tx domain.Tx) (open []peerqueue.OpenItem, err error) {
	cards, err := allCards(tx)
	for _, c := range cards {
		add := func(with domain.BalaiCode, is, awaited bool) {
			if with != "" && is && !c.Deleting {
				open = append(open, peerqueue.OpenItem{With: with, ID: string(c.ID), Awaited: awaited})
			}
		}
		add(c.To, c.isOpenAt(c.To), true)
		add(c.From, c.isFrom(c.From), c.Answered.IsZero())
		add(c.TakenFrom, true, false)
	}
	return open, err
}

// withRequest runs f on a request, unless that was deleted meanwhile.
func withRequest(tx domain.Tx, id string, f func(*record) error) error {
	r, err := load(tx, ID(id))
	if errors.Is(err, domain.NotFound) {
		return nil
	} else if err != nil {
		return err
	}
	return f(r)
}

func (s openRequests) Repeat(tx domain.Tx, t peerqueue.OpenItem) error {
	return withRequest(tx, t.ID, func(r *record) (err error) {
		if r.isOpenAt(t.With) {
			err = s.send(r, true)
		}
		if err != nil || !r.isFrom(t.With) {
			return err
		}
		m := peerqueue.Message{To: r.From, Kind: kindCheck, About: t.ID, Ref: t.ID, Body: check{r.Ref, r.Changes}}
		if err := s.post.Send(tx, disclosure.NothingOfAPerson(), m); err != nil {
			return err
		}
		return s.relayAgain(r)
	})
}

// relayAgain has Relay send the news of r again, unless it may be older than what the other balai
// has heard: a consent may have been withdrawn since the backup that this node comes from.
func (s *Service) relayAgain(r *record) error {
	if restored, err := s.post.Restored(r.tx); err != nil || restored.After(r.At) {
		return err
	}
	return relayedRequestsTable.Put(r.tx, domain.NodeOwner, r.ID, relayMark{ID: r.ID})
}

func (s openRequests) End(tx domain.Tx, t peerqueue.OpenItem) error {
	return withRequest(tx, t.ID, func(r *record) error {
		if r.isFrom(t.With) {
			if err := s.markUnheard(r); err != nil {
				return err
			}
		}
		if !r.isOpenAt(t.With) && r.TakenFrom != t.With {
			return nil
		}
		return s.passDone(tx, peerqueue.Message{To: t.With, Ref: t.ID}, peerqueue.Gone)
	})
}

// markUnheard keeps a request whose code leads here no more: the person still needs help.
func (s *Service) markUnheard(r *record) (err error) {
	if r.Unheard {
		return nil
	}
	if r.Unheard = true; r.Answered.IsZero() && r.To == "" {
		err = r.waitAtLatest(s.cfg.Now())
		if err != nil {
			return err
		}
	}
	return r.save()
}

// receiveAgain takes a request that is here already. It waits for staff again only if it brings
// something that was lost here.
func (s *Service) receiveAgain(r *record, in passed) (err error) {
	before := *r
	if in.Changes < r.Changes { // it is the sender that has lost something
		in.ComesTo = r.ComesTo
	}
	r.merge(in)
	if r.Withdrawn && !before.Withdrawn {
		err = s.cancelAppointments(r)
		if err != nil {
			return err
		}
	}
	if r.Unanswered != before.Unanswered || r.Withdrawn != before.Withdrawn || r.ComesTo != before.ComesTo {
		if err := s.announceChange(r); err != nil {
			return err
		}
		if err := r.save(); err != nil {
			return err
		}
		return s.relayAgain(r)
	}
	if r.Changes != before.Changes || r.Unnamed != before.Unnamed || before.Unheard {
		err = r.save()
		if err != nil {
			return err
		}
	}
	return s.relayAgain(r)
}

func (s *Service) receiveCheck(tx domain.Tx, from domain.BalaiCode, in check) error {
	r, err := load(tx, in.Ref)
	switch {
	case err != nil:
		return err
	case r.To != from && r.TakenFrom != from:
		// After a restore this balai may have forgotten that it passed the request on. A recall would
		// cancel an appointment there; the refusal only tells them that the code leads here again.
		if restored, err := s.post.Restored(tx); err != nil || restored.After(r.At) {
			return cmp.Or(err, errNoRequest)
		}
		return s.sendRecall(r, from, false)
	case r.To != from:
		return s.sendRecall(r, from, true)
	case in.Changes < r.Changes:
		return s.send(r, true)
	}
	return nil
}

func (s *Service) checkDone(tx domain.Tx, m peerqueue.Message, outcome peerqueue.Outcome) error {
	return withRequest(tx, m.Ref, func(r *record) error {
		switch {
		case outcome == peerqueue.Refused && !r.Recalled:
			return s.markUnheard(r)
		case outcome == peerqueue.Delivered && r.Unheard:
			r.Unheard = false
			return r.save()
		}
		return nil
	})
}
