package staffapi

import (
	"context"

	"serasi/node/cases/restorereview"
	"serasi/node/domain"
	"serasi/node/platform/access"
)

// MissingWork lists what a restore or a repair has left for staff. Its methods ask for permission themselves.
type MissingWork interface {
	List(ctx context.Context, by domain.Actor) (restorereview.MissingWork, error)
	Finish(ctx context.Context, by domain.Actor, id string) error
	ConfirmCheck(ctx context.Context, by domain.Actor, id domain.CaseID) error
	DestroyFolder(ctx context.Context, by domain.Actor, name string) error
}

// MissingWorkCalls returns the calls of a node that lacks work.
func MissingWorkCalls(work MissingWork, goOn func(context.Context, domain.Actor) error) Calls {
	return func(a *API) {
		r := a.chapter("node")
		r.get("/node/missing-work", "getMissingWork", domain.ReadStatus).does(
			"The work that this node lacks after a restore, a revert or a repair", passActor(work.List))
		r.delete("/node/missing-work/{id}", "finishSetAside", domain.WriteCase, or(domain.Assign)).does(
			"Say that work which was set aside is entered again", passIDNoContent(work.Finish))
		r.delete("/node/former-folders/{folder}", "destroyFormerFolder", access.ChooseKeepers).does(
			"Destroy a data folder that a restore set aside, with its backups. The node must have tested a backup since",
			passIDNoContent(work.DestroyFolder))
		r.post("/cases/{id}/repair-check", "confirmRepairCheck", domain.WriteCase, or(domain.Assign)).does(
			"Say that a repaired case is as confidential and restricted as it must be, which opens it again",
			passIDNoContent(work.ConfirmCheck))
		r.post("/keepers/go-on", "goOnWhileBehind", access.ChooseKeepers).does(
			"Allow all work on a node that is behind its backup peers. They keep their copy",
			noInput(func(c call) (noContent, error) { return done(goOn(c, c.by)) }))
	}
}
