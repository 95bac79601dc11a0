package staffapi

import (
	"context"

	"serasi/node/cluster/health"
	"serasi/node/domain"
	"serasi/node/platform/access"
)

// Keeping is who keeps a sealed copy of this balai. Its methods ask for permission themselves.
type Keeping interface {
	BackupPeers(ctx context.Context, by domain.Actor) (health.BackupPeerStatus, error)
	ChooseBackupPeers(ctx context.Context, by domain.Actor, choice health.BackupPeerChoice) (health.BackupPeerStatus, error)
	GiveUpNewer(ctx context.Context, by domain.Actor) error
}

// BackupPeerCalls returns the calls about backup peers.
func BackupPeerCalls(keeping Keeping) Calls {
	return func(a *API) {
		r := a.chapter("node")
		r.get("/keepers", "listKeepers", domain.ReadStatus).does("Who keeps a sealed copy of this balai and how far, and whose copies it keeps",
			passActor(keeping.BackupPeers))
		r.put("/keepers", "chooseKeepers", access.ChooseKeepers).does(
			"Choose the backup peers, the space for others and the daily budget of documents",
			passBody(keeping.ChooseBackupPeers))
		r.post("/keepers/give-up", "giveUpNewerCopy", access.ChooseKeepers).does(
			"After a restore from an old file: go on from there, and let the newer work that the backup peers have end",
			noInput(func(c call) (noContent, error) { return done(keeping.GiveUpNewer(c, c.by)) }))
	}
}
