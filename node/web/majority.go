package web

import "serasi/node/casework"

// majorityNotice is what every page tells staff while there is no majority. That this node is offline is an ordinary
// state for caseworkers, so then only whoever runs the node is told.
func (v *Visit) majorityNotice() string {
	if v.site.cfg.NoMajority == nil || v.Practice {
		return ""
	}
	words, isOffline := v.site.cfg.NoMajority()
	runsNode := v.May(casework.ManageNode)
	isAmongFindings := runsNode && v.Request.URL.Path == "/"
	isOrdinary := isOffline && !runsNode
	if words == "" || isAmongFindings || isOrdinary {
		return ""
	}
	return v.WithBalaiNames(v.Lang.Words(words))
}
