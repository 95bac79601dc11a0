package partnerintake

import (
	"slices"

	"serasi/node/domain"
	"serasi/node/referrals/partner"
)

func (c *core) isLost(d ReferralDocument) bool { return !c.cfg.Blobs.HasBlob(d.Blob) }

// withLostMarked returns a copy, because the mark is never stored.
func (c *core) withLostMarked(documents []ReferralDocument) []ReferralDocument {
	marked := slices.Clone(documents)
	for i, d := range marked {
		marked[i].Lost = c.isLost(d)
	}
	return marked
}

// withoutResent returns the documents of rec, except the lost ones that the partner has now sent again.
// Once a referral has a case, they all stay, because its card counts how many were copied there.
func (c *core) withoutResent(rec *record, isResent func(ReferralDocument) bool) []ReferralDocument {
	if rec.Case != "" {
		return rec.file.Documents
	}
	return slices.DeleteFunc(slices.Clone(rec.file.Documents), func(d ReferralDocument) bool { return c.isLost(d) && isResent(d) })
}

// LostFiles lists the lost documents of the referrals that wait for an answer. After an acceptance, the case reports them.
// It is work of the node, and gives out only codes and ids.
func (svc *StaffService) LostFiles() (lost []partner.LostFile, err error) {
	err = svc.cfg.Store.View(func(tx domain.Tx) error {
		cards, err := allCards(tx)
		if err != nil {
			return err
		}
		for _, k := range cards {
			if k.State != Sent || k.Documents == 0 {
				continue
			}
			rec, err := svc.complete(tx, k)
			if err != nil {
				return err
			}
			for _, d := range rec.file.Documents {
				if svc.isLost(d) {
					lost = append(lost, partner.LostFile{Partner: k.Partner, Owner: string(k.ID), Blob: d.Blob})
				}
			}
		}
		return nil
	})
	return lost, err
}
