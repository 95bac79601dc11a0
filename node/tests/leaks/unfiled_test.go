package leaks_test

import (
	"encoding/json"
	"net/http"
	"strings"
	"testing"

	"serasi/node/care/fieldwork"
	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// These markers are protected by no confidential case: they wait outside any case, or stand in an ordinary one.
// The stories are short, so a supervisor without a grant opens every address instead of a sample.
func TestWaitingEntriesAndEditedFormsLeakNoMarker(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testWaitingEntriesAndEditedForms)
}

func testWaitingEntriesAndEditedForms(t *testing.T) {
	w := newWorld(t)
	b := w.cluster.Of(home)
	hidden := append(w.leaveEntriesWaiting(), w.editAnsweredForm()...)
	w.stopIfFailed()

	here := w.staffAtlas()
	w.explore(b, here)
	now := round{w, func(p *person, by *account, seen string) string {
		if p.fate != nil && p.fate.hiddenFrom(by, seen) {
			return p.name
		}
		return ""
	}}
	supervisor := w.reader("supervisor")
	supervisor.openBrowser()
	for _, at := range here.addresses {
		if at.of != w.common {
			now.open(supervisor, w.newAtlas(nil), at)
		}
		if strings.HasPrefix(at.url, rest+"/field/entries/") {
			w.allowed().open(w.writers["lead"], w.newAtlas(nil), at)
		}
	}
	now.search(supervisor)
	w.reader("head").openBrowser()
	now.ask(w.reader("head"))
	report(t, w.hits.unlisted(nil))

	for _, word := range hidden {
		if !w.wasSeen(word, "lead") {
			t.Errorf("not even its writer finds %s: the test is blind there", w.markers.in([]byte(word))[0].written)
		}
	}
	t.Logf("%d markers, %d reads", len(w.markers), w.reads.Load())
	w.cluster.Check()
}

func (w *world) wasSeen(word, by string) bool {
	m := w.markers.in([]byte(word))[0]
	return w.sights.all[hit{m.of.name, m.written, "call", by}]
}

// leaveEntriesWaiting returns the markers of two people's phone entries. One person has a confidential case, which the
// entries only match. The other has no case, and only the assessment among the entries names HIV.
func (w *world) leaveEntriesWaiting() (words []string) {
	b := w.cluster.Of(home)
	b.AllowFieldWork()
	phone := b.TakeAlong("worker")
	send := func(e fieldwork.FieldEntry) string {
		sealed := phone.Seal(e)
		sealed.Clock = sealed.Clock.AddDate(0, 0, -400) // a wrong clock makes each entry wait
		var receipt fieldwork.FieldReceipt
		b.Must("worker", http.MethodPost, "/field/entries", sealed, &receipt)
		return receipt.Entry
	}
	meet := func(p *person) (registration string) {
		visit := w.markers.word(p, "sendFieldEntry(visit).text")
		registration = send(fieldwork.FieldEntry{Kind: fieldwork.KindPerson, Values: forms.Values{
			"name": {p.knows["name"]}, "nik": {p.knows["nik"]}, "urgency": {"24h"}, "cluster": {"anak"}, "age": {"9"},
		}})
		send(fieldwork.FieldEntry{Kind: fieldwork.KindVisit, Parent: registration, Values: forms.Values{"text": {visit}}})
		words = append(words, p.knows["nik"], visit)
		return registration
	}
	known := w.newPerson(&fate{secretAtOnce: true, hiddenFrom: everyReader}, "entries that match a confidential case", true)
	w.tell(known, "arrival")
	meet(known)
	child := w.newPerson(&fate{hiddenFrom: everyReader}, "entries with a confidential answer", true)
	send(fieldwork.FieldEntry{
		Kind: fieldwork.KindForm, Parent: meet(child), Form: "F3/1", Answers: map[string]forms.Values{"anak": {"ampk": {"07"}}},
	})
	return words
}

// editAnsweredForm returns the markers of two answers in an ordinary case. After they were given, the section of one
// became confidential, and the question of the other moved into that section.
func (w *world) editAnsweredForm() []string {
	label := func(text string) domain.Label { return domain.Label{ID: text, EN: text} }
	question := func(key string) forms.Field { return forms.Field{Key: key, Label: label(key), Kind: forms.FieldText} }
	form := forms.Form{Code: "X", From: "2020-01-01", Title: label("Rumah"), Sections: []forms.Section{
		{Key: "uji", Title: label("Uji"), Fields: []forms.Field{question("hasil")}},
		{Key: "rumah", Title: label("Rumah"), Fields: []forms.Field{question("atap"), question("obat")}},
	}}
	b := w.cluster.Of(home)
	b.Must("supervisor", http.MethodPost, "/forms", form, nil)

	p := w.newPerson(ordinaryEpisode, "ordinary", false)
	w.tell(p, "arrival")
	answers := &person{name: "answers to an edited form", fate: &fate{hiddenFrom: everyReader}}
	tightened, moved := w.markers.word(answers, "saveSection(tightened)"), w.markers.word(answers, "saveSection(moved)")
	open := w.markers.word(p, "saveSection(ordinary)")
	w.write(p, step{call: "beginSheet", hints: `{"form":"X"}`})
	for section, values := range map[string]forms.Values{"uji": {"hasil": {tightened}}, "rumah": {"atap": {open}, "obat": {moved}}} {
		hints, _ := json.Marshal(map[string]any{"values": values}) // plain values
		w.write(p, step{call: "saveSection", arguments: "section=" + section, hints: string(hints)})
	}

	form.Sections[0].Class, form.Sections[0].Confidentiality = domain.Secret, domain.SecretHIV
	form.Sections[0].Fields, form.Sections[1].Fields = []forms.Field{question("hasil"), question("obat")}, []forms.Field{question("atap")}
	b.Must("supervisor", http.MethodPost, "/forms", form, nil)

	sheet := p.expand(rest + "/cases/$cases/forms/$forms")
	w.links = append(w.links, sheet)
	w.allowed().note(w.writers["lead"], "getSheet", w.writers["lead"].get(sheet))
	w.allowed().note(w.reader("supervisor"), "getSheet", w.reader("supervisor").get(sheet))
	if !w.wasSeen(open, "supervisor") {
		w.t.Error("the supervisor does not read the answer that stayed ordinary")
	}
	return []string{tightened, moved}
}
