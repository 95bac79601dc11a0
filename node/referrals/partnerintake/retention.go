package partnerintake

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
	"serasi/node/platform/feature"
)

// How long a referral is kept. One that waits for the balai is never deleted. The table says how long
// the file of a draft is, or of one that was declined or withdrawn.
const (
	keepEndedDays = 365 // the file of a referral, after its case ended here
	keepCardYears = 5   // the number and the dates, after it was sent
)

// CardsKeptYears is for how long a report can count a referral.
const CardsKeptYears = keepCardYears

// Sweep shreds the files and removes the cards whose time is over. The node calls it daily.
func (svc *StaffService) Sweep(ctx context.Context) error {
	// The three steps do not depend on each other, so each is tried.
	introduceErr := svc.introduceEarlierReferrers(ctx)
	fileErr := svc.fileLeftovers(ctx)
	roomErr := svc.freeRoom(ctx)
	if err := cmp.Or(introduceErr, fileErr, roomErr); err != nil { // before their files go
		return err
	}
	var ids []string
	err := svc.cfg.Store.View(func(tx domain.Tx) error {
		cards, err := allCards(tx)
		for _, k := range cards {
			over, err1 := svc.fileIsOld(tx, &k)
			file, err2 := tx.Last(table.PartnerReferrals, string(k.ID))
			if err = cmp.Or(err, err1, err2); over || k.Shredded && (file != "" || svc.cardIsOld(k)) || svc.erasedIsOld(k) {
				ids = append(ids, string(k.ID))
			}
		}
		return err
	})
	if err != nil || len(ids) == 0 {
		return err
	}
	// The update decides again, because somebody may have taken up a referral meanwhile.
	owners, err := svc.markShredded(ctx, ids)
	if err != nil || len(owners) == 0 {
		return err
	}
	return svc.cfg.Shred(ctx, owners...)
}

func (svc *StaffService) fileIsOld(tx domain.Tx, k *Card) (bool, error) {
	if owed, _ := k.Owed(caseload.Progress{}, svc.cfg.Zone); k.Shredded || owed != "" || k.Review != "" {
		return false, nil
	}
	if k.Case == "" {
		return svc.now().After(k.Changed.AddDate(0, 0, table.PartnerReferrals.Days())), nil
	}
	c, err := domain.CaseOf(tx, k.Case)
	if errors.Is(err, domain.NotFound) {
		return true, nil
	}
	ended := c.State == domain.Closed || c.State == domain.HandedOver
	return ended && svc.now().After(cmp.Or(c.Ended, c.Changed).AddDate(0, 0, keepEndedDays)), err
}

// cardsByID leaves out the cards that are gone.
func cardsByID(tx domain.Tx, ids []string) (cards []Card, err error) {
	for _, id := range ids {
		var k Card
		if found, err := PartnerReferralCardsTable.Get(tx, domain.NodeOwner, id, &k); err != nil {
			return nil, err
		} else if found {
			cards = append(cards, k)
		}
	}
	return cards, nil
}

// tableHooks look after the files of referrals. An erasure cuts their cards loose from the case.
func (svc *StaffService) tableHooks() []feature.TableHooks {
	return []feature.TableHooks{{
		Table:      table.PartnerReferrals,
		Label:      domain.Label{ID: "Rujukan dari mitra", EN: "A referral of a partner"},
		Sweep:      svc.Sweep,
		Files:      keepDocuments,
		Unfinished: feature.UnfinishedWhere(PartnerReferralCardsTable, func(k Card) (bool, []domain.CaseID) { return k.State == Sent, nil }),
		Search: func(tx domain.Tx, see func(feature.Row)) error {
			cards, err := allCards(tx)
			for _, k := range cards {
				id := string(k.ID)
				row := feature.Row{Owner: id, ID: id, Key: id, Number: k.Number, Day: domain.DayOf(k.Changed.In(svc.cfg.Zone))}
				if row.Cases = []domain.CaseID{k.Case}; k.Case == "" {
					var file ReferralFile
					_, failed := partnerReferralsTable.Get(tx, id, id, &file)
					err = cmp.Or(err, failed)
					row.Who, row.Waits = feature.WhoIs(file.claims()...), slices.Contains(Chain[1:], k.State)
				}
				see(row)
			}
			return err
		},
		Erase: func(ctx context.Context, _ feature.Who, rows []feature.Row) error {
			return feature.Change(ctx, svc.cfg.Store, rows, func(tx domain.Tx, row feature.Row) error {
				cards, err := cardsByID(tx, []string{row.ID})
				if err != nil {
					return err
				}
				for _, k := range cards { // after a crash, Sweep finds the file of a card that is marked
					if err := svc.eraseSubject(tx, &k); err != nil {
						return err
					}
					k.Review, k.Twin = "", ""
					k.Confidentiality = k.confidentialityAfterErasure()
					k.Case, k.Consent, k.Told, k.Shredded, k.Unread = "", "", "", true, time.Time{}
					if err := putCard(tx, k); err != nil {
						return err
					}
				}
				return nil
			})
		},
	}}
}

// confidentialityAfterErasure keeps a confidential card closed without saying which group the person was in.
// The card of an accepted referral needs none, because nobody sees it without its case.
func (k Card) confidentialityAfterErasure() []domain.ConfidentialityGroup {
	if k.State == Accepted || len(k.Confidentiality) == 0 {
		return nil
	}
	return slices.Clone(domain.ConfidentialityGroups)
}

// markShredded marks those of some cards whose time is over, and returns all marked ones that still have a file.
// After a crash between marking and shredding, the next call returns them again.
func (svc *StaffService) markShredded(ctx context.Context, ids []string) (owners []string, err error) {
	err = svc.cfg.Store.Update(ctx, func(tx domain.Tx) error {
		cards, err := cardsByID(tx, ids)
		if err != nil {
			return err
		}
		for _, k := range cards {
			toShred, err := svc.markCard(tx, k)
			if err != nil {
				return err
			}
			if toShred {
				owners = append(owners, string(k.ID))
			}
		}
		return nil
	})
	return stored.ZeroOnError(owners, err)
}

// markCard notes on a card what is too old to keep, or deletes the card. It reports whether its file is still to be shredded.
func (svc *StaffService) markCard(tx domain.Tx, k Card) (toShred bool, _ error) {
	picked, err1 := svc.fileIsOld(tx, &k)
	file, err2 := tx.Last(table.PartnerReferrals, string(k.ID))
	if err := cmp.Or(err1, err2); err != nil {
		return false, err
	}
	if picked {
		k.Shredded, k.Unread = true, time.Time{}
		if err := putCard(tx, k); err != nil {
			return false, err
		}
	}
	if svc.erasedIsOld(k) {
		k.Erased = nil
		if err := putCard(tx, k); err != nil {
			return false, err
		}
	}
	if k.Shredded && file != "" {
		return true, nil
	}
	if k.Shredded && svc.cardIsOld(k) {
		return false, deleteCard(tx, k)
	}
	return false, nil
}

// cardIsOld is also true of a card that was never sent.
func (c *core) cardIsOld(k Card) bool { return c.now().After(k.Sent.AddDate(keepCardYears, 0, 0)) }
