package caseload_test

import (
	"encoding/json"
	"flag"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/domain/care"
)

// careBundle is a bundle with one record of each kind.
func careBundle() caseload.Bundle {
	b := bundle()
	b.Care = everyRecord(b.Case.ID)
	return b
}

func stamped[T any](digit string, of domain.CaseID, data T) []care.Record[T] {
	return []care.Record[T]{{ID: care.ID(strings.Repeat(digit, 32)), Case: of, Balai: "MGL", Written: noon, Version: 1, Data: data}}
}

func everyRecord(of domain.CaseID) care.Care {
	goal := care.Goal{
		ID: care.ID(strings.Repeat("a", 32)), Problem: "belum bisa berjalan", Aim: "berjalan 10 meter", Component: "K4a", Activity: "fisioterapi",
		Base: "residensial", From: "2026-03-02", Until: "2026-06-02", Cost: 1_500_000, Funds: "APBN",
	}
	return care.Care{
		Conferences: stamped("1", of, care.Conference{Day: "2026-03-01", People: []care.Participant{{Role: "psikolog", Name: "Contoh"}}, Decisions: "tiga bulan"}),
		Plans:       stamped("2", of, care.Plan{Number: 1, WithFamily: true, Goals: []care.Goal{goal}, Approved: noon}),
		Services:    stamped("3", of, care.Service{Day: "2026-03-03", Component: "K1", Activity: "nutrisi", Base: "residensial", Amount: 3, Unit: "porsi"}),
		Provisions:  stamped("4", of, care.Provision{Kind: care.ProvisionAid, Item: "kursi roda", State: "diminta", Since: "2026-03-03"}),
		Tasks:       stamped("5", of, care.Task{What: "telepon dinsos", Due: "2026-03-09"}),
		Stays:       stamped("6", of, care.Stay{House: goal.ID, Bed: goal.ID, Place: "Melati, 1", From: "2026-03-02"}),
		Discharges:  stamped("7", of, care.Discharge{Reason: "reunifikasi", Outcome: "sebagian", Destination: "rumah nenek", After: "kunjungan TKSK"}),
		Visits:      stamped("8", of, care.Visit{Day: "2026-06-02", Way: "telepon", Month: 3, Condition: "baik"}),
		Incidents:   stamped("9", of, care.Incident{Day: "2026-03-04", Kind: "sakit", Account: "demam"}),
		Civil:       stamped("b", of, care.CivilPaper{Kind: "nik", State: "direkam", Since: "2026-03-05", Office: "Dukcapil Wonosobo"}),
		Programmes:  stamped("c", of, care.Programme{Code: "PKH", State: "diusulkan", Seen: "2026-03-05", Decile: 2}),
	}
}

func TestCareTravels(t *testing.T) {
	b := careBundle()
	raw, err := json.Marshal(b)
	if err != nil {
		t.Fatal(err)
	}
	var back caseload.Bundle
	if err := json.Unmarshal(raw, &back); err != nil {
		t.Fatal(err)
	}
	if f := back.Check(); len(f) > 0 {
		t.Fatalf("what was packed is at fault: %v", f)
	}
	if n := back.Care.Rows(); n != 11 {
		t.Fatalf("%d records came, want one of each of the 11 kinds", n)
	}
	if raw, err := json.Marshal(bundle()); err != nil || strings.Contains(string(raw), `"care"`) {
		t.Errorf("a case without care is written with some: %s %v", raw, err)
	}
}

