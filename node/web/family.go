package web

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/room"
	"serasi/node/web/ui"
)

// mostFoundRelatives is how many cases a search for a relative offers.
const mostFoundRelatives = 6

func (s *Site) familyRoutes() {
	s.circleRoutes()
	s.page("GET /kasus/{id}/kerabat", (*visit).relativesPage, "listRelatives listRelativesCSV", casework.ReadCase)
	s.page("POST /kasus/{id}/kerabat", (*visit).relate, "relate unrelate searchCases", casework.WriteCase, casework.ReadCase)
}

var memberSheet = sheetOf("anggota", "members", care.PartMembers,
	[]careInput{
		{name: "name", label: "member.name", names: true},
		{name: "role", kind: inPick, label: "member.role", list: "member", codes: care.MemberRoles, shown: true, beside: true},
		{name: "sex", kind: inPick, label: "member.sex", list: "member", codes: []string{"L", "P"}, optional: true, unfolded: true},
		{name: "born", kind: inNumber, label: "member.born", optional: true, shown: true, beside: true},
		{name: "need", label: "member.need", optional: true, shown: true},
		{name: "persons", kind: inNumber, label: "member.persons", optional: true, shown: true},
		{name: "since", kind: inDay, label: "member.since"},
		{name: "until", kind: inDay, label: "member.until", optional: true, shown: true, beside: true},
	},
	func(s care.Sheets) care.Sheet[care.HouseholdMember] { return s.Members },
	func(c care.Care) []care.Record[care.HouseholdMember] { return c.Members },
)

// householdPage leads to the tab, unless the list is to be taken away.
func (v *visit) householdPage() error {
	if v.wantsTable() {
		return v.takeAway(v.cfg.Cases.MembersTable(v.ctx, v.by, v.caseID(), v.query("lihat"), v.display.Lang))
	}
	return v.to(address(v.casePath("orang"), v.r.URL.Query()) + "#anggota")
}

func (v *visit) membersTablePath() string {
	return address(v.casePath("anggota"), url.Values{"bentuk": {"csv"}, "lihat": v.r.URL.Query()["lihat"]})
}

