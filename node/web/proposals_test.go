package web_test

import (
	"testing"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/programme"
	"serasi/node/room"
)

func (r *rooms) newProposals() *programme.Service {
	proposals, err := programme.New(programme.Config{
		Base: room.Base{
			Guard: casework.Guard{Store: r.shelf, Gate: r.gate, Trail: access.Trail{Clock: r.clock}},
			Balai: "SRK", Clock: r.clock, Zone: wib, NewID: r.newID,
		},
		Cases:   r.load,
		Letters: r.letters,
	})
	r.ok(err)
	return proposals
}

func TestOwnListsReachThePages(t *testing.T) {
	w := newCareWorld(t)
	w.become(supervisor)
	w.see(w.post("/daftar-balai", "_versi", "0", "programmes", "Jamkesda\nPKH"), "baris 2 (PKH)")
	w.see(w.send("/daftar-balai", "/daftar-balai", "_versi", "0", "programmes", "Jamkesda", "laws.0.code", "Perda 9/2020",
		"laws.0.title", "Disabilitas", "laws.0.from.d", "1", "laws.0.from.m", "2", "laws.0.from.y", "2020"), "Perda 9/2020")
	w.see(w.ask("/bantuan/dasar"), "Perda 9/2020", "UU 11/2009", "UU 5/2014", "UU 20/2023")
	w.see(w.ask(w.at+"/program/baru"), "Jamkesda")
	w.see(w.ask("/bantuan/istilah"), "Sentra Layanan Sosial", "SLRT", "Puskesos", "Single Referral Point")
}

func TestAGoalMayBeHabilitation(t *testing.T) {
	w := newCareWorld(t)
	w.see(w.send(w.at+"/rencana/tujuan", w.at+"/rencana", "_versi", "0", "kind", "habilitasi", "problem", "a", "aim", "b",
		"component", "K4a", "activity", "c", "base", "harian",
		"from.d", "1", "from.m", "1", "from.y", "2026", "until.d", "1", "until.m", "1", "until.y", "2027"), "Habilitasi")
}
