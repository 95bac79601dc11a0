package nationalui

import (
	"cmp"
	"image"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/office/report"
	"serasi/node/office/report/national"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/reportparts"
	"serasi/node/web/ui"
)

// How much of a long list the page shows. The files and the paper have all.
const mostGaps, mostRoutes = 5, 6

func (v *pageRequest) monthOnly(m report.Month) string {
	first, _ := m.Bounds(time.UTC)
	return i18n.Of(v.Ctx).Month(first.Month())
}

func (v *pageRequest) monthName(m report.Month) string { return reportparts.MonthName(v.Ctx, m) }

func (p sheet) isMonth() bool { return p.Month.Length() == report.OneMonth }

func (v *pageRequest) number(n int) string { return i18n.Of(v.Ctx).Int(n) }

func shortName(name string) string {
	return strings.TrimPrefix(strings.TrimPrefix(name, "Sentra "), "Terpadu ")
}

// namesOf lists the balai that are in a state.
func namesOf(lines []national.CountryBalai, state string) string {
	var names []string
	for _, b := range lines {
		if b.State == state {
			names = append(names, shortName(b.Name))
		}
	}
	return strings.Join(names, ", ")
}

// name is what a figure is called, or "".
func (p sheet) name(code string) string {
	c, _ := domain.First(p.columns, func(c national.Column) bool { return c.Code == code })
	return c.Name
}

func (v *pageRequest) amount(f national.Figures, code string) ui.Amount {
	switch c, counted := f[code]; {
	case !counted:
		return ui.Amount{Word: "–"}
	case c.Hidden():
		return ui.Amount{Word: v.T("national.hidden")}
	case c.Least:
		return ui.Amount{Value: c.N, Before: v.T("national.least")}
	default:
		return ui.Amount{Value: c.N}
	}
}

// isWhole reports whether a sum of the people at the end is all of them.
func isWhole(s national.CountrySum) bool {
	return s.Counted == s.Expected && !s.Figures[national.Closing].Least
}

func (v *pageRequest) heading(p sheet) string {
	month, n := v.monthName(p.Month), p.Total.Figures[national.Closing].N
	switch {
	case p.Total.Counted == 0:
		return v.T("national.head.none", "month", month)
	case n == 0 && !isWhole(p.Total):
		return v.T("national.of", "month", month)
	case isWhole(p.Total):
		return v.T("national.head", "month", month, "people", v.number(n))
	}
	return v.T("national.head.least", "month", month, "people", v.number(n))
}

// monthChips lead to the months around this one, and to its quarter and year. Those of a year lead to its quarters.
func (v *pageRequest) monthChips(p sheet) (chips []ui.NavItem) {
	var periods []report.Period
	for _, m := range p.Month.Months() {
		first, _ := m.Bounds(time.UTC)
		periods = append(periods, report.PeriodOf(first, report.OneQuarter))
	}
	periods = append(slices.Compact(periods), report.Period(p.Month[:4]))
	switch p.Month.Length() {
	case report.OneMonth:
		months := slices.Compact(slices.Sorted(slices.Values(append(slices.Clone(p.Months), p.Month))))
		at := slices.Index(months, p.Month)
		periods = slices.Concat(months[max(0, at-2):min(len(months), at+3)], periods)
	case report.OneQuarter:
		periods = slices.Concat(p.Month.Months(), periods)
	}
	for _, m := range periods {
		chips = append(chips, ui.NavItem{Href: monthPath(m, ""), Label: v.monthName(m), Current: m == p.Month})
	}
	return chips
}

// flowCodes are the figures of the headline: opening + in − out = closing.
var flowCodes = []string{national.Opening, national.In, national.Out, national.Closing}

// flowIsExact reports whether no balai hid a figure of the headline. Lower bounds do not add up.
func flowIsExact(f national.Figures) bool {
	return !slices.ContainsFunc(flowCodes, func(code string) bool { return f[code].Least })
}

