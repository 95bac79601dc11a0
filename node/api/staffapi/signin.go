package staffapi

import (
	"cmp"
	"context"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/access"
)

// AccountCalls returns the calls about signing in, accounts and who may work on what.
func AccountCalls(people *access.Accounts, logins *access.Sessions) Calls {
	return func(a *API) {
		calls := accountCalls{a, people, logins}
		calls.signInRoutes()
		calls.userRoutes()
		calls.reviewRoutes()
		calls.peopleRoutes()
	}
}

type accountCalls struct {
	*API
	people *access.Accounts
	logins *access.Sessions
}

func (a accountCalls) signInRoutes() {
	r, accounts, logins := a.chapter("door"), a.cfg.Access, a.logins
	r.post("/first-admin", "claimFirst", noRight, created, public).does("Make the first account, with the code from the console",
		withBody(func(c call, b firstInBody) (User, error) {
			return accounts.ClaimFirst(c, b.Code, b.Login, b.Password)
		}))
	r.post("/sign-in", "signIn", noRight, created, public).does("Trade login and password for a token that is good for a day",
		withBody(func(c call, b signInInBody) (issuedToken, error) {
			return issued(accounts.Issue(c, b.from(c), terminalToken(b.StepUp)))
		}))
	r.post("/tokens", "createToken", noRight, created, public).does(
		"Make a token for a program. It asks for login and password: no token makes another one",
		withBody(func(c call, b createTokenInBody) (issuedToken, error) {
			return issued(accounts.Issue(c, b.from(c), NewToken{Label: b.Label, Scopes: b.Scopes, Days: b.Days}))
		}))
	r.get("/tokens", "listTokens", domain.ManageUsers, or(noRight)).does("Your tokens; admin IT: those of any account",
		withParams(func(c call, q tokensQuery) ([]Token, error) {
			return accounts.Tokens(c.by, cmp.Or(domain.UserID(q.User), c.by.User))
		}))
	r.delete("/tokens/{token}", "revokeToken", domain.ManageUsers, or(noRight)).does("End a token for good", passIDNoContent(accounts.RevokeToken))
	r.get("/me", "me", noRight).does("Who you are here",
		noInput(func(c call) (whoYouAre, error) {
			return whoYouAre{c.by.User, c.by.Name, c.by.Roles, c.by.Unit, c.by.Grants, c.by.Token, c.by.StepUp}, nil
		}))
	r.get("/me/display", "getDisplay", noRight).does("How you want the pages; 404 if you never said",
		noInput(func(c call) (domain.Display, error) {
			d, err := logins.Display(c, c.by)
			if err == nil && d == (domain.Display{}) {
				err = domain.NotFound.Because("you never said how you want the pages")
			}
			return d, err
		}))
	r.put("/me/display", "setDisplay", noRight).does("Say how you want the pages, in every browser you sign in with",
		withBody(func(c call, b domain.Display) (domain.Display, error) {
			return b, logins.KeepDisplay(c, c.by, b)
		}))
	r.get("/me/alerts", "getAlerts", noRight).does("Where you hear that something urgent waits", passActor(a.people.Alerts))
	r.put("/me/alerts", "setAlerts", noRight).does("Give your mail address or phone number for that; with step-up",
		passBody(a.people.SetAlerts))
	r.post("/me/alerts/arrived", "confirmAlerts", noRight).does("Say that a message has reached you in these ways; with step-up", passBody(a.people.ConfirmAlerts))

	r.post("/first-link", "firstLink", noRight, created, public, shownOnce).does(
		"A link for the first account, for whoever may read the data folder of the node",
		withBody(func(c call, b firstLinkInBody) (access.AccountLink, error) {
			return accounts.FirstLink(c, b.Token)
		}))
	r.post("/new-admin", "askNewAdmin", noRight, accepted, public, shownOnce).does(
		"Ask the kepala balai for a new admin IT when none can sign in; for whoever may read the data folder. Everybody is told",
		withBody(func(c call, b newAdminInBody) (access.AdminRequest, error) {
			return accounts.AskNewAdmin(c, b.Token, b.Login, b.Name)
		}))
	r.post("/account-link", "behindLink", noRight, public, readOnly, shownOnce).does(
		"What a link is for, and a secret for the authenticator app. It uses nothing up",
		withBody(func(c call, b behindLinkInBody) (access.LinkedAccount, error) {
			return accounts.BehindLink(c, b.Code, c.from)
		}))
	r.post("/account-link/claim", "claimLink", noRight, created, public, shownOnce).does(
		"Set up the account of a link and sign in",
		withBody(func(c call, b claimLinkInBody) (admitted, error) {
			b.Source, b.Via = c.from, "api"
			who, signed, err := accounts.ClaimLink(c, b.LinkClaim, terminalToken(b.StepUp))
			return admitted{who, signed.issued()}, err
		}))
	r.post("/second-factor", "startSecondFactor", noRight, created, public).does(
		"Make a secret for an authenticator app. It asks for login and password: a token cannot do this",
		withBody(func(c call, b startFactorInBody) (access.SecondFactor, error) {
			return accounts.StartSecondFactor(c, b.from(c))
		}))
	r.post("/second-factor/confirm", "confirmSecondFactor", noRight, public, shownOnce).does(
		"Take the first code of the app; from then on sign-in asks for one. Recovery codes are shown this once",
		withBody(func(c call, b confirmFactorInBody) (recoveryCodes, error) {
			codes, signed, err := accounts.ConfirmSecondFactor(c, b.from(c), b.First, terminalToken(b.StepUp))
			return recoveryCodes{codes, signed.issued()}, err
		}))
}

