package handoff

import (
	"errors"
	"slices"
	"time"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/referral"
	"serasi/node/casework/standing"
	"serasi/node/courier"
	"serasi/replication/ledger"
)

// A person's stop, or their death, ends an offer that is under way: the node withdraws it, or asks to cancel it. Once
// the person has set out or a service has begun, only people can end it. So from the acceptance on
// the other balai is told, and both heads have an errand until the handoff has ended.

const kindStop courier.Kind = "handoff stop"

// stopMessage says how the person stands to a handoff now. It takes the place of the one before.
type stopMessage struct {
	Handoff    casework.HandoffID `json:"handoff"`
	Stopped    bool               `json:"stopped,omitempty"`
	Restricted bool               `json:"restricted,omitempty"`
	Died       bool               `json:"died,omitempty"`
}

// mayTake refuses a step that may not leave, because the person has said "stop".
func (svc *Service) mayTake(tx casework.Tx, rec record, a ledger.Act, worded bool) error {
	if a != ledger.Depart {
		_, err := svc.releaseStep(tx, rec, a, worded)
		return err
	}
	_, err := svc.mayGoOn(tx, rec)
	if standing.ObstacleIn(err) == standing.NoConsent { // it has only run out
		return nil
	}
	return err
}

// releaseStep asks whether a step may leave now. Each that is not named here asks.
func (svc *Service) releaseStep(tx casework.Tx, rec record, a ledger.Act, worded bool) (standing.Release, error) {
	switch a {
	case ledger.Offer, ledger.Answer:
		return svc.mayGoOn(tx, rec)
	case ledger.Withdraw, ledger.Cancel, ledger.ConfirmCancel, ledger.Decline, ledger.Redirect, ledger.Depart, ledger.Receive:
		return endsOrProtects(), nil
	case ledger.Hold, ledger.Report, ledger.Close: // a service has no other end, and needs no words for it
		if !worded {
			return endsOrProtects(), nil
		}
		release, err := svc.mayReply(tx, rec)
		if errors.Is(err, casework.Forbidden) {
			err = casework.Faulty(casework.Fault{Field: "text", Words: "must stay empty, because the person asked to restrict the use of their data"})
		}
		return release, err
	}
	return svc.mayReply(tx, rec)
}

// endsOrProtects releases a step that a stop must not hold back. A departure was asked for when it
// was taken: its list of medicines follows somebody who is on the road.
func endsOrProtects() standing.Release { return standing.WithoutCase() }

// mayReply asks for what needs no consent. Without a case, this balai knows only what the source has told it.
func (svc *Service) mayReply(tx casework.Tx, rec record) (standing.Release, error) {
	switch {
	case rec.Case != "" && !rec.Erased:
		return standing.MayLeave(tx, rec.Case, standing.Balai(rec.other(), ""), svc.now())
	case rec.Stop == standing.Restricted:
		return standing.Release{}, casework.Forbidden.Because("the person asked to restrict the use of their data; ask the head")
	}
	return standing.WithoutCase(), nil
}

// place changes with each step of r.
func (r record) place() string { return r.Stage + " " + r.Head.String() }

// stopToFollow returns the stop that holds for rec, or zero for one that was lifted. It returns nil
// if nothing is left to do about that.
func (svc *Service) stopToFollow(tx casework.Tx, rec record) (*standing.Obstacle, error) {
	if !rec.leaving() {
		return nil, nil
	}
	_, err := svc.mayLeave(tx, rec)
	stop := standing.ObstacleIn(err)
	if err != nil && !isRefusal(err) && stop == 0 {
		return nil, err
	}
	if !stop.IsStop() {
		stop = 0
	}
	if stop == rec.Stop && (stop == 0 || rec.StopAt == rec.place()) {
		return nil, nil
	}
	return &stop, nil
}

