package outreachui

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/care/outreach"
	"serasi/node/domain"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

func (v *pageRequest) tripLabel(code string) string { return outreach.Label(code).In(v.Lang) }

func (v *pageRequest) tripOptions(codes []string) (options []ui.Option) {
	for _, code := range codes {
		options = append(options, ui.Option{Value: code, Label: v.tripLabel(code)})
	}
	return options
}

func (v *pageRequest) invitationOptions(t outreach.Trip) (options []ui.Option) {
	seen := map[domain.BalaiCode]bool{}
	for _, code := range append(v.Outreach.OtherBalai(), t.Invited...) {
		if !seen[code] {
			seen[code], options = true, append(options, ui.Option{Value: string(code), Label: v.BalaiName(code)})
		}
	}
	return options
}

func (v *pageRequest) tripChips(views []string, counts map[string]int) (chips []ui.NavItem) {
	for _, view := range append([]string{""}, views...) {
		name := cmp.Or(view, "all")
		chip := v.FilterChip("lihat", view, v.T("trip.view."+name))
		chip.Count = counts[name]
		chips = append(chips, chip)
	}
	return chips
}

func (v *pageRequest) tripDays(t outreach.Trip) string {
	if t.LastDay() == t.Day {
		return v.Day(t.Day)
	}
	return v.T("care.span", "from", v.Day(t.Day), "until", v.Day(t.Until))
}

func (v *pageRequest) tripLine(t outreach.Trip) ui.LineProps {
	line := ui.LineProps{Href: tripPath(t.ID), Note: v.tripLabel(t.Kind), What: v.tripDays(t), Danger: t.Urgent}
	if len(t.Invited) > 0 {
		line.What = i18n.Dotted(line.What, v.T("trip.shared", "n", len(t.Invited)+1))
	}
	if t.Met > 0 {
		line.WhenNote = v.T("trip.met", "n", t.Met)
	}
	switch {
	case t.Waiting > 0:
		line.When = v.T("trip.waiting", "n", t.Waiting)
	case t.Cancelled:
		line.When = v.T("trip.cancelled")
	case t.Closed != "":
		line.When = v.T("trip.view.closed")
	case t.Day > v.Today():
		line.When = v.T("trip.planned")
	default:
		line.When = v.T("trip.view.open")
	}
	return line
}

func (v *pageRequest) tripFacts(t outreach.Trip) []ui.Fact {
	names := v.ColleagueNames()
	var team []string
	for _, id := range t.Team {
		team = append(team, names[id])
	}
	facts := []ui.Fact{
		{Label: v.T("trip.purpose"), Value: t.Purpose},
		{Label: v.T("trip.team"), Value: i18n.Dotted(team...)},
		{Label: v.T("trip.with"), Value: t.With},
	}
	if t.Host != v.Balai {
		facts = append(facts, ui.Fact{Label: v.T("trip.host"), Value: v.BalaiName(t.Host)})
	}
	return slices.DeleteFunc(facts, func(f ui.Fact) bool { return f.Value == "" })
}

// shareTag returns the arguments of ui.Tag, which are empty if nothing is left to send.
func (v *pageRequest) shareTag(s outreach.TripShare) (kind, text string) {
	switch s.State {
	case "":
		return ui.Plain, ""
	case outreach.Sending:
		return ui.Wait, v.T("trip.share." + s.State)
	}
	return ui.Bad, v.T("trip.share." + s.State)
}

func (v *pageRequest) takersOf(p outreach.PersonMet) string {
	var names []string
	for _, code := range p.TakenBy {
		names = append(names, v.SpokenBalai(code))
	}
	return strings.Join(names, ", ")
}

func (v *pageRequest) personMetLine(t outreach.Trip, p outreach.PersonMet) ui.LineProps {
	line := ui.LineProps{
		Href: tripPath(t.ID) + "/orang/" + p.Number,
		Note: v.AgeAndSex(domain.Card{Age: p.Age, Sex: p.Sex}),
		What: i18n.Dotted(p.Number, v.tripLabel(p.Need), p.Where, p.Note),
		When: v.T("trip.view.taken"),
	}
	switch {
	case p.Waits():
		line.When, line.WhenNote = v.T("trip.view.waiting"), v.T("today.from", "when", v.NearMoment(p.At))
		if line.Danger = p.Urgent; p.Urgent {
			line.When = v.T("trip.view.urgent")
		}
	case len(p.TakenBy) > 1:
		line.When, line.WhenNote, line.Late = v.T("trip.twice"), v.takersOf(p), true
	case p.CaseNumber != "":
		line.WhenNote = p.CaseNumber
	case len(t.Invited) > 0:
		line.WhenNote = v.takersOf(p)
	}
	return line
}
