package partnerintake

import (
	"cmp"
	"context"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
	"serasi/node/referrals/partner"
)

func allCards(tx domain.Tx) ([]Card, error) {
	return PartnerReferralCardsTable.Rows(tx, domain.NodeOwner)
}

// cardsWhere is for lists, which come often. The caller must not change what the cards point to.
func (c *core) cardsWhere(tx domain.Tx, want func(*Card) bool) (list []*Card, err error) {
	all, err := c.cards.All(tx, PartnerReferralCardsTable.ReadOnly)
	for _, k := range all {
		if want(k) {
			list = append(list, k)
		}
	}
	return list, err
}

// senders remembers the partners that one list has read.
type senders map[domain.BalaiCode]partner.Partner

func (s senders) of(tx domain.Tx, code domain.BalaiCode) (p partner.Partner, err error) {
	p, known := s[code]
	if !known {
		if p, err = partner.Load(tx, code); err == nil {
			s[code] = p
		}
	}
	return p, err
}

func putCard(tx domain.Tx, k Card) error {
	var former Card
	if _, err := PartnerReferralCardsTable.Get(tx, domain.NodeOwner, k.ID, &former); err != nil {
		return err
	}
	counted := addPending(tx, k.Partner, k.pending()-former.pending())
	if counted != nil {
		return counted
	}
	return PartnerReferralCardsTable.Put(tx, domain.NodeOwner, k.ID, k)
}

func deleteCard(tx domain.Tx, k Card) error {
	counted := addPending(tx, k.Partner, -k.pending())
	if k.Print != "" { // else a number that works again would tell that its case has ended
		counted = cmp.Or(counted, usedRows.Of(k.ID).Put(tx, true))
	}
	if counted != nil {
		return counted
	}
	return tx.Delete(table.PartnerReferralCards, domain.NodeOwner, string(k.ID))
}

// pending is what a card counts towards maxPending. A discarded draft counts until the daily sweep removes it.
func (k Card) pending() int {
	if k.ByAge {
		return map[bool]int{false: 1}[k.Aged]
	}
	if k.ID == "" || !k.Answered.IsZero() || k.State == Withdrawn && k.Unread.IsZero() {
		return 0
	}
	return 1
}

// discreetDays is how long a referral that the partner called secret counts as pending, whatever the balai does.
// Room that came free with the answer would tell when that was given.
const discreetDays = 7

// freeRoom ends that time.
func (svc *StaffService) freeRoom(ctx context.Context) error {
	var ids []string
	err := svc.cfg.ViewImpersonal(func(tx domain.Tx) error {
		cards, err := allCards(tx)
		for _, k := range cards {
			if k.ByAge && !k.Aged && svc.now().After(k.Sent.AddDate(0, 0, discreetDays)) {
				ids = append(ids, string(k.ID))
			}
		}
		return err
	})
	if err != nil || ids == nil {
		return err
	}
	return svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		cards, err := cardsByID(tx, ids)
		if err != nil {
			return err
		}
		for _, k := range cards {
			k.Aged = true
			if err := putCard(tx, k); err != nil {
				return err
			}
		}
		return nil
	})
}

// usedRows and the id of a card that is gone say that a program has used its number.
var usedRows = stored.Setting[bool]{ID: "used referral "}

// pendingRows and the code of a partner name the count of its pending cards.
var pendingRows = stored.Setting[int]{ID: "pending referrals "}

func pendingOf(tx domain.Tx, of domain.BalaiCode) (int, error) {
	return pendingRows.Of(of).Value(tx)
}

func addPending(tx domain.Tx, of domain.BalaiCode, change int) error {
	n, err := pendingOf(tx, of)
	if err != nil || change == 0 {
		return err
	}
	return pendingRows.Of(of).Put(tx, max(0, n+change))
}

// checkRoom bounds what a stolen account can store.
func checkRoom(tx domain.Tx, of domain.BalaiCode) error {
	if err := feature.CheckIntake(tx); err != nil {
		return err
	}
	n, err := pendingOf(tx, of)
	if n >= maxPending {
		return domain.TooMany.Because("your office has too many unanswered referrals and drafts; call the balai")
	}
	return err
}
