package web

import (
	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/web/ui"
)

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
