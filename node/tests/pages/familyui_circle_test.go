package pages_test

import (
	"regexp"
	"testing"

	"serasi/node/cases/caseload"
	"serasi/node/domain"
	"serasi/node/tests/webtest"
)

func TestTheAddressesOfFormsAndTablesLeadToThePeople(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	at := "/kasus/" + string(w.OpenCase(domain.NotUrgent, webtest.Named("Slamet")).ID)
	for _, old := range []string{"/anggota", "/kerabat", "/tim", "/kode"} {
		if a := w.Get(at + old); a.Request.URL.Path != at+"/orang" || !a.Has("Tim di balai") {
			t.Errorf("%s leads to %s", old, a.Request.URL)
		}
	}
	for _, table := range []string{"/anggota", "/kerabat"} {
		if a := w.Get(at + table + "?bentuk=csv"); a.Request.URL.Path != at+table {
			t.Errorf("the table of %s leads to %s", table, a.Request.URL)
		}
	}
}

func TestSomebodyIsAddedAskedAboutAndBarred(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	id := w.OpenCase(domain.NotUrgent, webtest.Named("Slamet")).ID
	at := "/kasus/" + string(id) + "/orang"
	w.See(w.Post(at, "buat", "tambah", "phone", "0800 1"), "Ada yang perlu diperbaiki", "0800 1")
	w.See(w.Post(at, "buat", "tambah", "name", "Sri", "phone", "0800 1"), "tel:08001", "Belum ada izin memberi informasi")
	circle, err := w.Cases.Circle(t.Context(), webtest.Ani, id, domain.Indonesian)
	w.OK(err)
	sri := string(circle.People[0].ID)
	asking := w.Get(at + "?tanya=" + sri)
	if w.See(asking, "Tanyakan kepada Slamet",
		"Bolehkah kami memberi tahu Sri"); regexp.MustCompile(`<input[^>]* checked`).MatchString(asking.HTML) {
		t.Error("an answer is chosen beforehand")
	}
	answer := []string{"buat", "tanya", "orang", sri, "answer", "health", "givenBy", "person"}
	w.See(w.Post(at, answer...), "Cara menjawab”: pilih salah satu.")
	given := w.Post(at, append(answer, "how", "spoken")...)
	if w.See(given, "Sri boleh tahu juga kesehatannya", "lisan", "Beri kode"); given.Has("direkam") {
		t.Error("a spoken consent reads as a recording")
	}
	change := []string{"buat", "ubah", "orang", sri, "name", "Sri", "phone", "0800 1"}
	if barred := w.Post(at, append(change, "_versi", "2", "barred", "1")...); barred.Has("0800 1") || barred.Has("Sri boleh tahu") {
		t.Error("a barred contact keeps her telephone or her consent")
	}
	w.See(w.Post(at, append(change, "_versi", "2")...), `name="barred" value="1" checked`)
}

func TestAGuardianWhoDiedKeepsALine(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Ani)
	born := func(name, year string) domain.CaseID {
		return w.OpenCase(domain.NotUrgent, webtest.Named(name),
			domain.IdentityDetail{Kind: domain.DetailBorn, Value: year, Standing: domain.Stated}).ID
	}
	child, aunt, baby := born("Rizal", "2015"), born("Sumarni", "1970"), born("Arif", "2025")
	at := "/kasus/" + string(child)
	doubted := []string{"q", "arif", "other", string(baby), "kind", "parent"}
	w.See(w.Post(at+"/kerabat", doubted...), "umur mereka tidak cocok", `name="sure"`)
	w.See(w.Post(at+"/kerabat", append(doubted, "sure", "1")...), "Umur mereka tidak cocok", "Juga dilayani di sini")
	w.Post(at+"/kerabat", "other", string(aunt), "kind", "guardian")
	_, err := w.Cases.RecordDeath(t.Context(), webtest.Ani, aunt, caseload.DeathReport{Day: "2026-11-22"})
	w.OK(err)
	w.See(w.Get(at+"/orang"), "Sumarni", "Meninggal pada", "Sekarang tidak ada wali")
	if a := w.Post(at+"/orang", "buat", "tambah", "name", "Pakde", "guardian", "1"); a.Has("tidak ada wali") || !a.Has("Meninggal pada") {
		t.Error("with a new guardian the page still asks for one, or has forgotten the old")
	}
}
