package web_test

import (
	"context"
	"testing"

	"serasi/node/casework"
	"serasi/node/courier"
	"serasi/node/peer"
	"serasi/node/room"
	"serasi/node/tracing"
)

// newTracing has one other balai, which never says anything.
func (r *rooms) newTracing() *tracing.Service {
	both := func() []casework.BalaiCode { return []casework.BalaiCode{"SRK", "MGL"} }
	post, err := courier.New(courier.Config{
		Self: "SRK", Store: r.shelf, Members: both, NewID: r.newID, Clock: r.clock,
		Tell: func(context.Context, casework.BalaiCode, []byte) error { return nil },
	})
	r.ok(err)
	s, err := tracing.New(tracing.Config{
		Base:  room.Base{Guard: casework.Guard{Store: r.shelf, Gate: r.gate, Trail: noTrail{}}, Balai: "SRK", Zone: wib, Clock: r.clock, NewID: r.newID},
		Cases: r.load, Courier: post, Members: both, Peers: struct{ peer.Fetcher }{}, // no other balai answers
		Phone:  func(casework.BalaiCode) string { return "0271 000" },
		State:  func([]byte) error { return nil },
		Stated: func() map[casework.BalaiCode][]byte { return nil },
	})
	r.ok(err)
	return s
}

func TestTracingOnItsPages(t *testing.T) {
	w := newStrictWorld(t, ani)
	in := casework.Intake{Claims: []casework.Claim{named("Sutinah")}, PPKS: []string{"08"}, Urgency: casework.NotUrgent, Basis: casework.ByPublicTask}
	c, _, _, err := w.load.Open(t.Context(), ani, in)
	w.ok(err)
	at := "/kasus/" + string(c.ID) + "/telusur"
	w.see(w.post(at, "basis", "consent"), "perlu disertai tahun lahir")
	w.post(at, "basis", "consent", "year", "1955")
	w.post(at+"/pengumuman", "kind", "found", "sex", "P", "age", "75+", "province", "33", "month", "2020-02")
	w.see(w.get(at), "Pertanyaan sedang dikirim", "Perempuan, 75 tahun ke atas", "Ditemukan di Jawa Tengah, Februari 2020")
	w.post(at+"/kehendak", "unwilling", "1")
	w.see(w.get(at), "Ia tidak mau dicari. Ia tidak ditanyakan")
	w.see(w.get("/telusur"), "Tidak ada pengumuman")
}

func TestAQuestionIsOfferedForSomebodyWithoutPapers(t *testing.T) {
	w := newStrictWorld(t, ani)
	w.post("/kasus/baru", "name", "Sutinah", "urgency", "normal", "basis", "vital interest", "standing", "stated")
	w.see(w.get("/kasus/terdaftar"), "Tanyakan apakah ia dikenal di balai lain", "/telusur")

	nik := casework.Claim{Kind: casework.ClaimNIK, Value: "3372014107550001", Standing: casework.Documented}
	for offered, c := range map[bool]casework.Case{true: w.open(casework.NotUrgent, named("Karto")), false: w.open(casework.NotUrgent, named("Wagirah"), nik)} {
		if w.get("/kasus/"+string(c.ID)).has("Dikenal di balai lain?") != offered {
			t.Errorf("the first page offers a question: want %v", offered)
		}
		w.see(w.get("/kasus/"+string(c.ID)+"/orang"), "Dikenal di balai lain?")
	}
}