// addsUp is also false of a period in which a month does not begin where the one before ended.
func (p sheet) addsUp() bool {
	f := p.Total.Figures
	return flowIsExact(f) && f[national.Opening].N+f[national.In].N-f[national.Out].N == f[national.Closing].N
}

func (v *pageRequest) terms(p sheet) (terms []ui.Term) {
	labels := []string{v.T("national.sum.opening"), v.T("report.sum.in"), v.T("report.sum.out"), v.T("national.sum.closing", "n", p.Total.Counted)}
	if !p.isMonth() {
		labels[0], labels[3] = v.T("national.period.opening"), v.T("national.period.closing", "n", p.Total.Counted)
	}
	signs := []string{"", "+ ", "− ", "= "}
	if !p.addsUp() {
		clear(signs)
	}
	for i, code := range flowCodes {
		c := p.Total.Figures[code]
		if c.Hidden() {
			terms = append(terms, ui.Term{Label: i18n.Dotted(labels[i], v.T("national.hidden.why")), Value: "–"})
			continue
		}
		if c.Least {
			labels[i] = i18n.Dotted(labels[i], v.T("national.least"))
		}
		terms = append(terms, ui.Term{Label: labels[i], Value: signs[i] + v.number(c.N)})
	}
	return terms
}

func (v *pageRequest) trend(p sheet) (spoken string, columns []ui.Bar) {
	var said []string
	for _, m := range p.Trend {
		n := m.Figures[national.Closing].N
		columns = append(columns, ui.Bar{Label: v.monthOnly(m.Month)[:3], Value: n})
		said = append(said, v.monthOnly(m.Month)+" "+v.number(n))
	}
	return v.T("national.trend", "n", p.TrendBalai) + ": " + strings.Join(said, ", "), columns
}

// sumNote says why the headline's figures do not add up, and why the last bar differs from them.
func (v *pageRequest) sumNote(p sheet) string {
	inexact := v.WordsIf(!flowIsExact(p.Total.Figures), "national.sum.inexact")
	if !p.isMonth() {
		inexact = i18n.Sentences(inexact, v.T("national.period.about"))
	}
	if len(p.Trend) < 2 {
		return inexact
	}
	trend := v.T("national.lead.trend", "n", p.TrendBalai)
	if p.TrendBalai < p.Total.Counted {
		trend = v.T("national.lead.trend.fewer", "n", p.TrendBalai, "all", p.Total.Counted)
	}
	hides := slices.ContainsFunc(p.Trend, func(m national.CountryMonth) bool { return m.Figures[national.Closing].Least })
	return i18n.Sentences(inexact, trend, v.WordsIf(hides, "national.lead.trend.least"))
}

// blobPlaces are where the circle and the name of each part of the country stand on the outline. Those
// of Java lie at sea, or they would cover its many balai.
var blobPlaces = map[string][2]image.Point{
	"sumatra":       {{95, 180}, {52, 124}},
	"jawa-barat":    {{205, 322}, {108, 262}},
	"jawa-timur":    {{325, 340}, {462, 358}},
	"kalimantan":    {{385, 140}, {385, 70}},
	"nusa-tenggara": {{480, 300}, {630, 288}},
	"sulawesi":      {{528, 150}, {530, 88}},
	"maluku-papua":  {{760, 190}, {800, 126}},
}

func (v *pageRequest) islandName(id string) string { return i18n.Code(v.Ctx, "national.island", id) }

