package restore

import (
	"cmp"
	"context"
	"errors"
	"os"
	"path/filepath"
	"time"

	"serasi/node/domain"
	"serasi/node/server/backup/peerbackup"
)

// buildFolder leaves the data that the node will have in r.folder, with all access suspended. A method that needs no
// approval keeps the file as findSources has unpacked it.
func (r *run) buildFolder(ctx context.Context) (err error) {
	if r.folder != nil && r.method.usesApplication() {
		if err := r.application.CheckBalai(r.folder.ID); err != nil {
			return err
		}
	}
	if r.method.waitsForApproval() {
		if err := r.awaitApproval(ctx); err != nil {
			return err
		}
		if err := r.findCopies(ctx); err != nil {
			return err
		}
	}
	if r.method == newestAfterApproval {
		if err := r.takeNewest(ctx); err != nil {
			return err
		}
	}
	r.result.Settings, err = r.folder.SavedSettings()
	return err
}

// awaitApproval returns when the officers have admitted the new keys, and r.caller uses them.
func (r *run) awaitApproval(ctx context.Context) (err error) {
	if err := noteNewer(r.progressDir(), r.result.Newer); err != nil {
		return err
	}
	r.result.Newer = time.Time{} // the fetch brings that work, or fails
	if err := r.hangUp(); err != nil {
		return err
	}
	if r.caller, err = r.application.Call(r.cfg); err != nil {
		return err
	}
	if err := r.application.awaitApproval(ctx, r.caller, r.report); err != nil {
		return err
	}
	r.report(Approved{})
	r.result.Members = len(r.caller.Members)
	return nil
}

// findCopies asks all members what they have of this balai. It waits for silent backup peers only if their copy may be used.
func (r *run) findCopies(ctx context.Context) (err error) {
	pause := cmp.Or(max(r.cfg.Tuning.GossipInterval, 0), 5*time.Second)
	r.fetch, err = peerbackup.NewFetch(peerbackup.FetchConfig{
		Line:     r.caller,
		Balai:    r.application.ID.Balai(),
		FromPeer: r.request.FromPeer,
		Dir:      r.progressDir(),
		Pause:    pause,
		Awaiting: func(members []domain.BalaiCode, left time.Duration) { r.report(AwaitingPeers{members, left}) },
	})
	if err != nil {
		return err
	}
	if r.method == fileAfterApproval {
		r.answers = peerbackup.Ask(ctx, r.caller, r.caller.Members)
		err = os.RemoveAll(filepath.Join(r.progressDir(), newerFile)) // the admin has chosen to do without that work
	} else {
		r.answers, err = r.fetch.Find(ctx, r.caller.Members, max(24*pause, 10*time.Second))
	}
	if err != nil {
		return err
	}
	if r.answers.Count() == 0 && r.caller.Refused() {
		return domain.Forbidden.Because("the other balai do not accept the keys of this restore any more: "+
			"ask one to run serasi invite %s, and repeat the command with the new invitation", r.application.ID.Code)
	}
	return nil
}

// takeNewest fetches the peers' copy, and builds the folder from it unless the file has all of it.
func (r *run) takeNewest(ctx context.Context) error {
	hasMore, err := r.fetch.Rows(ctx, r.folder)
	if r.folder != nil && errors.Is(err, domain.NotFound) {
		return r.checkNothingNewerWasSeen()
	}
	if err != nil {
		return err
	}
	if !hasMore {
		return r.checkNothingNewerWasSeen()
	}
	if err := r.fetch.Documents(ctx, r.request.RecoveryKey); err != nil {
		return err
	}
	if err := r.discardFile(); err != nil {
		return err
	}
	var replayed peerbackup.Replayed
	r.folder, replayed, err = r.fetch.Replay(ctx, r.cfg, r.request.RecoveryKey)
	if err != nil {
		return err
	}
	r.result.Until = replayed.Until
	r.result.Sources = replayed.Sources
	r.result.MissingDocuments = replayed.Lacking
	r.result.MissingRows = nil
	return nil
}

// checkNothingNewerWasSeen keeps a restore from settling for the file after a backup peer with later work has gone silent.
func (r *run) checkNothingNewerWasSeen() error {
	newer := notedNewer(r.progressDir())
	if !newer.After(r.result.Until) {
		return nil
	}
	return domain.Unavailable.Because("the backup peers had the work until %s, and none that answers has it now: "+
		"repeat the same command when they are on, or go back to the file on purpose with --file-only",
		newer.In(r.folder.Zone).Format("2006-01-02 15:04 MST"))
}

// discardFile makes room for the peers' copy. The file's documents move to the fetch, so that none is downloaded again.
func (r *run) discardFile() error {
	file := r.folder
	if file == nil {
		return nil
	}
	r.folder = nil
	return r.fetch.TakeDocumentsOf(file)
}
