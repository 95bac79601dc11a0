// Package carers keeps a child's file current about a carer whom another balai serves.
//
// The child's node asks the balai that the ledger names whether the carer may be shown: when a link arrives, when
// she moves, and every hour. Only that balai knows whether she has become confidential, so nothing is shown without
// its answer, and a new place never before that place has agreed. A refusal gives no reason, and removes her handle.
package carers

import (
	"cmp"
	"context"
	"errors"
	"maps"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/disclosure"
	"serasi/node/platform/feature"
	"serasi/node/platform/loop"
)

const (
	kindQuestion peerqueue.Kind = "carer question"
	kindAnswer   peerqueue.Kind = "carer answer"

	askEvery      = time.Hour
	askAgainAfter = 2 * time.Minute // doubles up to askEvery, while a balai has not confirmed
	maxAsked      = 1000            // carers in one message
)

// A Custodian returns the balai that the ledger names for a handle, or "" if it names none.
type Custodian func(handle string) (domain.BalaiCode, error)

type config struct {
	feature.Base
	Cases     *caseload.Cases
	Custodian Custodian
	Poll      time.Duration
}

// A Service asks other balai about carers, and answers them.
type Service struct {
	cfg  config
	post *peerqueue.Post

	// Only Run uses these.
	links []link
	basis rowcache.Basis // of links
	asked map[domain.BalaiCode]attempt
}

// A link is a stored link that points to a carer.
type link struct {
	caseload.LinkRow
	owner string
}

// An attempt is the last question to a balai.
type attempt struct {
	at     time.Time
	pause  time.Duration
	proofs map[string]bool
}

// New returns the service. It asks nothing before Run, which looks for due questions once per poll (0: 15 s).
func New(base feature.Base, cases *caseload.Cases, messages *peerqueue.Courier, custodian Custodian, poll time.Duration) *Service {
	s := &Service{cfg: config{base, cases, custodian, poll}, asked: map[domain.BalaiCode]attempt{}}
	s.post = messages.Join("carers", nothingOpen{})
	peerqueue.Handle(s.post, kindQuestion, peerqueue.Handler[question]{Receive: s.receiveQuestion})
	peerqueue.Handle(s.post, kindAnswer, peerqueue.Handler[answer]{Receive: s.receiveAnswer})
	return s
}

// nothingOpen has nothing to repeat after a restore, because every question comes again within the hour.
type nothingOpen struct{}

func (nothingOpen) Open(domain.Tx) ([]peerqueue.OpenItem, error) { return nil, nil }
func (nothingOpen) Repeat(domain.Tx, peerqueue.OpenItem) error   { return nil }
func (nothingOpen) End(domain.Tx, peerqueue.OpenItem) error      { return nil }

// Hooks implements feature.Feature.
func (s *Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: s.eventHandlers(), Run: s.Run}
}

// eventHandlers returns the handlers of domain events.
func (s *Service) eventHandlers() feature.EventHandlers {
	return feature.EventHandlers{
		Death:           feature.Ignore[feature.Death]("each answer reads the carer's case as it is"),
		Handover:        feature.Follows(s.linkChildrenWhoStay),
		ClosedCase:      feature.Ignore[feature.ClosedCase]("each answer reads the carer's case as it is"),
		Joined:          feature.Ignore[feature.Joined]("each answer reads the person's cases as they are"),
		ClosedAccount:   feature.Ignore[feature.ClosedAccount]("no question waits for an account"),
		ChangedCalendar: feature.Ignore[feature.ChangedCalendar]("it asks on any day"),
		Retracted:       feature.Ignore[feature.Retracted]("a link quotes no entry"),
	}
}

func (s *Service) linkChildrenWhoStay(tx domain.Tx, h feature.Handover) error {
	return caseload.LinkChildrenWhoStay(tx, h.Case, s.cfg.Balai, s.cfg.Now())
}

// Run asks until ctx ends.
func (s *Service) Run(ctx context.Context) {
	said := ""
	for range loop.AfterEvery(ctx, cmp.Or(s.cfg.Poll, 15*time.Second), nil) {
		if err := s.askWhereDue(ctx); err != nil && ctx.Err() == nil && err.Error() != said {
			said = err.Error()
			s.cfg.Log.Warn("other balai could not be asked about carers", "err", err)
		}
	}
}

