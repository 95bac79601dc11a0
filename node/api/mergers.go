package api

import (
	"serasi/node/casework"
	"serasi/node/internal/merger"
)

// MergerCalls returns the calls about merging or closing a balai.
func MergerCalls(mergers *merger.Service) Calls {
	return func(a *API) {
		r := a.chapter("handoffs")
		r.get("/mergers", "listMergers", casework.SetUp).does(
			"The mergers in which this balai takes part, with their progress", passActor(mergers.List))
		r.post("/mergers/approvals", "approveMerger", casework.Offer).does(
			"Approve that all cases of a merged balai move; again, try the blocked cases now",
			withBody(func(c call, b mergerApproval) (merger.Merger, error) { return mergers.Approve(c, c.by, b.From) }))
	}
}

type mergerApproval struct {
	From casework.BalaiCode `json:"from" maxLength:"8" doc:"The balai that has merged"`
}
