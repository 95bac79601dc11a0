// Package workshop keeps one list of the assistive devices of all cases, the orders between
// balai, and the courses.
//
// A device and a place in a course are provisions of a case (care.Provision), so they are
// sealed, handed over, copied and erased with it. An order of another balai names nobody
// and lies under a key of its own.
package workshop

import (
	"cmp"
	"errors"
	"sync/atomic"

	"serasi/node/cases/caseload"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
	"serasi/node/platform/feature"
)

// Config is what a Service needs. All of it is required.
type Config struct {
	feature.Base
	Cases   *caseload.Cases
	Courier *peerqueue.Courier
}

// A Service is the workshop and the courses of one balai. All methods may be called
// concurrently.
type Service struct {
	cfg        Config
	post       *peerqueue.Post
	authorizer access.Authorizer
	index      deviceIndex
	described  atomic.Pointer[description]
}

// New returns the service and registers its messages with the courier.
func New(cfg Config) (*Service, error) {
	err := domain.Lacking("workshop", map[string]bool{"Cases": cfg.Cases == nil, "Courier": cfg.Courier == nil})
	if err != nil {
		return nil, err
	}
	s := &Service{cfg: cfg, authorizer: access.Authorizer{Clock: cfg.Clock}}
	s.index.follower.Owners = table.Provisions
	s.post = cfg.Courier.Join("orders", openOrders{s})
	peerqueue.Handle(s.post, kindCheck, peerqueue.Handler[orderCheck]{Receive: s.receiveCheck, Done: s.checkDone})
	peerqueue.Handle(s.post, kindOrder, peerqueue.Handler[orderMessage]{Receive: s.receiveOrder, Done: s.orderDone})
	peerqueue.Handle(s.post, kindProgress, peerqueue.Handler[progress]{Receive: s.receiveProgress, Done: progressDone, Stalled: progressStalled})
	return s, nil
}

// A provision is the record of a device or a training in its case.
type provision = care.Record[care.Provision]

var errNoRecord = domain.NotFound.Because("there is no such record")

// openToAdd opens a case if the reader works with it, as its social worker or in its team.
func openToAdd(tx *domain.GuardedTx, id domain.CaseID) (domain.Case, error) {
	c, assists, err := tx.Listed(access.Assist, id)
	if err == nil && !assists {
		c, err = tx.Case(domain.AddToCase, id)
	}
	tx.Line.Case, tx.Line.Person = id, ""
	return c, err
}

// A caseFilter says whether the provisions of a case are to be read.
type caseFilter func(domain.CaseID) (bool, error)

func everyCase(domain.CaseID) (bool, error) { return true, nil }

// openFor opens each case to which the reader may do one of some acts.
func openFor(tx *domain.GuardedTx, acts ...domain.Action) caseFilter {
	return func(id domain.CaseID) (bool, error) {
		for _, act := range acts {
			if _, ok, err := tx.Listed(act, id); ok || err != nil {
				return ok, err
			}
		}
		return false, nil
	}
}

// provisionsOf returns the current provisions of a case, and none if it was erased or
// another balai answers for it.
func provisionsOf(tx domain.Tx, id domain.CaseID) (domain.Case, []provision, error) {
	c, err := domain.CaseOf(tx, id)
	if errors.Is(err, domain.NotFound) || c.State == domain.HandedOver || c.State == domain.Arriving {
		return c, nil, nil
	}
	if err != nil {
		return c, nil, err
	}
	all, err := care.ProvisionsTable.Rows(tx, id)
	return c, care.CurrentProvisions(all), err
}

// provisionOf is provisionsOf for one record. The error is NotFound if it is not among them.
func provisionOf(tx domain.Tx, id domain.CaseID, row care.ID) (domain.Case, provision, error) {
	c, all, err := provisionsOf(tx, id)
	r, found := domain.First(all, func(r provision) bool { return r.ID == row })
	if !found {
		err = cmp.Or(err, errNoRecord)
	}
	return c, r, err
}

// A Recipient is whom a device or a place is for, as far as the reader may know.
type Recipient struct {
	Case   domain.CaseID `json:"case,omitempty" doc:"With number and name: only if you read the case or are in its team"`
	Number string        `json:"number,omitempty"`
	Name   string        `json:"name,omitempty"`
	Age    string        `json:"age,omitempty" doc:"Years; without a name only a band such as 6-17"`
	Sex    string        `json:"sex,omitempty"`
}

func (s *Service) recipient(tx domain.Tx, by domain.Actor, c domain.Case) (Recipient, error) {
	p, err := caseload.PersonForTeam(tx, s.authorizer, by, c)
	r := s.anonymous(p)
	if s.authorizer.MayName(tx, by, &c) {
		r.Case, r.Number, r.Name, r.Age = c.ID, c.Number, p.Name(), domain.Card{}.Known(p, s.cfg.Now()).Age
	}
	return r, err
}

func (s *Service) anonymous(p domain.Person) Recipient {
	r := Recipient{Age: p.AgeBand(s.cfg.Now())}
	if sex := p.Value(domain.DetailSex); sex == "L" || sex == "P" {
		r.Sex = sex
	}
	return r
}

// checkPast checks a day that lies between first and today.
func (s *Service) checkPast(f *domain.Checker, day, first domain.Day) {
	switch {
	case !day.Valid():
		f.NeedDay("day", day)
	case day > s.cfg.Today():
		f.Addf("day", "must not be after today")
	case day < min(first, s.cfg.Today()): // a balai further east may be a day ahead
		f.Addf("day", "is before the step that came before")
	}
}
