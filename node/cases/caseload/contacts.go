package caseload

import (
	"cmp"
	"slices"

	"serasi/node/cases/caseload/caseforms"
	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/platform/feature"
)

// Where form F1 names the people around the person.
const (
	sectionFamily   = "keluarga"
	sectionReporter = "pelapor"
	fieldUnnamed    = "rahasia"
)

// A Contact is somebody around the person, as the intake form names them.
type Contact struct {
	Name     string
	Relation string
	Phone    string // empty if Barred
	Guardian bool
	Reporter bool // brought or reported the person
	Barred   bool // must not be contacted
}

// intakePeople is what the newest intake form says of the people around the person.
type intakePeople struct {
	shown   []Contact
	barred  []Contact // also from a section that the reader may not see
	unnamed Contact   // the reporter, if they asked for that
}

// intakePeopleOf shows the people of the sections that are wholly open. A name must not appear without a ban beside it.
func intakePeopleOf(
	tx domain.Tx, c domain.Case, lang domain.Language, sees forms.Sight,
) (people intakePeople, _ error) {
	sheet, err := caseforms.LastSheet(tx, c.ID, forms.Intake)
	if err != nil || sheet.ID == "" {
		return people, err
	}
	_, form, err1 := caseforms.SheetOf(tx, c.ID, sheet.ID)
	answers, err2 := forms.FormAnswersTable.Rows(tx, c.ID)
	latest := forms.Latest(answers, sheet.ID)
	section, _ := form.Section(sectionFamily)
	family := mergeContacts(familyContacts(form.Form, section, latest[sectionFamily].Values, lang))
	people.barred = slices.DeleteFunc(slices.Clone(family), func(c Contact) bool { return !c.Barred })
	if form.SectionProtection(section, latest[sectionFamily]).OpenTo(sees) {
		people.shown = family
	}
	section, _ = form.Section(sectionReporter)
	switch a := latest[sectionReporter]; {
	case a.Values.One(fieldUnnamed) == forms.Yes:
		people.unnamed = reporterIn(a.Values)
	case a.Values.One("hubungan") != "sendiri" && form.SectionProtection(section, a).OpenTo(sees):
		people.shown = mergeContacts(append(people.shown, reporterIn(a.Values)))
	}
	return people, cmp.Or(err1, err2)
}

func reporterIn(values forms.Values) Contact {
	return Contact{Name: values.One("nama"), Relation: values.One("instansi"), Phone: values.One("telepon"), Reporter: true}
}

func familyContacts(form forms.Form, section forms.Section, values forms.Values, lang domain.Language) []Contact {
	list := []Contact{{
		Name:     values.One("wali"),
		Relation: values.One("wali_hubungan"),
		Phone:    values.One("wali_telepon"),
		Guardian: true,
		Barred:   values.One("boleh_dihubungi") == forms.No,
	}}
	members, _ := section.Field("orang")
	relation, _ := forms.Section{Fields: members.Fields}.Field("hubungan")
	for _, row := range values.Rows("orang") {
		list = append(list, Contact{
			Name:     row.Values.One("nama"),
			Relation: form.Read(relation, row.Values, lang),
			Phone:    row.Values.One("telepon"),
			Guardian: slices.Contains(row.Values["peran"], "wali"),
			Barred:   row.Values.One("hubungi") == forms.No,
		})
	}
	return list
}

// mergeContacts lists each name once. A ban on contact in any entry holds for that name.
func mergeContacts(all []Contact) (merged []Contact) {
	for _, c := range all {
		if c.Name == "" || c.Name == domain.NotYet {
			continue
		}
		i := slices.IndexFunc(merged, func(m Contact) bool { return feature.SameName(m.Name, c.Name) })
		if i < 0 {
			i, merged = len(merged), append(merged, c)
		}
		m := &merged[i]
		m.Phone, m.Barred = cmp.Or(m.Phone, c.Phone), m.Barred || c.Barred
		if m.Barred {
			m.Phone = ""
		}
	}
	return merged
}
