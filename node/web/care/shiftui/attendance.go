package shiftui

import (
	"cmp"
	"net/http"
	"slices"

	"serasi/node/care/shift"
	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

const (
	fieldPresent = "present"
	fieldNobody  = "nobody" // confirms a new list without a tick
)

func (v *pageRequest) attendeeOption(p caseload.Assisted) ui.Option {
	option := ui.Option{Value: string(p.Case), Label: i18n.Dotted(p.Name, p.Number)}
	if p.Away != nil {
		option.Hint = careparts.Absence(v.PageRequest, *p.Away)
	}
	return option
}

// showAttendance shows the recorded ticks. On a new list, one button ticks everybody who was at the balai.
func (v *pageRequest) showAttendance(f *ui.Form) error {
	list, err := v.Shifts.Attendance(v.Ctx, v.By, v.placeID(), v.paperDay())
	if err != nil {
		return err
	}
	recorded := sliceutil.Filter(list.People, func(a shift.Attendee) bool { return a.Present })
	var options []ui.Option
	for _, a := range list.People {
		option := v.attendeeOption(a.Person)
		if !a.Away || option.Hint == "" || list.Day != v.Today() { // the person's own absence is today's
			option.Hint = v.WordsIf(a.Away, "house.attendance.away")
		}
		option.Proposed = len(recorded) == 0 && !a.Away
		options = append(options, option)
		if v.Request.Method != http.MethodPost && a.Present {
			f.Values.Add(fieldPresent, string(a.Person.Case))
		}
	}
	lead := v.T("house.attendance.new")
	if len(recorded) > 0 {
		lead = v.T("house.present", "n", len(recorded), "all", len(list.People))
	}
	f.Called("day", v.T("house.day"))
	f.Called("absent", v.T("house.attendance"))
	props := ui.PageProps{Title: i18n.Dotted(v.T("house.attendance"), list.Name), Lead: i18n.Sentences(v.Day(list.Day), lead), Form: f}
	return v.Show(props, attendanceForm(v, f, list.Day, options, recorded))
}

func (v *pageRequest) recordAttendance() error {
	f := v.Form()
	in := shift.Attendance{Day: v.paperDay(), Present: ui.Chosen[domain.CaseID](f, fieldPresent)}
	isNewAndEmpty := len(in.Present) == 0 && !f.Values.Has(fieldShown)
	if isNewAndEmpty && f.Value(fieldNobody) == "" {
		f.AddFault(fieldNobody, v.T("house.attendance.nobody.ask"))
		return v.showAttendance(f)
	}
	isPresent := func(id domain.CaseID) bool { return slices.Contains(in.Present, id) }
	in.Absent = slices.DeleteFunc(ui.Chosen[domain.CaseID](f, fieldShown), isPresent)
	err := v.Shifts.RecordAttendance(v.Ctx, v.By, v.placeID(), in)
	back := paths.Attendance(v.placeID()) + "?" + queryDay + "=" + string(in.Day)
	return v.Finish(f, err, v.showAttendance, back, v.T("house.attendance.saved", "n", len(in.Present)))
}

func (v *pageRequest) groupSessionPage() error { return v.showGroupSession(v.FilterForm("wisma")) }

// sessionPeople are the residents of a house, or without one all whom the visitor helps or leads.
func (v *pageRequest) sessionPeople(house string) ([]caseload.Assisted, error) {
	if house == "" {
		return v.Cases.Assistance().People(v.Ctx, v.By)
	}
	h, err := v.Shifts.Dormitory(v.Ctx, v.By, care.ID(house), shift.Query{})
	return sliceutil.Map(h.Residents, func(r shift.Resident) caseload.Assisted { return r.Person }), err
}

func (v *pageRequest) showGroupSession(f *ui.Form) error {
	people, err := v.sessionPeople(f.Value("wisma"))
	if err != nil {
		return err
	}
	options := sliceutil.Map(people, func(p caseload.Assisted) ui.Option {
		option := v.attendeeOption(p)
		option.Proposed = f.Value("wisma") != "" && p.Away == nil
		return option
	})
	f.Set("day", cmp.Or(f.Value("day"), string(v.Today())))
	return v.Show(ui.PageProps{Title: v.T("house.session"), Form: f}, groupSessionForm(v, f, options))
}

func (v *pageRequest) dayOptions() (options []ui.Option) {
	for back := range shift.PaperDays + 1 {
		day := v.Today().Plus(-back)
		options = append(options, ui.Option{Value: string(day), Label: v.Day(day)})
	}
	return options
}

func (v *pageRequest) recordGroupSession() error {
	f := v.Form()
	in := shift.GroupSession{
		Day: domain.Day(f.Value("day")), Activity: f.Trim("activity"), Component: f.Value("component"),
		Present: ui.Chosen[domain.CaseID](f, fieldPresent),
	}
	err := v.Shifts.RecordGroupSession(v.Ctx, v.By, in)
	return v.Finish(f, err, v.showGroupSession, "/", v.T("house.attendance.saved", "n", len(in.Present)))
}
