package caseload

import (
	"errors"
	"slices"
	"time"

	"serasi/node/cases/privacy"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/disclosure"
	"serasi/node/platform/feature"
)

// Succession is what a case takes along only when its balai merges into another. An ordinary transfer
// refuses a case that is closed or restricted, or whose person has died.
type Succession struct {
	Opened time.Time `json:"opened"`
	Ended  time.Time `json:"ended,omitzero"` // zero: the case is open
	Reason string    `json:"reason,omitempty"`

	Died        domain.Day           `json:"died,omitempty"`
	Restriction *privacy.Restriction `json:"restriction,omitempty"`
	Hold        *privacy.Hold        `json:"hold,omitempty"`

	// Only the offer has these.
	Holders []feature.Holding `json:"holders,omitempty"`
	Ties    []Tie             `json:"ties,omitempty"`
}

// SuccessionOf reads it from a case that this balai is responsible for.
func SuccessionOf(tx domain.Tx, c domain.Case) (*Succession, error) {
	s := &Succession{Opened: c.Opened, Died: c.Died}
	if c.State == domain.Closed {
		s.Ended, s.Reason = c.Ended, c.Reason
	}
	person, personErr := disclosure.Of(tx, c.ID)
	restriction := new(privacy.Restriction)
	isRestricted, restrictionErr := privacy.LimitsTable.Get(tx, c.ID, c.ID, restriction)
	if !isRestricted {
		restriction = nil
	}
	hold, holdErr := privacy.FirstHold(tx, c.ID)
	if restriction == nil && person.Restricted { // the case in which the person asked may move days later
		restriction = &privacy.Restriction{Since: c.Changed, Why: privacy.RestrictedThere}
	}
	s.Restriction, s.Hold = restriction, hold
	return s, errors.Join(personErr, restrictionErr, holdErr)
}

func (s *Succession) check() []domain.FieldError {
	if s == nil {
		return nil
	}
	var f domain.Checker
	f.Text("reason", s.Reason, domain.MaxValue)
	f.Day("died", s.Died)
	if s.Restriction != nil {
		f.Prose("restriction", s.Restriction.Why, domain.MaxText, false)
	}
	if s.Hold != nil {
		f.Prose("hold", s.Hold.Needed+s.Hold.Paper, domain.MaxText, false)
	}
	if n := len(s.Holders) + len(s.Ties); n > domain.MaxRows {
		f.Addf("holders", "are %d; at most %d are possible", n, domain.MaxRows)
		return f
	}
	for i, h := range s.Holders {
		f.Within(domain.IndexedFieldName("holders", i), checkInherited(h))
	}
	for i, t := range s.Ties {
		f.Within(domain.IndexedFieldName("ties", i), t.check())
	}
	return f
}

// checkInherited demands a name, so that a merged balai cannot make its successor send messages to another node.
func checkInherited(h feature.Holding) []domain.FieldError {
	var f domain.Checker
	f.NeedBalai("holder", h.Holder)
	f.NeedBalai("givenBy", h.GivenBy)
	f.Need("partner", h.Partner, domain.MaxText)
	f.Text("ref", h.Way+h.Ref+h.Proof+h.Paper+string(h.FormerCode)+string(h.Basis), domain.MaxText)
	if h.Way == feature.TheFile {
		f.Addf("way", "cannot be the case file")
	}
	return f
}

// BeginSuccession marks a transfer as part of a merger. Freeze then also takes a closed case.
func BeginSuccession(tx domain.Tx, id domain.CaseID, h domain.HandoffID, now time.Time) error {
	c, err := domain.CaseOf(tx, id)
	if err != nil {
		return err
	}
	s, err := SuccessionOf(tx, c)
	if err != nil {
		return err
	}
	f := &caseTx{tx: tx, c: c, now: now}
	return f.noteSuccession(h, s)
}

// noteSuccession keeps the dates with the transfer, for its moves.
func (f *caseTx) noteSuccession(h domain.HandoffID, s *Succession) error {
	l, err := f.linkOf(h)
	if err != nil || l.Succession != nil {
		return err
	}
	l.Succession = &Succession{Opened: s.Opened, Ended: s.Ended, Reason: s.Reason}
	return put(f.tx, CaseHandoffsTable, f.c.ID, string(h), l)
}

// lateSuccession is for the addenda of a merger's transfer: a restriction may have come after the file was packed.
func lateSuccession(tx domain.Tx, c domain.Case, h domain.HandoffID) (*Succession, error) {
	l, err := CaseHandoffsTable.Row(tx, c.ID, h)
	if err != nil || l.Succession == nil || l.Stage != linkGone {
		return nil, err
	}
	return SuccessionOf(tx, c)
}

