package caselist

import (
	"bytes"
	"cmp"
	"slices"
	"strings"

	"github.com/RoaringBitmap/roaring/v2"

	"serasi/node/domain"
)

// ByName sorts by the name or the initials that the user sees. The index holds no names, so it is no attribute.
const ByName = "name"

// maxSortedByName bounds how many cases one request reads.
const maxSortedByName = 5000

// sorted returns the cases in an order. Those without a value for it come last.
func (s *selection) sorted(order string) ([]uint32, error) {
	name, descending := strings.CutPrefix(order, "-")
	switch name {
	case "":
		return s.sortedByUrgency(), nil
	case ByName:
		return s.sortedByName(descending)
	}
	a, err := s.attribute(name)
	if err != nil {
		return nil, err
	}
	groups := s.groupsWithValues(a)
	if descending {
		slices.Reverse(groups)
	}
	var list []uint32
	rest := s.cases.Clone()
	for _, g := range groups {
		list = append(list, s.newestFirst(roaring.And(g.cases, rest))...)
		rest.AndNot(g.cases)
	}
	return append(list, s.newestFirst(rest)...), nil
}

func (x *index) newestFirst(cases *roaring.Bitmap) []uint32 {
	list := cases.ToArray()
	slices.SortFunc(list, func(m, n uint32) int {
		a, b := &x.rows[m], &x.rows[n]
		if a.changed != b.changed {
			return cmp.Compare(b.changed, a.changed)
		}
		return bytes.Compare(a.id[:], b.id[:])
	})
	return list
}

func (s *selection) sortedByUrgency() (list []uint32) {
	rest := s.cases.Clone()
	open := s.tasks.ByUrgency(func(id domain.CaseID) bool {
		n, known := s.positions[keyOf(id)]
		return known && rest.CheckedRemove(n)
	})
	for _, id := range open {
		list = append(list, s.positions[keyOf(id)])
	}
	return append(list, s.newestFirst(rest)...)
}

func (s *selection) sortedByName(descending bool) ([]uint32, error) {
	if s.cases.GetCardinality() > maxSortedByName {
		return nil, domain.Invalid.Because("at most %d cases can be sorted by name: add a filter", maxSortedByName)
	}
	list, names := s.newestFirst(s.cases), map[uint32]string{}
	for _, n := range list {
		c, found, err := s.reader.Listed(domain.Find, s.rows[n].id.caseID())
		var p domain.Person
		if found {
			p, err = domain.PersonOf(s.reader, c)
		}
		if err != nil {
			return nil, err
		}
		names[n] = foldText(domain.CardOf(c, p, s.visible.at(inFile).Contains(n), s.now).Name)
	}
	slices.SortStableFunc(list, func(m, n uint32) int { return cmp.Compare(names[m], names[n]) })
	if descending {
		slices.Reverse(list)
	}
	return list, nil
}
