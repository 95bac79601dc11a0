package staffapi

import (
	"serasi/node/referrals/partnerapp"
)

// AppCalls returns the calls by which the head keeps the programs of partners.
func AppCalls(service *partnerapp.Service) Calls {
	return func(a *API) { appRoutes(a.chapter("partners"), service) }
}

func appRoutes(r chapter, service *partnerapp.Service) {
	const right = partnerapp.Right
	r.get("/apps", "listApps", right).does("The programs of partners: what each may do, was given, and its last errors",
		passActor(service.List))
	r.put("/open-data", "setOpenData", right).does("Let everybody read the directory of all balai at the public port, or end that",
		withBody(func(c call, b openDataInput) (noContent, error) { return done(service.SetOpenData(c, c.by, b.On)) }))
	r.get("/partners/{partner}/app", "getApp", right).does("The program of one partner; it is off if there is none yet", passID(service.Get))
	r.put("/partners/{partner}/app", "setAppTerms", right).does("Say what it may do, and for what purpose", passIDBody(service.SetTerms))
	r.post("/partners/{partner}/app/tokens", "addAppToken", right, created, shownOnce).does(
		"Switch it on, or replace its token; the one before goes on for seven days", passIDBody(service.AddToken))
	r.delete("/partners/{partner}/app/tokens", "switchAppOff", right).does("End all its tokens at once",
		noInput(func(c call) (partnerapp.App, error) { return service.Revoke(c, c.by, c.code(), "") }))
	r.delete("/partners/{partner}/app/tokens/{key}", "revokeAppToken", right).does("End one of them",
		noInput(func(c call) (partnerapp.App, error) { return service.Revoke(c, c.by, c.code(), c.param("key")) }))
}

type openDataInput struct {
	On bool `json:"on"`
}
