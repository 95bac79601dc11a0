package access

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/alexedwards/scs/v2"

	"serasi/node/domain"
	"serasi/node/domain/data/auditbatch"
	"serasi/node/domain/data/table"
)

// A SignIn is what somebody types into the sign-in page.
type SignIn struct {
	Login    string
	Password string
	Code     string // one-time code, or a recovery code; ignored by accounts without one
	Source   string // address the try comes from; never stored
	Browser  string // a secret that this browser keeps for long, by which it is known again
}

// A Session is somebody who signed in with a browser.
type Session struct {
	User    domain.UserID
	Name    string // for the screen; never for a log
	Roles   []domain.Role
	Expires time.Time      // when it ends for want of use, or for good if that is sooner
	Locked  bool           // asks for the password before it shows anything again
	StepUp  time.Time      // until when it counts as having proved again who it is; zero: not
	Display domain.Display // how they want the pages; zero: they never said
	Enrol   bool           // may do nothing yet but set up the second factor that its role must have

	PasswordExpired bool // may do nothing yet but choose a new password
}

// How long a login session lives, and how much it may keep.
const (
	sessionIdle   = 15 * time.Minute // without a request
	sessionAtMost = 10 * time.Hour
	stepUpFor     = 5 * time.Minute // after a proof of who one is
	maxSessions   = 20              // of one account; the oldest goes
	maxKept       = 50              // values kept in one session
	maxKeptSize   = 4 << 10         // bytes of one
)

// Sessions are the people signed in with a browser. A cookie is 256 random bits and is stored
// hashed; roles are read from the store at each request. It is safe for concurrent use.
type Sessions struct {
	a       *Accounts
	cookies *scs.SessionManager
}

// Sessions returns the login sessions of these accounts.
func (a *Accounts) Sessions() *Sessions { return &Sessions{a: a, cookies: newCookieManager()} }

// sessionEnded is the one answer to a cookie that never was, has ended, or whose
// account has changed since.
func sessionEnded() error { return domain.Unknown.Because("your session has ended; sign in again") }

// SignIn proves who somebody is and begins a session. The cookie is given out
// this once. The errors are those of Accounts.SignIn.
func (s *Sessions) SignIn(ctx context.Context, in SignIn) (cookie string, out Session, err error) {
	by, row, err := s.a.prove(ctx, credentialsOf(in), "sign in")
	if err != nil {
		return "", out, err
	}
	return s.begin(ctx, by.User, row)
}

// ClaimLink sets up the account of a link and signs its owner in. The errors are
// those of Accounts.ClaimLink.
func (s *Sessions) ClaimLink(ctx context.Context, in LinkClaim) (cookie string, out Admitted, err error) {
	in.Via = "web"
	by, out, err := s.a.ClaimLink(ctx, in)
	if err != nil {
		return "", out, err
	}
	row, err := s.a.account(by.User)
	if err != nil {
		return "", out, err
	}
	cookie, _, err = s.begin(ctx, by.User, row)
	return cookie, out, err
}

// BehindLink returns what a link is for. See Accounts.BehindLink.
func (s *Sessions) BehindLink(ctx context.Context, code, source string) (LinkedAccount, error) {
	return s.a.BehindLink(ctx, code, source)
}

// begin starts a session for somebody who has just proved their identity.
func (s *Sessions) begin(ctx context.Context, user domain.UserID, row account) (cookie string, out Session, err error) {
	now := s.a.clock().UTC()
	one := session{User: user, Era: row.Era, Began: now, Seen: now, StepUp: now.Add(stepUpFor)}
	err = s.a.store.Update(ctx, func(tx domain.Tx) error {
		if err := s.makeRoom(tx, user, now); err != nil {
			return err
		}
		ctx, err := s.cookies.Load(withTx(ctx, tx), "")
		if err != nil {
			return err
		}
		s.cookies.Put(ctx, theSession, one)
		cookie, _, err = s.cookies.Commit(ctx)
		return err
	})
	if err != nil {
		return "", out, fmt.Errorf("begin a session: %w", err)
	}
	return cookie, one.shown(row, now), nil
}

