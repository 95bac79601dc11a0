// Package merger moves all cases of a balai that merges or closes to its successor.
//
// The federation officers name the successor in the ledger. Both nodes then tell their heads, and the merged
// balai stops its intake. Once each head has approved, the nodes move the cases by ordinary transfers, a few
// at a time. Progress is read from those transfers, so a restart or a restore loses none.
package merger

import (
	"cmp"
	"context"
	"maps"
	"slices"
	"sync"
	"time"

	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
	"serasi/node/platform/loop"
)

// SettingsRow is the setting that holds the mergers of this balai.
var SettingsRow = stored.Setting[[]record]{ID: "mergers"}

const (
	ofMerger  = "merger" // in the audit trail
	maxListed = 50       // blocked cases that a Merger names
)

// Handoffs moves single cases. handoff.Service is one.
type Handoffs interface {
	Level() bool
	OfferToSuccessor(context.Context, domain.CaseID, func(domain.Tx, domain.Case) ([]feature.Holding, error)) error
	MergerTransfers(other domain.BalaiCode) (open []domain.HandoffID, arrived int, err error)
	AdvanceMergerTransfer(context.Context, domain.HandoffID) error
}

// A Member is what the ledger says of a balai.
type Member struct {
	Successor domain.BalaiCode
	IsOut     bool // it has left, or was revoked
}

// Config is what a Service needs.
type Config struct {
	feature.Base
	Handoffs Handoffs
	// Members reads the ledger, and returns nil while it cannot. Subscribe's channel receives when the ledger has news.
	Members   func() map[domain.BalaiCode]Member
	Subscribe func() (news <-chan struct{}, cancel func())
	// CountCases counts the cases here, and BalaiName says what a balai is called.
	CountCases func() (map[domain.State]int, error)
	BalaiName  func(domain.BalaiCode) string
	// Releases says whether the successor can be sent cases.
	Releases peer.SupportFunc
	Notify   func(domain.Tx, access.Notice, ...domain.UserID) error
	// TableHooks know the unfinished work, and Holders who got something of a case.
	TableHooks func() feature.TableHookList
	Holders    func(domain.Tx, domain.Case) ([]feature.Holding, error)
}

// A Service follows the mergers in which this balai takes part.
type Service struct {
	cfg  Config
	wake chan struct{}

	queue   []domain.CaseID // still to be offered; only Run uses it
	counted recount         // likewise

	mu       sync.Mutex
	progress map[domain.BalaiCode]progress // by the merged balai
	blocked  map[domain.CaseID]error
	listedAt time.Time // when queue was filled
}

type progress struct{ underWay, moved, open, closed int }

// New returns a Service. Nothing moves until Run is called.
func New(cfg Config) *Service {
	return &Service{cfg: cfg, wake: make(chan struct{}, 1), progress: map[domain.BalaiCode]progress{}}
}

// Hooks implements feature.Feature.
func (s *Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: s.eventHandlers(), Run: s.Run, Tasks: Tasks()}
}

// eventHandlers returns the handlers of domain events.
func (s *Service) eventHandlers() feature.EventHandlers {
	return feature.IgnoreAll("it stores nothing about people, and reads each case when its turn has come")
}

// A record is a merger as it is stored.
type record struct {
	From     domain.BalaiCode `json:"from"`
	To       domain.BalaiCode `json:"to"`
	Approved time.Time        `json:"approved,omitzero"` // by the head of this balai
	Done     bool             `json:"done,omitempty"`    // here: no case is left; at the successor: the other balai has left
}

func readRecords(tx domain.Tx) ([]record, error) {
	return SettingsRow.Value(tx)
}

// A Stage says what a merger waits for.
type Stage string

// The stages.
const (
	NeedsApproval Stage = "approval" // of this balai's head
	NeedsUpgrade  Stage = "upgrade"  // of the successor's node
	Waiting       Stage = "waiting"  // for the other head, or the other server
	Moving        Stage = "moving"
	Done          Stage = "done"
)

