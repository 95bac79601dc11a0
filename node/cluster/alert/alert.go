// Package alert notifies staff of urgent tasks by email or phone.
//
// Package tasklist decides what is urgent and gives this package only opaque marks, so a message
// cannot name a person, a case or a category. There is no queue: each round compares what waits
// with what the person was told. Whatever is done before the line returns causes no message.
package alert

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/x509"
	"errors"
	"log/slog"
	"maps"
	"net"
	"slices"
	"strings"
	"sync/atomic"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/platform/access"
	"serasi/node/platform/loop"
)

// Config is what the senders need.
type Config struct {
	Settings
	Store            domain.Store
	Recipients       func() ([]access.AlertRecipient, error)
	UrgentMarks      func(context.Context, domain.Actor) (marks []string, err error)
	HasEmergency     func(context.Context, domain.Actor) (bool, error)            // one waits that nobody has taken up
	RecordFailures   func(way access.AlertWays, users []domain.UserID)            // hears after each round whose messages fail
	RecordDeliveries func(way access.AlertWays, last map[domain.UserID]time.Time) // and when the last one to each person left
	WatchedBalai     func(domain.Actor) ([]Ward, error)                           // what a person watches; may be nil
	Clock            func() time.Time
	Log              *slog.Logger
	Every            time.Duration                  // between two rounds; 0: 30 seconds
	Roots            func() (*x509.CertPool, error) // asked for each message

	// Dial connects to the call gateway; nil: directly.
	Dial func(ctx context.Context, network, addr string) (net.Conn, error)
	// AddressChanges returns a new channel that rings when somebody changes their address; may be nil.
	AddressChanges func() <-chan struct{}
}

const (
	sendWithin = 20 * time.Second
	// stopWithin is how long a node that stops waits for the answer to a message under way, which it would else send again.
	stopWithin = 5 * time.Second
	// longestRest is the most rounds between two tries.
	longestRest = 10
	// failureShown is how long the admin sees a failure after the last try: it may have been at night.
	failureShown = 72 * time.Hour
	// absentRemembered is how long another balai's admin is still told of a recovery, if this node no longer knows of them.
	absentRemembered = 30 * 24 * time.Hour
	// While an emergency waits, people are told again after firstRepeat. Each pause is twice as long as
	// the one before, up to four hours.
	firstRepeat   = 15 * time.Minute
	mostDoublings = 4
)

// A Sender sends messages in one way. Each runs by itself, so a silent relay delays no call.
type Sender struct {
	Setting string // the name of the setting that switches it on

	// AbsentAdmins are mailed if their server falls silent. It may be set before Run.
	AbsentAdmins func() []AbsentAdmin

	cfg     Config
	way     access.AlertWays
	address func(access.AlertAddress) string
	send    func(context.Context, message) error
	secret  string       // the file of the password or the token
	cause   atomic.Value // string
	last    atomic.Value // time.Time

	told    map[domain.UserID]record // nil before the first round
	unsaved bool
	failed  map[domain.UserID]failure
	refused lockout
}

// A record is what one person was told and still waits.
type record struct {
	To    string   `json:"to"`
	Marks []string `json:"marks,omitempty"`

	At      time.Time `json:"at,omitzero"` // of the last message about the address or something urgent
	Repeats int       `json:"repeats,omitempty"`

	Ill   map[string]bool `json:"ill,omitempty"`  // the wards that are ill: true once the person was told
	IllAt time.Time       `json:"illAt,omitzero"` // of the last message about them
}

// A failure is a message that has not left.
type failure struct {
	message
	cause       string
	at          time.Time
	tries, rest int
}

// Senders returns a sender for each way that is set up. The error is Invalid for wrong settings.
func Senders(c Config) (all []*Sender, err error) {
	if err := domain.JoinFieldErrors(c.FieldErrors()...); err != nil {
		return nil, err
	}
	if c.Relay != "" {
		mail := func(a access.AlertAddress) string { return a.Mail }
		all = append(all, &Sender{Setting: "mail-relay", cfg: c, way: access.AlertWays{Mail: true}, address: mail, send: c.sendMail, secret: c.PasswordFile})
	}
	if c.Gateway != "" {
		phone := func(a access.AlertAddress) string { return a.Phone }
		all = append(all, &Sender{Setting: "call-gateway", cfg: c, way: access.AlertWays{Phone: true}, address: phone, send: c.sendCall, secret: c.TokenFile})
	}
	return all, nil
}

