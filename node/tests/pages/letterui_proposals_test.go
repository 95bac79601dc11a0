package pages_test

import (
	"testing"

	"serasi/node/tests/webtest"
)

func TestOwnListsReachThePages(t *testing.T) {
	w := webtest.NewCareWorld(t)
	w.Become(webtest.Supervisor)
	w.See(w.Post("/daftar-balai", "_versi", "0", "programmes", "Jamkesda\nPKH"), "baris 2 (PKH)")
	w.See(w.Send("/daftar-balai", "/daftar-balai", "_versi", "0", "programmes", "Jamkesda", "laws.0.code", "Perda 9/2020",
		"laws.0.title", "Disabilitas", "laws.0.from.d", "1", "laws.0.from.m", "2", "laws.0.from.y", "2020"), "Perda 9/2020")
	w.See(w.Ask("/bantuan/dasar"), "Perda 9/2020", "UU 11/2009", "UU 5/2014", "UU 20/2023")
	w.See(w.Ask(w.At+"/program/baru"), "Jamkesda")
	w.See(w.Ask("/bantuan/istilah"), "Sentra Layanan Sosial", "SLRT", "Puskesos", "Single Referral Point")
}

func TestAGoalMayBeHabilitation(t *testing.T) {
	w := webtest.NewCareWorld(t)
	w.See(w.Send(w.At+"/rencana/tujuan", w.At+"/rencana", "_versi", "0", "kind", "habilitasi", "problem", "a", "aim", "b",
		"component", "K4a", "activity", "c", "base", "harian",
		"from.d", "1", "from.m", "1", "from.y", "2026", "until.d", "1", "until.m", "1", "until.y", "2027"), "Habilitasi")
}
