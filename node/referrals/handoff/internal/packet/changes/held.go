package changes

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"time"

	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/referrals/handoff/internal/record"
)

// askToPhone gives the lead and the head a task for vital entries that wait for the upgrade of a balai. Each new
// entry renews the task. It reports whether it has changed rec and state, which the caller then stores.
func (svc *Service) askToPhone(rec *record.Record, state *record.ChangeState, vital entries, balai domain.BalaiCode) bool {
	isAsked := state.Phoned == vital.digest(*rec) && rec.WithheldFrom == balai
	if len(vital) == 0 || isAsked {
		return false
	}
	state.Phoned, rec.Withheld, rec.WithheldFrom = vital.digest(*rec), svc.cfg.Records.Now(), balai
	return true
}

// askToPhoneAboutLate is askToPhone for the cases that have left, and whose responsible balai must upgrade.
func (svc *Service) askToPhoneAboutLate(ctx context.Context) error {
	held := map[domain.HandoffID]domain.BalaiCode{}
	err := svc.cfg.Store.View(func(tx domain.Tx) error {
		return record.LateAddendaTable.Each(tx, domain.NodeOwner, "", func(handle string, row record.LateAddenda) error {
			if row.To != "" {
				return nil
			}
			owner, err := svc.cfg.Replica.OwnerOf(handle)
			if svc.cfg.Releases.Of(owner) == peer.NeedsUpgrade {
				held[row.Handoff] = owner
			}
			return err
		})
	})
	if err != nil {
		return err
	}
	var failed []error // one case that fails holds back no other
	for id, owner := range held {
		failed = append(failed, svc.cfg.Records.Update(ctx, id, func(tx domain.Tx, rec record.Record) error {
			return svc.askToPhoneOwner(tx, rec, owner)
		}))
	}
	return errors.Join(failed...)
}

func (svc *Service) askToPhoneOwner(tx domain.Tx, rec record.Record, owner domain.BalaiCode) error {
	out, err := svc.outgoingTo(tx, rec, owner)
	if err != nil {
		return err
	}
	p, err := record.LoadCorrespondence(tx, rec)
	if err != nil {
		return err
	}
	if !svc.askToPhone(&rec, &p.Changes, out.all.without(p.Changes.Arrived).vital(), owner) {
		return nil
	}
	return putBoth(tx, rec, p)
}

// endTaskToPhone is for a balai that has upgraded, and has confirmed the entries that waited for it.
func endTaskToPhone(rec *record.Record, balai domain.BalaiCode) {
	if rec.WithheldFrom == balai {
		rec.Withheld, rec.WithheldFrom = time.Time{}, ""
	}
}

// endWarning adds to set the entry that ends a warning in the other balai's copy. Releases 0.7 to 1.0 sent that warning
// in place of entries that they held back, and noted it in record.ChangeState.Told.
func (svc *Service) endWarning(set *changeSet, rec record.Record, c domain.Case) (err error) {
	idOf := func(part string) care.ID {
		sum := sha256.Sum256([]byte("held " + part + " " + string(rec.ID)))
		return care.ID(hex.EncodeToString(sum[:16]))
	}
	set.Addenda, err = set.WithProtectionEntry(care.Record[care.ProtectionEntry]{
		ID: idOf("end"), Case: c.ID, Balai: svc.cfg.Balai, Written: c.Changed, Handoff: rec.ID, Version: 1,
		Data: care.ProtectionEntry{Ends: []string{string(idOf("warning"))}, Why: "Catatannya sudah diterima"},
	})
	return err
}