func (v *pageRequest) countryMap(p sheet) (description, caption, land string, blobs []ui.Blob, gaps []ui.Mark) {
	var said []string
	for _, island := range p.Islands {
		if at, drawn := blobPlaces[island.ID]; drawn && island.Figures[national.Closing].N > 0 {
			b := ui.Blob{At: at[0], NameAt: at[1], Name: v.islandName(island.ID), Value: island.Figures[national.Closing].N}
			blobs, said = append(blobs, b), append(said, b.Name+" "+v.number(b.Value))
		}
	}
	lacking := gapsOf(p)
	for _, b := range lacking {
		if at, known := web.MapPoint(b.Region); known && len(lacking) <= mostGaps {
			gaps = append(gaps, ui.Mark{At: at, Label: shortName(b.Name)})
		} else if known {
			gaps = append(gaps, ui.Mark{At: at})
		}
	}
	return v.T("national.map") + ": " + strings.Join(said, "; "), v.T("national.map.key"), web.MapOutline, blobs, gaps
}

// gapsOf are the balai that are in no sum: the flawed first, then those that could sign.
func gapsOf(p sheet) []national.CountryBalai {
	rank := func(b national.CountryBalai) int {
		return slices.Index([]bool{b.State == national.Flawed, b.Node, true}, true)
	}
	gaps := p.Where(func(b national.CountryBalai) bool { return !b.Counted() })
	slices.SortStableFunc(gaps, func(a, b national.CountryBalai) int { return rank(a) - rank(b) })
	return gaps
}

func (v *pageRequest) whyLacking(b national.CountryBalai) string {
	switch {
	case b.State == national.Flawed:
		return v.T("national.gaps.flawed")
	case b.Before:
		return v.T("national.gaps.before")
	case b.Node:
		return v.T("national.unsigned")
	}
	return v.T("national.nonode")
}

func (v *pageRequest) whyMissing(b national.CountryBalai) string {
	if b.Before {
		return v.T("report.state.before")
	}
	return v.T("national.missing")
}

func (v *pageRequest) flaw(code string) string {
	if !i18n.Has(v.Ctx, "national.flaw."+code) { // of a later release
		return v.T("national.flawed")
	}
	return v.T("national.flaw." + code)
}

func dialled(phone string) string {
	digits := strings.Map(func(r rune) rune {
		if r == '+' || r >= '0' && r <= '9' {
			return r
		}
		return -1
	}, phone)
	return "tel:" + digits
}

// lastMonth returns the figures of the month before, if they are of the same balai.
func (p sheet) lastMonth() national.Figures {
	if !p.isMonth() {
		return nil
	}
	if n := len(p.Trend); n > 1 && p.TrendBalai == p.Total.Counted {
		return p.Trend[n-2].Figures
	}
	return nil
}

// shares leaves out what no balai counts, and the row of those in no cluster while none is known to be.
func (v *pageRequest) shares(p sheet, wanted func(national.Column) bool) (rows []ui.Share) {
	for _, c := range p.columns {
		if sum, counted := p.Total.Figures[c.Code]; counted && wanted(c) && (sum.N > 0 || c.Code != national.NoCluster) {
			rows = append(rows, ui.Share{Label: c.Name, Amount: v.amount(p.Total.Figures, c.Code), Last: p.lastMonth()[c.Code].N})
		}
	}
	return rows
}

func among(codes ...string) func(national.Column) bool {
	return func(c national.Column) bool { return slices.Contains(codes, c.Code) }
}

func largestFirst(rows []ui.Share) []ui.Share {
	slices.SortStableFunc(rows, func(a, b ui.Share) int { return b.Value - a.Value })
	return rows
}

func (v *pageRequest) sharesNote(p sheet) string {
	if p.lastMonth() == nil {
		return ""
	}
	return v.T("national.bars", "now", v.monthOnly(p.Month), "last", v.monthOnly(p.Month.Add(-1)))
}

