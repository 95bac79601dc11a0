package restore

import (
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"time"

	"serasi/node/cases/restorereview"
	"serasi/node/domain"
	"serasi/node/platform/store"
	"serasi/node/server/backup/peerbackup"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
)

// A Request says from what a node is restored. It needs a file or an invitation.
// The invitation of an earlier try in the same folder counts too.
type Request struct {
	RecoveryKey string
	File        io.Reader // a backup, or nil
	Invitation  string    // lets the node ask the federation officers for new keys, with which it may fetch the peers' copy

	FileOnly       bool             // takes the file although the backup peers have later work
	AlwaysAskPeers bool             // waits for the officers and looks for a copy, even if the file names no backup peer
	FromPeer       domain.BalaiCode // the backup peer whose copy counts, if the other is silent or the two differ

	// UndoRevocations is for a node that a thief has had. It takes the file alone, and never repeats an
	// erasure, a withdrawal or an end of access that came after the file.
	UndoRevocations bool

	// Founding or InvitationToAnother restores the file into a new federation, because its own is lost.
	Founding            *member.Founding
	InvitationToAnother string

	// Progress gets each event in order, on the goroutine that called Run. It may be nil.
	Progress func(Event)
}

// A Result says what has come back, and what is missing.
type Result struct {
	member.SetupResult
	Members int // how many other members the node knows

	Until   time.Time           // the node has no work after this time
	Sources []peerbackup.Source // the backup peers; empty if the node came from the file
	Newer   time.Time           // how far the backup peers reach, if the node came from a file that is older

	MissingDocuments int           // documents that had not reached a backup peer, or that the file lacks
	MissingRows      *store.Damage // rows that the node had already lost when the file was made; may be nil

	// HasRevocations is true if a backup peer has sent the erasures, withdrawals and ends of access.
	HasRevocations bool

	// KeysRefused and KeysUnconfirmed concern a node that keeps the keys of its file: the members refused them, or none
	// answered. A node whose keys are refused works alone until it rejoins with an invitation.
	KeysRefused, KeysUnconfirmed bool

	// FormerFolders are the data folders that were set aside, and whose work the restored node now lists.
	FormerFolders []restorereview.FormerFolder

	// Settings are those with which the lost node last ran (datadir.Config.Settings), or nil if its release saved none.
	Settings map[string]string

	// NotMovedIn names each former folder that Finish could not move into the data folder. The node is restored all the same.
	NotMovedIn error

	dir string
}

// Run builds a node in the empty folder cfg.Dir from the newest state that it can get. After a failure, delete
// all in that folder but datadir.RestoreFolder, which keeps approved keys and downloads, and call Run again.
//
// The node cannot start until the caller has saved its settings and called [Result.Finish].
func Run(ctx context.Context, cfg datadir.Config, request Request) (Result, error) {
	if err := cfg.Check(); err != nil {
		return Result{}, err
	}
	if err := datadir.BeginRestore(cfg.Dir); err != nil {
		return Result{}, err
	}
	r := &run{cfg: cfg, request: request, result: Result{dir: cfg.Dir}}
	err := r.takeSteps(ctx)
	closeErr := r.close()
	if err := errors.Join(err, closeErr); err != nil {
		endErr := r.endIfNothingIsKept()
		return r.result, errors.Join(err, endErr)
	}
	return r.result, nil
}

// takeSteps is the whole restore. The package comment names the file of each step.
func (r *run) takeSteps(ctx context.Context) error {
	found, err := r.findSources(ctx)
	if err != nil {
		return err
	}
	r.method = choose(found)
	if err := r.buildFolder(ctx); err != nil {
		return err
	}
	if err := r.reapplyRevocations(ctx); err != nil {
		return err
	}
	if err := r.takeOverSavedWork(ctx); err != nil {
		return err
	}
	if err := r.rejoin(ctx); err != nil {
		return err
	}
	r.inviteReviewers()
	return nil
}

// Finish lets the restored node start. It removes the marker and the progress of the restore in one rename, and then
// moves the former folders into the data folder, where the node can read and destroy them.
func (r *Result) Finish() error {
	if err := datadir.EndRestore(r.dir); err != nil {
		return err
	}
	r.NotMovedIn = datadir.TakeInFormerFolders(r.dir)
	return nil
}

// A run is one call of Run. Its steps fill in the fields in this order.
type run struct {
	cfg     datadir.Config
	request Request

	application *application       // the request for new keys; nil without an invitation
	folder      *datadir.Folder    // first the file's, and then the one that becomes the node; nil without either
	caller      *member.Caller     // the connection to the members: first with the file's keys, then with the new ones; may be nil
	answers     peerbackup.Answers // what the members said over that connection
	method      method
	fetch       *peerbackup.Fetch // nil unless the officers have approved new keys

	result Result
}

func (r *run) progressDir() string { return filepath.Join(r.cfg.Dir, datadir.RestoreFolder) }

func (r *run) close() error {
	var folderErr error
	if r.folder != nil {
		folderErr = r.folder.Close()
	}
	callerErr := r.hangUp()
	return errors.Join(folderErr, callerErr)
}

func (r *run) hangUp() error {
	caller := r.caller
	if caller == nil {
		return nil
	}
	r.caller = nil
	return caller.Close()
}

// endIfNothingIsKept removes the marker of a failed restore that has saved neither keys nor pieces, so that the
// folder counts as empty again.
func (r *run) endIfNothingIsKept() error {
	kept, _ := os.ReadDir(r.progressDir()) // a folder that cannot be read keeps its marker
	hasOnlyMarker := len(kept) == 1
	if !hasOnlyMarker {
		return nil
	}
	return datadir.EndRestore(r.cfg.Dir)
}
