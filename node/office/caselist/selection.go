package caselist

import (
	"cmp"
	"iter"
	"maps"
	"slices"
	"time"

	"github.com/RoaringBitmap/roaring/v2"

	"serasi/node/domain"
	"serasi/node/domain/input/spelling"
	"serasi/node/office/tasklist"
)

// A request is one user's view of the index.
type request struct {
	*index
	*catalogue
	reader  *domain.GuardedTx
	by      domain.Actor
	visible visibility
	tasks   tasklist.Listing
	now     time.Time
	today   day
	date    calendarDate // of today

	taskColumns map[*attribute]bitmaps
}

// A selection is the cases that meet some conditions. The conditions also say which of their events count.
type selection struct {
	*request
	cases      *roaring.Bitmap
	conditions []*condition
	onEvents   [eventKinds][]*condition

	period      []*condition // those on Served. Services outside the period do not count.
	from, until day          // the whole months of the period; until is the day after them
}

func (req *request) filter(conditions []Condition) (selection, error) {
	s := selection{request: req, cases: req.visible.at(onCard)}
	for _, given := range conditions {
		a, err := req.attribute(given.Attribute)
		if err != nil {
			return s, err
		}
		c, err := req.parseCondition(a, given.Values...)
		if err != nil {
			return s, err
		}
		s = s.assuming(c)
	}
	if !slices.ContainsFunc(s.conditions, func(c *condition) bool { return c.name == Status && slices.Contains(c.codes, inError) }) {
		s.cases = req.withoutMistakes(s.cases)
	}
	// Bitmaps go first, so that fewer cases have to be looked at one by one.
	for _, scanned := range []bool{false, true} {
		for _, c := range s.conditions {
			if c.isScanned() == scanned {
				s.cases = s.matching(c)
			}
		}
	}
	return s, nil
}

// withoutMistakes leaves out the cases that were registered by mistake, as the report does.
func (x *index) withoutMistakes(cases *roaring.Bitmap) *roaring.Bitmap {
	if mistaken := x.columns[Status][onCard][codeValue(inError)]; mistaken != nil {
		return roaring.AndNot(cases, mistaken)
	}
	return cases
}

func (s *selection) limitsEvents() bool {
	return slices.ContainsFunc(s.conditions, func(c *condition) bool { return c.events != noEvents })
}

func (a *attribute) isScanned() bool { return a.computed != nil || a.ofEvent != nil }

// assuming adds a condition, and leaves the cases as they are.
func (s selection) assuming(c *condition) selection {
	s.conditions = append(slices.Clip(s.conditions), c)
	s.onEvents[c.events] = append(slices.Clip(s.onEvents[c.events]), c)
	if c.name != Served || len(c.intervals) == 0 || len(c.codes) > 0 {
		return s
	}
	if s.period == nil {
		s.from, s.until = 0, s.today.firstOfMonth(1)
	}
	s.period = append(slices.Clip(s.period), c)
	low, high := float64(s.until-1), float64(s.from)
	for _, i := range c.intervals {
		low, high = min(low, i.low), max(high, i.high)
	}
	s.from = day(max(low, float64(s.from))).firstOfMonth(0)
	s.until = day(min(high, float64(s.until-1))).firstOfMonth(1)
	return s
}

func (s *selection) inPeriod(v value) bool {
	for _, c := range s.period {
		if !c.accepts(v) {
			return false
		}
	}
	return true
}

// wants reports whether an event meets all conditions on its kind.
func (s *selection) wants(kind eventKind, e event) bool {
	for _, c := range s.onEvents[kind] {
		if !c.accepts(c.ofEvent(s.request, e)) {
			return false
		}
	}
	return kind == stays || s.inPeriod(e.first.value())
}

// matching returns those of the cases that meet one of the selection's conditions.
func (s *selection) matching(c *condition) *roaring.Bitmap {
	if !c.isScanned() {
		return s.matchingBitmaps(c)
	}
	found := make([]uint64, s.cases.DenseSize())
	s.scan(c.attribute, func(n uint32, v value) {
		if c.accepts(v) {
			found[n/64] |= 1 << (n % 64)
		}
	})
	matches := roaring.FromDense(found, true)
	if c.accepts(hidden) {
		matches.Or(roaring.AndNot(s.cases, s.visible.at(c.level)))
	}
	return matches
}

func (s *selection) matchingBitmaps(c *condition) *roaring.Bitmap {
	if c.accepts(unknown) || c.accepts(hidden) { // no bitmap is kept for these
		return c.accepted(s.partition(c.attribute))
	}
	var parts []*roaring.Bitmap
	for l, values := range s.column(c.attribute) {
		cases := c.accepted(values)
		cases.And(s.visible.at(l))
		parts = append(parts, cases)
	}
	matches := union(parts)
	matches.And(s.readable(c.attribute))
	return matches
}

// accepted returns a new bitmap of the cases in the groups that meet c.
func (c *condition) accepted(groups bitmaps) *roaring.Bitmap {
	var parts []*roaring.Bitmap
	for v, cases := range groups {
		if c.accepts(v) {
			parts = append(parts, cases)
		}
	}
	return union(parts)
}

// readable returns the cases in which the user may read an attribute. The result must not be changed.
func (s *selection) readable(a *attribute) *roaring.Bitmap {
	return within(s.cases, s.visible.at(a.level))
}

// within is roaring.And, but returns cases itself if all are in limit, as they usually are.
func within(cases, limit *roaring.Bitmap) *roaring.Bitmap {
	if cases.AndCardinality(limit) == cases.GetCardinality() {
		return cases
	}
	return roaring.And(cases, limit)
}

