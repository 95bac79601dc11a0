package tasklist

import (
	"context"
	"slices"

	"serasi/node/domain"
)

// InboundEmergency stands for a task that ReachesDuty, for whoever is on duty and may not open it.
const InboundEmergency = "inbound emergency"

// EmergencyWaits reports whether the page of by has an emergency that nobody has taken up. Like
// UrgentMarks it records no read.
func (x *Index) EmergencyWaits(ctx context.Context, by domain.Actor) (bool, error) {
	if err := x.Refresh(ctx); err != nil {
		return false, err
	}
	calls := func(f candidate) bool { return f.Urgency == domain.Within24h && kindOf(&f.TaskItem).Untaken }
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
