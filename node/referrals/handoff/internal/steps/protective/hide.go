package protective

import (
	"cmp"
	"errors"
	"slices"
	"strings"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
	"serasi/replication/ledger"
)

// A balai that handed a case over keeps a card, which would lead to somebody who has gone into hiding
// since. So whoever has the case tells all balai before to hide it, and not why. Each of them tells
// those before it too, in case the file names not all of them. Only the secrecy of this very case
// counts: to hide it because of another episode would tell of that one.

const kindHide peerqueue.Kind = "hide case"

type hideMessage struct {
	Handle string `json:"handle"`
	Epoch  uint64 `json:"epoch"` // of the custody, as the sender knows it
}

// hidingToTell reports whether the balai before rec must be told. What did not arrive is tried once
// more at each start: that balai may run a newer release by then.
func (svc *Service) hidingToTell(tx domain.Tx, rec record.Record) (bool, error) {
	if rec.SharesChanges() { // they carry the groups, and the other balai still cares for the person
		return false, nil
	}
	if !rec.LeftCopyBehind() || rec.HiddenAt != nil && (!rec.HideFailed || svc.standingBegun) {
		return false, nil
	}
	c, err := domain.CaseOf(tx, rec.Case)
	if errors.Is(err, domain.NotFound) || err == nil && !disclosure.Secret(tx, c) {
		return false, nil
	}
	p, also := record.LoadCorrespondence(tx, rec)
	err = errors.Join(err, also)
	return err == nil && p.HasUntoldSecret(c), err
}

func (svc *Service) tellHiding(tx domain.Tx, rec record.Record) error {
	if due, err := svc.hidingToTell(tx, rec); !due {
		return err
	}
	first := rec.HiddenAt == nil
	steps, err := domain.StepsTable.Rows(tx, rec.Case)
	if err != nil {
		return err
	}
	before := []domain.BalaiCode{rec.Other()}
	for _, s := range steps {
		if s.What == domain.WasReceived && s.Other != "" && s.Other != svc.cfg.Balai && !slices.Contains(before, s.Other) {
			before = append(before, s.Other)
		}
	}
	rec.HiddenAt, rec.HideFailed = before, false
	for _, to := range before {
		if err := svc.sendHide(tx, rec, to, first); err != nil {
			return err
		}
	}
	return record.Put(tx, rec)
}

// firstTry marks the Ref of a message whose failure people are told of.
const firstTry = " first"

func (svc *Service) sendHide(tx domain.Tx, rec record.Record, to domain.BalaiCode, first bool) error {
	known, err := svc.cfg.Replica.Custodies(rec.Handle)
	if err != nil || domain.BalaiCode(known[rec.Handle].Owner) == to { // it decides for itself
		return err
	}
	m := peerqueue.Message{
		To: to, Kind: kindHide, About: "hiding of " + rec.Handle, Ref: string(rec.ID),
		Body: hideMessage{rec.Handle, known[rec.Handle].Epoch},
	}
	if first {
		m.Ref += firstTry
	}
	return svc.tell(tx, m)
}

// hideDone has the lead telephone if the other node has not hidden the case.
func (svc *Service) hideDone(tx domain.Tx, m peerqueue.Message, outcome peerqueue.Outcome) error {
	id, first := strings.CutSuffix(m.Ref, firstTry)
	rec, found, err := record.Load(tx, domain.HandoffID(id))
	if !found || outcome == peerqueue.Delivered || rec.Erased {
		return err
	}
	if rec.HideFailed = true; first {
		if err := svc.cfg.Cases.AskLeadToCall(tx, rec.Case, m.To); err != nil && !record.IsRefusal(err) {
			return err
		}
	}
	return record.Put(tx, rec)
}

// receiveHide hides a case that has left, if a balai says so that has or had it.
func (svc *Service) receiveHide(tx domain.Tx, from domain.BalaiCode, m hideMessage) error {
	if !domain.IsID(m.Handle) {
		return domain.Invalid.Because("this is not the id of a handoff")
	}
	known, err := svc.cfg.Replica.Custodies(m.Handle)
	if err != nil {
		return err
	}
	custody := known[m.Handle]
	if svc.cfg.Replica.Writable() != nil || custody.Epoch < m.Epoch {
		return replica.ErrNotSeenYet
	}
	id, err := svc.cfg.Records.CaseOf(tx, m.Handle)
	if err != nil || id == "" || custody.Owner == ledger.NodeID(svc.cfg.Balai) {
		return err
	}
	c, err := domain.CaseOf(tx, id)
	switch {
	case errors.Is(err, domain.NotFound): // erased, which the other balai does not learn
		return nil
	case err != nil:
		return err
	case c.State != domain.HandedOver:
		return replica.ErrNotSeenYet
	}
	if had, err := svc.hadCase(tx, from, c); err != nil || !had && custody.Owner != ledger.NodeID(from) {
		return cmp.Or(err, domain.NotFound.Because("there is no such handoff of this balai"))
	}
	return svc.cfg.Cases.Hide(tx, id)
}

// hadCase reports whether a balai was the other end of a transfer of c that was accepted.
func (svc *Service) hadCase(tx domain.Tx, balai domain.BalaiCode, c domain.Case) (had bool, err error) {
	err = stored.EachID(tx, table.CaseHandoffs, c.ID, "", func(id string) (bool, error) {
		rec, _, err := record.Load(tx, domain.HandoffID(id))
		had = rec.Kind == referral.Transfer && rec.Accepted && rec.Other() == balai
		return !had, err
	})
	return had, err
}

// The balai that has the case may be restored from before the secrecy. Then only the one before
// still knows of it, and says so.
const kindStillHidden peerqueue.Kind = "still hidden"

type stillHiddenMessage struct {
	Handoff domain.HandoffID `json:"handoff"`
}

// hiddenSince reports whether rec took a case away that is hidden here now.
func hiddenSince(tx domain.Tx, rec record.Record) bool {
	if rec.Box != referral.Out || rec.Stage != ledger.Received.String() {
		return false
	}
	c, err := domain.CaseOf(tx, rec.Case)
	return err == nil && c.Hidden
}

// receiveStillHidden makes a case secret again if this balai does not remember that it had it hidden.
func (svc *Service) receiveStillHidden(tx domain.Tx, from domain.BalaiCode, m stillHiddenMessage) error {
	if err := svc.cfg.Replica.Writable(); err != nil {
		return err
	}
	if !domain.IsID(string(m.Handoff)) {
		return domain.Invalid.Because("this is not the id of a handoff")
	}
	rec, found, err := record.Load(tx, m.Handoff)
	switch {
	case err != nil:
		return err
	case !found || rec.Box != referral.In || rec.From != from || rec.Stage != ledger.Received.String():
		return domain.NotFound.Because("there is no such handoff of this balai")
	case rec.Case == "" || rec.Erased || rec.HiddenAt != nil: // a file that comes again brings the secrecy
		return nil
	}
	if remembered, err := svc.hidingToTell(tx, rec); remembered || err != nil {
		return err
	}
	return svc.cfg.Cases.Hide(tx, rec.Case)
}
