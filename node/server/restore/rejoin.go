package restore

import (
	"cmp"
	"context"
	"errors"

	"serasi/node/server/member"
)

// rejoin gives the folder a new identity in the ledger. The lost node may have voted and signed after the backup, so the
// restored one must never pass for it. At its first start it asks the ledger what became of its cases, and edits none before.
func (r *run) rejoin(ctx context.Context) (err error) {
	if r.method.usesApplication() { // what the members said about the keys of the file no longer matters
		r.result.KeysRefused = false
		r.result.KeysUnconfirmed = false
	}
	switch r.method {
	case fileWithItsKeys:
		r.result.SetupResult, err = member.ComeBack(ctx, r.folder)
	case fileBeforeApproval:
		r.result.SetupResult, err = r.rejoinBeforeApproval(ctx)
	case fileAfterApproval, newestAfterApproval:
		r.result.SetupResult, err = r.rejoinApproved(ctx)
	case fileAsFounder:
		r.result.SetupResult, err = member.FoundAgain(ctx, r.folder, *r.request.Founding)
	case fileInAnotherFederation:
		r.result.SetupResult, err = member.MoveTo(ctx, r.folder, r.request.InvitationToAnother)
	}
	return err
}

func (r *run) rejoinApproved(ctx context.Context) (member.SetupResult, error) {
	made, err := r.application.ComeBack(ctx, r.folder)
	if err != nil {
		return made, err
	}
	if err := r.fetch.KeepAsOwnCopy(ctx, r.folder, r.request.RecoveryKey); err != nil {
		r.folder.Log.Warn("the restored node must send its backup peers a new full copy", "err", err)
	}
	return made, nil
}

// rejoinBeforeApproval files the request for new keys, and leaves the wait for the officers to the running node.
func (r *run) rejoinBeforeApproval(ctx context.Context) (member.SetupResult, error) {
	filed, err := r.fileApplication(ctx)
	if err != nil {
		return filed, err
	}
	made, err := r.application.ComeBack(ctx, r.folder)
	if err != nil {
		return made, err
	}
	made.Way = filed.Way
	made.Address = filed.Address
	made.Fingerprint, err = r.application.Fingerprint()
	r.result.Members = max(1, r.result.Members) // the node knows the member that invited it
	return made, err
}

func (r *run) fileApplication(ctx context.Context) (member.SetupResult, error) {
	a := r.application
	if a.Filed {
		return member.SetupResult{}, nil
	}
	if a.saved.IsZero() { // keys that no earlier try has saved may still take the address of the lost node
		a.ID.Advertise = cmp.Or(r.cfg.Advertise, r.folder.ID.Advertise)
	}
	if err := r.hangUp(); err != nil {
		return member.SetupResult{}, err
	}
	caller, err := a.Call(r.cfg)
	if err != nil {
		return member.SetupResult{}, err
	}
	filed, err := a.file(ctx, caller, r.report)
	closeErr := caller.Close()
	return filed, errors.Join(err, closeErr)
}
