package frontdeskui

import (
	"cmp"
	"errors"
	"slices"
	"strconv"
	"strings"

	"serasi/node/domain"
	"serasi/node/office/batch"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

func assignRoutes(r router) {
	r.Page("POST "+paths.AssignCases, (*pageRequest).giveCases, "assignCase", domain.Assign)
}

// leadToList returns to the list, to choose the cases again.
func (v *pageRequest) leadToList() error {
	query := v.Request.URL.Query()
	query.Set("aksi", batch.Assign)
	return v.Redirect(paths.WithQuery(listPath, query))
}

// giveCases assigns each case by itself: one that is refused does not hold up the others, and the
// page says how many were.
func (v *pageRequest) giveCases() error {
	f, staff := v.Form(), v.Colleagues()
	cases := ui.Chosen[string](f, "kasus")
	i := slices.IndexFunc(staff, func(c domain.Colleague) bool { return string(c.ID) == f.Value("lead") })
	if i < 0 || len(cases) == 0 || len(cases) > web.PerPage {
		v.Flash(v.T("find.give.none"))
		return v.leadToList()
	}
	var refusals []error
	for _, ticked := range cases {
		if err := v.giveCase(ticked, staff[i]); isRefusal(err) {
			refusals = append(refusals, err)
		} else if err != nil {
			return err
		}
	}
	if len(refusals) == len(cases) {
		return refusals[0]
	}
	told := v.N("find.given", len(cases)-len(refusals), "name", staff[i].Name)
	if len(refusals) > 0 {
		told = i18n.Sentences(told, v.N("find.notgiven", len(refusals), "why", v.ErrorText(refusals[0])))
	}
	v.Flash(told)
	return v.Redirect(paths.Local(cmp.Or(f.Value("kembali"), paths.WithQuery("/kasus", v.Request.URL.Query()))))
}

func (v *pageRequest) giveCase(ticked string, to domain.Colleague) error {
	id, number, _ := strings.Cut(ticked, ".")
	version, _ := strconv.ParseUint(number, 10, 64) // no case has the version 0
	patch := domain.Patch{Lead: &to.ID}
	if to.Unit != "" {
		patch.Unit = &to.Unit
	}
	_, err := v.Cases.Edit(v.Ctx, v.By, domain.CaseID(id), version, patch)
	return err
}

func isRefusal(err error) bool {
	kinds := []error{domain.Invalid, domain.Forbidden, domain.NotFound, domain.Conflict}
	return slices.ContainsFunc(kinds, func(kind error) bool { return errors.Is(err, kind) })
}
