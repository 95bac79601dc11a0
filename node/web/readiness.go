package web

import (
	"serasi/node/casework"
	"serasi/node/health"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

var readinessKinds = map[health.ItemState]string{
	health.ItemOK:      ui.Good,
	health.ItemTodo:    ui.Bad,
	health.ItemWaiting: ui.Wait,
	health.ItemUnknown: ui.Wait,
}

func (v *visit) readinessLine(item health.ReadinessItem) ui.LineProps {
	line := ui.LineProps{
		Tag:     v.t("readiness.state." + string(item.State)),
		TagKind: readinessKinds[item.State],
		What:    words.Sentences(withCapital(item.Evidence)),
	}
	if item.Page != "" && item.Page != v.r.URL.Path && v.may(casework.ManageNode) {
		line.Act = ui.GoTo(item.Page, v.t("today.act.open"))
	}
	return line
}

// conditionHeading calls a balai well only if its readiness list holds.
func (v *visit) conditionHeading(b health.Watched) string {
	if b.Condition == health.Well && !b.IsReady() {
		return v.t("readiness.unproven", "balai", b.Name)
	}
	return v.t("watch.is."+string(b.Condition), "balai", b.Name)
}
