package web

import (
	"cmp"

	"serasi/node/casework"
	"serasi/node/outreach"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func (v *visit) tripLabel(code string) string { return outreach.Label(code).In(v.display.Lang) }

func (v *visit) tripOptions(codes []string) (options []ui.Option) {
	for _, code := range codes {
		options = append(options, ui.Option{Value: code, Label: v.tripLabel(code)})
	}
	return options
}

func (v *visit) invitationOptions(t outreach.Trip) (options []ui.Option) {
	seen := map[casework.BalaiCode]bool{}
	for _, code := range append(v.cfg.Outreach.OtherBalai(), t.Invited...) {
		if !seen[code] {
			seen[code], options = true, append(options, ui.Option{Value: string(code), Label: balaiWords(code)})
		}
	}
	return options
}

func (v *visit) tripChips(views []string, counts map[string]int) (chips []ui.NavItem) {
	for _, view := range append([]string{""}, views...) {
		name := cmp.Or(view, "all")
		chip := v.filterChip("lihat", view, v.t("trip.view."+name))
		chip.Count = counts[name]
		chips = append(chips, chip)
	}
	return chips
}

func (v *visit) tripDays(t outreach.Trip) string {
	if t.LastDay() == t.Day {
		return v.day(t.Day)
	}
	return v.day(t.Day) + " " + v.t("front.until", "day", v.day(t.Until))
}

func (v *visit) tripLine(t outreach.Trip) ui.LineProps {
	line := ui.LineProps{Href: tripPath(t.ID), Note: v.tripLabel(t.Kind), What: v.tripDays(t), Late: t.Urgent}
	if len(t.Invited) > 0 {
		line.What = words.Dotted(line.What, v.t("trip.shared", "n", len(t.Invited)+1))
	}
	if t.Met > 0 {
		line.WhenNote = v.t("trip.met", "n", t.Met)
	}
	switch {
	case t.Waiting > 0:
		line.When = v.t("trip.waiting", "n", t.Waiting)
	case t.Cancelled:
		line.When = v.t("trip.cancelled")
	case t.Closed != "":
		line.When = v.t("trip.view.closed")
	case t.Day > v.thisDay():
		line.When = v.t("trip.planned")
	default:
		line.When = v.t("trip.view.open")
	}
	return line
}

func (v *visit) tripFacts(t outreach.Trip) []ui.Fact {
	names, _ := v.people()
	var team []string
	for _, id := range t.Team {
		team = append(team, names[id])
	}
	var f facts
	f.add(v.t("trip.purpose"), t.Purpose)
	f.add(v.t("trip.team"), words.Dotted(team...))
	f.add(v.t("trip.with"), t.With)
	if t.Host != v.cfg.Balai {
		f.add(v.t("trip.host"), balaiWords(t.Host))
	}
	return f
}

// shareTag returns the arguments of ui.Tag, which are empty if nothing is left to send.
func (v *visit) shareTag(s outreach.TripShare) (kind, text string) {
	switch s.State {
	case "":
		return ui.Plain, ""
	case outreach.Sending:
		return ui.Wait, v.t("trip.share." + s.State)
	}
	return ui.Bad, v.t("trip.share." + s.State)
}

func takersOf(p outreach.PersonMet) string {
	var names []string
	for _, code := range p.TakenBy {
		names = append(names, spokenBalai(code))
	}
	return joinNonEmpty(names...)
}

func (v *visit) personMetLine(t outreach.Trip, p outreach.PersonMet) ui.LineProps {
	line := ui.LineProps{
		Href: tripPath(t.ID) + "/orang/" + p.Number,
		Note: v.ageAndSex(casework.Card{Age: p.Age, Sex: p.Sex}),
		What: words.Dotted(p.Number, v.tripLabel(p.Need), p.Where, p.Note),
		When: v.t("trip.view.taken"),
	}
	switch {
	case p.Waits():
		line.When, line.WhenNote = v.t("trip.view.waiting"), v.t("today.from", "when", v.nearMoment(p.At))
		if line.Late = p.Urgent; p.Urgent {
			line.When = v.t("trip.view.urgent")
		}
	case len(p.TakenBy) > 1:
		line.When, line.WhenNote, line.Late = v.t("trip.twice"), takersOf(p), true
	case p.CaseNumber != "":
		line.WhenNote = p.CaseNumber
	case len(t.Invited) > 0:
		line.WhenNote = takersOf(p)
	}
	return line
}
