package familyui

import (
	"cmp"
	"net/url"
	"slices"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/referral"
	"serasi/node/platform/feature"
	"serasi/node/web/parts/careparts"
	"serasi/node/web/parts/caseparts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

func familyRoutes(r router) {
	circleRoutes(r)
	r.Page("GET /kasus/{id}/kerabat", (*pageRequest).relativesPage, "listRelatives listRelativesCSV", domain.ReadCase)
	r.Page("POST /kasus/{id}/kerabat", (*pageRequest).relate, "relate unrelate searchCases", domain.WriteCase, domain.ReadCase)
}

func (v *pageRequest) membersTablePath() string {
	return paths.WithQuery(v.CasePath("anggota"), url.Values{"bentuk": {"csv"}, "lihat": v.Request.URL.Query()["lihat"]})
}

// householdRows returns the members of the chosen view in the order in which they were added, and
// the chips of all views once somebody has left.
func (v *pageRequest) householdRows(file care.File) (shown []careparts.Row, chips []ui.NavItem) {
	all := careparts.MemberSheet.Rows(file.Care)
	slices.Reverse(all)
	for _, view := range append([]string{""}, caseload.FamilyViews...) {
		list := slices.DeleteFunc(slices.Clone(all), func(r careparts.Row) bool {
			return !caseload.InFamilyView(view, r.Data.(care.HouseholdMember).Until, v.Today())
		})
		chip := v.FilterChip("lihat", view, v.T("family.view."+cmp.Or(view, "all")))
		if chip.Count, chip.Href = len(list), v.CasePath("orang")+"?lihat="+view+"#anggota"; chip.Current {
			shown = list
		}
		chips = append(chips, chip)
	}
	if chips[len(chips)-1].Count == 0 && v.Query("lihat") == "" {
		chips = nil
	}
	return shown, chips
}

func (v *pageRequest) relationWords(r caseload.Relation) string {
	kind := strings.ToLower(v.T("family.kind." + r.Kind))
	return format.JoinNonEmpty(kind, v.TOf("front.since", "day", v.Day(r.From)), v.TOf("front.until", "day", v.Day(r.Until)))
}

func (v *pageRequest) relativeLine(c circleView, r caseload.Relative) ui.SomeoneProps {
	kinds := sliceutil.Map(r.Relations(), v.relationWords)
	line := ui.SomeoneProps{
		Href:  "/kasus/" + string(r.Other),
		Is:    format.JoinNonEmpty(append(kinds, v.YearsOld(r.Card.Age))...),
		About: v.howRelativeStands(r),
	}
	switch {
	case v.isLostGuardian(c, r):
		line.Hears, line.HearsNote, line.Kind = v.T("circle.noguardian"), v.T("circle.noguardian.more"), ui.Wait
		if c.mayChange() {
			line.Act = ui.GoTo(v.CasePath("orang")+"?"+addingForm+"=1#"+addingForm, v.T("circle.noguardian.go"))
		}
		return line
	case r.Doubt != "":
		line.Hears, line.HearsNote, line.Kind = v.T("circle.doubt"), v.T("circle.doubt.more"), ui.Wait
	}
	if r.Case != c.Case.ID {
		line.Act = ui.GoTo(paths.Case(r.Case, "orang"), v.T("family.elsewhere"))
	} else if c.AnswersForPerson() {
		line.Act = ui.PostTo(v.CasePath("kerabat"), v.T("family.unrelate"), "hapus", string(r.Other))
	}
	return line
}

func (v *pageRequest) carerLine(c referral.DistantCarer) ui.SomeoneProps {
	return ui.SomeoneProps{
		About:     caseparts.CarerPlace(v.PageRequest, c),
		Hears:     v.T("carer.ask.first"),
		HearsNote: v.TOf("group.separated", "reason", c.Separation.Reason),
	}
}

func (v *pageRequest) howRelativeStands(r caseload.Relative) string {
	if r.Stands == caseload.RelativeHandedOver && r.Card.To != "" {
		return v.T("circle.relative.at", "day", v.Day(r.Since), "balai", v.SpokenBalai(r.Card.To))
	}
	return v.T("circle.stands."+r.Stands, "day", v.Day(r.Since), "number", r.Card.Number)
}

// isLostGuardian reports whether r was the guardian until they died or left, and nobody else is.
func (v *pageRequest) isLostGuardian(c circleView, r caseload.Relative) bool {
	guardsOn := func(r caseload.Relative, day domain.Day) bool {
		return slices.ContainsFunc(r.Relations(), func(x caseload.Relation) bool { return x.Kind == "guardian" && (x.Until == "" || x.Until >= day) })
	}
	gone := func(r caseload.Relative) bool {
		return r.Stands == caseload.RelativeDied || r.Stands == caseload.RelativeHandedOver
	}
	return gone(r) && guardsOn(r, r.Since) && c.Case.State != domain.Closed &&
		!slices.ContainsFunc(c.Relatives, func(other caseload.Relative) bool { return !gone(other) && guardsOn(other, v.Today().Plus(1)) }) &&
		!slices.ContainsFunc(c.People, func(a caseload.RelatedPersonView) bool {
			return a.Guardian && !a.Barred && !feature.SameName(a.Name, r.Card.Name)
		})
}

// relativesPage leads to the tab, unless the list is to be taken away.
func (v *pageRequest) relativesPage() error {
	if v.WantsTable() {
		return v.TakeAway(v.Cases.RelativesTable(v.Ctx, v.By, v.CaseID(), v.Query("lihat"), v.Lang))
	}
	return v.Redirect(v.CasePath("orang") + "#keluarga")
}

// possibleRelatives are the cases that the search in a form finds.
func (v *pageRequest) possibleRelatives(form *ui.Form) (found []ui.Option, _ error) {
	if form.Trim("q") == "" {
		return nil, nil
	}
	page, err := v.Cases.List(v.Ctx, v.By, domain.Query{Text: form.Trim("q"), Limit: caseparts.MostMatches})
	if err != nil && !v.MarkFaults(form, err) {
		return nil, err
	}
	readable := slices.DeleteFunc(page.Items, func(c domain.Card) bool { return c.Initials || c.ID == v.CaseID() })
	for _, c := range readable {
		found = append(found, ui.Option{Value: string(c.ID), Label: c.Name, Hint: caseparts.CardSummary(v.PageRequest, c)})
	}
	return found, nil
}

func (v *pageRequest) relate() (err error) {
	form := v.Form()
	switch {
	case form.Values.Has("hapus"):
		err = v.Cases.Unrelate(v.Ctx, v.By, v.CaseID(), domain.CaseID(form.Value("hapus")))
	case form.Values.Has("kind"):
		err = v.relateIfSure(form)
	default: // a search
		return v.showCircle(relatingForm, "", form)
	}
	return v.Finish(form, err, v.circleWith(relatingForm, ""), v.CasePath("orang"), v.T("care.saved"))
}

// relateIfSure asks once more about a relation that the ages speak against.
func (v *pageRequest) relateIfSure(form *ui.Form) error {
	r := ui.Read[caseload.Relation](form)
	doubt, err := v.Cases.DoubtOfRelation(v.Ctx, v.By, v.CaseID(), r)
	if err == nil && doubt != "" && form.Value("sure") == "" {
		return domain.JoinFieldErrors(domain.FieldError{Field: "sure", Words: "must be ticked, because their ages do not fit this relation"})
	}
	return v.Cases.Relate(v.Ctx, v.By, v.CaseID(), r) // it refuses whatever the question did
}
