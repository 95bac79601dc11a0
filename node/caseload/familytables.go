package caseload

import (
	"context"
	"slices"
	"strconv"

	"serasi/node/casework"
	"serasi/node/casework/listing"
)

// FamilyViews narrow a list of members or relatives. The empty view has all.
var FamilyViews = []string{"present", "former"}

// InFamilyView reports whether a membership or relation that lasts until a day is in a view.
func InFamilyView(view string, until, today casework.Day) bool {
	return view == "" || (view == "former") == (until != "" && until <= today)
}

// MembersTable is a view of the members of a case to take away, without names and needs.
func (cs *Cases) MembersTable(
	ctx context.Context, by casework.Actor, id casework.CaseID, view string, lang casework.Language,
) (listing.Table, error) {
	list, err := cs.memberSheet().List(ctx, by, id)
	t := listing.New("anggota", lang, "Sebagai|Jenis kelamin|Tahun lahir|Jiwa|Sejak|Keluar", "Role|Sex|Born|People|Since|Left")
	for _, r := range slices.Backward(list) {
		m, born := r.Data, ""
		if m.Born != 0 {
			born = strconv.Itoa(m.Born)
		}
		if InFamilyView(view, m.Until, cs.cfg.Today()) {
			people := strconv.Itoa(max(m.Persons, 1))
			t.Rows = append(t.Rows, []string{kinWord(m.Role, lang), m.Sex, born, people, string(m.Since), string(m.Until)})
		}
	}
	return t, err
}

// RelativesTable is a view of Relatives to take away, with case numbers for names.
func (cs *Cases) RelativesTable(
	ctx context.Context, by casework.Actor, id casework.CaseID, view string, lang casework.Language,
) (listing.Table, error) {
	list, err := cs.Relatives(ctx, by, id)
	t := listing.New("kerabat", lang, "Kasus|Hubungan|Sejak|Sampai", "Case|Relation|From|Until")
	for _, relative := range list {
		for _, r := range relative.Relations() {
			if InFamilyView(view, r.Until, cs.cfg.Today()) {
				t.Rows = append(t.Rows, []string{relative.Card.Number, kinWord(r.Kind, lang), string(r.From), string(r.Until)})
			}
		}
	}
	return t, err
}

func kinWord(code string, lang casework.Language) string {
	return casework.Label{ID: kinInIndonesian[code], EN: code}.In(lang)
}

var kinInIndonesian = map[string]string{
	"head":        "kepala keluarga",
	"spouse":      "suami atau istri",
	"child":       "anak",
	"parent":      "orang tua",
	"relative":    "kerabat",
	"resident":    "warga",
	"sibling":     "saudara",
	"grandparent": "kakek atau nenek",
	"grandchild":  "cucu",
	"guardian":    "wali",
	"ward":        "dalam perwalian",
	"household":   "keluarga atau komunitas",
	"member":      "anggota",
}
