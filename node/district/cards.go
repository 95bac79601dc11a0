package district

import (
	"cmp"

	"serasi/node/casework"
	"serasi/node/casework/table"
)

func allCards(tx casework.Tx) ([]Card, error) {
	return casework.RowsOf[Card](tx, table.PartnerReferralCards, casework.NodeOwner)
}

func putCard(tx casework.Tx, k Card) error {
	var former Card
	if _, err := tx.Get(table.PartnerReferralCards, casework.NodeOwner, string(k.ID), &former); err != nil {
		return err
	}
	counted := addPending(tx, k.Partner, k.pending()-former.pending())
	return cmp.Or(counted, tx.Put(table.PartnerReferralCards, casework.NodeOwner, string(k.ID), k))
}

func deleteCard(tx casework.Tx, k Card) error {
	counted := addPending(tx, k.Partner, -k.pending())
	return cmp.Or(counted, tx.Delete(table.PartnerReferralCards, casework.NodeOwner, string(k.ID)))
}

// pending is what a card counts towards maxPending. A discarded draft counts until the daily sweep removes it.
func (k Card) pending() int {
	if k.ID == "" || !k.Answered.IsZero() || k.State == Withdrawn && k.Unread.IsZero() {
		return 0
	}
	return 1
}

// pendingPrefix and the code of a partner name the count of its pending cards.
const pendingPrefix = "pending referrals "

func pendingOf(tx casework.Tx, of casework.BalaiCode) (n int, err error) {
	_, err = tx.Get(table.Settings, casework.NodeOwner, pendingPrefix+string(of), &n)
	return n, err
}

func addPending(tx casework.Tx, of casework.BalaiCode, change int) error {
	n, err := pendingOf(tx, of)
	if err != nil || change == 0 {
		return err
	}
	return tx.Put(table.Settings, casework.NodeOwner, pendingPrefix+string(of), max(0, n+change))
}

// checkRoom bounds what a stolen account can store.
func checkRoom(tx casework.Tx, of casework.BalaiCode) error {
	n, err := pendingOf(tx, of)
	if n >= maxPending {
		return casework.TooMany.Because("your office has too many unanswered referrals and drafts; call the balai")
	}
	return err
}
