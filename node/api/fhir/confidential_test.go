package fhir_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/domaintest"
	"serasi/node/office/tasklist"
	"serasi/node/platform/feature"
	"serasi/node/referrals/partnerintake"
)

func TestTheFrontDeskFindsNoClinicalWord(t *testing.T) {
	t.Parallel()
	const marker = "Zqtanda"
	var others []string
	for _, kind := range strings.Fields(`AllergyIntolerance CarePlan ClinicalImpression Communication Condition DiagnosticReport Encounter
		Goal MedicationRequest MedicationStatement Observation Procedure QuestionnaireResponse`) {
		others = append(others, `{"resourceType":"`+kind+`","code":{"text": "a"},"note":[{"text": "b"}],"type":{"text": "c"},"item":{"text": "d"}}`)
	}
	bundle := withEntries(others...)
	for _, field := range []string{"text", "display", "title"} {
		bundle = strings.ReplaceAll(bundle, `"`+field+`": "`, `"`+field+`": "`+marker)
	}
	for name, then := range map[string]func(w *world, id string){
		"unanswered": func(w *world, id string) {
			r := must(w.register.Get(ctx, desk, partnerintake.ID(id)))
			if r.PartnerName != "RSUD Contoh" || r.Number != "RJK-1" || r.Urgency != domain.Within3d || r.Due.IsZero() {
				w.t.Errorf("the front desk sees %+v", r)
			}
			if _, err := w.register.Decide(ctx, desk, r.ID, partnerintake.ReferralDecision{Accept: true}); !errors.Is(err, domain.Forbidden) {
				w.t.Errorf("the front desk answers what it cannot read: %v", err)
			}
		},
		"accepted":  func(w *world, id string) { w.decide(id, acceptAndTell) },
		"declined":  func(w *world, id string) { w.decide(id, partnerintake.ReferralDecision{Text: marker}) },
		"cancelled": func(w *world, id string) { w.call(200, "PATCH", "/Task/"+id, cancel) },
	} {
		inWorld(t, name, func(t *testing.T, w *world) {
			id := w.refer(bundle)
			w.call(200, "PATCH", "/Task/"+id, addNote(marker))
			then(w, id)
			whole := w.arrived(id)
			seen := asJSON(must(w.register.Get(ctx, desk, whole.ID)), must(w.register.List(ctx, desk, partnerintake.Query{})),
				must(w.register.List(ctx, desk, partnerintake.Query{Number: "RJK"})), must(w.taskIndex.TaskItems(ctx, desk, tasklist.TaskQuery{})))
			_, _, err := w.register.Document(ctx, desk, whole.ID, whole.Documents[0].Blob)
			if strings.Contains(strings.ToLower(seen), strings.ToLower(marker)) || strings.Contains(seen, "M24.5") || err == nil {
				t.Errorf("the front desk reads %s; of the document: %v", seen, err)
			}
			if strings.Count(fmt.Sprint(whole.Need, whole.Safety), marker) < len(others) {
				t.Errorf("the worker reads only %s", whole.Need)
			}
		})
	}
}

func TestALateCodeHidesByEveryMethod(t *testing.T) {
	t.Parallel()
	patch := func(path, value string) func(*world, string) {
		return func(w *world, id string) {
			w.call(200, "PATCH", "/Task/"+id, `[{"op":"add","path":"`+path+`","value":`+value+`}]`)
		}
	}
	ways := map[string]func(w *world, id string){
		"PUT":     func(w *world, id string) { w.call(200, "PUT", "/Task/"+id, dedi.update(id, "requested", hiv)) },
		"cancel":  func(w *world, id string) { w.call(200, "PUT", "/Task/"+id, dedi.update(id, "cancelled", hiv)) },
		"label":   patch("/meta/security/-", `{"system":"urn:serasi:secrecy","code":"TPPO"}`),
		"display": patch("/reasonReference", `{"reference":"Condition/1","display":"B20 HIV disease"}`),
	}
	for _, code := range strings.Fields("R75 Z71.5 Z71.7 z206 T40.1 F55 R78.1 K70.3") {
		ways[code] = patch("/reasonCode", concept(icd, code))
	}
	for name, send := range ways {
		inWorld(t, name, func(t *testing.T, w *world) {
			id := w.refer(dedi.approval(""))
			send(w, id)
			send(w, id)
			_, err := w.register.Get(ctx, onDuty, partnerintake.ID(id))
			if !errors.Is(err, domain.NotFound) || w.referrals() != 1 || len(w.arrived(id).Messages) != 1 {
				t.Errorf("without a grant: %v; %d referrals; %s", err, w.referrals(), w.filed(id))
			}
			w.get(dedi.lookup()).has("total", "1")
		})
	}
}

