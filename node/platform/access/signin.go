package access

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"slices"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/staffing"
)

// Credentials are what somebody types to sign in.
type Credentials struct {
	Login    string
	Password string
	Code     string // one-time code, or a recovery code; ignored by accounts without one
	Source   string // address the try comes from; never stored
	Via      string // api, web or cli
	Browser  string // secret of the browser it comes from; "": none

	session string // that the owner began: wrong tries count there
}

// wrong is the one answer to every failed sign-in: it does not tell which part
// was wrong, nor whether there is such an account.
const wrong = "the login, the password or the code is wrong"

// spent is the answer to a one-time code that was taken a moment ago. Only somebody who typed the
// right password gets it.
const spent = "this code was used a moment ago; wait for the next one in your app, half a minute at most"

// SignIn returns the actor of whoever proves their identity, with StepUp set, and records the try.
// The error is Unknown, in the same words and after the same work whatever was wrong, unless all
// was right and the code only used before; ErrPasswordLost; or TooMany, which says how long to wait.
func (a *Accounts) SignIn(ctx context.Context, in Credentials) (domain.Actor, error) {
	by, _, err := a.prove(ctx, in, "sign in")
	return by, err
}

// prove is SignIn, with the account as it was then, and the word for the trail.
func (a *Accounts) prove(ctx context.Context, in Credentials, act string) (domain.Actor, account, error) {
	login := staffing.FoldLogin(in.Login)
	row, later, err := a.withLaterPassword(login)
	if err != nil {
		return domain.Actor{}, account{}, fmt.Errorf("sign in: %w", err)
	}
	at := row.counter(login, in)
	if err := a.countTry(at); err != nil {
		return domain.Actor{}, account{}, err
	}
	ok, err := a.passwords.matches(ctx, in.Password, row.newestHash(later))
	if err != nil {
		return domain.Actor{}, account{}, fmt.Errorf("sign in: %w", err)
	}
	if ok && later != nil && !row.Disabled {
		a.throttle.good(at.key, at.source)
		if err := a.guard.RecordDenial(ctx, lineOf(row.actor(in.Via), act, domain.Denied, "")); err != nil {
			return domain.Actor{}, account{}, err
		}
		return domain.Actor{}, account{}, ErrPasswordLost
	}
	by, err := a.recordTry(ctx, in, act, row, at, ok && !row.Disabled)
	if err != nil {
		return domain.Actor{}, account{}, err
	}
	a.throttle.good(at.key, at.source)
	a.raiseCost(ctx, row, in.Password)
	by.StepUp = true
	return by, row, nil
}

// raiseCost hashes a password again, now that it is known, if the stored hash
// costs other than today's. It is no reason to fail a sign-in.
func (a *Accounts) raiseCost(ctx context.Context, seen account, password string) {
	h, err := parseHash(seen.Password)
	if err != nil {
		return
	}
	if h.cost == a.passwords.cost {
		return
	}
	hash, err := a.passwords.hashWith(ctx, password, h.salt) // the salt names the password: see passwordID
	if err == nil {
		err = a.store.Update(ctx, func(tx domain.Tx) error {
			row, err := getAccount(tx, seen.ID)
			if err != nil || row.Password != seen.Password {
				return err
			}
			row.Password = hash
			return putAccount(tx, row)
		})
	}
	if err != nil {
		a.log.Warn("cost of a password hash not raised", "user", seen.ID, "err", err)
	}
}

// A counter is where the tries of somebody are counted.
type counter struct {
	key, source string
	seed        tries
	apart       bool // it is the owner's own place: what others try elsewhere does not count there, nor the other way round
}

// counter is where a try counts. Whoever guesses a password slows themselves, and not the owner: a
// browser that they signed in with before, and a session of theirs, count by themselves.
func (row account) counter(login string, in Credentials) counter {
	switch {
	case in.session != "":
		return counter{key: "session " + in.session, apart: true}
	case row.ID != "" && slices.Contains(row.Browsers, browserHash(in.Browser)):
		return counter{key: "browser " + hashOf(login+in.Browser), apart: true}
	}
	return counter{key: accountKey(login), source: sourceKey(in.Source), seed: tries{row.Failed, row.FailedAt}}
}

// maxBrowsers is how many browsers of one account are known; the one longest known goes.
const maxBrowsers = 10

// browserHash is how a browser is kept with an account, "" if its secret is too short or too long.
func browserHash(secret string) string {
	if len(secret) < 26 || len(secret) > 200 {
		return ""
	}
	return hashOf("browser " + secret)
}

// rememberBrowser notes that the owner signed in with a browser.
func (row *account) rememberBrowser(browser string) {
	hash := browserHash(browser)
	if hash == "" || slices.Contains(row.Browsers, hash) {
		return
	}
	row.Browsers = append(row.Browsers, hash)
	row.Browsers = row.Browsers[max(0, len(row.Browsers)-maxBrowsers):]
}

