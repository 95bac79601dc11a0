package report

import (
	"slices"

	"serasi/node/domain"
)

// A presence is a time in which a person was a beneficiary here, in however many
// cases at once: the form counts people. Its digest is of the case that lasts
// longest, which is where the person is found.
type presence struct {
	*digest
	span
	source string // the group in BySource, which goes with how
}

// beneficiaries returns the cases of each person who was ever served, in the order of their first ids.
func (m *memory) beneficiaries() [][]*digest {
	if m.people != nil {
		return m.people
	}
	place := make(map[domain.PersonID]int, len(m.cases))
	for _, d := range m.cases {
		if d.served == nil {
			continue
		}
		if at, met := place[d.person]; met && d.person != "" {
			m.people[at] = append(m.people[at], d)
		} else {
			place[d.person], m.people = len(m.people), append(m.people, []*digest{d})
		}
	}
	return m.people
}

// presences appends those of one person to the empty list. Of two cases that overlap it makes one:
// the person came in with the first, in its way, and left with the last, for its reason.
func (p period) presences(list []presence, cases []*digest) []presence {
	for _, d := range cases {
		for _, s := range d.served.spans {
			if s.in.Before(p.until) && (s.out.IsZero() || !s.out.Before(p.from)) {
				list = append(list, presence{d, s, d.served.sourceOf(s)})
			}
		}
	}
	if len(list) < 2 {
		return list
	}
	return union(list)
}

// asOnePresence counts a person once in a quarter or a year: from their first entry to their last exit.
func asOnePresence(list []presence) []presence {
	if len(list) < 2 {
		return list
	}
	list[0] = list[0].join(list[len(list)-1])
	return list[:1]
}

// union joins what overlaps.
func union(list []presence) (out []presence) {
	slices.SortStableFunc(list, func(a, b presence) int { return a.in.Compare(b.in) })
	for _, next := range list {
		if n := len(out); n > 0 && out[n-1].overlaps(next) {
			out[n-1] = out[n-1].join(next)
			continue
		}
		out = append(out, next)
	}
	return out
}

// overlaps reports whether next, which begins later, begins before p ends.
func (p presence) overlaps(next presence) bool { return p.out.IsZero() || next.in.Before(p.out) }

func (p presence) join(next presence) presence {
	if p.out.IsZero() || !next.out.IsZero() && !next.out.After(p.out) {
		return p
	}
	next.in, next.how, next.source = p.in, p.how, p.source
	return next
}
