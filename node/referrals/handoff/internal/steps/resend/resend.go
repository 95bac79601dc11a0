// Package resend sends the summary of an offer, or the message of a step, again if its recipient could not read it.
//
// Both travel in the ledger, encrypted to the recipient's key. No backup holds that key, so a node that has lost its disk
// cannot decrypt what was sent to it before its restore. The ledger also deletes the messages of a handoff that has ended.
// The author still has the plaintext, and the two nodes exchange it directly:
//
//  1. The recipient applies the event, stores a placeholder among the handoff's remarks, and asks for all placeholders (ask.go).
//  2. The author checks consent and confidentiality again. It queues one item for each text that may leave, and
//     then a message that ends the answer (answer.go).
//  3. The recipient replaces each placeholder with its item. What is still missing at the end has failed (receive.go).
//
// The recipient asks again whenever either node is restored. Both nodes show the state in referral.Resend.
// A node of release 1.1 neither asks nor answers, so a request to it fails at once.
package resend

import (
	"time"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/platform/feature"
	"serasi/node/referrals/handoff/internal/checks/mayleave"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
	"serasi/node/referrals/handoff/internal/steps/families"
)

// Config is what a Service needs. handoff.Config describes the fields of the same name.
type Config struct {
	feature.Base
	Courier    *peerqueue.Courier
	KeepSealed time.Duration

	Records    *record.Store
	Replica    *replica.Ledger
	Disclosure *mayleave.Policy
	Outbox     *outbox.Queue
	Families   *families.Service
}

// A Service may be used concurrently.
type Service struct {
	cfg Config

	post *peerqueue.Post
}

// New returns a Service that has joined the courier.
func New(cfg Config) *Service {
	svc := &Service{cfg: cfg}
	svc.post = cfg.Courier.Join("resends", openRequests{svc})
	peerqueue.Handle(svc.post, kindRequest, peerqueue.Handler[request]{Receive: svc.answer, Done: svc.requestDone})
	peerqueue.Handle(svc.post, kindItem, peerqueue.Handler[item]{Receive: svc.receiveItem, Done: svc.answerDone})
	peerqueue.Handle(svc.post, kindEnd, peerqueue.Handler[end]{Receive: svc.receiveEnd, Done: svc.answerDone})
	return svc
}

const (
	kindRequest peerqueue.Kind = "handoff resend request"
	kindItem    peerqueue.Kind = "handoff resend item"
	kindEnd     peerqueue.Kind = "handoff resend end"
)

// A request names the steps whose texts its sender cannot read. It holds nothing that the ledger does not show.
type request struct {
	Handoff domain.HandoffID `json:"handoff"`
	Steps   []record.StepID  `json:"steps"`
	// Event is the newest event of the handoff that the asker has applied. The author must have applied it too before it answers.
	Event uint64 `json:"event"`
}

// An item is the text of one step: Offer for the offer, and Message for every other step.
type item struct {
	Handoff domain.HandoffID    `json:"handoff"`
	Step    record.StepID       `json:"step"`
	Offer   *record.SealedOffer `json:"offer,omitempty"`
	Message *record.Message     `json:"message,omitempty"`
}

// An end follows the last item of an answer. It does not say why a text was left out, because the reason may be confidential.
type end struct {
	Handoff domain.HandoffID `json:"handoff"`
	Event   uint64           `json:"event"` // of the request that it answers
}

// errNotYet makes the other node try again later.
var errNotYet = domain.Unavailable.Because("there is no such handoff")

// sharedWith returns the handoff that a message of another balai names, if that balai is its other end.
func sharedWith(tx domain.Tx, from domain.BalaiCode, id domain.HandoffID) (record.Record, error) {
	if !domain.IsID(string(id)) {
		return record.Record{}, replica.ErrNotTheirs
	}
	rec, found, err := record.Load(tx, id)
	switch {
	case err != nil:
		return rec, err
	case !found: // The message may have overtaken the ledger.
		return rec, errNotYet
	case rec.Other() != from:
		return rec, replica.ErrNotTheirs
	}
	return rec, nil
}
