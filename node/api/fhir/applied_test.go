package fhir_test

import (
	"encoding/base64"
	"fmt"
	"strings"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/referrals/partnerapp"
	"serasi/node/referrals/partnerintake"
)

// The search parameters of FHIR R4.
const ofEveryResource = "_id _lastUpdated _tag _profile _security _source _text _content _list _has _type _query _filter _contained "

var searchParameters = map[string]string{
	"Task": `authored-on based-on business-status code encounter focus group-identifier identifier intent modified owner part-of
		patient performer period priority requester status subject`,
	"ServiceRequest": `authored based-on body-site category code encounter identifier instantiates-canonical instantiates-uri intent
		occurrence patient performer performer-type priority replaces requester requisition specimen status subject`,
	"CarePlan": `activity-code activity-date activity-reference based-on care-team category condition date encounter goal identifier
		instantiates-canonical instantiates-uri intent part-of patient performer replaces status subject`,
	"Patient": `active address address-city address-country address-postalcode address-state address-use birthdate death-date deceased
		email family gender general-practitioner given identifier language link name organization phone phonetic telecom`,
}

func TestEverySearchParameterFiltersOrIsRefused(t *testing.T) {
	t.Parallel()
	for i, kind := range []string{"Task", "ServiceRequest", "CarePlan", "Patient"} {
		inWorld(t, kind, func(_ *testing.T, w *world) {
			w.refer(sample("referral"))
			w.refer(sample("approval"))
			of := fmt.Sprint("rest.0.resource.", i)
			promised := w.get("/metadata").has(of+".type", kind, of+".interaction.0.code", "read").at(of + ".searchParam")
			for _, name := range strings.Fields(ofEveryResource + searchParameters[kind]) {
				search := "/" + kind + "?" + name
				if strings.Contains(promised, "name:"+name+" ") {
					w.get(search+"=1899").has("total", "0")
				} else {
					w.call(400, "GET", search+"=1899", "").says("parameter " + name + ",")
					w.call(200, "GET", search+"=1899", "", "Prefer", "handling=lenient").has("total", "2", "entry.2.search.mode", "outcome")
				}
				w.call(400, "GET", search+"=", "").says(name)
				w.call(400, "GET", search+":missing=true", "").says(name + ":missing")
			}
			w.get("/"+kind+"?_elements=id&_sort=status&_include=*&_total=none&_summary=true&_=1").has("total", "2")
		})
	}
	inWorld(t, "matches", func(t *testing.T, w *world) {
		sari, wagiman := w.refer(sample("referral")), w.refer(sample("approval"))
		for query, id := range map[string]string{
			"Patient?name=dwi": sari, "Patient?name:contains=gim": wagiman, "Patient?name:exact=Wagiman": wagiman,
			"Patient?birthdate=2015": sari, "Patient?birthdate=gt2015-08-10": sari, "Patient?gender=female": sari,
			"Patient?identifier=http://sys-ids.kemkes.go.id/mr/100000001|RM-0042": sari, "Task?priority=urgent": sari,
			"CarePlan?encounter:Encounter=7": wagiman, "ServiceRequest?subject=Patient/P00000000001": wagiman, "Task?patient=" + sari: sari,
		} {
			w.get("/"+query).has("total", "1", "entry.0.resource.id", id)
		}
		for _, query := range []string{"Patient?name=gim", "Patient?identifier=urn:lain|RM-0042", "Task?subject:Organization=P00000000001"} {
			w.get("/"+query).has("total", "0", "link.0.url", base+"/"+query[:strings.Index(query, "?")])
		}
	})
}

