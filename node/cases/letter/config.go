package letter

import (
	"context"
	"crypto/ed25519"
	"errors"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/platform/feature"
)

// Handoffs tells what is known of a handoff. handoff.Service is one.
type Handoffs interface {
	// Get returns a handoff with what was said in it. It decides about
	// permissions itself; the error is NotFound or Forbidden.
	Get(ctx context.Context, by domain.Actor, id domain.HandoffID) (referral.Handoff, error)
}

// Config is what a Service needs; all of it is required but Defaults and UpdateHead.
type Config struct {
	feature.Base
	Handoffs Handoffs
	// Sign signs bytes, which say what they are for, with the key that the
	// ledger lists of this balai.
	Sign func([]byte) []byte
	// Keys returns the keys a balai signs or signed with, as far as this node
	// knows them.
	Keys func(domain.BalaiCode) []ed25519.PublicKey
	// KeyValidAt says whether one of those keys counted at a time. It is nil where there is no ledger.
	KeyValidAt func(domain.BalaiCode, ed25519.PublicKey, time.Time) bool
	// Name is what a balai is called on a day, 2006-01-02; its code if nobody
	// knows.
	Name func(code domain.BalaiCode, day string) string
	// Defaults are the settings before anybody changed them.
	Defaults Settings
	// UpdateHead puts the current name of the balai into a letterhead that is still in use.
	UpdateHead func(Letterhead) Letterhead
	// ReferralText returns what a referral is prefilled with. Without it, a draft keeps the text of its referral.
	ReferralText func(domain.Tx, domain.Case, time.Time) (referral.CaseText, error)
	// UnitName is what new drafts call a centre.
	UnitName string
}

// Check returns all that is wrong with c.
func (c Config) Check() error {
	errs := []error{domain.Lacking("letter", map[string]bool{
		"Handoffs": c.Handoffs == nil,
		"Sign":     c.Sign == nil,
		"Keys":     c.Keys == nil,
		"Name":     c.Name == nil,
	})}
	if err := domain.JoinFieldErrors(c.Defaults.Check()...); err != nil {
		errs = append(errs, errors.Join(errors.New("letter: the usual settings"), err))
	}
	return errors.Join(errs...)
}

// A Service is where letters are written. It may be used by many at once and needs
// no closing.
type Service struct {
	cfg     Config
	kinds   kinds
	guesses guessLimiter
}

// New returns the service, or what Check says.
func New(c Config) (*Service, error) {
	if err := c.Check(); err != nil {
		return nil, err
	}
	k, err := builtInKinds()
	if err != nil {
		return nil, err
	}
	return &Service{cfg: c, kinds: k}, nil
}

func (svc *Service) today() string { return string(svc.cfg.Today()) }
