package outreach

import (
	"cmp"
	"errors"
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/courier"
)

// Each balai tells all others what it wrote and whom it took on, so the list goes on when the
// host is cut off. At most one message for each balai is under way; the next holds all that
// changed meanwhile.
const (
	listKind courier.Kind = "disaster list"

	linesPerUpdate = 200
	maxOpenOfHost  = 20 // lists of one other balai that are open here
	maxInitials    = 12
)

// Sending is the state of a TripShare while a message is under way.
const Sending = "sending"

// A TripShare says how far another balai has heard of this balai's part of the list.
type TripShare struct {
	Balai   casework.BalaiCode `json:"balai"`
	State   string             `json:"state,omitempty" doc:"sending, refused, unsupported or expired; empty: it knows all"`
	Sent    uint64             `json:"sent" doc:"Changes that were sent"`
	Arrived uint64             `json:"arrived" doc:"Changes that have arrived"`
}

type listUpdate struct {
	Trip  string       `json:"trip"`
	Plan  *TripPlan    `json:"plan,omitempty"` // from the host
	Lines []lineUpdate `json:"lines,omitempty"`
}

type lineUpdate struct {
	Number   string       `json:"number"`
	Initials string       `json:"initials,omitempty"`
	Facts    *SharedFacts `json:"facts,omitempty"` // from the balai that wrote the line
	Taken    bool         `json:"taken,omitempty"` // by the sender
}

func (t Trip) allBalai() []casework.BalaiCode { return append(slices.Clone(t.Invited), t.Host) }

// noteChange also gives another try to the balai that did not take the last message.
func (t *tripRow) noteChange() {
	t.Changes++
	for i, share := range t.Shares {
		if share.State != Sending {
			t.Shares[i].State = ""
		}
	}
}

func (s *Service) share(tx casework.Tx, t *tripRow, people []personRow) error {
	for _, code := range t.allBalai() {
		if code != s.cfg.Self && !slices.ContainsFunc(t.Shares, func(x TripShare) bool { return x.Balai == code }) {
			t.Shares = append(t.Shares, TripShare{Balai: code})
		}
	}
	slices.SortFunc(people, func(a, b personRow) int { return cmp.Compare(a.Change, b.Change) })
	for i := range t.Shares {
		to := &t.Shares[i]
		if to.State != "" || to.Arrived == t.Changes {
			continue
		}
		update, upTo := s.updateSince(*t, people, to.Arrived)
		switch err := s.cfg.Courier.Send(tx, courier.Message{To: to.Balai, Kind: listKind, Owner: t.Key, Ref: t.ID, Body: update}); {
		case err == nil:
			to.State, to.Sent = Sending, upTo
		case errors.Is(err, casework.Invalid), errors.Is(err, casework.TooMany): // work here goes on without that balai
			to.State = string(courier.Refused)
		default:
			return err
		}
	}
	return nil
}

// updateSince needs people in the order of their changes.
func (s *Service) updateSince(t tripRow, people []personRow, known uint64) (u listUpdate, upTo uint64) {
	u.Trip = t.ID
	if t.Host == s.cfg.Self {
		t.Team = nil
		u.Plan = &t.TripPlan
	}
	for _, p := range people {
		if p.Change <= known {
			continue
		}
		line := lineUpdate{Number: p.Number, Taken: slices.Contains(p.TakenBy, s.cfg.Self)}
		if p.writer() == s.cfg.Self {
			line.Initials, line.Facts = p.Initials, &p.SharedFacts
		}
		if u.Lines = append(u.Lines, line); len(u.Lines) == linesPerUpdate {
			return u, p.Change
		}
	}
	return u, t.Changes
}

func (s *Service) delivered(tx casework.Tx, m courier.Message, outcome courier.Outcome) error {
	t, err := loadTrip(tx, m.Ref)
	if err != nil || t.Erased {
		return err
	}
	for i := range t.Shares {
		switch to := &t.Shares[i]; {
		case to.Balai != m.To:
		case outcome == courier.Delivered:
			to.State, to.Arrived = "", to.Sent
		default:
			to.State = string(outcome)
		}
	}
	return s.save(tx, &t)
}

var (
	errBadUpdate = casework.Invalid.Because("this balai does not take this message")
	// The courier tries again after this kind of error: the host's plan may be on its way.
	errNotYet = casework.TooMany.Because("this balai does not take this message")
)

func (s *Service) receive(tx casework.Tx, from casework.BalaiCode, u listUpdate) error {
	if !casework.IsID(u.Trip) || len(u.Lines) > linesPerUpdate {
		return errBadUpdate
	}
	t, err := loadTrip(tx, u.Trip)
	if errors.Is(err, casework.NotFound) {
		if u.Plan == nil {
			return errNotYet
		}
		t, err = tripRow{Trip: Trip{ID: u.Trip, Host: from, Version: 1}, Key: s.cfg.NewID()}, checkRoomForHost(tx, from)
	}
	if err != nil || t.Erased {
		return err
	}
	if p := u.Plan; p != nil {
		if from != t.Host || len(p.check(from)) > 0 || !slices.Contains(p.Invited, s.cfg.Self) || !containsAll(p.Invited, t.Invited) {
			return errBadUpdate
		}
		p.Team = t.Team
		t.TripPlan = *p
	}
	if !slices.Contains(t.allBalai(), from) {
		return errNotYet
	}
	for _, line := range u.Lines {
		if err := s.receiveLine(tx, t, from, line); err != nil {
			return err
		}
	}
	return s.save(tx, &t)
}

func checkRoomForHost(tx casework.Tx, host casework.BalaiCode) error {
	all, err := casework.RowsOf[Trip](tx, table.Trips, casework.NodeOwner)
	if len(slices.DeleteFunc(all, func(t Trip) bool { return t.Host != host || t.Closed != "" })) >= maxOpenOfHost {
		return errBadUpdate
	}
	return err
}

func (s *Service) receiveLine(tx casework.Tx, t tripRow, from casework.BalaiCode, line lineUpdate) error {
	p := personRow{PersonMet: PersonMet{Number: line.Number, At: s.cfg.Clock().UTC()}}
	switch {
	case !listNumber.MatchString(line.Number):
		return errBadUpdate
	case !slices.Contains(t.allBalai(), p.writer()):
		return errNotYet
	}
	if _, err := tx.Get(table.TripPeople, t.Key, line.Number, &p); err != nil {
		return err
	}
	if line.Facts != nil {
		f := line.Facts.check()
		if f.Need("initials", line.Initials, maxInitials); len(f) > 0 || p.writer() != from {
			return errBadUpdate
		}
		p.Initials, p.SharedFacts = line.Initials, *line.Facts
	}
	p.setTaken(from, line.Taken)
	return tx.Put(table.TripPeople, t.Key, p.Number, p)
}