func (v *pageRequest) routes(p sheet) (caption, note string, rows []ui.Share) {
	moved := p.Total.Figures[national.Moved]
	rest := moved.N
	for i, r := range p.Routes {
		if i < mostRoutes || p.paper {
			people := v.amount(national.Figures{national.Moved: {N: r.People, Least: r.Least}}, national.Moved)
			rows = append(rows, ui.Share{Label: v.T("national.route", "from", shortName(r.From), "to", shortName(r.To)), Amount: people})
			rest -= r.People
		}
	}
	if rest > 0 {
		others := national.Figures{national.Moved: {N: rest, Least: moved.Least}}
		rows = append(rows, ui.Share{Label: v.T("national.routes.other"), Amount: v.amount(others, national.Moved)})
	}
	if moved.Hidden() {
		return v.T("national.routes.hidden"), v.T("national.routes.about"), rows
	}
	if moved.Least {
		return v.T("national.routes.least", "people", v.number(moved.N)), v.T("national.routes.about"), rows
	}
	return v.T("national.routes", "people", v.number(moved.N)), v.T("national.routes.about"), rows
}

func (v *pageRequest) deviceShares(p sheet) (rows []ui.Share) {
	for _, d := range p.Devices {
		amount := v.amount(national.Figures{d.Device: {N: d.Waiting.N, Least: true}}, d.Device)
		rows = append(rows, ui.Share{Label: i18n.Code(v.Ctx, "workshop.device", d.Device), Amount: amount})
	}
	return rows
}

func (v *pageRequest) islandNote(s national.CountrySum) string {
	people := v.number(s.Figures[national.Closing].N)
	switch {
	case s.Figures[national.Closing].N == 0 && !isWhole(s):
		return v.T("national.part.none", "n", s.Counted, "all", s.Expected)
	case isWhole(s):
		return v.T("national.part", "people", people, "n", s.Counted)
	}
	return v.T("national.part.least", "people", people, "n", s.Counted, "all", s.Expected)
}

// rowCodes are the figures in the table of the balai.
var rowCodes = []string{national.Opening, national.In, national.Out, national.Closing, national.Free}

func (v *pageRequest) rowColumns(p sheet) []string {
	columns := []string{v.T("national.balai")}
	for _, code := range rowCodes[:len(rowCodes)-1] {
		columns = append(columns, p.name(code))
	}
	return append(columns, v.T("national.free"))
}

// provincesOf returns the provinces of a part of the country.
func provincesOf(p sheet, island string) []national.CountrySum {
	here := p.In(island)
	return slices.DeleteFunc(slices.Clone(p.Provinces), func(s national.CountrySum) bool {
		return !slices.ContainsFunc(here, func(b national.CountryBalai) bool { return b.Province == s.ID })
	})
}

func (v *pageRequest) provinceName(s national.CountrySum) string {
	return cmp.Or(s.Name, v.islandName(national.Islands[len(national.Islands)-1]))
}

// remarks say what a reader must know of one balai's figures.
func (v *pageRequest) remarks(b national.CountryBalai) string {
	var said []string
	if b.WasEntered() {
		said = append(said, v.T("national.entered"))
	}
	if b.Revision > 1 {
		said = append(said, v.T("national.corrected", "day", i18n.ShortDate(v.Ctx, b.At)))
	}
	if b.Jumps {
		said = append(said, v.T("national.jumps"))
	}
	if len(b.Lacks) > 0 {
		said = append(said, v.N("national.period.lacks", len(b.Lacks)))
	}
	return i18n.Dotted(said...)
}

// A check is one line of what the program has made sure of.
type check struct {
	text string
	well bool
}

func (v *pageRequest) checks(p sheet) (list []check) {
	add := func(id string, well bool, wanted func(national.CountryBalai) bool) {
		if n := len(p.Where(wanted)); n > 0 {
			list = append(list, check{i18n.N(v.Ctx, "national.check."+id, n), well})
		}
	}
	add("signed", true, func(b national.CountryBalai) bool { return b.State == national.Signed })
	add("entered", true, func(b national.CountryBalai) bool { return b.State == national.Entered })
	add("adds", true, national.CountryBalai.Counted)
	add("corrected", true, func(b national.CountryBalai) bool { return b.Counted() && b.Revision > 1 })
	add("flawed", false, func(b national.CountryBalai) bool { return b.State == national.Flawed })
	add("jumps", false, func(b national.CountryBalai) bool { return b.Jumps })
	return list
}

