package api_test

import (
	"context"

	"serasi/node/api"
	"serasi/node/casework"
	"serasi/node/casework/referral"
)

type oneOpenHandoff struct{}

func (oneOpenHandoff) OpenHandoffs(context.Context, casework.Actor, string, int) (casework.Page[referral.OpenHandoff], error) {
	h := referral.OpenHandoff{Balai: "KPG", Cause: referral.CausePeerOff, Outage: referral.Outage{Cause: referral.CausePeerOff}}
	return casework.Page[referral.OpenHandoff]{Items: []referral.OpenHandoff{h}}, nil
}

var _ = addRoom("open handoffs", func(*world) api.Calls { return api.OpenHandoffCalls(oneOpenHandoff{}) }, func(w *world, do doer) {
	do(w, "head", "GET", base+"/open-handoffs?limit=1", "", 200)
})