// countTry counts a try, or says how long to wait.
func (a *Accounts) countTry(at counter) error {
	if wait := a.throttle.begin(a.clock(), at.key, at.source, at.seed); wait > 0 {
		return domain.TooMany.Because("too many wrong tries; try again in %s", wait.Round(time.Second))
	}
	return nil
}

// recordTry writes down how a try ended, and only then answers. seen is the account
// the password was compared with: if its password changed since, the try fails.
// A caller who hangs up does not undo the record.
func (a *Accounts) recordTry(ctx context.Context, in Credentials, act string, seen account, at counter, good bool) (domain.Actor, error) {
	by, refusal := domain.Actor{Via: in.Via}, domain.Unknown.Because(wrong)
	err := a.store.Update(context.WithoutCancel(ctx), func(tx domain.Tx) error {
		if seen.ID == "" {
			return a.recordUnknownLogin(tx, lineOf(by, act, domain.Denied, ""))
		}
		row, err := getAccount(tx, seen.ID)
		if err != nil {
			return err
		}
		if by, err = a.actorAt(tx, row, in.Via); err != nil {
			return err
		}
		isUnchanged := row.Password == seen.Password && row.Replacement == nil
		if good = good && !isClosed(tx, row) && isUnchanged; good {
			used := false
			if good, used = row.takeCode(in.Code, a.clock()); used {
				refusal = domain.Unknown.Because(spent)
			}
		}
		outcome := domain.Done
		if !good {
			outcome = domain.Denied
		}
		switch {
		case good:
			row.rememberBrowser(in.Browser)
			if !at.apart {
				row.Failed, row.FailedAt = 0, time.Time{}
			}
		case !at.apart:
			row.Failed, row.FailedAt = row.Failed+1, a.clock().UTC()
		}
		if err := putAccount(tx, row); err != nil {
			return err
		}
		if err := a.trail.Record(tx, lineOf(by, act, outcome, "")); err != nil || !good {
			return err
		}
		return a.endOutgoingHeads(tx, row.User)
	})
	if err != nil {
		return domain.Actor{}, fmt.Errorf("sign in: %w", err)
	}
	if !good {
		return domain.Actor{}, refusal
	}
	return by, nil
}

// unknownLogins is the row of Settings that keeps strangers from filling the audit trail.
type unknownLogins struct {
	Hour     time.Time `json:"hour"` // since when Lines counts
	Lines    int       `json:"lines"`
	LastLine time.Time `json:"lastLine"`
	Tries    int       `json:"tries"` // since the last line
}

const (
	freeUnknownLines = 20 // in an hour; then one a minute, with the count of tries
)

var unknownLoginsRow = stored.Setting[unknownLogins]{ID: "unknown logins"}

// recordUnknownLogin always writes a row, so that the answer takes as long as for a login that exists.
func (a *Accounts) recordUnknownLogin(tx domain.Tx, line domain.AuditEntry) error {
	var u unknownLogins
	if _, err := unknownLoginsRow.Get(tx, &u); err != nil {
		return err
	}
	now := a.clock().UTC()
	if domain.Elapsed(now, u.Hour) >= time.Hour {
		u.Hour, u.Lines = now, 0
	}
	if u.Tries++; u.Tries > 1 {
		line.Why = fmt.Sprintf("%d tries since %s", u.Tries, u.LastLine.Format(time.RFC3339))
	}
	if u.Lines < freeUnknownLines || domain.Elapsed(now, u.LastLine) >= time.Minute {
		if err := a.trail.Record(tx, line); err != nil {
			return err
		}
		u.Lines, u.LastLine, u.Tries = u.Lines+1, now, 0
	}
	return unknownLoginsRow.Put(tx, u)
}

// reprove asks the owner of row for the present password once more.
func (a *Accounts) reprove(ctx context.Context, by domain.Actor, row account, password string) error {
	at := row.counter(row.Login, Credentials{session: cmp.Or(by.Session, by.Token)})
	if err := a.countTry(at); err != nil {
		return err
	}
	ok, err := a.passwords.matches(ctx, password, row.Password)
	if err != nil {
		return err
	}
	if ok {
		a.throttle.good(at.key, at.source)
		return nil
	}
	if err := a.guard.RecordDenial(ctx, by.Did("set password", "")); err != nil {
		return err
	}
	return domain.JoinFieldErrors(domain.FieldError{Field: "old", Words: "is not the present password"})
}

// The keys of the throttle. A login may be a person's name: what is kept in
// memory is its hash.
func accountKey(login string) string { return "account " + hashOf(login) }

func sourceKey(source string) string {
	if source == "" {
		return ""
	}
	return "source " + source
}

// hashOf is SHA-256 in hex, for secrets with enough random bits of their own.
func hashOf(s string) string {
	sum := sha256.Sum256([]byte(s))
	return hex.EncodeToString(sum[:])
}
