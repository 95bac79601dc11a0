package pages_test

import (
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/tests/webtest"
)

func TestAChoiceThatIsMissingIsAskedForInWords(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	w.See(w.Post(w.At+"/persetujuan", "answer", "agrees", "scope", "sharing"),
		"Cara menjawab”: pilih salah satu.", "Yang menjawab”: pilih salah satu.")
	w.See(w.Post(w.At+"/tahap", "_versi", "1"), "tahap”: pilih salah satu.", "Hanya bila layanan berakhir lebih awal")
}

func TestAFormHasWordsForADraftThatIsRefused(t *testing.T) {
	w := webtest.NewCaseWorld(t)
	w.See(w.Ask(w.At+"/catatan"), `data-refused="Draf tidak dapat disimpan`)
}

func TestTheCounterBeginsWithASearch(t *testing.T) {
	w := webtest.NewStrict(t, webtest.Actor(0xa4, "Loket", domain.FrontDesk))
	w.See(w.Get("/"), `type="search"`, "Buka loket")
}

// Three days are longer than the one working day that an ordinary case has at the door.
func TestUrgentIsNeverDueLater(t *testing.T) {
	for day := range 7 {
		r := webtest.NewServices(t)
		r.Now = webtest.Noon.AddDate(0, 0, day)
		var before domain.Day
		for _, urgency := range []domain.Urgency{domain.Within24h, domain.Within3d, domain.NotUrgent} {
			file, err := r.Cases.Care().File(t.Context(), webtest.Ani, r.OpenCase(urgency).ID, care.PartTasks)
			r.OK(err)
			if due := file.Dues[0].Due; due < before {
				t.Errorf("on %s, %s is due on %s and what is more urgent on %s", r.Now.Weekday(), urgency, due, before)
			}
			before = file.Dues[0].Due
		}
	}
}
