package web_test

import (
	"testing"

	"serasi/node/casework"
)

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
