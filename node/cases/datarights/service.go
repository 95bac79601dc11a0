// Package datarights forwards data subject requests and correction notices (wishes) to every recipient of a person's
// data: a withdrawn consent, a restriction, a corrected claim, a death, an erasure.
//
// # From the wish to the sheet
//
//  1. raise.go. The fact comes in the transaction that records it. The features say who holds something
//     (feature.Share), and spread.go gives each holder whom it concerns a line.
//  2. tell.go. A balai gets a word by the courier: ids only, but for a correction or a death. The balai at which
//     the person spoke tells all that had the file, so it needs none in between. A partner gets a letter.
//  3. hear.go. The feature that keeps the thing checks the sender. What protects is done at once, and the holder
//     tells those to whom it has given something itself. record.go checks the origin's signature, carryout.go
//     keeps what fails, and bounds.go limits what one balai can make this one store.
//  4. decide.go and follow.go. What changes or destroys a record waits for a person, and the node carries it out.
//  5. tell.go. Each step is answered, with the lines of those who were told in turn. papers.go makes the sheet.
//  6. restore.go. A wish that protects or erases is among the revocations that outlive a restore.
//
// A row of a wish holds codes, days and the names of partners, so it outlives an erasure. Nobody types into it.
package datarights

import (
	"context"
	"crypto/ed25519"
	"sync"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/cases/letter"
	"serasi/node/cases/privacy"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/revocation"
	"serasi/node/platform/feature"
)

// Config is what a Service needs. All but Shares and Poll is required.
type Config struct {
	feature.Base
	Cases   *caseload.Cases
	Courier *peerqueue.Courier
	Shares  []feature.Share
	// EraseLinked erases the rows that link to some ids, and some owners, for the request with that id.
	EraseLinked func(ctx context.Context, id string, links, owners []string) error
	// AskErasure is the first step of the two people who erase.
	AskErasure func(context.Context, domain.Actor, domain.CaseID, privacy.NewErasure) (privacy.Erasure, error)
	Office     Office
	// PartnerName returns "" for a partner that is not in the register.
	PartnerName func(domain.Tx, domain.BalaiCode) string
	Signer      revocation.Signer
	// KeyWasValid reports whether the ledger gives a signing key to a balai at a time. It is called inside transactions.
	KeyWasValid func(domain.BalaiCode, ed25519.PublicKey, time.Time) bool
	Poll        time.Duration // between two looks at what is left to do; 0: 15 s
}

// An Office gives the letters to holders their head, their number and their signature block.
type Office interface {
	HeadToday(domain.Tx) (letter.Letterhead, error)
	SignerToday(domain.Tx) (letter.Signer, error)
	NumberPrivacyLetter(domain.Tx) (letter.Numbered, error)
}

// A Service holds the use cases of wishes. All methods may be called concurrently.
type Service struct {
	cfg    Config
	post   *peerqueue.Post
	shares []feature.Share
	wake   chan struct{}

	forwarder *requestForwarder

	following sync.Mutex // held by Follow
	pending   rowcache.Extracts[row, pending]
}

// New returns the service, and has the courier bring it the words of other balai.
func New(cfg Config) (*Service, error) {
	err := domain.Lacking("wishes", map[string]bool{
		"Cases": cfg.Cases == nil, "Courier": cfg.Courier == nil, "EraseLinked": cfg.EraseLinked == nil,
		"AskErasure": cfg.AskErasure == nil, "Office": cfg.Office == nil, "PartnerName": cfg.PartnerName == nil,
		"Signer": cfg.Signer.Key == nil, "KeyWasValid": cfg.KeyWasValid == nil,
	})
	if err != nil {
		return nil, err
	}
	s := &Service{cfg: cfg, wake: make(chan struct{}, 1), shares: cfg.Shares}
	s.post = cfg.Courier.Join("wishes", openNotices{s})
	peerqueue.Handle(s.post, kindWord, peerqueue.Handler[word]{Receive: s.hear, Done: s.wordDone, Urgent: s.isNewRevocation, Origin: s.payerOf})
	peerqueue.Handle(s.post, kindAnswer, peerqueue.Handler[answer]{Receive: s.hearAnswer})
	s.forwarder = newRequestForwarder(s)
	return s, nil
}

func (s *Service) now() time.Time { return s.cfg.Clock().UTC().Round(0) }

func (s *Service) shareOf(way string) (feature.Share, bool) {
	return domain.First(s.shares, func(sh feature.Share) bool { return sh.Way == way })
}
