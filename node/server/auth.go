package server

import (
	"context"
	"errors"
	"strings"

	"serasi/node/api/staffapi"
	"serasi/node/cluster/health"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/server/datadir"
	"serasi/node/server/httpserver"
)

// auth adapts the accounts to REST. It adds the data folder's tokens, calls that carry a
// password instead of a token, and the addresses of links.
type auth struct {
	*access.Accounts
	folder  *datadir.Folder
	meter   *health.Meter
	people  *httpserver.Staff
	courier *peerqueue.Courier
}

func (a auth) Authenticate(ctx context.Context, bearer string) (domain.Actor, error) {
	if a.folder.IsToken(bearer) {
		return domain.Actor{Via: domain.ViaFolder}, nil
	}
	if a.folder.IsMachineToken(bearer) {
		return access.Root(), nil
	}
	return a.Accounts.Authenticate(ctx, bearer)
}

func (a auth) AllowMetrics(ctx context.Context, by domain.Actor) error {
	if by.Via == domain.ViaFolder {
		return nil
	}
	return a.Accounts.AllowMetrics(ctx, by)
}

func (auth) NeedsStepUp(err error) bool { return access.NeedsStepUp(err) }

func (a auth) Users(_ context.Context, by domain.Actor) (users []domain.User, err error) {
	return a.Accounts.List(by)
}

func (a auth) CreateUser(ctx context.Context, by domain.Actor, in access.NewUser) (domain.User, error) {
	return a.Accounts.Create(ctx, by, in)
}

func (a auth) ChangeUser(
	ctx context.Context, by domain.Actor, id domain.UserID, version uint64, p access.UserPatch,
) (domain.User, error) {
	return a.Accounts.Change(ctx, by, id, version, p)
}

func (a auth) Issue(ctx context.Context, who access.SignIn, in access.NewToken) (string, access.Token, error) {
	actor, err := a.signIn(ctx, who)
	if err != nil {
		return "", access.Token{}, err
	}
	return a.Accounts.CreateToken(ctx, actor, in)
}

func (a auth) StartSecondFactor(ctx context.Context, who access.SignIn) (access.SecondFactor, error) {
	actor, err := a.signIn(ctx, who)
	if err != nil {
		return access.SecondFactor{}, err
	}
	return a.Accounts.StartSecondFactor(ctx, actor)
}

func (a auth) ConfirmSecondFactor(
	ctx context.Context, who access.SignIn, first string, want access.NewToken,
) (recovery []string, in staffapi.SignedIn, err error) {
	actor, err := a.signIn(ctx, who)
	if err != nil {
		return nil, in, err
	}
	if recovery, err = a.Accounts.ConfirmSecondFactor(ctx, actor, first); err != nil {
		return nil, in, err
	}
	return recovery, a.issueAfterSetup(ctx, actor, want), nil
}

// signIn lets somebody in for one call.
func (a auth) signIn(ctx context.Context, who access.SignIn) (domain.Actor, error) {
	by, err := a.Accounts.SignIn(ctx, access.Credentials{
		Login:    who.Login,
		Password: who.Password,
		Code:     who.Code,
		Source:   who.Source,
		Via:      "api",
	})
	countSignIn(a.meter, err)
	return by, err
}

func (a auth) FirstLink(ctx context.Context, token string) (access.AccountLink, error) {
	if !a.folder.IsToken(token) { // whoever may read the folder may make the first account
		return access.AccountLink{}, errNotFolderToken
	}
	return a.people.Addressed(a.Accounts.FirstLink(ctx))
}

func (a auth) AskNewAdmin(ctx context.Context, token, login, name string) (access.AdminRequest, error) {
	if !a.folder.IsToken(token) {
		return access.AdminRequest{}, errNotFolderToken
	}
	request, err := a.Accounts.AskNewAdmin(ctx, login, name)
	request.Link, err = a.people.Addressed(request.Link, err)
	return request, err
}

func (a auth) Seconds(ctx context.Context, by domain.Actor) ([]access.TwoPersonRequest, error) {
	all, err := a.Accounts.Seconds(ctx, by)
	for i, s := range all {
		if s.Link.Code != "" {
			all[i].Link, err = a.people.Addressed(s.Link, err)
		}
	}
	return all, err
}

var errNotFolderToken = domain.Forbidden.Because("this is not the token in the data folder of the node")

// noteReverted skips numbers too, because a balai without backup peers learns of a revert in no other way.
func (a auth) noteReverted(ctx context.Context) error {
	if err := a.folder.SkipNumbers(ctx); err != nil {
		return err
	}
	return a.courier.NoteReverted(ctx, a.folder.Clock())
}

func (a auth) ReviewLinks(ctx context.Context, token string, putBack bool) ([]string, error) {
	if !a.folder.IsToken(token) {
		return nil, errNotFolderToken
	}
	links, err := a.Accounts.ReviewLinks(ctx, putBack)
	if err == nil && putBack {
		err = a.noteReverted(ctx)
	}
	for i, code := range links {
		l, _ := a.people.Addressed(access.AccountLink{Code: code}, nil) // it only passes an error on
		links[i] = strings.Replace(l.Address, access.LinkPage+"#", access.ReviewPage+"#", 1)
	}
	return links, err
}

func (a auth) LinkFor(ctx context.Context, by domain.Actor, id domain.UserID) (access.AccountLink, error) {
	return a.people.Addressed(a.Accounts.LinkFor(ctx, by, id))
}

func (a auth) ClaimLink(
	ctx context.Context, in access.LinkClaim, want access.NewToken,
) (access.Admitted, staffapi.SignedIn, error) {
	by, out, err := a.Accounts.ClaimLink(ctx, in)
	if err != nil {
		return out, staffapi.SignedIn{}, err
	}
	return out, a.issueAfterSetup(ctx, by, want), nil
}

// issueAfterSetup gives a token to a user who has just set up an account or a second
// factor. It must not fail the call, whose answer shows the recovery codes only once.
func (a auth) issueAfterSetup(ctx context.Context, by domain.Actor, want access.NewToken) (in staffapi.SignedIn) {
	bearer, token, err := a.Accounts.CreateToken(ctx, by, want)
	if err != nil {
		a.folder.Log.Warn("somebody who set up a second factor has to sign in again", "user", by.User, "err", err)
		return staffapi.SignedIn{}
	}
	return staffapi.SignedIn{Bearer: bearer, Token: token}
}

// countedSessions counts the attempts to sign in on the pages.
type countedSessions struct {
	*access.Sessions
	meter *health.Meter
}

func (c countedSessions) SignIn(ctx context.Context, in access.SignIn) (string, access.Session, error) {
	cookie, s, err := c.Sessions.SignIn(ctx, in)
	countSignIn(c.meter, err)
	return cookie, s, err
}

// countSignIn counts an attempt by its outcome, unless the node itself failed.
func countSignIn(m *health.Meter, err error) {
	switch kind, _ := domain.Explain(err); {
	case err == nil:
		m.SignIn(health.SignedIn)
	case errors.Is(err, domain.TooMany):
		m.SignIn(health.SignInThrottled)
	case kind != domain.Internal:
		m.SignIn(health.SignInRefused)
	}
}
