package report

import (
	"slices"
	"time"

	"serasi/node/casework"
	"serasi/node/casework/follow"
)

// A digest is all that any month counts of one case. It holds no name, no number of a person and no
// free text, and is not changed once it is made.
type digest struct {
	id     casework.CaseID
	others []casework.CaseID // the episodes whose claims count too, or may come to
	person casework.PersonID
	marks  []mark
	served *servedPerson // nil: the person never was a beneficiary in this case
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
	digests follow.Slab[digest]
	marks   follow.Slab[mark]
	served  follow.Slab[servedPerson]
	spans   follow.Slab[span]
	groups  follow.Slab[string]
	texts   follow.TextSlab
}

func (s *slabs) copy(d digest) *digest {
	d.id, d.person = casework.CaseID(s.texts.Copy(string(d.id))), casework.PersonID(s.texts.Copy(string(d.person)))
	d.marks = s.marks.Copy(d.marks...)
	if d.served != nil {
		d.served = &s.served.Copy(*d.served)[0]
		d.served.spans, d.served.groups = s.spans.Copy(d.served.spans...), s.groups.Copy(d.served.groups...)
	}
	return &s.digests.Copy(d)[0]
}

// digestOf reads a case. It returns nil if no month from the horizon on counts anything of it, and
// reads no further row of a case that was over by then.
func (m *memory) digestOf(tx casework.Tx, c casework.Case) (*digest, error) {
	k := marker{caseFacts: &caseFacts{c: c}, zone: m.zone, calendar: m.calendar, last: forEver}
	k.first = max(k.month(c.Opened), m.horizon)
	k.aftercareDue()
	if hasEnded(c) {
		k.last = max(k.month(c.Ended), k.month(c.Changed))
	}
	switch {
	case k.first > k.last && len(k.marks) == 0:
		return nil, nil
	case k.first > k.last:
		return &digest{id: c.ID, marks: k.marks}, nil
	}
	if err := k.fill(tx, m.keeps, m.balai); err != nil {
		return nil, err
	}
	k.markCasework()
	k.markCare()
	k.markWork()
	d := &digest{id: c.ID, others: k.others, person: k.one, marks: slices.Clone(k.marks)}
	if len(k.spans) > 0 {
		d.served = k.servedPerson()
	}
	return d, nil
}

func hasEnded(c casework.Case) bool {
	return (c.State == casework.Closed || c.State == casework.HandedOver) && !c.Ended.IsZero()
}

func (k *marker) servedPerson() *servedPerson {
	s := &servedPerson{first: k.first, last: k.last, spans: k.spans, born: birthOf(k.p), households: k.households()}
	s.groups = k.groups(s.born.ageGroup(numberOfDay(k.spans[len(k.spans)-1].in.In(k.zone))))
	noted, has := firstNIK(k.p)
	if s.lacksNIK = !has; noted.After(k.p.Created.Add(settling)) {
		s.nikNoted = noted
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
