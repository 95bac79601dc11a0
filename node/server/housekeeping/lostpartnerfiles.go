package housekeeping

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"time"

	"serasi/node/cluster/health"
	"serasi/node/platform/loop"
	"serasi/node/referrals/partner"
)

// PartnerFiles keeps documents outside cases.
type PartnerFiles interface {
	LostFiles() ([]partner.LostFile, error)
}

func (h *Housekeeper) lostPartnerFiles() (scans, attachments []partner.LostFile, err error) {
	scans, unreadScans := h.Agreements.LostFiles()
	attachments, unreadAttachments := h.Referrals.LostFiles()
	return scans, attachments, errors.Join(unreadScans, unreadAttachments)
}

// followLostPartnerFiles counts the lost scans and attachments, until staff have dealt with all of them.
func (h *Housekeeper) followLostPartnerFiles(ctx context.Context) {
	for range loop.Every(ctx, cmp.Or(h.Folder.Config.Tuning.RetryAtMost, 10*time.Second), nil) {
		scans, attachments, _ := h.lostPartnerFiles() // the job's repair reads the same rows, and reports a failure
		lost := health.LostPartnerFiles{Attachments: len(attachments)}
		for _, scan := range scans {
			lost.ScansOf = append(lost.ScansOf, scan.Partner)
		}
		lost.ScansOf = slices.Compact(lost.ScansOf)
		h.lostOfPartners.Store(&lost)
		if len(scans)+len(attachments) == 0 {
			return
		}
	}
}

// LostOfPartners returns what the last search has found, less what staff have dealt with since.
func (h *Housekeeper) LostOfPartners() health.LostPartnerFiles {
	return *cmp.Or(h.lostOfPartners.Load(), new(health.LostPartnerFiles))
}
