package web

import (
	"cmp"
	"slices"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/outreach"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func (s *Site) outreachRoutes() {
	s.page("GET /penjangkauan", (*visit).tripsPage, "listTrips listTripsCSV", access.Outreach)
	s.page("GET /penjangkauan/baru", (*visit).tripPlanPage, "getTrip", access.Outreach)
	s.page("POST /penjangkauan/baru", (*visit).saveTripPlan, "planTrip replanTrip", access.Outreach)
	s.page("GET /penjangkauan/{trip}", (*visit).tripPage, "getTrip listPeopleMet listPeopleMetCSV", access.Outreach)
	s.page("POST /penjangkauan/{trip}", (*visit).meetPerson, "meetPerson", access.Outreach)
	s.page("GET /penjangkauan/{trip}/ubah", (*visit).tripPlanPage, "getTrip", access.Outreach)
	s.page("POST /penjangkauan/{trip}/ubah", (*visit).saveTripPlan, "planTrip replanTrip", access.Outreach)
	s.page("GET /penjangkauan/{trip}/tutup", (*visit).tripReportPage, OnlyForm, access.Outreach)
	s.page("POST /penjangkauan/{trip}/tutup", (*visit).closeTrip, "closeTrip", access.Outreach)
	s.page("GET /penjangkauan/{trip}/orang/{number}", (*visit).personMetPage, "listPeopleMet", access.Outreach)
	s.page("POST /penjangkauan/{trip}/orang/{number}", (*visit).takePersonOn, "helpPersonMet registerPersonMet", access.Outreach)
	s.menu(57, "/penjangkauan", "trip.title", nil)
}

func tripPath(id string) string { return "/penjangkauan/" + id }

func (v *visit) tripQuery() outreach.Query {
	return outreach.Query{View: v.query("lihat"), Cursor: v.query("dari"), Limit: perPage}
}

func (v *visit) tripsPage() error {
	if v.wantsTable() {
		return v.takeAway(v.cfg.Outreach.TripsTable(v.ctx, v.by, v.query("lihat"), v.display.Lang))
	}
	list, err := v.cfg.Outreach.Trips(v.ctx, v.by, v.tripQuery())
	if err != nil {
		return err
	}
	return v.show(ui.PageProps{Title: v.t("trip.title"), OwnHead: true}, tripsBody(v, list))
}

// trip is the trip of this address, or a new one.
func (v *visit) trip() (outreach.Trip, error) {
	if id := v.part("trip"); id != "" {
		return v.cfg.Outreach.Trip(v.ctx, v.by, id)
	}
	_, err := v.cfg.Outreach.Trips(v.ctx, v.by, outreach.Query{Limit: 1}) // refuses whoever may plan none
	plan := outreach.TripPlan{Kind: outreach.Kinds[0], Day: v.thisDay(), Team: []casework.UserID{v.by.User}}
	return outreach.Trip{Host: v.cfg.Balai, TripPlan: plan}, err
}

func (v *visit) tripPlanPage() error { return v.showTripPlan(v.plain()) }

func (v *visit) showTripPlan(f *ui.Form) error {
	t, err := v.trip()
	if err != nil {
		return err
	}
	colleagues, err := v.cfg.People.Colleagues(v.ctx, v.by)
	if err != nil {
		return err
	}
	colleagues = slices.DeleteFunc(colleagues, func(c casework.Colleague) bool {
		return !slices.Contains(t.Team, c.ID) && !v.cfg.Allowed(casework.Actor{User: c.ID, Roles: c.Roles}, access.Outreach)
	})
	if !f.Bad() {
		f.SetVersion(t.Version)
		ui.Fill(f, t.TripPlan)
	}
	return v.show(ui.PageProps{Title: v.tripPlanTitle(t), Lead: t.Place, Form: f}, tripPlanBody(v, f, t, peopleOptions(colleagues, "")[1:]))
}

func (v *visit) tripPlanTitle(t outreach.Trip) string {
	switch {
	case t.ID == "":
		return v.t("trip.new")
	case t.Host != v.cfg.Balai:
		return v.t("today.act.trip team")
	}
	return v.t("trip.change")
}