func TestALaterMessageTellsNothingOfTheAnswer(t *testing.T) {
	t.Parallel()
	accept := partnerintake.ReferralDecision{Accept: true}
	var want string
	for i, answer := range []func(w *world, id string){
		func(w *world, id string) { w.decide(id, partnerintake.ReferralDecision{Text: "Penuh."}) },
		func(w *world, id string) { w.decide(id, accept) },
		func(w *world, id string) {
			w.decide(id, partnerintake.ReferralDecision{Accept: true, Confidentiality: []domain.ConfidentialityGroup{domain.SecretHIV}})
		},
		func(w *world, id string) {
			w.changeCase(w.decide(id, accept), func(c *domain.Case) { c.State, c.To = domain.HandedOver, "MGL" })
		},
		func(w *world, id string) {
			w.decide(id, accept)
			w.ok(w.register.Hooks().Tables[0].Erase(ctx, feature.Who{}, []feature.Row{{Owner: id, ID: id, Key: id}}))
			w.store.Drop(func(k domaintest.Key) bool { return k.Owner == id })
		},
	} {
		inWorld(t, fmt.Sprint(i), func(t *testing.T, w *world) {
			id := w.refer(dedi.approval(""))
			answer(w, id)
			got := fmt.Sprint(
				w.call(409, "PUT", "/Task/"+id, aminah.update(id, "requested", hiv)).Body,
				w.call(201, "POST", "/ServiceRequest", dedi.order(id, hiv)).has("id", id).Body,
				w.call(200, "POST", "/ServiceRequest", dedi.order(id, hiv)).Body,
				w.get(dedi.lookup()).Body, w.get("/Task?subject=P02").Body)
			w.now = w.now.AddDate(0, 0, 91)
			w.ok(w.register.Sweep(ctx))
			got += w.call(409, "PUT", "/Task/"+id, aminah.update(id, "requested", hiv)).Body.String()
			if i == 0 {
				want = got
			}
			if got != want {
				t.Errorf("the hospital hears\n%s\nand after a refusal\n%s", got, want)
			}
			for _, personal := range []string{"Patient/P02", "dedi", "digests"} {
				if w.store.Holds(table.PartnerReferralCards, personal) {
					t.Errorf("the card keeps %s", personal)
				}
			}
		})
	}
}

// The rows were written by that release.
func TestWhatTheLastReleaseJoinedWronglyIsListed(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	var rows map[string]struct{ Card, File json.RawMessage }
	w.ok(json.Unmarshal([]byte(sample("stored-fab82646")), &rows))
	for id, row := range rows {
		w.ok(w.store.Update(ctx, func(tx domain.Tx) error {
			return errors.Join(tx.Put(table.PartnerReferralCards, "", id, row.Card), tx.Put(table.PartnerReferrals, id, id, row.File))
		}))
	}
	idOf := func(number string) string { return w.get("/Task?identifier=" + number).at("entry.0.resource.id") }
	w.decide(idOf("MIXED"), acceptAndTell)
	supervisor := staff(5, domain.Supervisor)
	wantListed := func(want map[string]string) {
		t.Helper()
		w.ok(w.store.Update(ctx, w.register.MarkForReview))
		got := map[string]string{}
		for _, r := range must(w.register.List(ctx, supervisor, partnerintake.Query{Filter: "review"})).Items {
			got[r.Number] = string(r.Review) + r.Twin
		}
		tasks := must(w.taskIndex.TaskItems(ctx, supervisor, tasklist.TaskQuery{Kind: partnerintake.InboundToReview})).Items
		if !maps.Equal(got, want) || len(tasks) != len(want) {
			t.Errorf("listed are %v with %d tasks, want %v", got, len(tasks), want)
		}
	}
	wantListed(map[string]string{"MIXED": "mixed", "TWIN": "splitOPEN", "CANCELLED": "cancelled"})
	checked := partnerintake.ReferralReading{Reviewed: true}
	if _, err := w.register.Settle(ctx, worker, partnerintake.ID(idOf("TWIN")), checked); !errors.Is(err, domain.Forbidden) {
		t.Errorf("a worker ends the review: %v", err)
	}
	must(w.register.Settle(ctx, supervisor, partnerintake.ID(idOf("MIXED")), checked))
	wantListed(map[string]string{"TWIN": "splitOPEN", "CANCELLED": "cancelled"})

	t.Log("an old referral is withheld, found, retried and followed like a new one")
	right := idOf("RIGHT")
	retry := strings.NewReplacer("PRS-2", "RIGHT", "P00000000001", "P1").Replace(sample("approval"))
	if w.refer(retry) != right || len(w.arrived(right).Messages) != 1 || must(w.register.Get(ctx, desk, partnerintake.ID(right))).Need != "" {
		t.Errorf("%d referrals, and %s", w.referrals(), w.filed(right))
	}
	w.get("/Task?subject=Patient/P1").has("total", "1")
	w.call(201, "POST", "/ServiceRequest", visit{patient: "P1"}.order(right, "")).has("id", right)
	lost := `{"resourceType":"ServiceRequest","identifier":[{"system":"urn:rs","value":"SR-2"}],"subject":{"reference":"Patient/P9"}}`
	if w.call(201, "POST", "/ServiceRequest", lost).at("id") == idOf("MIXED") {
		t.Error("the patient who was mixed in still has no referral")
	}
}
