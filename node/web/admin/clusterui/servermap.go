package clusterui

import (
	"strings"

	"github.com/a-h/templ"

	"serasi/node/cluster/health"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/ui"
)

// serverMap draws the members that have a known place, and names the others below.
func (v *pageRequest) serverMap(o overview) templ.Component {
	var servers []ui.Server
	var unplaced []string
	for _, b := range o.Balais {
		at, isKnown := web.MapPoint(b.Region)
		if isKnown {
			servers = append(servers, ui.Server{At: at, Label: b.Name, State: serverState(o, b)})
		} else {
			unplaced = append(unplaced, b.Name)
		}
	}
	caption := v.TOf("watch.map.unplaced", "balai", strings.Join(unplaced, ", "))
	return ui.ServerMap(v.T("watch.map"), i18n.Sentences(caption), web.MapOutline, servers)
}

func serverState(o overview, b health.MemberHealth) ui.ServerState {
	switch {
	case b.IsMissing():
		return ui.ServerMissing
	case !b.Answers():
		return ui.ServerResting
	case b.Balai == o.leader():
		return ui.ServerLeading
	}
	return ui.ServerAnswering
}
