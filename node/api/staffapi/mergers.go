package staffapi

import (
	"serasi/node/domain"
	"serasi/node/referrals/merger"
)

// MergerCalls returns the calls about merging or closing a balai.
func MergerCalls(mergers *merger.Service) Calls {
	return func(a *API) {
		r := a.chapter("handoffs")
		r.get("/mergers", "listMergers", domain.SetUp).does(
			"The mergers in which this balai takes part, with their progress", passActor(mergers.List))
		r.post("/mergers/approvals", "approveMerger", domain.Offer).does(
			"Approve that all cases of a merged balai move; again, try the blocked cases now",
			withBody(func(c call, b mergerApproval) (merger.Merger, error) { return mergers.Approve(c, c.by, b.From) }))
	}
}

type mergerApproval struct {
	From domain.BalaiCode `json:"from" maxLength:"8" doc:"The balai that has merged"`
}
