package datarights

import (
	"bytes"
	"cmp"
	"encoding/json"
	"errors"
	"slices"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/platform/feature"
)

// save stores r, and answers those who wait for it.
func (s *Service) save(tx domain.Tx, r *row) error {
	if r.State == Agreed {
		tx.After(s.ring)
	}
	err := r.put(tx)
	if err != nil {
		return err
	}
	for _, to := range r.Askers {
		if err := s.answer(tx, r, to); err != nil {
			return err
		}
	}
	return nil
}

// say sends the word of a line. The caller stores r.
func (s *Service) say(tx domain.Tx, r *row, holder domain.BalaiCode, news News) error {
	l, g := r.line(holder), r.Given[holder]
	g.Said = s.now()
	r.Given[holder] = g
	m := peerqueue.Message{To: holder, Kind: kindWord, About: r.ID, Ref: r.ID, Body: s.signed(s.wordFor(r, *l, news), r)}
	if isOfLife(*r) { // a death that still waits for the line gives way to its correction
		m.About = "life of " + string(r.Case)
		m.Expendable = true
	}
	var err error
	if isNews(r.Kind) {
		err = s.sendNews(tx, r.Case, m)
	} else {
		err = s.sendIDs(tx, m)
	}
	switch {
	case errors.Is(err, domain.Invalid): // it is no member any more
		l.turnToLetter()
	case disclosure.ObstacleIn(err) != 0, errors.Is(err, domain.NotFound):
		l.withhold()
	default:
		return err
	}
	return nil
}

func (s *Service) wordFor(r *row, l RecipientStatus, news News) word {
	w := word{Row: r.ID, Wire: r.Wire, Kind: r.Kind, At: r.At, Things: r.Given[l.Holder].Things, AllUse: r.AllUse}
	w.News = r.newsFor(l, news)
	if l.hasFile() {
		w.First, w.Told, w.Consent = r.First, append(slices.Clone(r.Told), s.cfg.Balai), r.Consent
	}
	w.Retraction = r.Retraction
	if !l.OnlyHide {
		return w
	}
	w.Wire, w.Kind, w.Consent, w.AllUse = digest(r.Wire, "hide"), feature.Hide, "", false // with the wire, the row would tell the kind
	for _, other := range r.Lines {
		if l.hasFile() && other.hasFile() && other.OnlyHide {
			w.Told = append(w.Told, other.Holder)
		}
	}
	return w
}

// sendNews is for a correction or a death, which a restriction holds back.
func (s *Service) sendNews(tx domain.Tx, id domain.CaseID, m peerqueue.Message) error {
	permit, err := disclosure.AuthorizeDisclosure(tx, id, disclosure.Balai(m.To, ""), s.now())
	if err != nil {
		return err
	}
	m.Owner, m.Replaces, m.Vital = string(id), true, true
	if permit.Case().State == domain.HandedOver { // the responsible balai must hear of a death
		m.Expendable = false
	}
	return s.post.Send(tx, permit, m)
}

// sendIDs is for what only protects or erases, and for the answers.
func (s *Service) sendIDs(tx domain.Tx, m peerqueue.Message) error {
	m.Replaces, m.Vital = true, true
	return s.post.Send(tx, disclosure.NothingOfAPerson(), m)
}

func (s *RecipientStatus) turnToLetter() {
	if s.IsOpen() && !s.ByLetter {
		s.State, s.ByLetter = ToWrite, true
	}
}

func (s *RecipientStatus) withhold() {
	if s.IsOpen() {
		s.State = Withheld
	}
}

// changeLine stores what change has made of the line of a balai, if there is one. What changes nothing is not
// answered: two balai that tell each other would never stop.
func (s *Service) changeLine(tx domain.Tx, id string, balai domain.BalaiCode, change func(*row, *RecipientStatus)) error {
	r, found, err := load(tx, id)
	l := r.line(balai)
	if !found || l == nil || !l.isTold() {
		return err
	}
	before, err1 := json.Marshal(r)
	change(&r, l)
	after, err2 := json.Marshal(r)
	if err := cmp.Or(err1, err2); err != nil || bytes.Equal(before, after) {
		return err
	}
	return s.saveFor(tx, &r, balai)
}

