package clusterui

import (
	"bytes"
	"cmp"
	"net/url"
	"strconv"
	"strings"
	"time"

	"github.com/a-h/templ"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

const (
	historyPath = paths.ClusterHealth + "/riwayat"

	timelineSlices = 288
	sliceLetters   = ".-omG|" // a later one covers an earlier one
)

var historyDays = []int{1, 7, 30, 397}

// lastDays asks for the events of so many days.
func lastDays(w health.ClusterHealth, days int) health.EventQuery {
	return health.EventQuery{TimeSpan: health.TimeSpan{From: w.At.AddDate(0, 0, -days), Until: w.At}, WithUnrecorded: true}
}

func historyURL(balai domain.BalaiCode, days int) string {
	query := url.Values{"hari": {strconv.Itoa(days)}}
	if balai != "" {
		query.Set("balai", string(balai))
	}
	return paths.WithQuery(historyPath, query)
}

func (v *pageRequest) historyPage() error {
	w, err := v.watch()
	if err != nil {
		return err
	}
	days, _ := domain.First(historyDays, func(n int) bool { return strconv.Itoa(n) == v.Query("hari") })
	days = max(1, days)
	q, p := lastDays(w, days), ui.PageProps{Title: v.T("uptime.history"), Lead: v.T("uptime.history.lead")}
	if b, member := w.Of(domain.BalaiCode(v.Query("balai"))); member {
		q.Balai, p.Head = b.Balai, v.T("uptime.history.of", "balai", b.Name)
	}
	timeline, err := v.timeline(w, q.Balai, days)
	if err != nil {
		return err
	}
	q.Cursor, q.Limit = v.Paging()
	q.Grouped = true
	page, err := v.Admin.HealthEvents(v.Ctx, v.By, q)
	if err != nil {
		return err
	}
	var ranges []ui.NavItem
	for _, n := range historyDays {
		ranges = append(ranges, ui.NavItem{Href: historyURL(q.Balai, n), Label: v.T("uptime.range." + strconv.Itoa(n)), Current: n == days})
	}
	return v.Show(p, historyBody(v, w, ranges, timeline, page))
}

// timeline has a row for the federation, and one for each balai or only for the given one.
func (v *pageRequest) timeline(w health.ClusterHealth, only domain.BalaiCode, days int) (templ.Component, error) {
	q := lastDays(w, days)
	q.Balai = only
	events, err := v.Admin.HealthEvents(v.Ctx, v.By, q)
	if err != nil {
		return nil, err
	}
	var rows []ui.TimelineRow
	federation := health.MemberHealth{Nameplate: health.Nameplate{Name: v.T("uptime.federation")}}
	for _, b := range append([]health.MemberHealth{federation}, w.Balais...) {
		if only == "" || b.Balai == "" || b.Balai == only {
			own := eventsOfRow(events.Items, b.Balai, w.Balai)
			if b.IsMissing() && !b.IsDown() { // no fault is recorded, because it may lie with this node
				own = append(own, health.HealthEvent{Kind: health.EventUnknown, Start: w.At})
			}
			row := v.timelineRow(own, q.TimeSpan)
			row.Name, row.Href = b.Name, historyURL(b.Balai, days)
			rows = append(rows, row)
		}
	}
	var ticks [3]string
	for i := range ticks {
		at := q.From.Add(time.Duration(i*days) * 12 * time.Hour)
		ticks[i] = i18n.ShortDate(v.Ctx, at)
		if days == 1 {
			ticks[i] = i18n.Of(v.Ctx).Clock(at)
		}
	}
	meanings := parts.Codes(v.PageRequest, "watch.key", []string{"well", "off", "ailing", "ill", "moment", "unknown"})
	return ui.Timeline(v.T("uptime.history"), ticks, rows, [6]string(meanings)), nil
}

// eventsOfRow includes the times in which this node saw nothing. Of its own balai it knows more.
func eventsOfRow(all []health.HealthEvent, row, own domain.BalaiCode) (events []health.HealthEvent) {
	for _, e := range all {
		if e.Balai == row || e.Balai == "" && e.Kind == health.EventUnknown && (row != own || e.Cause == health.CauseNoRecord) {
			events = append(events, e)
		}
	}
	return events
}

func sliceLetter(e health.HealthEvent) byte {
	switch {
	case e.Severity() == health.Grave:
		return 'G'
	case e.Severity() == health.Mild:
		return 'm'
	case e.Kind == health.EventPlanned:
		return 'o'
	case e.Kind == health.EventUnknown:
		return '-'
	}
	return '|'
}

func (v *pageRequest) timelineRow(events []health.HealthEvent, span health.TimeSpan) (row ui.TimelineRow) {
	letters := bytes.Repeat([]byte{'.'}, timelineSlices)
	sliceOf := func(t time.Time) int {
		return min(timelineSlices-1, int(domain.Since(t, span.From)/(domain.Since(span.Until, span.From)/timelineSlices)))
	}
	faults, longest := 0, time.Duration(0)
	for _, e := range events {
		letter := sliceLetter(e)
		for i := sliceOf(e.Start); i <= sliceOf(cmp.Or(e.End, span.Until)); i++ {
			if strings.IndexByte(sliceLetters, letter) > strings.IndexByte(sliceLetters, letters[i]) {
				letters[i] = letter
			}
		}
		if letter == 'G' {
			faults++
			longest = max(longest, e.Duration(span.Until))
		}
	}
	row.Slices = string(letters)
	switch {
	case faults == 1:
		row.Summary = v.T("uptime.fault", "span", v.exactSpan(longest))
	case faults > 1:
		row.Summary = v.T("uptime.faults", "count", faults, "span", v.exactSpan(longest))
	case strings.Contains(row.Slices, "m"):
		row.Summary = v.T("watch.key.ailing")
	case strings.Contains(row.Slices, "-"):
		row.Summary = v.T("uptime.partly")
	default:
		row.Summary = v.T("uptime.nofault")
	}
	return row
}

// exactSpan is howLong with the minutes of a few hours.
func (v *pageRequest) exactSpan(d time.Duration) string {
	minutes := int(d.Round(time.Minute).Minutes())
	if d < 2*time.Hour || d >= 48*time.Hour || minutes%60 == 0 {
		return v.howLong(d.Round(time.Minute))
	}
	return v.T("uptime.span", "hours", minutes/60, "minutes", minutes%60)
}

func (v *pageRequest) lasted(e health.HealthEvent, now time.Time) string {
	span := v.exactSpan(e.Duration(now))
	switch {
	case e.End.IsZero():
		return v.T("uptime.ongoing", "span", span)
	case e.EndUnknown:
		return v.T("uptime.atleast", "span", span)
	case e.End.Equal(e.Start):
		return ""
	case e.Duration(now) >= 24*time.Hour:
		return v.T("uptime.ended", "span", span, "when", i18n.Time(v.Ctx, e.End))
	}
	return v.T("uptime.ended", "span", span, "when", i18n.Of(v.Ctx).Clock(e.End))
}
