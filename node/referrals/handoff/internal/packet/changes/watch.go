package changes

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"time"

	"golang.org/x/sync/errgroup"

	"serasi/node/cluster/peer"
	"serasi/node/domain"
	"serasi/node/domain/data/rowcache"
	"serasi/node/domain/data/table"
	"serasi/node/domain/referral"
	"serasi/node/referrals/handoff/internal/record"
)

const (
	// askEvery is how often the destination asks although nothing was announced. That keeps "as of" recent, and
	// brings what no write announces, such as a consent that has begun.
	askEvery = 10 * time.Minute
	// phoneAfter is how long a vital entry of somebody who has departed may be on its way before the lead is asked to phone.
	phoneAfter = time.Minute
)

// A watcher notices the changes in the cases of open transfers. Features need not know of it, so a new table
// follows by its declaration alone. Only Run uses it.
type watcher struct {
	svc      *Service
	follower rowcache.Follower
	seen     rowcache.Moment // zero before the first look
	open     map[domain.HandoffID]*watched

	lateIsDue bool // late addenda were written since askToPhoneAboutLate last succeeded
}

// watched is what the watcher remembers of one transfer.
type watched struct {
	rec          record.Record
	stamp        stamp     // of what its changes were last worked out from
	rows         string    // see stampOf
	asked        time.Time // when the other end was last asked without an announcement
	missingSince time.Time // when a vital entry of somebody on the road was first seen to be missing
}

type stamp struct {
	rows    string
	release peer.Support // of the other end
}

// Run announces changes and keeps the state of incoming copies up to date, until ctx ends.
func (svc *Service) Run(ctx context.Context) {
	w := watcher{svc: svc, follower: rowcache.Follower{Rows: []table.Name{table.Handoffs}}, open: map[domain.HandoffID]*watched{}}
	said := ""
	for turn := range svc.cfg.Changes.Every(ctx, svc.cfg.Poll, nil) {
		if svc.cfg.Replica.Writable() != nil {
			turn.AgainIf(true)
			continue
		}
		err := w.look(ctx)
		if err != nil && ctx.Err() == nil && err.Error() != said {
			svc.cfg.Log.Error("changes do not follow a transfer", "err", err)
		}
		said = fmt.Sprint(err)
		turn.AgainIf(err != nil || len(w.open) > 0)
	}
}

func (w *watcher) look(ctx context.Context) error {
	failed := []error{w.svc.cfg.Store.View(w.catchUp)} // one transfer that fails holds back no other
	failed = append(failed, w.announceDue(ctx))
	for _, id := range slices.Sorted(maps.Keys(w.open)) {
		failed = append(failed, w.askIfDue(ctx, w.open[id]))
	}
	if w.lateIsDue {
		err := w.svc.askToPhoneAboutLate(ctx)
		w.lateIsDue, failed = err != nil, append(failed, err)
	}
	return errors.Join(failed...)
}

// catchUp reads the transfers again whose rows have changed since the last look.
func (w *watcher) catchUp(tx domain.Tx) error {
	if isKnown := w.seen.Written(tx, table.LateAddenda, func(_, _ string) { w.lateIsDue = true }); !isKnown {
		w.lateIsDue = true
	}
	err := record.Follow(tx, &w.follower, w.svc.cfg.Records.Now(), func(tx domain.Tx, rec record.Record) error {
		w.keep(rec)
		t := w.open[rec.ID]
		if t == nil {
			return nil
		}
		rows, err := w.svc.stampOf(tx, rec)
		if err == nil {
			t.rows = rows
		}
		return err
	})
	w.seen = rowcache.MomentOf(tx)
	return err
}

func (w *watcher) keep(rec record.Record) {
	switch t := w.open[rec.ID]; {
	case !rec.SharesChanges() && !awaitsSender(rec):
		delete(w.open, rec.ID)
	case t == nil && w.seen == 0: // at a start
		w.open[rec.ID] = &watched{rec: rec}
	case t == nil:
		w.open[rec.ID] = &watched{rec: rec, asked: w.svc.cfg.Records.Now()}
	default:
		t.rec = rec
	}
}

// awaitsSender reports whether a received case still lacks the last word of its sender.
func awaitsSender(rec record.Record) bool {
	status := rec.CopyStatus()
	return !rec.Erased && rec.HasEnded() && status.State != "" && (rec.Follow == record.FollowWanted || status.MayLackEntries())
}

// stampOf is cheap, and differs whenever the rows give a transfer other changes.
func (svc *Service) stampOf(tx domain.Tx, rec record.Record) (string, error) {
	if !rec.SharesChanges() {
		return "", nil
	}
	c, err := domain.CaseOf(tx, rec.Case)
	if errors.Is(err, domain.NotFound) {
		return "", nil
	}
	if err != nil {
		return "", err
	}
	cases, err := domain.CasesIncludingConfidential(tx, c)
	if err != nil {
		return "", err
	}
	rowcache.Expires(tx, svc.cfg.Records.Now().Add(askEvery)) // a consent begins and ends without a write
	scope, err := svc.cfg.Disclosure.ScopeOfChanges(tx, rec)
	if err != nil {
		return "", err
	}
	p, err := record.LoadCorrespondence(tx, rec)
	// Between two looks, the other end can fetch and confirm a departure that is then taken back.
	stamp := fmt.Sprint(scope, rec.Departed.Unix(), rec.Arrived.Unix(), rec.AfterLapse, p.Changes.Confirmed)
	for _, one := range cases {
		stamp += fmt.Sprint(" ", one.Revision)
	}
	return stamp, err
}

// announcesAtOnce is how many transfers share a commit. It is small, because staff wait for the store meanwhile.
const announcesAtOnce = 16

