// Package familytracing implements family tracing: it asks other balai whether they know the person of a case, and
// matches anonymous notices of found and missing people. No machine answers. A match or a pair only brings two
// colleagues into contact, and each of them decides.
//
// A question takes three steps with each balai (question.go, holder.go): blinded keys, their evaluation,
// and a seal that opens only over a case with one of the keys. They are the same whether or not there is one.
// Notices, the key of a balai and its counts of who has asked travel as a signed statement (statement.go).
//
// Use cases write rows and refuse what staff may know of. Whatever tells of a person leaves from the node's
// own work, through mayLeave, which also knows of secret episodes and doubles and says no in silence.
// deploy/guide/reference/threat-model.md says what each side can learn.
package familytracing

import (
	"cmp"
	"context"
	"sync"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cluster/peer"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/revocation"
	"serasi/node/platform/feature"
	"serasi/node/platform/loop"
)

// How much may be asked, and how many days things last.
const (
	DailyBudget  = 16 // questions of one balai
	QuestionDays = 21
	NoticeDays   = 90
	DecideDays   = 14 // a contact in which only one end has agreed
	ContactDays  = 90 // one in which both have

	maxNotices  = 50 // of one balai
	maxContacts = 5  // that one question or notice makes with one balai
)

// Right is what it takes to ask, to post a notice and to decide: the lead, the supervisor of the unit, the head.
const Right = domain.PrepareOffer

// Config is what a Service needs. All but Poll is required.
type Config struct {
	feature.Base
	Cases   *caseload.Cases
	Courier *peerqueue.Courier
	Peers   peer.Fetcher
	Members func() []domain.BalaiCode // the balai that have a node and cases
	// PublishStatement signs and spreads this balai's statement, and Statements returns the newest of each balai.
	PublishStatement func(body []byte) error
	Statements       func() map[domain.BalaiCode][]byte
	PhoneOf          func(domain.BalaiCode) string // from the directory; it may be empty
	Poll             time.Duration                 // between two looks at the statements; 0: 15 s
}

// A Service holds the use cases of tracing. All methods may be called concurrently, but for Tidy, Fetch and Match.
type Service struct {
	cfg     Config
	post    *peerqueue.Post
	list    list
	changed chan struct{} // something is written that Tidy must look at
	heard   chan struct{} // a seal has come
	ready   chan struct{} // an evaluation can be fetched

	// Only Tidy uses these.
	life      *time.Time // see peerqueue.Post.Restored
	countedAt time.Time  // when other counts were last stated
}

// New returns the service, and has the courier bring it what other balai say.
func New(cfg Config) (*Service, error) {
	err := domain.Lacking("tracing", map[string]bool{
		"Cases": cfg.Cases == nil, "Courier": cfg.Courier == nil, "Peers": cfg.Peers == nil, "Members": cfg.Members == nil,
		"PublishStatement": cfg.PublishStatement == nil, "Statements": cfg.Statements == nil, "PhoneOf": cfg.PhoneOf == nil,
	})
	if err != nil {
		return nil, err
	}
	cfg.Poll = cmp.Or(cfg.Poll, 15*time.Second)
	s := &Service{cfg: cfg, changed: make(chan struct{}, 1), heard: make(chan struct{}, 1), ready: make(chan struct{}, 1)}
	s.list.follower.Owners = table.Cases
	s.post = cfg.Courier.Join("tracing", openTrackingRecords{s})
	peerqueue.Handle(s.post, questionKind, peerqueue.Handler[questionStep]{Receive: s.receiveStep, Done: s.stepDone})
	peerqueue.Handle(s.post, wordKind, peerqueue.Handler[word]{Receive: s.receiveWord})
	return s, nil
}

// Wrote is told of each row that the store has written. It wakes Tidy, so that a notice comes down at once.
func (s *Service) Wrote(t table.Name, _, id string) {
	_, isPending := revocation.CaseOfPendingRow(id)
	isOwn := t == table.TracingMatters || t == table.TracingContacts || t == table.TracingNotices || t == table.TracingCounts
	mayEndANotice := isPending || isOwn || t.ChangesACase()
	if mayEndANotice {
		loop.Wake(s.changed)
	}
}

// Run calls Tidy, Fetch and Match until ctx ends. Each has a goroutine, because a list or a line may take
// minutes and a notice must come down at once.
func (s *Service) Run(ctx context.Context) {
	var all sync.WaitGroup
	all.Go(func() { s.repeat(ctx, s.changed, s.Tidy) })
	all.Go(func() { s.repeat(ctx, s.ready, s.Fetch) })
	all.Go(func() { s.repeat(ctx, s.heard, s.Match) })
	all.Wait()
}

// rest keeps an import of thousands of cases from calling Tidy for each.
const rest = 200 * time.Millisecond

func (s *Service) repeat(ctx context.Context, bell chan struct{}, work func(context.Context) error) {
	said := ""
	for turn := range s.cfg.News.Every(ctx, s.cfg.Poll, bell) {
		err := work(ctx)
		turn.AgainIf(err != nil)
		if kind, _ := domain.Explain(err); err != nil && kind != domain.Unavailable && ctx.Err() == nil && err.Error() != said {
			said = err.Error()
			s.cfg.Log.Warn("questions and notices about people could not be handled", "err", err)
		}
		loop.Pause(ctx, rest, nil)
	}
}
