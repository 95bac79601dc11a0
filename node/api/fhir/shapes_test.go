package fhir_test

import (
	"fmt"
	"strings"
)

// A shape is how one public program writes the referral steps of SATUSEHAT. The messages are our own.
type shape struct {
	name        string
	several     bool // one Bundle asks several facilities
	candidates  bool // the search for candidates, with the diagnosis, goes along
	unlinked    bool // the Task does not point to the CarePlan, and every reference has the patient's name
	visitNumber bool // all resources of a visit have one number, in different systems; else each attempt has a new one
	bySubject   bool // it searches by owner and subject, and not by requester and encounter
}

var shapes = []shape{
	{name: "one Task"},
	{name: "several facilities", several: true, candidates: true},
	{name: "unlinked plan", unlinked: true, candidates: true, bySubject: true},
	{name: "one number for the visit", several: true, visitNumber: true},
}

// A visit is one patient's stay at the hospital.
type visit struct {
	shape
	patient, name, words string
	emergency            bool
}

const (
	kemkes = "http://terminology.kemkes.go.id"
	sct    = "http://snomed.info/sct"
	icd    = "http://hl7.org/fhir/sid/icd-10"
)

func concept(system, code string) string {
	return fmt.Sprintf(`{"coding":[{"system":%q,"code":%q}]}`, system, code)
}

var hiv = `"reasonCode":[` + concept(icd, "B24") + `],`

func transaction(entries ...string) string {
	return `{"resourceType":"Bundle","type":"transaction","entry":[` + strings.Join(entries, ",") + `]}`
}

func entry(method, url, resource string) string {
	return fmt.Sprintf(`{"request":{"method":%q,"url":%q},"resource":%s}`, method, url, resource)
}

// head is what all resources of the visit begin with.
func (v visit) head(kind, attempt string) string {
	number := "2026/03/" + v.patient
	if !v.visitNumber {
		number += "-" + kind + attempt
	}
	return fmt.Sprintf(`"resourceType":%q,"identifier":[{"system":"http://sys-ids.kemkes.go.id/%s/100000001","value":%q}],
		"encounter":{"reference":"Encounter/visit-%s"}`, kind, strings.ToLower(kind), number, v.patient)
}

func (v visit) subject() string {
	if v.unlinked {
		return fmt.Sprintf(`{"reference":"Patient/%s","display":"%s, NY"}`, v.patient, strings.ToUpper(v.name))
	}
	return `{"reference":"Patient/` + v.patient + `"}`
}

func (v visit) task(code, status, owner, attempt, more string) string {
	return fmt.Sprintf(`{%s,%s"status":%q,"intent":"instance-order","priority":"routine","code":%s,"for":%s,
		"requester":{"reference":"Organization/100000001"},"owner":{"reference":"Organization/%s"}}`,
		v.head("Task", owner+attempt), more, status, concept(kemkes, code), v.subject(), owner)
}

// inquiry is step 1 or 2.
func (v visit) inquiry(code, status string) string {
	diagnosis := `"input":[{"type":` + concept(kemkes, "primary-diagnosis") + `,"valueCoding":{"system":"` + icd + `","code":"I69.3"}}],`
	return v.task(code, status, "100000001", "", diagnosis)
}

// approval is step 3.
func (v visit) approval(attempt string) string {
	const plan = "urn:uuid:0b6c1b1e-0000-4000-8000-000000000021"
	link, category, owners := `"basedOn":[{"reference":"`+plan+`"}],`, concept(sct, "736353004"), []string{"SRK"}
	if v.unlinked {
		link = ""
	}
	if v.emergency {
		category = concept(kemkes, "TK000068")
	}
	if v.several {
		owners = []string{"100000009", "SRK"}
	}
	var entries []string
	for _, owner := range owners {
		entries = append(entries, entry("POST", "Task", v.task("referral-approval-request", "requested", owner, attempt, link)))
	}
	entries = append(entries, fmt.Sprintf(`{"fullUrl":%q,"request":{"method":"POST","url":"CarePlan"},"resource":{%s,
		"status":"active","intent":"plan","category":[%s,%s],"title":"Rencana rujukan","description":%q,
		"subject":{"reference":"Patient/%s","display":%q},"addresses":[{"reference":"Condition/c-1"}]}}`,
		plan, v.head("CarePlan", attempt), category, concept(sct, "3457005"), v.words, v.patient, v.name))
	if v.candidates {
		entries = append(entries, entry("POST", "Task", v.inquiry("request-referral-candidate", "completed")))
	}
	return transaction(entries...)
}

// lookup is the search before step 3.
func (v visit) lookup() string {
	if v.bySubject {
		return "/Task?owner=Organization%2FSRK&_count=100&subject=Patient%2F" + v.patient
	}
	return "/Task?code=referral-approval-request&requester=100000001&_include=Task:based-on&encounter=visit-" + v.patient
}

// order is step 5. More are further fields, each with its comma.
func (v visit) order(plan, more string) string {
	return fmt.Sprintf(`{%s,%s"basedOn":[{"reference":"CarePlan/%s"}],"status":"active","intent":"original-order",
		"subject":%s,"performer":[{"reference":"Organization/SRK"}],"patientInstruction":%q}`,
		v.head("ServiceRequest", ""), more, plan, v.subject(), v.words)
}

// update is the hospital's own copy of its Task.
func (v visit) update(id, status, more string) string {
	return v.task("referral-approval-request", status, "SRK", "", `"id":"`+id+`",`+more)
}

var (
	aminah = visit{patient: "P01", name: "Aminah", words: "Zqlumpuh"}
	dedi   = visit{patient: "P02", name: "Dedi", words: "Zqgelisah"}
)
