// Package flowsui serves the page of the handoffs between all balai.
package flowsui

import (
	"net/url"
	"slices"
	"strconv"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/band"
	"serasi/node/office/report"
	"serasi/node/platform/access"
	"serasi/node/referrals/flows"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/referralparts"
	"serasi/node/web/parts/reportparts"
	"serasi/node/web/ui"
)

// Deps are what these pages need.
type Deps struct {
	Flows *flows.Service
}

// pageRequest is a request, with the services that these pages use.
type pageRequest struct {
	*web.PageRequest
	Deps
}

// Pages returns the pages of this package.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	r.Page("GET "+paths.Flows, (*pageRequest).flowsPage, "getFlows downloadFlows", access.CountHandoffs)
	r.Page("GET "+openFile, func(v *pageRequest) error {
		return v.TakeAway(v.Flows.OpenTable(v.Ctx, v.By, v.Lang))
	}, "listOpenFlows downloadOpenFlows", access.WatchHandoffs)
	return r.Section()
}

const openFile = paths.Flows + "/berjalan.csv"

// The fields of the page's address.
const (
	byField     = "per"
	kindField   = "jenis"
	untilField  = "sampai"
	singleField = "satu" // only the period of untilField
)

// How many routes the table and the map show. The download has all.
const tableRoutes, mapRoutes = 20, 40

func (v *pageRequest) flowsPage() error {
	q := flows.Query{By: v.Query(byField), Kind: v.Query(kindField), Until: domain.Day(v.Query(untilField))}
	if v.Query(singleField) != "" {
		q.Periods = 1
	}
	sum, err := v.Flows.Summary(v.Ctx, v.By, q)
	if err != nil {
		return err
	}
	if v.WantsTable() {
		return v.TakeAway(sum.Table(v.Lang), nil)
	}
	var open domain.Page[flows.Open]
	if sum.IsExact {
		cursor, limit := v.Paging()
		if open, err = v.Flows.Open(v.Ctx, v.By, cursor, limit); err != nil {
			return err
		}
	}
	page := ui.PageProps{Title: v.T("flows.title"), Lead: i18n.Sentences(v.T("flows.about"), v.asOf(sum))}
	return v.ShowAmongOthers(page, flowsBody(v, sum, open))
}

func (v *pageRequest) asOf(sum flows.Summary) string {
	if sum.AsOf.IsZero() {
		return ""
	}
	return v.T("flows.asof", "when", i18n.Time(v.Ctx, sum.AsOf))
}

func (v *pageRequest) routeWords(from, to domain.BalaiCode) string {
	return v.T("flows.route", "from", v.shortName(from), "to", v.shortName(to))
}

func (v *pageRequest) shortName(code domain.BalaiCode) string { return v.Nameplate(code).Short() }

func (v *pageRequest) lasting(seconds int64) string {
	return referralparts.AgeWords(v.PageRequest, time.Duration(seconds)*time.Second)
}

func (v *pageRequest) openLine(h flows.Open) ui.LineProps {
	balai := v.shortName(h.WaitsFor)
	line := ui.LineProps{
		Note:     v.T("handoff.kind." + h.Kind),
		Tag:      v.Code("handoff.stage", h.Stage),
		TagKind:  ui.Plain,
		What:     v.T("flows.awaits."+string(h.Awaited), "balai", balai),
		When:     v.lasting(h.Age),
		WhenNote: v.DayAndTime(h.Offered),
	}
	if h.IsSilent {
		line.TagKind = ui.Wait
		line.What = i18n.Sentences(line.What, v.T("flows.silent", "balai", balai))
	}
	return line
}

func (v *pageRequest) chips() []ui.NavItem {
	return []ui.NavItem{
		v.FilterChip(byField, "", v.T("flows.by.week")),
		v.FilterChip(byField, flows.ByMonth, v.T("flows.by.month")),
		v.FilterChip(kindField, "", v.T("handoff.all")),
		v.FilterChip(kindField, "transfer", v.T("handoff.kind.transfer")),
		v.FilterChip(kindField, "referral", v.T("handoff.kind.referral")),
	}
}

// periodsUntil is the address of the periods up to that of a day, or of that one alone.
func (v *pageRequest) periodsUntil(day domain.Day, isSingle bool) string {
	query := url.Values{}
	for name, value := range map[string]string{byField: v.Query(byField), kindField: v.Query(kindField), untilField: string(day)} {
		if value != "" {
			query.Set(name, value)
		}
	}
	if isSingle {
		query.Set(singleField, "1")
	}
	return paths.WithQuery(paths.Flows, query)
}

