package outreach

import (
	"cmp"
	"errors"
	"slices"
	"time"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
)

// Each balai tells all others what it wrote and whom it took on, so the list goes on when the
// host is cut off. At most one message for each balai is under way; the next holds all that
// changed meanwhile.
const (
	listKind peerqueue.Kind = "disaster list"

	linesPerUpdate = 200
	maxOpenOfHost  = 20 // lists of one other balai that are open here
	maxInitials    = 12
)

// The states of a TripShare while a message is under way. The others are outcomes of the courier.
const (
	Sending = "sending"
	Stalled = "stalled" // the other node keeps saying "not yet"
)

// A TripShare says how far another balai has heard of this balai's part of the list.
type TripShare struct {
	Balai   domain.BalaiCode `json:"balai"`
	State   string           `json:"state,omitempty" doc:"sending, stalled, refused, unsupported, expired, or gone if it is no member any more; empty: it knows all"`
	Sent    uint64           `json:"sent" doc:"Changes that were sent"`
	Arrived uint64           `json:"arrived" doc:"Changes that have arrived"`
}

func (x TripShare) isUnderWay() bool { return x.State == Sending || x.State == Stalled }

func (x *TripShare) tryAgain() {
	if !x.isUnderWay() {
		x.State = ""
	}
}

// Failed reports whether people should call that balai instead of counting on the list.
func (x TripShare) Failed() bool { return x.State != "" && x.State != Sending }

type listUpdate struct {
	Trip  string       `json:"trip"`
	Plan  *TripPlan    `json:"plan,omitempty"` // from the host
	Lines []lineUpdate `json:"lines,omitempty"`

	Planned time.Time `json:"planned,omitzero"`
	Tags    bool      `json:"tags,omitempty"` // the sender knows that a number may have one
}

type lineUpdate struct {
	Number   string       `json:"number"`
	Initials string       `json:"initials,omitempty"`
	Facts    *SharedFacts `json:"facts,omitempty"` // from the balai that wrote the line
	Taken    bool         `json:"taken,omitempty"` // by the sender

	Tag    string    `json:"tag,omitempty"`   // of Number
	Marked time.Time `json:"marked,omitzero"` // when Taken was said
	At     time.Time `json:"at,omitzero"`     // of a line that goes back to its writer

	// A mark makes other balai drop the whereabouts. When it is taken back they get them again, or
	// hear that the sender has no words of the line any more.
	Where string `json:"where,omitempty"`
	Bare  bool   `json:"bare,omitempty"`
}

// lineOf is the part that one balai has in a line.
func lineOf(p personRow, by domain.BalaiCode) lineUpdate {
	line := lineUpdate{Taken: slices.Contains(p.TakenBy, by), Marked: p.Marked[by]}
	if line.Number, line.Tag = splitNumber(p.Number); p.writer() == by {
		told := p.told()
		line.Initials, line.Facts = p.Initials, &told.SharedFacts
	}
	return line
}

func (t Trip) allBalai() []domain.BalaiCode { return append(slices.Clone(t.Invited), t.Host) }

// noteChange also gives another try to the balai that did not take the last message.
func (t *tripRow) noteChange() {
	t.Changes++
	for i := range t.Shares {
		t.Shares[i].tryAgain()
	}
}

func (s *Service) share(tx domain.Tx, t *tripRow, people []personRow) error {
	for _, code := range t.allBalai() {
		if code != s.cfg.Balai && !slices.ContainsFunc(t.Shares, func(x TripShare) bool { return x.Balai == code }) {
			t.Shares = append(t.Shares, TripShare{Balai: code})
		}
	}
	for i := range t.Shares {
		to := &t.Shares[i]
		if to.State != "" || to.Arrived == t.Changes {
			continue
		}
		update, upTo := s.updateSince(*t, people, to.Arrived)
		m := peerqueue.Message{To: to.Balai, Kind: listKind, About: t.ID, Owner: t.Key, Ref: t.ID, Body: update}
		switch err := s.post.Send(tx, disclosure.WithoutCase(), m); {
		case err == nil:
			to.State, to.Sent = Sending, upTo
		case errors.Is(err, domain.Invalid) && !slices.Contains(s.cfg.Members(), to.Balai):
			to.State = string(peerqueue.Gone)
		case errors.Is(err, domain.Invalid), errors.Is(err, domain.TooMany): // work here goes on without that balai
			to.State = string(peerqueue.Refused)
		default:
			return err
		}
	}
	return nil
}

