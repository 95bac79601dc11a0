package caseload

import (
	"cmp"
	"slices"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
)

// Attach adds what the balai at the other end wrote while the case was on its
// way. blobs holds the contents of the documents that are new here.
//
// The error is Invalid if a is not well formed, NotFound if there is no case.
func (cs *Cases) Attach(tx domain.Tx, id domain.CaseID, from domain.BalaiCode, a Addenda, blobs map[domain.DocumentID]string) error {
	if err := domain.JoinFieldErrors(a.Check()...); err != nil {
		return err
	}
	f, err := cs.loadCase(tx, id, "")
	if err != nil {
		return err
	}
	m, err := newMerger(f, from, blobs)
	if err != nil {
		return err
	}
	return f.fromOtherBalai(func() error { return m.addenda(a) })
}

func (m *merger) addenda(a Addenda) error {
	for _, part := range []func() error{
		func() error { return m.recallConfidentiality(a.ToldGroups) },
		func() error { return m.confidentiality(a.NewGroups) },
		func() error { return m.person(domain.Person{Claims: a.Claims}, false) },
		func() error { return m.lateNotes(a.Notes) },
		func() error { return m.documents(a.Documents) },
		func() error { return m.consents(a.Consents) },
		func() error { return m.filled(a.Filled) },
		func() error { return m.care(a.Care) },
		func() error { return m.letters(a.Letters) },
		func() error { return m.retractions(a.Retractions) },
		func() error { return m.succession(a.Handoff, a.Succession) },
	} {
		if err := part(); err != nil {
			return err
		}
	}
	if m.added {
		if err := m.Save(true); err != nil {
			return err
		}
	}
	if a.NewDeath != nil {
		if err := m.takeDeath(*a.NewDeath, m.from); err != nil {
			return err
		}
	}
	return m.takeDeathEntry(a.ToldDeath)
}

// Adopt puts a case that another balai sends into the store, as arriving, with
// a number of this balai. A case that comes back keeps its id and its rows, and
// gets what is new. The same bundle again adds nothing.
//
// The error is Invalid if the bundle is not well formed or a document has no content, Conflict if
// this balai is responsible for the case already. An outdated bundle (Arrival.Old) of a case that
// is here only adds its rows.
func (cs *Cases) Adopt(tx domain.Tx, b Bundle, a Arrival) (domain.Case, error) {
	if err := domain.JoinFieldErrors(b.Check()...); err != nil {
		return domain.Case{}, err
	}
	f, fresh, err := cs.caseForBundle(tx, b, a)
	if err != nil {
		return domain.Case{}, err
	}
	l, err := f.linkOf(a.Handoff)
	if err != nil {
		return f.c, err
	}
	if l.Stage != linkNone && l.Stage != linkArriving {
		return f.c, nil // it was here and has moved on
	}
	m, err := newMerger(f, a.From, a.Blobs)
	if err != nil {
		return f.c, err
	}
	if err := m.wholeFile(b, a, fresh); err != nil {
		return f.c, err
	}
	if a.Old && !fresh {
		if err := f.setLink(a.Handoff, linkReceived); err != nil || !m.added {
			return f.c, err
		}
		return f.c, f.Save(true)
	}
	if err := m.keepChanges(b, a.Handoff); err != nil {
		return f.c, err
	}
	if b.Succession != nil {
		if err := f.noteSuccession(a.Handoff, b.Succession); err != nil {
			return f.c, err
		}
	}
	t := custodyMove{
		handoff: a.Handoff,
		from:    linkNone,
		to:      linkArriving,
		state:   domain.Arriving,
		step:    domain.HistoryEntry{What: domain.Came, Other: a.From},
		set:     func(c *domain.Case) { *c = arriving(*c, b, a) },
	}
	done, err := f.applyMove(t)
	if err != nil {
		return f.c, err
	}
	if done {
		err = m.succession(a.Handoff, b.Succession)
		if err != nil {
			return f.c, err
		}
		return f.c, cs.recordCustody(tx, f.c, t)
	}
	if m.added {
		err = f.Save(true)
	}
	return f.c, err
}

