package district

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/table"
)

// How long a referral is kept. One that waits for the balai is never deleted.
const (
	keepUnusedDays = 90  // the file of a draft, or of a referral that was declined or withdrawn
	keepEndedDays  = 365 // the file of a referral, after its case ended here
	keepCardYears  = 5   // the number and the dates, after it was sent
)

// Sweep shreds the files and removes the cards whose time is over. The node calls it daily.
func (r *Register) Sweep(ctx context.Context) error {
	var ids []string
	err := r.cfg.Store.View(func(tx casework.Tx) error {
		cards, err := allCards(tx)
		for _, k := range cards {
			over, err1 := r.fileIsOld(tx, &k)
			file, err2 := tx.Last(table.PartnerReferrals, string(k.ID))
			if err = cmp.Or(err, err1, err2); over || k.Shredded && (file != "" || r.cardIsOld(k)) {
				ids = append(ids, string(k.ID))
			}
		}
		return err
	})
	if err != nil || len(ids) == 0 {
		return err
	}
	// The update decides again, because somebody may have taken up a referral meanwhile.
	owners, err := r.markShredded(ctx, func(tx casework.Tx) ([]Card, error) { return cardsByID(tx, ids) }, r.fileIsOld)
	if err != nil || len(owners) == 0 {
		return err
	}
	return r.cfg.Shred(ctx, owners...)
}

func (r *Register) fileIsOld(tx casework.Tx, k *Card) (bool, error) {
	if owed, _ := k.Owed(caseload.Progress{}, r.cfg.Zone); k.Shredded || owed != "" {
		return false, nil
	}
	if k.Case == "" {
		return r.now().After(k.Changed.AddDate(0, 0, keepUnusedDays)), nil
	}
	c, err := casework.CaseOf(tx, k.Case)
	if errors.Is(err, casework.NotFound) {
		return true, nil
	}
	ended := c.State == casework.Closed || c.State == casework.HandedOver
	return ended && r.now().After(cmp.Or(c.Ended, c.Changed).AddDate(0, 0, keepEndedDays)), err
}

// cardsByID leaves out the cards that are gone.
func cardsByID(tx casework.Tx, ids []string) (cards []Card, err error) {
	for _, id := range ids {
		var k Card
		if found, err := tx.Get(table.PartnerReferralCards, casework.NodeOwner, id, &k); err != nil {
			return nil, err
		} else if found {
			cards = append(cards, k)
		}
	}
	return cards, nil
}

// Forget cuts the referrals of erased cases loose, and returns the owners of keys that the caller
// must destroy. It also finds the referrals that never became a case, by the NIK among marks.
func (r *Register) Forget(ctx context.Context, marks []string) ([]string, error) {
	return r.markShredded(ctx, allCards, func(tx casework.Tx, k *Card) (bool, error) {
		if k.Case != "" && slices.Contains(marks, string(k.Case)) {
			k.Case, k.Consent, k.Secrecy, k.Told = "", "", nil, ""
			return true, nil
		}
		if k.State != Declined && k.State != Withdrawn {
			return false, nil
		}
		var file ReferralFile
		_, err := tx.Get(table.PartnerReferrals, string(k.ID), string(k.ID), &file)
		nik, _ := casework.ParseNIK(file.NIK)
		return nik != "" && slices.Contains(marks, string(nik)), err
	})
}

// markShredded marks the cards that due picks, and returns all marked ones that still have a file.
// After a crash between marking and shredding, the next call returns them again.
func (r *Register) markShredded(
	ctx context.Context, read func(casework.Tx) ([]Card, error), due func(casework.Tx, *Card) (bool, error),
) (owners []string, err error) {
	err = r.cfg.Store.Update(ctx, func(tx casework.Tx) error {
		cards, err := read(tx)
		for _, k := range cards {
			picked, err1 := due(tx, &k)
			file, err2 := tx.Last(table.PartnerReferrals, string(k.ID))
			if err = cmp.Or(err, err1, err2); picked {
				k.Shredded, k.Unread = true, time.Time{}
				err = cmp.Or(err, putCard(tx, k))
			}
			if k.Shredded && file != "" {
				owners = append(owners, string(k.ID))
			} else if k.Shredded && r.cardIsOld(k) {
				err = cmp.Or(err, deleteCard(tx, k))
			}
		}
		return err
	})
	return unlessFailed(owners, err)
}

// cardIsOld is also true of a card that was never sent.
func (r *room) cardIsOld(k Card) bool { return r.now().After(k.Sent.AddDate(keepCardYears, 0, 0)) }