// updateSince gives a balai the facts of a line once, and later only the mark: an earlier release
// would write them over what it has erased.
func (s *Service) updateSince(t tripRow, people []personRow, known uint64) (u listUpdate, upTo uint64) {
	u.Trip, u.Tags = t.ID, true
	if t.Host == s.cfg.Balai {
		t.Team = nil
		u.Plan, u.Planned = &t.TripPlan, t.Planned
	}
	due := func(p personRow) uint64 {
		if p.First > known {
			return p.First
		}
		return p.Change
	}
	news := slices.DeleteFunc(slices.Clone(people), func(p personRow) bool { return p.Change <= known || p.Displaced })
	slices.SortFunc(news, func(a, b personRow) int { return cmp.Compare(due(a), due(b)) })
	for _, p := range news {
		line := lineOf(p, s.cfg.Balai)
		if p.First != 0 && p.First <= known {
			line.Initials, line.Facts = "", nil
		}
		if line.Bare = p.Bare && !line.Taken; line.Facts == nil {
			line.Where = p.told().Where
		}
		if u.Lines = append(u.Lines, line); len(u.Lines) == linesPerUpdate {
			return u, due(p)
		}
	}
	return u, t.Changes
}

// changeShare runs f on what one balai has heard of a list that is still kept.
func (s *Service) changeShare(tx domain.Tx, id string, with domain.BalaiCode, f func(*TripShare)) error {
	t, err := loadTrip(tx, id)
	if err != nil || t.Erased {
		return err
	}
	for i := range t.Shares {
		if t.Shares[i].Balai == with {
			f(&t.Shares[i])
		}
	}
	return s.save(tx, &t)
}

func (s *Service) delivered(tx domain.Tx, m peerqueue.Message, outcome peerqueue.Outcome) error {
	return s.changeShare(tx, m.Ref, m.To, func(to *TripShare) {
		if to.State = string(outcome); outcome == peerqueue.Delivered {
			to.State, to.Arrived = "", to.Sent
		}
	})
}

func (s *Service) stalled(tx domain.Tx, m peerqueue.Message) error {
	return s.changeShare(tx, m.Ref, m.To, func(to *TripShare) { to.State = Stalled })
}

var (
	errBadUpdate = domain.Invalid.Because("this balai does not take this message")
	// The courier tries again after this kind of error: the host's plan may be on its way.
	errNotYet = domain.TooMany.Because("this balai does not take this message")
)

func (s *Service) receive(tx domain.Tx, from domain.BalaiCode, u listUpdate) error {
	t, err := s.tripOf(tx, u, from)
	if err != nil || t.Erased {
		return err
	}
	if u.Plan != nil {
		if from != t.Host || !slices.Contains(u.Plan.Invited, s.cfg.Balai) {
			return errBadUpdate
		}
		if err := t.takePlan(u); err != nil {
			return err
		}
	}
	if !slices.Contains(t.allBalai(), from) {
		return errNotYet
	}
	for _, line := range u.Lines {
		if err := s.receiveLine(tx, t, from, line, u.Tags); err != nil {
			return err
		}
	}
	return s.save(tx, &t)
}

// tripOf returns the trip of an update. One that is not here begins with the plan of its host.
func (s *Service) tripOf(tx domain.Tx, u listUpdate, host domain.BalaiCode) (tripRow, error) {
	if !domain.IsID(u.Trip) || len(u.Lines) > linesPerUpdate {
		return tripRow{}, errBadUpdate
	}
	t, err := loadTrip(tx, u.Trip)
	switch {
	case !errors.Is(err, domain.NotFound):
		return t, err
	case u.Plan == nil:
		return t, errNotYet
	}
	t = tripRow{Trip: Trip{ID: u.Trip, Host: host, Version: 1}, Key: s.cfg.NewID()}
	life, err := s.post.Restored(tx)
	if domain.DayOf(life).Plus(2) < u.Plan.Day { // nobody can have been met on it in an earlier life
		t.Series.Life = life
	}
	return t, cmp.Or(err, checkRoomForHost(tx, host))
}