func (svc *Service) followStop(tx casework.Tx, rec record) error {
	stop, err := svc.stopToFollow(tx, rec)
	if stop == nil {
		return err
	}
	rec.Stop, rec.StopAt, rec.Died = *stop, rec.place(), *stop == standing.Died
	rec.setStopped(*stop != 0, svc.now())
	if err := errors.Join(putRecord(tx, rec), svc.sendStop(tx, rec)); err != nil || *stop == 0 {
		return err
	}
	waiting, _, err := pendingAct(tx, rec.ID)
	if err != nil {
		return err
	}
	act := ledger.Withdraw
	if rec.Stage == ledger.Accepted.String() && rec.Kind == referral.Transfer && rec.Arrived.IsZero() && waiting.act() != ledger.Depart {
		act = ledger.Cancel
	} else if !rec.canBeWithdrawn() {
		return nil
	}
	if waiting.act() == act {
		return nil
	}
	said := referral.Said{Reason: "persetujuan ditarik"}
	switch *stop {
	case standing.Restricted: // every member reads the code, and only the other end the text
		said = referral.Said{Reason: "lainnya", Text: access.RestrictedThere}
	case standing.Died:
		said = referral.Said{Reason: "lainnya", Text: "Yang bersangkutan meninggal dunia."}
	}
	if err := svc.queueAct(tx, theNode, rec, act, said); err != nil {
		return err
	}
	return svc.audit(tx, casework.Offer, act.String(), rec)
}

func (r record) canBeWithdrawn() bool {
	return r.Stage == stageQueued || slices.Contains(r.asLedger().Actions(ledger.NodeID(r.From)), ledger.Withdraw)
}

func (r *record) setStopped(stopped bool, now time.Time) {
	if !stopped {
		r.Stopped = time.Time{}
	} else if r.Stopped.IsZero() {
		r.Stopped = now
	}
}

// sendStop tells the destination, unless the withdrawal of the offer will.
func (svc *Service) sendStop(tx casework.Tx, rec record) error {
	if rec.canBeWithdrawn() {
		return nil
	}
	return svc.tell(tx, courier.Message{
		To: rec.To, Kind: kindStop, About: "stop of " + string(rec.ID), Ref: string(rec.ID), Replaces: true,
		Body: stopMessage{rec.ID, rec.Stop != 0, rec.Stop == standing.Restricted, rec.Died},
	})
}

// stopDone has somebody telephone if the other node has not heard.
func (svc *Service) stopDone(tx casework.Tx, m courier.Message, outcome courier.Outcome) error {
	rec, found, err := loadRecord(tx, casework.HandoffID(m.Ref))
	if !found || outcome == courier.Delivered || rec.Stop == 0 || !rec.Unheard.IsZero() {
		return err
	}
	rec.Unheard = svc.now()
	return putRecord(tx, rec)
}

// receiveStop gives the head an errand, and restricts the file if it is here already.
func (svc *Service) receiveStop(tx casework.Tx, from casework.BalaiCode, m stopMessage) error {
	if !casework.IsID(string(m.Handoff)) {
		return casework.Invalid.Because("this is not the id of a handoff")
	}
	rec, found, err := loadRecord(tx, m.Handoff)
	switch {
	case err != nil:
		return err
	case !found: // it may overtake the ledger
		return casework.Unavailable.Because("there is no such handoff")
	case rec.Box != referral.In || rec.From != from:
		return casework.NotFound.Because("there is no such handoff of this balai")
	case rec.Erased:
		return nil
	}
	was := rec.Stop == standing.Restricted
	if rec.Stop = 0; m.Restricted {
		rec.Stop = standing.Restricted
	}
	rec.Died = m.Stopped && m.Died
	rec.setStopped(m.Stopped, svc.now())
	if was != m.Restricted { // said again, it does not undo what was decided here since
		err = svc.passRestriction(tx, rec)
	}
	return errors.Join(err, putRecord(tx, rec))
}

// passRestriction restricts the case of an incoming handoff whose source has. Nothing is lifted from afar.
func (svc *Service) passRestriction(tx casework.Tx, rec record) error {
	if _, err := casework.CaseOf(tx, rec.Case); rec.Case == "" || rec.Stop != standing.Restricted || errors.Is(err, casework.NotFound) {
		return nil
	}
	return errors.Join(access.TakeRestriction(tx, rec.Case, rec.From, svc.now()), svc.audit(tx, casework.KeepPrivacy, "restriction", rec))
}
