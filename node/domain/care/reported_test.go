package care_test

import (
	"reflect"
	"testing"

	"serasi/node/domain/care"
)

func TestTheAnswerNoneReportsNothing(t *testing.T) {
	got := care.SafetyReport{
		Allergies: []care.ReportedAllergy{{Substance: "Tidak ada"}, {Substance: " Udang\n"}, {Substance: "Udang"}},
		Medicines: []care.ReportedMedicine{{Name: "-"}},
		Warnings:  []string{"tidak ada.", "Tidak bisa menelan"},
	}.Normalized()
	want := care.SafetyReport{
		Allergies: []care.ReportedAllergy{{Detail: "Tidak ada", Refuted: true}, {Substance: "Udang"}},
		Warnings:  []string{"Tidak bisa menelan"},
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v", got)
	}
}

func TestAnAllergyThatWasRefutedInBetweenIsNewAgain(t *testing.T) {
	affirmed := care.SafetyReport{Allergies: []care.ReportedAllergy{{Substance: "Amoksisilin"}}}
	both := affirmed.With(care.SafetyReport{Allergies: []care.ReportedAllergy{{Substance: "amoxicillin", Refuted: true}}})
	if !affirmed.NewIn(affirmed).IsEmpty() || !both.NewIn(both).IsEmpty() {
		t.Error("a repeated report is new")
	}
	if got := both.NewIn(affirmed); !reflect.DeepEqual(got, affirmed) {
		t.Errorf("after the refutation the news is %+v", got)
	}
}
