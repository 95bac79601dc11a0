package staffapi

import (
	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
)

// OpenHandoffCalls returns the IT admin's call about handoffs.
func OpenHandoffCalls(handoffs referral.OpenLister) Calls {
	return func(a *API) {
		a.chapter("handoffs").get("/open-handoffs", "listOpenHandoffs", access.Watch).does(
			"Stage, age and cause of each open referral, the oldest first; nothing about the person",
			withParams(func(c call, q Paging) (domain.Page[referral.OpenHandoff], error) {
				return handoffs.OpenHandoffs(c, c.by, q.Cursor, q.Limit)
			}))
	}
}
