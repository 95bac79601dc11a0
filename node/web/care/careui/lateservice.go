package careui

import (
	"errors"
	"net/http"
	"slices"

	"serasi/node/domain"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/ui"
)

// isLateService is for a case that was handed over. Its file is closed, so the form can show nothing of it.
func (v *pageRequest) isLateService(k careparts.Sheet) bool {
	return k.Name == "services" && v.Query("susulan") != ""
}

func (v *pageRequest) lateServicePage(k careparts.Sheet, f *ui.Form) error {
	o, err := v.Cases.Get(v.Ctx, v.By, v.CaseID())
	if err != nil {
		return err
	}
	if v.Request.Method == http.MethodGet && !o.Case.Ended.IsZero() {
		f.SetDate("day", string(domain.DayOf(o.Case.Ended.In(v.Zone))))
	}
	f.Action = v.CasePath(k.Path, "baru") + "?susulan=1"
	inputs := slices.DeleteFunc(slices.Clone(k.Inputs), func(in careparts.Input) bool { return in.Kind == careparts.InGoal })
	return v.careForm(careFormProps{
		title: v.T("care.services.new"), head: "care.late.service.what", f: f, inputs: withoutAidReason(inputs, f, false), catalogue: true,
	})
}

func (v *pageRequest) saveLateService(k careparts.Sheet) error {
	f := v.Form()
	err := k.Save(v.PageRequest, v.Care.Kept(), "", 0, f)
	if errors.Is(err, domain.Conflict) {
		f.Words = v.ErrorText(err)
		return v.lateServicePage(k, f)
	}
	return v.Finish(f, err, func(f *ui.Form) error { return v.lateServicePage(k, f) }, v.CasePath(), v.T("care.saved"))
}
