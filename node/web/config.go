package web

import (
	"context"
	"log/slog"
	"time"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/directory"
	"serasi/node/exchange"
	"serasi/node/letter"
	"serasi/node/once"
	"serasi/node/partner"
	"serasi/node/report"
	"serasi/node/waits"
)

// Config is what the pages need. The ports of a domain stand in its own file.
type Config struct {
	Door   Door
	Drafts Drafts
	Cases  *caseload.Cases
	Forms  *caseload.Forms // nil: there are no pages of a case
	Care   *caseload.Care  // nil: there are no pages of plans, services and places
	News   News

	Handoffs  Handoffs // nil, as each of the two below: there are no pages of handoffs
	Directory *directory.Directory
	Partners  *partner.Register

	Accounts Accounts // nil, as each of the three below: there are no pages of people and privacy
	Logins   *access.Sessions
	People   *access.Privacy
	Privacy  *access.Privacy

	Letters *letter.Service // nil: there are no pages of letters

	Console Console // nil: there are no pages about the node and the network

	Waits *waits.Index // nil: nothing waits for anybody

	Once *once.Book // remembers the forms that were sent

	Reports *report.Service   // nil: there are no pages of reports
	Imports *exchange.Service // nil: there are no pages of imports and archives

	// Allowed reports whether somebody may ever do something, so that a page
	// need not show what would be refused. The use cases decide.
	Allowed func(by casework.Actor, act casework.Action) bool
	// NeedsStepUp reports whether a refusal would be lifted by proving again
	// who one is.
	NeedsStepUp func(err error) bool

	Balai   casework.BalaiCode
	Name    string         // of the balai
	Zone    *time.Location // its clocks
	Secure  bool           // served over HTTPS
	HSTS    bool           // browsers remember that this host has HTTPS only
	Version string
	Clock   func() time.Time // nil: time.Now
	Log     *slog.Logger     // nil: nothing is logged
}

// Check returns all that is wrong with c.
func (c Config) Check() error {
	return casework.Lacking("web", map[string]bool{
		"Door":        c.Door == nil,
		"Drafts":      c.Drafts == nil,
		"Cases":       c.Cases == nil,
		"News":        c.News == nil,
		"Once":        c.Once == nil,
		"Allowed":     c.Allowed == nil,
		"NeedsStepUp": c.NeedsStepUp == nil,
		"Balai":       c.Balai == "",
		"Zone":        c.Zone == nil,
	})
}

// Door lets people in and knows who they are afterwards. access.Sessions is one.
type Door interface {
	// SignIn returns the value of the cookie. The error is Unknown in the same
	// words whatever was wrong, or TooMany with the time to wait.
	SignIn(ctx context.Context, in access.SignIn) (cookie string, s access.Session, err error)
	// Session returns who a cookie belongs to, with roles as stored now, and
	// renews the idle time. The error is Unknown if the session is over.
	Session(ctx context.Context, cookie string) (casework.Actor, access.Session, error)
	// StepUp proves again who holds the session; it also unlocks it.
	StepUp(ctx context.Context, cookie string, in access.SignIn) error
	SignOut(ctx context.Context, cookie string) error
	// Lock makes the session ask for the password before it shows anything.
	Lock(ctx context.Context, cookie string) error
	// ClaimFirst makes the first account for whoever has the code from the
	// console. The error is Invalid, Forbidden or TooMany.
	ClaimFirst(ctx context.Context, code, login, password string) error
	// BehindLink returns what an account link is for. The error is Forbidden if it
	// does not hold, or TooMany.
	BehindLink(ctx context.Context, code, source string) (access.LinkedAccount, error)
	// ClaimLink sets up the account of a link and signs its owner in. The link goes
	// on if the error is Invalid.
	ClaimLink(ctx context.Context, in access.LinkClaim) (cookie string, out access.Admitted, err error)
	// KeepDisplay keeps how somebody wants the pages, with the account.
	KeepDisplay(ctx context.Context, by casework.Actor, d casework.Display) error
	// Put and Pop keep small things with the session.
	Put(ctx context.Context, cookie, key, value string) error
	Pop(ctx context.Context, cookie, key string) (string, error)
}

// Drafts keeps what is being typed. Everybody has only their own.
type Drafts interface {
	// SaveDraft keeps the fields of a form, in place of those kept before. The
	// error is Invalid if they are too large.
	SaveDraft(ctx context.Context, by casework.Actor, form string, id casework.CaseID, fields map[string][]string) error
	// Draft returns what is kept; it is empty if nothing is.
	Draft(ctx context.Context, by casework.Actor, form string, id casework.CaseID) (caseload.Draft, error)
	DropDraft(ctx context.Context, by casework.Actor, form string, id casework.CaseID) error
	// Drafts returns all of one's own, newest first, without their fields.
	Drafts(ctx context.Context, by casework.Actor) ([]caseload.Draft, error)
}

// News tells what changed for somebody while a page is open.
type News interface {
	// Now returns how many handoffs wait for an answer, without waiting.
	Now(ctx context.Context, by casework.Actor) (waits.News, error)
	// Watch returns how many handoffs wait for an answer, as soon as there is
	// something newer than after, or ctx ends.
	Watch(ctx context.Context, by casework.Actor, after uint64) (waits.News, error)
}
