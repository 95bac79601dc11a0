package member

import (
	"context"
	"errors"
	"fmt"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/loop"
	"serasi/replication"
	"serasi/replication/ledger"
)

// announce proposes a command about a member, and turns a refusal into an error.
func (rt *FederationRuntime) announce(ctx context.Context, about ledger.NodeID, act ledger.Act, body ledger.Body) error {
	cmd := ledger.Command{Act: act, Subject: ledger.MemberSubject(about), Body: body}
	var res ledger.Result
	var err error
	if about == rt.id.Code {
		res, err = rt.proposeAboutSelf(ctx, cmd)
	} else {
		res, err = rt.propose(ctx, cmd)
	}
	if err != nil {
		return err
	}
	if res.Refused != ledger.NotRefused {
		return refusal(res.Refused)
	}
	return nil
}

// proposeAboutSelf repeats a command that another of this node has overtaken, such as a sealing key
// from the outbox. Nobody decided anything by the earlier head, so the command may follow the new one.
func (rt *FederationRuntime) proposeAboutSelf(ctx context.Context, cmd ledger.Command) (ledger.Result, error) {
	ctx, cancel := context.WithTimeout(ctx, 2*proposeTimeout)
	defer cancel()
	for {
		if err := rt.endPreviousTLSKey(ctx); err != nil {
			return ledger.Result{}, err
		}
		res, err := rt.propose(ctx, cmd)
		overtaken := err == nil && res.Refused == ledger.MovedOn
		if !overtaken || !loop.Pause(ctx, rt.retryInterval()/5, nil) {
			return res, err
		}
	}
}

// propose signs a command in the node's name and repeats it until the ledger answers
// or ctx ends. If another command on the subject came first, the answer is a refusal.
func (rt *FederationRuntime) propose(ctx context.Context, cmd ledger.Command) (ledger.Result, error) {
	if err := rt.ledger.View(func(v ledger.View) error {
		if cmd.Prev.IsZero() {
			cmd.Prev = v.HeadFor(cmd.Act, cmd.Subject)
		}
		return nil
	}); err != nil {
		return ledger.Result{}, fmt.Errorf("read the ledger: %w", err)
	}
	cmd.Minute = rt.clock().Unix() / 60
	signed, err := rt.id.SignCommand(cmd)
	if err != nil {
		return ledger.Result{}, fmt.Errorf("sign %s: %w", cmd.Act, err)
	}
	return rt.sendUntilAnswered(ctx, ledger.Proposal{Signed: signed})
}

// proposeTimeout is how long a person waits for the federation at most.
const proposeTimeout = 20 * time.Second

// sendUntilAnswered sends the same bytes until the ledger has answered for good.
func (rt *FederationRuntime) sendUntilAnswered(ctx context.Context, p ledger.Proposal) (ledger.Result, error) {
	if err := rt.majorityNotice().Refusal(); err != nil {
		return ledger.Result{}, err
	}
	ctx, cancel := context.WithTimeout(ctx, proposeTimeout)
	defer cancel()
	const longestPause = 2 * time.Second
	for wait := 100 * time.Millisecond; ; wait = min(2*wait, longestPause) {
		res, err := rt.ledger.Propose(ctx, p)
		if err == nil && res.Refused == ledger.NotRefused {
			return res, rt.awaitEvent(ctx, res.Event)
		}
		// The leader may take a moment to hear a voter that has just come back. Beyond that, only a person can help.
		staysNeeded := res.Refused == ledger.StillNeeded && wait == longestPause
		if err == nil && (res.Refused.Final() || staysNeeded) {
			return res, nil
		}
		if errors.Is(err, replication.ErrLeap) {
			return res, domain.Unavailable.Because("the date of this node must be confirmed first: serasi time confirm")
		}
		if loop.Pause(ctx, wait, nil) {
			continue
		}
		if err == nil { // a temporary refusal has lasted
			return res, nil
		}
		return ledger.Result{}, errors.Join(domain.Unavailable.Because(
			"the federation has not answered yet; it may still take effect: look before you ask again"), err)
	}
}

// awaitEvent waits until this node has an event, so that whoever caused it sees it in
// the next read.
func (rt *FederationRuntime) awaitEvent(ctx context.Context, event uint64) error {
	wake, cancel := rt.ledger.Subscribe()
	defer cancel()
	tick := time.NewTicker(50 * time.Millisecond)
	defer tick.Stop()
	for {
		seen := false
		err := rt.ledger.View(func(v ledger.View) error {
			last, _, _ := v.Head()
			seen = last >= event
			return nil
		})
		if err != nil || seen {
			return err
		}
		select {
		case <-ctx.Done():
			return nil // it is decided; only this node's own copy is late
		case <-wake:
		case <-tick.C:
		}
	}
}

// refusal turns a refusal about members into words.
func refusal(r ledger.Reason) error {
	switch r {
	case ledger.MovedOn:
		return domain.Conflict.Because("this was decided or changed meanwhile; look again")
	case ledger.BadTerms, ledger.BadInvitation:
		return domain.Invalid.Because("the ledger refused: %s", r)
	case ledger.TooFewOfficers:
		return domain.Forbidden.Because("too few federation officers have signed")
	case ledger.StillNeeded:
		return domain.Conflict.Because("the ledger still needs this balai: it answers for cases or handoffs, or the other voters " +
			"that follow the leader are no majority; hand the cases on, and have all voters switched on")
	case ledger.NotInForce:
		return domain.Conflict.Because("the federation does not know this yet: the officers first put version %d in force", ledger.Version)
	case ledger.NoSuch:
		return domain.NotFound.Because("there is no such balai")
	case ledger.ActorSuspended, ledger.KeyRetired, ledger.NotYours:
		return domain.Forbidden.Because("the federation does not take this from this node: %s", r)
	default:
		return domain.Unavailable.Because("the federation did not take it now: %s", r)
	}
}
