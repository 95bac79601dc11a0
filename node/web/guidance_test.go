package web_test

import (
	"testing"

	"serasi/node/casework"
	"serasi/node/casework/care"
)

func TestAChoiceThatIsMissingIsAskedForInWords(t *testing.T) {
	w := newCaseWorld(t)
	w.see(w.post(w.at+"/persetujuan", "scope", "sharing"), "Cara ia menjawab: pilih salah satu", "Yang menjawab: pilih salah satu")
	w.see(w.post(w.at+"/tahap", "_versi", "1"), "tahap: pilih salah satu", "Hanya bila layanan berakhir lebih awal")
}

func TestAFormHasWordsForASessionThatEnded(t *testing.T) {
	w := newCaseWorld(t)
	w.see(w.ask(w.at+"/catatan"), `data-ended="Sesi`)
}

func TestTheCounterBeginsWithASearch(t *testing.T) {
	w := newStrictWorld(t, actor(0xa4, "Loket", casework.FrontDesk))
	w.see(w.get("/"), `type="search"`, "Buka loket")
}

// Three days are longer than the one working day that an ordinary case has at the door.
func TestUrgentIsNeverDueLater(t *testing.T) {
	for day := range 7 {
		r := newRooms(t)
		r.now = noon.AddDate(0, 0, day)
		var before casework.Day
		for _, urgency := range []casework.Urgency{casework.Within24h, casework.Within3d, casework.NotUrgent} {
			file, err := r.load.Care().File(t.Context(), ani, r.open(urgency).ID, care.PartTasks)
			r.ok(err)
			if due := file.Dues[0].Due; due < before {
				t.Errorf("on %s, %s is due on %s and what is more urgent on %s", r.now.Weekday(), urgency, due, before)
			}
			before = file.Dues[0].Due
		}
	}
}
