package features_test

import (
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"

	"serasi/node/care/fieldwork"
	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/tests/nodetest"
)

// contact asks for changes as the page does, and stores them in the phone's pack.
func (b fieldBalai) contact(login string, p *nodetest.Phone, entries ...string) (changes fieldwork.FieldChanges) {
	b.t.Helper()
	have := []string{p.Pack.Version}
	for _, person := range p.Pack.People {
		have = append(have, person.Version)
	}
	query := url.Values{"have": {strings.Join(have, ",")}, "entries": {strings.Join(entries, ",")}}
	b.Must(login, http.MethodGet, "/field/packs/"+p.Pack.ID+"/changes?"+query.Encode(), nil, &changes)
	for _, changed := range changes.People {
		for i, person := range p.Pack.People {
			if person.Case == changed.Case {
				p.Pack.People[i] = changed
			}
		}
	}
	if changes.Library != nil {
		p.Pack.Version = changes.Library.Version
	}
	return changes
}

func TestAPhoneGetsExactlyTheCardsThatChanged(t *testing.T) {
	atFieldBalai(t, func(t *testing.T, b fieldBalai) {
		id, other := b.open("Paimin").ID, b.open("Tukijo").ID
		at := "/cases/" + string(id)
		var note domain.Note
		b.Must("worker", http.MethodPost, at+"/notes", object{"kind": "visit", "text": "Milik orang lain"}, &note)
		phone := b.TakeAlong("worker", id, other)
		steps := []struct {
			method, path string
			body         any
			words        string
			stay         bool
		}{
			{http.MethodPost, "/incident-reports", object{"event": "kekerasan", "account": "Dipukul tamu"}, `"dangers"`, true},
			{http.MethodPut, "/allergies", nodetest.At{Body: object{"to": "udang"}}, "udang", true},
			{http.MethodPost, "/people", object{"name": "Pak Gondo", "barred": true}, `"barred":["Pak Gondo"]`, true},
			{http.MethodPost, "/retractions", object{"entry": note.ID, "reason": "wrong-person"}, "Milik orang lain", false},
		}
		for _, step := range steps {
			if got := b.contact("worker", phone); len(got.People) > 0 || got.Library != nil {
				t.Fatalf("before %s, a current phone gets %+v", step.path, got.People)
			}
			b.Must("worker", step.method, at+step.path, step.body, nil)
			got := b.contact("worker", phone)
			text, _ := json.Marshal(got.People)
			if len(got.People) != 1 || strings.Contains(string(text), step.words) != step.stay {
				t.Errorf("after %s the phone gets %s", step.path, text)
			}
		}
		for id, want := range map[domain.CaseID]int{id: 1 + len(steps), other: 1} {
			if got := strings.Count(b.read("dpo", "/audit?limit=100&case="+string(id)), "taken on a phone"); got != want {
				t.Errorf("the audit trail has %d cards of one case, want %d", got, want)
			}
		}

		form, _ := forms.BuiltInByRef("F2/1")
		form.Version, form.Title.ID = 0, "Asesmen cepat balai"
		b.Must("head", http.MethodPost, "/forms", form, nil)
		text, _ := json.Marshal(b.contact("worker", phone).Library)
		b.wantIn(string(text), "Asesmen cepat balai", "petugas piket")
	})
}

func TestOnlyItsOwnerUpdatesAValidPack(t *testing.T) {
	atFieldBalai(t, func(t *testing.T, b fieldBalai) {
		stays, hidden, deleted := b.open("Paimin"), b.open("Tukijo"), b.open("Sarjono")
		phone := b.TakeAlong("worker", stays.ID, hidden.ID, deleted.ID)
		b.open("Ngatinem")
		b.Edit(hidden, domain.Patch{Confidentiality: &[]domain.ConfidentialityGroup{domain.SecretHIV}})
		names := func(login string) string {
			text := b.read(login, "/field/packs/"+phone.Pack.ID+"/changes?have="+string(deleted.ID[:12]))
			return strings.Join(nodetest.Leaks([]byte(text), "Paimin", "Tukijo", "Sarjono", "Ngatinem"), " ")
		}
		if own, others := names("worker"), names("supervisor"); own != "Paimin" || others != "" {
			t.Errorf("the owner gets %q, and a supervisor %q", own, others)
		}
		b.Must("head", http.MethodPost, "/field/phones/"+phone.Device+"/lost", nil, nil)
		if got := names("worker"); got != "" {
			t.Errorf("a lost phone gets %q", got)
		}
		b.grantHead()
	})
}

func TestTheStatesOfEntriesFollowDecisions(t *testing.T) {
	atFieldBalai(t, func(t *testing.T, b fieldBalai) {
		id := b.open("Paimin").ID
		phone := b.TakeAlong("worker", id)
		entries := []string{phone.Send(visit(id)).Entry, strings.Repeat("a", 32)}
		want := func(login, want string) {
			t.Helper()
			var states []fieldwork.EntryState
			for _, e := range b.contact(login, phone, entries...).Entries {
				states = append(states, e.State)
			}
			if fmt.Sprint(states) != want {
				t.Errorf("%s reads %v, want %s", login, states, want)
			}
		}
		b.Must("head", http.MethodPost, "/field/phones/"+phone.Device+"/lost", nil, nil)
		entries = append(entries, phone.Send(visit(id)).Entry)
		want("worker", "[filed unknown waiting]")
		b.accept("worker", fieldwork.PhoneLost)
		entries = append(entries, phone.Send(visit(id)).Entry)
		b.Must("worker", http.MethodPost, "/field/entries/"+b.waiting("worker", fieldwork.PhoneLost)[0].ID+"/discard", nil, nil)
		want("worker", "[filed unknown filed unfiled]")
		want("supervisor", "[unknown unknown unknown unknown]")

		ask := "/field/packs/" + phone.Pack.ID + "/changes?entries="
		b.wantStatus(http.StatusUnprocessableEntity, "worker", http.MethodGet, ask+"x", nil)
		b.wantStatus(http.StatusUnprocessableEntity, "worker", http.MethodGet, ask+strings.Repeat(entries[0]+",", 51), nil)
	})
}