// wordDone leaves a word alone that was delivered or has expired: it is said again until its answer is here.
func (s *Service) wordDone(tx domain.Tx, m peerqueue.Message, outcome peerqueue.Outcome) error {
	switch outcome {
	case peerqueue.Delivered, peerqueue.Expired:
		return nil
	case peerqueue.Stopped, peerqueue.Erased:
		return s.changeLine(tx, m.Ref, m.To, func(_ *row, l *RecipientStatus) { l.withhold() })
	}
	return s.changeLine(tx, m.Ref, m.To, func(_ *row, l *RecipientStatus) { l.turnToLetter() })
}

// answer tells a balai what has become of its word. Of a secret case it tells of nobody else, not even without
// a name: that balai may not know of the secret. Nor does it say whether the person is here or before a court.
func (s *Service) answer(tx domain.Tx, r *row, to asker) error {
	c, err := caseHere(tx, r.Case)
	if err != nil {
		return err
	}
	a := answer{Row: to.Row, Name: to.Name, Outcome: r.Outcome, Unknown: to.Unknown}
	a.Lines = r.allLines(func(l RecipientStatus) bool {
		return !l.hasFile() || to.First && l.Holder != to.Balai && !slices.Contains(to.Tells, l.Holder)
	})
	a.Lines = a.Lines[:min(len(a.Lines), maxLines)]
	if c.NeedsGrant() || c.ID == "" && r.Secret {
		a.Outcome, a.Lines = a.together(a.Lines).veiled(), nil
	}
	return s.sendAnswer(tx, to.Balai, a)
}

func (s *Service) sendAnswer(tx domain.Tx, to domain.BalaiCode, a answer) error {
	if err := s.sendIDs(tx, peerqueue.Message{To: to, Kind: kindAnswer, About: "answer to " + a.Row, Body: a}); !errors.Is(err, domain.Invalid) {
		return err
	}
	return nil // it is no member any more
}

// together is done only if all lines are.
func (o Outcome) together(lines []RecipientStatus) Outcome {
	if o.State != Done && o.State != Nothing {
		return o
	}
	if slices.ContainsFunc(lines, RecipientStatus.IsOpen) {
		return Outcome{State: Agreed}
	}
	for _, l := range lines {
		if l.State == Refused {
			o.State, o.Ground = Refused, l.Ground
		}
		if l.BackupsEnd.After(o.BackupsEnd) {
			o.BackupsEnd = l.BackupsEnd
		}
	}
	return o
}

func (o Outcome) veiled() Outcome {
	if o.Ground == InCare || o.Ground == InCourt {
		o.Ground = ByLaw
	}
	return o
}

func (s RecipientStatus) unnamed() RecipientStatus {
	s.Holder, s.Name, s.Via, s.Outcome = "", "", "", s.veiled()
	return s
}

// allLines returns those lines of r that want accepts, each followed by the ones that its holder has told of.
// A balai with the file may be told by two, and stands once: with what it has said to this one itself.
func (r *row) allLines(want func(RecipientStatus) bool) (all []RecipientStatus) {
	answersItself := func(heard RecipientStatus) bool {
		own := r.line(heard.Holder)
		return own != nil && own.isTold() && own.hasFile() && heard.hasFile()
	}
	for _, own := range r.Lines {
		if want(own) {
			all = append(append(all, own), slices.DeleteFunc(slices.Clone(r.Given[own.Holder].Heard), answersItself)...)
		}
	}
	var once []RecipientStatus
	for _, l := range all {
		i := slices.IndexFunc(once, func(o RecipientStatus) bool {
			return o.Holder == l.Holder && l.Holder != "" && o.hasFile() && l.hasFile()
		})
		if i < 0 {
			once = append(once, l)
		} else if once[i].State == Withheld {
			once[i] = l
		}
	}
	return once
}

// hearAnswer believes a balai about itself, also if it has done less than it said before: it may be restored.
func (s *Service) hearAnswer(tx domain.Tx, from domain.BalaiCode, a answer) error {
	if err := a.check(); err != nil {
		return err
	}
	return s.changeLine(tx, a.Row, from, func(r *row, l *RecipientStatus) {
		if r.State == Dropped || s.answersOther(r, *l, a) {
			return
		}
		g := r.Given[from]
		g.Heard = a.Lines
		for i, told := range g.Heard {
			if told.Via == "" {
				g.Heard[i].Via = from
			}
		}
		r.Given[from] = g
		switch {
		case !a.Unknown:
			l.Outcome, l.ByLetter = a.Outcome, false
		case l.ByLetter: // people see to it
		case isOpen(a.State) || a.State == Refused:
			l.Outcome = a.Outcome
		default:
			l.Outcome, l.ByLetter = Outcome{State: ToWrite}, true
		}
	})
}
