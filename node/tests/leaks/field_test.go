package leaks_test

import (
	"encoding/json"
	"fmt"
	"time"

	"serasi/node/care/fieldwork"
	"serasi/node/cases/phoneseal"
	"serasi/node/domain"
	"serasi/node/domain/forms"
)

// sendFromField hands in two sealed visits with markers. One is filed, and one waits because of the phone's clock.
func (w *world) sendFromField(p *person, s step) {
	lead, now := w.writers["lead"], time.Now()
	for i, use := range []string{"filed", "waiting"} {
		clock := now.AddDate(0, 0, i)
		w.sent++
		plain, _ := json.Marshal(fieldwork.FieldEntry{
			ID: fmt.Sprintf("%032x", w.sent), Kind: fieldwork.KindVisit, Pack: p.knows["packs"], Case: domain.CaseID(p.knows["cases"]),
			At: now, Written: now, Values: forms.Values{"text": {w.markers.word(p, "sendFieldEntry("+use+").text")}},
		})
		sealed, err := phoneseal.Seal(p.knows["sealKey"], fieldwork.SealPurpose, p.expand("$lead"), plain)
		body, _ := json.Marshal(map[string]any{"writer": p.expand("$lead"), "sealed": sealed, "clock": clock})
		if got := lead.post(rest+"/field/entries", string(body)); err != nil || !got.ok() {
			w.t.Errorf("%s: %v, %d %.300s", s.at, err, got.status, got.body)
		}
	}
	var waiting domain.Page[fieldwork.WaitingEntry]
	if err := json.Unmarshal(lead.get(rest+"/field/entries").body, &waiting); err != nil {
		w.t.Fatal(err)
	}
	own, _ := domain.First(waiting.Items, func(e fieldwork.WaitingEntry) bool { return string(e.Case) == p.knows["cases"] })
	p.knows["fieldEntry"] = own.ID
}