func credentialsOf(in SignIn) Credentials {
	return Credentials{
		Login:    in.Login,
		Password: in.Password,
		Code:     in.Code,
		Source:   in.Source,
		Via:      "web",
		Browser:  in.Browser,
	}
}

// Session returns who a cookie belongs to, with the roles of now, and counts as
// a use of the session. A locked session has an actor who may do nothing, one
// that must set up a second factor first an actor without a role. The error is Unknown if the session is over.
func (s *Sessions) Session(ctx context.Context, cookie string) (by domain.Actor, out Session, err error) {
	now := s.a.clock().UTC()
	var one session
	var renews bool
	err = s.a.guard.ViewImpersonal(func(tx domain.Tx) error {
		found, row, err := s.find(withTx(ctx, tx), tx, cookie, now)
		if err != nil {
			return err
		}
		one = found
		renews = domain.Elapsed(now, one.Seen) >= time.Minute && ctx.Value(unattendedKey{}) == nil
		if renews {
			one.Seen = now
		}
		out = one.shown(row, now)
		if !one.Locked {
			if by, err = s.a.actorAt(tx, row, "web"); err != nil {
				return err
			}
			out.PasswordExpired = s.a.mustChoosePassword(row)
			out.Enrol, err = s.a.mustEnrol(tx, row)
			if out.Enrol || out.PasswordExpired {
				by.Roles, by.Grants = nil, nil
			}
			by.Session, by.StepUp = hashOf(cookie)[:idLen], now.Before(one.StepUp)
		}
		return err
	})
	if err != nil {
		return domain.Actor{}, Session{}, err
	}
	if renews {
		s.a.writeBestEffort(ctx, func(tx domain.Tx) error {
			return s.changeIn(ctx, tx, cookie, func(domain.Tx, *session) error { return nil })
		})
	}
	return by, out, nil
}

type unattendedKey struct{}

// Unattended marks a request that a page makes by itself. It does not keep an idle session alive.
func Unattended(ctx context.Context) context.Context {
	return context.WithValue(ctx, unattendedKey{}, true)
}

// shown is the session as the pages see it.
func (one session) shown(row account, now time.Time) Session {
	ends := one.Seen.Add(sessionIdle)
	if last := one.Began.Add(sessionAtMost); last.Before(ends) {
		ends = last
	}
	out := Session{
		User:    row.ID,
		Name:    row.Name,
		Roles:   row.Roles,
		Expires: ends,
		Locked:  one.Locked,
		Display: displayOf(row),
	}
	if now.Before(one.StepUp) {
		out.StepUp = one.StepUp
	}
	return out
}

// find reads the session of a cookie and its account, if it holds at now. ctx
// carries tx.
func (s *Sessions) find(ctx context.Context, tx domain.Tx, cookie string, now time.Time) (one session, row account, err error) {
	if len(cookie) < 20 || len(cookie) > 100 {
		return one, row, sessionEnded()
	}
	if ctx, err = s.cookies.Load(ctx, cookie); err != nil {
		return one, row, err
	}
	one, ok := s.cookies.Get(ctx, theSession).(session)
	if !ok || one.ended(now) {
		return one, row, sessionEnded()
	}
	row, err = getAccount(tx, one.User)
	if errors.Is(err, domain.NotFound) || err == nil && (isClosed(tx, row) || row.Era != one.Era) {
		return one, row, sessionEnded()
	}
	return one, row, err
}

func (one session) ended(now time.Time) bool {
	return domain.Elapsed(now, one.Seen) >= sessionIdle || domain.Elapsed(now, one.Began) >= sessionAtMost
}

