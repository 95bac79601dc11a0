package shiftui

import (
	"net/http"
	"slices"

	"serasi/node/care/shift"
	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/web/parts"
	"serasi/node/web/ui"
)

// fieldCases lists the cases of a form. An erasure finds the draft of the notes by it.
const fieldCases = "pm"

func noteField(id domain.CaseID) string { return "catatan-" + string(id) }

func urgentField(id domain.CaseID) string { return "mendesak-" + string(id) }

func (v *pageRequest) notesForm() *ui.Form {
	return v.DraftForm("wisma/"+string(v.placeID())+string(v.paperDay()), "")
}

func notesIn(f *ui.Form) (notes []shift.DailyNote) {
	for _, id := range ui.Chosen[domain.CaseID](f, fieldCases) {
		note := shift.DailyNote{Case: id, Text: parts.LongText(f, noteField(id)), Danger: danger.Urgent(f.Value(urgentField(id)) != "")}
		if note.Text != "" || note.Danger != "" { // a tick without words is refused, not dropped
			notes = append(notes, note)
		}
	}
	return notes
}

// unlistedNotes were typed for people who have left the list since. The words must not vanish with their row.
func unlistedNotes(f *ui.Form, h shift.DormitoryShift) []shift.DailyNote {
	return slices.DeleteFunc(notesIn(f), func(n shift.DailyNote) bool {
		return slices.ContainsFunc(h.Residents, func(r shift.Resident) bool { return r.Person.Case == n.Case })
	})
}

func (v *pageRequest) notesPage() error { return v.showNotes(v.notesForm()) }

func (v *pageRequest) showNotes(f *ui.Form) error {
	h, err := v.readDormitory(shift.Query{Notes: true})
	if err != nil {
		return err
	}
	f.Called("notes", v.T("house.notes"))
	return v.showDormitory(http.StatusOK, h, partNotes, f, notesList(v, f, h))
}

func (v *pageRequest) addNotes() error {
	f := v.notesForm()
	in := shift.DailyNotes{Day: v.paperDay(), Notes: notesIn(f)}
	var fields []string
	for _, n := range in.Notes {
		fields = append(fields, noteField(n.Case))
	}
	err := v.Shifts.AddNotes(v.Ctx, v.By, v.placeID(), in)
	return v.Finish(f, atRows(err, "notes", fields), v.showNotes, v.dormitoryPath(partNotes), v.T("house.notes.saved", "n", len(in.Notes)))
}