// householdRows returns the members of the chosen view in the order in which they were added, and
// the chips of all views once somebody has left.
func (v *visit) householdRows(file care.File) (shown []careRow, chips []ui.NavItem) {
	all := memberSheet.rows(file.Care)
	slices.Reverse(all)
	for _, view := range append([]string{""}, caseload.FamilyViews...) {
		list := slices.DeleteFunc(slices.Clone(all), func(r careRow) bool {
			return !caseload.InFamilyView(view, r.data.(care.HouseholdMember).Until, v.thisDay())
		})
		chip := v.filterChip("lihat", view, v.t("family.view."+cmp.Or(view, "all")))
		if chip.Count, chip.Href = len(list), v.casePath("orang")+"?lihat="+view+"#anggota"; chip.Current {
			shown = list
		}
		chips = append(chips, chip)
	}
	if chips[len(chips)-1].Count == 0 && v.query("lihat") == "" {
		chips = nil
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

func (v *visit) relationWords(r caseload.Relation) string {
	kind := strings.ToLower(v.t("family.kind." + r.Kind))
	return joinNonEmpty(kind, v.tOf("front.since", "day", v.day(r.From)), v.tOf("front.until", "day", v.day(r.Until)))
}

func (v *visit) relativeLine(c circleView, r caseload.Relative) ui.SomeoneProps {
	kinds := mapped(r.Relations(), v.relationWords)
	line := ui.SomeoneProps{
		Href:  "/kasus/" + string(r.Other),
		Is:    joinNonEmpty(append(kinds, v.yearsOld(r.Card.Age))...),
		About: v.howRelativeStands(r),
	}
	switch {
	case v.isLostGuardian(c, r):
		line.Hears, line.HearsNote, line.Kind = v.t("circle.noguardian"), v.t("circle.noguardian.more"), ui.Wait
		if c.mayChange() {
			line.Act = ui.GoTo(v.casePath("orang")+"?"+addingForm+"=1#"+addingForm, v.t("circle.noguardian.go"))
		}
		return line
	case r.Doubt != "":
		line.Hears, line.HearsNote, line.Kind = v.t("circle.doubt"), v.t("circle.doubt.more"), ui.Wait
	}
	if r.Case != c.Case.ID {
		line.Act = ui.GoTo(casePath(r.Case, "orang"), v.t("family.elsewhere"))
	} else if c.answersForPerson() {
		line.Act = ui.PostTo(v.casePath("kerabat"), v.t("family.unrelate"), "hapus", string(r.Other))
	}
	return line
}

func (v *visit) howRelativeStands(r caseload.Relative) string {
	if r.Stands == caseload.RelativeHandedOver && r.Card.To != "" {
		return v.t("circle.relative.at", "day", v.day(r.Since), "balai", spokenBalai(r.Card.To))
	}
	return v.t("circle.stands."+r.Stands, "day", v.day(r.Since), "number", r.Card.Number)
}

// isLostGuardian reports whether r was the guardian until they died or left, and nobody else is.
func (v *visit) isLostGuardian(c circleView, r caseload.Relative) bool {
	guardsOn := func(r caseload.Relative, day casework.Day) bool {
		return slices.ContainsFunc(r.Relations(), func(x caseload.Relation) bool { return x.Kind == "guardian" && (x.Until == "" || x.Until >= day) })
	}
	gone := func(r caseload.Relative) bool {
		return r.Stands == caseload.RelativeDied || r.Stands == caseload.RelativeHandedOver
	}
	return gone(r) && guardsOn(r, r.Since) && c.Case.State != casework.Closed &&
		!slices.ContainsFunc(c.Relatives, func(other caseload.Relative) bool { return !gone(other) && guardsOn(other, v.thisDay().Plus(1)) }) &&
		!slices.ContainsFunc(c.People, func(a caseload.Around) bool {
			return a.Guardian && !a.Barred && !room.SameName(a.Name, r.Card.Name)
		})
}

// relativesPage leads to the tab, unless the list is to be taken away.
func (v *visit) relativesPage() error {
	if v.wantsTable() {
		return v.takeAway(v.cfg.Cases.RelativesTable(v.ctx, v.by, v.caseID(), v.query("lihat"), v.display.Lang))
	}
	return v.to(v.casePath("orang") + "#keluarga")
}

// possibleRelatives are the cases that the search in a form finds.
func (v *visit) possibleRelatives(form *ui.Form) (found []ui.Option, _ error) {
	if form.Trim("q") == "" {
		return nil, nil
	}
	page, err := v.cfg.Cases.List(v.ctx, v.by, casework.Query{Text: form.Trim("q")})
	if err != nil && !v.markFaults(form, err) {
		return nil, err
	}
	readable := slices.DeleteFunc(page.Items, func(c casework.Card) bool { return c.Initials || c.ID == v.caseID() })
	for _, c := range firstItems(readable, mostFoundRelatives) {
		found = append(found, ui.Option{Value: string(c.ID), Label: c.Name, Hint: v.cardSummary(c)})
	}
	return found, nil
}

func (v *visit) relate() (err error) {
	form := v.plain()
	switch {
	case form.Values.Has("hapus"):
		err = v.cfg.Cases.Unrelate(v.ctx, v.by, v.caseID(), casework.CaseID(form.Value("hapus")))
	case form.Values.Has("kind"):
		err = v.relateIfSure(form)
	default: // a search
		return v.showCircle(relatingForm, "", form)
	}
	return v.finish(form, err, v.circleWith(relatingForm, ""), v.casePath("orang"), v.t("care.saved"))
}

// relateIfSure asks once more about a relation that the ages speak against.
func (v *visit) relateIfSure(form *ui.Form) error {
	r := ui.Read[caseload.Relation](form)
	doubt, err := v.cfg.Cases.DoubtOfRelation(v.ctx, v.by, v.caseID(), r)
	if err == nil && doubt != "" && form.Value("sure") == "" {
		return casework.Faulty(casework.Fault{Field: "sure", Words: "must be ticked, because their ages do not fit this relation"})
	}
	return v.cfg.Cases.Relate(v.ctx, v.by, v.caseID(), r) // it refuses whatever the question did
}
