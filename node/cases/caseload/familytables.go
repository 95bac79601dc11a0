package caseload

import (
	"context"
	"slices"
	"strconv"

	"serasi/node/domain"
	"serasi/node/domain/data/paging"
)

// FamilyViews narrow a list of members or relatives. The empty view has all.
var FamilyViews = []string{"present", "former"}

// InFamilyView reports whether a membership or relation that lasts until a day is in a view.
func InFamilyView(view string, until, today domain.Day) bool {
	return view == "" || (view == "former") == (until != "" && until <= today)
}

// MembersTable is a view of the members of a case to take away, without names and needs.
func (cs *Cases) MembersTable(
	ctx context.Context, by domain.Actor, id domain.CaseID, view string, lang domain.Language,
) (paging.Table, error) {
	list, err := cs.memberSheet().List(ctx, by, id)
	t := paging.New("anggota", lang, "Sebagai|Jenis kelamin|Tahun lahir|Jiwa|Sejak|Keluar", "Role|Sex|Born|People|Since|Left")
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
	ctx context.Context, by domain.Actor, id domain.CaseID, view string, lang domain.Language,
) (paging.Table, error) {
	list, err := cs.Relatives(ctx, by, id)
	t := paging.New("kerabat", lang, "Kasus|Hubungan|Sejak|Sampai", "Case|Relation|From|Until")
	for _, relative := range list {
		for _, r := range relative.Relations() {
			if InFamilyView(view, r.Until, cs.cfg.Today()) {
				t.Rows = append(t.Rows, []string{relative.Card.Number, kinWord(r.Kind, lang), string(r.From), string(r.Until)})
			}
		}
	}
	return t, err
}

func kinWord(code string, lang domain.Language) string {
	return domain.Label{ID: kinInIndonesian[code], EN: code}.In(lang)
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