// TestCareThatComesIsChecked breaks one record of each kind.
func TestCareThatComesIsChecked(t *testing.T) {
	for _, row := range []struct {
		field string
		spoil func(*care.Care)
	}{
		{"care.conferences.0.data.decisions", func(c *care.Care) { c.Conferences[0].Data.Decisions = "" }},
		{"care.plans.0.data.goals.0.component", func(c *care.Care) { c.Plans[0].Data.Goals[0].Component = "K9" }},
		{"care.services.0.id", func(c *care.Care) { c.Services[0].ID = "../1" }},
		{"care.provisions.0.data.state", func(c *care.Care) { c.Provisions[0].Data.State = "lulus" }},
		{"care.tasks.0.data.due", func(c *care.Care) { c.Tasks[0].Data.Due = "besok" }},
		{"care.stays.0.data.until", func(c *care.Care) { c.Stays[0].Data.Until = "2026-01-01" }},
		{"care.discharges.0.data.after", func(c *care.Care) { c.Discharges[0].Data.After = "" }},
		{"care.visits.0.data.month", func(c *care.Care) { c.Visits[0].Data.Month = 4 }},
		{"care.incidents.0.balai", func(c *care.Care) { c.Incidents[0].Balai = "x" }},
		{"care.civil.0.written", func(c *care.Care) { c.Civil[0].Written = time.Time{} }},
		{"care.programmes.0.data.decile", func(c *care.Care) { c.Programmes[0].Data.Decile = 11 }},
	} {
		b := careBundle()
		row.spoil(&b.Care)
		if f := b.Check(); !slices.ContainsFunc(f, func(f domain.FieldError) bool { return f.Field == row.field }) {
			t.Errorf("nothing was said of %s: %v", row.field, f)
		}
	}
}

func FuzzCare(f *testing.F) {
	raw, err := json.Marshal(everyRecord("c"))
	if err != nil {
		f.Fatal(err)
	}
	f.Add(raw)
	f.Add([]byte(`{"more":{"inquiries":[{"data":{"remind":["x"]}},null],"other":1}}`))
	f.Add([]byte(`{"stays":[{"data":{"away":[{}]}}]}`))
	f.Fuzz(func(t *testing.T, raw []byte) {
		var c care.Care
		if json.Unmarshal(raw, &c) != nil || len(c.Check()) > 0 {
			return
		}
		if n := c.WithoutAccounts().Rows(); n != c.Rows() {
			t.Fatalf("%d of %d records are in the copy", n, c.Rows())
		}
		for _, r := range c.Stays {
			if !domain.IsID(string(r.ID)) || r.Data.Until != "" && r.Data.Until < r.Data.From {
				t.Fatalf("passed the check: %+v", r)
			}
		}
		care.Dossier{Case: domain.Case{State: domain.Open, Stage: domain.Monitoring}, Care: c, Zone: time.UTC}.Dues(care.DefaultCalendar())
	})
}

var update = flag.Bool("update", false, "write the golden files")

var noon = time.Date(2026, 3, 2, 12, 0, 0, 0, time.UTC)

func person(claims ...domain.IdentityDetail) domain.Person {
	for i := range claims {
		if claims[i].Standing == "" {
			claims[i].Standing = domain.Stated
		}
		claims[i].At = noon.Add(time.Duration(i) * time.Minute)
	}
	return domain.Person{ID: domain.PersonID(strings.Repeat("b", 32)), Claims: claims, Version: 1, Created: noon}
}

