// Package outreach records outreach trips and the list of the people met on each. After a disaster several balai
// keep one such list together.
//
// A list shows name and whereabouts only while the person waits, and never sends a name. Afterwards it
// says the same of everybody, whether or not a case was opened, so it cannot reveal a secret case.
package outreach

import (
	"serasi/node/cases/caseload"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

// KeepDays is how long the list of a trip is kept after the trip was closed.
var KeepDays = table.TripPeople.Days()

// Config is what a Service needs. All of it is required.
type Config struct {
	feature.Base
	Cases   *caseload.Cases
	Courier *peerqueue.Courier
	Members func() []domain.BalaiCode // the balai that have a node
}

// A Service holds the use cases of outreach. All methods may be called concurrently.
type Service struct {
	cfg  Config
	post *peerqueue.Post
}

// New returns the service, and has the courier bring it the lists of other balai.
func New(cfg Config) (*Service, error) {
	err := domain.Lacking("outreach", map[string]bool{"Cases": cfg.Cases == nil, "Courier": cfg.Courier == nil, "Members": cfg.Members == nil})
	if err != nil {
		return nil, err
	}
	s := &Service{cfg: cfg}
	s.post = cfg.Courier.Join("lists", openLists{s})
	peerqueue.Handle(s.post, listKind, peerqueue.Handler[listUpdate]{Receive: s.receive, Done: s.delivered, Stalled: s.stalled})
	peerqueue.Handle(s.post, returnKind, peerqueue.Handler[listReturn]{Receive: s.receiveReturn})
	peerqueue.Handle(s.post, probeKind, peerqueue.Handler[struct{}]{Receive: receiveProbe, Done: s.probeDone})
	return s, nil
}
