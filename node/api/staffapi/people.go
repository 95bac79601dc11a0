package staffapi

import (
	"serasi/node/domain"
	"serasi/node/platform/access"
)

func (a accountCalls) peopleRoutes() {
	r, people := a.chapter("people"), a.people
	r.get("/colleagues", "listColleagues", domain.ReadStatus).does("Who works here", passActor(people.Colleagues))
	r.get("/duty", "getDuty", domain.ReadStatus).does("Who is on duty",
		noInput(func(c call) (access.Duty, error) {
			d, err := people.Duty(c, c.by)
			d.Users = orEmpty(d.Users)
			return d, err
		}))
	r.put("/duty", "setDuty", domain.SetDuty).does(
		"Say who is on duty: "+
			"they see each case that waits for a worker, secret ones without what they are about, and give it one",
		passBody(people.SetDuty))
	r.get("/unit-rule", "getUnitRule", domain.ReadStatus).does("What a supervisor without a unit may open", passActor(people.UnitRule))
	r.post("/unit-rule/confirm", "confirmOneUnit", domain.GrantSecrecy).does(
		"Let supervisors without a unit supervise the cases without one; only a balai set up with release 0.5 or earlier needs this",
		passActor(people.ConfirmOneUnit))
	r.get("/notices", "listNotices", noRight).does("What you must know of and have not put aside, newest first",
		passActor(people.Notices))
	r.delete("/notices/{notice}", "dropNotice", noRight).does("Put a notice aside", passIDNoContent(people.DropNotice))

	r = a.chapter("cases")
	r.get("/cases/{id}/team", "listTeam", domain.ReadCase).does("Who helps with a case", passID(people.Team))
	r.post("/cases/{id}/team", "addMember", domain.Assign, created).does("Let somebody help with a case; those who assign it",
		passIDBody(people.AddMember))
	r.delete("/cases/{id}/team/{user}", "dropMember", domain.Assign).does("Take somebody out of the team of a case",
		noInput(func(c call) (noContent, error) {
			return done(people.DropMember(c, c.by, c.caseID(), domain.UserID(c.param("user"))))
		}))
	r.post("/cases/{id}/break-glass", "breakGlass", domain.BreakGlass, created).does(
		"Read one case for 30 minutes in an emergency. It needs step-up, tells those who watch, and is reviewed",
		passIDBody(people.BreakGlass))

	r = a.chapter("privacy")
	r.get("/emergencies", "listEmergencies", domain.Oversee).does("Cases opened in an emergency, those to be judged first",
		passActor(people.Emergencies))
	r.post("/cases/{id}/break-glass/{glass}/review", "reviewEmergency", domain.Review).does("Judge whether it was one; not your own",
		withBody(func(c call, b access.GlassReview) (access.Glass, error) {
			return people.JudgeEmergency(c, c.by, c.caseID(), c.param("glass"), b)
		}))
}
