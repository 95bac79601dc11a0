package restore

import "context"

// takeOverSavedWork compares the restored data with each data folder that was set aside, and stores what only that folder
// has. It happens here because the recovery key may be needed to open such a folder. The started node merges the entries
// that only add into their cases, once it has reapplied the revocations, and lists the rest for staff (package restorereview).
func (r *run) takeOverSavedWork(ctx context.Context) (err error) {
	isTrusted := !r.request.UndoRevocations // a thief may have written in the former folder
	r.result.FormerFolders, err = r.folder.ListSetAside(ctx, r.request.RecoveryKey, isTrusted)
	return err
}