func linksToCarers(tx domain.Tx) (list []link, _ error) {
	err := caseload.FamilyLinksTable.All(tx, func(owner, _ string, r caseload.LinkRow) error {
		if r.Carer.Handle != "" {
			list = append(list, link{r, owner})
		}
		return nil
	})
	return list, err
}

// reload reads the links only if one was written.
func (s *Service) reload(tx domain.Tx) error {
	if s.basis.Holds(tx) {
		return nil
	}
	tracker := rowcache.Track(tx)
	links, err := linksToCarers(tracker)
	if err != nil {
		return err
	}
	s.links, s.basis = links, tracker.Basis()
	return nil
}

func (s *Service) custodianOf(l link) (domain.BalaiCode, error) {
	code, err := s.cfg.Custodian(l.Carer.Handle)
	return cmp.Or(code, l.Carer.Balai), err
}

func (s *Service) askWhereDue(ctx context.Context) (failed error) {
	if err := s.cfg.Store.View(s.reload); err != nil {
		return err
	}
	byBalai := map[domain.BalaiCode][]link{}
	for _, l := range s.links {
		at, err := s.custodianOf(l)
		if err != nil {
			return err
		}
		byBalai[at] = append(byBalai[at], l)
	}
	for _, at := range slices.Sorted(maps.Keys(byBalai)) {
		next, due := s.asked[at].next(at, byBalai[at], s.cfg.Now())
		if !due {
			continue
		}
		err := s.cfg.Store.Update(ctx, func(tx domain.Tx) error { return s.ask(tx, at, byBalai[at]) })
		if err == nil {
			s.asked[at] = next
		}
		failed = errors.Join(failed, err) // one balai holds back no other
	}
	return failed
}

// next returns the attempt that follows a, and whether it is due.
func (a attempt) next(at domain.BalaiCode, links []link, now time.Time) (attempt, bool) {
	next := attempt{at: now, pause: askAgainAfter, proofs: map[string]bool{}}
	isNew, wait := false, askEvery
	for _, l := range links {
		next.proofs[l.owner+l.Proof] = true
		hasMoved := l.ConfirmedBy != "" && l.ConfirmedBy != at
		isNew = isNew || hasMoved || !a.proofs[l.owner+l.Proof]
		if l.ConfirmedBy == "" {
			wait = a.pause
		}
	}
	if isNew {
		return next, true
	}
	next.pause = min(2*a.pause, askEvery)
	return next, domain.Elapsed(now, a.at) >= wait
}

// ask sends one question about all the carers whom a balai serves.
func (s *Service) ask(tx domain.Tx, at domain.BalaiCode, links []link) error {
	var q question
	for _, l := range links {
		wanted, err := prepare(tx, l, at)
		if err != nil {
			return err
		}
		if wanted && len(q.Carers) < maxAsked {
			q.Carers = append(q.Carers, asked{Handle: l.Carer.Handle, Proof: l.Proof})
		}
	}
	if len(q.Carers) == 0 {
		return nil
	}
	if at != s.cfg.Balai {
		return s.send(tx, at, kindQuestion, q)
	}
	a, err := s.answerTo(tx, q)
	if err != nil {
		return err
	}
	return s.receiveAnswer(tx, at, a)
}

// prepare forgets a place that the carer has left, and the carer of a child whose case has left or ended.
// It reports whether the link is still to be asked about.
func prepare(tx domain.Tx, l link, at domain.BalaiCode) (bool, error) {
	owner := domain.CaseID(l.owner)
	row, err := caseload.FamilyLinksTable.Row(tx, owner, l.Expects)
	if err != nil || row.Carer.Handle == "" {
		return false, err
	}
	child, err := caseload.VisibleCase(tx, owner) // zero under the key of a handoff
	switch {
	case err != nil:
		return false, err
	case child.State == domain.HandedOver, child.State == domain.Closed:
		return false, row.WithoutCarer().Put(tx, l.owner)
	case row.ConfirmedBy != "" && row.ConfirmedBy != at:
		row.ConfirmedBy = ""
		return true, row.Put(tx, l.owner)
	}
	return true, nil
}

func (s *Service) send(tx domain.Tx, to domain.BalaiCode, kind peerqueue.Kind, body any) error {
	m := peerqueue.Message{To: to, Kind: kind, About: string(kind), Body: body, Replaces: true, Vital: true}
	if err := s.post.Send(tx, disclosure.NothingOfAPerson(), m); !errors.Is(err, domain.Invalid) {
		return err
	}
	return nil // it is no member any more
}
