package web

import (
	"cmp"
	"slices"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/programme"
)

// endFields are the fields that a later balai may fill in a record of a sheet: see care.Lasting.
var endFields = map[string][]string{"incidents": {"done", "told"}}

// inputsOf returns the fields of a record that can be changed now, which may be none.
func (k careSheet) inputsOf(file care.File, r careRow) []careInput {
	switch c := file.Case; {
	case file.Write != nil, c.State == casework.OnOffer && r.handoff != c.Handoff:
		return nil
	case r.balai == file.Here, k.part == care.PartMembers, isCurrentState(file.Care, r.id):
		return k.inputs
	}
	var open []careInput
	for _, in := range k.inputs {
		if slices.Contains(endFields[k.name], in.name) && flatFields(r.data)[in.name] == "" {
			in.unfolded = true
			open = append(open, in)
		}
	}
	return open
}

// isCurrentState reports whether a record is the last word on a device, a training, a paper or a programme.
func isCurrentState(c care.Care, id care.ID) bool {
	return hasRecord(care.CurrentProvisions(c.Provisions), id) || hasRecord(care.CurrentPapers(c.Civil), id) ||
		hasRecord(care.CurrentProgrammes(c.Programmes), id)
}

func hasRecord[T any](list []care.Record[T], id care.ID) bool {
	return slices.ContainsFunc(list, func(r care.Record[T]) bool { return r.ID == id })
}

// withStoredWords completes what was typed into the short form of an inherited record.
func withStoredWords[T care.Checked](v *visit, sheet care.Sheet[T], name string, row care.ID, typed T) (T, error) {
	if endFields[name] == nil {
		return typed, nil
	}
	all, err := sheet.List(v.ctx, v.by, v.caseID())
	r, found := casework.First(all, func(r care.Record[T]) bool { return r.ID == row })
	if stored, lasts := any(r.Data).(care.Lasting[T]); found && lasts && r.Balai != v.cfg.Balai {
		return stored.EndedAs(typed), err
	}
	return typed, err
}

// An unfinished is something that is still under way in a case, with the page that ends it.
type unfinished struct{ what, href string }

// unfinishedOf lists what would stay open if the case ended now, beside its goals.
func (v *visit) unfinishedOf(file care.File) (list []unfinished) {
	add := func(what, state, page string) {
		list = append(list, unfinished{what + ": " + state, casePath(file.Case.ID, page)})
	}
	for _, r := range file.Care.Tasks {
		if r.Data.Done.IsZero() {
			add(v.t("care.ending.task"), r.Data.What, "tugas")
		}
	}
	for _, r := range care.CurrentProvisions(file.Care.Provisions) {
		if r.Data.IsUnderWay() {
			add(withCapital(r.Data.Item), v.code("care.provision.state", r.Data.State), "alat/"+string(r.ID))
		}
	}
	for _, r := range care.CurrentPapers(file.Care.Civil) {
		if r.Data.IsUnderWay() {
			add(v.code("care.civil", r.Data.Kind), v.code("care.civil.state", r.Data.State), "adminduk/"+string(r.ID))
		}
	}
	for _, r := range care.CurrentProgrammes(file.Care.Programmes) {
		if r.Data.IsUnderWay() {
			add(programme.Title(cmp.Or(r.Data.Name, r.Data.Code)), v.code("care.programme.state", r.Data.State), "program/"+string(r.ID))
		}
	}
	return list
}

// fromEnding is added to a link of the page Terminasi, so that saving leads back there.
const fromEnding = "?lalu=terminasi"

func (v *visit) comesFromEnding() bool { return v.query("lalu") == "terminasi" }

// afterSaving is where a form of care leads: to a page of the case, or back to Terminasi.
func (v *visit) afterSaving(page string) string {
	if v.comesFromEnding() {
		page = "terminasi"
	}
	return casePath(v.caseID(), page)
}

// mayEndCase reports whether the visitor could send the record of termination now.
func (v *visit) mayEndCase() bool {
	f, err := v.fileWithWaits()
	return err == nil && f.mayEdit()
}
