package shiftui

import (
	"cmp"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
	"serasi/node/web/i18n"
	"serasi/node/web/parts/paths"
	"serasi/node/web/ui"
)

func (v *pageRequest) showStaff(f *ui.Form) error {
	place, err := v.Accounts.StaffAt(v.Ctx, v.By, v.placeID())
	slices.SortFunc(place.Staff, func(a, b access.StaffAssignment) int {
		return cmp.Or(cmp.Compare(b.As, a.As), cmp.Compare(v.colleague(a.User), v.colleague(b.User)))
	})
	props := ui.PageProps{Title: i18n.Dotted(v.T("house.staff"), place.Name), Form: f}
	props.Lead = v.Code("house.staff.lead", string(place.Kind))
	return v.Present(err, props, staffBody(v, f, place))
}

func (v *pageRequest) staffLine(s access.StaffAssignment) ui.LineProps {
	line := ui.LineProps{Note: v.Code("teampart", string(s.As))}
	if !s.Until.IsZero() {
		line.What = v.T("house.staff.standin", "day", v.Day(v.DayOf(s.Until.Add(-time.Second))))
	}
	if s.GivesDoses {
		line.Note = i18n.Dotted(line.Note, v.T("house.staff.gives"))
	}
	if v.May(domain.SetDuty) {
		line.Act = ui.PostTo(paths.Staff(s.Place)+"/akhiri", v.T("house.staff.end"), "user", string(s.User))
	}
	return line
}

// dosesAct assigns a carer anew, with or without the doses. Only the head can allow them.
func (v *pageRequest) dosesAct(place access.WorkplaceStaff, s access.StaffAssignment) ui.Act {
	mayChange := slices.Contains(v.By.Roles, domain.Head) || s.GivesDoses && v.May(domain.SetDuty)
	if place.Kind != access.AtHouse || s.As != staffing.Carer || !mayChange {
		return ui.Act{}
	}
	label, gives := v.T("house.staff.allow"), "1"
	if s.GivesDoses {
		label, gives = v.T("house.staff.forbid"), ""
	}
	return ui.PostTo(paths.Staff(s.Place)+"/obat", label, "user", string(s.User), "gives", gives).About(v.colleague(s.User))
}

func (v *pageRequest) allowDoses() error {
	place, err := v.Accounts.StaffAt(v.Ctx, v.By, v.placeID())
	if err != nil {
		return err
	}
	s, _ := domain.First(place.Staff, func(s access.StaffAssignment) bool { return string(s.User) == v.Form().Value("user") })
	carer := access.Assignee{User: s.User, As: s.As, GivesDoses: v.Form().Value("gives") != ""}
	_, err = v.Accounts.AssignStaff(v.Ctx, v.By, v.placeID(), access.NewAssignments{Staff: []access.Assignee{carer}, Until: s.Until})
	return v.Pressed(err, paths.Staff(v.placeID()), v.T("house.staff.saved"))
}

// staffOptions still offers stand-ins, so that their time can be changed.
func (v *pageRequest) staffOptions(place access.WorkplaceStaff) (options []ui.Option) {
	colleagues := v.Colleagues()
	for _, role := range place.Professions() {
		for _, c := range colleagues {
			isPermanent := func(s access.StaffAssignment) bool { return s.User == c.ID && s.As == role && s.Until.IsZero() }
			if slices.Contains(c.Roles, role) && !slices.ContainsFunc(place.Staff, isPermanent) {
				label := i18n.Dotted(c.Name, v.Code("teampart", string(role)))
				options = append(options, ui.Option{Value: string(c.ID) + "." + string(role), Label: label})
			}
		}
	}
	return options
}

func (v *pageRequest) assignStaff() error {
	f := v.Form()
	var in access.NewAssignments
	for _, value := range f.Values["staff"] {
		user, role, _ := strings.Cut(value, ".")
		in.Staff = append(in.Staff, access.Assignee{User: domain.UserID(user), As: domain.Role(role)})
	}
	var faults domain.Checker
	lastDay := domain.Day(f.Date("until"))
	faults.Day("until", lastDay)
	if len(faults) > 0 {
		return v.ShowFaults(f, domain.JoinFieldErrors(faults...), v.showStaff)
	}
	if lastDay != "" {
		in.Until = lastDay.Plus(1).In(v.Zone)
	}
	_, err := v.Accounts.AssignStaff(v.Ctx, v.By, v.placeID(), in)
	return v.Finish(f, err, v.showStaff, paths.Staff(v.placeID()), v.T("house.staff.saved"))
}

func (v *pageRequest) endAssignment() error {
	err := v.Accounts.EndAssignment(v.Ctx, v.By, v.placeID(), domain.UserID(v.Form().Value("user")))
	return v.Pressed(err, paths.Staff(v.placeID()), v.T("house.staff.ended"))
}
