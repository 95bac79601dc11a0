package leaks_test

import (
	"encoding/json"
	"fmt"
	"slices"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// askForAbsentees has the other balai ask for each of some people, and returns what it then has: the tracing in
// each of its cases, and how many messages have come.
func (w *world) askForAbsentees(people map[string]*person) facts {
	mgl, lead, told := w.cluster.Of(away), w.writers["lead@"+away], facts{}
	var asked []*person
	for _, absentee := range people {
		p := w.newPerson(ordinaryEpisode, "asked for as "+absentee.name, false)
		p.knows["name"], p.knows["nikClaim"] = absentee.knows["name"], absentee.knows["nikClaim"]
		w.tell(p, "asked for")
		asked = append(asked, p)
	}
	// Somebody who is known is asked for last. Once that has matched, all questions before it were looked up.
	known := w.newPerson(ordinaryEpisode, "known", true)
	w.tell(known, "arrival", "asked for", "recognised")
	w.stopIfFailed()
	for _, p := range append(asked, known) {
		var body any
		if err := json.Unmarshal(lead.get(rest+"/cases/"+p.knows["there"]+"/tracing").body, &body); err != nil {
			w.t.Fatal(err)
		}
		told.add("tracing", body)
	}
	for _, p := range people {
		if got := w.writers["head"].get(rest + "/cases/" + p.knows["cases"] + "/tracing"); got.ok() && got.text("contacts.first.id") != "" {
			w.t.Errorf("a question has found %s", p.name)
		}
	}
	mgl.Stop()
	mgl.Inside(func(tx domain.Tx) error {
		receipts, err := stored.JSON(table.CourierReceipts).Rows(tx, domain.NodeOwner)
		told[[2]string{"messages", fmt.Sprint(len(receipts))}]++
		return err
	})
	mgl.Start()
	return told
}

func compareWires(t *testing.T, without, with facts) {
	for _, place := range slices.Compact(slices.Sorted(slices.Values(without.differFrom(with)))) {
		t.Errorf("the balai that asks can tell the two worlds apart by %s:\n%v\n%v", place, without, with)
	}
}
