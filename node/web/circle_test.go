package web_test

import (
	"regexp"
	"testing"

	"serasi/node/caseload"
	"serasi/node/casework"
)

func TestTheOldAddressesLeadToThePeople(t *testing.T) {
	w := newStrictWorld(t, ani)
	at := "/kasus/" + string(w.open(casework.NotUrgent, named("Slamet")).ID)
	for _, old := range []string{"/anggota", "/kerabat", "/tim", "/kode"} {
		if a := w.get(at + old); a.Request.URL.Path != at+"/orang" || !a.has("Tim di balai") {
			t.Errorf("%s leads to %s", old, a.Request.URL)
		}
	}
	for _, table := range []string{"/anggota", "/kerabat"} {
		if a := w.get(at + table + "?bentuk=csv"); a.Request.URL.Path != at+table {
			t.Errorf("the table of %s leads to %s", table, a.Request.URL)
		}
	}
}

func TestSomebodyIsAddedAskedAboutAndBarred(t *testing.T) {
	w := newStrictWorld(t, ani)
	id := w.open(casework.NotUrgent, named("Slamet")).ID
	at := "/kasus/" + string(id) + "/orang"
	w.see(w.post(at, "buat", "tambah", "phone", "0800 1"), "Ada yang perlu diperbaiki", "0800 1")
	w.see(w.post(at, "buat", "tambah", "name", "Sri", "phone", "0800 1"), "tel:08001", "Belum ada izin mengabari")
	circle, err := w.load.Circle(t.Context(), ani, id, casework.Indonesian)
	w.ok(err)
	sri := string(circle.People[0].ID)
	asking := w.get(at + "?tanya=" + sri)
	if w.see(asking, "Tanyakan kepada Slamet", "Bolehkah kami mengabari Sri"); regexp.MustCompile(`<input[^>]* checked`).MatchString(asking.body) {
		t.Error("an answer is chosen beforehand")
	}
	answer := []string{"buat", "tanya", "orang", sri, "answer", "health", "givenBy", "person"}
	w.see(w.post(at, answer...), "Cara ia menjawab: pilih salah satu")
	given := w.post(at, append(answer, "how", "spoken")...)
	if w.see(given, "Sri boleh tahu juga kesehatannya", "lisan", "Beri kode"); given.has("direkam") {
		t.Error("a spoken consent reads as a recording")
	}
	change := []string{"buat", "ubah", "orang", sri, "name", "Sri", "phone", "0800 1"}
	if barred := w.post(at, append(change, "_versi", "2", "barred", "1")...); barred.has("0800 1") || barred.has("Sri boleh tahu") {
		t.Error("a barred contact keeps her telephone or her consent")
	}
	w.see(w.post(at, append(change, "_versi", "2")...), `name="barred" value="1" checked`)
}

func TestAGuardianWhoDiedKeepsALine(t *testing.T) {
	w := newStrictWorld(t, ani)
	born := func(name, year string) casework.CaseID {
		return w.open(casework.NotUrgent, named(name), casework.Claim{Kind: casework.ClaimBorn, Value: year, Standing: casework.Stated}).ID
	}
	child, aunt, baby := born("Rizal", "2015"), born("Sumarni", "1970"), born("Arif", "2025")
	at := "/kasus/" + string(child)
	doubted := []string{"q", "arif", "other", string(baby), "kind", "parent"}
	w.see(w.post(at+"/kerabat", doubted...), "umur mereka tidak cocok", `name="sure"`)
	w.see(w.post(at+"/kerabat", append(doubted, "sure", "1")...), "Umur mereka tidak cocok", "Juga dilayani di sini")
	w.post(at+"/kerabat", "other", string(aunt), "kind", "guardian")
	_, err := w.load.RecordDeath(t.Context(), ani, aunt, caseload.DeathReport{Day: "2026-11-22"})
	w.ok(err)
	w.see(w.get(at+"/orang"), "Sumarni", "Meninggal pada", "Sekarang tidak ada wali")
	if a := w.post(at+"/orang", "buat", "tambah", "name", "Pakde", "guardian", "1"); a.has("tidak ada wali") || !a.has("Meninggal pada") {
		t.Error("with a new guardian the page still asks for one, or has forgotten the old")
	}
}