// Links let people set up their accounts by themselves.
type Links interface {
	// FirstLink gives whoever shows the token in the data folder a link for the
	// first account. The error is Forbidden, or Conflict if there is one.
	FirstLink(ctx context.Context, token string) (access.AccountLink, error)
	// AskNewAdmin is for whoever shows the token in the data folder. The error is Forbidden or Invalid.
	AskNewAdmin(ctx context.Context, token, login, name string) (access.AdminRequest, error)
	// LinkFor gives admin IT a link for somebody else's account.
	LinkFor(ctx context.Context, by domain.Actor, id domain.UserID) (access.AccountLink, error)
	// BehindLink tells what a link is for, without using it up. The error is Forbidden or TooMany.
	BehindLink(ctx context.Context, code, source string) (access.LinkedAccount, error)
	// ClaimLink uses the link up, unless the error is Invalid.
	ClaimLink(ctx context.Context, in access.LinkClaim, want NewToken) (access.Admitted, SignedIn, error)
}

// SecondFactor sets up a second factor for whoever gives the login and password of the account.
type SecondFactor interface {
	// StartSecondFactor makes a secret. Sign-in asks for no code until its owner
	// confirms it. The error is Unknown or TooMany.
	StartSecondFactor(ctx context.Context, who access.SignIn) (access.SecondFactor, error)
	// ConfirmSecondFactor takes the first code of the app, and returns the
	// recovery codes, this once. The error is Invalid with the field "first",
	// Unknown or TooMany.
	ConfirmSecondFactor(ctx context.Context, who access.SignIn, first string, want NewToken) (recovery []string, in SignedIn, err error)
}

// terminalToken is the token for somebody who signs in from a terminal. The permission table narrows its scopes
// to what their roles allow.
func terminalToken(stepUp bool) NewToken {
	scopes := []access.Scope{access.ScopeRead, access.ScopeWrite, access.ScopeHandoff, access.ScopeNode}
	if stepUp {
		scopes = append(scopes, access.ScopeStepUp)
	}
	return NewToken{Label: "sign-in", Scopes: scopes, Days: 1}
}

// SignedIn is a new token for somebody who has just proved who they are.
type SignedIn struct {
	Bearer string
	Token  Token
}

func (s SignedIn) issued() issuedToken {
	return issuedToken{s.Bearer, s.Token.ID, s.Token.User, s.Token.Label, s.Token.Scopes, s.Token.Expires}
}

func issued(bearer string, t Token, err error) (issuedToken, error) {
	return SignedIn{bearer, t}.issued(), err
}

type issuedToken struct {
	Token   string         `json:"token" doc:"Shown this once; send it as Authorization: Bearer"`
	ID      string         `json:"id"`
	User    domain.UserID  `json:"user"`
	Label   string         `json:"label"`
	Scopes  []access.Scope `json:"scopes"`
	Expires time.Time      `json:"expires"`
}

// Login is what somebody types to sign in.
type Login struct {
	Login    string `json:"login" maxLength:"100"`
	Password string `json:"password" maxLength:"1000"`
	Code     string `json:"code,omitempty" maxLength:"100" doc:"One-time or recovery code, if the account has a second factor"`
}

func (l Login) from(c call) access.SignIn {
	return access.SignIn{Login: l.Login, Password: l.Password, Code: l.Code, Source: c.from}
}

type startFactorInBody struct{ Login }

type whoYouAre struct {
	User   domain.UserID                 `json:"user"`
	Name   string                        `json:"name"`
	Roles  []domain.Role                 `json:"roles"`
	Unit   string                        `json:"unit,omitempty"`
	Grants []domain.ConfidentialityGroup `json:"grants,omitempty"`
	Token  string                        `json:"token" doc:"Id of the token you use"`
	StepUp bool                          `json:"stepUp" doc:"It counts as having proved again who you are"`
}

type admitted struct {
	access.Admitted
	SignedIn issuedToken `json:"signedIn"`
}

type recoveryCodes struct {
	Recovery []string    `json:"recovery" doc:"Each is good for one sign-in without the app; shown this once"`
	SignedIn issuedToken `json:"signedIn" doc:"As from sign-in, which would not take the code again"`
}

type firstInBody struct {
	Code     string `json:"code" maxLength:"100"`
	Login    string `json:"login" maxLength:"100"`
	Password string `json:"password" maxLength:"1000"`
}

type signInInBody struct {
	Login
	StepUp bool `json:"stepUp,omitempty" doc:"The token counts as having proved again who you are"`
}

type createTokenInBody struct {
	Login
	Label  string         `json:"label" doc:"What it is for"`
	Scopes []access.Scope `json:"scopes" doc:"Any of read, write, handoff, node, stepup; or only metrics"`
	Days   int            `json:"days,omitempty" minimum:"1" maximum:"365" doc:"How long it is good; without it: 90"`
}

type tokensQuery struct {
	User hexID `query:"user" doc:"Another account, for admin IT"`
}

type firstLinkInBody struct {
	Token string `json:"token" maxLength:"100" doc:"From status.token in the data folder"`
}

type newAdminInBody struct {
	Token string `json:"token" maxLength:"100" doc:"From status.token in the data folder"`
	Login string `json:"login" maxLength:"100" doc:"Of the admin IT who is locked out, or of a new one"`
	Name  string `json:"name,omitempty" maxLength:"1000" doc:"For a new account"`
}

type behindLinkInBody struct {
	Code string `json:"code" maxLength:"100" doc:"Of the link"`
}

type claimLinkInBody struct {
	access.LinkClaim
	StepUp bool `json:"stepUp,omitempty" doc:"The token counts as having proved again who you are"`
}

type confirmFactorInBody struct {
	Login
	First  string `json:"first" maxLength:"100" doc:"The present code of the app"`
	StepUp bool   `json:"stepUp,omitempty" doc:"The token counts as having proved again who you are"`
}