// bundle holds every field that travels.
func bundle() caseload.Bundle {
	id := func(d string) string { return strings.Repeat(d, 32) }
	c := domain.Case{
		ID: domain.CaseID(id("1")), Handle: id("2"), Number: "MGL-2026-00007", Register: "2026/00007", Person: domain.PersonID(id("b")),
		State: domain.Open, Stage: domain.Planning, Mode: domain.OSS, Cluster: "anak", PPKS: []string{"05"}, Ragam: []string{"fisik"},
		Confidentiality: []domain.ConfidentialityGroup{domain.SecretABH}, Urgency: domain.Within3d, Basis: domain.ByConsent,
		Source: "rujukan dinsos",
		Need:   "kursi roda", Lead: domain.UserID(id("3")), Unit: "anak", By: domain.UserID(id("3")), Opened: noon, Epoch: 1, Version: 4,
		Revision: 9, Changed: noon,
	}
	p := person(domain.IdentityDetail{Kind: domain.DetailName, Value: "R. Contoh"},
		domain.IdentityDetail{Kind: domain.DetailBorn, Value: "2014..2016"},
		domain.IdentityDetail{Kind: domain.DetailSex, Value: "L"}, domain.IdentityDetail{Kind: domain.DetailRegion, Value: "33.07.01.2001"},
		domain.IdentityDetail{Kind: domain.DetailNIK, Value: "3307011708150001"})
	p.Cases = []domain.CaseID{c.ID}
	return caseload.Bundle{
		Format: caseload.BundleFormat, Balai: "MGL", Case: c, Person: p,
		Steps: []domain.HistoryEntry{
			{ID: id("4"), Case: c.ID, At: noon, By: c.By, Balai: "MGL", What: domain.WasMoved, Stage: domain.Planning, Words: "wali hadir"},
		},
		Notes:     []domain.Note{{ID: domain.NoteID(id("5")), Case: c.ID, At: noon, Written: noon, By: c.By, Balai: "MGL", Kind: "visit", Text: "di rumah", Version: 1}},
		Documents: []domain.Document{{ID: domain.DocumentID(id("6")), Case: c.ID, Kind: "medical", Title: "Rontgen", Media: "image/png", Size: 1234, Digest: id("7") + id("7"), Blob: "x", At: noon, By: c.By, Balai: "MGL"}},
		Consents: []domain.Consent{{ID: domain.ConsentID(id("8")), Case: c.ID, Scope: domain.ForSharing, Recipient: "SRK", Purpose: "terapi", How: "thumbprint",
			GivenBy: "guardian", Witness: "TKSK", Text: "v1", At: noon, By: c.By, Balai: "MGL"}},
	}
}

// The golden file is what lies in stores and packets already: a change of it
// needs a new BundleFormat or a migration.
func TestGoldenBundle(t *testing.T) {
	got, err := json.MarshalIndent(bundle(), "", "\t")
	if err != nil {
		t.Fatal(err)
	}
	path := filepath.Join("..", "..", "domain", "testdata", "golden", "bundle-1.json")
	if *update {
		if err := os.WriteFile(path, append(got, '\n'), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	if string(got)+"\n" != string(want) {
		t.Fatalf("a bundle is now written as\n%s", got)
	}
	var back caseload.Bundle
	if err := json.Unmarshal(want, &back); err != nil {
		t.Fatal(err)
	}
	if f := back.Check(); len(f) != 0 {
		t.Fatalf("the golden bundle is at fault: %v", f)
	}
	if again, err := json.MarshalIndent(back, "", "\t"); err != nil || string(again) != string(got) {
		t.Fatalf("read back as\n%s\n%v", again, err)
	}
}

func TestSummaryTellsNoIdentity(t *testing.T) {
	b := bundle()
	raw, err := json.Marshal(b.Summary(noon))
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range b.Person.Claims {
		if c.Kind != domain.DetailSex && strings.Contains(string(raw), c.Value) {
			t.Errorf("the summary holds %q: %s", c.Value, raw)
		}
	}
	s := b.Summary(noon)
	if s.Initials != "R. C." || s.AgeBand != "6-17" || s.Region != "33.07" || s.Pages != 1 || s.Bytes != 1234 || s.Number != b.Case.Number {
		t.Errorf("summary %+v", s)
	}
}

func FuzzBundle(f *testing.F) {
	raw, err := json.Marshal(bundle())
	if err != nil {
		f.Fatal(err)
	}
	f.Add(raw)
	f.Add([]byte(`{"format":1,"notes":[{}]}`))
	f.Fuzz(func(t *testing.T, raw []byte) {
		var b caseload.Bundle
		if json.Unmarshal(raw, &b) != nil || len(b.Check()) > 0 {
			return
		}
		if !domain.IsID(b.Case.Handle) || !domain.IsBalai(b.Balai) || !b.Case.Stage.Valid() || b.Person.ID != b.Case.Person {
			t.Fatalf("passed the check: %+v", b)
		}
		for _, n := range b.Notes {
			if !domain.IsID(string(n.ID)) || n.Text == "" {
				t.Fatalf("passed the check: %+v", n)
			}
		}
		b.Summary(noon)
		domain.EntryOf(b.Case, b.Person)
		domain.Doubts(b.Case, b.Person, noon)
	})
}
