package caseload_test

import (
	"slices"
	"testing"

	"serasi/node/caseload"
	"serasi/node/casework"
	"serasi/node/casework/forms"
)

func TestAnAlertTravelsAndSurvivesAnOlderProgram(t *testing.T) {
	alert := "Kejang bila demam"
	for keeps, want := range map[bool]string{true: "", false: alert} {
		mgl, srk := newDesk(t, "MGL", wib), newDesk(t, "SRK", wib)
		c := opened(t, mgl, named("Rizal"))
		_, err := mgl.Edit(ctx, worker, c.ID, c.Version, casework.Patch{Alert: &alert})
		ok(t, err)
		b := offered(t, mgl, c.ID, h1, "SRK")
		there := srk.apply(t, srk.adopt(b, srk.arrival(t, mgl, b, h1)))
		if there.Alert != alert || there.Outline().Alert != "" {
			t.Fatalf("arrived with %q, in outline %q", there.Alert, there.Outline().Alert)
		}
		srk.apply(t, srk.takeOver(there.ID, h1, 2))
		mgl.apply(t, mgl.handOver(c.ID, h1, "SRK", 2))
		b = offered(t, srk, there.ID, h2, "MGL")
		b.Case.Alert, b.KeepsAlert = "", keeps
		if back := mgl.apply(t, mgl.adopt(b, mgl.arrival(t, srk, b, h2))); back.Alert != want {
			t.Errorf("sender keeps alerts: %v; came back with %q, want %q", keeps, back.Alert, want)
		}
	}
}

func TestContactsRespectWhatPeopleAskedFor(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d, named("Aida"))
	sheet, err := d.Forms().Begin(ctx, worker, c.ID, forms.Intake)
	ok(t, err)
	for section, values := range map[string]forms.Values{
		"pelapor": {"nama": {"Tetangga"}, "rahasia": {forms.Yes}},
		"keluarga": {
			"wali": {"Darto"}, "wali_telepon": {"0800 1"},
			"orang.0.nama": {"darto"}, "orang.0.hubungi": {forms.No},
			"orang.1.nama": {"Endang"}, "orang.1.hubungan": {"ibu"}, "orang.1.telepon": {"0800 2"},
		},
	} {
		_, err = d.Forms().Save(ctx, worker, c.ID, sheet.ID, section, 0, values)
		ok(t, err)
	}
	s, err := d.Situation(ctx, worker, c.ID, "en")
	ok(t, err)
	want := []caseload.Contact{
		{Name: "Darto", Guardian: true, Barred: true},
		{Name: "Endang", Relation: "Mother", Phone: "0800 2"},
	}
	if !slices.Equal(s.Contacts, want) {
		t.Errorf("contacts %+v", s.Contacts)
	}
}
