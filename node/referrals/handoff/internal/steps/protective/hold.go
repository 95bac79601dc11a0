package protective

import (
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"maps"
	"slices"

	"serasi/node/cases/privacy"
	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
	"serasi/node/referrals/handoff/internal/checks/mayleave"
	"serasi/node/referrals/handoff/internal/record"
	"serasi/node/referrals/handoff/internal/replica"
	"serasi/replication/ledger"
)

// The file of a transfer holds the holds on erasure that stood at the offer. From the acceptance on, the sender also tells
// of each hold that begins or ends. It tells the destination, which tells its own destinations in turn. It also tells the
// balai that is responsible now, because one in between may have erased its copy.

const kindHolds peerqueue.Kind = "erasure holds"

// A holdsMessage is all that its author has to say about the holds of a case, so each replaces the one before.
type holdsMessage struct {
	Handoff domain.HandoffID   `json:"handoff"` // proves that its author had the case
	Holds   []privacy.SentHold `json:"holds"`
}

// holdNews is what one balai has yet to be told.
type holdNews struct {
	to      domain.BalaiCode
	holds   []privacy.SentHold
	told    record.HoldsTold // once it is
	hasHold bool             // one of holds stands here
}

func (svc *Service) joinHolds() {
	svc.holds = svc.cfg.Courier.Join("holds", openHolds{svc})
	peerqueue.Handle(svc.holds, kindHolds, peerqueue.Handler[holdsMessage]{Receive: svc.receiveHolds, Done: svc.holdsDone})
}

// holdsToTell returns the news that are due under the transfer rec.
func (svc *Service) holdsToTell(tx domain.Tx, rec record.Record) (due []holdNews, _ error) {
	hasSentFile := rec.Box == referral.Out && rec.Kind == referral.Transfer && rec.Accepted
	if !hasSentFile || rec.Merger || rec.Erased {
		return nil, nil
	}
	c, err := domain.CaseOf(tx, rec.Case)
	if errors.Is(err, domain.NotFound) {
		return nil, nil
	}
	if err != nil {
		return nil, err
	}
	standing, ended, err := privacy.HoldsToSend(tx, c, svc.cfg.Balai)
	if err != nil {
		return nil, err
	}
	ended = slices.DeleteFunc(ended, func(h privacy.EndedHold) bool { return h.At.Before(rec.Created) })
	if len(standing)+len(ended) == 0 {
		return nil, nil
	}
	recipients, err := svc.holdRecipients(tx, rec, c)
	if err != nil {
		return nil, err
	}
	for _, to := range slices.Sorted(maps.Keys(recipients)) {
		news := newsFor(to, recipients[to], standing, ended)
		news.told.ByPhone = svc.cfg.DropsHolds != nil && svc.cfg.DropsHolds(to)
		if isNews(rec.HoldsTold[to], news) {
			due = append(due, news)
		}
	}
	return due, nil
}

// isNews also holds for a balai that was phoned, and whose node takes holds by now.
func isNews(told record.HoldsTold, news holdNews) bool {
	hasUpgraded := told.ByPhone && !news.told.ByPhone
	return len(news.holds) > 0 && (told.Digest != news.told.Digest || hasUpgraded)
}

// holdRecipients returns the balai to tell, and for each whether it gets the holds that stand. The others learn only of ends.
func (svc *Service) holdRecipients(tx domain.Tx, rec record.Record, c domain.Case) (map[domain.BalaiCode]bool, error) {
	recipients := map[domain.BalaiCode]bool{rec.To: false}
	if rec.SharesChanges() {
		scope, err := svc.cfg.Disclosure.ScopeOfChanges(tx, rec)
		recipients[rec.To] = scope == mayleave.AllEntries
		return recipients, err
	}
	hasTakenCaseAway := c.State == domain.HandedOver && c.Handoff == rec.ID
	if !hasTakenCaseAway {
		return recipients, nil
	}
	owner, err := svc.cfg.Replica.OwnerOf(rec.Handle)
	if owner != "" && owner != svc.cfg.Balai {
		recipients[owner] = true
	}
	return recipients, err
}

