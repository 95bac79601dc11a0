package casefileui

import (
	"cmp"
	"slices"
	"strings"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/web"
	"serasi/node/web/i18n"
	"serasi/node/web/parts"
	"serasi/node/web/parts/caseparts"
	"serasi/node/web/parts/doseparts"
	"serasi/node/web/parts/format"
	"serasi/node/web/parts/paths"
	"serasi/node/web/parts/sliceutil"
	"serasi/node/web/ui"
)

// How much of a long answer or list the summary shows; its link leads to the rest.
const (
	summaryLetters  = 240
	summaryContacts = 3
)

// summaryFacts are the lines of the person's summary. What nobody has recorded is named in the last one.
func (v *pageRequest) summaryFacts(f web.CaseFile) []ui.Fact {
	s := f.Summary
	var facts parts.Facts
	var unknown []ui.NavItem
	add := func(label, text, href string, link ui.NavItem) {
		if text != "" {
			facts = append(facts, ui.Fact{Label: label, Body: summaryText(text, link)})
		} else if href != "" {
			unknown = append(unknown, ui.NavItem{Href: href, Label: label})
		}
	}
	claimPath := func(kind domain.DetailKind) string { return v.CasePath("klaim") + "?hal=" + string(kind) }
	facts.Add(v.T("summary.identity"), v.identityWords(s.Person))
	for _, kind := range []domain.DetailKind{domain.DetailSex, domain.DetailBorn, domain.DetailNIK} {
		if s.Person.Value(kind) == "" {
			unknown = append(unknown, ui.NavItem{Href: claimPath(kind), Label: v.Code("claim", string(kind))})
		}
	}
	facts.Add(v.T("summary.risks"), format.Capitalize(danger.Names(f.Danger.Kinds(), v.Lang)))
	if s.Sensitive {
		var confirm ui.NavItem
		if len(s.Named) > 0 && f.MayAdd() && f.Case.Lead == v.By.User && f.Case.Died == "" {
			confirm = ui.NavItem{Href: v.CasePath("obat") + "#tambah", Label: v.T("summary.medicines.confirm")}
		}
		if len(s.Medicines)+len(s.Named) > 0 {
			v.ListsMedicines(doseparts.RecordedAllergies(v.PageRequest, s.Allergies))
		}
		add(v.T("medicine.allergy"), v.allergyWords(s), v.CasePath("obat"), ui.NavItem{})
		add(v.T("summary.medicines"), v.medicineWords(s), v.CasePath("obat"), confirm)
		add(v.T("summary.contacts"), v.contactWords(s), v.CasePath("orang"), ui.NavItem{})
	}
	banned := sliceutil.Map(f.Protection.Bans, func(b caseload.ContactBan) string { return b.Name })
	facts.Add(v.T("protection.bans"), format.JoinNonEmpty(banned...))
	add(v.T("summary.conclusion"), conclusionWords(s), "", v.conclusionLink(s))
	add(v.T("summary.home"), v.homeWords(s), claimPath(domain.DetailDomicile), ui.NavItem{})
	if len(unknown) > 0 {
		facts = append(facts, ui.Fact{Label: v.T("summary.unknown"), Body: unknownFacts(unknown, f.MayEdit())})
	}
	return facts
}

func (v *pageRequest) identityWords(p domain.Person) string {
	said := func(kind domain.DetailKind) string {
		if p.Value(kind) == "" {
			return ""
		}
		claim, _ := p.Current(kind)
		return v.claimValue(claim)
	}
	born := said(domain.DetailBorn)
	if b, known := p.Born(); known && !b.First.Equal(b.Last) {
		born = v.AgeWords(b)
	}
	nik := v.TOf("summary.nik", "nik", said(domain.DetailNIK))
	return i18n.Dotted(format.Capitalize(said(domain.DetailSex)), born, nik, said(domain.DetailRegion))
}

func (v *pageRequest) allergyWords(s caseload.Summary) string {
	if s.Allergies == nil {
		return ""
	}
	return cmp.Or(s.Allergies.Data.To, v.T("medicine.allergy.none"))
}

