package access

import (
	"cmp"
	"context"
	"encoding/hex"
	"errors"
	"fmt"
	"log/slog"
	"sync/atomic"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/concurrent"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

// Config is what Accounts needs.
type Config struct {
	Store  domain.Store
	Clock  func() time.Time // nil: time.Now
	Cost   Cost             // of a password hash; zero: DefaultCost
	AtOnce int              // password hashes computed at once; zero: 2
	// SecondFactor are the roles that must have a second factor to use the
	// pages, until the balai says otherwise. nil: none.
	SecondFactor []domain.Role
	Issuer       string         // shown beside the code in an authenticator app; zero: SERASI
	AlertWays    AlertWays      // what the operator has set up
	Log          *slog.Logger   // nil: nothing is logged
	Facts        *feature.Facts // hear of a closed account; may be nil
	PasswordDays int            // after so many days a password must be changed; zero: never

	Zone *time.Location // of the balai: days begin at its midnight; nil: UTC
	// TableHooks find the codes that features gave out, for the review after a restore. nil: there are none.
	TableHooks func() feature.TableHookList

	// OwnPasswords makes the pages treat a password that an IT admin has typed as expired.
	OwnPasswords bool
}

// Check returns all that is wrong with c.
func (c Config) Check() error {
	var errs []error
	if c.Store == nil {
		errs = append(errs, errors.New("access: no store"))
	}
	if c.Cost != (Cost{}) {
		errs = append(errs, c.Cost.check())
	}
	if c.AtOnce < 0 {
		errs = append(errs, errors.New("access: hashes at once is negative"))
	}
	return errors.Join(errs...)
}

// Accounts knows the people of a balai: it makes and changes their accounts, signs them in, and
// keeps their API tokens. It starts no background work, so there is nothing to close. It is safe
// for concurrent use.
type Accounts struct {
	store      domain.Store
	clock      func() time.Time
	zone       *time.Location
	tableHooks func() feature.TableHookList
	issuer     string
	demand     []domain.Role // see Config.SecondFactor
	alertWays  AlertWays
	failing    concurrent.Map // AlertWays with one way: the []domain.UserID whose last message failed
	delivered  concurrent.Map // the same: the map[domain.UserID]time.Time of the last message that left
	bells      concurrent.Map // its keys are the chan struct{} of AlertAddressBell
	log        *slog.Logger
	facts      *feature.Facts
	trail      AuditTrail
	authorizer Authorizer
	guard      domain.Guard
	passwords  *passwords
	throttle   throttle
	scrapers   scrapers

	passwordDays int
	ownPasswords bool
	backups      BackupHooks

	colleagues rowcache.Extracts[account, domain.Colleague] // most pages name some
	authors    rowcache.Extracts[domain.User, domain.User]

	hung atomic.Pointer[chan struct{}] // closed when the note that took too long is written
}

// New returns the accounts kept in c.Store, or what Check says.
func New(c Config) (*Accounts, error) {
	if err := c.Check(); err != nil {
		return nil, err
	}
	if c.Clock == nil {
		c.Clock = time.Now
	}
	if c.Log == nil {
		c.Log = slog.New(slog.DiscardHandler)
	}
	if c.TableHooks == nil {
		c.TableHooks = func() feature.TableHookList { return nil }
	}
	trail, authorizer := AuditTrail{Clock: c.Clock}, Authorizer{Clock: c.Clock}
	return &Accounts{
		failing: concurrent.NewMap(), delivered: concurrent.NewMap(), bells: concurrent.NewMap(),
		store: c.Store, clock: c.Clock, issuer: cmp.Or(c.Issuer, "SERASI"), demand: c.SecondFactor, log: c.Log,
		trail: trail, authorizer: authorizer, guard: domain.Guard{Store: c.Store, Authorizer: authorizer, Trail: trail},
		passwords:  newPasswords(cmp.Or(c.Cost, DefaultCost), cmp.Or(c.AtOnce, 2)),
		alertWays:  c.AlertWays,
		facts:      c.Facts,
		zone:       cmp.Or(c.Zone, time.UTC),
		tableHooks: c.TableHooks,
		throttle:   throttle{tries: map[string]tries{}},

		passwordDays: c.PasswordDays,
		ownPasswords: c.OwnPasswords,
	}, nil
}

// Guard returns the store with the access check and the audit trail that the accounts use.
func (a *Accounts) Guard() domain.Guard { return a.guard }

// Now is the time by the clock of Config.
func (a *Accounts) Now() time.Time { return a.clock() }

// Facts returns those of Config, which may be nil.
func (a *Accounts) Facts() *feature.Facts { return a.facts }

// account is the row of a user. Its secrets never leave this package.
type account struct {
	domain.User
	Era      uint64    `json:"era,omitempty"`      // grows when all login sessions shall end
	Look     string    `json:"look,omitempty"`     // domain.Display in one word; empty: they never said
	Password string    `json:"password,omitempty"` // as hashed.String; "": cannot sign in
	Seconded string    `json:"seconded,omitempty"` // id of the TwoPersonRequest whose code it takes to set the account up
	Secret   string    `json:"secret,omitempty"`   // of the one-time codes
	Pending  string    `json:"pending,omitempty"`  // the same, not confirmed by a first code yet
	Step     int64     `json:"step,omitempty"`     // time step of the last code taken
	Recovery []string  `json:"recovery,omitempty"` // hashes of codes not used yet
	Failed   int       `json:"failed,omitempty"`   // wrong tries since the last good one
	FailedAt time.Time `json:"failedAt,omitzero"`
	Browsers []string  `json:"browsers,omitempty"` // hashes of the secrets of browsers that the owner signed in with
	Left     time.Time `json:"left,omitzero"`      // when it was closed or got other roles: its cases wait for a worker since

	SoleAdmin     domain.UserID  `json:"soleAdmin,omitempty"`     // the admin who alone let its owner in, until a second person confirms
	GivenPassword bool           `json:"givenPassword,omitempty"` // an admin IT typed its password
	HadPassword   bool           `json:"hadPassword,omitempty"`   // a review voided it: the account is in use all the same
	PasswordSet   time.Time      `json:"passwordSet,omitzero"`    // zero: when the account was made, or by an earlier release
	Replacement   *laterPassword `json:"replacement,omitempty"`   // Password works no more, because the node has lost a later one

	Alerts  AlertAddress `json:"alerts,omitzero"`
	Arrived AlertWays    `json:"arrived,omitzero"`  // by the person's own word, at the present address
	Watches *Watching    `json:"watches,omitempty"` // nil: as suits its role

	ArrivedAt time.Time `json:"arrivedAt,omitzero"` // zero: an earlier release noted Arrived
}

var accountsTable = stored.Table[account]{Name: table.Users}

// actor is what a use case may know of a, but for its grants.
func (a account) actor(via string) domain.Actor {
	return domain.Actor{User: a.ID, Name: a.Name, Roles: a.Roles, Unit: a.Unit, Via: via}
}

// Actor returns the actor of an account as stored now, without step-up, for callers that have
// identified the user by other means (a login session). The error is Unknown if there is no such
// account or it is disabled.
func (a *Accounts) Actor(id domain.UserID, via string) (domain.Actor, error) {
	var row account
	var by domain.Actor
	err := a.guard.ViewImpersonal(func(tx domain.Tx) error {
		var err error
		if row, err = getAccount(tx, id); err != nil {
			return err
		}
		row.Disabled = isClosed(tx, row)
		by, err = a.actorAt(tx, row, via)
		return err
	})
	if err != nil && !errors.Is(err, domain.NotFound) {
		return domain.Actor{}, err
	}
	if err != nil || row.Disabled {
		return domain.Actor{}, domain.Unknown.Because("this account does not exist or is disabled")
	}
	return by, nil
}

// List returns all accounts in order of id. Only admin IT may.
func (a *Accounts) List(by domain.Actor) ([]domain.User, error) {
	var users []domain.User
	err := a.view(by, a.right(domain.ManageUsers), func(tx domain.Tx) error {
		return eachAccount(tx, func(row account) bool {
			users = append(users, row.User)
			return true
		})
	})
	return users, err
}

var errNoAccount = domain.NotFound.Because("there is no such account")

func getAccount(tx domain.Tx, id domain.UserID) (account, error) {
	return accountsTable.Need(tx, domain.NodeOwner, string(id), errNoAccount)
}

func putAccount(tx domain.Tx, row account) error {
	return accountsTable.Put(tx, domain.NodeOwner, row.ID, row)
}

// saveAccount is putAccount for a change that may close the account: then all features hear of it.
func saveAccount(facts *feature.Facts, tx domain.Tx, row account) error {
	was, err := getAccount(tx, row.ID)
	if err != nil {
		return err
	}
	if err = putAccount(tx, row); err != nil || was.Disabled || !row.Disabled {
		return err
	}
	apart, ofPartner := tx.(partnerTx)
	if ofPartner {
		tx = apart.tx
	}
	return feature.Raise(facts, tx, feature.ClosedAccount{User: row.ID, OfPartner: ofPartner})
}

// eachAccount calls f for each account until it returns false.
func eachAccount(tx domain.Tx, f func(account) bool) error {
	return accountsTable.Scan(tx, domain.NodeOwner, "", func(_ string, decode func(*account) error) (bool, error) {
		var row account
		if err := decode(&row); err != nil {
			return false, fmt.Errorf("account: %w", err)
		}
		return f(row), nil
	})
}

// byLogin finds an account by its folded login. A balai has some dozens of
// accounts, so there is no index to keep right.
func byLogin(tx domain.Tx, login string) (row account, found bool, err error) {
	err = eachAccount(tx, func(one account) bool {
		if one.Login == login {
			row, found = one, true
		}
		return !found
	})
	return row, found, err
}

// SortableID returns an id that sorts by its time, to the millisecond, and then at random.
func SortableID(at time.Time) string {
	return fmt.Sprintf("%012x%s", at.UnixMilli(), hex.EncodeToString(random(10)))
}

// newID returns 128 random bits in hex.
func newID() string { return hex.EncodeToString(random(16)) }

// noteWait is how long a request waits for a note that only informs.
const noteWait = time.Second

// writeBestEffort writes down something that only informs: the request goes on if it cannot
// be written, and does not wait for a disk that does not answer. While one note
// hangs no other is begun.
func (a *Accounts) writeBestEffort(ctx context.Context, f func(domain.Tx) error) {
	if hung := a.hung.Load(); hung != nil {
		select {
		case <-*hung:
		default:
			return
		}
	}
	written := make(chan struct{})
	go func() { // ends with the write, and that with the store at the latest
		defer close(written)
		if err := a.store.Update(context.WithoutCancel(ctx), f); err != nil {
			a.log.Warn("the last use of a token or session is not noted", "err", err)
		}
	}()
	late := time.NewTimer(noteWait)
	defer late.Stop()
	select {
	case <-written:
	case <-late.C:
		a.hung.Store(&written)
	}
}
