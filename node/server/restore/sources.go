package restore

import (
	"context"
	"os"
	"path/filepath"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/durable"
	"serasi/node/platform/store"
	"serasi/node/server/backup/peerbackup"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
)

// findSources loads the new keys of this try or an earlier one, unpacks the file into the data folder, and asks the
// members how far they are beyond that file.
func (r *run) findSources(ctx context.Context) (facts, error) {
	found := facts{
		Founds:         r.request.Founding != nil,
		JoinsAnother:   r.request.InvitationToAnother != "",
		HasFile:        r.request.File != nil,
		FileOnly:       r.request.FileOnly || r.request.UndoRevocations,
		AlwaysAskPeers: r.request.AlwaysAskPeers,
		HasInvitation:  r.request.Invitation != "",
	}
	if err := r.loadApplication(); err != nil {
		return found, err
	}
	if r.application != nil {
		found.Keys = r.application.status()
		found.StandsIn = r.application.StandsIn()
	}
	if !found.HasFile {
		return found, r.checkPeersCanBeAsked(found)
	}
	if err := r.unpackFile(ctx); err != nil {
		return found, err
	}
	hasNobodyToAsk := found.Founds || found.JoinsAnother
	if hasNobodyToAsk || r.request.UndoRevocations {
		return found, nil
	}
	var err error
	found.PeersMayHaveMore, err = r.askWithKeysOfFile(ctx)
	found.FileKeysRefused = r.result.KeysRefused
	return found, err
}

func (r *run) checkPeersCanBeAsked(found facts) error {
	if found.Founds || found.JoinsAnother {
		return domain.JoinFieldErrors(domain.FieldError{Field: "from", Words: "is missing"})
	}
	if r.application == nil {
		return domain.JoinFieldErrors(domain.FieldError{Field: "invitation", Words: "is missing"})
	}
	return nil
}

func (r *run) loadApplication() (err error) {
	if r.request.Invitation == "" {
		r.application = latestApplication(r.cfg, r.request.RecoveryKey)
		return nil
	}
	r.application, err = applicationFor(r.cfg, r.request.RecoveryKey, r.request.Invitation)
	return err
}

// unpackFile fills the data folder from the file, because only an open database shows the file's keys and members.
// If the peers' copy turns out to be better, buildFolder replaces the database and keeps the documents.
func (r *run) unpackFile(ctx context.Context) (err error) {
	r.folder, err = datadir.LoadBackup(ctx, r.cfg, r.request.File, r.request.RecoveryKey)
	if err != nil {
		return err
	}
	var restored store.Restored
	if err := r.folder.Setting(store.RestoredRow, &restored); err != nil {
		return err
	}
	r.result.Until = restored.Backup
	r.result.MissingDocuments = r.folder.MissingDocuments
	r.result.MissingRows = r.folder.DB.Damage()
	for _, known := range r.folder.ID.Introduced {
		if known.Code != string(r.folder.ID.Code) {
			r.result.Members++
		}
	}
	return nil
}

// askWithKeysOfFile reports whether the backup peers may have more than the file. The members answer these keys without
// the officers, but hand out no copy for them.
func (r *run) askWithKeysOfFile(ctx context.Context) (mayHaveMore bool, err error) {
	if caller, err := member.Call(r.folder.Config, r.folder.ID); err == nil { // without a network, the file is restored all the same
		r.caller = caller
		r.answers = peerbackup.Ask(ctx, caller, caller.Members)
	}
	hadBackupPeers, err := peerbackup.HadPeers(r.folder)
	if err != nil {
		return false, err
	}
	isUnanswered := r.answers.Count() == 0
	if r.caller != nil && isUnanswered && len(r.caller.Members) > 0 {
		r.result.KeysRefused = r.caller.Refused()
		r.result.KeysUnconfirmed = !r.result.KeysRefused
	}
	if r.result.Newer, err = r.answers.Beyond(r.folder); err != nil {
		return false, err
	}
	if err := r.answers.NoteIfBehind(ctx, r.folder); err != nil {
		return false, err
	}
	hasSeenNewer := !r.result.Newer.IsZero() || !notedNewer(r.progressDir()).IsZero()
	mayBeUnheard := isUnanswered && hadBackupPeers
	return hasSeenNewer || mayBeUnheard || r.result.MissingRows != nil, nil
}

// newerFile, in the folder of the progress, says how far the backup peers reached when a try last heard them. A later
// try cannot always ask again, because the approval of new keys voids those in the file.
const newerFile = "newer"

func noteNewer(dir string, until time.Time) error {
	if !until.After(notedNewer(dir)) {
		return nil
	}
	return durable.WriteFile(filepath.Join(dir, newerFile), []byte(until.Format(time.RFC3339Nano)), 0o600)
}

// notedNewer is zero if no try has seen later work than the file's.
func notedNewer(dir string) time.Time {
	text, _ := os.ReadFile(filepath.Join(dir, newerFile))
	until, _ := time.Parse(time.RFC3339Nano, string(text))
	return until
}
