package caseload

import (
	"cmp"
	"context"
	"slices"
	"strings"

	"serasi/node/casework"
	"serasi/node/casework/care"
	"serasi/node/casework/forms"
)

// A Situation gathers what somebody needs to take up a case. Other use cases give each
// part by itself; this one needs a single transaction and a single audit line.
type Situation struct {
	Course
	Moments  []Moment   // the whole history, newest first
	Dues     []care.Due // the soonest first
	Contacts []Contact
	Readers  []casework.UserID // the colleagues whom a note may be for

	Relatives []Relative
}

// A Contact is somebody around the person, as the intake form names them.
type Contact struct {
	Name     string
	Relation string
	Phone    string // empty if Barred
	Guardian bool
	Reporter bool // brought or reported the person
	Barred   bool // must not be contacted
}

// Situation tells how a case stands, with relations in a language. The error is NotFound or Forbidden.
func (cs *Cases) Situation(
	ctx context.Context, by casework.Actor, id casework.CaseID, lang casework.Language,
) (Situation, error) {
	var s Situation
	err := cs.cfg.ReadCase(ctx, by, casework.ReadCase, ofTimeline, id, func(tx *casework.Reader, c casework.Case) error {
		moments, err := cs.moments(tx, by, c)
		if err != nil {
			return err
		}
		slices.SortFunc(moments, func(a, b placedMoment) int { return cmp.Compare(a.key, b.key) })
		for _, m := range moments {
			s.Moments = append(s.Moments, m.Moment)
		}
		if s.Course, err = cs.courseOf(tx, c); err != nil {
			return err
		}
		if s.Dues, err = cs.Care().duesOf(tx, by, c); err != nil {
			return err
		}
		if s.Contacts, err = cs.contacts(tx, by, c, lang); err != nil {
			return err
		}
		if s.Relatives, err = cs.relatives(tx, by, c); err != nil {
			return err
		}
		s.Readers, err = cs.otherReaders(tx, by, c, false)
		return err
	})
	return zeroOnError(s, err)
}

// contacts reads the newest intake form, as far as by may see its sections.
func (cs *Cases) contacts(tx casework.Tx, by casework.Actor, c casework.Case, lang casework.Language) ([]Contact, error) {
	sheet, err := (&caseTx{tx: tx, c: c}).lastSheet(forms.Intake)
	if err != nil || sheet.ID == "" {
		return nil, err
	}
	view, err := cs.Forms().view(tx, by, c, sheet.ID)
	if err != nil {
		return nil, err
	}
	var family, reporters []Contact
	for i, section := range view.Form.Sections {
		answer := view.Sections[i].Answer
		if answer == nil {
			continue
		}
		switch values := answer.Values; {
		case section.Key == "keluarga":
			family = familyContacts(view.Form, section, values, lang)
		case section.Key == "pelapor" && values.One("rahasia") != forms.Yes && values.One("hubungan") != "sendiri":
			reporters = []Contact{{
				Name:     values.One("nama"),
				Relation: values.One("instansi"),
				Phone:    values.One("telepon"),
				Reporter: true,
			}}
		}
	}
	return mergeContacts(append(family, reporters...)), nil
}

func familyContacts(form forms.Form, section forms.Section, values forms.Values, lang casework.Language) []Contact {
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
		if c.Name == "" || c.Name == casework.NotYet {
			continue
		}
		i := slices.IndexFunc(merged, func(m Contact) bool { return strings.EqualFold(m.Name, c.Name) })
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