func (v *pageRequest) medicineWords(s caseload.Summary) string {
	var lines []string
	for _, m := range s.Medicines {
		line := format.JoinNonEmpty(m.Name, m.Dose)
		if m.IsRare() {
			line = format.JoinNonEmpty(line, v.MedicineTimes(m.Prescription))
		}
		if m.StartsAt.After(v.Now()) {
			line = v.T("medicine.planned", "when", v.DayAndTime(m.StartsAt), "what", line)
		}
		lines = append(lines, line)
	}
	for _, m := range s.Named {
		lines = append(lines, v.T("summary.medicines.named", "medicine", format.Excerpt(m.String(), summaryLetters)))
	}
	if s.Withheld > 0 {
		lines = append(lines, v.T("summary.medicines.withheld"))
	}
	return strings.Join(lines, "\n")
}

func (v *pageRequest) contactWords(s caseload.Summary) string {
	lines := sliceutil.Map(sliceutil.Take(s.Contacts, summaryContacts), caseload.Contact.String)
	if len(s.Contacts) > summaryContacts {
		lines = append(lines, i18n.Sentences(v.T("ui.total", "n", len(s.Contacts)), v.T("summary.contacts.more")))
	}
	return strings.Join(lines, "\n")
}

func conclusionWords(s caseload.Summary) string {
	return i18n.Sentences(format.Excerpt(s.Conclusion.Text, summaryLetters), format.Excerpt(s.Conclusion.Recommendation, summaryLetters))
}

func (v *pageRequest) conclusionLink(s caseload.Summary) ui.NavItem {
	c := s.Conclusion
	label := i18n.Dotted(c.Form.In(v.Lang), i18n.ShortDate(v.Ctx, c.At), v.WordsIf(!c.Signed, "summary.unsigned"))
	return ui.NavItem{Href: paths.Case(s.Case.ID, "formulir/"+string(c.Sheet)), Label: label}
}

func (v *pageRequest) homeWords(s caseload.Summary) string {
	return cmp.Or(
		s.Bed,
		s.Person.Value(domain.DetailDomicile),
		format.Excerpt(s.Housing, summaryLetters),
		v.WordsIf(s.Homeless, "summary.homeless"),
		v.TOf("summary.address", "address", s.Person.Value(domain.DetailAddress)),
	)
}

// earlierFacts are what the last case of a returning person knew.
func (v *pageRequest) earlierFacts(f web.CaseFile) (facts parts.Facts) {
	s := *f.Earlier
	if len(missingIdentity(f)) > 0 {
		facts.Add(v.T("summary.identity"), i18n.Dotted(s.Person.Name(), v.identityWords(s.Person)))
	}
	facts.Prose(v.T("summary.medicines"), v.medicineWords(s))
	facts.Prose(v.T("summary.contacts"), v.contactWords(s))
	facts.Prose(v.T("summary.conclusion"), conclusionWords(s))
	facts.Add(v.T("summary.home"), v.homeWords(s))
	return facts
}

func missingIdentity(f web.CaseFile) []domain.IdentityDetail {
	if f.Earlier == nil {
		return nil
	}
	return caseload.MissingIdentity(f.Person, f.Earlier.Person)
}

// takeEarlierIdentity is for a case that did not get the identity with its worker: that worker may
// not read the earlier case, or an earlier release opened it.
func (v *pageRequest) takeEarlierIdentity() error {
	f, err := caseparts.FileWithSituation(v.PageRequest, v.Cases)
	if claims := missingIdentity(f); err == nil && len(claims) > 0 {
		_, _, err = v.Cases.AddClaims(v.Ctx, v.By, v.CaseID(), claims)
	}
	return v.Pressed(err, v.CasePath(), v.T("casefile.claimed"))
}

// withoutDoubles leaves out a signed form, whose signing has a line of its own.
func withoutDoubles(events []caseload.TimelineEntry) []caseload.TimelineEntry {
	return slices.DeleteFunc(events, func(m caseload.TimelineEntry) bool { return m.Sheet != nil && !m.Sheet.Ended.IsZero() })
}
