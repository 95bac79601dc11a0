package frontdesk

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"serasi/node/casework"
	"serasi/node/web"
	"serasi/node/web/internal/caseparts"
	"serasi/node/web/internal/parts"
	"serasi/node/web/internal/paths"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

func (v *visit) assignableCases(list caseList) (out []ui.Option) {
	for _, line := range list.Items {
		if c := line.Card; line.Version != 0 {
			out = append(out, ui.Option{
				Value: caseparts.CaseAtVersion(c.ID, line.Version),
				Label: c.Name,
				Hint:  words.Dotted(c.Number, parts.StageName(v.Visit, c.Stage), cmp.Or(list.who[c.Lead], v.T("find.chip.unassigned"))),
			})
		}
	}
	return out
}

func (v *visit) showGiveCases(f *ui.Form) error {
	if !v.May(casework.Assign) {
		return casework.Forbidden.Because("your role may not do this")
	}
	list, err := v.caseList()
	if err != nil {
		return err
	}
	leads, err := caseparts.WorkerOptions(v.Visit, v.reports)
	if err != nil {
		return err
	}
	f.Action = v.Request.URL.RequestURI()
	return v.Show(ui.PageProps{Title: v.T("find.give"), Form: f}, giveCasesBody(v, f, list, leads))
}

// giveCases assigns each case by itself: one that is refused does not hold up the others, and the
// page says how many were.
func (v *visit) giveCases() error {
	f, staff := v.Form(), v.Colleagues()
	cases := ui.Chosen[string](f, "kasus")
	i := slices.IndexFunc(staff, func(c casework.Colleague) bool { return string(c.ID) == f.Value("lead") })
	if i < 0 {
		f.Faults = append(f.Faults, casework.Fault{Field: "lead", Words: v.T("ui.chooseone")})
	}
	if len(cases) == 0 || len(cases) > web.PerPage {
		f.Faults = append(f.Faults, casework.Fault{Field: "kasus", Words: v.T("find.give.none")})
	}
	if f.Bad() {
		return v.showGiveCases(f)
	}
	var refusals []error
	for _, ticked := range cases {
		if err := v.giveCase(ticked, staff[i]); isRefusal(err) {
			refusals = append(refusals, err)
		} else if err != nil {
			return err
		}
	}
	if given := len(cases) - len(refusals); given > 0 {
		v.Flash(v.N("find.given", given, "name", staff[i].Name))
	}
	if len(refusals) > 0 {
		f.Words = v.N("find.notgiven", len(refusals), "why", v.ErrorText(refusals[0]))
		return v.showGiveCases(f)
	}
	return v.Redirect(paths.Local(cmp.Or(f.Value("kembali"), paths.WithQuery("/kasus", v.Request.URL.Query()))))
}

func (v *visit) giveCase(ticked string, to casework.Colleague) error {
	id, number, _ := strings.Cut(ticked, ".")
	version, _ := strconv.ParseUint(number, 10, 64) // no case has the version 0
	patch := casework.Patch{Lead: &to.ID}
	if to.Unit != "" {
		patch.Unit = &to.Unit
	}
	_, err := v.cases.Edit(v.Ctx, v.By, casework.CaseID(id), version, patch)
	return err
}

func isRefusal(err error) bool {
	kinds := []error{casework.Invalid, casework.Forbidden, casework.NotFound, casework.Conflict}
	return slices.ContainsFunc(kinds, func(kind error) bool { return errors.Is(err, kind) })
}
