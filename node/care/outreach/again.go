package outreach

import (
	"errors"
	"slices"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
)

const (
	returnKind peerqueue.Kind = "disaster list returned"

	// probeKind goes before a list that is said again, and says nothing. An earlier release, which
	// would write the lines over those that it has erased, does not know the kind.
	probeKind peerqueue.Kind = "disaster list probe"
)

// A listReturn gives a balai back what it has said itself: its lines, its marks, and its plan if it
// is the host. Names and notes never left it, so they do not come back.
type listReturn listUpdate

// openLists are the shared lists that are still kept. Whoever has closed a trip can still help
// a balai that has lost it.
type openLists struct{ *Service }

func (s openLists) Open(tx domain.Tx) (open []peerqueue.OpenItem, err error) {
	all, err := TripsTable.Rows(tx, domain.NodeOwner)
	for _, t := range slices.DeleteFunc(all, func(t Trip) bool { return t.Erased }) {
		for _, share := range t.Shares {
			open = append(open, peerqueue.OpenItem{With: share.Balai, ID: t.ID, Awaited: t.Closed == ""})
		}
	}
	return open, err
}

func (s openLists) Repeat(tx domain.Tx, x peerqueue.OpenItem) error {
	if err := s.giveBack(tx, x.ID, x.With); err != nil {
		return err
	}
	t, err := loadTrip(tx, x.ID)
	if err != nil || t.Erased {
		return err
	}
	m := peerqueue.Message{To: x.With, Kind: probeKind, About: "probe of " + t.ID, Owner: t.Key, Ref: t.ID}
	if err := s.probe(tx, m); err != nil {
		return err
	}
	return s.changeShare(tx, x.ID, x.With, (*TripShare).tryAgain)
}

func (s *Service) probe(tx domain.Tx, m peerqueue.Message) error {
	m.Body = struct{}{}
	return s.post.Send(tx, disclosure.NothingOfAPerson(), m)
}

func receiveProbe(domain.Tx, domain.BalaiCode, struct{}) error { return nil }

// probeDone says a list again from its beginning, if the other balai can bear that.
func (s *Service) probeDone(tx domain.Tx, m peerqueue.Message, outcome peerqueue.Outcome) error {
	switch outcome {
	case peerqueue.Delivered:
		return s.changeShare(tx, m.Ref, m.To, func(to *TripShare) {
			to.Sent, to.Arrived = 0, 0
			to.tryAgain()
		})
	case peerqueue.Expired:
		if err := s.probe(tx, m); !errors.Is(err, domain.Invalid) { // Invalid: that balai has left
			return err
		}
	}
	return nil
}

func (s openLists) End(tx domain.Tx, x peerqueue.OpenItem) error {
	return s.changeShare(tx, x.ID, x.With, func(to *TripShare) { to.State = string(peerqueue.Gone) })
}

func (s *Service) giveBack(tx domain.Tx, id string, to domain.BalaiCode) error {
	t, err := loadTrip(tx, id)
	if err != nil || t.Erased {
		return err
	}
	people, err := t.people(tx)
	if err != nil {
		return err
	}
	var lines []lineUpdate
	for _, p := range people {
		if line := lineOf(p, to); !p.Displaced && (line.Facts != nil || line.Taken || !line.Marked.IsZero()) {
			line.At = p.At
			lines = append(lines, line)
		}
	}
	back := listReturn{Trip: id}
	if t.Team = nil; t.Host == to {
		back.Plan, back.Planned = &t.TripPlan, t.Planned
	}
	for back.Plan != nil || len(lines) > 0 {
		n := min(len(lines), linesPerUpdate)
		back.Lines, lines = lines[:n], lines[n:]
		// It must not wait behind an update, which a host that has lost the plan cannot take.
		m := peerqueue.Message{To: to, Kind: returnKind, About: "return of " + id, Owner: t.Key, Body: back}
		if err := s.post.Send(tx, disclosure.WithoutCase(), m); err != nil {
			return err
		}
		back.Plan = nil
	}
	return nil
}

// receiveReturn only adds what is missing here, or was said later. A balai that was never
// restored lets nobody speak in its name.
func (s *Service) receiveReturn(tx domain.Tx, from domain.BalaiCode, back listReturn) error {
	if restored, err := s.post.Restored(tx); err != nil || restored.IsZero() {
		return err
	}
	t, err := s.tripOf(tx, listUpdate(back), s.cfg.Balai)
	if err != nil || t.Erased {
		return err
	}
	if back.Plan != nil {
		if err := s.takeOwnPlan(&t, from, listUpdate(back)); err != nil {
			return err
		}
	}
	if !slices.Contains(t.allBalai(), from) {
		return errNotYet
	}
	for _, line := range back.Lines {
		if err := s.takeOwnLine(tx, &t, line); err != nil {
			return err
		}
	}
	return s.save(tx, &t)
}

func (s *Service) takeOwnPlan(t *tripRow, from domain.BalaiCode, u listUpdate) error {
	if t.Host != s.cfg.Balai || !slices.Contains(u.Plan.Invited, from) {
		return errBadUpdate
	}
	if t.Kind != "" && !u.Planned.After(t.Planned) && containsAll(t.Invited, u.Plan.Invited) {
		return nil
	}
	t.Version++
	t.noteChange()
	return t.takePlan(u)
}

// takeOwnLine counts as a change, because a third balai may not have heard of the line.
func (s *Service) takeOwnLine(tx domain.Tx, t *tripRow, line lineUpdate) error {
	self := s.cfg.Balai
	p, err := s.rowFor(tx, *t, self, line)
	lost := p.Need == "" && line.Facts != nil
	later := line.Marked.After(p.Marked[self]) || line.Taken && p.Change == 0
	another := line.Facts != nil && !lost && !p.agrees(*line.Facts) && !looksErased(line.Initials, *line.Facts)
	if err != nil || another || !lost && !later {
		return err
	}
	if lost {
		if p.Initials, p.SharedFacts = line.Initials, *line.Facts; !line.At.IsZero() && line.At.Before(p.At) {
			p.At = line.At.UTC()
		}
		p.First, p.Change = 0, 0
		t.Written++
		t.countMet(domain.DayOf(p.At.In(s.cfg.Zone)), 1)
	}
	p.mark(self, line.Taken, line.Marked)
	return t.putChanged(tx, p.settled(self))
}
