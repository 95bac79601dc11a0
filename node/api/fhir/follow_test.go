package fhir_test

import (
	"encoding/json"
	"fmt"
	"net/url"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/platform/access"
	"serasi/node/referrals/partnerintake"
)

const cancel = `[{"op":"replace","path":"/status","value":"cancelled"}]`

func addNote(text string) string {
	return `[{"op":"add","path":"/note/-","value":{"text":"` + text + `"}}]`
}

// changeCase does to a case what would take a whole plan of services, or a second balai.
func (w *world) changeCase(id domain.CaseID, change func(*domain.Case)) {
	w.ok(w.store.Update(ctx, func(tx domain.Tx) error {
		c := must(domain.CaseOf(tx, id))
		change(&c)
		return tx.Put(table.Cases, string(id), string(id), c)
	}))
}

func TestATaskFollowsItsReferral(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	id := w.refer(sample("referral"))
	task, since := "/Task/"+id, w.get("/Task/"+id).has("status", "requested", "businessStatus.text", "Dikirim").at("meta.lastUpdated")
	// Each step must be found once by whoever asks for what has changed.
	step := func(status, words string) answer {
		t.Helper()
		found := w.get("/Task?_lastUpdated=gt"+since).has("total", "1", "entry.0.resource.status", status, "entry.0.resource.businessStatus.text", words)
		since = found.at("entry.0.resource.meta.lastUpdated")
		w.get("/Task?_lastUpdated=gt"+url.QueryEscape(since)).has("total", "0", "entry", "")
		return w.get(task)
	}
	for range 2 { // the same word answers two questions
		must(w.register.Write(ctx, worker, partnerintake.ID(id), partnerintake.NewPartnerMessage{Text: "Ada yang\nmengantar?", Due: "2026-03-05"}))
		step("requested", "Perlu keterangan").has("output.1.valueString", "Ada yang\nmengantar?", "output.2.valueDate", "2026-03-05")
		w.call(200, "PATCH", task, addNote("Ada."))
		w.call(200, "PATCH", task, addNote("Ada."))
		step("requested", "Dikirim")
	}
	whole := w.get(task).has("note.#", "4").Body.String()
	w.call(200, "PUT", task, whole).has("note.#", "4")
	w.call(200, "PUT", task, strings.Replace(whole, `"note":[`, `"note":[{"text":"Hari Senin."},`, 1)).has("note.#", "5", "note.4.text", "Hari Senin.")
	w.call(200, "PUT", "/ServiceRequest/"+id, w.get("/ServiceRequest/"+id).Body.String())

	c := w.decide(id, acceptAndTell)
	tag := step("accepted", "Diterima").has("note.#", "5", "output.1.valueString", "Silakan datang.", "output.2.valueDate", "2026-03-02").Header().Get("Etag")
	w.call(304, "GET", task, "", "If-None-Match", tag)
	w.call(409, "PATCH", task, cancel)
	w.call(200, "PUT", task, whole).has("status", "accepted")
	w.changeCase(c, func(c *domain.Case) { c.State, c.Reason, c.Ended = domain.Closed, domain.EndedHere, w.now })
	step("completed", "Selesai").has("executionPeriod.end", "2026-03-02")
	w.call(200, "GET", task, "", "If-None-Match", tag)
	w.get("/ServiceRequest/"+id).has("status", "completed")

	w.restart()
	step("completed", "Selesai")
	w.changeCase(c, func(c *domain.Case) { c.State, c.To = domain.HandedOver, "MGL" })
	step("completed", "Dirujuk").has("note", "")
	must(w.cases.WithdrawConsent(ctx, worker, c, must(w.cases.Consents(ctx, worker, c))[0].ID))
	step("requested", "Sampai di balai").has("output", "")
}

