package fhir_test

import (
	"cmp"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"pgregory.net/rapid"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/referrals/partnerintake"
)

// inWorld runs f in virtual time, in which the gateway's minimum time for an answer costs nothing.
func inWorld(t *testing.T, name string, f func(t *testing.T, w *world)) {
	t.Run(name, func(t *testing.T) { synctest.Test(t, func(t *testing.T) { f(t, newWorld(t)) }) })
}

func asJSON(v ...any) string { return string(must(json.Marshal(v))) }

func (w *world) caseOf(id domain.CaseID) domain.Case {
	return must(stored.In(w.store.View, func(tx domain.Tx) (domain.Case, error) { return domain.CaseOf(tx, id) }))
}

// filed is all that staff can read of a referral and its case.
func (w *world) filed(id string) string {
	r := w.arrived(id)
	if r.Case == "" {
		return asJSON(r)
	}
	return asJSON(r, w.caseOf(r.Case), must(w.cases.Notes(ctx, worker, r.Case, "", 50)))
}

// alerted asks what package alert asks before it calls somebody, and before it calls again.
func (w *world) alerted(by domain.Actor) bool {
	return len(must(w.taskIndex.UrgentMarks(ctx, by))) > 0 && must(w.taskIndex.EmergencyWaits(ctx, by))
}

func (w *world) wantEmergency(id string) {
	w.t.Helper()
	r := w.arrived(id)
	if left := domain.Left(w.now, r.Due); r.Urgency != domain.Within24h || left > 24*time.Hour || left < 23*time.Hour {
		w.t.Errorf("it is %s, and due in %s", r.Urgency, left)
	}
	listed := must(w.register.List(ctx, onDuty, partnerintake.Query{Filter: "owed"})).Items
	if n := must(w.taskIndex.Inbox(ctx, onDuty)); n != len(listed) {
		w.t.Errorf("the menu counts %d, and the inbox has %d", n, len(listed))
	}
	if !w.alerted(onDuty) || w.alerted(desk) {
		w.t.Errorf("alerted are who is on duty: %t, and who is not: %t", w.alerted(onDuty), w.alerted(desk))
	}
}

func TestAHospitalsWholeDay(t *testing.T) {
	t.Parallel()
	for _, s := range shapes {
		inWorld(t, s.name, func(t *testing.T, w *world) {
			first, second := aminah, dedi
			first.shape, second.shape, second.emergency = s, s, true
			w.token = w.askToken(200, "?grant_type=client_credentials", "client_id=rs&client_secret="+w.token).at("access_token")
			for _, step := range []string{"referral-pre-request", "request-referral-candidate"} {
				w.call(422, "POST", "/Task", first.inquiry(step, "requested")).says(step)
			}
			w.get(first.lookup()).has("total", "0")
			one := w.refer(first.approval(""))
			for _, retry := range []string{"", "-again"} {
				if w.refer(first.approval(retry)) != one {
					t.Fatal("a retry is a second referral")
				}
			}
			if r := w.arrived(one); len(r.Messages) > 0 || w.alerted(onDuty) || strings.Contains(r.Need, "I69.3") != s.candidates {
				t.Errorf("staff read %+v", r)
			}
			w.get(first.lookup()).has("total", "1", "entry.0.resource.id", one, "entry.0.resource.encounter.reference", "Encounter/visit-P01")
			c := w.decide(one, acceptAndTell)
			w.get("/Task?_id="+one).has("entry.0.resource.output.0.valueCoding.code", "accepted")

			t.Log("the second patient is an emergency, and goes elsewhere")
			w.get(second.lookup()).has("total", "0")
			two := w.refer(second.approval(""))
			w.wantEmergency(two)
			w.call(201, "POST", "/ServiceRequest", second.order(one, "")).has("id", two)
			for range 2 {
				w.call(200, "PATCH", "/Task/"+two, cancel).has("status", "cancelled")
			}
			if w.alerted(onDuty) {
				t.Error("a cancelled emergency still calls")
			}

			t.Log("the first patient's diagnosis comes with the last step")
			last := first.order(one, hiv+`"priority":"stat",`)
			w.call(201, "POST", "/ServiceRequest", last).has("id", one, "meta.security.0.code", "REDACTED")
			w.call(200, "POST", "/ServiceRequest", last).has("id", one)
			w.wantEmergency(one)
			if _, err := w.register.Get(ctx, desk, partnerintake.ID(one)); !errors.Is(err, domain.NotFound) || w.caseOf(c).OpensTo(nil) {
				t.Errorf("the case has the groups %v, and the front desk hears %v", w.caseOf(c).Confidentiality, err)
			}
			must(w.register.Settle(ctx, worker, partnerintake.ID(one), partnerintake.ReferralReading{Seen: 1}))
			if text := w.filed(one); strings.Contains(text, second.words) || !strings.Contains(text, "B24") || w.referrals() != 2 || w.alerted(onDuty) {
				t.Errorf("%d referrals, and the first is %s", w.referrals(), text)
			}
		})
	}
}