// Failure says why a message has not left, or "" if all have. It names nobody.
func (s *Sender) Failure() string {
	cause, _ := s.cause.Load().(string)
	return cause
}

// LastDelivery is when the server last took a message; zero if that is not known.
func (s *Sender) LastDelivery() time.Time {
	at, _ := s.last.Load().(time.Time)
	return at
}

// Run makes rounds until ctx ends.
func (s *Sender) Run(ctx context.Context) {
	var bell <-chan struct{}
	if s.cfg.AddressChanges != nil {
		bell = s.cfg.AddressChanges()
	}
	if s.load() == nil { // so that a message from before the restart can be confirmed; a round reports the error
		s.publish()
	}
	for range loop.AfterEvery(ctx, cmp.Or(s.cfg.Every, 30*time.Second), bell) {
		if err := s.Round(ctx); err != nil && ctx.Err() == nil {
			s.cfg.Log.Error("alerts: the database failed", "way", s.Setting, "err", err)
		}
	}
}

// Round sends at most one message to each person. The error is one of the store; see Failure for
// those of the line. One goroutine calls it at a time.
func (s *Sender) Round(ctx context.Context) error {
	people, err := s.cfg.Recipients()
	if err = errors.Join(err, s.load()); err != nil {
		return err
	}
	addresses := map[domain.UserID]string{}
	for _, p := range people {
		if to := s.address(p.Address); to != "" {
			addresses[p.Actor.User] = to
			// What was sent is saved even if a message failed, and the other people are still told.
			tellErr := s.tell(ctx, p, to)
			saveErr := s.save(ctx)
			err = errors.Join(err, tellErr, saveErr)
		}
	}
	s.tellAbsentAdmins(ctx, addresses)
	for user := range s.told {
		if addresses[user] == "" {
			delete(s.told, user)
			s.unsaved = true
		}
	}
	maps.DeleteFunc(s.failed, func(user domain.UserID, f failure) bool {
		return addresses[user] != f.To || domain.Since(s.cfg.Clock(), f.at) > failureShown
	})
	s.publish()
	saveErr := s.save(ctx)
	return errors.Join(err, saveErr)
}

// publish tells the monitor and the accounts how the round went.
func (s *Sender) publish() {
	cause := ""
	for user, f := range s.failed {
		if !isAbsentAdmin(user) { // a wrong address at another balai is no fault of this one
			cause = max(cause, f.cause) // any of them, but the same in each round
		}
	}
	s.cause.Store(cause)
	s.cfg.RecordFailures(s.way, slices.DeleteFunc(slices.Collect(maps.Keys(s.failed)), isAbsentAdmin))
	last := map[domain.UserID]time.Time{}
	for user, r := range s.told {
		if last[user] = slices.MaxFunc([]time.Time{r.At, r.IllAt}, time.Time.Compare); last[user].After(s.LastDelivery()) {
			s.last.Store(last[user])
		}
	}
	maps.DeleteFunc(last, func(user domain.UserID, _ time.Time) bool { return isAbsentAdmin(user) })
	s.cfg.RecordDeliveries(s.way, last)
}