func TestWithoutConsentEveryAnswerLooksTheSame(t *testing.T) {
	t.Parallel()
	// heard is all that the hospital can get to know, byte by byte.
	heard := func(bundle string, answer func(w *world, id string)) (all string) {
		w := newWorld(t)
		id := w.refer(bundle)
		answer(w, id)
		w.get("/Task/"+id).has("status", "requested", "businessStatus.text", "Sampai di balai", "identifier.0.value", "TGS-1")
		for _, path := range []string{"/Task?_include=Task:focus&_include=Task:patient", "/CarePlan/" + id, "/Task?status=accepted,rejected", "/Patient?identifier=" + nik} {
			all += w.get(path).Body.String()
		}
		all += w.call(200, "POST", "", bundle).Body.String() + w.call(409, "PATCH", "/Task/"+id, addNote("Bagaimana?")).Body.String()
		return all + w.call(200, "PATCH", "/Task/"+id, cancel).has("status", "cancelled").Body.String()
	}
	answers := []func(*world, string){
		func(w *world, id string) { w.decide(id, partnerintake.ReferralDecision{Text: "Penuh."}) },
		func(w *world, id string) { w.decide(id, partnerintake.ReferralDecision{Accept: true}) },
		func(w *world, id string) {
			w.decide(
				id, partnerintake.ReferralDecision{Accept: true, Agrees: "guardian", Confidentiality: []domain.ConfidentialityGroup{domain.SecretTPPO}},
			)
		},
		func(w *world, id string) {
			w.changeCase(w.decide(id, acceptAndTell), func(c *domain.Case) { c.Confidentiality = []domain.ConfidentialityGroup{domain.SecretABH} })
		},
	}
	for _, bundle := range []string{sample("referral"), sample("referral", "M24.5", "B24")} {
		want := heard(bundle, answers[0])
		if strings.Contains(want, "Sari") || strings.Contains(want, "Penuh") {
			t.Errorf("the hospital hears %s", want)
		}
		for i, answer := range answers[1:] {
			if got := heard(bundle, answer); got != want {
				t.Errorf("answer %d sounds\n%s\nand a refusal\n%s", i+1, got, want)
			}
		}
		answers = append(answers, func(*world, string) {}) // of a secret referral, not even that it was answered
	}
}

func TestAHospitalCancelsAndSetsNothingElse(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	id := w.refer(sample("referral"))
	task := "/Task/" + id
	whole := w.get(task)
	w.call(403, "PATCH", task, `[{"op":"replace","path":"/status","value":"accepted"}]`)
	w.call(403, "PATCH", task, `[{"op":"add","path":"/output","value":[]}]`)
	w.call(403, "PUT", task, strings.Replace(whole.Body.String(), `"requested"`, `"completed"`, 1))
	w.call(400, "PUT", task, `{"resourceType":"Task","id":"other","status":"cancelled"}`)
	w.call(400, "PATCH", task, `{"resourceType":"Parameters"}`)
	w.call(422, "PATCH", task, addNote(strings.Repeat("a", 2001)))
	w.call(412, "PATCH", task, cancel, "If-Match", `W/"1"`)
	w.call(412, "PATCH", task, `[{"op":"test","path":"/status","value":"accepted"},`+cancel[1:])
	w.call(405, "DELETE", task, "")
	withReason := `[{"op":"add","path":"/statusReason","value":{"text":"Pulang."}},` + cancel[1:]
	w.call(200, "PATCH", task, withReason, "If-Match", whole.Header().Get("Etag")).has("status", "cancelled")
	w.call(200, "PATCH", task, withReason).has("status", "cancelled")
	w.get("/ServiceRequest/"+id).has("status", "revoked")
	if r := w.arrived(id); r.State != partnerintake.Withdrawn || len(r.Messages) != 1 || r.Messages[0].Text != "Alasan ditarik: Pulang." {
		t.Errorf("staff read %s, %+v", r.State, r.Messages)
	}
	second := w.refer(sample("referral", "RJK-1", "RJK-2"))
	w.call(200, "PUT", "/ServiceRequest/"+second, `{"resourceType":"ServiceRequest","id":"`+second+`","status":"revoked"}`)
	w.get("/Task/"+second).has("status", "cancelled")
}

