package forms_test

import (
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/forms"
)

var allergyTexts = map[string]string{
	"Alergi penisilin: beri tahu klinik sebelum diberi obat.": "penisilin",
	"Kejang; ALERGI OBAT: Amoksisilin dan sulfa":              "Amoksisilin|sulfa",
	"Riwayat alergi terhadap udang, minum fenitoin tiap pagi": "udang",
	"Hipertensi, jangan beri ibuprofen (alergi)":              "ibuprofen",
	"Penicillin allergy":                         "Penicillin",
	"alergi - asam mefenamat":                    "asam mefenamat",
	"Alergi:\n- penisilin\n- telur\nTidur baik":  "penisilin|telur",
	"Tidak ada alergi kecuali sulfa":             "sulfa",
	"Tidak alergi udang, tetapi alergi antalgin": "antalgin",
	"Tidak bisa berjalan, alergi penisilin":      "penisilin",
	"Tidak boleh diberi obat alergi penisilin":   "penisilin",
	"Ada riwayat alergi obat":                    forms.UnnamedAllergy,
	"Alergi obat, tidak ingat namanya":           forms.UnnamedAllergy,
	"Tidak ada riwayat alergi obat.":             "",
	"Alergi obat dan makanan disangkal":          "",
	"Alergi (-), asma (+)":                       "",
	"Alergi: tidak ada":                          "",
	"No known allergies":                         "",
	"Diabetes, minum metformin":                  "",
}

func TestAllergiesInFreeText(t *testing.T) {
	for text, want := range allergyTexts {
		if got := strings.Join(forms.AllergiesIn(text), "|"); got != want {
			t.Errorf("%q names %q, want %q", text, got, want)
		}
	}
}

func TestAllergiesInAnswersToOwnQuestions(t *testing.T) {
	section := forms.Section{Fields: []forms.Field{
		{Key: "q1", Label: domain.Label{ID: "Punya alergi?"}, Kind: forms.FieldYesNo},
		{Key: "q2", Label: domain.Label{ID: "Terhadap apa?"}, Kind: forms.FieldLong, When: &forms.When{Field: "q1"}},
		{Key: "q3", Label: domain.Label{ID: "Obat"}, Kind: forms.FieldText},
	}}
	for want, values := range map[string]forms.Values{
		"":                   {"q1": {forms.No}, "q2": {"-"}, "q3": {"metformin"}},
		forms.UnnamedAllergy: {"q1": {forms.Yes}},
		"sulfa|udang":        {"q2": {"sulfa\nudang"}},
	} {
		if got := strings.Join(forms.Form{}.Allergies(section, values), "|"); got != want {
			t.Errorf("%v names %q, want %q", values, got, want)
		}
	}
}

func FuzzAllergiesIn(f *testing.F) {
	for text := range allergyTexts {
		f.Add(text)
	}
	f.Fuzz(func(t *testing.T, text string) {
		for _, item := range forms.AllergiesIn(text) {
			if item == "" || len([]rune(item)) > domain.MaxValue || strings.ContainsAny(item, ",;\n") {
				t.Fatalf("%q is no item of a list", item)
			}
		}
	})
}
