package directory

import (
	"context"
	"errors"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cluster/peer"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/platform/feature"
)

// An Entry is a profile as it travels: signed by its owner, the highest version
// wins.
type Entry struct {
	Owner   domain.BalaiCode `json:"owner"`
	Version uint64           `json:"version"`
	Body    []byte           `json:"body"`
	Sig     []byte           `json:"sig"`
}

var directoryTable = stored.Table[Entry]{Name: table.Directory}

// Gossip spreads entries. federation.Gossip is one, apart from the types.
type Gossip interface {
	// Publish signs body as the entry of this balai.
	Publish(body []byte) error
	// Entries returns the newest entries of active members, with good signatures.
	Entries() []Entry
}

// Files give the file of a case.
type Files interface {
	// Export returns the file of a case as it would travel now.
	Export(tx domain.Tx, r disclosure.DisclosurePermit) (caseload.Bundle, error)
	// HandoffsOf returns the handoffs of a case, in no order.
	HandoffsOf(tx domain.Tx, id domain.CaseID) ([]referral.Handoff, error)
}

// Config is what a Directory needs. All but Names, FirstDayOfUse, Releases, SilentBalai, Outage, NotifyPlaceFreed,
// OnZoneCorrected and Poll is required.
type Config struct {
	feature.Base
	Files Files
	// Names are kept current for those who needed them before the directory was open.
	Names *Names
	// Gossip returns the way to the others, or nil while this node has none.
	Gossip func() Gossip
	// Members returns the balai that have a node, by code.
	Members func() []domain.BalaiCode
	// Releases says which balai must upgrade before they are offered a case.
	Releases peer.SupportFunc
	// SilentBalai returns the balai whose nodes nobody reaches now, and when each was last heard.
	SilentBalai func() map[domain.BalaiCode]time.Time
	// Outage says why nothing reaches a balai now.
	Outage func(domain.BalaiCode) referral.Outage
	// FirstDayOfUse returns this balai's Profile.Began.
	FirstDayOfUse func(context.Context) (first domain.Day, isKnown bool, err error)
	// Obstacles returns what stands against any referral of a case. It may be nil.
	Obstacles func(domain.Case) ([]referral.Obstacle, error)
	// Courier carries questions and answers.
	Courier *peerqueue.Courier
	// NotifyPlaceFreed tells whoever answered a question that the place is not needed any more.
	NotifyPlaceFreed func(tx domain.Tx, q HeardInquiry) error
	// OnZoneCorrected has the node open again, because every feature was given its time zone at the start.
	OnZoneCorrected func()
	Poll            time.Duration // how often gossip is looked through; 0: 15 s
}

// Check returns all that is wrong with c.
func (c Config) Check() error {
	errs := []error{domain.Lacking("directory", map[string]bool{
		"Files":   c.Files == nil,
		"Gossip":  c.Gossip == nil,
		"Members": c.Members == nil,
		"Courier": c.Courier == nil,
	})}
	if c.Poll < 0 {
		errs = append(errs, errors.New("directory: Poll is negative"))
	}
	return errors.Join(errs...)
}
