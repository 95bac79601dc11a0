package views

import (
	"context"

	"serasi/node/cases/journey"
	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/data/paging"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
	"serasi/node/referrals/handoff/internal/outbox"
	"serasi/node/referrals/handoff/internal/record"
)

// turnOf is whose turn it is in an open handoff, in the words of a list's filter. What a server has to send counts as theirs.
func turnOf(rec record.Record) string {
	switch h := rec.Shown(); {
	case journey.HasEnded(h):
		return referral.Nobody
	case journey.Of(h).Turn() == journey.Ours:
		return referral.Ours
	}
	return referral.Theirs
}

// outageOf returns the outage that holds a handoff up. None does while only the staff here have to act.
func (svc *Service) outageOf(rec record.Record, hasPendingAct bool) referral.Outage {
	needsOthers := hasPendingAct || turnOf(rec) == referral.Theirs || rec.WantsPacket()
	if !needsOthers && !rec.Resend.Has(referral.ResendWaiting) {
		return referral.Outage{}
	}
	return svc.cfg.Outage(rec.Other())
}

// waitsForRelease reports whether the release at the other balai holds up an offer, or the step that is pending here.
// What an accepted transfer holds back of the file is in its Delivery.
func (svc *Service) waitsForRelease(rec record.Record, pending outbox.Row) bool {
	isOpenOffer := !rec.Accepted && !rec.HasEnded()
	return pending.NeedsSupportedRelease() || isOpenOffer && svc.cfg.Releases.Of(rec.Other()) == peer.NeedsUpgrade
}

// ReleaseTrouble says why a handoff with a member waits, or is empty if its release is supported.
func ReleaseTrouble(releases peer.SupportFunc, member domain.BalaiCode) string {
	if why := releases.Check(member); why != nil {
		return record.InWords(why)
	}
	return ""
}

// OpenHandoffs lists the open handoffs of this balai for those who run its node, the oldest first.
// The error is Forbidden, or Invalid for the cursor or the limit.
func (svc *Service) OpenHandoffs(
	ctx context.Context, by domain.Actor, cursor string, limit int,
) (page domain.Page[referral.OpenHandoff], err error) {
	if limit, err = paging.Limit(limit); err != nil {
		return page, err
	}
	err = svc.cfg.ReadVia(ctx, by, access.Watch, "handoffs", func(tx *domain.GuardedTx) error {
		if err := tx.May(access.Watch, nil); err != nil {
			return err
		}
		open, err := svc.listEntries(tx, referral.HandoffQuery{State: "open"}, svc.cfg.Records.Now())
		if err != nil {
			return err
		}
		records := map[*listEntry]record.Record{}
		oldestFirst := func(e *listEntry) paging.Key { return paging.By.Least(e.created.Unix()).Text(string(e.id)) }
		entries, err := paging.CutCounted(open, oldestFirst, cursor, limit, func(e *listEntry) (found bool, err error) {
			records[e], found, err = record.Load(tx, e.id) // not found: newer than this view
			return found && e.turn != referral.Nobody, err
		})
		if err != nil {
			return err
		}
		page, err = paging.Map(entries, func(e *listEntry) (referral.OpenHandoff, error) { return svc.openHandoff(tx, records[e]) })
		return err
	})
	return stored.ZeroOnError(page, err)
}

func (svc *Service) openHandoff(tx domain.Tx, rec record.Record) (referral.OpenHandoff, error) {
	act, isPending, err := outbox.PendingAct(tx, rec.ID)
	h := referral.OpenHandoff{
		ID: rec.ID, Kind: rec.Kind, Box: rec.Box, Balai: rec.Other(), BalaiName: string(rec.Other()), Stage: rec.Stage,
		Created: rec.Created, Age: int64(max(0, domain.Since(svc.cfg.Records.Now(), rec.Created)).Seconds()),
		Outage: svc.outageOf(rec, isPending),
	}
	if svc.cfg.BalaiName != nil {
		h.BalaiName = svc.cfg.BalaiName(h.Balai)
	}
	switch {
	case h.Outage.Cause != "":
		h.Cause = h.Outage.Cause
	case svc.cfg.Replica.IsUnchecked(rec):
		h.Cause = referral.CauseChecking
	case rec.Trouble != "":
		h.Cause = referral.CauseTrouble
	case isPending && act.State == outbox.Undecided:
		h.Cause = referral.CauseUndecided
	case rec.Resend.Has(referral.ResendWaiting):
		h.Cause = referral.CauseResend
	case rec.Resend.Has(referral.ResendFailed) && journey.IsUnanswered(rec.Handoff):
		h.Cause = referral.CauseUnreadable
	case rec.WantsPacket():
		h.Cause = referral.CauseFile
	case isPending || rec.Undelivered():
		h.Cause = referral.CauseSending
	case turnOf(rec) == referral.Ours:
		h.Cause = referral.CauseOurTurn
	case rec.Ticks.Read.IsZero() && rec.Ticks.Answered.IsZero():
		h.Cause = referral.CauseUnread
	default:
		h.Cause = referral.CauseTheirTurn
	}
	return h, err
}
