// Package national aggregates the signed monthly reports of all balai into national statistics, without sharing
// any case.
//
// A month that the head has signed leaves as a Statement: a few counts, veiled so that nobody can be
// recognised (veil.go), under the signature of the node. Every member keeps all statements and passes
// them on (travel.go), so each shows the same sums (country.go), also when the signer is away or gone.
// Statements are only ever added: a correction is a later revision.
package national

import (
	"context"
	"crypto/ed25519"
	"encoding/json"
	"sync/atomic"
	"time"

	"serasi/node/cluster/broadcast"
	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/office/report"
	"serasi/node/platform/feature"
	"serasi/node/referrals/directory"
	"serasi/replication/ledger"
)

// Members is what the feature needs of the federation.
type Members interface {
	broadcast.Members
	// Keys returns the signing keys of a balai.
	Keys(domain.BalaiCode) ledger.Keys
}

// Config is what a Service needs. All but Poll, GoBetween and Budget is required.
type Config struct {
	feature.Base
	Federation string // its id, in hex
	Key        ed25519.PrivateKey
	Members    Members
	Reports    *report.Service
	// KeyHistory returns what proves whose keys have signed. This feature only puts it into the file of a month.
	KeyHistory func(context.Context) (json.RawMessage, error)
	// Directory returns all balai, with or without a node.
	Directory func() ([]directory.Candidate, error)
	Spread    report.Spread
	// ReadSheets returns the cells of each sheet of a file, or what is wrong with the field "file".
	ReadSheets func(content []byte) ([][][]string, error)
	// GoBetween returns a member that is better asked for a month than its signer, or nothing. In a large
	// federation a connection from everybody to every signer would cost more than all months together.
	GoBetween func(signer domain.BalaiCode) domain.BalaiCode
	Poll      time.Duration // between two looks at the notices; 0: 15 s
	Budget    *peer.Budget  // is charged for what other members have signed
}

// Service holds the use cases. All methods may be called concurrently, Run and Step apart.
type Service struct {
	cfg      Config
	exchange *broadcast.Exchange
	// informed is true once this node has heard what the others hold. Until then it may have been
	// restored, and must not say a month a second time as if it were the first.
	informed atomic.Bool
	unstated atomic.Bool // a signed month may lack its statement
	travel   travelState

	formerKeys *peer.Budget // for statements under keys that may not sign now
}

// New returns the use cases. Nothing leaves before Run.
func New(c Config) (*Service, error) {
	err := domain.Lacking("national", map[string]bool{
		"Key":        len(c.Key) != ed25519.PrivateKeySize,
		"Members":    c.Members == nil,
		"Reports":    c.Reports == nil,
		"KeyHistory": c.KeyHistory == nil,
		"Directory":  c.Directory == nil,
		"Spread":     c.Spread == nil,
		"ReadSheets": c.ReadSheets == nil,
	})
	if err != nil {
		return nil, err
	}
	if c.Poll <= 0 {
		c.Poll = 15 * time.Second
	}
	s := &Service{cfg: c, formerKeys: peer.NewBudget(c.Clock, nil), travel: travelState{compared: map[domain.BalaiCode]bool{}}}
	s.exchange = broadcast.New(broadcast.Config{
		Topic: broadcast.Months, Call: peer.Months, Self: c.Balai, Members: c.Members, Every: c.Poll, MaxWait: maxWait, Log: c.Log,
		News:    c.News,
		Prepare: s.compareIfDue, Names: rowNamedBy, Pull: s.pull, Notice: s.notice,
	})
	s.unstated.Store(true)
	return s, nil
}

// Hooks implements feature.Feature.
func (s *Service) Hooks() feature.Hooks {
	return feature.Hooks{Events: s.eventHandlers(), OnWrite: s.Wrote, Run: s.Run}
}

// eventHandlers returns the handlers of domain events.
func (*Service) eventHandlers() feature.EventHandlers {
	return feature.IgnoreAll("a statement holds counts and names nobody; the head sends what has changed as a correction")
}
