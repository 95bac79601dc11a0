package caselist

import (
	"context"
	"math"

	"github.com/RoaringBitmap/roaring/v2"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
)

// What a count can measure. Services, Rupiah and Devices are added up. Any other Number attribute is averaged.
const (
	People   = "people"
	Services = "services"
	Rupiah   = "rupiah"
	Devices  = "devices"
	Stay     = "stay"
)

// maxCells bounds the table of a count by two attributes.
const maxCells = 5000

// A CaseCount is a table of figures. A person with several values counts in each of their groups, and once in a total.
type CaseCount struct {
	Scope   ListScope   `json:"scope"`
	Total   CountFigure `json:"total"`
	Rows    []CountRow  `json:"rows" doc:"By the first attribute"`
	Columns []CountRow  `json:"columns" doc:"By the second attribute"`
}

// A CountRow is one group. Its value, added to the filter, lists its people.
type CountRow struct {
	Group AttributeValue `json:"group"`
	Total CountFigure    `json:"total"`
	Cells []CountFigure  `json:"cells,omitempty" doc:"One for each column"`
}

// A CountFigure is the measure of some people.
type CountFigure struct {
	Value  float64 `json:"value"`
	People int     `json:"people" doc:"How many it rests on. An average of nobody is not known"`
}

// Count measures the matches of q, grouped by q.By. The error is Forbidden or Invalid.
func (s *Service) Count(ctx context.Context, by domain.Actor, q Query, lang domain.Language) (count CaseCount, err error) {
	err = s.ask(ctx, by, q, lang, "count", func(matches selection) error {
		axes, measure, err := matches.layout(q)
		if err != nil {
			return err
		}
		count, err = matches.count(q, axes, measure)
		return err
	})
	return stored.ZeroOnError(count, err)
}

// layout returns a nil measure for People.
func (c *catalogue) layout(q Query) (axes []*attribute, measure *attribute, err error) {
	if len(q.By) > 2 {
		return nil, nil, invalid("may count by at most two attributes")
	}
	axes, err = c.attributes(q.By)
	if err != nil || q.Measure == "" || q.Measure == People {
		return axes, nil, err
	}
	measure, err = c.attribute(q.Measure)
	if err == nil && measure.kind != Number {
		err = invalid("can measure only people or an attribute that is a number")
	}
	return axes, measure, err
}

// fewCases is the size up to which a figure tells of single people, so that their audit trails get the read.
const fewCases = 5

// figure is measure for a figure that is shown.
func (s *selection) figure(q Query, measure *attribute) CountFigure {
	s.showIfFew(q)
	return s.measure(measure)
}

func (s *selection) showIfFew(q Query) {
	if n := s.cases.GetCardinality(); n > 0 && n <= fewCases {
		s.show(q, s.cases.ToArray())
	}
}

func (s *selection) count(q Query, axes []*attribute, measure *attribute) (CaseCount, error) {
	count := CaseCount{Total: s.figure(q, measure)}
	if measure == nil {
		count.Scope = s.scope()
	} else {
		count.Scope = s.scope(measure)
	}
	count.Scope.Drafts = s.drafts(append([]*attribute{measure}, axes...)...)
	var splits [2][]subset
	for i, a := range axes {
		splits[i] = s.split(a, measure)
	}
	rows, columns := splits[0], splits[1]
	if len(rows)*len(columns) > maxCells {
		return count, domain.Invalid.Because("this table would have more than %d cells: add a filter, or count by one attribute", maxCells)
	}
	for _, column := range columns {
		column.showIfFew(q)
		count.Columns = append(count.Columns, CountRow{Group: column.shown, Total: column.total})
	}
	for _, r := range rows {
		r.showIfFew(q)
		line := CountRow{Group: r.shown, Total: r.total}
		for _, column := range columns {
			cell := r.narrowed(column.condition, roaring.And(r.cases, column.cases))
			line.Cells = append(line.Cells, cell.figure(q, measure))
		}
		count.Rows = append(count.Rows, line)
	}
	return count, nil
}

