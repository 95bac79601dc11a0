package integration_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/referral"
	"serasi/node/platform/access"
	"serasi/node/server/datadir"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// canaries are one person's values for each field that could leak. No two share a word, so
// that a match names its field.
var canaries = map[string]string{
	"name": "Wirakusumahningrat", "alias": "Cemplonkuning", "nik": "3372041708150042", "mother": "Ratnaduhitasari",
	"address": "Gang Kenarirejowinangun", "phone": "081299887766554", "marks": "tandalahirbulansabit",
	"note": "catatanperkembanganungu", "document": "isisuratketeranganjingga", "title": "juduldokumentoska",
	"consent": "tujuanpersetujuanmerahmuda", "reason": "alasanrujukanlembayung", "wanted": "permintaanlayananmagenta",
	"journey": "kebutuhanperjalanannila", "decline": "saranpenolakanabuabu", "condition": "syaratpenerimaancokelat",
	"addendum": "catatansusulankrem", "belongings": "bawaantasgendongsalem", "need": "kebutuhanutamahijaulumut",
}

func words() (all []string) {
	for _, w := range canaries {
		all = append(all, w)
	}
	return all
}

// opened is a case with a canary in each field.
func openedWithCanaries(b *nodetest.Balai) domain.Case {
	claims := []map[string]string{}
	for _, kind := range []string{"name", "alias", "nik", "mother", "address", "phone", "marks"} {
		claims = append(claims, map[string]string{"kind": kind, "value": canaries[kind], "standing": "stated", "source": "nenek"})
	}
	c := b.Open(canaries["name"], map[string]any{"claims": claims, "need": canaries["need"]})
	b.Note(c.ID, "progress", canaries["note"])
	b.Document(c.ID, "medical", canaries["title"], strings.Repeat(canaries["document"]+" ", 5000))
	b.Consent(c.ID, map[string]any{
		"scope": "sharing", "recipient": "MGL", "purpose": canaries["consent"], "how": "thumbprint", "givenBy": "guardian", "witness": "TKSK",
	})
	return c
}

// A person's file goes from Surakarta to Magelang, and Gowa takes no part. No plain text of it
// is on any of the three disks, in a log, in the metrics, or in a backup.
func TestNothingLeaks(t *testing.T) {
	long.Test(t)
	long.SkipWithRace(t)
	virtual.Test(t, testNothingLeaks)
}

func testNothingLeaks(t *testing.T) {
	diary := &nodetest.Diary{}
	c := nodetest.Start(t, func(cfg *datadir.Config) {
		cfg.Log = slog.New(slog.NewTextHandler(diary, &slog.HandlerOptions{Level: slog.LevelDebug}))
	}, "SRK", "MGL", "GWA")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	told := openedWithCanaries(srk)
	letter := map[string]any{"reason": canaries["reason"], "wanted": canaries["wanted"], "journey": canaries["journey"], "residential": true}

	var waits referral.Draft
	srk.Must("worker", http.MethodPost, "/prepared", map[string]any{"offer": map[string]any{
		"kind": "transfer", "cases": []domain.CaseID{told.ID}, "to": "MGL", "reason": canaries["reason"], "wanted": canaries["wanted"],
	}}, &waits)
	first := srk.Offer(told.ID, "MGL", letter)
	mgl.WaitStage(first.ID, "offered")
	mgl.Act(first.ID, "decline", map[string]any{"reason": "penuh", "text": canaries["decline"]})
	srk.WaitStage(first.ID, "declined")
	c.WaitFor("the case to be free again", func() bool {
		over, err := srk.Case(told.ID)
		return err == nil && over.Case.State == domain.Open
	})
	if got := srk.Handoff(first.ID).Talk; len(got) == 0 || got[len(got)-1].Text != canaries["decline"] {
		t.Errorf("Surakarta reads %+v of the refusal", got)
	}
	h := srk.Offer(told.ID, "MGL", letter)
	mgl.WaitStage(h.ID, "offered")
	mgl.Act(h.ID, "accept", map[string]any{"conditional": true, "text": canaries["condition"]})
	srk.WaitStage(h.ID, "accepted")
	srk.Note(told.ID, "progress", canaries["addendum"])
	srk.Act(h.ID, "depart", nil)
	mgl.WaitStage(h.ID, "departed")
	there := here(c, mgl, h.ID)
	form := map[string]string{}
	for k, v := range nodetest.Record {
		form[k] = v
	}
	form["belongings"] = canaries["belongings"]
	mgl.Act(h.ID, "receive", map[string]any{"form": form})
	moved(t, srk, told.ID, mgl, h.ID)
	c.WaitLate() // the addendum is fetched after the receipt
	c.Check()

	for _, by := range []string{"worker", "supervisor", "head"} {
		sourceKeepsNothing(t, srk, by, told.ID, h.ID, waits.ID)
	}

	// The control of the story: what people may see is all there.
	found := domain.Page[domain.Card]{}
	mgl.Must("head", http.MethodGet, "/cases?q="+url.QueryEscape(canaries["name"]), nil, &found)
	if len(found.Items) != 1 || found.Items[0].ID != there {
		t.Errorf("Magelang finds %d cases by the name", len(found.Items))
	}
	badRequestsEchoNothing(t, mgl, there)

	for _, b := range c.Balai {
		for _, w := range nodetest.Leaks(b.Metrics(), words()...) {
			t.Errorf("the figures of %s say %s", b.Code, w)
		}
		backup := b.Backup()
		for _, w := range nodetest.Leaks(backup.File(), words()...) {
			t.Errorf("a backup of %s says %s", b.Code, w)
		}
		noLeaks(t, b, "running")
	}
	for _, b := range c.Balai {
		b.Stop()
		noLeaks(t, b, "stopped")
	}
	for _, w := range nodetest.Leaks(diary.Text(), words()...) {
		t.Errorf("a log says %s", w)
	}
	controlLeaks(t, c.Of("GWA"), diary)
}

