package server

import (
	"context"

	"serasi/node/platform/access"
	"serasi/node/server/backup/peerbackup"
	"serasi/node/server/datadir"
	"serasi/node/server/member"
	"serasi/replication"
)

// Rejoin gives a stopped node whose Run has returned ErrRejoin a new Raft id. All its cases stay.
func Rejoin(ctx context.Context, cfg datadir.Config) error {
	_, err := datadir.Use(cfg, func(f *datadir.Folder) (member.SetupResult, error) {
		_, followsRecovery, _ := replication.Superseded(cfg.Dir) // RejoinUnattended reports a damaged note
		made, err := member.RejoinUnattended(ctx, f)
		if err != nil || !followsRecovery {
			return made, err
		}
		// After a recovery all members rejoin within minutes, with undamaged stores. New full copies would crowd every connection.
		return made, peerbackup.ContinueChain(ctx, f)
	})
	return err
}

// mayRejoin reports whether nothing suggests that this data folder is a copy, or was reverted. It asks the backup peers first.
func (n *Node) mayRejoin(ctx context.Context) bool {
	if n.startWait.wait(ctx) != nil {
		return false
	}
	if n.peerBackups.AskWhetherBehind(ctx) {
		return false
	}
	return n.folder.Guard().ViewImpersonal(access.NotSuspended) == nil
}
