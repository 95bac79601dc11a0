package flows

import (
	"cmp"
	"context"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/band"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
	"serasi/replication/ledger"
)

// The lengths of a period.
const (
	ByWeek  = "week" // from Monday
	ByMonth = "month"
)

// How many periods a Summary has.
const (
	UsualPeriods = 12
	MaxPeriods   = 60
)

// A Query chooses what a Summary counts. Its zero value is the last twelve weeks, of both kinds.
type Query struct {
	By      string
	Until   domain.Day // a day of the last period; today if empty
	Periods int
	Kind    string // transfer or referral; both if empty
}

// A Summary counts each step in the period in which it was taken. Days are those of western Indonesian time.
type Summary struct {
	Freshness
	By      string     `json:"by" enum:"week,month"`
	From    domain.Day `json:"from"`
	Until   domain.Day `json:"until" doc:"The last day of the last period"`
	Founded domain.Day `json:"founded" doc:"The first day of the federation. Periods before it are left out"`
	IsExact bool       `json:"exact" doc:"Otherwise each count is a band of five, and routes and reasons with fewer than five are left out"`
	Open    band.Range `json:"open" doc:"Handoffs that are open now"`
	Total   Figures    `json:"total"`
	Periods []Period   `json:"periods" doc:"Oldest first"`
	Routes  []Route    `json:"routes" doc:"The one with the most offers first"`
	Reasons []Reason   `json:"reasons" doc:"The most frequent first"`
}

// Figures are the counts and times of some handoffs.
type Figures struct {
	Offered    band.Range `json:"offered"`
	Accepted   band.Range `json:"accepted"`
	Declined   band.Range `json:"declined" doc:"Also with the advice to ask another balai"`
	HandedOver band.Range `json:"handedOver"`
	ToAnswer   *Times     `json:"toAnswer,omitempty" doc:"From the offer until it was accepted or declined"`
	ToHandover *Times     `json:"toHandover,omitempty" doc:"From the offer until the handover"`
}

// Times say how long a step took, in seconds.
type Times struct {
	Median  int64 `json:"median"`
	Longest int64 `json:"longest"`
}

// A Period is one week or month.
type Period struct {
	From domain.Day `json:"from"`
	Figures
}

// A Route is all handoffs from one balai to another.
type Route struct {
	From domain.BalaiCode `json:"from"`
	To   domain.BalaiCode `json:"to"`
	Figures
}

// A Reason is how often a coded reason was given for a step.
type Reason struct {
	Step   string     `json:"step" doc:"decline, withdraw, cancel or report"`
	Reason string     `json:"reason"`
	Count  band.Range `json:"count"`
}

// Summary counts the handoffs between all balai. The error is Forbidden or Invalid.
func (s *Service) Summary(ctx context.Context, by domain.Actor, q Query) (Summary, error) {
	var isExact bool
	err := s.cfg.Authorize(ctx, by, access.CountHandoffs, "handoffs", func(tx domain.Tx) error {
		isExact = s.cfg.Authorizer.Check(tx, by, access.WatchHandoffs, nil) == nil
		return nil
	})
	if err != nil {
		return Summary{}, err
	}
	q.By, q.Periods = cmp.Or(q.By, ByWeek), cmp.Or(q.Periods, UsualPeriods)
	q.Until = cmp.Or(q.Until, dayOf(s.cfg.Clock()).text())
	if err := q.check(); err != nil {
		return Summary{}, err
	}
	var sum Summary
	if err := s.cfg.Index.read(func(h *history) { sum = h.summarize(q, precision{isExact}) }); err != nil {
		return Summary{}, err
	}
	sum.Freshness = s.freshness()
	return sum, nil
}

func (q Query) check() error {
	var f domain.Checker
	f.OneOf("by", q.By, ByWeek, ByMonth)
	f.NeedDay("until", q.Until)
	if q.Kind != "" {
		f.OneOf("kind", q.Kind, KindName(ledger.Transfer), KindName(ledger.Referral))
	}
	if q.Periods < 1 || q.Periods > MaxPeriods {
		f.Addf("periods", "must be from 1 to %d weeks or months", MaxPeriods)
	}
	return domain.JoinFieldErrors(f...)
}

// bounds returns the first day of each period, and then the day after the last.
func (q Query) bounds() (days []day) {
	last := q.Until.In(time.UTC)
	for i := range q.Periods + 1 {
		later := i + 1 - q.Periods
		sinceMonday := (int(last.Weekday()) + 6) % 7
		first := last.AddDate(0, 0, 7*later-sinceMonday)
		if q.By == ByMonth {
			first = time.Date(last.Year(), last.Month()+time.Month(later), 1, 0, 0, 0, 0, time.UTC)
		}
		days = append(days, day(first.Unix()/secondsADay))
	}
	return days
}

func (q Query) wants(kind ledger.HandoffKind) bool { return q.Kind == "" || q.Kind == KindName(kind) }

func (h *history) summarize(q Query, p precision) Summary {
	bounds := q.bounds()
	sum := Summary{By: q.By, From: bounds[0].text(), Until: (bounds[q.Periods] - 1).text(), IsExact: p.isExact}
	sum.Founded, sum.Periods = h.founded.text(), []Period{}
	all := counts{routes: make([]tally, len(h.routes)), reasons: map[reasonKey]int{}}
	for i, first := range bounds[:q.Periods] {
		if bounds[i+1] <= h.founded { // a zero would say that nobody was transferred then
			continue
		}
		var period tally
		for d := first; d < bounds[i+1]; d++ {
			for _, s := range h.days[d] {
				if q.wants(s.kind) {
					period.add(s)
					all.add(s)
				}
			}
		}
		sum.Periods = append(sum.Periods, Period{first.text(), p.figures(period)})
	}
	if len(sum.Periods) > 0 {
		sum.From = sum.Periods[0].From
	}
	open := 0
	for _, handoff := range h.open {
		if q.wants(handoff.Kind) {
			open++
		}
	}
	sum.Open, sum.Total = p.count(open), p.figures(all.total)
	sum.Routes, sum.Reasons = p.routes(h.routes, all.routes), p.reasons(all.reasons)
	return sum
}