func TestAHospitalFindsItsOwnReferralsOnly(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	ids := []string{w.refer(sample("referral")), w.refer(sample("approval")), w.refer(sample("referral", "RJK-1", "RJK,3", "TGS-1", "TGS-3"))}
	w.decide(ids[0], partnerintake.ReferralDecision{Text: "Penuh.", Agrees: "guardian"})
	for query, want := range map[string]string{
		"Task":                                                        "[2 1 0]",
		"Task?_sort=authored-on&_count=2":                             "[0 1 2]",
		"Task?_sort=-_lastUpdated&_count=1":                           "[0 2 1]",
		"Task?_id=" + ids[1] + "," + ids[0]:                           "[1 0]",
		"Task?identifier=RJK-1":                                       "[0]",
		`ServiceRequest?identifier=RJK%5C,3`:                          "[2]",
		"Task?identifier=http://sys-ids.kemkes.go.id/task/100000001|": "[2 1 0]",
		"Task?identifier=urn:other|TGS-1":                             "[]",
		"Task?identifier=RJK":                                         "[]",
		"Task?status=rejected":                                        "[0]",
		"Task?status:not=rejected&code=fulfill":                       "[2]",
		"Task?business-status=sent":                                   "[2 1]",
		"Task?owner=Organization/SRK&requester=100000001":             "[2 1 0]",
		"Task?owner=Organization/100000009":                           "[]",
		"Task?focus=" + base + "/ServiceRequest/" + ids[2]:            "[2]",
		"ServiceRequest?based-on=CarePlan/" + ids[1]:                  "[1]",
		"Task?authored-on=2026-03-02&_lastUpdated=lt2027":             "[2 1 0]",
		"Task?authored-on=gt2026-03-02T10:00:00":                      "[2 1]",
		"Task?authored-on=le2026-03-02T03:00:01Z":                     "[1 0]",
		"Task?patient.identifier=https://fhir.kemkes.go.id/id/nik|" + nik + "&_count=1": "[2 0]",
		"ServiceRequest?subject:identifier=" + nik:                                      "[2 0]",
		"Patient?_count=1&identifier:not=1" + nik:                                       "[2 1 0]",
		"Patient?identifier=3372015708150002":                                           "[]",
	} {
		got := []int{}
		for next := "/" + query; next != ""; {
			page := w.get(next)
			for i := 0; page.at(fmt.Sprint("entry.", i)) != ""; i++ {
				got = append(got, slices.Index(ids, page.at(fmt.Sprint("entry.", i, ".resource.id"))))
			}
			if next = page.at("link.1.url"); strings.Contains(page.at("link"), nik) {
				t.Errorf("a client would follow %s", page.at("link"))
			}
		}
		if fmt.Sprint(got) != want {
			t.Errorf("%s finds %v, want %s", query, got, want)
		}
	}
	w.call(200, "POST", "/Task/_search?_include=Task:focus", "identifier=TGS-1&_include=Task:patient").
		has("total", "1", "entry.#", "3", "entry.1.search.mode", "include", "entry.1.resource.resourceType", "ServiceRequest", "entry.2.resource.name.0.text", "Sari Dwi")
	w.get("/ServiceRequest?identifier=RJK-1&_revinclude=Task:focus").has("entry.1.resource.status", "rejected")
	w.get("/Task?_summary=count").has("total", "3", "entry", "")
	w.call(200, "GET", "/Task?status=rejected&colour=red", "", "Prefer", "handling=lenient").
		has("link.0.url", base+"/Task?status=rejected", "entry.1.search.mode", "outcome")
	w.call(400, "GET", "/Task?colour=red", "", "Prefer", "handling=strict")
	for _, bad := range []string{"_count=-1", "_cursor=%21", "_lastUpdated=kemarin", "status:text=x", "a=%zz", "_id=" + strings.Repeat("a,", 200)} {
		w.call(400, "GET", "/Task?"+bad, "")
	}

	w.token = w.addHospital("RS Lain")
	w.get("/Task").has("total", "0")
	if other, unknown := w.call(404, "GET", "/Task/"+ids[0], ""), w.call(404, "GET", "/Task/x", ""); other.Body.String() != unknown.Body.String() {
		t.Errorf("that of another hospital: %s; an unknown one: %s", other.Body, unknown.Body)
	}
	w.call(404, "PATCH", "/Task/"+ids[2], cancel)
}