// change edits a session that holds, and counts as a use of it.
func (s *Sessions) change(ctx context.Context, cookie string, f func(domain.Tx, *session) error) error {
	return s.a.store.Update(ctx, func(tx domain.Tx) error { return s.changeIn(ctx, tx, cookie, f) })
}

func (s *Sessions) changeIn(ctx context.Context, tx domain.Tx, cookie string, f func(domain.Tx, *session) error) error {
	now := s.a.clock().UTC()
	ctx, err := s.cookies.Load(withTx(ctx, tx), cookie)
	if err != nil {
		return err
	}
	one, _, err := s.find(ctx, tx, cookie, now)
	if err != nil {
		return err
	}
	one.Seen = now
	if err := f(tx, &one); err != nil {
		return err
	}
	s.cookies.Put(ctx, theSession, one)
	_, _, err = s.cookies.Commit(ctx)
	return err
}

// StepUp takes the password, and the code if the account has one, once more: it
// opens a locked session, and for five minutes it counts as a fresh proof. The
// login of in is not looked at. The error is Unknown, in the same words whatever
// was wrong, or TooMany.
func (s *Sessions) StepUp(ctx context.Context, cookie string, in SignIn) error {
	var row account
	err := s.a.guard.ViewImpersonal(func(tx domain.Tx) (err error) {
		_, row, err = s.find(withTx(ctx, tx), tx, cookie, s.a.clock().UTC())
		return err
	})
	if err != nil {
		return err
	}
	in.Login = row.Login
	who := credentialsOf(in)
	who.session = hashOf(cookie)[:idLen]
	if _, _, err := s.a.prove(ctx, who, "step up"); err != nil {
		return err
	}
	return s.change(ctx, cookie, func(_ domain.Tx, one *session) error {
		one.StepUp, one.Locked = s.a.clock().UTC().Add(stepUpFor), false
		return nil
	})
}

// Lock makes a session ask for the password before it shows anything again, as
// after a quick exit.
func (s *Sessions) Lock(ctx context.Context, cookie string) error {
	return s.change(ctx, cookie, func(_ domain.Tx, one *session) error {
		one.Locked, one.StepUp = true, time.Time{}
		return nil
	})
}

// SignOut ends a session; that there is none is no error.
func (s *Sessions) SignOut(ctx context.Context, cookie string) error {
	return s.a.store.Update(ctx, func(tx domain.Tx) error {
		ctx, err := s.cookies.Load(withTx(ctx, tx), cookie)
		if err != nil {
			return err
		}
		one, ok := s.cookies.Get(ctx, theSession).(session)
		if !ok {
			return nil
		}
		row, err := getAccount(tx, one.User)
		if err != nil {
			return err
		}
		if err := s.cookies.Destroy(ctx); err != nil {
			return err
		}
		return s.a.trail.Record(tx, lineOf(row.actor("web"), "sign out", domain.Done, ""))
	})
}

// ClaimFirst makes the first account. See Accounts.ClaimFirst.
func (s *Sessions) ClaimFirst(ctx context.Context, code, login, password string) error {
	_, err := s.a.ClaimFirst(ctx, code, login, password)
	return err
}

// displayOf is how the owner of an account wants the pages; zero: they never said.
func displayOf(row account) domain.Display {
	if row.Look == "" {
		return domain.Display{}
	}
	return domain.ReadDisplay(row.Look)
}

// Display returns how by wants the pages; zero if they never said. The error is
// NotFound if there is no such account.
func (s *Sessions) Display(_ context.Context, by domain.Actor) (d domain.Display, err error) {
	row, err := s.a.account(by.User)
	return displayOf(row), err
}

// KeepDisplay keeps how by wants the pages, with the account: it follows the
// person to another machine. It is no change of the account that anybody else
// sees. The error is Invalid with the parts at fault, NotFound if there is no
// such account.
func (s *Sessions) KeepDisplay(ctx context.Context, by domain.Actor, d domain.Display) error {
	if err := domain.JoinFieldErrors(d.Check()...); err != nil {
		return err
	}
	return s.a.guard.UpdateOwn(ctx, by, func(tx domain.Tx) error {
		row, err := getAccount(tx, by.User)
		if err != nil || row.Look == d.String() {
			return err
		}
		row.Look = d.String()
		return putAccount(tx, row)
	})
}

