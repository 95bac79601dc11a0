package staffapi

import (
	"serasi/node/care/outreach"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/platform/access"
)

func (a familyCalls) familyRoutes() {
	r, cases := a.chapter("care"), a.cases
	dayDoubtRoutes(r, cases)
	earlierImportRoutes(a.chapter("imports"), cases)
	recordRoutes(r, a.care.Kept().Members, "members", "HouseholdMember", domain.AddToCase, "a member of the household or community")
	r.get("/cases/{id}/household/doubts", "listHouseholdDoubts", domain.ReadCase).does("Members who seem to be there twice, or a second head",
		noInput(func(c call) (domain.Page[caseload.MemberDoubt], error) {
			return onePage(cases.HouseholdDoubts(c, c.by, c.caseID()))
		}))
	r.get("/cases/{id}/relations", "listRelatives", domain.ReadCase).does("Registered people related to this one, if you may read their cases or follow them up",
		noInput(func(c call) (domain.Page[caseload.Relative], error) {
			return onePage(cases.Relatives(c, c.by, c.caseID()))
		}))
	r.get("/cases/{id}/members.csv", "listHouseholdMembersCSV", domain.ReadCase, streams).does("The members as a table, without names",
		withParams(func(c call, q familyView) (download, error) {
			return c.takeAway(cases.MembersTable(c, c.by, c.caseID(), q.View, c.lang))
		}))
	r.get("/cases/{id}/relations.csv", "listRelativesCSV", domain.ReadCase, streams).does("The relatives as a table, without names",
		withParams(func(c call, q familyView) (download, error) {
			return c.takeAway(cases.RelativesTable(c, c.by, c.caseID(), q.View, c.lang))
		}))
	r.post("/cases/{id}/relations", "relate", domain.WriteCase).does("Say what the person of another case is to this one",
		withBody(func(c call, b caseload.Relation) (noContent, error) {
			return done(cases.Relate(c, c.by, c.caseID(), b))
		}))
	r.delete("/cases/{id}/relations/{other}", "unrelate", domain.WriteCase).does("Remove a relation that was a mistake",
		noInput(func(c call) (noContent, error) {
			return done(cases.Unrelate(c, c.by, c.caseID(), domain.CaseID(c.param("other"))))
		}))
}

// OutreachCalls returns the calls about trips.
func OutreachCalls(trips *outreach.Service) Calls {
	return func(a *API) { outreachRoutes(a.chapter("outreach"), trips) }
}

func outreachRoutes(r chapter, trips *outreach.Service) {
	tripETag := etag(func(t outreach.Trip) uint64 { return t.Version })
	tripURL := location(func(t outreach.Trip) string { return "/trips/" + t.ID })
	r.get("/trips", "listTrips", access.Outreach).does("Outreach trips and lists after a disaster, open ones first",
		withParams(func(c call, q tripsQuery) (outreach.TripList, error) {
			return trips.Trips(c, c.by, into[outreach.Query](q))
		}))
	r.get("/trips.csv", "listTripsCSV", access.Outreach, streams).does("The trips as a table",
		withParams(func(c call, q TripsView) (download, error) {
			return c.takeAway(trips.TripsTable(c, c.by, q.View, c.lang))
		}))
	r.post("/trips", "planTrip", access.Outreach, created, tripETag, tripURL).does("Plan a trip", passBody(trips.Plan))
	r.get("/trips/{id}", "getTrip", access.Outreach, tripETag).does("One trip, without its people", passID(trips.Trip))
	r.put("/trips/{id}", "replanTrip", access.Outreach, ifMatch, tripETag).does("Change the plan; an invited balai changes only its team",
		passIDVersionBody(trips.Replan))
	r.post("/trips/{id}/close", "closeTrip", access.Outreach, tripETag).does("End this balai's part with a report", passIDBody(trips.Close))
	r.get("/trips/{id}/people", "listPeopleMet", access.Outreach).does("For the team: the people met, those who wait first",
		withParams(func(c call, q peopleMetQuery) (outreach.PeopleList, error) {
			return trips.People(c, c.by, c.id(), into[outreach.Query](q))
		}))
	r.get("/trips/{id}/people.csv", "listPeopleMetCSV", access.Outreach, streams).does("The people met as a table, without names",
		withParams(func(c call, q PeopleMetView) (download, error) {
			return c.takeAway(trips.PeopleTable(c, c.by, c.id(), q.View, c.lang))
		}))
	r.post("/trips/{id}/people", "meetPerson", access.Outreach, created).does("Write somebody on the list", passIDBody(trips.Meet))
	r.post("/trips/{id}/help", "helpPersonMet", access.Outreach).does("Say that somebody was helped without a case, or take that back",
		withBody(func(c call, b helpMetInBody) (noContent, error) {
			return done(trips.SetHelped(c, c.by, c.id(), b.Number, !b.Undo))
		}))
	r.post("/trips/{id}/cases", "registerPersonMet", access.Outreach, created).does("Open a case with what the list says of somebody",
		withBody(func(c call, b registerMetInBody) (caseload.Registered, error) {
			return trips.OpenCase(c, c.by, c.id(), b.Number, b.TripIntake)
		}))
}

type familyView struct {
	View string `query:"view" enum:"present,former"`
}

// TripsView narrows the list of trips.
type TripsView struct {
	View string `query:"view" enum:"open,disaster,closed"`
}

// PeopleMetView narrows the list of a trip.
type PeopleMetView struct {
	View string `query:"view" enum:"waiting,urgent,taken"`
}

type tripsQuery struct {
	TripsView
	Paging
}

type peopleMetQuery struct {
	PeopleMetView
	Paging
}

type helpMetInBody struct {
	Number string `json:"number" pattern:"^[A-Z0-9]{2,8}-[0-9]{3}(-[0-9A-F]{4})?$"`
	Undo   bool   `json:"undo,omitempty"`
}

type registerMetInBody struct {
	Number string `json:"number" pattern:"^[A-Z0-9]{2,8}-[0-9]{3}(-[0-9A-F]{4})?$"`
	outreach.TripIntake
}