func TestAWriteIsAppliedOrRefusedByName(t *testing.T) {
	t.Parallel()
	inWorld(t, "refused", func(t *testing.T, w *world) {
		id, other := w.refer(dedi.approval("")), w.refer(sample("referral"))
		order, before := aminah.order("x", ""), w.filed(id)
		for _, status := range []string{"entered-in-error", "revoked", "completed", "on-hold", "batal"} {
			w.call(422, "POST", "/ServiceRequest", strings.Replace(order, "active", status, 1)).says("ServiceRequest.status")
		}
		for _, method := range []string{"DELETE", "PATCH", "GET"} {
			w.call(422, "POST", "", transaction(entry("POST", "ServiceRequest", order), entry(method, "Task/"+id, "null"))).says("[1].request.method")
		}
		w.call(422, "POST", "/ServiceRequest", aminah.order("x", `"priority":"high",`)).says("ServiceRequest.priority")
		w.call(422, "POST", "/ServiceRequest", aminah.order("x", `"implicitRules":"urn:x",`)).says("implicitRules")
		w.call(400, "POST", "/ServiceRequest?balai=MGL", order).says("balai,")
		w.call(400, "POST", "/ServiceRequest", order, "X-HTTP-Method-Override", "DELETE").says("Override")
		w.call(400, "POST", "/ServiceRequest", order, "If-None-Exist", "requisition=1", "Prefer", "handling=lenient").says("requisition")
		w.call(412, "POST", "/ServiceRequest", order, "If-None-Exist", "status=active")

		cancelling := entry("PUT", "Task/"+id, dedi.update(id, "cancelled", ""))
		w.call(422, "POST", "", transaction(cancelling, entry("POST", "ServiceRequest", dedi.order("x", ""))))
		w.call(422, "POST", "", transaction(cancelling, strings.ReplaceAll(cancelling, id, other)))
		w.call(412, "POST", "", transaction(strings.Replace(cancelling, `"url"`, `"ifMatch":"W/\"1\"","url"`, 1)))
		w.call(404, "POST", "", transaction(strings.ReplaceAll(cancelling, id, strings.Repeat("a", 32))))
		w.call(403, "POST", "", transaction(strings.Replace(cancelling, "cancelled", "completed", 1))).says("resource.status")
		w.call(409, "PUT", "/Task/"+id, aminah.update(id, "cancelled", "")).says("subject differs")
		w.call(409, "PUT", "/Task/"+id, `{"resourceType":"Task","id":"`+id+`",
			"contained":[{"resourceType":"Condition","code":{"text":"Stroke"},"subject":{"reference":"Patient/P01"}}]}`).says("subject differs")
		w.call(409, "POST", "/ServiceRequest", strings.Replace(dedi.order(id, ""), dedi.subject(), `{"display":"Dedi"}`, 1)).says("cannot be matched")
		if w.referrals() != 2 || w.filed(id) != before {
			t.Errorf("%d referrals, and %s", w.referrals(), w.filed(id))
		}
	})
	for _, how := range []string{"PUT Task/ID", "PUT Task?encounter=visit-P02", "POST Task"} {
		inWorld(t, "cancelled by "+how, func(t *testing.T, w *world) {
			id := w.refer(dedi.approval(""))
			method, url, _ := strings.Cut(strings.Replace(how, "ID", id, 1), " ")
			for range 2 {
				w.call(200, "POST", "", transaction(entry(method, url, dedi.update(id, "cancelled", "")))).
					has("entry.0.response.status", "200 OK", "entry.0.resource.id", id, "entry.0.resource.status", "cancelled")
			}
			w.call(409, "POST", "/ServiceRequest", dedi.order(id, ""))
			if w.referrals() != 1 || w.refer(dedi.approval("-2")) == id {
				t.Error("a cancellation is a referral, or the visit cannot be referred anew")
			}
		})
	}
	inWorld(t, "the same number", func(t *testing.T, w *world) {
		request := func(system, patient, note string) string {
			return fmt.Sprintf(`{"resourceType":"ServiceRequest","identifier":[{"system":%q,"value":"1"}],
				"subject":{"reference":"Patient/%s"},"note":[{"text":%q}]}`, system, patient, note)
		}
		id := w.call(201, "POST", "/ServiceRequest", request("urn:a", "P1", "satu")).at("id")
		w.call(200, "POST", "/ServiceRequest", request("urn:a", "P1", "dua"), "If-None-Exist", "ServiceRequest?identifier=urn:a|1").has("id", id)
		w.call(200, "POST", "/ServiceRequest", request("urn:a", "P1", "tiga")).has("id", id)
		w.call(409, "POST", "/ServiceRequest", request("urn:a", "P2", "empat"))
		w.call(201, "POST", "/ServiceRequest", request("urn:b", "P2", "empat"))
		w.call(201, "POST", "/Task", `{"resourceType":"Task","focus":{"reference":"ServiceRequest/`+id+`"}}`).has("id", id)
		if m := w.arrived(id).Messages; len(m) != 2 || !strings.Contains(m[0].Text, "tiga") || w.referrals() != 2 {
			t.Errorf("%d referrals, and the messages %+v", w.referrals(), m)
		}
	})
	inWorld(t, "the sender's own id", func(t *testing.T, w *world) {
		put := transaction(entry("PUT", "Task/t-1", `{"resourceType":"Task","id":"t-1","status":"requested","for":{"reference":"Patient/P1"}}`))
		id := w.refer(put)
		w.call(200, "POST", "", strings.Replace(put, "requested", "cancelled", 1)).has("entry.0.resource.id", id, "entry.0.resource.status", "cancelled")
	})
	inWorld(t, "another patient's resource", func(t *testing.T, w *world) {
		for i, subject := range []string{`{"reference":"Patient/P02"}`, `{"identifier":{"system":"https://fhir.kemkes.go.id/id/nik","value":"3372011708580001"}}`} {
			bundle := withEntries(`{"resourceType":"Condition","code":` + concept(icd, "B24") + `,"subject":` + subject + `}`)
			a := w.call(200, "POST", "", strings.Replace(bundle, "RJK-1", fmt.Sprint(i), 1)).has("entry.5.response.outcome.issue.0.severity", "warning")
			if text := w.filed(idIn(a)); strings.Contains(text, "B24") || strings.Contains(text, "HIV") {
				t.Errorf("staff read %s", text)
			}
		}
	})
}

