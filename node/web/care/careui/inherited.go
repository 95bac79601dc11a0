package careui

import (
	"cmp"

	"serasi/node/domain/care"
	"serasi/node/referrals/programme"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/paths"
)

// An unfinished is something that is still under way in a case, with the page that ends it.
type unfinished struct{ what, href string }

// unfinishedOf lists what would stay open if the case ended now, beside its goals.
func (v *pageRequest) unfinishedOf(file care.File) (list []unfinished) {
	add := func(what, state, page string) {
		list = append(list, unfinished{what + ": " + state, paths.Case(file.Case.ID, page)})
	}
	for _, r := range file.Care.Tasks {
		if r.Data.Done.IsZero() {
			add(v.T("care.ending.task"), r.Data.What, "tugas")
		}
	}
	for _, r := range care.CurrentProvisions(file.Care.Provisions) {
		if r.Data.IsUnderWay() {
			add(format.Capitalize(r.Data.Item), v.Code("care.provision.state", r.Data.State), "alat/"+string(r.ID))
		}
	}
	for _, r := range care.CurrentPapers(file.Care.Civil) {
		if r.Data.IsUnderWay() {
			add(v.Code("care.civil", r.Data.Kind), v.Code("care.civil.state", r.Data.State), "adminduk/"+string(r.ID))
		}
	}
	for _, r := range care.CurrentProgrammes(file.Care.Programmes) {
		if r.Data.IsUnderWay() {
			add(programme.Title(cmp.Or(r.Data.Name, r.Data.Code)), v.Code("care.programme.state", r.Data.State), "program/"+string(r.ID))
		}
	}
	return list
}

// fromEnding is added to a link of the page Terminasi, so that saving leads back there.
const fromEnding = "?lalu=terminasi"

func (v *pageRequest) comesFromEnding() bool { return v.Query("lalu") == "terminasi" }

// afterSaving is where a form of care leads: to a page of the case, or back to Terminasi.
func (v *pageRequest) afterSaving(page string) string {
	if v.comesFromEnding() {
		page = "terminasi"
	}
	return paths.Case(v.CaseID(), page)
}

// mayEndCase reports whether the visitor could send the record of termination now.
func (v *pageRequest) mayEndCase() bool {
	f, err := v.CaseFileWithTasks()
	return err == nil && f.MayEdit()
}