func noLeaks(t *testing.T, b *nodetest.Balai, when string) {
	t.Helper()
	for file, words := range b.LeaksInFolder(words()...) {
		t.Errorf("%s, %s: %s says %v", b.Code, when, file, words)
	}
}

// controlLeaks checks that the search can find a leak, and that it had data to search.
func controlLeaks(t *testing.T, b *nodetest.Balai, diary *nodetest.Diary) {
	t.Helper()
	if len(diary.Text()) < 10_000 {
		t.Errorf("the logs have %d bytes; were they kept?", len(diary.Text()))
	}
	b.Plant("planted", []byte("nama: "+strings.ToUpper(canaries["name"])+"\n"))
	if got := b.LeaksInFolder(words()...)["planted"]; len(got) != 1 || got[0] != canaries["name"] {
		t.Errorf("in a plain file the search finds %v", got)
	}
	for name, data := range map[string]string{
		"hex": "3333373230343137303831353030343233333732303431373038313530303432", "base64": "eyJuIjoiMzM3MjA0MTcwODE1MDA0MiJ9",
	} {
		want := map[string]string{"hex": "3372041708150042", "base64": "3372041708150042"}[name]
		if len(nodetest.Leaks([]byte(data), want)) != 1 {
			t.Errorf("the search does not find %s in %s", want, name)
		}
	}
}

// sourceKeepsNothing asks, at the balai that a person has left, for all that its
// staff could read before.
func sourceKeepsNothing(t *testing.T, b *nodetest.Balai, by string, id domain.CaseID, h domain.HandoffID, prepared string) {
	t.Helper()
	at, open := "/cases/"+string(id), 0
	for _, path := range []string{
		at, at + "/notes", at + "/documents", at + "/consents", at + "/timeline", at + "/forms", at + "/plan", at + "/tasks", at + "/doubles",
		at + "/inquiries", at + "/advice", "/handoffs/" + string(h), "/handoffs?case=" + string(id), "/cases?q=" + url.QueryEscape(canaries["name"]),
		"/letters?case=" + string(id), "/prepared/" + prepared,
	} {
		var answer json.RawMessage
		err := b.Do(by, http.MethodGet, path, nil, &answer)
		var p *nodetest.Problem
		switch {
		case err == nil:
			open++
		case errors.As(err, &p) && p.Status == http.StatusForbidden:
			answer = p.Body
		default:
			t.Errorf("%s asks for %s: %v", by, path, err)
		}
		for _, w := range nodetest.Leaks(answer, words()...) {
			if w != canaries["belongings"] { // of the receipt
				t.Errorf("after the person left, %s still tells the %s %s", path, by, w)
			}
		}
	}
	if open < 5 {
		t.Errorf("the %s is told where the person is by %d answers only", by, open)
	}
}