func (w *watcher) announceDue(ctx context.Context) error {
	now := w.svc.cfg.Records.Now()
	var due []*watched
	for _, t := range w.open {
		if w.stampOf(t) != t.stamp || t.isOverdue(now) {
			due = append(due, t)
		}
	}
	slices.SortFunc(due, func(a, b *watched) int { return cmp.Compare(a.rec.ID, b.rec.ID) })
	var announces errgroup.Group
	announces.SetLimit(announcesAtOnce)
	for _, t := range due {
		announces.Go(func() error { return w.announce(ctx, t, now) })
	}
	return announces.Wait()
}

// stampOf is what the changes of a transfer would be worked out from now.
func (w *watcher) stampOf(t *watched) stamp {
	if t.rows == "" {
		return t.stamp
	}
	return stamp{t.rows, w.svc.cfg.Releases.Of(t.rec.Other())}
}

func (t *watched) isOverdue(now time.Time) bool {
	return !t.missingSince.IsZero() && domain.Since(now, t.missingSince) >= phoneAfter
}

func (w *watcher) announce(ctx context.Context, t *watched, now time.Time) error {
	stamp, isOverdue := w.stampOf(t), t.isOverdue(now)
	var isMissing bool
	err := w.svc.cfg.Records.Update(ctx, t.rec.ID, func(tx domain.Tx, rec record.Record) (err error) {
		isMissing, err = w.svc.announce(tx, rec, isOverdue)
		return err
	})
	if err != nil {
		return err
	}
	t.stamp = stamp
	if !isMissing {
		t.missingSince = time.Time{}
	} else if t.missingSince.IsZero() {
		t.missingSince = now
	}
	return nil
}

// announce tells the other end that there are new changes, and notes what it lacks. It reports whether that is
// something vital for a person on the road, about which nobody has been asked to phone yet.
func (svc *Service) announce(tx domain.Tx, rec record.Record, isOverdue bool) (isMissing bool, _ error) {
	if !rec.SharesChanges() {
		return false, nil
	}
	out, err := svc.outgoingTo(tx, rec, rec.Other())
	if err != nil {
		return false, err
	}
	p, err := record.LoadCorrespondence(tx, rec)
	if err != nil {
		return false, err
	}
	before, state := p.Changes, &p.Changes
	missing := out.all.without(state.Arrived)
	if rec.Box == referral.Out {
		state.Missing, state.Revision = missing.kinds(), out.revision
		state.Withheld = len(missing.without(out.sent.fingerprints())) > 0
	}
	// The destination asks by itself once it has the file, and has nothing to tell before it writes.
	isNews := len(missing) > 0 || out.set.Journey.isLast() || state.Confirmed != ""
	if isNews && state.Announced != out.set.Digest {
		state.Announced = out.set.Digest
		if err := svc.sendNotice(tx, rec.Other(), rec.Handle, rec.ID); err != nil {
			return false, err
		}
	}
	vital := missing.vital()
	isHeld := svc.cfg.Releases.Of(rec.Other()) == peer.NeedsUpgrade
	if isHeld && svc.askToPhone(&rec, state, vital, rec.Other()) {
		return false, putBoth(tx, rec, p)
	}
	isMissing = rec.Box == referral.Out && len(vital) > 0 && state.Phoned != vital.digest(rec)
	cannotWait := isOverdue && rec.Place().HasLeftSender()
	if isMissing && cannotWait {
		state.Phoned, rec.Withheld, isMissing = vital.digest(rec), svc.cfg.Records.Now(), false
	}
	if reflect.DeepEqual(before, p.Changes) {
		return isMissing && rec.Place().HasLeftSender(), nil
	}
	return isMissing && rec.Place().HasLeftSender(), putBoth(tx, rec, p)
}

// askIfDue asks the sender from time to time, and stores an outage, so that every page of the case can tell of it.
func (w *watcher) askIfDue(ctx context.Context, t *watched) error {
	if t.rec.Box != referral.In {
		return nil
	}
	now, outage := w.svc.cfg.Records.Now(), w.svc.outageOf(t.rec.From)
	heard := t.rec.Sender
	isNewOutage := outage.Cause != heard.Outage.Cause && !heard.AsOf.After(now.Add(-phoneAfter)) // a fresh answer is better evidence
	isDue := domain.Elapsed(now, t.asked) >= askEvery && domain.Elapsed(now, heard.AsOf) >= askEvery
	if !isDue && !isNewOutage {
		return nil
	}
	t.asked = now
	if !isNewOutage && (outage.Cause != "" || w.svc.cfg.Fetches.PeerIsGone(requestOf(t.rec))) {
		return nil
	}
	return w.svc.cfg.Records.Update(ctx, t.rec.ID, func(tx domain.Tx, rec record.Record) error {
		outage.Phone = w.svc.cfg.DutyPhone(rec.From)
		if rec.Sender.Outage != outage {
			hasReturned := rec.Sender.Outage.Cause != "" && outage.Cause == ""
			rec.Sender.Outage, rec.Sender.Pending = outage, rec.Sender.Pending || hasReturned
			if err := record.Put(tx, rec); err != nil {
				return err
			}
		}
		if outage.Cause != "" || rec.Erased {
			return nil
		}
		return w.svc.cfg.Fetches.Request(tx, requestOf(rec))
	})
}

// outageOf returns an outage that keeps changes from a balai. They need no ledger majority.
func (svc *Service) outageOf(balai domain.BalaiCode) referral.Outage {
	outage := svc.cfg.Outage(balai)
	if outage.Cause != referral.CausePeerOff && outage.Cause != referral.CauseOffline {
		return referral.Outage{}
	}
	return outage
}