func newsFor(to domain.BalaiCode, getsReasons bool, standing []privacy.SentHold, ended []privacy.EndedHold) holdNews {
	news := holdNews{to: to}
	for _, h := range standing {
		switch {
		case h.Origin == to: // it knows best
		case getsReasons:
			news.holds, news.hasHold = append(news.holds, h), true
		case h.EndedBy != "":
			news.holds = append(news.holds, h.WithoutReason())
		}
	}
	for _, h := range ended {
		if h.Origin != to {
			news.holds = append(news.holds, h.SentHold)
		}
	}
	var identities []byte // without the reasons, because the row of a handoff outlives an erasure
	for _, h := range news.holds {
		identities = fmt.Appendln(identities, h.Origin, h.Since.UnixNano(), h.EndedBy)
	}
	sum := sha256.Sum256(identities)
	news.told.Digest = hex.EncodeToString(sum[:8])
	return news
}

func (svc *Service) tellHolds(tx domain.Tx, rec record.Record) error {
	due, err := svc.holdsToTell(tx, rec)
	if err != nil {
		return err
	}
	if len(due) == 0 {
		return nil
	}
	if rec.HoldsTold == nil {
		rec.HoldsTold = map[domain.BalaiCode]record.HoldsTold{}
	}
	for _, news := range due {
		if news.told.ByPhone {
			err = svc.askHeadToPhone(tx, rec, news.to, news.hasHold)
		} else {
			err = svc.sendHolds(tx, rec, news)
		}
		if err != nil {
			return err
		}
		rec.HoldsTold[news.to] = news.told
	}
	return record.Put(tx, rec)
}

func (svc *Service) sendHolds(tx domain.Tx, rec record.Record, news holdNews) error {
	m := peerqueue.Message{
		To: news.to, Kind: kindHolds, About: "holds of " + string(rec.ID), Ref: string(rec.ID),
		Body: holdsMessage{rec.ID, news.holds}, Replaces: true, Vital: true,
	}
	permit := disclosure.NothingOfAPerson() // an end holds only ids, and must outlive the erasure that it allows
	if news.hasHold {
		var err error
		if permit, err = svc.cfg.Disclosure.ToCustodian(tx, rec.Case, news.to); err != nil {
			return err
		}
		m.Owner = string(rec.Case)
	}
	err := svc.holds.Send(tx, permit, m)
	if errors.Is(err, domain.Invalid) { // that balai is no member any more
		return nil
	}
	return err
}

// holdsDone has the head phone a balai whose node has not taken the message.
func (svc *Service) holdsDone(tx domain.Tx, m peerqueue.Message, outcome peerqueue.Outcome) error {
	if !slices.Contains([]peerqueue.Outcome{peerqueue.Refused, peerqueue.Unsupported, peerqueue.Expired}, outcome) {
		return nil
	}
	rec, found, err := record.Load(tx, domain.HandoffID(m.Ref))
	if err != nil {
		return err
	}
	if !found || rec.Erased {
		return nil
	}
	return svc.askHeadToPhone(tx, rec, m.To, m.Owner != "")
}

func (svc *Service) askHeadToPhone(tx domain.Tx, rec record.Record, balai domain.BalaiCode, hasHold bool) error {
	kind := access.NoticeHoldEndUntold
	if hasHold {
		kind = access.NoticeHoldUntold
	}
	heads, err := access.Heads(tx)
	if err != nil {
		return err
	}
	return svc.notifyOfHold(tx, kind, rec.Case, balai, heads)
}