// A Merger is the state of one merger, as this balai knows it.
type Merger struct {
	From     domain.BalaiCode `json:"from"`
	To       domain.BalaiCode `json:"to"`
	Stage    Stage            `json:"stage" enum:"approval,upgrade,waiting,moving,done"`
	Approved time.Time        `json:"approved,omitzero" doc:"When the head of this balai approved"`
	Moved    int              `json:"moved"`
	UnderWay int              `json:"underWay"`

	Open         int           `json:"open" doc:"At the merged balai: cases that are still to move, also those in another referral"`
	Closed       int           `json:"closed"`
	Blocked      int           `json:"blocked" doc:"How many of these wait for a person"`
	BlockedCases []BlockedCase `json:"blockedCases,omitempty" doc:"The first 50 of them that you may read"`

	Unfinished []table.Work `json:"unfinished,omitempty" doc:"At the merged balai: work that keeps it from leaving"`
}

// A BlockedCase cannot move until somebody has done what Why says.
type BlockedCase struct {
	Case   domain.CaseID `json:"case"`
	Number string        `json:"number"`
	Why    string        `json:"why"`
	Err    error         `json:"-"`
}

// List returns the mergers of this balai into another, and of others into this one.
func (s *Service) List(ctx context.Context, by domain.Actor) ([]Merger, error) {
	list := []Merger{}
	err := s.cfg.Read(ctx, by, domain.SetUp, ofMerger, func(tx *domain.GuardedTx) error {
		records, err := readRecords(tx)
		for _, r := range records {
			m := s.describe(r)
			if r.From == s.cfg.Balai && err == nil {
				m.Blocked, m.BlockedCases, err = s.blockedCases(tx)
			}
			list = append(list, m)
		}
		return err
	})
	if own := slices.IndexFunc(list, func(m Merger) bool { return m.From == s.cfg.Balai }); err == nil && own >= 0 {
		list[own].Unfinished, err = s.Unfinished()
	}
	return stored.ZeroOnError(list, err)
}

// Unfinished returns the kinds of work that keep this balai from leaving, with or without a merger.
func (s *Service) Unfinished() ([]table.Work, error) {
	backlog, err := s.cfg.TableHooks().Backlog(s.cfg.Store)
	return backlog.Work, err
}

func (s *Service) describe(r record) Merger {
	s.mu.Lock()
	p := s.progress[r.From]
	s.mu.Unlock()
	m := Merger{From: r.From, To: r.To, Approved: r.Approved, Moved: p.moved, UnderWay: p.underWay, Open: p.open, Closed: p.closed}
	switch {
	case r.Done:
		m.Stage = Done
	case r.Approved.IsZero():
		m.Stage = NeedsApproval
	case r.From == s.cfg.Balai && s.cfg.Releases.Of(r.To) == peer.NeedsUpgrade:
		m.Stage = NeedsUpgrade
	case p.moved == 0:
		m.Stage = Waiting
	default:
		m.Stage = Moving
	}
	return m
}

func (s *Service) blockedCases(tx *domain.GuardedTx) (total int, list []BlockedCase, _ error) {
	s.mu.Lock()
	blocked := maps.Clone(s.blocked)
	s.mu.Unlock()
	for _, id := range slices.Sorted(maps.Keys(blocked)) {
		c, readable, err := tx.Listed(domain.ReadCase, id)
		if err != nil {
			return 0, nil, err
		}
		if readable && len(list) < maxListed {
			_, why := domain.Explain(blocked[id])
			list = append(list, BlockedCase{Case: id, Number: c.Number, Why: why, Err: blocked[id]})
		}
	}
	return len(blocked), list, nil
}

// Approve is the head's signature for all cases of the merged balai from, at either end.
// A second call tries the blocked cases again. The error is Forbidden or NotFound.
func (s *Service) Approve(ctx context.Context, by domain.Actor, from domain.BalaiCode) (Merger, error) {
	var approved record
	err := s.cfg.Write(ctx, by, domain.Offer, ofMerger, func(tx *domain.GuardedTx) error {
		records, err := readRecords(tx)
		i := slices.IndexFunc(records, func(r record) bool { return r.From == from })
		if err != nil || i < 0 {
			return cmp.Or(err, domain.NotFound.Because("the federation officers have decided no such merger"))
		}
		if records[i].Approved.IsZero() {
			records[i].Approved = s.cfg.Clock().UTC()
		}
		approved = records[i]
		tx.Line.Why = string(from) + " > " + string(approved.To)
		return SettingsRow.Put(tx, records)
	})
	if err != nil {
		return Merger{}, err
	}
	s.mu.Lock()
	s.listedAt = time.Time{}
	s.mu.Unlock()
	loop.Wake(s.wake)
	return s.describe(approved), nil
}
