package webhook

import (
	"cmp"
	"context"
	"sync"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/referrals/partnerapp"
	"serasi/node/referrals/partnerintake"
)

// Config is what the feature needs. All but CrashPoint and Poll is required.
type Config struct {
	feature.Base
	Desk *partnerintake.PartnerService
	// Callers returns the programs that have a scope and would be let in now.
	Callers    func(partnerapp.Scope) ([]partnerapp.Caller, error)
	Notify     func(domain.Tx, access.Notice, ...domain.UserID) error
	Line       Line
	CrashPoint func(name string) // as datadir.Config.Point
	Poll       time.Duration     // between two looks; 0: a second
}

// A Service holds the use cases. Its methods may be called concurrently; Run is called once.
type Service struct {
	cfg    Config
	events rowcache.Extracts[eventRow, eventRow]

	passedOver sync.Map // rows that the feed left out, so that a cursor may be behind them
	catchingUp sync.Mutex
	looking    chan struct{} // lets one look run at a time, and guards last
	last       lastLook
	sending    sync.Map // partners whose address is being called
}

// New returns the feature, or says what cfg lacks. It starts nothing: see Run.
func New(cfg Config) (*Service, error) {
	if cfg.Poll = cmp.Or(cfg.Poll, time.Second); cfg.CrashPoint == nil {
		cfg.CrashPoint = func(string) {}
	}
	return &Service{cfg: cfg, looking: make(chan struct{}, 1)}, domain.Lacking("webhook", map[string]bool{
		"Desk":    cfg.Desk == nil,
		"Callers": cfg.Callers == nil,
		"Notify":  cfg.Notify == nil,
		"Line":    cfg.Line.Lookup == nil || cfg.Line.Source == nil || cfg.Line.Dial == nil,
	})
}

func (s *Service) now() time.Time { return s.cfg.Clock().UTC().Round(0) }

// Run makes events and sends them until ctx ends. Each address has a goroutine of its own, so none waits for another.
func (s *Service) Run(ctx context.Context) {
	var all sync.WaitGroup
	defer all.Wait()
	all.Go(func() {
		s.repeat(ctx, "the events of partners could not be made", func() error { return s.lookInTurn(ctx, &s.last) })
	})
	s.repeat(ctx, "the webhooks of partners could not be read", func() error { return s.dispatch(ctx, &all) })
}

// hasListeners reports whether any partner's program may be told of changes. Rests and retries then go by the time.
func (s *Service) hasListeners() bool {
	callers, err := s.cfg.Callers(partnerapp.Changes)
	return err != nil || len(callers) > 0
}

// repeat says a failure once, and not at each round.
func (s *Service) repeat(ctx context.Context, failure string, f func() error) {
	failing := false
	for turn := range s.cfg.Changes.Every(ctx, s.cfg.Poll, nil) {
		err := f()
		turn.AgainIf(err != nil || s.hasListeners())
		err = unlessStarting(err)
		if err != nil && !failing && ctx.Err() == nil {
			s.cfg.Log.Error(failure, "err", err)
		}
		failing = err != nil
	}
}

// Hooks implements feature.Feature.
func (s *Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: s.eventHandlers(), Run: s.Run}
}

// eventHandlers say that nothing follows here from any fact.
func (s *Service) eventHandlers() feature.EventHandlers {
	return feature.EventHandlers{
		Death:           feature.Ignore[feature.Death]("events follow from district.Desk, which reads the death from the case"),
		Handover:        feature.Ignore[feature.Handover]("events follow from district.Desk, which reads where the case is"),
		ClosedCase:      feature.Ignore[feature.ClosedCase]("events follow from district.Desk, which reads the closure from the case"),
		Joined:          feature.Ignore[feature.Joined]("an event is about one referral"),
		ClosedAccount:   feature.Ignore[feature.ClosedAccount]("a webhook belongs to a partner"),
		ChangedCalendar: feature.Ignore[feature.ChangedCalendar]("events are sent on any day"),
		Retracted:       feature.Ignore[feature.Retracted]("an event quotes no entry"),
	}
}
