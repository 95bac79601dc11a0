package web

import (
	"cmp"
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"

	"serasi/node/casework"
	"serasi/node/web/ui"
	"serasi/node/web/words"
)

// givePath is the list of cases with a box to tick at each.
const givePath = "/kasus/tugaskan"

// caseAtVersion is the value of such a box. With the version, nobody takes away a case that a
// colleague assigned after the page was drawn.
func caseAtVersion(id casework.CaseID, version uint64) string {
	return fmt.Sprintf("%s.%d", id, version)
}

func (v *visit) assignableCases(list caseList) (out []ui.Option) {
	for _, line := range list.Items {
		if c := line.Card; line.Version != 0 {
			out = append(out, ui.Option{
				Value: caseAtVersion(c.ID, line.Version),
				Label: c.Name,
				Hint:  words.Dotted(c.Number, v.stageName(c.Stage), cmp.Or(list.who[c.Lead], v.t("find.chip.unassigned"))),
			})
		}
	}
	return out
}

func (v *visit) showGiveCases(f *ui.Form) error {
	if !v.may(casework.Assign) {
		return casework.Forbidden.Because("your role may not do this")
	}
	list, err := v.caseList()
	if err != nil {
		return err
	}
	leads, err := v.workerOptions()
	if err != nil {
		return err
	}
	f.Action = v.r.URL.RequestURI()
	return v.show(ui.PageProps{Title: v.t("find.give"), Form: f}, giveCasesBody(v, f, list, leads))
}

// giveCases assigns each case by itself: one that is refused does not hold up the others, and the
// page says how many were.
func (v *visit) giveCases() error {
	f, staff := v.plain(), v.colleagues()
	cases := ui.Chosen[string](f, "kasus")
	i := slices.IndexFunc(staff, func(c casework.Colleague) bool { return string(c.ID) == f.Value("lead") })
	if i < 0 {
		f.Faults = append(f.Faults, casework.Fault{Field: "lead", Words: v.t("ui.chooseone")})
	}
	if len(cases) == 0 || len(cases) > perPage {
		f.Faults = append(f.Faults, casework.Fault{Field: "kasus", Words: v.t("find.give.none")})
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
		v.tell(v.n("find.given", given, "name", staff[i].Name))
	}
	if len(refusals) > 0 {
		f.Words = v.n("find.notgiven", len(refusals), "why", v.say(refusals[0]))
		return v.showGiveCases(f)
	}
	return v.to(localPath(cmp.Or(f.Value("kembali"), address("/kasus", v.r.URL.Query()))))
}

func (v *visit) giveCase(ticked string, to casework.Colleague) error {
	id, number, _ := strings.Cut(ticked, ".")
	version, _ := strconv.ParseUint(number, 10, 64) // no case has the version 0
	patch := casework.Patch{Lead: &to.ID}
	if to.Unit != "" {
		patch.Unit = &to.Unit
	}
	_, err := v.cfg.Cases.Edit(v.ctx, v.by, casework.CaseID(id), version, patch)
	return err
}

func isRefusal(err error) bool {
	kinds := []error{casework.Invalid, casework.Forbidden, casework.NotFound, casework.Conflict}
	return slices.ContainsFunc(kinds, func(kind error) bool { return errors.Is(err, kind) })
}
