package protective

import (
	"errors"

	"serasi/node/cases/privacy"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/replication/ledger"
)

// A person's stop, or their death, ends an offer that is under way: the node withdraws it, or asks to cancel it. Once
// the person has set out or a service has begun, only people can end it. So from the acceptance on
// the other balai is told, and both heads have a task until the handoff has ended.
// A death cancels no accepted transfer: it may be a slip, and a cancellation is final.

const kindStop peerqueue.Kind = "handoff stop"

// stopMessage says how the person stands to a handoff now. It takes the place of the one before.
type stopMessage struct {
	Handoff    domain.HandoffID `json:"handoff"`
	Stopped    bool             `json:"stopped,omitempty"`
	Restricted bool             `json:"restricted,omitempty"`
	Died       bool             `json:"died,omitempty"`
	Undone     bool             `json:"undone,omitempty"` // see Handoff.DeathUndone; release 1.0 ignores it
}

// stopToFollow returns the stop that holds for rec, or zero for one that was lifted. It returns nil
// if nothing is left to do about that.
func (svc *Service) stopToFollow(tx domain.Tx, rec record.Record) (*disclosure.Obstacle, error) {
	if !rec.IsLeaving() {
		return nil, nil
	}
	_, err := svc.cfg.Disclosure.MayLeave(tx, rec)
	stop := disclosure.ObstacleIn(err)
	if err != nil && !record.IsRefusal(err) && stop == 0 {
		return nil, err
	}
	if !stop.IsStop() {
		stop = 0
	}
	if stop == rec.Stop && (stop == 0 || rec.StopAt == rec.Position()) {
		return nil, nil
	}
	return &stop, nil
}

func (svc *Service) followStop(tx domain.Tx, rec record.Record) error {
	stop, err := svc.stopToFollow(tx, rec)
	if stop == nil {
		return err
	}
	isBeingWithdrawn := rec.DeathUndone || rec.Died && rec.CanBeWithdrawn() // the withdrawal for the death is in the outbox
	rec.DeathUndone = isBeingWithdrawn && *stop != disclosure.Died
	rec.Stop, rec.StopAt, rec.Died = *stop, rec.Position(), *stop == disclosure.Died
	rec.SetStopped(*stop != 0, svc.cfg.Records.Now())
	if err := record.Put(tx, rec); err != nil {
		return err
	}
	if err := svc.sendStop(tx, rec); err != nil {
		return err
	}
	if *stop == 0 {
		return nil
	}
	waiting, _, err := outbox.PendingAct(tx, rec.ID)
	if err != nil {
		return err
	}
	act := ledger.Withdraw
	isAcceptedTransfer := rec.Stage == ledger.Accepted.String() && rec.Kind == referral.Transfer
	isBeforeJourney := isAcceptedTransfer && !rec.Place().HasLeftSender() && waiting.LedgerAct() != ledger.Depart
	if isBeforeJourney && !rec.Died {
		act = ledger.Cancel
	} else if !rec.CanBeWithdrawn() {
		return nil
	}
	if waiting.LedgerAct() == act {
		return nil
	}
	said, err := reasonOfStop(tx, rec)
	if err != nil {
		return err
	}
	if err := svc.cfg.Steps.QueueAct(tx, record.TheNode, rec, act, said); err != nil {
		return err
	}
	return svc.cfg.Records.Audit(tx, domain.Offer, act.String(), rec)
}

// reasonOfStop has a code, which every member reads, and a text for the other end.
func reasonOfStop(tx domain.Tx, rec record.Record) (referral.StepInput, error) {
	switch rec.Stop {
	case disclosure.Restricted:
		return referral.StepInput{Reason: "lainnya", Text: privacy.RestrictedThere}, nil
	case disclosure.Died:
		return referral.StepInput{Reason: "lainnya", Text: "Yang bersangkutan meninggal dunia."}, nil
	}
	person, err := disclosure.Of(tx, rec.Case)
	var last domain.Consent
	for _, c := range person.Consents() {
		if disclosure.Balai(rec.To, rec.Basis).IsNamedIn(c) && c.Withdrawn.After(last.Withdrawn) {
			last = c
		}
	}
	if last.InError {
		return referral.StepInput{Reason: "lainnya", Text: "Persetujuan untuk rujukan ini ternyata salah input."}, err
	}
	return referral.StepInput{Reason: "persetujuan ditarik"}, err
}

// sendStop tells the destination, unless the withdrawal of the offer will.
func (svc *Service) sendStop(tx domain.Tx, rec record.Record) error {
	if rec.CanBeWithdrawn() && !rec.DeathUndone {
		return nil
	}
	if neverLeft := rec.Ticks.Committed.IsZero(); neverLeft && rec.DeathUndone {
		return nil
	}
	return svc.tell(tx, peerqueue.Message{
		To: rec.To, Kind: kindStop, About: "stop of " + string(rec.ID), Ref: string(rec.ID), Replaces: true,
		Body: stopMessage{rec.ID, rec.Stop != 0, rec.Stop == disclosure.Restricted, rec.Died, rec.DeathUndone},
	})
}

// stopDone has somebody telephone if the other node has not heard.
func (svc *Service) stopDone(tx domain.Tx, m peerqueue.Message, outcome peerqueue.Outcome) error {
	rec, found, err := record.Load(tx, domain.HandoffID(m.Ref))
	if !found || outcome == peerqueue.Delivered || rec.Stop == 0 || !rec.UndeliveredSince.IsZero() {
		return err
	}
	rec.UndeliveredSince = svc.cfg.Records.Now()
	return record.Put(tx, rec)
}

// receiveStop gives the head a task, and restricts the file if it is here already.
func (svc *Service) receiveStop(tx domain.Tx, from domain.BalaiCode, m stopMessage) error {
	if !domain.IsID(string(m.Handoff)) {
		return domain.Invalid.Because("this is not the id of a handoff")
	}
	rec, found, err := record.Load(tx, m.Handoff)
	switch {
	case err != nil:
		return err
	case !found: // it may overtake the ledger
		return domain.Unavailable.Because("there is no such handoff")
	case rec.Box != referral.In || rec.From != from:
		return domain.NotFound.Because("there is no such handoff of this balai")
	case rec.Erased:
		return nil
	}
	was := rec.Stop == disclosure.Restricted
	if rec.Stop = 0; m.Restricted {
		rec.Stop = disclosure.Restricted
	}
	if m.Undone && rec.Case != "" {
		if err := svc.cfg.Cases.TakeBackToldDeath(tx, rec.Case, from); err != nil {
			return err
		}
	}
	rec.Died = m.Stopped && m.Died
	rec.DeathUndone = m.Undone && !rec.Died
	rec.SetStopped(m.Stopped, svc.cfg.Records.Now())
	if was != m.Restricted { // said again, it does not undo what was decided here since
		if err := svc.passRestriction(tx, rec); err != nil {
			return err
		}
	}
	return record.Put(tx, rec)
}

// passRestriction restricts the case of an incoming handoff whose source has. Nothing is lifted from afar.
func (svc *Service) passRestriction(tx domain.Tx, rec record.Record) error {
	if _, err := domain.CaseOf(tx, rec.Case); rec.Case == "" || rec.Stop != disclosure.Restricted || errors.Is(err, domain.NotFound) {
		return nil
	}
	if err := privacy.TakeRestriction(tx, rec.Case, rec.From, svc.cfg.Records.Now()); err != nil {
		return err
	}
	return svc.cfg.Records.Audit(tx, domain.KeepPrivacy, "restriction", rec)
}
