package housekeeping

import (
	"cmp"
	"context"
	"errors"
	"sync"
	"time"

	"serasi/node/cases/caseload/lostdocs"
	"serasi/node/domain"
	"serasi/node/platform/loop"
	"serasi/node/platform/schedule"
)

// Handoffs is what the search for lost documents needs of package handoff.
type Handoffs interface {
	// Restoring reports whether the node has yet to hear from the ledger which of its cases have left.
	Restoring() bool
	RequestLostDocuments(domain.Tx, []domain.Case) error
	RequestAwaitedDocuments(domain.Tx, domain.CaseID) error
}

// watchDocuments looks for documents without good content at each start, once a day, and when a reader meets one.
// It repairs them, and marks the rest as lost.
func (h *Housekeeper) watchDocuments(ctx context.Context) {
	repair, turn := &documentRepair{Housekeeper: h}, make(chan struct{}, 1)
	stopFollowing := func() {}
	search := func(ctx context.Context) error {
		turn <- struct{}{}
		defer func() { <-turn }()
		stopFollowing()
		unrepaired := repair.run(ctx)
		lost, err := h.Cases.LostDocuments().MarkLostDocuments(ctx, repair.isThereOrAwaited)
		failed := h.Cases.LostDocuments().AskForAwaitedDocuments(ctx, lost, h.Handoffs.RequestAwaitedDocuments)
		stopFollowing = h.startFollowing(ctx, lost)
		return errors.Join(unrepaired, err, failed)
	}
	var alarms sync.WaitGroup
	alarms.Go(func() { h.onDocumentAlarm(ctx, search) })
	h.Folder.Jobs.Run(ctx, schedule.Job{Name: "lost-documents", Run: search, Days: 1, AtStart: true, Retry: time.Hour})
	alarms.Wait()
	stopFollowing()
}

// onDocumentAlarm repeats search, ever less often, until no document is suspect.
func (h *Housekeeper) onDocumentAlarm(ctx context.Context, search func(context.Context) error) {
	documents := h.Folder.DB.Documents()
	for {
		select {
		case <-ctx.Done():
			return
		case <-documents.Alarm():
		}
		h.Folder.News.Ring()
		for pause := time.Second; len(documents.Suspects()) > 0; pause = min(2*pause, 10*time.Minute) {
			h.report(ctx, "a damaged document could not be repaired", search(ctx))
			if !loop.Pause(ctx, pause, nil) {
				return
			}
		}
	}
}

func (h *Housekeeper) startFollowing(ctx context.Context, lost []lostdocs.LostDocument) (stop func()) {
	ctx, cancel := context.WithCancel(ctx)
	var following sync.WaitGroup
	following.Go(func() { h.followLostDocuments(ctx, lost) })
	following.Go(func() { h.followLostPartnerFiles(ctx) })
	return func() {
		cancel()
		following.Wait()
	}
}

// followLostDocuments asks for the documents, and counts them until none is wanted any more. It asks only
// once custody is known: a task in a case that has left would follow it to a balai that lacks nothing.
func (h *Housekeeper) followLostDocuments(ctx context.Context, lost []lostdocs.LostDocument) {
	asked := false
	for range loop.Every(ctx, cmp.Or(h.Folder.Config.Tuning.RetryAtMost, 10*time.Second), nil) {
		if wanted, err := h.Cases.LostDocuments().StillWanted(lost); err == nil { // an unreadable store has a check of its own
			lost = wanted
		}
		h.LostDocuments.Store(int64(len(lost)))
		if len(lost) == 0 {
			return
		}
		if !asked && !h.Handoffs.Restoring() {
			err := h.Cases.LostDocuments().AskForLostDocuments(ctx, lost, h.uploadersOf(lost), h.Handoffs.RequestLostDocuments)
			h.report(ctx, "lost documents could not be asked for", err)
			asked = err == nil
		}
	}
}

// uploadersOf leaves out those whose account has ended.
func (h *Housekeeper) uploadersOf(lost []lostdocs.LostDocument) map[domain.UserID]domain.Actor {
	all := map[domain.UserID]domain.Actor{}
	for _, d := range lost {
		if actor, err := h.Accounts.Actor(d.Uploader, "node"); err == nil {
			all[d.Uploader] = actor
		}
	}
	return all
}
