package frontdesk

import (
	"cmp"
	"context"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// visitsFigure counts the visits in the monthly report. With a dot and an end it counts those that ended so.
const visitsFigure = "counter"

// QueryBehind returns the query for the visits that a figure of a month's report counts. ok is false for
// any other figure or period, and once visits of that month may have been deleted.
func QueryBehind(figure, month string, today domain.Day) (q Query, ok bool) {
	end, isEnd := strings.CutPrefix(figure, visitsFigure+".")
	first := domain.Day(month + "-01")
	switch {
	case !first.Valid() || first < firstKeptDay(today):
		return q, false
	case isEnd:
		return Query{Month: month, State: State(end)}, slices.Contains(Ends, State(end))
	}
	return Query{Month: month}, figure == visitsFigure
}

// A DeskMonth sums up the visits of one month that ended at a desk.
type DeskMonth struct {
	Letter  string        `json:"letter"`
	Name    string        `json:"name"`
	Ends    map[State]int `json:"ends" doc:"Visits by how they ended"`
	Waiting DeskTimes     `json:"waiting" doc:"From the number to the call, of those who queued"`
	Serving DeskTimes     `json:"serving" doc:"From the call to the end"`
}

var deskMonthsTable = stored.Table[DeskMonth]{Name: table.DeskMonths}

// DeskTimes compares durations with the service standard that held at the time.
type DeskTimes struct {
	Count   int `json:"count"`
	Within  int `json:"within" doc:"How many kept to the standard"`
	Seconds int `json:"seconds" doc:"Of all together"`
}

func (d *DeskTimes) add(n int, from, until, due time.Time) {
	d.Count += n
	d.Seconds += n * int(domain.Since(until, from).Seconds())
	if !until.After(due) {
		d.Within += n
	}
}

// MeanMinutes is the average, rounded.
func (d DeskTimes) MeanMinutes() int { return (d.Seconds/max(d.Count, 1) + 30) / 60 }

func monthOf(day domain.Day) string { return string(day[:len("2006-01")]) }

// countEnd adds an ended ticket to the month of its desk, and to the monthly report. With n = -1 it
// takes that back.
func countEnd(tx domain.Tx, t Ticket, n int) error {
	desk, err := deskOf(tx, t)
	if err != nil {
		return err
	}
	id, m := monthOf(t.Day)+" "+t.Desk, DeskMonth{Ends: map[State]int{}}
	if _, err := deskMonthsTable.Get(tx, domain.NodeOwner, id, &m); err != nil {
		return err
	}
	m.Letter, m.Name = desk.Letter, desk.Name
	if m.Ends[t.State] += n; m.Ends[t.State] == 0 {
		delete(m.Ends, t.State)
	}
	// An end that somebody entered the next day says nothing about how long the visit took.
	endIsTimely := t.State != Left && domain.Since(t.Ended, t.Came) < 12*time.Hour
	if !t.Queued.IsZero() && (endIsTimely || !t.Called.IsZero()) {
		m.Waiting.add(n, t.Queued, cmp.Or(t.Called, t.Ended), t.Due)
	}
	if endIsTimely && !t.Called.IsZero() {
		m.Serving.add(n, t.Called, t.Ended, t.Called.Add(time.Duration(desk.ServeMinutes)*time.Minute))
	}
	figures := []string{visitsFigure + "." + string(t.State)}
	if t.State == Referred {
		figures = append(figures, desk.Bidang.ReferredFigure())
	}
	if err := deskMonthsTable.Put(tx, domain.NodeOwner, id, m); err != nil {
		return err
	}
	return care.CountInMonth(tx, t.Day, n, figures...)
}

// Month returns the sums of each desk at which a visit of a month, such as 2026-11, has ended.
func (svc *Service) Month(ctx context.Context, by domain.Actor, month string) (desks []DeskMonth, err error) {
	if !domain.Day(month + "-01").Valid() {
		return nil, domain.JoinFieldErrors(domain.FieldError{Field: "month", Words: "is not a month such as 2026-11"})
	}
	err = svc.peek(ctx, by, func(tx *domain.GuardedTx) error {
		desks, err = deskMonthsTable.WithPrefix(tx, domain.NodeOwner, month)
		return err
	}, domain.ReadReport)
	return desks, err
}

// MonthTable is Month to take away.
func (svc *Service) MonthTable(ctx context.Context, by domain.Actor, month string, lang domain.Language) (paging.Table, error) {
	desks, err := svc.Month(ctx, by, month)
	t := paging.New("loket-"+month, lang,
		"Huruf|Layanan|Diberi informasi|Dilayani|Dirujuk|Didaftarkan|Tidak hadir|"+
			"Tunggu: diukur|Tunggu: sesuai standar|Tunggu: rata-rata menit|Layanan: diukur|Layanan: sesuai standar|Layanan: rata-rata menit",
		"Letter|Desk|Informed|Served|Referred|Registered|Did not come|"+
			"Wait: measured|Wait: within standard|Wait: mean minutes|Service: measured|Service: within standard|Service: mean minutes")
	for _, m := range desks {
		row := []string{m.Letter, m.Name}
		for _, end := range Ends {
			row = append(row, strconv.Itoa(m.Ends[end]))
		}
		for _, d := range []DeskTimes{m.Waiting, m.Serving} {
			row = append(row, strconv.Itoa(d.Count), strconv.Itoa(d.Within), strconv.Itoa(d.MeanMinutes()))
		}
		t.Rows = append(t.Rows, row)
	}
	return t, err
}
