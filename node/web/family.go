package web

import (
	"cmp"
	"slices"
	"strconv"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/web/ui"
)

// frontFamily is how many members, and how many relatives, the first page of a case shows.
const frontFamily = 6

func (s *Site) familyRoutes() {
	s.page("GET /kasus/{id}/kerabat", (*visit).relativesPage, "listRelatives listRelativesCSV", casework.ReadCase)
	s.page("POST /kasus/{id}/kerabat", (*visit).relate, "relate unrelate searchCases", casework.WriteCase, casework.ReadCase)
}

var memberSheet = sheetOf("anggota", "members", care.PartMembers,
	[]careInput{
		{name: "name", kind: inLine, label: "member.name", shown: true, names: true},
		{name: "role", kind: inPick, label: "member.role", list: "member", codes: care.MemberRoles, shown: true, beside: true},
		{name: "sex", kind: inPick, label: "member.sex", list: "member", codes: []string{"L", "P"}, optional: true, unfolded: true},
		{name: "born", kind: inNumber, label: "member.born", optional: true, shown: true, beside: true},
		{name: "need", kind: inLine, label: "member.need", optional: true, shown: true},
		{name: "persons", kind: inNumber, label: "member.persons", optional: true, shown: true},
		{name: "since", kind: inDay, label: "member.since"},
		{name: "until", kind: inDay, label: "member.until", optional: true, shown: true, beside: true},
	},
	func(s care.Sheets) care.Sheet[care.HouseholdMember] { return s.Members },
	func(c care.Care) []care.Record[care.HouseholdMember] { return c.Members },
)

func (v *visit) showHousehold(k careSheet, file care.File) error {
	if v.wantsTable() {
		return v.takeAway(v.cfg.Cases.MembersTable(v.ctx, v.by, v.caseID(), v.query("lihat"), v.display.Lang))
	}
	rows, chips := narrowFamily(v, k.rows(file.Care), func(r careRow) casework.Day { return r.data.(care.HouseholdMember).Until })
	slices.Reverse(rows) // in the order in which they were added
	return v.show(ui.PageProps{Title: v.t("care.members"), OwnHead: true}, householdBody(v, k, file, rows, chips))
}

// narrowFamily returns the members or relatives of the chosen view, and the chips of all views.
func narrowFamily[T any](v *visit, all []T, until func(T) casework.Day) (shown []T, chips []ui.NavItem) {
	for _, view := range append([]string{""}, caseload.FamilyViews...) {
		list := slices.DeleteFunc(slices.Clone(all), func(x T) bool { return !caseload.InFamilyView(view, until(x), v.thisDay()) })
		chip := v.filterChip("lihat", view, v.t("family.view."+cmp.Or(view, "all")))
		if chip.Count = len(list); chip.Current {
			shown = list
		}
		chips = append(chips, chip)
	}
	return shown, chips
}

// householdWords say that a case is for a family or community; "" for one person.
func (v *visit) householdWords(f caseFile) string {
	switch unit, people := care.HouseholdOn(v.thisDay(), f.Case.PPKS, f.Members); {
	case unit == care.ForPerson:
		return ""
	case people == 0:
		return v.t("family.unit." + unit)
	default:
		return joinNonEmpty(v.t("family.unit."+unit), v.n("family.people", people))
	}
}

func (v *visit) presentMembers(f caseFile) (list []care.HouseholdMember) {
	for _, r := range f.Members {
		if r.Data.BelongsOn(v.thisDay()) {
			list = append(list, r.Data)
		}
	}
	return list
}

func (v *visit) memberLine(m care.HouseholdMember) ui.NewsProps {
	line := ui.NewsProps{Note: v.code("care.member", m.Role)}
	if m.Persons > 1 {
		line.End = v.n("family.people", m.Persons)
	} else if m.Born != 0 {
		line.End = v.t("family.born", "year", strconv.Itoa(m.Born))
	}
	return line
}

func (v *visit) relationWords(r caseload.Relative) string {
	parts := []string{v.t("family.kind." + r.Kind)}
	if r.From != "" {
		parts = append(parts, v.t("front.since", "day", v.day(r.From)))
	}
	if r.Until != "" {
		parts = append(parts, v.t("front.until", "day", v.day(r.Until)))
	}
	return joinNonEmpty(parts...)
}

func (f caseFile) mayRelate() bool {
	return f.Can(casework.WriteCase) && f.Case.State != casework.HandedOver && f.Case.State != casework.Arriving
}

func (v *visit) relativeLine(f caseFile, r caseload.Relative) ui.LineProps {
	line := ui.LineProps{
		Href:     "/kasus/" + string(r.Other),
		Note:     v.ageAndSex(r.Card),
		What:     v.relationWords(r),
		WhenNote: r.Card.Number,
	}
	if r.Case != f.Case.ID {
		line.Act = ui.GoTo(casePath(r.Case, "kerabat"), v.t("family.elsewhere")).About(r.Card.Name)
	} else if f.mayRelate() {
		line.Act = ui.PostTo(v.casePath("kerabat"), v.t("family.unrelate"), "hapus", string(r.Other)).About(r.Card.Name)
	}
	return line
}

func (v *visit) relativesPage() error {
	if v.wantsTable() {
		return v.takeAway(v.cfg.Cases.RelativesTable(v.ctx, v.by, v.caseID(), v.query("lihat"), v.display.Lang))
	}
	return v.showRelatives(v.plain())
}

func (v *visit) showRelatives(form *ui.Form) error {
	f, err := v.file()
	if err != nil {
		return err
	}
	if f.Relatives, err = v.cfg.Cases.Relatives(v.ctx, v.by, v.caseID()); err != nil {
		return err
	}
	var found []ui.Option
	if text := form.Trim("q"); text != "" {
		page, err := v.cfg.Cases.List(v.ctx, v.by, casework.Query{Text: text})
		if err != nil && !v.markFaults(form, err) {
			return err
		}
		readable := slices.DeleteFunc(page.Items, func(c casework.Card) bool { return c.Initials || c.ID == f.Case.ID })
		for _, c := range firstItems(readable, frontFamily) {
			found = append(found, ui.Option{Value: string(c.ID), Label: c.Name, Hint: v.cardSummary(c)})
		}
	}
	return v.show(ui.PageProps{Title: v.t("family.relatives"), Lead: v.t("family.about"), Form: form}, relativesBody(v, f, form, found))
}

func (v *visit) relate() (err error) {
	form := v.plain()
	switch {
	case form.Values.Has("hapus"):
		err = v.cfg.Cases.Unrelate(v.ctx, v.by, v.caseID(), casework.CaseID(form.Value("hapus")))
	case form.Values.Has("kind"):
		err = v.cfg.Cases.Relate(v.ctx, v.by, v.caseID(), ui.Read[caseload.Relation](form))
	default: // a search
		return v.showRelatives(form)
	}
	if err != nil {
		return v.showFaults(form, err, v.showRelatives)
	}
	return v.done(nil, v.casePath("kerabat"), v.t("care.saved"))
}