// Put keeps a small thing with a session: at most 4 KiB under one key. The error
// is Unknown if the session is over, Invalid if it is too much.
func (s *Sessions) Put(ctx context.Context, cookie, key, value string) error {
	return s.change(ctx, cookie, keeping(key, value))
}

// PutInBatch is Put within the auditbatch.Batch of ctx. A session that is over by then keeps nothing, and that is no error.
func (s *Sessions) PutInBatch(ctx context.Context, cookie, key, value string) error {
	return auditbatch.Write(ctx, s.a.store, func(tx domain.Tx) error {
		if err := s.changeIn(ctx, tx, cookie, keeping(key, value)); !errors.Is(err, domain.Unknown) {
			return err
		}
		return nil
	})
}

func keeping(key, value string) func(domain.Tx, *session) error {
	return func(_ domain.Tx, one *session) error {
		_, had := one.Kept[key]
		if len(value) > maxKeptSize || !had && len(one.Kept) >= maxKept {
			return domain.Invalid.Because("this is more than a session keeps")
		}
		if one.Kept == nil {
			one.Kept = map[string]string{}
		}
		one.Kept[key] = value
		return nil
	}
}

// Get returns what Put kept under key, without a write; "" if there is nothing.
func (s *Sessions) Get(ctx context.Context, cookie, key string) (value string, err error) {
	err = s.a.guard.ViewImpersonal(func(tx domain.Tx) error {
		one, _, err := s.find(withTx(ctx, tx), tx, cookie, s.a.clock().UTC())
		value = one.Kept[key]
		return err
	})
	if err != nil {
		return "", err
	}
	return value, nil
}

// Pop returns what Put kept under key and forgets it; "" if there is nothing.
func (s *Sessions) Pop(ctx context.Context, cookie, key string) (value string, err error) {
	var there bool
	err = s.a.guard.ViewImpersonal(func(tx domain.Tx) error {
		one, _, err := s.find(withTx(ctx, tx), tx, cookie, s.a.clock().UTC())
		_, there = one.Kept[key]
		return err
	})
	if err != nil || !there {
		return "", err
	}
	err = s.change(ctx, cookie, func(_ domain.Tx, one *session) error {
		value = one.Kept[key]
		delete(one.Kept, key)
		return nil
	})
	return value, err
}

// storedSession is one stored session and where it lies.
type storedSession struct {
	hash string
	session
}

// sessionsOf returns the sessions of an account, oldest first, and those of
// anybody that have ended. A walk must not meet its own changes, so nothing is
// written here.
func sessionsOf(tx domain.Tx, of domain.UserID, now time.Time) (live, ended []storedSession, err error) {
	err = eachRow(tx, sessionsTable, "", func(hash string, s session) {
		one := storedSession{hash, s}
		switch {
		case one.ended(now):
			ended = append(ended, one)
		case one.User == of:
			live = append(live, one)
		}
	})
	slices.SortFunc(live, func(a, b storedSession) int { return a.Began.Compare(b.Began) })
	return live, ended, err
}

// makeRoom drops what has ended, and the oldest sessions of an account that has
// too many.
func (s *Sessions) makeRoom(tx domain.Tx, of domain.UserID, now time.Time) error {
	live, gone, err := sessionsOf(tx, of, now)
	if err != nil {
		return err
	}
	if n := len(live) - maxSessions + 1; n > 0 {
		gone = append(gone, live[:n]...)
	}
	for _, one := range gone {
		if err := tx.Delete(table.Sessions, domain.NodeOwner, one.hash); err != nil {
			return err
		}
	}
	return nil
}
