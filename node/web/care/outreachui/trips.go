// Package outreachui serves the pages of outreach: trips, and the people met on them. It reaches package outreach
// and, through web.PageRequest, the frame of the site. The pages of a new feature are made like these.
package outreachui

import (
	"cmp"
	"slices"

	"serasi/node/care/outreach"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

// Deps are what these pages need.
type Deps struct {
	Outreach *outreach.Service
}

// Pages returns the pages of outreach trips.
func Pages(d Deps) web.Section {
	r := web.NewRouter(func(v *web.PageRequest) *pageRequest { return &pageRequest{PageRequest: v, Deps: d} })
	r.Page("GET /penjangkauan", (*pageRequest).tripsPage, "listTrips listTripsCSV", access.Outreach)
	r.Page("GET /penjangkauan/baru", (*pageRequest).tripPlanPage, "getTrip", access.Outreach)
	r.Page("POST /penjangkauan/baru", (*pageRequest).saveTripPlan, "planTrip replanTrip", access.Outreach)
	r.Page("GET /penjangkauan/{trip}", (*pageRequest).tripPage, "getTrip listPeopleMet listPeopleMetCSV", access.Outreach)
	r.Page("POST /penjangkauan/{trip}", (*pageRequest).meetPerson, "meetPerson", access.Outreach)
	r.Page("GET /penjangkauan/{trip}/ubah", (*pageRequest).tripPlanPage, "getTrip", access.Outreach)
	r.Page("POST /penjangkauan/{trip}/ubah", (*pageRequest).saveTripPlan, "planTrip replanTrip", access.Outreach)
	r.Page("GET /penjangkauan/{trip}/tutup", (*pageRequest).tripReportPage, web.OnlyForm, access.Outreach)
	r.Page("POST /penjangkauan/{trip}/tutup", (*pageRequest).closeTrip, "closeTrip", access.Outreach)
	r.Page("GET /penjangkauan/{trip}/orang/{number}", (*pageRequest).personMetPage, "listPeopleMet", access.Outreach)
	r.Page("POST /penjangkauan/{trip}/orang/{number}", (*pageRequest).takePersonOn, "helpPersonMet registerPersonMet", access.Outreach)
	return r.Section()
}

// pageRequest is a request, with the services that these pages use.
type pageRequest struct {
	*web.PageRequest
	Deps
}

func tripPath(id string) string { return "/penjangkauan/" + id }

func (v *pageRequest) tripQuery() outreach.Query {
	cursor, limit := v.Paging()
	return outreach.Query{View: v.Query("lihat"), Cursor: cursor, Limit: limit}
}

func (v *pageRequest) tripsPage() error {
	if v.WantsTable() {
		return v.TakeAway(v.Outreach.TripsTable(v.Ctx, v.By, v.Query("lihat"), v.Lang))
	}
	list, err := v.Outreach.Trips(v.Ctx, v.By, v.tripQuery())
	if err != nil {
		return err
	}
	return v.Show(ui.PageProps{Title: v.T("trip.title"), OwnHead: true}, tripsBody(v, list))
}

// trip is the trip of this address, or a new one.
func (v *pageRequest) trip() (outreach.Trip, error) {
	if id := v.Part("trip"); id != "" {
		return v.Outreach.Trip(v.Ctx, v.By, id)
	}
	_, err := v.Outreach.Trips(v.Ctx, v.By, outreach.Query{Limit: 1}) // refuses whoever may plan none
	plan := outreach.TripPlan{Kind: outreach.Kinds[0], Day: v.Today(), Team: []domain.UserID{v.By.User}}
	return outreach.Trip{Host: v.Balai, TripPlan: plan}, err
}

func (v *pageRequest) tripPlanPage() error { return v.showTripPlan(v.Form()) }

func (v *pageRequest) showTripPlan(f *ui.Form) error {
	t, err := v.trip()
	if err != nil {
		return err
	}
	colleagues, err := v.ColleagueOptions(access.Outreach, t.Team)
	if err != nil {
		return err
	}
	if !f.Bad() {
		f.SetVersion(t.Version)
		ui.Fill(f, t.TripPlan)
	}
	return v.Show(ui.PageProps{Title: v.tripPlanTitle(t), Lead: t.Place, Form: f}, tripPlanBody(v, f, t, colleagues))
}

func (v *pageRequest) tripPlanTitle(t outreach.Trip) string {
	switch {
	case t.ID == "":
		return v.T("trip.new")
	case t.Host != v.Balai:
		return v.T("today.act.trip team")
	}
	return v.T("trip.change")
}

func (v *pageRequest) saveTripPlan() (err error) {
	f := v.Form()
	var t outreach.Trip
	if id, plan := v.Part("trip"), ui.Read[outreach.TripPlan](f); id == "" {
		t, err = v.Outreach.Plan(v.Ctx, v.By, plan)
	} else if t, err = v.trip(); err == nil {
		if t.Host != v.Balai { // the form of an invited balai has only the team
			t.Team = plan.Team
			plan = t.TripPlan
		}
		t, err = v.Outreach.Replan(v.Ctx, v.By, id, v.Version(), plan)
	}
	return v.Finish(f, err, v.showTripPlan, tripPath(t.ID), v.T("care.saved"))
}

func (v *pageRequest) tripPage() error {
	if v.WantsTable() {
		return v.TakeAway(v.Outreach.PeopleTable(v.Ctx, v.By, v.Part("trip"), v.Query("lihat"), v.Lang))
	}
	return v.showTrip(v.Form())
}

func (v *pageRequest) showTrip(f *ui.Form) error {
	t, err := v.trip()
	var people outreach.PeopleList
	if err == nil && t.OpenTo(v.By) {
		people, err = v.Outreach.People(v.Ctx, v.By, t.ID, v.tripQuery())
	}
	if err != nil {
		return err
	}
	return v.Show(ui.PageProps{Title: v.T("trip.one"), OwnHead: true, Form: f}, tripBody(v, f, t, people))
}

func (v *pageRequest) meetPerson() error {
	f := v.Form()
	met, err := v.Outreach.Meet(v.Ctx, v.By, v.Part("trip"), ui.Read[outreach.Meeting](f))
	return v.Finish(f, err, v.showTrip, tripPath(v.Part("trip"))+"?catat=1", v.T("trip.written", "number", met.Number))
}

func (v *pageRequest) tripReportPage() error { return v.showTripReport(v.Form()) }

func (v *pageRequest) showTripReport(f *ui.Form) error {
	t, err := v.trip()
	if err != nil {
		return err
	}
	lead := v.T("trip.close.about", "days", outreach.KeepDays)
	return v.Show(ui.PageProps{Title: v.T("trip.close"), Lead: lead, Form: f}, tripReportBody(v, f, t))
}

func (v *pageRequest) closeTrip() error {
	f := v.Form()
	t, err := v.Outreach.Close(v.Ctx, v.By, v.Part("trip"), ui.Read[outreach.TripReport](f))
	return v.Finish(f, err, v.showTripReport, tripPath(t.ID), v.T("care.saved"))
}

func (v *pageRequest) personMetPage() error { return v.showPersonMet(v.Form()) }

func (v *pageRequest) showPersonMet(f *ui.Form) error {
	t, p, err := v.Outreach.Person(v.Ctx, v.By, v.Part("trip"), v.Part("number"))
	if err != nil {
		return err
	}
	ui.Fill(f, outreach.TripIntake{Name: p.Name, Need: i18n.Sentences(v.tripLabel(p.Need), p.Note), Category: t.VictimCategory()})
	line := v.personMetLine(t, p)
	page := ui.PageProps{
		Title: v.T("trip.person", "number", p.Number),
		Head:  cmp.Or(p.Name, p.Initials),
		Lead:  i18n.Dotted(line.Note, line.What),
		Form:  f,
	}
	return v.Show(page, personMetBody(v, f, t, p))
}

func (v *pageRequest) takePersonOn() error {
	f, id, number := v.Form(), v.Part("trip"), v.Part("number")
	if f.Values.Has("dibantu") {
		if err := v.Outreach.SetHelped(v.Ctx, v.By, id, number, f.Value("dibantu") == "1"); err != nil {
			return err
		}
		return v.Done(tripPath(id), v.T("care.saved"))
	}
	opened, err := v.Outreach.OpenCase(v.Ctx, v.By, id, number, ui.Read[outreach.TripIntake](f))
	if err != nil {
		return v.ShowFaults(f, err, v.showPersonMet)
	}
	told := v.T("trip.opened", "number", opened.Case.Number)
	if slices.ContainsFunc(opened.Warnings, func(w domain.Warning) bool { return len(w.Cases) > 0 }) {
		told += " " + v.T("trip.double")
	}
	return v.Done(tripPath(id), told)
}
