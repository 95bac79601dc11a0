package caselist

import (
	"context"
	"slices"
	"time"

	"github.com/RoaringBitmap/roaring/v2"

	"serasi/node/domain"
	"serasi/node/domain/question"
	"serasi/node/office/report"
)

// maxSharedMonths bounds the period of a question to all balai.
const maxSharedMonths = 60

// MonthsOf returns the months of a question's period, as seen on a day. The error is Invalid.
func MonthsOf(period string, on time.Time) (months []report.Month, _ error) {
	days, isPeriod := parseInterval(period, dayOf(on).parsePeriod)
	if !isPeriod || days.high-days.low > 31*maxSharedMonths {
		return nil, question.ErrPeriod
	}
	for first := day(days.low); first <= day(days.high); first = first.firstOfMonth(1) {
		months = append(months, report.MonthOf(first.time()))
	}
	if len(months) > maxSharedMonths {
		return nil, question.ErrPeriod
	}
	return months, nil
}

// A SharedCount has the exact counts behind the answer to a question. They must not leave the node.
type SharedCount struct {
	People    map[SharedCell]int // without the groups that have nobody
	Residents int                // now, whatever the question
	Months    []report.Totals    // of each month asked for: all who came and left, and the client groups at its end
}

// A SharedCell names a group by its values of the first and the second attribute. Any stands for all values.
type SharedCell struct{ Row, Column string }

// SharedTotal is the cell of all who meet the filter.
var SharedTotal = SharedCell{Any, Any}

var errIncomplete = domain.Unavailable.Because("some cases cannot be read now, so the count would be too low")

// CountShared counts all people of this balai, also those with confidential cases, as the monthly report does.
// It checks no permission. The error is Invalid, or Unavailable while cases are damaged.
func (s *Service) CountShared(ctx context.Context, terms question.Terms, months []report.Month) (count SharedCount, _ error) {
	if err := s.cache.awaitLoader(ctx); err != nil {
		return count, err
	}
	err := s.cfg.Store.View(func(tx domain.Tx) error {
		s.cache.mu.Lock()
		defer s.cache.mu.Unlock()
		req, err := s.sharedRequest(ctx, tx)
		if err != nil {
			return err
		}
		everybody := selection{request: req, cases: req.withoutMistakes(req.visible.at(inReport))}
		count.Residents = everybody.residents()
		groups := everybody.partition(req.questions[0])
		for _, m := range months {
			count.Months = append(count.Months, req.totalsOf(m, groups))
		}
		req.visible[onCard] = req.countedHere(terms, months)
		count.People, err = req.cells(terms)
		return err
	})
	return count, err
}

// sharedRequest sees all cases, and no confidential answer. Its first question is the client group. The caller holds the lock.
func (s *Service) sharedRequest(ctx context.Context, tx domain.Tx) (*request, error) {
	x, err := s.currentIndex(ctx, tx)
	if err != nil {
		return nil, err
	}
	if len(x.unreadable) > 0 {
		return nil, errIncomplete
	}
	questions, err := questionAttributes(tx)
	if err != nil {
		return nil, err
	}
	all, now := x.everybody(), s.cfg.Now()
	req := &request{index: x, now: now, today: dayOf(now), visible: visibility{onCard: all, inReport: all, inFile: all}}
	req.date = req.today.date()
	req.catalogue = &catalogue{tx: tx, lang: domain.Indonesian, questions: slices.Insert(questions, 0, clientGroup(now))}
	return req, nil
}

func (s selection) residents() int {
	s.cases = s.matching(&condition{attribute: fixedAttribute("house"), anyValue: true})
	return s.people()
}

func (x *index) totalsOf(m report.Month, groups bitmaps) report.Totals {
	t := report.Totals{Counts: map[string]int{"open": 0, "in": 0, "out": 0, "close": 0}, Clusters: map[string]int{}}
	first, next := m.Bounds(time.UTC)
	from, until := dayOf(first), dayOf(next)
	for group, cases := range groups {
		for n := range positions(cases) {
			for _, stay := range x.rows[n].events(stays) {
				addStay(t, group.code, stay, from, until)
			}
		}
	}
	return t
}

func addStay(t report.Totals, group string, stay event, from, until day) {
	if stay.first >= until || stay.endsBefore(from) {
		return
	}
	if stay.first < from {
		t.Counts["open"]++
	} else {
		t.Counts["in"]++
	}
	if stay.endsBefore(until) {
		t.Counts["out"]++
		return
	}
	t.Counts["close"]++
	t.Clusters[group]++
}

func (e event) endsBefore(d day) bool { return e.last != noDay && e.last < d }

// countedHere returns the cases that this balai counts, so that no other balai counts them too. Somebody who was handed
// over within a period counts at the balai that took them. Only the balai that gave a service knows of it, though.
func (req *request) countedHere(terms question.Terms, months []report.Month) *roaring.Bitmap {
	if terms.Period != "" && slices.Contains(terms.Attributes(), question.Service) {
		return req.visible.at(inReport)
	}
	until, counts := req.today+1, func(last event) bool { return last.last == noDay }
	if terms.Period != "" {
		_, next := months[len(months)-1].Bounds(time.UTC)
		until = dayOf(next)
		counts = func(last event) bool { return !last.endsBefore(until) || !last.details.Value().wasHandedOver }
	}
	counted := roaring.New()
	for n := range positions(req.visible.at(inReport)) {
		if last, found := lastStayBefore(req.rows[n].events(stays), until); found && counts(last) {
			counted.Add(n)
		}
	}
	return counted
}

func lastStayBefore(all []event, until day) (last event, found bool) {
	for _, stay := range all {
		isLater := !found || stay.first >= last.first
		if stay.first < until && isLater {
			last, found = stay, true
		}
	}
	return last, found
}

func ownName(shared string) string {
	if shared == question.ClientGroup {
		return clientGroupName
	}
	return shared
}

func (req *request) cells(terms question.Terms) (map[SharedCell]int, error) {
	var conditions []Condition
	if terms.Period != "" {
		conditions = append(conditions, Condition{Served, []string{terms.Period}})
	}
	for name, values := range terms.Conditions {
		conditions = append(conditions, Condition{ownName(name), values})
	}
	matches, err := req.filter(conditions)
	if err != nil {
		return nil, err
	}
	var splits [question.MaxBy][]subset
	for i, name := range terms.By {
		a, err := req.attribute(ownName(name))
		if err != nil {
			return nil, err
		}
		splits[i] = matches.split(a, nil)
	}
	people := map[SharedCell]int{SharedTotal: matches.people()}
	for _, column := range splits[1] {
		people[SharedCell{Any, column.shown.Value}] = column.total.People
	}
	for _, row := range splits[0] {
		people[SharedCell{row.shown.Value, Any}] = row.total.People
		for _, column := range splits[1] {
			cell := row.narrowed(column.condition, roaring.And(row.cases, column.cases))
			if n := cell.people(); n > 0 {
				people[SharedCell{row.shown.Value, column.shown.Value}] = n
			}
		}
	}
	return people, nil
}
