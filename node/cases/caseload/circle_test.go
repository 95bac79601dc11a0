package caseload_test

import (
	"encoding/json"
	"strings"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/forms"
)

func (d *desk) introduce(t *testing.T, id domain.CaseID, name, key string) {
	t.Helper()
	s := care.RelatedPerson{Came: care.ByRequest, Key: key, Numbers: []string{"P-ABCDEF"}, Asked: d.now()}
	s.Name, s.Phone = name, "0800 1"
	ok(t, d.store.Update(ctx, func(tx domain.Tx) error {
		_, err := d.Introduce(tx, worker.User, id, s)
		return err
	}))
}

func TestWhoAskedTravelsWithTheCase(t *testing.T) {
	mgl, srk := newDesk(t, "MGL", wib), newDesk(t, "SRK", wib)
	c := opened(t, mgl, named("Slamet"))
	mgl.introduce(t, c.ID, "Rahma", "MGL P-ABCDEF")
	circle, err := mgl.Circle(ctx, worker, c.ID, "id")
	ok(t, err)
	yes := caseload.NewsAnswer{Answer: caseload.HearsProgress, GivenBy: "person", How: "spoken"}
	_, err = mgl.RecordAnswer(ctx, worker, c.ID, circle.People[0].ID, yes)
	ok(t, err)
	srk.time = mgl.now()
	b := overTheWire(t, offered(t, mgl, c.ID, h1, "SRK").InWords())
	there := srk.apply(t, srk.adopt(b, srk.arrival(t, mgl, b, h1)))
	srk.apply(t, srk.takeOver(there.ID, h1, 2))

	circle, err = srk.Circle(ctx, supervisor, there.ID, "id")
	ok(t, err)
	rahma := circle.People[0]
	if len(circle.People) != 1 || rahma.Phone != "0800 1" || rahma.AgreedAt != "MGL" || rahma.MayGetCode() || rahma.Waits {
		t.Fatalf("at the next balai: %+v", circle)
	}
	if found, err := srk.List(ctx, supervisor, domain.Query{Text: "p-abcdef"}); err != nil || len(found.Items) != 1 {
		t.Errorf("her number finds %+v: %v", found, err)
	}
	if rahma, err = srk.RecordAnswer(ctx, supervisor, there.ID, rahma.ID, yes); err != nil || !rahma.MayGetCode() {
		t.Errorf("asked again: %+v, %v", rahma, err)
	}
	yes.Answer = caseload.HearsNothing
	_, err = srk.RecordAnswer(ctx, supervisor, there.ID, rahma.ID, yes)
	ok(t, err)
	file := srk.export(t, there.ID)
	for _, consent := range file.Consents {
		if _, news := caseload.ProgressRecipient(consent); news && consent.Withdrawn.IsZero() {
			t.Errorf("after a no there is %+v", consent)
		}
	}
	if len(file.Care.Tasks) != 0 {
		t.Errorf("the lead is asked to tell the balai of her code, which the withdrawal reaches by itself: %+v", file.Care.Tasks)
	}
}

func TestThePersonsCopyNamesNoReporter(t *testing.T) {
	d := newDesk(t, "SRK", wib)
	c := opened(t, d, named("Aida"))
	d.introduce(t, c.ID, "Pemohon", "SRK P-ABCDEF")
	for _, in := range []care.RelatedPersonDetails{{Name: "Bibi"}, {Name: "Guru", Unnamed: true}} {
		_, err := d.AddSomeone(ctx, worker, c.ID, in)
		ok(t, err)
	}
	sheet, err := d.Forms().Begin(ctx, worker, c.ID, forms.Intake)
	ok(t, err)
	for version, values := range []forms.Values{{"nama": {"Tetangga"}}, {"nama": {"Tetangga"}, "rahasia": {forms.Yes}}} {
		_, err = d.Forms().Save(ctx, worker, c.ID, sheet.ID, "pelapor", uint64(version), values)
		ok(t, err)
	}
	file := d.export(t, c.ID)
	copied, _ := json.Marshal(file.ForSubject())
	whole, _ := json.Marshal(file)
	for name, shown := range map[string]bool{"Bibi": true, "Guru": false, "Pemohon": false, "Tetangga": false} {
		if strings.Contains(string(copied), `"`+name+`"`) != shown || !strings.Contains(string(whole), name) {
			t.Errorf("%s must be in the file, and in the copy: %t", name, shown)
		}
	}
}
