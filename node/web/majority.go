package web

import "serasi/node/domain"

// handoffRoute is the page that says in its own box what an outage means for its handoff.
const handoffRoute = "GET /rujukan/{id}"

// majorityNotice is what every page tells staff while there is no majority. Only the IT admin is told which voters are missing,
// and what to do. That this node is offline is an ordinary state for everybody else, so they are not told.
func (v *PageRequest) majorityNotice() string {
	if v.site.cfg.NoMajority == nil || v.Practice || v.route == handoffRoute {
		return ""
	}
	words, isOffline := v.site.cfg.NoMajority()
	runsNode := v.May(domain.ManageNode)
	isAmongFindings := runsNode && v.Request.URL.Path == "/"
	isOrdinary := isOffline && !runsNode
	switch {
	case words == "" || isAmongFindings || isOrdinary:
		return ""
	case !runsNode:
		return v.T("delay.cause.no-quorum")
	}
	return v.WithBalaiNames(v.Lang.Words(words))
}
