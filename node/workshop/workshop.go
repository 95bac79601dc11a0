// Package workshop keeps one list of the assistive devices of all cases, the orders between
// balai, and the courses.
//
// A device and a place in a course are provisions of a case (care.Provision), so they are
// sealed, handed over, copied and erased with it. An order of another balai names nobody
// and lies under a key of its own.
package workshop

import (
	"cmp"
	"context"
	"errors"
	"log/slog"
	"sync/atomic"
	"time"

	"serasi/node/access"
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/table"
	"serasi/node/courier"
)

// Config is what a Service needs. All but Log is required.
type Config struct {
	Self casework.BalaiCode
	casework.Guard
	Cases   *caseload.Cases
	Courier *courier.Courier
	Shred   func(ctx context.Context, owners ...string) error
	NewID   func() string
	Clock   func() time.Time
	Zone    *time.Location
	Log     *slog.Logger // nil: discard

}

// A Service is the workshop and the courses of one balai. All methods may be called
// concurrently. The store must tell it of each row that is written: see Wrote.
type Service struct {
	cfg       Config
	post      *courier.Post
	gate      access.Gate
	index     deviceIndex
	changes   atomic.Uint64
	described atomic.Pointer[description]
}

// New returns the service and registers its messages with the courier.
func New(cfg Config) (*Service, error) {
	err := casework.Lacking("workshop", map[string]bool{
		"Self":    !casework.IsBalai(cfg.Self),
		"Guard":   cfg.Store == nil || cfg.Gate == nil || cfg.Trail == nil,
		"Cases":   cfg.Cases == nil,
		"Courier": cfg.Courier == nil,
		"Shred":   cfg.Shred == nil,
		"NewID":   cfg.NewID == nil,
		"Clock":   cfg.Clock == nil,
		"Zone":    cfg.Zone == nil,
	})
	if err != nil {
		return nil, err
	}
	cfg.Log = cmp.Or(cfg.Log, slog.New(slog.DiscardHandler))
	s := &Service{cfg: cfg, gate: access.Gate{Clock: cfg.Clock}}
	s.index.cases = map[care.ID]casework.CaseID{}
	s.index.owners, s.index.listed = map[casework.CaseID]bool{}, map[casework.CaseID]uint64{}
	s.post = cfg.Courier.Join("orders", openOrders{s})
	courier.Handle(s.post, kindCheck, courier.Handler[orderCheck]{Receive: s.receiveCheck, Done: s.checkDone})
	courier.Handle(s.post, kindOrder, courier.Handler[orderMessage]{Receive: s.receiveOrder, Done: s.orderDone})
	courier.Handle(s.post, kindProgress, courier.Handler[progress]{Receive: s.receiveProgress, Done: progressDone, Stalled: progressStalled})
	return s, nil
}

func (s *Service) now() time.Time      { return s.cfg.Clock().In(s.cfg.Zone) }
func (s *Service) today() casework.Day { return casework.DayOf(s.now()) }

// A provision is the record of a device or a training in its case.
type provision = care.Record[care.Provision]

var errNoRecord = casework.NotFound.Because("there is no such record")

// read runs f if by may read what act is about, and then writes the audit line.
func (s *Service) read(ctx context.Context, by casework.Actor, act casework.Action, what string, f func(casework.Tx) error) error {
	guard := s.cfg.Guard
	guard.Gate = readingGate{s.gate}
	return guard.Look(ctx, by, act, what, f)
}

type readingGate struct{ access.Gate }

func (g readingGate) Check(tx casework.Tx, by casework.Actor, act casework.Action, c *casework.Case) error {
	return g.CheckRead(tx, by, act, c)
}

// write is Guard.Change for a use case that names the case of its audit line itself.
func (s *Service) write(
	ctx context.Context, by casework.Actor, act casework.Action, f func(casework.Tx, *casework.Line) error,
) error {
	line := by.Did(act, "provision")
	err := s.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		if err := s.gate.Check(tx, by, act, nil); err != nil {
			return err
		}
		if err := f(tx, &line); err != nil {
			return err
		}
		return s.cfg.Record(tx, line)
	})
	return s.cfg.Deny(ctx, line, err)
}

// caseToAddTo returns a case if by works with it, as its social worker or in its team.
func (s *Service) caseToAddTo(tx casework.Tx, by casework.Actor, id casework.CaseID) (casework.Case, error) {
	c, err := casework.CaseOf(tx, id)
	if err != nil || s.gate.Check(tx, by, access.Assist, &c) == nil {
		return c, err
	}
	return c, s.gate.Check(tx, by, casework.AddToCase, &c)
}

// provisionsOf returns the current provisions of a case, and none if it was erased or
// another balai answers for it.
func provisionsOf(tx casework.Tx, id casework.CaseID) (casework.Case, []provision, error) {
	c, err := casework.CaseOf(tx, id)
	if errors.Is(err, casework.NotFound) || c.State == casework.HandedOver || c.State == casework.Arriving {
		return c, nil, nil
	}
	if err != nil {
		return c, nil, err
	}
	all, err := casework.RowsOf[provision](tx, table.Provisions, id)
	return c, care.CurrentProvisions(all), err
}

// provisionOf is provisionsOf for one record. The error is NotFound if it is not among them.
func provisionOf(tx casework.Tx, id casework.CaseID, row care.ID) (casework.Case, provision, error) {
	c, all, err := provisionsOf(tx, id)
	r, found := casework.First(all, func(r provision) bool { return r.ID == row })
	if !found {
		err = cmp.Or(err, errNoRecord)
	}
	return c, r, err
}

// A Recipient is whom a device or a place is for, as far as the reader may know.
type Recipient struct {
	Case   casework.CaseID `json:"case,omitempty" doc:"With number and name: only if you read the case or are in its team"`
	Number string          `json:"number,omitempty"`
	Name   string          `json:"name,omitempty"`
	Age    string          `json:"age,omitempty" doc:"Years; without a name only a band such as 6-17"`
	Sex    string          `json:"sex,omitempty"`
}

func (s *Service) recipient(tx casework.Tx, by casework.Actor, c casework.Case) (Recipient, error) {
	p, err := caseload.PersonForTeam(tx, s.gate, by, c)
	r := s.anonymous(p)
	if s.gate.MayName(tx, by, &c) {
		r.Case, r.Number, r.Name, r.Age = c.ID, c.Number, p.Name(), casework.Card{}.Known(p, s.now()).Age
	}
	return r, err
}

func (s *Service) anonymous(p casework.Person) Recipient {
	r := Recipient{Age: p.AgeBand(s.now())}
	if sex := p.Value(casework.ClaimSex); sex == "L" || sex == "P" {
		r.Sex = sex
	}
	return r
}

// checkPast checks a day that lies between first and today.
func (s *Service) checkPast(f *casework.Checker, day, first casework.Day) {
	switch {
	case !day.Valid():
		f.NeedDay("day", day)
	case day > s.today():
		f.Addf("day", "must not be after today")
	case day < min(first, s.today()): // a balai further east may be a day ahead
		f.Addf("day", "is before the step that came before")
	}
}
