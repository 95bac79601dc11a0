package taskparts

import (
	"serasi/node/domain"
	"serasi/node/web"
	"serasi/node/web/parts"
)

// StageWork names the work that takes a case on. Every page takes these words from here.
func StageWork(v *web.PageRequest, f web.CaseFile) string {
	switch {
	case f.RefersNext():
		return v.T("path.next")
	case f.Case.Stage == domain.Termination:
		return v.T("next.reopened")
	case f.NextOf < domain.Implementation || f.Next == domain.Agreed:
		return v.T("front.do." + string(f.Next))
	case !f.Reached[domain.PlanApproved]: // an imported client, whose services began long ago
		return v.T("next.service")
	case len(f.OpenGoals) == 0:
		return v.T("front.end")
	case f.Days[domain.Served].IsZero():
		return v.T("front.do.service")
	}
	return v.T("next.service")
}

// listedStageWork is StageWork for a row of a list. Whoever cannot read the case learns only the stage.
func listedStageWork(v *web.PageRequest, id domain.CaseID, stage domain.Stage) string {
	f, err := v.ListedCaseFile(id)
	v.WarnIf(err, "the next work of a listed case is not known")
	if err != nil || f.Case.ID == "" {
		return v.T("today.stage", "stage", parts.ShortStageName(v, stage))
	}
	return StageWork(v, f)
}