// notifyOfHold names the case by its number, and never says why it is held.
func (svc *Service) notifyOfHold(tx domain.Tx, kind string, id domain.CaseID, balai domain.BalaiCode, to []domain.UserID) error {
	c, err := domain.CaseOf(tx, id)
	if errors.Is(err, domain.NotFound) || svc.cfg.Notify == nil {
		return nil
	}
	if err != nil {
		return err
	}
	return svc.cfg.Notify(tx, access.Notice{Kind: kind, Number: c.Number, About: string(id), By: string(balai)}, to...)
}

func (svc *Service) receiveHolds(tx domain.Tx, from domain.BalaiCode, m holdsMessage) error {
	if err := domain.JoinFieldErrors(privacy.CheckSentHolds(m.Holds)...); err != nil {
		return err
	}
	id, err := svc.caseOfHolds(tx, from, m.Handoff)
	if err != nil {
		return err
	}
	if id == "" {
		return nil
	}
	endedBy, err := privacy.TakeHoldNews(tx, id, svc.cfg.Balai, m.Holds, svc.cfg.Records.Now())
	if err != nil {
		return err
	}
	if endedBy == "" {
		return nil
	}
	to, err := access.AnswerableForPrivacy(tx)
	if err != nil {
		return err
	}
	return svc.notifyOfHold(tx, access.NoticeHoldEnded, id, endedBy, to)
}

// caseOfHolds returns the copy here of the case that a balai has sent under a transfer. It is "" if there is none and none
// will come. While the file is on its way, the error makes that balai try again.
func (svc *Service) caseOfHolds(tx domain.Tx, from domain.BalaiCode, transfer domain.HandoffID) (domain.CaseID, error) {
	ledgerID, err := ledger.ParseID(string(transfer))
	if err != nil {
		return "", domain.Invalid.Because("this is not the id of a handoff")
	}
	h, isKnown, err := svc.cfg.Replica.Handoff(ledgerID)
	switch {
	case err != nil:
		return "", err
	case !isKnown || svc.cfg.Replica.Writable() != nil:
		return "", replica.ErrNotSeenYet
	case h.From != ledger.NodeID(from) || !replica.HeldFile(h, h.From):
		return "", replica.ErrNotTheirs
	}
	handle := h.Case.String()
	id, err := svc.cfg.Records.CaseOf(tx, handle)
	if err != nil {
		return "", err
	}
	if id != "" {
		_, err = domain.CaseOf(tx, id)
		if !errors.Is(err, domain.NotFound) {
			return id, err
		}
	}
	owner, err := svc.cfg.Replica.OwnerOf(handle)
	if err != nil {
		return "", err
	}
	isArriving := h.To == ledger.NodeID(svc.cfg.Balai) && !h.Stage.Ended()
	isBeingFetchedAgain := id == "" && owner == svc.cfg.Balai
	if isArriving || isBeingFetchedAgain {
		return "", replica.ErrNotSeenYet
	}
	return "", nil
}

// openHolds are the holds that another balai was told of. A restore there may have lost them.
type openHolds struct{ *Service }

func (openHolds) Open(tx domain.Tx) (open []peerqueue.OpenItem, err error) {
	err = record.Each(tx, func(rec record.Record) (bool, error) {
		for _, to := range slices.Sorted(maps.Keys(rec.HoldsTold)) {
			if !rec.HoldsTold[to].ByPhone && !rec.Erased {
				open = append(open, peerqueue.OpenItem{With: to, ID: string(rec.ID)})
			}
		}
		return true, nil
	})
	return open, err
}

// Repeat only forgets what was told. FollowStanding notices the write, and tells it again.
func (openHolds) Repeat(tx domain.Tx, item peerqueue.OpenItem) error {
	rec, err := record.Need(tx, domain.HandoffID(item.ID))
	if err != nil {
		return err
	}
	delete(rec.HoldsTold, item.With)
	return record.Put(tx, rec)
}

// End has nothing to do: a balai that has left cannot be told.
func (openHolds) End(domain.Tx, peerqueue.OpenItem) error { return nil }
