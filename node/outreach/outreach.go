// Package outreach keeps the trips on which staff go to people who do not come by themselves,
// and the list of the people met. After a disaster several balai keep one such list together.
//
// A list shows name and whereabouts only while the person waits, and never sends a name. Afterwards it
// says the same of everybody, whether or not a case was opened, so it cannot reveal a secret case.
package outreach

import (
	"context"
	"errors"
	"slices"
	"time"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/table"
	"serasi/node/courier"
)

// KeepDays is how long the list of a trip is kept after the trip was closed.
var KeepDays = table.TripPeople.Days()

// Config is what a Service needs. All of it is required.
type Config struct {
	Self    casework.BalaiCode
	Store   casework.Store
	Gate    access.Gate
	Trail   casework.Trail
	Cases   *caseload.Cases
	Courier *courier.Courier
	Members func() []casework.BalaiCode // the balai that have a node
	Shred   func(ctx context.Context, owners ...string) error
	Clock   func() time.Time
	Zone    *time.Location
	NewID   func() string
}

// A Service holds the use cases of outreach. All methods may be called concurrently.
type Service struct {
	cfg           Config
	post          *courier.Post
	writes, reads casework.Guard
}

// New returns the service, and has the courier bring it the lists of other balai.
func New(cfg Config) (*Service, error) {
	err := casework.Lacking("outreach", map[string]bool{
		"Self":    !casework.IsBalai(cfg.Self),
		"Store":   cfg.Store == nil,
		"Trail":   cfg.Trail == nil,
		"Cases":   cfg.Cases == nil,
		"Courier": cfg.Courier == nil,
		"Members": cfg.Members == nil,
		"Shred":   cfg.Shred == nil,
		"Clock":   cfg.Clock == nil,
		"Zone":    cfg.Zone == nil,
		"NewID":   cfg.NewID == nil,
	})
	if err != nil {
		return nil, err
	}
	s := &Service{
		cfg:    cfg,
		writes: casework.Guard{Store: cfg.Store, Gate: cfg.Gate, Trail: cfg.Trail},
		reads:  casework.Guard{Store: cfg.Store, Gate: readGate{cfg.Gate}, Trail: cfg.Trail},
	}
	s.post = cfg.Courier.Join("lists", openLists{s})
	courier.Handle(s.post, listKind, courier.Handler[listUpdate]{Receive: s.receive, Done: s.delivered, Stalled: s.stalled})
	courier.Handle(s.post, returnKind, courier.Handler[listReturn]{Receive: s.receiveReturn})
	courier.Handle(s.post, probeKind, courier.Handler[struct{}]{Receive: receiveProbe, Done: s.probeDone})
	return s, nil
}

// readGate admits a token that may only read.
type readGate struct{ access.Gate }

func (g readGate) Check(tx casework.Tx, by casework.Actor, act casework.Action, c *casework.Case) error {
	return g.CheckRead(tx, by, act, c)
}

func (s *Service) today() casework.Day { return casework.DayOf(s.cfg.Clock().In(s.cfg.Zone)) }

// Sweep destroys the lists that were kept for KeepDays. Plans, reports and counts stay.
func (s *Service) Sweep(ctx context.Context) error {
	var all, due []tripRow
	var keys []string
	isDue := func(t tripRow) bool {
		return t.Key != "" && t.Closed != "" && t.Waiting == 0 && t.Closed.Plus(KeepDays) <= s.today()
	}
	err := s.cfg.Store.View(func(tx casework.Tx) (err error) {
		all, err = casework.RowsOf[tripRow](tx, table.Trips, casework.NodeOwner)
		return err
	})
	if err != nil || !slices.ContainsFunc(all, isDue) {
		return err
	}
	// Nothing is written under the key of a trip that is marked, so marking comes first.
	err = s.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		for _, seen := range all {
			if !isDue(seen) {
				continue
			}
			t, err := loadTrip(tx, seen.ID)
			if err == nil && isDue(t) {
				t.Erased = true
				due, keys, err = append(due, t), append(keys, t.Key), t.put(tx)
			}
			if err != nil {
				return err
			}
		}
		return nil
	})
	if err != nil || len(due) == 0 {
		return err
	}
	if err := s.cfg.Shred(ctx, keys...); err != nil {
		return err
	}
	return s.cfg.Store.Update(ctx, func(tx casework.Tx) (err error) {
		for _, t := range due {
			t.Key = ""
			err = errors.Join(err, t.put(tx))
		}
		return err
	})
}
