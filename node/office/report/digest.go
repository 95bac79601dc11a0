package report

import (
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/rowcache"
)

// A digest is all that any month counts of one case. It holds no name, no number of a person and no
// free text, and is not changed once it is made.
type digest struct {
	id     domain.CaseID
	person domain.PersonID
	marks  []mark
	served *servedPerson // nil: the person never was a beneficiary in this case

	entered dayNumber // when the case was first stored here
}

// A servedPerson is what the four columns and their breakdowns need.
type servedPerson struct {
	first, last monthNumber // in which the case counts
	spans       []span
	groups      []string // in each of Breakdowns, with the age at the beginning of the last span
	born        birth
	nikNoted    time.Time // when a NIK was written down, if that was not at the registration
	households  []household
	lacksNIK    bool
}

func (s *servedPerson) countsIn(month monthNumber) bool {
	return s != nil && s.first <= month && month <= s.last
}

// slabs are where the digests lie that were read together.
type slabs struct {
	digests rowcache.Slab[digest]
	marks   rowcache.Slab[mark]
	served  rowcache.Slab[servedPerson]
	spans   rowcache.Slab[span]
	groups  rowcache.Slab[string]
	texts   rowcache.TextSlab
}

func (s *slabs) copy(d digest) *digest {
	d.id, d.person = domain.CaseID(s.texts.Copy(string(d.id))), domain.PersonID(s.texts.Copy(string(d.person)))
	d.marks = s.marks.Copy(d.marks...)
	if d.served != nil {
		d.served = &s.served.Copy(*d.served)[0]
		d.served.spans, d.served.groups = s.spans.Copy(d.served.spans...), s.groups.Copy(d.served.groups...)
	}
	return &s.digests.Copy(d)[0]
}

// read returns the digest of a case, or nil if no month from the horizon on counts anything of it.
func (m *memory) read(tx domain.Tx, c domain.Case) (*digest, error) {
	if over, err := m.wasOverAtHorizon(tx, c); err != nil || over {
		m.hasOlderCases = m.hasOlderCases || over
		return nil, err
	}
	return m.digestOf(tx, c)
}

// digestOf returns nil if the person of the case never came, or already counts as erased.
func (m *memory) digestOf(tx domain.Tx, c domain.Case) (*digest, error) {
	if isErased, err := countedAsErasedTable.Get(tx, c.ID, c.ID, new(bool)); err != nil || isErased {
		return nil, err
	}
	if came, err := cameHere(tx, c, m.balai); err != nil || !came {
		return nil, err
	}
	k := marker{caseFacts: &caseFacts{c: c}, zone: m.zone, calendar: m.calendar, assessment: m.assessment, first: m.horizon}
	if err := k.fill(tx, m.balai); err != nil {
		return nil, err
	}
	k.markCasework()
	k.markCare()
	if err := k.aftercareDue(tx); err != nil {
		return nil, err
	}
	k.markWork()
	k.markDoubts()
	d := &digest{id: c.ID, person: k.one, marks: slices.Clone(k.marks)}
	if !k.entered.IsZero() {
		d.entered = numberOfDay(k.entered.In(m.zone))
	}
	if len(k.spans) > 0 {
		d.served = k.servedPerson()
	}
	return d, nil
}

// wasOverAtHorizon spares reading the rows of most old cases. Only aftercare and an awaited device outlast the last entry.
func (m *memory) wasOverAtHorizon(tx domain.Tx, c domain.Case) (bool, error) {
	lastVisit := numberOfMonth(c.Ended.In(m.zone)) + monthNumber(slices.Max(care.AftercareMonths))
	if !hasEnded(c) || max(lastVisit, numberOfMonth(c.Changed.In(m.zone))) >= m.horizon {
		return false, nil
	}
	r := &careReader{tx: tx, id: c.ID}
	provisions := readRecords(r, care.ProvisionsTable)
	return !slices.ContainsFunc(provisions, func(p care.Record[care.Provision]) bool { return p.Data.IsAwaited() }), r.err
}

func hasEnded(c domain.Case) bool {
	return (c.State == domain.Closed || c.State == domain.HandedOver) && !c.Ended.IsZero()
}

func (k *marker) servedPerson() *servedPerson {
	s := &servedPerson{first: k.month(k.spans[0].in), last: forEver, spans: k.spans, born: birthOf(k.p), households: k.households()}
	s.groups = k.groups(s.born.ageGroup(numberOfDay(k.spans[len(k.spans)-1].in.In(k.zone))))
	if left := k.spans[len(k.spans)-1].out; !left.IsZero() {
		s.last = k.month(left)
	}
	s.lacksNIK = k.nik.Value == ""
	if k.gotNIKLater() {
		s.nikNoted = k.nik.At
	}
	return s
}

// partIn returns what the balai's report of one month takes from d, which may be nil.
func (d *digest) partIn(month monthNumber) (part digest) {
	if d == nil {
		return part
	}
	for _, m := range d.marks {
		if m.countsIn(month) && m.kind != worked {
			m.first, m.last = month, month
			part.person, part.marks = d.person, append(part.marks, m)
		}
	}
	if d.served.countsIn(month) {
		part.person, part.served = d.person, d.served
	}
	return part
}