func TestMessagesInAnyOrderReachOnlyTheirOwnPatient(t *testing.T) {
	t.Parallel()
	rapid.Check(t, func(r *rapid.T) {
		rapid.SyncTest(r, func(r *rapid.T) {
			w, s := newWorld(t), rapid.SampledFrom(shapes).Draw(r, "shape")
			patients := []visit{aminah, dedi, {patient: "P03", name: aminah.name, words: "Zqsenama"}}
			ids, urgent, hidden := map[int]string{}, map[int]bool{}, map[int]bool{}
			for range rapid.IntRange(4, 16).Draw(r, "messages") {
				i, j := rapid.IntRange(0, 2).Draw(r, "patient"), rapid.IntRange(0, 2).Draw(r, "whose referral it names")
				v, named := patients[i], cmp.Or(ids[j], "at-satusehat")
				v.shape = s
				more := rapid.SampledFrom([]string{"", hiv, `"description":"CITO",`}).Draw(r, "news")
				update := v.update(named, "requested", more+`"note":[{"text":"`+v.words+`"}],`)
				kind := rapid.SampledFrom([]string{"approval", "order", "conditional", "put", "entry", "number", "answer"}).Draw(r, "kind")
				var got answer
				mayRefuse := i != j
				switch {
				case kind == "approval":
					got, more, mayRefuse = w.try("POST", "", v.approval(rapid.SampledFrom([]string{"", "-2"}).Draw(r, "attempt"))), "", false
				case kind == "order" || ids[j] == "":
					got, mayRefuse = w.try("POST", "/ServiceRequest", v.order(named, more)), false
				case kind == "conditional":
					got = w.try("POST", "/ServiceRequest", v.order(named, more), "If-None-Exist", "encounter=visit-"+patients[j].patient)
				case kind == "put":
					got = w.try("PUT", "/Task/"+named, update)
				case kind == "entry":
					got = w.try("POST", "", transaction(entry("PUT", "Task/"+named, update)))
				case kind == "number":
					got = w.try("POST", "", transaction(entry("PUT", "Task?identifier="+w.arrived(named).Number, update)))
				default:
					if w.arrived(named).State == partnerintake.Sent {
						w.decide(named, rapid.SampledFrom([]partnerintake.ReferralDecision{acceptAndTell, {Accept: true}, {Text: "Penuh."}}).Draw(r, "answer"))
					}
					continue
				}
				if mayRefuse && got.Code == 409 {
					continue
				}
				id := cmp.Or(got.at("id"), idIn(got))
				if got.Code > 201 || id != cmp.Or(ids[i], id) {
					r.Fatalf("%s for the referral %q: %d %s", kind, ids[i], got.Code, got.Body)
				}
				ids[i], hidden[i], urgent[i] = id, hidden[i] || more == hiv, urgent[i] || strings.Contains(more, "CITO")
			}
			if w.referrals() != len(ids) {
				r.Fatalf("%d referrals of %d patients", w.referrals(), len(ids))
			}
			for i, id := range ids {
				text, got := w.filed(id), w.arrived(id)
				for j, other := range patients {
					if strings.Contains(text, other.words) != (i == j) {
						r.Fatalf("the words of patient %d, and the file of patient %d: %s", j, i, text)
					}
				}
				if slices.Contains(got.Confidentiality, domain.SecretHIV) != hidden[i] || (got.Urgency == domain.Within24h) != urgent[i] ||
					got.Case != "" && w.caseOf(got.Case).NeedsGrant() != hidden[i] {
					r.Fatalf("want hidden %t and urgent %t: %s", hidden[i], urgent[i], text)
				}
			}
		})
	})
}

func TestAnEmergencyHoweverItIsExpressed(t *testing.T) {
	t.Parallel()
	for name, fields := range map[string]string{
		"stat":         `"priority":"stat",`,
		"asap":         `"priority":"ASAP",`,
		"cito":         `"priority":"cito",`,
		"category":     `"priority":"routine","category":[` + concept(kemkes, "TK000068") + `],`,
		"code":         `"code":` + concept(sct, "385868005") + `,`,
		"words":        `"note":[{"text":"GAWAT DARURAT: mohon dijemput"}],`,
		"visit":        `"contained":[{"resourceType":"Encounter","id":"e","status":"in-progress","class":{"code":"EMER"}}],`,
		"confidential": `"priority":"stat",` + hiv,
	} {
		inWorld(t, name+" at first", func(_ *testing.T, w *world) {
			w.wantEmergency(w.call(201, "POST", "/ServiceRequest", dedi.order("x", fields)).at("id"))
		})
		for i, decision := range []*partnerintake.ReferralDecision{nil, &acceptAndTell, {Accept: true}, {Text: "Penuh."}} {
			inWorld(t, fmt.Sprint(name, " later ", i), func(_ *testing.T, w *world) {
				id := w.refer(dedi.approval(""))
				if decision != nil {
					w.decide(id, *decision)
				}
				w.now = w.now.Add(48 * time.Hour)
				w.call(201, "POST", "/ServiceRequest", dedi.order(id, fields))
				w.call(200, "PUT", "/Task/"+id, dedi.update(id, "requested", "")) // an old copy lowers nothing
				w.wantEmergency(id)
			})
		}
	}
	inWorld(t, "by PATCH", func(t *testing.T, w *world) {
		calm := w.call(201, "POST", "/ServiceRequest", dedi.order("x", `"note":[{"text":"Tidak darurat"}],`)).has("priority", "routine")
		task := "/Task/" + calm.at("id")
		w.call(200, "PATCH", task, `[{"op":"replace","path":"/priority","value":"stat"}]`).has("priority", "asap")
		w.call(409, "PATCH", task, `[{"op":"replace","path":"/priority","value":"routine"}]`).says("priority")
		w.wantEmergency(calm.at("id"))
	})
}