// tell sends p a message if something new waits, or an emergency still does. A new address gets a test message, so that a
// mistake shows before anything is urgent.
func (s *Sender) tell(ctx context.Context, p access.AlertRecipient, to string) error {
	marks, err := s.cfg.UrgentMarks(ctx, p.Actor)
	if err != nil {
		return err
	}
	slices.Sort(marks)
	was := s.told[p.Actor.User]
	untold := func(mark string) bool {
		_, told := slices.BinarySearch(was.Marks, mark)
		return !told || was.To != to
	}
	now, words, repeats := was, trialWords, 0
	now.Marks = marks
	urgent := slices.ContainsFunc(marks, untold)
	if urgent {
		words = urgentWords
	} else if len(marks) > 0 && domain.Since(s.cfg.Clock(), was.At) >= firstRepeat<<min(was.Repeats, mostDoublings) {
		if urgent, err = s.cfg.HasEmergency(ctx, p.Actor); err != nil {
			return err
		}
		if urgent {
			words, repeats = againWords, was.Repeats+1
		}
	}
	switch {
	case !urgent && was.To == to && !was.At.Before(p.RetestSince):
		err = s.tellOfIllness(ctx, p, &now)
	case s.try(ctx, p, to, words):
		if was.To != to { // the former address may have been nobody's
			now.Ill = nil
		}
		now.To, now.At, now.Repeats = to, s.cfg.Clock(), repeats
	default:
		now.Marks = slices.DeleteFunc(marks, untold)
	}
	if now.To != was.To || !now.At.Equal(was.At) || !slices.Equal(now.Marks, was.Marks) {
		s.told[p.Actor.User], s.unsaved = now, true
	}
	return err
}

// stopTrying keeps a failure for the admin to see, and lets the next message start anew.
func (s *Sender) stopTrying(user domain.UserID) {
	if f, failed := s.failed[user]; failed {
		f.Text = ""
		s.failed[user] = f
	}
}

// try reports whether the message has left. After each failure it rests one round longer.
func (s *Sender) try(ctx context.Context, p access.AlertRecipient, to string, words domain.Label, details ...string) bool {
	user, subject := p.Actor.User, words.In(p.Language)
	text := subject + "."
	if !isAbsentAdmin(user) {
		text += " " + signInWords.In(p.Language) + " " + s.cfg.SignIn
	}
	if s.way.Mail { // a gateway may take only a short text
		text = strings.Join(append([]string{text}, details...), "\n\n")
	}
	f := s.failed[user]
	if f.To != to || f.Text != text {
		f = failure{message: message{ID: rand.Text(), To: to, Language: p.Language, Text: text, subject: subject}}
	}
	if f.rest--; f.rest <= 0 {
		err := s.deliver(ctx, f.message)
		if err == nil {
			delete(s.failed, user)
			return true
		}
		if f.tries++; f.tries == 1 && ctx.Err() == nil {
			s.cfg.Log.Warn("an alert has not left", "way", s.Setting, "account", user, "cause", causeOf(err))
		}
		f.cause, f.at, f.rest = causeOf(err), s.cfg.Clock(), min(f.tries, longestRest)
		if s.refused.err != nil { // the lockout does the waiting, and a new secret is tried at once
			f.rest = 0
		}
	}
	s.failed[user] = f
	return false
}

// deliver hands m to the server, unless that has lately refused the same secret.
func (s *Sender) deliver(ctx context.Context, m message) error {
	secret := digestOf(s.secret)
	if s.refused.holds(secret, s.cfg.Clock()) {
		return s.refused.err
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	sending, cancel := context.WithTimeout(context.WithoutCancel(ctx), sendWithin)
	defer cancel()
	defer context.AfterFunc(ctx, func() { time.AfterFunc(stopWithin, cancel) })()
	err := s.send(sending, m)
	if s.refused = (lockout{}); errors.As(err, new(signInRefusal)) {
		s.refused = lockout{err, secret, s.cfg.Clock()}
	}
	return err
}

var toldRow = stored.Setting[map[domain.UserID]record]{ID: "alerts by "}

func (s *Sender) load() error {
	if s.told != nil {
		return nil
	}
	return s.cfg.Store.View(func(tx domain.Tx) error {
		told := map[domain.UserID]record{}
		_, err := toldRow.Of(s.Setting).Get(tx, &told)
		if err == nil {
			s.told, s.failed = told, map[domain.UserID]failure{}
		}
		return err
	})
}

// save comes after sending: a crash between the two repeats a message, and loses none. It also writes
// while the node stops. On a full disk the copy in memory prevents repeats.
func (s *Sender) save(ctx context.Context) error {
	if !s.unsaved {
		return nil
	}
	err := s.cfg.Store.Update(context.WithoutCancel(ctx), func(tx domain.Tx) error {
		return toldRow.Of(s.Setting).Put(tx, s.told)
	})
	s.unsaved = err != nil
	return err
}