// takePlan keeps the later of two plans, and every balai that either has invited: a host that was
// restored may have forgotten one.
func (t *tripRow) takePlan(u listUpdate) error {
	p := *u.Plan
	if len(p.check(t.Host)) > 0 || u.Planned.Year() > 2999 {
		return errBadUpdate
	}
	invited := slices.Clone(p.Invited)
	for _, code := range t.Invited {
		if !slices.Contains(invited, code) {
			invited = append(invited, code)
		}
	}
	if len(invited) > maxInvited {
		return errBadUpdate
	}
	if p.Team = t.Team; u.Planned.IsZero() || u.Planned.After(t.Planned) {
		t.TripPlan, t.Planned = p, u.Planned
	}
	if !containsAll(t.Invited, invited) {
		t.Invited = invited
	}
	return nil
}

func checkRoomForHost(tx domain.Tx, host domain.BalaiCode) error {
	all, err := TripsTable.Rows(tx, domain.NodeOwner)
	if len(slices.DeleteFunc(all, func(t Trip) bool { return t.Host != host || t.Closed != "" })) >= maxOpenOfHost {
		return errBadUpdate
	}
	return err
}

// rowFor checks a line that is the word of one balai, and returns its row here, which may be empty.
func (s *Service) rowFor(tx domain.Tx, t tripRow, by domain.BalaiCode, line lineUpdate) (personRow, error) {
	p := personRow{PersonMet: PersonMet{Number: joinNumber(line.Number, line.Tag), At: s.cfg.Clock().UTC()}}
	var f domain.Checker
	switch f.Text("where", line.Where, maxWhere); {
	case len(f) > 0 || !listNumber.MatchString(p.Number) || line.Marked.Year() > 2999:
		return p, errBadUpdate
	case !slices.Contains(t.allBalai(), p.writer()):
		return p, errNotYet
	}
	if line.Facts != nil {
		f := line.Facts.check()
		if f.Need("initials", line.Initials, maxInitials); len(f) > 0 || p.writer() != by {
			return p, errBadUpdate
		}
	}
	_, err := tripPeopleTable.Get(tx, t.Key, p.Number, &p)
	return p, err
}

func (s *Service) receiveLine(tx domain.Tx, t tripRow, from domain.BalaiCode, line lineUpdate, knowsTags bool) error {
	if !knowsTags && line.Facts == nil {
		numbers, err := t.linesCounted(tx, line.Number)
		if err != nil {
			return err
		}
		if len(numbers) == 1 {
			line.Number, line.Tag = splitNumber(numbers[0])
		}
	}
	p, err := s.rowFor(tx, t, from, line)
	if err != nil {
		return err
	}
	// Facts are never edited. So they are not written twice, and what was erased here stays erased.
	switch facts := line.Facts; {
	case facts == nil:
	case p.Need == "":
		p.Initials, p.SharedFacts, line.Where = line.Initials, *facts, cmp.Or(p.Where, line.Where)
	case looksErased(p.Initials, p.SharedFacts), looksErased(line.Initials, *facts):
	case p.Initials != line.Initials || !p.agrees(*facts):
		other := PersonMet{Number: p.Number, Initials: line.Initials, SharedFacts: *facts, At: s.cfg.Clock().UTC()}
		if p, err = t.displace(tx, p, personRow{PersonMet: other}); err != nil {
			return err
		}
	default:
		line.Where = facts.Where
	}
	if !looksErased(p.Initials, p.SharedFacts) {
		p.Where = cmp.Or(p.Where, line.Where)
	}
	p.mark(from, line.Taken, line.Marked)
	p.Bare = p.Bare || line.Bare
	return tripPeopleTable.Put(tx, t.Key, p.Number, p.settled(s.cfg.Balai))
}