// A subset is a row or a column of a count.
type subset struct {
	selection
	shown     AttributeValue
	condition *condition
	total     CountFigure
}

// narrowed gives what the list with one more condition would give. candidates are those of its cases that meet c if it stands alone.
func (s *selection) narrowed(c *condition, candidates *roaring.Bitmap) selection {
	narrow := s.assuming(c)
	if c.computed == nil || !s.limitsEvents() { // else it depends on the events that count
		narrow.cases = candidates
	}
	for _, other := range narrow.conditions {
		if other.isScanned() && (other == c || c.events != noEvents) {
			narrow.cases = narrow.matching(other)
		}
	}
	return narrow
}

// split leaves out the groups in which there is nothing to measure.
func (s *selection) split(a, measure *attribute) (subsets []subset) {
	groups := s.partition(a)
	switch a.kind {
	case Date:
		groups = s.byMonth(a, groups)
	case Number:
		groups = byRange(groups)
	case Choice, Text:
	}
	subsets = make([]subset, 0, len(groups))
	for _, g := range s.ordered(a, groups) {
		c, err := s.parseCondition(a, g.shown.Value)
		if err != nil { // a stored code that today's choices lack
			c = &condition{attribute: a, codes: []string{g.code}}
		}
		narrow := s.narrowed(c, g.cases)
		if total := narrow.measure(measure); total.People > 0 {
			subsets = append(subsets, subset{narrow, g.shown, c, total})
		}
	}
	return subsets
}

func (s *selection) byMonth(a *attribute, groups bitmaps) bitmaps {
	months := bitmaps{}
	for v, cases := range groups {
		if v.code != "" {
			months[v] = cases
			continue
		}
		for first := day(v.low).firstOfMonth(0); first <= day(v.high); first = first.firstOfMonth(1) {
			if a.name != Served || s.inPeriod(value{low: float64(first), high: float64(first.firstOfMonth(1) - 1)}) {
				bitmapIn(months, value{code: first.time().Format("2006-01"), low: float64(first)}).Or(cases)
			}
		}
	}
	return months
}

// byRange puts many different numbers into about a dozen ranges of a round width.
func byRange(groups bitmaps) bitmaps {
	const most = 12
	if len(groups) <= most {
		return groups
	}
	low, high := math.Inf(1), math.Inf(-1)
	for v := range groups {
		if v.code == "" {
			low, high = min(low, v.low), max(high, v.low)
		}
	}
	width := 1.0
	for i := 0; width*most < high-low; i++ {
		width *= []float64{2, 2.5, 2}[i%3]
	}
	ranges := bitmaps{}
	for v, cases := range groups {
		if v.code == "" {
			from := math.Floor(v.low/width) * width
			v = value{code: formatNumber(from) + "..<" + formatNumber(from+width), low: from}
		}
		bitmapIn(ranges, v).Or(cases)
	}
	return ranges
}

// IsSum reports whether a measure is added up rather than averaged.
func IsSum(measure string) bool {
	return measure == Services || measure == Rupiah || measure == Devices
}

// Measured narrows q to the people on whom its measure rests.
func (q Query) Measured() Query {
	switch {
	case q.Measure == "" || q.Measure == People:
		return q
	case IsSum(q.Measure):
		return q.With(q.Measure, "1..")
	}
	return q.With(q.Measure, Any)
}

// measure counts the people if a is nil.
func (s *selection) measure(a *attribute) CountFigure {
	if a == nil {
		people := s.people()
		return CountFigure{float64(people), people}
	}
	var sum, count float64
	measured, isSum := selection{request: s.request, cases: roaring.New()}, IsSum(a.name)
	add := func(n uint32, v value) {
		if v.code == "" && (v.low != 0 || !isSum) {
			sum += v.low
			count++
			measured.cases.Add(n)
		}
	}
	if a.isScanned() {
		s.scan(a, add)
	} else {
		for _, g := range s.groupsWithValues(a) {
			for n := range roaring.Values(g.cases) {
				add(n, g.value)
			}
		}
	}
	if !isSum && count > 0 {
		sum = oneDecimal(sum / count)
	}
	return CountFigure{sum, measured.people()}
}
