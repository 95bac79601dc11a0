package casefileui

import (
	"slices"
	"strconv"
	"time"

	"github.com/a-h/templ"

	"serasi/node/domain"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/ui"
)

// namedWork is the work that each stage is known by once it is done.
var namedWork = map[domain.Stage]domain.Milestone{
	domain.Access:         domain.RapidAssessed,
	domain.Agreement:      domain.Agreed,
	domain.Assessment:     domain.Assessed,
	domain.Planning:       domain.PlanApproved,
	domain.Implementation: domain.Served,
}

// stageLine names for each stage the work that moved the case. A case that ended early has skipped
// the stages between.
func (v *pageRequest) stageLine(f web.CaseFile) (line []ui.Stage) {
	entered, furthest := map[domain.Stage]time.Time{}, domain.Access
	if f.Case.From == "" {
		entered[domain.Access] = f.Case.Opened
	}
	for _, m := range slices.Backward(f.MomentsOf("step")) {
		s := m.Step
		if s.What == domain.WasOpened || s.What == domain.WasMoved || s.What == domain.WasClosed && !s.Cancelled {
			entered[s.Stage] = s.At
		}
		if s.Stage != domain.Termination {
			furthest = max(furthest, s.Stage)
		}
	}
	for s := domain.Access; s <= domain.Termination; s++ {
		stage := ui.Stage{Name: parts.ShortStageName(v.PageRequest, s), Skipped: f.Case.Stage == domain.Termination && s > furthest}
		if !stage.Skipped || s == f.Case.Stage {
			stage.Note = v.stageNote(f, s, entered[s])
		}
		// An imported case has never been at the stages before its first, so only their work ticks them.
		if s > domain.Access && s < min(f.Case.Stage, furthest, domain.Implementation) && entered[s].IsZero() && !f.Reached[namedWork[s]] {
			stage.Skipped, stage.Note = true, v.T("line.missing")
		}
		if s == domain.Agreement && f.ConsentWithdrawn {
			stage.Skipped, stage.Note = true, v.T("withdrawal.stage")
		}
		line = append(line, stage)
	}
	return line
}

func (v *pageRequest) stageNote(f web.CaseFile, s domain.Stage, entered time.Time) string {
	worked, number := f.Days[namedWork[s]], strconv.Itoa(int(s))
	switch now := f.Case.Stage; {
	case s > now:
		return ""
	case !worked.IsZero() && (s < now || s == domain.Implementation):
		return v.T("line.work."+number, "day", i18n.ShortDate(v.Ctx, worked))
	case entered.IsZero():
		return ""
	case s == now:
		return v.T("front.since", "day", i18n.ShortDate(v.Ctx, entered))
	case s == domain.Access:
		return v.T("line.registered", "day", i18n.ShortDate(v.Ctx, entered))
	}
	return i18n.ShortDate(v.Ctx, entered) // it was moved on by hand
}

// caseSteps numbers only the stages, so that a case on a short path has the same number here as in the list.
func (v *pageRequest) caseSteps(f web.CaseFile) templ.Component {
	if f.ShortPath == nil {
		return ui.Stages(v.T("front.stages"), int(f.Case.Stage), v.stageLine(f))
	}
	var steps []ui.Stage
	for _, id := range f.ShortPath.Steps {
		steps = append(steps, ui.Stage{Name: v.T(id), Skipped: id == "path.assess" && !f.RefersNext()})
	}
	done := len(steps)
	switch {
	case f.Case.State == domain.Closed:
	case f.RefersNext():
		done -= 2
	default:
		done -= 3
	}
	return ui.StageSteps(v.T("path.title"), v.T("find.stage")+": "+parts.NumberedStage(v.PageRequest, f.Case.Stage), done, steps)
}
