package api

import (
	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/casework/referral"
)

// OpenHandoffCalls returns the IT admin's call about handoffs.
func OpenHandoffCalls(handoffs referral.OpenLister) Calls {
	return func(a *API) {
		a.chapter("handoffs").get("/open-handoffs", "listOpenHandoffs", access.Watch).does(
			"Stage, age and cause of each open handoff, the oldest first; nothing about the person",
			withParams(func(c call, q Paging) (casework.Page[referral.OpenHandoff], error) {
				return handoffs.OpenHandoffs(c, c.by, q.Cursor, q.Limit)
			}))
	}
}
