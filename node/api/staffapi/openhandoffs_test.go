package staffapi_test

import (
	"context"

	"serasi/node/api/staffapi"
	"serasi/node/domain"
	"serasi/node/domain/referral"
)

type oneOpenHandoff struct{}

func (oneOpenHandoff) OpenHandoffs(context.Context, domain.Actor, string, int) (domain.Page[referral.OpenHandoff], error) {
	h := referral.OpenHandoff{Balai: "KPG", Cause: referral.CausePeerOff, Outage: referral.Outage{Cause: referral.CausePeerOff}}
	return domain.Page[referral.OpenHandoff]{Items: []referral.OpenHandoff{h}}, nil
}

var _ = addFeature("open handoffs", func(*world) staffapi.Calls { return staffapi.OpenHandoffCalls(oneOpenHandoff{}) },
	func(w *world, do doer) {
		do(w, "head", "GET", base+"/open-handoffs?limit=1", "", 200)
	})
