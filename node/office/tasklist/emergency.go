package tasklist

import (
	"context"
	"slices"

	"serasi/node/domain"
	"serasi/node/referrals/partnerintake"
)

// untaken are the kinds of task that end as soon as somebody takes the person on. Other urgent ones
// last while the work is done, and calling again about those would teach people to ignore the calls.
var untaken = []string{
	NoWorker, WorkerLeft, VisitorWaits, VisitorLeft, ToAnswer, ToSign, OwedToPartner + partnerintake.OwesAnswer, PartnerStranded,
	ToProtect, InDanger, IncidentOpen, OwedToPartner + partnerintake.OwesReading, InboundEmergency, FieldDangerWaits, DangerUnattended,
}

// EmergencyWaits reports whether the page of by has an emergency that nobody has taken up. Like
// UrgentMarks it records no read.
func (x *Index) EmergencyWaits(ctx context.Context, by domain.Actor) (bool, error) {
	if err := x.Refresh(ctx); err != nil {
		return false, err
	}
	calls := func(f candidate) bool { return f.Urgency == domain.Within24h && slices.Contains(untaken, f.Kind) }
	list := slices.DeleteFunc(x.forWhom(by), func(f candidate) bool { return f.watch == nil && !calls(f) }) // shown gives a watch its kind
	err := x.cfg.ViewImpersonal(func(tx domain.Tx) (err error) {
		if list, err = x.shown(tx, by, list); err != nil {
			return err
		}
		list, err = x.withoutDone(tx, by, list)
		return err
	})
	return slices.ContainsFunc(list, calls), err
}
