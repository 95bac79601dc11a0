package staffapi

import (
	"context"

	"serasi/node/domain"
	"serasi/node/platform/access"
)

func (a accountCalls) userRoutes() {
	r, accounts, logins, people := a.chapter("users"), a.cfg.Access, a.logins, a.people
	userETag := etag(func(u User) uint64 { return u.Version })
	r.get("/users", "listUsers", domain.ManageUsers).does("All accounts; admin IT", passActor(accounts.Users))
	r.post("/users", "createUser", domain.ManageUsers, created, userETag).does("Make an account; admin IT", passBody(accounts.CreateUser))
	r.patch("/users/{id}", "changeUser", domain.ManageUsers, ifMatch, userETag).does(
		"Change an account; new roles, and disabling, end its tokens", passIDVersionBody(accounts.ChangeUser))
	r.put("/users/{id}/password", "setPassword", domain.ManageUsers, or(noRight)).does("Set a password: your own with the old one; admin IT any other",
		withBody(func(c call, b passwordInBody) (noContent, error) {
			return done(accounts.SetPassword(c, c.by, c.userID(), b.Old, b.Password))
		}))
	r.delete("/users/{id}/second-factor", "dropSecondFactor", domain.ManageUsers).does(
		"Take a lost second factor off another's account; admin IT", passIDNoContent(accounts.DropSecondFactor))
	r.post("/users/{id}/link", "linkUser", domain.ManageUsers, created, shownOnce).does(
		"A link by which somebody chooses password and second factor anew; admin IT", passID(accounts.LinkFor))
	r.get("/users/{id}/logins", "listLogins", domain.ManageUsers, or(noRight)).does("Where an account is signed in: your own; admin IT any",
		passID(logins.Logins))
	r.delete("/users/{id}/logins", "endLogins", domain.ManageUsers, or(noRight)).does("Sign an account out everywhere: your own; admin IT any",
		passIDNoContent(logins.EndLogins))
	r.delete("/users/{id}/logins/{login}", "endLogin", domain.ManageUsers, or(noRight)).does("Sign an account out in one place",
		noInput(func(c call) (noContent, error) {
			return done(logins.EndLogin(c, c.by, c.userID(), c.param("login")))
		}))

	r.get("/seconds", "listSeconds", domain.Confirm).does(
		"Acts of admin IT that wait for a second person, or did; kepala balai, DPO, admin IT",
		passActor(accounts.Seconds))
	r.post("/seconds/{second}/confirm", "confirmSecond", domain.Confirm, shownOnce).does(
		"Be the second person: what was asked is then carried out. "+
			"If that opens an account, the answer has a code for its owner",
		noInput(func(c call) (access.TwoPersonRequest, error) { return accounts.AnswerSecond(c, c.by, c.id(), true) }))
	r.post("/seconds/{second}/refuse", "refuseSecond", domain.Confirm).does("Refuse it, or take back what you asked",
		noInput(func(c call) (access.TwoPersonRequest, error) { return accounts.AnswerSecond(c, c.by, c.id(), false) }))

	r.get("/second-factor/policy", "getFactorPolicy", domain.ManageUsers).does(
		"Which roles must have a second factor to use the pages and tokens; admin IT",
		noInput(func(c call) (access.FactorPolicy, error) {
			p, err := people.FactorPolicy(c, c.by)
			p.Roles = orEmpty(p.Roles)
			return p, err
		}))
	r.put("/second-factor/policy", "setFactorPolicy", domain.ManageUsers).does("Say which roles must; admin IT, with step-up",
		withBody(func(c call, b access.FactorPolicy) (noContent, error) {
			return done(people.SetFactorPolicy(c, c.by, b))
		}))
	r.get("/grants", "listGrants", domain.Oversee).does("Who may see which confidentiality group, now and in the past",
		passActor(people.Grants))
	r.post("/grants", "createGrant", domain.GrantSecrecy, created).does(
		"Let somebody see the cases of a confidentiality group; kepala balai, with step-up", passBody(people.Grant))
	r.post("/grants/renewals", "renewGrants", domain.GrantSecrecy).does(
		"Renew several grants, or let them end without a reminder; kepala balai, with step-up", passBody(people.RenewGrants))
	r.delete("/grants/{grant}", "endGrant", domain.GrantSecrecy).does("Take a grant back", passIDNoContent(people.EndGrant))
}

// Seconds lets a second person confirm what an admin IT may not do alone.
type Seconds interface {
	// Seconds returns the acts that wait or waited for a second person, newest first.
	Seconds(ctx context.Context, by domain.Actor) ([]access.TwoPersonRequest, error)
	// AnswerSecond confirms or refuses it. The error is NotFound, Conflict if it
	// does not wait any more, or Forbidden, also for whoever asked.
	AnswerSecond(ctx context.Context, by domain.Actor, id string, yes bool) (access.TwoPersonRequest, error)
}

type passwordInBody struct {
	Old      string `json:"old,omitempty" maxLength:"1000" doc:"Your present password; not for another's account"`
	Password string `json:"password" maxLength:"1000" doc:"At least 12 characters"`
}
