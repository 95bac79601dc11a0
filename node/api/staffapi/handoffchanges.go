package staffapi

import (
	"time"

	"serasi/node/domain"
	"serasi/node/domain/referral"
)

// HandoffChangeCalls returns the call with which a program waits for changes to this balai's handoffs.
func HandoffChangeCalls(feed referral.Feed) Calls {
	return func(a *API) {
		a.chapter("handoffs").get("/handoff-changes", "listHandoffChanges", domain.PrepareAnswer).does(
			"Handoffs that have changed after a cursor; waits if none has. 409 if a restore has voided the cursor",
			withParams(func(c call, q handoffChangesQuery) (referral.HandoffChanges, error) {
				wait := time.Duration(q.Wait) * time.Second
				return feed.HandoffChanges(c, c.by, referral.ChangeQuery{After: string(q.After), Limit: q.Limit, Wait: wait, Stop: a.stopping})
			}))
	}
}

// The longest wait ends before readTime, and before the time-outs of usual proxies.
type handoffChangesQuery struct {
	After hexID `query:"after" doc:"cursor of the last answer. Without it, the answer comes at once and has only the present cursor"`
	Wait  int   `query:"wait" minimum:"0" maximum:"25" default:"25" doc:"Seconds"`
	Limit int   `query:"limit" minimum:"1" maximum:"100" default:"100"`
}