// counts add up the steps of all periods.
type counts struct {
	total   tally
	routes  []tally // by routeID
	reasons map[reasonKey]int
}

type reasonKey struct {
	act    ledger.Act
	number uint8
}

func (c *counts) add(s step) {
	c.total.add(s)
	c.routes[s.route].add(s)
	if s.reason != 0 {
		c.reasons[reasonKey{s.act, s.reason}]++
	}
}

// A tally is Figures while they are counted.
type tally struct {
	offered, accepted, declined int
	toAnswer, toHandover        []uint32
}

func (t *tally) add(s step) {
	switch s.act {
	case ledger.Offer:
		t.offered++
	case ledger.Accept:
		t.accepted++
		t.toAnswer = append(t.toAnswer, s.seconds)
	case ledger.Decline, ledger.Redirect:
		t.declined++
		t.toAnswer = append(t.toAnswer, s.seconds)
	case ledger.Receive:
		t.toHandover = append(t.toHandover, s.seconds)
	default:
	}
}

// A precision turns counts into what a reader may see. The ministry gets all of them in bands, because it could
// otherwise subtract the large routes from the total to get a small one.
type precision struct{ isExact bool }

func (p precision) count(n int) band.Range {
	if p.isExact {
		return band.Exact(n)
	}
	return band.Of(n)
}

// shows reports whether the reader may learn that there are any of these.
func (p precision) shows(n int) bool { return p.count(n).Low > 0 }

func (p precision) figures(t tally) Figures {
	return Figures{
		Offered: p.count(t.offered), Accepted: p.count(t.accepted), Declined: p.count(t.declined), HandedOver: p.count(len(t.toHandover)),
		ToAnswer: p.times(t.toAnswer), ToHandover: p.times(t.toHandover),
	}
}

func (p precision) times(seconds []uint32) *Times {
	n := len(seconds)
	if !p.shows(n) {
		return nil
	}
	slices.Sort(seconds)
	return &Times{Median: (int64(seconds[(n-1)/2]) + int64(seconds[n/2])) / 2, Longest: int64(seconds[n-1])}
}

func (p precision) routes(ends []route, tallies []tally) []Route {
	list := []Route{}
	for i, t := range tallies {
		if p.shows(max(t.offered, t.accepted, t.declined, len(t.toHandover))) {
			list = append(list, Route{domain.BalaiCode(ends[i].from), domain.BalaiCode(ends[i].to), p.figures(t)})
		}
	}
	slices.SortFunc(list, func(a, b Route) int {
		return cmp.Or(b.Offered.Low-a.Offered.Low, cmp.Compare(a.From, b.From), cmp.Compare(a.To, b.To))
	})
	return list
}

func (p precision) reasons(byNumber map[reasonKey]int) []Reason {
	byCode := map[[2]string]int{}
	for key, n := range byNumber {
		act := key.act
		if act == ledger.Redirect {
			act = ledger.Decline
		}
		byCode[[2]string{act.String(), referral.ReasonCode(key.act.String(), key.number)}] += n
	}
	list := []Reason{}
	for key, n := range byCode {
		if p.shows(n) {
			list = append(list, Reason{key[0], key[1], p.count(n)})
		}
	}
	slices.SortFunc(list, func(a, b Reason) int {
		return cmp.Or(b.Count.Low-a.Count.Low, cmp.Compare(a.Step, b.Step), cmp.Compare(a.Reason, b.Reason))
	})
	return list
}

// Table has a row for each period, for the total and for each route, and then one for each reason.
func (s Summary) Table(lang domain.Language) paging.Table {
	t := paging.New("arus-rujukan", lang,
		"Mulai|Dari|Ke|Dirujuk|Diterima|Ditolak|Diserahterimakan|Median sampai dijawab (jam)|Terlama sampai dijawab (jam)|"+
			"Median sampai serah terima (jam)|Terlama sampai serah terima (jam)|Langkah|Alasan|Jumlah",
		"Period|From|To|Offered|Accepted|Declined|Handed over|Median to the answer (hours)|Longest to the answer (hours)|"+
			"Median to the handover (hours)|Longest to the handover (hours)|Step|Reason|Count")
	whole := string(s.From) + ".." + string(s.Until)
	add := func(period string, from, to domain.BalaiCode, f Figures) {
		row := []string{period, string(from), string(to), f.Offered.String(), f.Accepted.String(), f.Declined.String(), f.HandedOver.String()}
		t.Rows = append(t.Rows, slices.Concat(row, f.ToAnswer.cells(), f.ToHandover.cells(), []string{"", "", ""}))
	}
	for _, p := range s.Periods {
		add(string(p.From), "", "", p.Figures)
	}
	add(whole, "", "", s.Total)
	for _, r := range s.Routes {
		add(whole, r.From, r.To, r.Figures)
	}
	for _, r := range s.Reasons {
		reason := []string{r.Step, r.Reason, r.Count.String()}
		t.Rows = append(t.Rows, slices.Concat([]string{whole}, make([]string, len(t.Columns)-1-len(reason)), reason))
	}
	return t
}

func (t *Times) cells() []string {
	if t == nil {
		return []string{"", ""}
	}
	return []string{hours(t.Median), hours(t.Longest)}
}
