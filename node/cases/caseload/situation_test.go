package caseload_test

import (
	"slices"
	"testing"

	"serasi/node/domain/care"
	"serasi/node/domain/forms"
)

func TestContactsRespectWhatPeopleAskedFor(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d, named("Aida"))
	sheet, err := d.Forms().Begin(ctx, worker, c.ID, forms.Intake)
	ok(t, err)
	for section, values := range map[string]forms.Values{
		"pelapor": {"nama": {"Tetangga"}, "rahasia": {forms.Yes}},
		"keluarga": {
			"wali": {"H. Darto"}, "wali_telepon": {"0800 1"},
			"orang.0.nama": {"h darto"}, "orang.0.hubungi": {forms.No},
			"orang.1.nama": {"Endang"}, "orang.1.hubungan": {"ibu"}, "orang.1.telepon": {"0800 2"},
		},
	} {
		_, err = d.Forms().Save(ctx, worker, c.ID, sheet.ID, section, 0, values)
		ok(t, err)
	}
	circle, err := d.Circle(ctx, worker, c.ID, "en")
	ok(t, err)
	var got []care.RelatedPersonDetails
	for _, a := range circle.People {
		got = append(got, a.RelatedPersonDetails)
	}
	want := []care.RelatedPersonDetails{
		{Name: "H. Darto", Guardian: true, Barred: true},
		{Name: "Endang", Relation: "Mother", Phone: "0800 2"},
	}
	if !slices.Equal(got, want) {
		t.Errorf("contacts %+v", got)
	}
}