// let gives the head of a balai the grant for a secrecy group.
func let(b *nodetest.Balai, group domain.ConfidentialityGroup) {
	var me struct{ User domain.UserID }
	b.Must("head", http.MethodGet, "/me", nil, &me)
	b.Must("head", http.MethodPost, "/grants", map[string]any{
		"user": me.User, "group": group, "until": time.Now().AddDate(0, 1, 0), "why": "menangani kasus kelompok ini",
	}, nil)
}

// An offer of a secret case is for those with the grant: its letter, its lists, its
// answer. The head, who gives grants, is told that there is one.
func TestASecretOfferIsForThoseWithTheGrant(t *testing.T) {
	virtual.Test(t, testASecretOfferIsForThoseWithTheGrant)
}

func testASecretOfferIsForThoseWithTheGrant(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	let(srk, domain.SecretHIV)
	told := srk.Open("Sri Rahayu", map[string]any{"ppks": []string{"16"}}) // which makes it secret
	h := srk.Offer(told.ID, "MGL", map[string]any{"reason": canaries["reason"]})
	listed := func(by string) (found referral.Handoff) {
		var page domain.Page[referral.Handoff]
		mgl.Must(by, http.MethodGet, "/handoffs?box=in&limit=100", nil, &page)
		for _, one := range page.Items {
			if one.ID == h.ID {
				found = one
			}
		}
		return found
	}
	c.WaitFor("the offer at MGL", func() bool { return listed("head").Stage == "offered" })
	at := "/handoffs/" + string(h.ID)
	if one := listed("head"); !one.Secret || one.Summary != nil || len(one.Actions) > 0 {
		t.Errorf("without the grant the head is told %+v", one)
	}
	for _, by := range []string{"worker", "supervisor"} {
		if one := listed(by); one.ID != "" {
			t.Errorf("the %s finds %+v", by, one)
		}
		refused(t, mgl.Do(by, http.MethodGet, at, nil, nil), http.StatusNotFound, "")
	}
	refused(t, mgl.Do("head", http.MethodGet, at, nil, nil), http.StatusForbidden, "")
	refused(t, mgl.TryAct(h.ID, "accept", nil), http.StatusForbidden, "")
	refused(t, mgl.Do("worker", http.MethodPost, "/letters", map[string]any{"kind": "answer", "handoff": h.ID}, nil), http.StatusNotFound, "")
	let(mgl, domain.SecretHIV)
	if got := mgl.Handoff(h.ID); got.Summary == nil || got.Summary.Reason != canaries["reason"] {
		t.Errorf("with the grant the head reads %+v", got.Summary)
	}
	if one := listed("head"); one.Secret || one.Summary == nil {
		t.Errorf("with the grant the head is told %+v", one)
	}
	mgl.Act(h.ID, "decline", map[string]any{"reason": "penuh"})
	srk.WaitStage(h.ID, "declined")
	c.Check()
}

// Somebody with HIV comes to the counter at night, and nobody there has a grant. Whoever
// is on duty sees that a person waits, and takes the case; the counter reads who was told.
func TestASecretEmergencyWaitsForNobodysGrant(t *testing.T) {
	virtual.Test(t, testASecretEmergencyWaitsForNobodysGrant)
}

