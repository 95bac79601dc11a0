package web

import (
	"slices"
	"strconv"
	"time"

	"serasi/node/caseload"
	"serasi/node/casework"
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
func (v *visit) stageLine(f caseFile) (line []ui.Stage) {
	entered, furthest := map[casework.Stage]time.Time{}, casework.Access
	if f.Case.From == "" {
		entered[casework.Access] = f.Case.Opened
	}
	for _, m := range slices.Backward(f.momentsOf("step")) {
		s := m.Step
		if s.What == casework.WasOpened || s.What == casework.WasMoved || s.What == casework.WasClosed {
			entered[s.Stage] = s.At
		}
		if s.Stage != casework.Termination {
			furthest = max(furthest, s.Stage)
		}
	}
	for s := casework.Access; s <= casework.Termination; s++ {
		stage := ui.Stage{Name: v.shortStageName(s), Skipped: f.Case.Stage == casework.Termination && s > furthest}
		if !stage.Skipped || s == f.Case.Stage {
			stage.Note = v.stageNote(f, s, entered[s])
		}
		line = append(line, stage)
	}
	return line
}

func (v *visit) stageNote(f caseFile, s casework.Stage, entered time.Time) string {
	worked, number := f.Days[namedWork[s]], strconv.Itoa(int(s))
	switch now := f.Case.Stage; {
	case s > now:
		return v.t("line.ahead." + number)
	case !worked.IsZero() && (s < now || s == casework.Implementation):
		return v.t("line.work."+number, "day", words.ShortDate(v.ctx, worked))
	case entered.IsZero():
		return ""
	case s == now:
		return v.t("front.since", "day", words.ShortDate(v.ctx, entered))
	case s == casework.Access:
		return v.t("line.registered", "day", words.ShortDate(v.ctx, entered))
	}
	return words.ShortDate(v.ctx, entered) // it was moved on by hand
}

func (v *visit) shortStageName(s casework.Stage) string {
	return v.t("front.stage." + strconv.Itoa(int(s)))
}

// A shortPath is what the page of a case shows in a mode that does not walk all of ATENSI.
type shortPath struct {
	steps    []string // ids of their words
	assesses bool     // a rapid assessment comes before the referral
}

var shortPaths = map[casework.Mode]*shortPath{
	casework.SRP: {
		steps: []string{"path.register", "path.inform", "path.done"},
	},
	casework.SEP: {
		steps:    []string{"path.register", "path.assess", "path.help", "path.done"},
		assesses: true,
	},
}

// shortPathOf is nil for a case that shows all seven stages. A mode never hides work that has begun.
func (v *visit) shortPathOf(f caseFile) (*shortPath, error) {
	c := f.Case
	if c.Stage != casework.Access && (c.Stage != casework.Termination || f.Beneficiary) || f.Reached[casework.Planned] {
		return nil, nil
	}
	ofBalai, err := v.cfg.Cases.BalaiMode()
	mode := caseload.ModeOfCase(c, ofBalai)
	if mode == casework.SRP && f.Bed != "" {
		mode = casework.SEP
	}
	return shortPaths[mode], err
}

// refersNext reports whether all that the mode does before a referral is done.
func (f caseFile) refersNext() bool {
	return f.short != nil && (!f.short.assesses || f.Reached[casework.RapidAssessed])
}

// caseSteps are the arguments of ui.Stages.
func (v *visit) caseSteps(f caseFile) (label string, now int, steps []ui.Stage) {
	if f.short == nil {
		return v.t("front.stages"), int(f.Case.Stage), v.stageLine(f)
	}
	for _, id := range f.short.steps {
		steps = append(steps, ui.Stage{Name: v.t(id), Skipped: id == "path.assess" && !f.refersNext()})
	}
	switch now = len(steps); {
	case f.Case.State == casework.Closed:
	case f.refersNext():
		now--
	default:
		now -= 2
	}
	return v.t("path.title"), now, steps
}

func (v *visit) referTodo(f caseFile) caseTodo {
	todo := caseTodo{what: v.t("path.next"), detail: v.t("path.next.more"), button: v.t("care.settle")}
	if f.mayEdit() {
		todo.href = v.casePath("selesai")
	}
	return todo
}