func TestPartnerRESTAppliesOrRefusesToo(t *testing.T) {
	t.Parallel()
	inWorld(t, "", func(t *testing.T, w *world) {
		rest := func(status int, method, path, body string, headers ...string) answer {
			t.Helper()
			return w.send(method, "/partner/v1/referrals"+path, body, headers...).is(status)
		}
		id := rest(201, "POST", "", `{"number":"1","need":"Zqperlu"}`).at("id")
		rest(409, "POST", "", `{"number":"1","need":"Lain"}`)
		for _, query := range []string{"status=accepted", "state=sent&state=declined", "page=2"} {
			rest(400, "GET", "?"+query, "").says("parameter " + query[:strings.Index(query, "=")])
			rest(200, "GET", "?"+query, "", "Prefer", "handling=lenient").has("items.#", "1")
		}
		rest(200, "GET", "?state=sent&pretty=1&_=5&balai=SRK", "").has("items.#", "1")
		rest(400, "POST", "?urgency=24h", `{"number":"2","need":"a"}`).says("urgency")
		rest(422, "POST", "/"+id+"/additions", `{"urgency":"now"}`).says("urgency")
		if r := must(w.register.Get(ctx, desk, partnerintake.ID(id))); r.Need != "" {
			t.Errorf("the front desk reads %+v", r)
		}
		for _, status := range []int{201, 200} {
			rest(status, "POST", "/"+id+"/additions", `{"urgency":"24h","secrecy":["ABH"]}`).has("state", "received")
		}
		w.wantEmergency(id)
	})
}

func (w *world) askToken(status int, query, form string, headers ...string) answer {
	w.t.Helper()
	return w.send("POST", "/oauth2/v1/accesstoken"+query, form, append([]string{"Authorization", ""}, headers...)...).is(status)
}

func TestClientCredentialsGiveATokenForAnHour(t *testing.T) {
	t.Parallel()
	inWorld(t, "", func(_ *testing.T, w *world) {
		const grant = "grant_type=client_credentials"
		secret := w.token
		w.addHospital("RS Lain")
		w.askToken(401, "", grant+"&client_secret=salah").has("error", "invalid_client")
		w.askToken(401, "?client_secret="+secret, grant)
		w.askToken(400, "", "grant_type=password&client_secret="+secret).has("error", "unsupported_grant_type")
		basic := "Basic " + base64.StdEncoding.EncodeToString([]byte("rs:"+secret))
		issued := w.askToken(200, "", grant, "Authorization", basic).has("token_type", "Bearer", "expires_in", "3600")
		if at := issued.at("issued_at"); len(at) < 12 || strings.Trim(at, "0123456789") != "" {
			t.Errorf("issued_at is %q, want milliseconds since 1970", at)
		}
		w.token = issued.at("access_token")
		w.get("/Task")
		w.askToken(401, "", grant+"&client_secret="+w.token)
		w.now = w.now.Add(time.Hour)
		w.call(401, "GET", "/Task", "")

		w.token = w.askToken(200, "", grant+"&client_secret="+secret).at("access_token")
		w.get("/Task")
		must(w.apps.Revoke(ctx, head, "M00001", must(w.apps.Get(ctx, head, "M00001")).Tokens[0].ID))
		w.call(401, "GET", "/Task", "")
	})
}

func FuzzAccessToken(f *testing.F) {
	w := newWorld(f)
	token, _, err := w.apps.AccessToken(ctx, must(w.apps.Admit(w.token)))
	w.ok(err)
	for _, seed := range []string{token, token + "0", strings.Replace(token, ".17", ".27", 2), "serasi_akses1_..9999999999."} {
		f.Add(seed)
	}
	f.Fuzz(func(t *testing.T, given string) {
		caller, err := w.apps.Admit(given)
		kind, _ := domain.Explain(err)
		if caller.Has(partnerapp.FHIR) != (given == token) || err != nil && kind != domain.Unknown {
			t.Fatalf("%+v, %v", caller, err)
		}
	})
}
