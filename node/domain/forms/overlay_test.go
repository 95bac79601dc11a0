package forms_test

import (
	"reflect"
	"testing"

	"serasi/node/domain/forms"
)

func TestAnOverlayRemovesNoAnswerAndNoRow(t *testing.T) {
	form, _ := forms.BuiltInByRef("F1/2")
	section, _ := form.Section("keluarga")
	got := section.Overlay(
		forms.Values{"wali": {"Sri"}, "wali_telepon": {"1"}, "orang.0.nama": {"Joko"}, "orang.0.hubungi": {"no"}, "orang.1.nama": {"Ani"}},
		forms.Values{"wali_telepon": {"2"}, "orang.0.nama": {"Ani"}, "orang.1.nama": {"Budi"}},
	)
	want := forms.Values{
		"wali": {"Sri"}, "wali_telepon": {"2"},
		"orang.0.nama": {"Joko"}, "orang.0.hubungi": {"no"}, "orang.1.nama": {"Ani"}, "orang.2.nama": {"Budi"},
	}
	if !reflect.DeepEqual(got, want) {
		t.Errorf("got %v", got)
	}
}