func (v *pageRequest) otherPeriods(sum flows.Summary) (links []ui.NavItem) {
	if sum.From > sum.Founded {
		dayBefore := domain.DayOf(sum.From.In(time.UTC).AddDate(0, 0, -1))
		links = append(links, ui.NavItem{Href: v.periodsUntil(dayBefore, false), Label: v.T("flows.earlier")})
	}
	if v.Query(untilField) != "" {
		links = append(links, ui.NavItem{Href: v.periodsUntil("", false), Label: v.T("flows.latest")})
	}
	return links
}

func (v *pageRequest) count(r band.Range) ui.NavItem {
	return ui.NavItem{Label: reportparts.RangeWords(v.PageRequest, r)}
}

func (v *pageRequest) timesCell(t *flows.Times) ui.NavItem {
	if t == nil {
		return ui.NavItem{Label: "–"}
	}
	return ui.NavItem{Label: v.lasting(t.Median) + " / " + v.lasting(t.Longest)}
}

func (v *pageRequest) figureLine(label string, f flows.Figures) ui.CountLine {
	return ui.CountLine{Label: label, Figures: []ui.NavItem{
		v.count(f.Offered), v.count(f.Accepted), v.count(f.Declined), v.count(f.HandedOver), v.timesCell(f.ToAnswer), v.timesCell(f.ToHandover),
	}}
}

func (v *pageRequest) figureColumns(first string) []string {
	return []string{
		first, v.T("flows.offered"), v.T("flows.accepted"), v.T("flows.declined"), v.T("flows.handed"),
		v.T("flows.time.answer"), v.T("flows.time.handover"),
	}
}

func (v *pageRequest) periodTable(sum flows.Summary) (caption string, columns []string, lines []ui.CountLine) {
	most := 1
	for _, p := range sum.Periods {
		most = max(most, p.Offered.Low)
	}
	for _, p := range slices.Backward(sum.Periods) {
		label := v.BriefDay(p.From)
		if sum.By == flows.ByMonth {
			label = reportparts.MonthName(v.Ctx, report.MonthOf(p.From.In(time.UTC)))
		}
		line := v.figureLine(label, p.Figures)
		line.Share = float64(p.Offered.Low) / float64(most)
		if len(sum.Periods) > 1 && p.Offered.Low > 0 {
			line.Figures[0].Href = v.periodsUntil(p.From, true)
		}
		lines = append(lines, line)
	}
	lines = append(lines, v.figureLine(v.T("flows.total"), sum.Total))
	return v.T("flows.by." + sum.By), v.figureColumns(v.T("flows.period." + sum.By)), lines
}

func (v *pageRequest) routeTable(sum flows.Summary) (caption string, columns []string, lines []ui.CountLine) {
	for _, r := range sum.Routes[:min(len(sum.Routes), tableRoutes)] {
		lines = append(lines, v.figureLine(v.routeWords(r.From, r.To), r.Figures))
	}
	caption = v.T("flows.routes")
	if len(lines) < len(sum.Routes) {
		caption = v.T("flows.routes.some", "n", len(lines), "all", len(sum.Routes))
	}
	return caption, v.figureColumns(v.T("flows.routes.column")), append(lines, v.figureLine(v.T("flows.total"), sum.Total))
}

func (v *pageRequest) reasonShares(sum flows.Summary) (rows []ui.Share) {
	for _, r := range sum.Reasons {
		share := ui.Share{Label: v.T("flows.step."+r.Step) + ": " + v.Code("handoff.reason", r.Reason)}
		share.Amount = ui.Amount{Value: r.Count.Low, Word: v.count(r.Count).Label}
		rows = append(rows, share)
	}
	return rows
}

// flowMap leaves out a balai whose place is not known. The table has it.
func (v *pageRequest) flowMap(sum flows.Summary) (description, caption, land string, servers []ui.Server, arrows []ui.Flow) {
	labels := map[domain.BalaiCode]string{}
	for _, r := range sum.Routes[:min(len(sum.Routes), mapRoutes)] {
		for _, code := range []domain.BalaiCode{r.From, r.To} {
			at, isKnown := web.MapPoint(v.Nameplate(code).Region)
			if !isKnown || labels[code] != "" {
				continue
			}
			label := v.shortName(code)
			if slices.ContainsFunc(servers, func(s ui.Server) bool { return s.Label == label }) {
				label += " " + strconv.Itoa(len(servers))
			}
			labels[code] = label
			servers = append(servers, ui.Server{At: at, Label: label, State: ui.ServerAnswering})
		}
		if r.Offered.Low > 0 {
			arrows = append(arrows, ui.Flow{From: labels[r.From], To: labels[r.To], Size: r.Offered.Low})
		}
	}
	return v.T("flows.map"), v.T("flows.map.key", "n", mapRoutes), web.MapOutline, servers, arrows
}
