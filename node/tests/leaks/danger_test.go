package leaks_test

import (
	"encoding/json"
	"net/url"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/tests/nodetest/virtual"
)

// dangerWords are all ways in which a page or a call says that somebody is marked, in small letters.
var dangerWords = func() []string {
	all := []string{`"dangers":[`, `"signs":[`, "tanda bahaya", "tanda risiko tinggi"}
	for _, kind := range danger.Kinds {
		for _, lang := range []domain.Language{domain.Indonesian, domain.English} {
			all = append(all, kind.Name().In(lang), strings.ToLower(danger.Advice([]danger.Kind{kind}, lang)))
		}
	}
	return slices.Compact(slices.Sorted(slices.Values(all)))
}()

// dangersIn returns each of the dangerWords as often as it stands in an answer. A mark is made of codes, so it takes no marker.
func dangersIn(body []byte) (found []string) {
	text := strings.ToLower(string(body))
	for _, words := range dangerWords {
		found = append(found, slices.Repeat([]string{words}, strings.Count(text, words))...)
	}
	return found
}

// Those whom a person is afraid of can be relatives, or know somebody at a partner. So the public port
// has no word of a mark, and shows the same before and after it is lowered.
func TestNoCodeAndNoPartnerShowsAMarkOfDanger(t *testing.T) {
	virtual.Test(t, testNoCodeAndNoPartnerShowsAMarkOfDanger)
}

func testNoCodeAndNoPartnerShowsAMarkOfDanger(t *testing.T) {
	w := newWorld(t)
	p := w.newPerson(ordinaryEpisode, "in danger", true)
	w.tell(p, "beds", "arrival", "care", "office", "side doors", "news of health")
	w.stopIfFailed()
	lead, partner, file := w.writers["lead"], w.writers["partner"], p.knows["cases"]
	if found := dangersIn(lead.get("/kasus/" + file).body); !slices.Contains(found, danger.SuicidePlan.Name().In(domain.Indonesian)) {
		t.Fatalf("the lead finds only %q: the test is blind", found)
	}

	var holders []*account
	for _, code := range p.codes {
		holder := visitor(t, "code@public", partner.balai, partner.origin)
		holder.get("/status") // a browser that keeps cookies is left with the code
		holder.submit("/status", url.Values{"code": {code}})
		holders = append(holders, holder)
	}
	read := func() map[reading]answer {
		all := map[reading]answer{}
		for i, holder := range holders {
			all[reading{holder.name, "/status", p.codes[i]}] = holder.get("/status")
		}
		for _, page := range strings.Fields(p.expand("/meja /meja/surat/$outside /meja/kiriman/$inbound")) {
			all[reading{partner.name, page, page}] = partner.get(page)
		}
		return all
	}
	read() // the desk says once that the draft was saved
	marked := read()
	for _, at := range []reading{{"code@public", "/status", p.codes[len(p.codes)-1]}, {partner.name, "/meja", "/meja"}} {
		if !strings.Contains(string(marked[at].body), "mendapat tempat tidur") {
			t.Errorf("%s has no news of the person at %s: the test is blind", at.by, at.route)
		}
	}
	w.lowerEverySign(file)
	for at, after := range read() {
		before := marked[at]
		if !before.ok() || strings.Contains(string(before.body), "16 huruf dan angka") {
			t.Errorf("%s is refused at %s, or asked for the code again: %d", at.by, at.route, before.status)
		}
		if found := dangersIn(before.body); found != nil {
			t.Errorf("%s reads %q at %s", at.by, found, at.route)
		}
		if places := factsOf(at.route, before).differFrom(factsOf(at.route, after)); places != nil {
			t.Errorf("%s can tell at %s that the mark was lowered: %q", at.by, at.route, places)
		}
	}
	w.cluster.Check()
}

func (w *world) lowerEverySign(id string) {
	head, address := w.writers["head"], rest+"/cases/"+id+"/danger"
	var view struct{ Mark danger.Mark }
	if err := json.Unmarshal(head.get(address).body, &view); err != nil {
		w.t.Fatal(err)
	}
	lowering := danger.Lowering{Reason: danger.Slip, Words: "salah isi, sudah diperiksa lagi"}
	for _, sign := range view.Mark.Signs {
		lowering.Signs = append(lowering.Signs, sign.ID)
	}
	body, _ := json.Marshal(lowering) // plain values
	if got := head.post(address+"/lower", string(body)); !got.ok() || got.value("signs") != nil {
		w.t.Fatalf("the mark is not lowered: %d %.600s", got.status, got.body)
	}
}