func (m *merger) wholeFile(b Bundle, a Arrival, fresh bool) error {
	if err := m.holds(b, a); err != nil {
		return err
	}
	switch {
	case fresh:
		return m.bundle(b, true)
	case a.Old:
		return m.fromOtherBalai(func() error { return m.bundle(b, false) })
	}
	return m.fromOtherBalai(func() error { return m.referredAgain(b, a.Handoff) })
}

// holds takes the holds on erasure of a file. One that comes again renews no hold that staff here have ended.
func (m *merger) holds(b Bundle, a Arrival) error {
	list, err := m.inheritOwnHold(b)
	if err != nil {
		return err
	}
	link, err := m.linkOf(a.Handoff)
	if err != nil {
		return err
	}
	if link.Stage == linkNone && !a.Old {
		return privacy.TakeHoldsOfFile(m.tx, m.c.ID, m.cfg.Balai, list)
	}
	_, err = privacy.TakeHoldNews(m.tx, m.c.ID, m.cfg.Balai, list, m.now)
	return err
}

// inheritOwnHold makes the hold that a merged balai has recorded its successor's own. It returns the holds of b that are left.
func (m *merger) inheritOwnHold(b Bundle) ([]privacy.SentHold, error) {
	i := slices.IndexFunc(b.Holds, func(h privacy.SentHold) bool { return h.Origin == b.Balai })
	if b.Succession == nil || i < 0 {
		return b.Holds, nil
	}
	own := b.Holds[i]
	isInherited, err := privacy.InheritHold(m.tx, m.c.ID, privacy.Hold{Since: own.Since, NewHold: own.NewHold})
	if err != nil {
		return nil, err
	}
	if !isInherited {
		return b.Holds, nil
	}
	return slices.Delete(slices.Clone(b.Holds), i, i+1), nil
}

// caseForBundle returns the case here that b is about: the one that left, or a new
// one. A case that was erased here comes back only if the caller has given it a new id.
func (cs *Cases) caseForBundle(tx domain.Tx, b Bundle, a Arrival) (*caseTx, bool, error) {
	id, known, err := cs.Place(tx, b.Case.Handle)
	if err != nil {
		return nil, false, err
	}
	replacesErased := known && a.Case != id && caseErased(tx, id)
	if known && !replacesErased {
		f, err := cs.loadCase(tx, id, "")
		return f, false, err
	}
	if !domain.IsID(string(a.Case)) {
		return nil, false, domain.Invalid.Because("a new case needs an id")
	}
	if !caseErased(tx, a.Case) {
		return nil, false, domain.Conflict.Because("the id of a new case is taken")
	}
	f := &caseTx{Cases: cs, tx: tx, now: cs.now()}
	f.c = domain.Case{
		ID:     a.Case,
		Handle: b.Case.Handle,
		State:  domain.Arriving,
		Opened: f.now,
		Source: domain.FromBalai,
	}
	if err := f.numbers.Number(f); err != nil {
		return nil, false, err
	}
	return f, true, nil
}

// arriving is c with what b says of it. What only this balai knows stays: id,
// number, register, who has it. Secrecy groups add up and never fall away, and those of
// the categories are among them unless somebody there took the case out, with a reason.
func arriving(c domain.Case, b Bundle, a Arrival) domain.Case {
	t := b.AssessedCase()
	c.Handoff, c.From, c.To, c.Epoch = a.Handoff, a.From, "", max(c.Epoch, a.Epoch)
	c.Stage, c.Mode, c.Cluster, c.PPKS, c.Ragam = t.Stage, t.Mode, t.Cluster, t.PPKS, t.Ragam
	c.Urgency, c.Basis, c.Need, c.NumberThere = t.Urgency, t.Basis, t.Need, t.Number
	c.FormerNumber = cmp.Or(c.FormerNumber, t.FormerNumber)
	if alert, said := b.alert(); said {
		c.Alert = alert
	}
	c.Confidentiality, c.Hidden = union(c.Confidentiality, t.Groups()), false
	c.Cleared, c.Assessed = t.Cleared, t.Assessed
	c = c.WithConfidentiality(domain.Case{})
	c.Assessed = nil // as stored, or the same packet a second time would count as a change
	slices.Sort(c.Confidentiality)
	return c
}

// union returns a copy of list with those items of more that it lacks.
func union[T comparable](list, more []T) []T {
	list = slices.Clone(list)
	for _, v := range more {
		if !slices.Contains(list, v) {
			list = append(list, v)
		}
	}
	return list
}