// union is roaring.FastOr for many sparse bitmaps, which that would merge one by one as sorted arrays.
func union(parts []*roaring.Bitmap) *roaring.Bitmap {
	if len(parts) == 1 {
		return parts[0].Clone()
	}
	var size uint64
	for _, part := range parts {
		size = max(size, part.DenseSize())
	}
	words, scratch := make([]uint64, size), make([]uint64, size)
	for _, part := range parts {
		clear(scratch)
		part.WriteDenseTo(scratch)
		for i, word := range scratch {
			words[i] |= word
		}
	}
	return roaring.FromDense(words, true)
}

// scan yields the values of a computed attribute, or those of the wanted events, where the user may read them.
// With partition and matchingBitmaps it is the only way to the values of an attribute.
func (s *selection) scan(a *attribute, yield func(n uint32, v value)) {
	wantsNone := !slices.ContainsFunc(s.onEvents[a.events], func(c *condition) bool { return !c.accepts(unknown) })
	for n := range positions(s.readable(a)) {
		r := &s.rows[n]
		if a.computed != nil {
			yield(n, a.computed(s, r))
			continue
		}
		hasNone := true
		for _, e := range r.events(a.events) {
			hasNone = hasNone && a.events != stays && !s.inPeriod(e.first.value())
			if s.wants(a.events, e) {
				yield(n, a.ofEvent(s.request, e))
			}
		}
		if hasNone && wantsNone {
			yield(n, unknown)
		}
	}
}

// positions is roaring.Values in batches, which spares the calls into the library for each case.
func positions(cases *roaring.Bitmap) iter.Seq[uint32] {
	return func(yield func(uint32) bool) {
		all, batch := cases.ManyIterator(), make([]uint32, 256)
		for size := all.NextMany(batch); size > 0; size = all.NextMany(batch) {
			for _, n := range batch[:size] {
				if !yield(n) {
					return
				}
			}
		}
	}
}

// partition groups the cases by their values. Every case is in at least one group, and no group is empty.
func (s *selection) partition(a *attribute) bitmaps {
	groups := bitmaps{}
	if a.isScanned() {
		s.scan(a, func(n uint32, v value) { bitmapIn(groups, v).Add(n) })
	} else {
		readable := s.readable(a)
		for l, values := range s.column(a) {
			addIntersections(groups, values, within(readable, s.visible.at(l)))
		}
		groups[unknown] = roaring.AndNot(readable, union(slices.Collect(maps.Values(groups))))
	}
	groups[hidden] = roaring.AndNot(s.cases, s.visible.at(a.level))
	maps.DeleteFunc(groups, func(_ value, cases *roaring.Bitmap) bool { return cases.IsEmpty() })
	return groups
}

func addIntersections(groups, values bitmaps, limit *roaring.Bitmap) {
	for v, cases := range values {
		if !cases.Intersects(limit) {
			continue
		}
		part := roaring.And(cases, limit)
		if groups[v] != nil {
			part.Or(groups[v])
		}
		groups[v] = part
	}
}

func (req *request) column(a *attribute) map[level]bitmaps {
	if a.fromTasks == nil {
		return req.columns[a.name]
	}
	if req.taskColumns == nil {
		req.taskColumns = map[*attribute]bitmaps{}
	}
	if req.taskColumns[a] == nil {
		req.taskColumns[a] = a.fromTasks(req)
	}
	return map[level]bitmaps{a.level: req.taskColumns[a]}
}

func (req *request) worklists() bitmaps {
	lists := bitmaps{}
	req.tasks.EachGroup(func(filters []string, ids []domain.CaseID) {
		cases := req.bitmapOf(ids)
		for _, name := range filters {
			bitmapIn(lists, codeValue(name)).Or(cases)
		}
	})
	return lists
}

func (req *request) risks() bitmaps {
	risks := bitmaps{}
	for id, kinds := range req.tasks.Dangers {
		for _, kind := range kinds {
			bitmapIn(risks, codeValue(string(kind.Known()))).Or(req.bitmapOf([]domain.CaseID{id}))
		}
	}
	return risks
}

// A group is the cases with one value.
type group struct {
	value
	shown AttributeValue
	cases *roaring.Bitmap
}

// ordered lists groups as people expect them, with those that have no value last.
func (req *request) ordered(a *attribute, groups bitmaps) []group {
	list := make([]group, 0, len(groups))
	for v, cases := range groups {
		list = append(list, group{v, req.present(a, v), cases})
	}
	last := map[string]int{Unknown: 1, Hidden: 2}
	slices.SortFunc(list, func(g, h group) int {
		return cmp.Or(
			last[g.code]-last[h.code],
			cmp.Compare(g.low, h.low),
			a.choices.position(g.code)-a.choices.position(h.code),
			spelling.CompareLabels(g.shown.Label, h.shown.Label),
			cmp.Compare(g.code, h.code),
		)
	})
	return list
}

// people counts a person with several cases once, where the user can know that the cases are of one person.
func (s *selection) people() int {
	count := int(s.cases.GetCardinality())
	if !s.cases.Intersects(s.linked) {
		return count
	}
	met := map[domain.PersonID]bool{}
	for n := range roaring.Values(roaring.FastAnd(s.linked, s.cases, s.visible.at(inReport))) {
		if met[s.links[n]] {
			count--
		}
		met[s.links[n]] = true
	}
	return count
}