func (v *visit) saveTripPlan() (err error) {
	f := v.plain()
	var t outreach.Trip
	if id, plan := v.part("trip"), ui.Read[outreach.TripPlan](f); id == "" {
		t, err = v.cfg.Outreach.Plan(v.ctx, v.by, plan)
	} else if t, err = v.trip(); err == nil {
		if t.Host != v.cfg.Balai { // the form of an invited balai has only the team
			t.Team = plan.Team
			plan = t.TripPlan
		}
		t, err = v.cfg.Outreach.Replan(v.ctx, v.by, id, v.version(), plan)
	}
	if err != nil {
		return v.showFaults(f, err, v.showTripPlan)
	}
	return v.done(nil, tripPath(t.ID), v.t("care.saved"))
}

func (v *visit) tripPage() error {
	if v.wantsTable() {
		return v.takeAway(v.cfg.Outreach.PeopleTable(v.ctx, v.by, v.part("trip"), v.query("lihat"), v.display.Lang))
	}
	return v.showTrip(v.plain())
}

func (v *visit) showTrip(f *ui.Form) error {
	t, err := v.trip()
	var people outreach.PeopleList
	if err == nil && t.OpenTo(v.by) {
		people, err = v.cfg.Outreach.People(v.ctx, v.by, t.ID, v.tripQuery())
	}
	if err != nil {
		return err
	}
	return v.show(ui.PageProps{Title: v.t("trip.one"), OwnHead: true, Form: f}, tripBody(v, f, t, people))
}

func (v *visit) meetPerson() error {
	f := v.plain()
	met, err := v.cfg.Outreach.Meet(v.ctx, v.by, v.part("trip"), ui.Read[outreach.Meeting](f))
	if err != nil {
		return v.showFaults(f, err, v.showTrip)
	}
	return v.done(nil, tripPath(v.part("trip"))+"?catat=1", v.t("trip.written", "number", met.Number))
}

func (v *visit) tripReportPage() error { return v.showTripReport(v.plain()) }

func (v *visit) showTripReport(f *ui.Form) error {
	t, err := v.trip()
	if err != nil {
		return err
	}
	lead := v.t("trip.close.about", "days", outreach.KeepDays)
	return v.show(ui.PageProps{Title: v.t("trip.close"), Lead: lead, Form: f}, tripReportBody(v, f, t))
}

func (v *visit) closeTrip() error {
	f := v.plain()
	t, err := v.cfg.Outreach.Close(v.ctx, v.by, v.part("trip"), ui.Read[outreach.TripReport](f))
	if err != nil {
		return v.showFaults(f, err, v.showTripReport)
	}
	return v.done(nil, tripPath(t.ID), v.t("care.saved"))
}

func (v *visit) personMetPage() error { return v.showPersonMet(v.plain()) }

func (v *visit) showPersonMet(f *ui.Form) error {
	t, p, err := v.cfg.Outreach.Person(v.ctx, v.by, v.part("trip"), v.part("number"))
	if err != nil {
		return err
	}
	ui.Fill(f, outreach.TripIntake{Name: p.Name, Need: asSentences([]string{v.tripLabel(p.Need), p.Note}), Category: t.VictimCategory()})
	line := v.personMetLine(t, p)
	page := ui.PageProps{
		Title: v.t("trip.person", "number", p.Number),
		Head:  cmp.Or(p.Name, p.Initials),
		Lead:  words.Dotted(line.Note, line.What),
		Form:  f,
	}
	return v.show(page, personMetBody(v, f, t, p))
}

func (v *visit) takePersonOn() error {
	f, id, number := v.plain(), v.part("trip"), v.part("number")
	if f.Values.Has("dibantu") {
		if err := v.cfg.Outreach.SetHelped(v.ctx, v.by, id, number, f.Value("dibantu") == "1"); err != nil {
			return err
		}
		return v.done(nil, tripPath(id), v.t("care.saved"))
	}
	opened, err := v.cfg.Outreach.OpenCase(v.ctx, v.by, id, number, ui.Read[outreach.TripIntake](f))
	if err != nil {
		return v.showFaults(f, err, v.showPersonMet)
	}
	told := v.t("trip.opened", "number", opened.Case.Number)
	if slices.ContainsFunc(opened.Warnings, func(w casework.Warning) bool { return len(w.Cases) > 0 }) {
		told += " " + v.t("trip.double")
	}
	return v.done(nil, tripPath(id), told)
}
