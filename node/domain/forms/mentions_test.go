package forms_test

import (
	"fmt"
	"strings"
	"testing"
	"time"

	"serasi/node/domain/forms"
)

func rapidAnswer(section, field, text string) forms.FilledForms {
	return forms.FilledForms{
		Sheets:  []forms.FormInstance{{ID: "rapid", Form: "F2/1"}},
		Answers: []forms.SavedSection{{Sheet: "rapid", Section: section, Version: 1, Values: forms.Values{field: {text}}}},
	}
}

func TestMedicinesAreReadAsPeopleTypeThem(t *testing.T) {
	for typed, want := range map[string]string{
		"Amlodipin 5 mg, terakhir diminum tadi pagi":    `["Amlodipin 5 mg"]`,
		"amlodipin tadi pagi jam 7 metformin (semalam)": `["amlodipin" "metformin"]`,
		"Haloperidol 0,5 mg, pagi dan malam; Vitamin B": `["Haloperidol 0,5 mg, pagi, malam" "Vitamin B"]`,
		"1. Fenitoin\r\n2. Asam folat":                  `["Fenitoin" "Asam folat"]`,
		"OAT, terakhir 3 bulan lalu":                    `["OAT, terakhir 3 bulan lalu"]`,
		"Tidak ada.":                                    `[]`,
		"unknown":                                       `[]`,
	} {
		if got := fmt.Sprintf("%q", rapidAnswer("kesehatan", "obat_apa", typed).Medicines()); got != want {
			t.Errorf("%q gives %s, want %s", typed, got, want)
		}
	}
}

func TestALaterAssessmentAddsToTheMedicinesOrEndsThem(t *testing.T) {
	for later, want := range map[string]string{
		"amlodipin 10 mg": `["amlodipin 10 mg"]`, "Metformin": `["Metformin" "Amlodipin 5 mg"]`, "tidak ada": `[]`,
	} {
		f := rapidAnswer("kesehatan", "obat_apa", "Amlodipin 5 mg")
		f.Sheets = append(f.Sheets, forms.FormInstance{ID: "full", Form: "F3/1"})
		answer := forms.SavedSection{Sheet: "full", Section: "biologis", Version: 1, At: time.Unix(1, 0), Values: forms.Values{"obat": {later}}}
		f.Answers = append(f.Answers, answer)
		if got := fmt.Sprintf("%q", f.Medicines()); got != want {
			t.Errorf("%q gives %s, want %s", later, got, want)
		}
	}
}

func TestContactsAreReadAsPeopleTypeThem(t *testing.T) {
	for typed, want := range map[string]string{
		"Kakaknya, Budi Contoh, HP 0812-0000-1111":       `[{"Budi Contoh" "kakak" "0812-0000-1111"}]`,
		"+62 812 0000 1111 (Ibu Sri, tetangga)":          `[{"Ibu Sri" "tetangga" "+62 812 0000 1111"}]`,
		"Budi 081200001111 atau adik ipar (0271) 000111": `[{"Budi" "" "081200001111"} {"adik ipar" "adik ipar" "(0271) 000111"}]`,
		"Sri (bibi)\nJANGAN hubungi suami 081200002222":  `[{"Sri" "bibi" ""}]`,
		"Jangan dihubungi:\nsuami 081200002222":          `[]`,
		"Masih dicari":                                   `[]`,
	} {
		if got := fmt.Sprintf("%q", rapidAnswer("kebutuhan", "kontak", typed).Contacts()); got != want {
			t.Errorf("%q gives %s, want %s", typed, got, want)
		}
	}
}

func TestHealthTellsOfUnconsciousnessButNothingConfidential(t *testing.T) {
	f := rapidAnswer("kesehatan", "sadar", "tidak")
	if got := f.Health(); got != "Saat asesmen cepat, kesadaran PM tercatat tidak sadar." {
		t.Errorf("got %q", got)
	}
	f.Answers[0].Confidentiality = "HIV"
	if got := f.Health(); got != "" {
		t.Errorf("a confidential section gives %q", got)
	}
}

func FuzzMentions(f *testing.F) {
	f.Add("081200001111 Budi, 081200002222 kakak; Amlodipin, 1 tablet tadi pagi")
	f.Fuzz(func(t *testing.T, typed string) {
		for _, c := range rapidAnswer("kebutuhan", "kontak", typed).Contacts() {
			if c.Name == "" || !strings.Contains(typed, c.Phone) {
				t.Errorf("%q gives %q", typed, c)
			}
		}
		for _, m := range rapidAnswer("kesehatan", "obat_apa", typed).Medicines() {
			if !strings.Contains(typed, m.Name) {
				t.Errorf("%q gives %q", typed, m)
			}
		}
	})
}