// succession takes over the tables that move only in a merger, if h is part of one.
func (m *merger) succession(h domain.HandoffID, s *Succession) error {
	l, err := m.linkOf(h)
	if err != nil || s == nil || l.Succession == nil {
		return err
	}
	// A death comes first, because the holders and the person's other records have heard of it already.
	if err := m.inheritStanding(s); err != nil {
		return err
	}
	for _, holder := range s.Holders {
		if err := m.addIfMissing(feature.HoldersTable, linkDigest(string(holder.Holder), holder.Way, holder.Ref), holder); err != nil {
			return err
		}
	}
	for _, t := range s.Ties {
		if err := m.restoreTie(t); err != nil {
			return err
		}
	}
	return nil
}

// inheritStanding takes over the restriction, the legal hold and the death.
func (m *merger) inheritStanding(s *Succession) (err error) {
	id := m.c.ID
	if r := s.Restriction; r != nil {
		err = m.addIfMissing(privacy.LimitsTable, string(id), privacy.Restriction{Case: id, Since: r.Since, Why: r.Why, Source: r.Source})
		if err != nil {
			return err
		}
	}
	if s.Hold != nil {
		isNew, err := privacy.InheritHold(m.tx, id, *s.Hold)
		if err != nil {
			return err
		}
		m.added = m.added || isNew
	}
	if s.Died == "" || m.c.Died != "" {
		return nil
	}
	return m.noteDeath(s.Died, m.now)
}

// MergerArrival reports whether c last came here in a merger. oldBed is where the person slept at the merged
// balai, and empty if they did not live there or have been given a bed since.
func MergerArrival(tx domain.Tx, c domain.Case, here domain.BalaiCode) (merged bool, oldBed string, _ error) {
	merged, old, err := stayBeforeMerger(tx, c, here)
	return merged, old.Place, err
}

// stayBeforeMerger is MergerArrival with the whole stay.
func stayBeforeMerger(tx domain.Tx, c domain.Case, here domain.BalaiCode) (merged bool, _ care.Stay, _ error) {
	if c.From == "" || c.State != domain.Open && c.State != domain.OnOffer {
		return false, care.Stay{}, nil
	}
	links, err := CaseHandoffsTable.Rows(tx, c.ID)
	if err != nil {
		return false, care.Stay{}, err
	}
	var last HandoffLink
	for _, l := range links {
		if l.Stage == linkReceived && !l.At.Before(last.At) {
			last = l
		}
	}
	if last.Succession == nil {
		return false, care.Stay{}, nil
	}
	stays, err := care.RecordsOf(tx, care.StaysTable, c.ID)
	if err != nil {
		return false, care.Stay{}, err
	}
	// Either balai may have ended the stay, each in its own time zone.
	eve := domain.DayOf(c.Opened.UTC()).Plus(-1)
	for _, old := range stays {
		endedByMerger := old.Data.Until == "" || old.Data.Left == "pindah balai" && old.Data.Until >= eve
		replaces := func(r care.Record[care.Stay]) bool {
			return r.Balai == here && (r.Data.Until == "" || r.Data.Until >= old.Data.Until)
		}
		if old.Balai == c.From && endedByMerger && !slices.ContainsFunc(stays, replaces) {
			return true, old.Data, nil
		}
	}
	return true, care.Stay{}, nil
}

func (l HandoffLink) movesClosedCase() bool {
	return l.Succession != nil && !l.Succession.Ended.IsZero()
}

// moveClosedCase applies t to a closed case. It stays closed with its dates, and gets no step that a report
// would count as a person who came or left.
func (f *caseTx) moveClosedCase(t *custodyMove, s Succession) {
	stage := f.c.Stage
	t.set(&f.c)
	f.c.Ended, f.c.Reason = s.Ended, s.Reason
	switch t.to {
	case linkThawed:
		f.c.State = domain.Closed
	case linkGone:
		f.c.Stage = stage
		t.step.What, t.step.Words = domain.WasEdited, "Arsip diserahkan kepada "+string(f.c.To)+" karena penggabungan balai."
	case linkReceived:
		f.c.State = domain.Closed
		if s.Opened.Before(f.c.Opened) {
			f.c.Opened = s.Opened
		}
		t.step.What, t.step.Words = domain.WasEdited, "Arsip diterima dari "+string(f.c.From)+" karena penggabungan balai."
	}
}
