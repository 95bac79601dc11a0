package casefile

import (
	"slices"
	"strconv"
	"time"

	"github.com/a-h/templ"

	"serasi/node/casework"
	"serasi/node/web"
	"serasi/node/web/internal/parts"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// namedWork is the work that each stage is known by once it is done.
var namedWork = map[casework.Stage]casework.Milestone{
	casework.Access:         casework.RapidAssessed,
	casework.Agreement:      casework.Agreed,
	casework.Assessment:     casework.Assessed,
	casework.Planning:       casework.PlanApproved,
	casework.Implementation: casework.Served,
}

// stageLine names for each stage the work that moved the case. A case that ended early has skipped
// the stages between.
func (v *visit) stageLine(f web.CaseFile) (line []ui.Stage) {
	entered, furthest := map[casework.Stage]time.Time{}, casework.Access
	if f.Case.From == "" {
		entered[casework.Access] = f.Case.Opened
	}
	for _, m := range slices.Backward(f.MomentsOf("step")) {
		s := m.Step
		if s.What == casework.WasOpened || s.What == casework.WasMoved || s.What == casework.WasClosed && !s.Cancelled {
			entered[s.Stage] = s.At
		}
		if s.Stage != casework.Termination {
			furthest = max(furthest, s.Stage)
		}
	}
	for s := casework.Access; s <= casework.Termination; s++ {
		stage := ui.Stage{Name: parts.ShortStageName(v.Visit, s), Skipped: f.Case.Stage == casework.Termination && s > furthest}
		if !stage.Skipped || s == f.Case.Stage {
			stage.Note = v.stageNote(f, s, entered[s])
		}
		// An imported case has never been at the stages before its first, so only their work ticks them.
		if s > casework.Access && s < min(f.Case.Stage, furthest, casework.Implementation) && entered[s].IsZero() && !f.Reached[namedWork[s]] {
			stage.Skipped, stage.Note = true, v.T("line.missing")
		}
		if s == casework.Agreement && f.ConsentWithdrawn {
			stage.Skipped, stage.Note = true, v.T("withdrawal.stage")
		}
		line = append(line, stage)
	}
	return line
}

func (v *visit) stageNote(f web.CaseFile, s casework.Stage, entered time.Time) string {
	worked, number := f.Days[namedWork[s]], strconv.Itoa(int(s))
	switch now := f.Case.Stage; {
	case s > now:
		return ""
	case !worked.IsZero() && (s < now || s == casework.Implementation):
		return v.T("line.work."+number, "day", words.ShortDate(v.Ctx, worked))
	case entered.IsZero():
		return ""
	case s == now:
		return v.T("front.since", "day", words.ShortDate(v.Ctx, entered))
	case s == casework.Access:
		return v.T("line.registered", "day", words.ShortDate(v.Ctx, entered))
	}
	return words.ShortDate(v.Ctx, entered) // it was moved on by hand
}

// caseSteps numbers only the stages, so that a case on a short path has the same number here as in the list.
func (v *visit) caseSteps(f web.CaseFile) templ.Component {
	if f.ShortPath == nil {
		return ui.Stages(v.T("front.stages"), int(f.Case.Stage), v.stageLine(f))
	}
	var steps []ui.Stage
	for _, id := range f.ShortPath.Steps {
		steps = append(steps, ui.Stage{Name: v.T(id), Skipped: id == "path.assess" && !f.RefersNext()})
	}
	done := len(steps)
	switch {
	case f.Case.State == casework.Closed:
	case f.RefersNext():
		done -= 2
	default:
		done -= 3
	}
	return ui.StageSteps(v.T("path.title"), v.T("find.stage")+": "+parts.NumberedStage(v.Visit, f.Case.Stage), done, steps)
}
