package protective

import (
	"context"
	"errors"
	"slices"
	"time"

	"serasi/node/cluster/peerqueue"
	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/disclosure"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/record"
)

// Run calls FollowStanding at the start and after each write.
func (svc *Service) Run(ctx context.Context) {
	var seen rowcache.Moment
	said, due := "", true
	for turn := range svc.cfg.Base.Changes.Every(ctx, svc.cfg.Poll, nil) {
		var now rowcache.Moment
		err := svc.cfg.Store.View(func(tx domain.Tx) error { now = rowcache.MomentOf(tx); return nil })
		if due = due || now != seen; err == nil && due && svc.cfg.Replica.Writable() == nil {
			err = svc.FollowStanding(ctx)
			seen, due = now, err != nil
		}
		if err != nil && ctx.Err() == nil && err.Error() != said {
			said = err.Error()
			svc.cfg.Log.Error("a stop or a new secret has not reached the handoffs yet", "err", err)
		}
		turn.AgainIf(due || err != nil)
	}
}

// FollowStanding ends what a person has stopped, and tells the balai before of somebody who has
// gone into hiding. Run calls it; a test may.
func (svc *Service) FollowStanding(ctx context.Context) error {
	svc.standingMu.Lock()
	defer svc.standingMu.Unlock()
	var due, toHide []domain.HandoffID
	failed := svc.cfg.Store.View(func(tx domain.Tx) error {
		return record.Follow(tx, &svc.follower, time.Time{}, func(tx domain.Tx, rec record.Record) error {
			if !isWatched(rec) {
				return nil
			}
			if isHidingDue(rec) {
				toHide = append(toHide, rec.ID)
				return nil
			}
			stop, err1 := svc.stopToFollow(tx, rec)
			hide, err2 := svc.hidingToTell(tx, rec)
			marked, err3 := svc.dangerIsDue(tx, rec)
			outdated, err4 := isDeathOutdated(tx, rec)
			offered, err5 := offerToHide(tx, rec)
			holds, err6 := svc.holdsToTell(tx, rec)
			isDue := stop != nil || hide || marked || outdated || offered != nil || len(holds) > 0
			if isDue {
				due = append(due, rec.ID)
			}
			return errors.Join(err1, err2, err3, err4, err5, err6)
		})
	})
	// Each step protects the person, so one that fails holds back no other.
	take := func(id domain.HandoffID, steps ...func(domain.Tx, record.Record) error) {
		for _, step := range steps {
			if err := svc.cfg.Records.Update(ctx, id, step); err != nil {
				svc.follower.Outdate(record.KeyOf(id))
				failed = errors.Join(failed, err)
			}
		}
	}
	for _, id := range due {
		take(id, svc.followStop, svc.tellHiding, svc.followDanger, svc.followDeathAfterEnd, svc.askToHideOffer, svc.tellHolds)
	}
	for _, id := range toHide {
		take(id, hideEndedOffer)
	}
	svc.standingBegun = svc.standingBegun || failed == nil
	return failed
}

func isWatched(rec record.Record) bool { return !rec.Erased && (rec.Case != "" || isHidingDue(rec)) }

// openStandings are the stops and the hidden cases that another balai must know of.
type openStandings struct{ *Service }

func (svc *Service) joinStandings() {
	svc.standings = svc.cfg.Courier.Join("stops", openStandings{svc})
	peerqueue.Handle(svc.standings, kindStop, peerqueue.Handler[stopMessage]{Receive: svc.receiveStop, Done: svc.stopDone, Urgent: stopIsNews})
	peerqueue.Handle(svc.standings, kindHide, peerqueue.Handler[hideMessage]{Receive: svc.receiveHide, Done: svc.hideDone, Urgent: svc.hideIsNews})
	peerqueue.Handle(svc.standings, kindStillHidden, peerqueue.Handler[stillHiddenMessage]{
		Receive: svc.receiveStillHidden, Urgent: stillHiddenIsNews,
	})
}

func (svc openStandings) Open(tx domain.Tx) (open []peerqueue.OpenItem, err error) {
	err = record.Each(tx, func(r record.Record) (bool, error) {
		for _, to := range r.HiddenAt {
			open = append(open, peerqueue.OpenItem{With: to, ID: string(r.ID)})
		}
		if r.IsLeaving() && r.Stop != 0 || hiddenSince(tx, r) || hasToldOfUndoneDeath(r) {
			open = append(open, peerqueue.OpenItem{With: r.To, ID: string(r.ID)})
		}
		return true, nil
	})
	return open, err
}

func (svc openStandings) Repeat(tx domain.Tx, t peerqueue.OpenItem) error {
	rec, err := record.Need(tx, domain.HandoffID(t.ID))
	if err != nil {
		return err
	}
	if hasToldOfUndoneDeath(rec) {
		if err := svc.sendStop(tx, rec); err != nil {
			return err
		}
	}
	switch {
	case rec.Box == referral.Out && !rec.HasEnded():
		return svc.sendStop(tx, rec)
	case slices.Contains(rec.HiddenAt, t.With):
		return svc.sendHide(tx, rec, t.With, false)
	case hiddenSince(tx, rec):
		return svc.tell(tx, peerqueue.Message{To: rec.To, Kind: kindStillHidden, About: "secrecy of " + t.ID, Body: stillHiddenMessage{rec.ID}})
	}
	return nil
}

// End has nothing to do: a balai that has left cannot be told.
func (openStandings) End(domain.Tx, peerqueue.OpenItem) error { return nil }

// tell queues a message that holds ids only. A balai that is no member any more gets none.
func (svc *Service) tell(tx domain.Tx, m peerqueue.Message) error {
	m.Vital = true
	if err := svc.standings.Send(tx, disclosure.NothingOfAPerson(), m); !errors.Is(err, domain.Invalid) {
		return err
	}
	return nil
}
