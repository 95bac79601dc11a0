package partnerappui

import (
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/platform/expiry"
	"serasi/node/referrals/partnerapp"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

func lastEnd(app partnerapp.App) (end time.Time) {
	for _, t := range app.Tokens {
		if t.Expires.After(end) {
			end = t.Expires
		}
	}
	return end
}

func (v *pageRequest) lastDay(app partnerapp.App) string { return v.Day(v.DayOf(lastEnd(app))) }

func (v *pageRequest) endsSoon(app partnerapp.App) bool {
	return app.On && v.Today().Until(v.DayOf(lastEnd(app))) <= expiry.NoticeDays
}

func (v *pageRequest) counts(all []partnerapp.App) string {
	on := len(slices.DeleteFunc(slices.Clone(all), func(app partnerapp.App) bool { return !app.On }))
	if on == len(all) {
		return v.T("app.count.on", "on", on)
	}
	return v.T("app.count", "on", on, "off", len(all)-on)
}

func (v *pageRequest) state(app partnerapp.App) string {
	switch {
	case app.Ended:
		return v.T("app.state.ended")
	case app.Version == 0:
		return v.T("app.state.new")
	case !app.Off.IsZero():
		return v.T("app.state.off", "day", v.Day(v.DayOf(app.Off)))
	case !app.On:
		return v.T("app.state.keyless")
	case app.Use.Last.IsZero():
		return v.T("app.state.unused")
	case v.DayOf(app.Use.Last) == v.Today():
		return v.T("app.state.today", "when", v.NearMoment(app.Use.Last))
	}
	return v.T("app.state.used", "when", v.NearMoment(app.Use.Last))
}

func (v *pageRequest) scopeOptions() (list []ui.Option) {
	for _, scope := range partnerapp.Scopes {
		list = append(list, ui.Option{
			Value: string(scope), Label: i18n.Code(v.Ctx, "app.scope", string(scope)), Hint: i18n.Code(v.Ctx, "app.hint", string(scope)),
		})
	}
	return list
}

func (v *pageRequest) line(app partnerapp.App) ui.LineProps {
	var may []string
	for _, scope := range app.Scopes {
		may = append(may, i18n.Code(v.Ctx, "app.scope", string(scope)))
	}
	path := appPath(app.Partner)
	line := ui.LineProps{Href: path, What: i18n.Dotted(may...), Tag: v.T("app.off"), TagKind: ui.Plain, Act: ui.GoTo(path, v.T("app.open"))}
	if app.On {
		line.Tag, line.TagKind, line.Act = v.T("app.on"), ui.Good, ui.PostTo(path, v.T("app.switch.off"), "buat", "matikan")
	}
	if v.endsSoon(app) {
		line.When, line.WhenNote, line.Late = v.T("app.key.ends"), v.lastDay(app), true
	}
	return line
}

func (v *pageRequest) given(use partnerapp.AppUse) string {
	if use.Calls == 0 {
		return ""
	}
	return v.T("app.given", "receipts", use.Receipts, "news", use.News, "errors", use.Errors)
}

func (v *pageRequest) useFacts(use partnerapp.AppUse) []ui.Fact {
	if use.Calls == 0 {
		return nil
	}
	return []ui.Fact{
		{Label: v.T("app.use.in"), Value: strconv.Itoa(use.HandedIn)},
		{Label: v.T("app.use.receipts"), Value: strconv.Itoa(use.Receipts)},
		{Label: v.T("app.use.news"), Value: strconv.Itoa(use.News)},
		{Label: v.T("app.use.calls"), Value: strconv.Itoa(use.Calls)},
		{Label: v.T("app.use.errors"), Value: strconv.Itoa(use.Errors)},
	}
}

func (v *pageRequest) callLine(call partnerapp.AppCall) ui.LineProps {
	line := ui.LineProps{
		Note: v.SpokenBalai(call.Balai), Tag: strconv.Itoa(call.Status), TagKind: ui.Plain, When: v.NearMoment(call.At),
		What: i18n.Dotted(v.Say(call.Words), strings.Join(call.Fields, ", ")),
	}
	if call.Status >= 400 {
		line.TagKind = ui.Bad
	}
	return line
}

func (v *pageRequest) keyLine(app partnerapp.App, t partnerapp.AppToken) (string, ui.LineProps) {
	title := v.T("app.key.made", "day", v.Day(v.DayOf(t.Made)))
	if t.Through != "" {
		title = v.T("app.counter.as", "code", t.Through)
	}
	line := ui.LineProps{What: v.T("app.key.until", "day", v.Day(v.DayOf(t.Expires)))}
	if len(app.Tokens) > 1 {
		line.Act = ui.PostTo(appPath(app.Partner), v.T("app.key.end"), "buat", "cabut", "kunci", t.ID)
	}
	return title, line
}

func (v *pageRequest) dayOptions() []ui.Option { return v.Options("app.days", "90", "365", "730") }

func candidateOptions(all partnerapp.Apps) (list []ui.Option) {
	for _, p := range all.Candidates {
		list = append(list, ui.Option{Value: string(p.Partner), Label: p.Name})
	}
	return list
}

// addresses are what the programmer of a partner needs beside the key.
func (v *pageRequest) addresses(app partnerapp.App) (facts []ui.Fact) {
	add := func(label, value string, scopes ...partnerapp.Scope) {
		if v.public != "" && slices.ContainsFunc(app.Scopes, func(s partnerapp.Scope) bool { return slices.Contains(scopes, s) }) {
			facts = append(facts, ui.Fact{Label: label, Value: value})
		}
	}
	rest := slices.DeleteFunc(slices.Clone(partnerapp.Scopes), func(s partnerapp.Scope) bool { return s == partnerapp.FHIR })
	add("OpenAPI", v.public+"/partner/v1/openapi.json", rest...)
	add("FHIR", v.public+"/fhir", partnerapp.FHIR)
	add("HSDS", v.public+"/hsds", partnerapp.Directory)
	add(v.T("app.counter.code"), string(v.Balai+"/"+app.Partner), partnerapp.Central)
	return facts
}
