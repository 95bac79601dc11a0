package importexport_test

import (
	"fmt"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/office/importexport"
	"serasi/node/platform/access"
)

func TestAColleagueReadsNoSecretRow(t *testing.T) {
	w := newWorld(t)
	w.run()
	u := w.upload("Nama;PPKS;Tgl lahir\nSiti;16;entah\nAndi;08;entah\n")
	granted := head
	granted.Grants = []domain.ConfidentialityGroup{domain.SecretHIV}
	for _, tt := range []struct {
		by    domain.Actor
		reads bool
	}{{chief, true}, {granted, true}, {head, false}} {
		page, err := w.desk.Rows(t.Context(), tt.by, u.ID, "", "", 10)
		w.must(err)
		file, err := w.desk.Corrections(t.Context(), tt.by, u.ID, domain.Indonesian)
		w.must(err)
		for _, text := range []string{fmt.Sprint(page), string(file.Content)} {
			if strings.Contains(text, "Siti") != tt.reads || !strings.Contains(text, "Andi") {
				t.Errorf("%v with grants %v reads %s", tt.by.Roles, tt.by.Grants, text)
			}
		}
	}
}

func TestPapersOfASecretPersonGoToNoNamesake(t *testing.T) {
	w := newWorld(t)
	w.run()
	people := w.upload("Nama;PPKS;Tgl lahir\nSiti;16;22-03-1990\nSiti;08;25-11-1950\n")
	if u := w.start(people, importexport.RunChoice{Doubles: true}); u.Opened != 2 {
		t.Fatalf("%+v", w.rows(u, ""))
	}
	if u := w.uploadOf(importexport.OfDocuments, folderOfSiti); u.Good != 0 {
		t.Errorf("%+v", w.rows(u, ""))
	}
}

func TestSecretDoublesAreShownWithTheGrantOnly(t *testing.T) {
	w := newWorld(t)
	w.run()
	w.secretSiti()
	const file = "Nama\nSiti\n"
	without := w.upload(file)
	w.put(table.Grants, "", string(chief.User), access.Grant{User: chief.User, Group: domain.SecretHIV, Until: w.now.AddDate(0, 0, 1)})
	with := w.upload(file)
	ofColleague, err := w.desk.Upload(t.Context(), head, "", "x", strings.NewReader(file))
	w.must(err)
	page, err := w.desk.Rows(t.Context(), head, with.ID, "", "", 1)
	w.must(err)
	got := fmt.Sprint(without.Doubles, with.Doubles, w.remap(ofColleague, importexport.Mapping{}).Doubles, page.Items[0].Cells, page.Items[0].Twins)
	if got != "0 1 0 [] []" {
		t.Error(got)
	}
	if _, err := w.desk.Map(t.Context(), head, with.ID, with.Version, importexport.Mapping{Targets: with.Targets, Defaults: with.Defaults}); !isKind(err, domain.Forbidden) {
		t.Errorf("a second dry run would open the closed row: %v", err)
	}
}

func TestARowHasTheProtectionOfItsMatchBeforeTheDryRun(t *testing.T) {
	w := newWorld(t)
	w.secretSiti()
	w.put(table.Grants, "", string(chief.User), access.Grant{User: chief.User, Group: domain.SecretHIV, Until: w.now.AddDate(0, 0, 1)})
	u, err := w.desk.Upload(t.Context(), chief, "", "daftar", strings.NewReader("Nama\nSiti\nAndi\n"))
	w.must(err)
	granted := head
	granted.Grants = []domain.ConfidentialityGroup{domain.SecretHIV}
	for _, by := range []domain.Actor{head, granted} {
		page, err := w.desk.Rows(t.Context(), by, u.ID, "", "", 10)
		w.must(err)
		if text := fmt.Sprint(page); strings.Contains(text, "Siti") != (by.Grants != nil) || !strings.Contains(text, "Andi") {
			t.Errorf("with grants %v the head reads %s", by.Grants, text)
		}
	}
	_, err = w.desk.Map(t.Context(), head, u.ID, u.Version, importexport.Mapping{Targets: u.Targets, Defaults: u.Defaults})
	if !isKind(err, domain.Forbidden) {
		t.Errorf("other columns could open the closed row: %v", err)
	}
	u = w.dryRun(u, nil)
	if _, err := w.desk.Start(t.Context(), head, u.ID, u.Version, importexport.RunChoice{Doubles: true}); !isKind(err, domain.Forbidden) {
		t.Errorf("the closed row would become a case that the head reads: %v", err)
	}
	if u = w.finished(w.desk.Start(t.Context(), granted, u.ID, u.Version, importexport.RunChoice{Doubles: true})); u.Opened != 2 {
		t.Errorf("with the grant, %d rows were imported", u.Opened)
	}
}

func TestAnImportedRowFollowsItsCase(t *testing.T) {
	w := newWorld(t)
	u := w.importNow("", "Nama\nSiti\n")
	c := w.file(w.rows(u, "")[0].Case).Case
	c.Confidentiality = []domain.ConfidentialityGroup{domain.SecretHIV}
	w.put(table.Cases, c.ID, string(c.ID), c)
	page, err := w.desk.Rows(t.Context(), head, u.ID, "", "", 10)
	w.must(err)
	if text := fmt.Sprint(page); strings.Contains(text, c.Number) {
		t.Errorf("the head reads %s", text)
	}
}