func TestASearchNamesItsCasesInTheTrailAndItsNIKNowhere(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	told := []domain.CaseID{w.decide(w.refer(sample("referral")), acceptAndTell), w.decide(w.refer(sample("referral", "RJK-1", "RJK-2")), acceptAndTell)}
	w.decide(w.refer(sample("referral", "RJK-1", "RJK-3")), partnerintake.ReferralDecision{Accept: true})
	const sought = "3372015708159999"
	w.get("/Task?patient.identifier="+sought+","+nik).has("total", "2")
	w.call(400, "GET", "/Task?_lastUpdated="+sought, "")
	w.call(400, "GET", "/Task?status:"+sought+"=1", "")
	w.call(400, "POST", "/Patient/_search", "identifier=%"+"z"+sought)
	w.call(404, "GET", "/Patient/"+sought, "")
	w.call(404, "GET", "/Encounter?subject="+sought, "")

	lines, _, err := access.AuditTrail{}.List(w.store, access.Filter{}, "", 100)
	w.ok(err)
	var named []domain.CaseID
	for _, l := range lines {
		if l.Act == "partner reads" && strings.Contains(l.Why, "Rujukan pasien") {
			named = append(named, l.Case)
		}
	}
	if slices.Sort(named); !slices.Equal(named, told) {
		t.Errorf("the trail names %v, want %v", named, told)
	}
	page := must(w.apps.List(ctx, head))
	if kept := w.log.String() + fmt.Sprintf("%s", w.store.Rows()) + string(must(json.Marshal(page))); strings.Contains(kept, sought) || len(page.Items[0].Use.LastErrors) != 5 {
		t.Errorf("the NIK is kept, or an error is not: %+v", page)
	}
}

func TestJustAfterAStartNoTaskGoesBack(t *testing.T) {
	t.Parallel()
	w := newWorldWithoutIndex(t)
	id := w.refer(sample("referral"))
	w.decide(id, acceptAndTell)
	w.call(503, "GET", "/Task/"+id, "").has("issue.0.code", "transient")
	w.call(503, "GET", "/Task", "")
	w.call(503, "POST", "", sample("referral"))
	w.ok(w.cases.Rebuild(ctx, nil))
	w.get("/Task/"+id).has("status", "accepted")
}

func TestMetadataNeedsNoTokenAndPromisesOnlyWhatWorks(t *testing.T) {
	t.Parallel()
	w := newWorld(t)
	statement := w.call(200, "GET", "/metadata", "", "Authorization", "").has("fhirVersion", "4.0.1", "implementation.url", base)
	w.call(401, "GET", "/Task", "", "Authorization", "").has("issue.0.code", "login")
	w.call(406, "GET", "/metadata?_format=xml", "")
	for i := range 4 {
		of := fmt.Sprint("rest.0.resource.", i)
		query := url.Values{}
		for j := 0; statement.at(fmt.Sprint(of, ".searchParam.", j)) != ""; j++ {
			query.Set(statement.at(fmt.Sprint(of, ".searchParam.", j, ".name")), "2026")
		}
		for j := 0; statement.at(fmt.Sprint(of, ".searchInclude.", j)) != ""; j++ {
			query.Add("_include", statement.at(fmt.Sprint(of, ".searchInclude.", j)))
		}
		if w.call(200, "GET", "/"+statement.at(of+".type")+"?"+query.Encode(), "", "Prefer", "handling=strict"); len(query) < 3 {
			t.Errorf("%s has only %v", of, query)
		}
	}
}
