package shiftui

import (
	"cmp"
	"net/http"
	"slices"
	"strings"

	"serasi/node/care/shift"
	"serasi/node/cases/journey"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// fieldShown holds each case with the state that the page showed. Only changes are saved, so that an old page does not
// undo a colleague's roll call.
const fieldShown = "semula"

func stateField(id domain.CaseID) string { return "hadir-" + string(id) }

// nameField holds the name that the page showed, because a refused row may be of somebody who is no longer on the list.
func nameField(id domain.CaseID) string { return "nama-" + string(id) }

// nameRefusedRows puts the name before each fault whose row has no choice any more, and so no label.
func nameRefusedRows(f *ui.Form, h shift.DormitoryShift, changes []shift.RollCallChange) {
	for _, change := range changes {
		r, isListed := domain.First(h.Residents, func(r shift.Resident) bool { return r.Person.Case == change.Case })
		i := slices.IndexFunc(f.FieldErrors, func(x domain.FieldError) bool { return x.Field == stateField(change.Case) })
		hasChoice := isListed && !journey.Explains(r.Person.Away)
		name := cmp.Or(r.Person.Name, f.Trim(nameField(change.Case)))
		if i >= 0 && !hasChoice && name != "" {
			f.FieldErrors[i].Words = name + ": " + f.FieldErrors[i].Words
		}
	}
}

func (v *pageRequest) stateOptions() []ui.Option {
	return v.Options("house.state", append([]string{shift.Present}, care.AbsenceKinds...)...)
}

func changesIn(f *ui.Form) (changes []shift.RollCallChange) {
	for _, shown := range f.Values[fieldShown] {
		id, was, _ := strings.Cut(shown, " ")
		change := shift.RollCallChange{Case: domain.CaseID(id)}
		change.State = f.Value(stateField(change.Case))
		if change.State != was {
			changes = append(changes, change)
		}
	}
	return changes
}

func (v *pageRequest) showRollCall(f *ui.Form) error {
	h, err := v.readDormitory(shift.Query{})
	if err != nil {
		return err
	}
	changes := changesIn(f)
	nameRefusedRows(f, h, changes)
	for _, r := range h.Residents {
		f.Values.Set(stateField(r.Person.Case), shift.StateOf(r.Person.Away))
	}
	for _, change := range changes {
		f.Values.Set(stateField(change.Case), change.State)
	}
	return v.showDormitory(http.StatusOK, h, partRollCall, f, rollCallForm(v, f, h))
}

func (v *pageRequest) rollCallLead(h shift.DormitoryShift) string {
	present := sliceutil.Filter(h.Residents, func(r shift.Resident) bool { return r.Person.Away == nil })
	last := v.T("house.rollcall.never")
	if !h.RollCall.At.IsZero() {
		caller := v.OrSomebody(v.AuthorName(h.RollCall.By, h.RollCall.At))
		last = v.T("house.rollcall.last", "when", v.DayAndTime(h.RollCall.At), "who", caller)
	}
	return i18n.Sentences(v.T("house.present", "n", len(present), "all", len(h.Residents)), last)
}

func (v *pageRequest) takeRollCall() error {
	f, told := v.Form(), v.T("house.rollcall.saved")
	in := shift.RollCall{Day: v.paperDay(), Changes: changesIn(f)}
	var fields []string
	for _, change := range in.Changes {
		fields = append(fields, stateField(change.Case))
		if change.State == shift.Missing {
			told = v.T("house.rollcall.missing")
		}
	}
	err := v.Shifts.TakeRollCall(v.Ctx, v.By, v.placeID(), in)
	return v.Finish(f, atRows(err, "changes", fields), v.showRollCall, v.dormitoryPath(partRollCall), told)
}