func (v *pageRequest) moreLinks(p sheet) []ui.NavItem {
	links := []ui.NavItem{
		{Href: monthPath(p.Month, "?semua=1"), Label: v.T("report.unfold")},
		{Href: monthPath(p.Month, "/unduh?bentuk=csv"), Label: v.T("report.csv")},
	}
	if !p.isMonth() {
		return links
	}
	links = append(links, ui.NavItem{Href: monthPath(p.Month, "/unduh?bentuk=json"), Label: v.T("national.proof")})
	if v.May(domain.SignReport) {
		links = append(links,
			ui.NavItem{Href: paths.Answers, Label: v.T("answers.nav")},
			ui.NavItem{Href: monthPath(p.Month, "/ralat"), Label: v.T("national.own.go")},
			ui.NavItem{Href: monthPath(p.Month, "/tabel"), Label: v.T("national.tables.go")})
	} else if slices.ContainsFunc(p.Balai, national.CountryBalai.WasEntered) {
		links = append(links, ui.NavItem{Href: monthPath(p.Month, "/tabel"), Label: v.T("national.tables.who")})
	}
	return links
}

func (v *pageRequest) gapActs(p sheet) []ui.Act {
	if !v.May(domain.SignReport) || !p.isMonth() {
		return nil
	}
	if slices.ContainsFunc(gapsOf(p), func(b national.CountryBalai) bool { return b.ID == string(v.Balai) && !b.Before }) {
		return []ui.Act{ui.GoTo(monthPath(p.Month, "/ralat"), v.T("national.own.go")).Filled()}
	}
	return []ui.Act{ui.GoTo(monthPath(p.Month, "/tabel"), v.T("national.tables.go")).Filled()}
}

func (v *pageRequest) ownLead(own national.OwnMonth) string {
	switch {
	case own.Revision == 1:
		return v.T("national.own.sent", "day", i18n.Date(v.Ctx, own.At))
	case own.Revision > 1:
		return v.T("national.own.resent", "day", i18n.Date(v.Ctx, own.At))
	case own.Signed:
		return v.T("national.own.waits")
	}
	return v.T("national.own.unsigned")
}

func (v *pageRequest) ownColumns(own national.OwnMonth) []string {
	columns := []string{v.T("report.figure"), v.T("national.own.told")}
	if own.Correction != nil {
		columns = append(columns, v.T("national.own.next"))
	}
	return columns
}

// enterable are the balai whose table may be entered here.
func (v *pageRequest) enterable(p sheet) []ui.Option {
	options := []ui.Option{{Label: v.T("care.choose")}}
	for _, b := range p.Where(func(b national.CountryBalai) bool { return b.State == national.Missing || b.WasEntered() }) {
		if b.ID != string(v.Balai) {
			options = append(options, ui.Option{Value: b.ID, Label: shortName(b.Name)})
		}
	}
	slices.SortFunc(options[1:], func(a, b ui.Option) int { return strings.Compare(a.Label, b.Label) })
	return options
}

func (v *pageRequest) enteredLine(p sheet, b national.CountryBalai) ui.LineProps {
	line := ui.LineProps{Note: v.T("national.entered.by", "balai", v.SpokenBalai(b.Signer)), When: i18n.ShortDate(v.Ctx, b.At)}
	if b.State == national.Flawed {
		line.What = v.flaw(b.Flaw)
	} else if c := b.Figures[national.Closing]; !c.Least {
		line.What = p.name(national.Closing) + ": " + strconv.Itoa(c.N)
	}
	if v.May(domain.SignReport) {
		line.Href = retypePath(p.Month, b)
		line.Act = ui.PostTo(monthPath(p.Month, "/tabel"), v.T("national.tables.withdraw"), "tarik", b.ID)
	}
	return line
}
