package restore

import (
	"context"

	"serasi/node/server/backup/peerbackup"
)

// reapplyRevocations stores the erasures, withdrawals and ends of access that the restored data lacks. The node obeys
// them from its first request, and carries them out in the background. It asks again each backup peer that is silent now.
func (r *run) reapplyRevocations(ctx context.Context) (err error) {
	if r.request.UndoRevocations {
		return peerbackup.DisownRevocations(ctx, r.folder)
	}
	if r.caller == nil {
		return nil
	}
	r.result.HasRevocations, err = r.answers.StoreRevocations(ctx, r.caller, r.folder)
	return err
}
