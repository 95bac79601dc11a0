package web

import (
	"context"
	"log/slog"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/referral"
	"serasi/node/office/training"
	"serasi/node/platform/access"
	"serasi/node/platform/certs"
	"serasi/node/platform/idempotency"
	"serasi/node/referrals/directory"
)

// Config is what the server and the page frame need. An area gets its services from the node, not from here.
type Config struct {
	Sections []Section // the pages of the areas

	Sessions Sessions
	News     News
	Changes  *Changes          // nil: open pages do not follow a case
	Once     *idempotency.Book // remembers the forms that were sent

	Cases     *caseload.Cases  // drafts, and the frame of a case
	People    *access.Accounts // the names of colleagues
	TaskIndex Tasks            // the counts on the tabs of a case
	Handoffs  referral.Service // how far the offer of a case has come
	Workshop  Workshop         // whether the menu leads to a workshop
	Imports   Tables           // lists as CSV

	Training *training.Mode // nil: there is no training mode
	Practice bool           // these are the pages of its practice ground
	Demo     bool           // all data is invented, and each page says so
	Replaced func() bool    // reports whether this machine was replaced; nil: it never is
	Behind   func() bool    // reports whether backup peers have work that this node lacks; nil: never
	Damaged  func() int     // counts the cases that a damaged database may lack; nil: none

	StartPage string // address of the demo's start page, if it has one

	// NoMajority returns the sentence about missing voters, or "", and whether this node hears nobody. It may be nil.
	NoMajority func() (words string, isOffline bool)

	UnitName string // what Indonesian text calls a centre: balai (or empty), or sentra

	Certificate func() certs.StaffCertificate // nil: plain HTTP

	// Allowed reports whether somebody may ever do something, so that a page
	// need not show what would be refused. The use cases decide.
	Allowed func(by domain.Actor, act domain.Action) bool
	// NeedsStepUp reports whether a refusal would be lifted by proving again
	// who one is.
	NeedsStepUp func(err error) bool

	// Secret derives a key for one purpose, which stays the same after a restart or a restore. It may be nil: browsers then
	// keep no drafts during an outage.
	Secret func(purpose string, size int) ([]byte, error)

	Names        *directory.Names
	OtherMembers func() []directory.Nameplate

	Balai   domain.BalaiCode
	Zone    *time.Location // its clocks
	Secure  bool           // served over HTTPS
	HSTS    bool           // browsers remember that this host has HTTPS only
	Version string
	Clock   func() time.Time // nil: time.Now
	Log     *slog.Logger     // nil: nothing is logged
}

// Check returns all that is wrong with c.
func (c Config) Check() error {
	return domain.Lacking("web", map[string]bool{
		"Cases":       c.Cases == nil,
		"Workshop":    c.Workshop == nil,
		"Imports":     c.Imports == nil,
		"People":      c.People == nil,
		"Waits":       c.TaskIndex == nil,
		"Sessions":    c.Sessions == nil,
		"Handoffs":    c.Handoffs == nil,
		"News":        c.News == nil,
		"Once":        c.Once == nil,
		"Allowed":     c.Allowed == nil,
		"NeedsStepUp": c.NeedsStepUp == nil,
		"Balai":       c.Balai == "",
		"Zone":        c.Zone == nil,
		"Names":       c.Names == nil,

		"OtherMembers": c.OtherMembers == nil,
	})
}

// Sessions signs people in and recognises them afterwards. The node passes
// access.Sessions, wrapped so that it counts sign-ins.
type Sessions interface {
	// SignIn returns the value of the cookie. The error is Unknown in the same
	// words whatever was wrong, or TooMany with the time to wait.
	SignIn(ctx context.Context, in access.SignIn) (cookie string, s access.Session, err error)
	// Session returns who a cookie belongs to, with roles as stored now, and
	// renews the idle time. The error is Unknown if the session is over.
	Session(ctx context.Context, cookie string) (domain.Actor, access.Session, error)
	// StepUp proves again who holds the session; it also unlocks it.
	StepUp(ctx context.Context, cookie string, in access.SignIn) error
	SignOut(ctx context.Context, cookie string) error
	// Lock makes the session ask for the password before it shows anything.
	Lock(ctx context.Context, cookie string) error
	// ClaimFirst makes the first account for whoever has the code from the
	// console. The error is Invalid, Forbidden or TooMany.
	ClaimFirst(ctx context.Context, code, login, password string) error
	// BehindLink returns what an account link is for. The error is Forbidden if it is not
	// valid, or TooMany.
	BehindLink(ctx context.Context, code, source string) (access.LinkedAccount, error)
	// ClaimLink sets up the account of a link and signs its owner in. The link goes
	// on if the error is Invalid.
	ClaimLink(ctx context.Context, in access.LinkClaim) (cookie string, out access.Admitted, err error)
	// KeepDisplay keeps how somebody wants the pages, with the account.
	KeepDisplay(ctx context.Context, by domain.Actor, d domain.Display) error
	// Put, Get and Pop keep small things with the session.
	Put(ctx context.Context, cookie, key, value string) error
	// PutInBatch is Put within the commit of the auditbatch.Batch of ctx.
	PutInBatch(ctx context.Context, cookie, key, value string) error
	Get(ctx context.Context, cookie, key string) (string, error)
	Pop(ctx context.Context, cookie, key string) (string, error)
}

// News tells what changed for somebody while a page is open.
type News interface {
	// Now returns how many transfers wait for an answer, without waiting.
	Now(ctx context.Context, by domain.Actor) (Update, error)
	// Watch returns how many transfers wait for an answer, as soon as there is
	// something newer than after, or ctx ends.
	Watch(ctx context.Context, by domain.Actor, after uint64) (Update, error)
}

// An Update is what an open page is told.
type Update struct {
	Mark  uint64 // Inbox plus one, so that an empty inbox differs from no mark
	Inbox int    // what came in and waits
}

// The features below are interfaces, because a change to an imported one would recompile every page.

// Tasks is the task index.
type Tasks interface {
	InCase(ctx context.Context, by domain.Actor, id domain.CaseID) (CaseTasks, error)
	IsOpen(ctx context.Context, by domain.Actor, key string, in domain.CaseID) (bool, error)
}

// CaseTasks is what waits in one case. Package taskparts reads the tasks themselves.
type CaseTasks interface {
	// Pages returns the address to which each task leads.
	Pages() []string
}

// Workshop is the balai's workshop for assistive devices.
type Workshop interface {
	MakesAnything(ctx context.Context, by domain.Actor) bool
}

// Tables makes a file of a list.
type Tables interface {
	TakeAway(ctx context.Context, by domain.Actor, t paging.Table) (paging.File, error)
}