func testASecretEmergencyWaitsForNobodysGrant(t *testing.T) {
	srk := nodetest.Start(t, nil, "SRK").Of("SRK")
	duty := fmt.Sprintf("jaga-%d", time.Now().UnixNano())
	jaga := srk.Hire(duty, domain.Worker, "read", "write")
	srk.Must("supervisor", http.MethodPut, "/duty", access.Duty{Users: []domain.UserID{jaga}}, nil)
	var in struct {
		Case domain.Case
		Told []domain.Colleague
	}
	srk.Must("desk", http.MethodPost, "/cases", map[string]any{
		"urgency": "24h", "basis": "vital interest", "ppks": []string{"16"}, "need": canaries["need"],
		"claims": []map[string]string{{"kind": "name", "value": canaries["name"]}},
	}, &in)
	if len(in.Told) < 2 || in.Told[0].ID != jaga {
		t.Errorf("told are %+v", in.Told)
	}
	at := "/cases/" + string(in.Case.ID)
	var tasks struct{ Items []json.RawMessage }
	srk.Must(duty, http.MethodGet, "/errands?case="+string(in.Case.ID), nil, &tasks)
	if len(tasks.Items) != 1 {
		t.Fatalf("whoever is on duty is told of %d errands", len(tasks.Items))
	}
	text := string(tasks.Items[0])
	showsUrgencyAndInitial := strings.Contains(text, `"24h"`) && strings.Contains(text, `"W."`)
	revealsMore := strings.Contains(text, "HIV") || len(nodetest.Leaks(tasks.Items[0], words()...)) > 0
	if !showsUrgencyAndInitial || revealsMore {
		t.Errorf("whoever is on duty reads %s", text)
	}
	refused(t, srk.Do(duty, http.MethodGet, at, nil, nil), http.StatusNotFound, "")
	srk.Must(duty, http.MethodPost, at+"/worker", map[string]any{"worker": jaga}, nil)
	srk.Must(duty, http.MethodGet, at, nil, nil)
	for _, by := range []string{"supervisor", "desk", "worker"} {
		refused(t, srk.Do(by, http.MethodGet, at, nil, nil), http.StatusNotFound, "")
	}
}

// badRequestsEchoNothing sends the canaries where they do not belong. The answers
// name fields, never what was in them.
func badRequestsEchoNothing(t *testing.T, b *nodetest.Balai, id domain.CaseID) {
	t.Helper()
	name, nik := canaries["name"], canaries["nik"]
	rows := map[string]struct {
		method, path string
		body         any
	}{
		"a name as urgency":       {"POST", "/cases", map[string]any{"urgency": name, "basis": "vital interest"}},
		"a NIK as date of birth":  {"POST", "/cases", map[string]any{"urgency": "normal", "basis": "vital interest", "claims": []map[string]any{{"kind": "born", "value": nik, "standing": "stated"}}}},
		"a name as NIK":           {"POST", "/cases", map[string]any{"urgency": "normal", "basis": "vital interest", "claims": []map[string]any{{"kind": "nik", "value": name, "standing": "stated"}}}},
		"a name as a kind":        {"POST", "/cases", map[string]any{"urgency": "normal", "basis": "vital interest", "claims": []map[string]any{{"kind": name, "value": nik, "standing": name}}}},
		"a name as a number":      {"POST", "/cases", map[string]any{"urgency": "normal", "basis": "vital interest", "unborn": name}},
		"a name for a case":       {"GET", "/cases/" + name, nil},
		"a NIK for a case":        {"GET", "/cases/" + nik, nil},
		"a name as a stage":       {"GET", "/cases?stage=" + name, nil},
		"a name as a cursor":      {"GET", "/cases?cursor=" + name, nil},
		"a name as a destination": {"POST", "/cases/" + string(id) + "/transfers", map[string]any{"to": name, "reason": nik, "wanted": name, "basis": name}},
		"a name as a note's kind": {"POST", "/cases/" + string(id) + "/notes", map[string]any{"kind": name, "text": nik}},
		"a name as an act":        {"POST", "/handoffs/" + string(id) + "/" + strings.ToLower(name), map[string]any{}},
		"a NIK as a login":        {"POST", "/tokens", map[string]any{"login": nik, "password": name, "label": name, "scopes": []string{name}}},
	}
	for row, r := range rows {
		err := b.Do("head", r.method, r.path, r.body, nil)
		var p *nodetest.Problem
		if !errors.As(err, &p) || p.Status < 400 || p.Status > 499 {
			t.Errorf("%s: %v, want a problem", row, err)
			continue
		}
		if got := nodetest.Leaks(p.Body, words()...); len(got) > 0 {
			t.Errorf("%s: the answer repeats %v: %s", row, got, p.Body)
		}
	}
}
