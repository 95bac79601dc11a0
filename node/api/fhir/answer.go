package fhir

import (
	"cmp"
	"maps"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/referrals/partnerintake"
)

// A heard is a referral as its partner may hear of it. Every resource is made of this alone, so that
// the API cannot say more than the partners' pages. All resources of a referral have its id.
type heard struct {
	partnerintake.InboundReferral
	labels map[string]string
	sighting
	us balai
}

// kinds are the types of resource that can be read here.
var kinds = []string{"Task", "ServiceRequest", "CarePlan", "Patient"}

// as returns the referral as one of kinds.
func (h heard) as(kind string) (r resource) {
	switch kind {
	case "Task":
		r = h.task()
	case "ServiceRequest":
		r = h.serviceRequest()
	case "CarePlan":
		r = h.carePlan()
	default:
		r = h.patient()
	}
	*r.top() = head{kind, string(h.ID), meta{VersionID: h.version, LastUpdated: instant(h.changed)}, h.identifiers(kind)}
	if h.Veiled {
		r.top().Meta.Security = []coding{{System: "http://terminology.hl7.org/CodeSystem/v3-ObservationValue", Code: "REDACTED"}}
	}
	return r
}

func (h heard) etag() string { return `W/"` + h.version + `"` }

func (h heard) to(kind string) reference { return reference{Reference: kind + "/" + string(h.ID)} }

func (h heard) identifiers(kind string) (all []identifier) {
	if kind == "Patient" {
		if nik, err := domain.ParseNIK(h.NIK); err == nil && nik != "" {
			all = []identifier{{nikSystem, string(nik)}}
		}
		return append(all, h.sendersIdentifiers()...)
	}
	prefix := identifierPrefix(kind)
	for _, name := range slices.Sorted(maps.Keys(h.labels)) {
		if !strings.HasPrefix(name, prefix) {
			continue
		}
		if id := identifierOf(h.labels[name]); !slices.Contains(all, id) {
			all = append(all, id)
		}
	}
	if number := domain.Visible(h.Number); number != "" {
		all = append(all, identifier{numberSystem, number})
	}
	return all
}

func (h heard) asksApproval() bool { return h.labels[codeLabel] == asksApproval }

func (h heard) plans() []reference {
	if !h.asksApproval() {
		return nil
	}
	return []reference{h.to("CarePlan")}
}

func (h heard) requester() reference {
	return reference{Reference: h.labels[requesterLabel], Display: h.PartnerName}
}

func (h heard) encounter() reference { return reference{Reference: h.labels[encounterLabel]} }

func (h heard) owner() reference {
	return reference{h.labels[ownerLabel], identifier{balaiSystem, string(h.us.Code)}, h.us.Name}
}

var priorities = map[domain.Urgency]string{domain.Within24h: "asap", domain.Within3d: "urgent", domain.NotUrgent: "routine"}

// A stage is how far a referral is, in the statuses of FHIR and in the words of the partners' pages.
type stage struct{ task, request, words string }

// stages has a row for each stage that a partner can hear. One that it may not know of is "received",
// whether the person was accepted or declined.
var stages = map[string]stage{
	"sent":      {"requested", "active", "Dikirim"},
	"received":  {"requested", "active", "Sampai di balai"},
	"accepted":  {"accepted", "active", "Diterima"},
	"served":    {"in-progress", "active", "Dilayani"},
	"referred":  {"completed", "completed", "Dirujuk"},
	"left":      {"completed", "completed", "Selesai"},
	"declined":  {"rejected", "revoked", "Ditolak"},
	"withdrawn": {"cancelled", "revoked", "Ditarik"},
}

func (h heard) stage() (code string, s stage) {
	code, _ = h.Stage()
	if s = stages[code]; h.approval() != "" {
		s.task = "completed"
	}
	return code, s
}

// approval is the answer to a Task of SATUSEHAT. That ends when it is answered, and not when the work is done.
func (h heard) approval() string {
	if !h.asksApproval() {
		return ""
	}
	return map[partnerintake.State]string{partnerintake.Accepted: "accepted", partnerintake.Declined: "rejected"}[h.State]
}

func (h heard) task() *task {
	code, s := h.stage()
	t := &task{
		BasedOn:        h.plans(),
		Status:         s.task,
		BusinessStatus: coded(stageSystem, code, s.words),
		Intent:         "order",
		Priority:       priorities[h.Urgency],
		Code:           coded(taskCodes, "fulfill", ""),
		Focus:          h.to("ServiceRequest"),
		For:            h.to("Patient"),
		Encounter:      h.encounter(),
		AuthoredOn:     instant(h.Sent),
		LastModified:   instant(h.changed),
		Requester:      h.requester(),
		Owner:          h.owner(),
		Output:         h.outputs(),
	}
	if h.asksApproval() {
		t.Intent, t.Code = "instance-order", coded(kemkesCodes, asksApproval, "")
	}
	if served := h.Progress.Served; served != "" {
		t.ExecutionPeriod = period{string(served), string(cmp.Or(h.Progress.Left, h.Progress.Referred))}
		if t.ExecutionPeriod.End < t.ExecutionPeriod.Start { // a service that was written down with a later day
			t.ExecutionPeriod.End = ""
		}
	}
	if h.State == partnerintake.Declined && h.Answer != nil {
		t.StatusReason.Text = prose(h.Answer.Text)
	}
	if h.Asked() != nil {
		t.BusinessStatus = coded(stageSystem, "asked", "Perlu keterangan")
	}
	for _, m := range h.Messages {
		t.Note = append(t.Note, annotation{domain.Visible(m.By), instant(m.At), prose(m.Text)})
	}
	return t
}

// prose is a text of several lines as FHIR takes it: never blank.
func prose(s string) string { return strings.TrimSpace(s) }

func (h heard) outputs() (all []output) {
	if answer := h.approval(); answer != "" {
		all = append(all, output{
			Type:   coded(kemkesCodes, "response-referral-task", "Respon atas Task Rujukan"),
			Coding: coding{System: taskStatuses, Code: answer},
		})
	}
	add := func(code, words string, o output) {
		if o.String+o.Date+o.DateTime != "" {
			o.Type = coded(outputSystem, code, words)
			all = append(all, o)
		}
	}
	if !h.Due.IsZero() {
		add("answer-by", "Dijawab paling lambat", output{DateTime: instant(h.Due)})
	}
	if h.Answer != nil {
		add("answer-number", "Nomor jawaban", output{String: h.Answer.Number})
		add("answer", "Jawaban balai", output{String: prose(h.Answer.Text)})
	}
	if asked := h.Asked(); asked != nil {
		add("question", "Pertanyaan balai", output{String: prose(asked.Text)})
		add("question-due", "Keterangan ditunggu sampai", output{Date: string(asked.Due)})
	}
	add("accepted", "Diterima", output{Date: string(h.Progress.Accepted)})
	add("served", "Dilayani", output{Date: string(h.Progress.Served)})
	add("referred", "Dirujuk", output{Date: string(h.Progress.Referred)})
	add("left", "Selesai", output{Date: string(h.Progress.Left)})
	return all
}

func patientReferral() []concept { return []concept{coded(snomed, "3457005", "Patient referral")} }

func (h heard) serviceRequest() *serviceRequest {
	_, s := h.stage()
	r := &serviceRequest{
		BasedOn:    h.plans(),
		Status:     s.request,
		Intent:     "order",
		Category:   patientReferral(),
		Priority:   priorities[h.Urgency],
		Subject:    h.to("Patient"),
		Encounter:  h.encounter(),
		AuthoredOn: instant(h.Sent),
		Requester:  h.requester(),
		Performer:  []reference{h.owner()},
	}
	if need := prose(h.Need); need != "" {
		r.Note = []annotation{{Text: need}}
	}
	return r
}

func (h heard) carePlan() *carePlan {
	_, s := h.stage()
	return &carePlan{
		Status: s.request, Intent: "plan", Category: patientReferral(), Description: prose(h.Need),
		Subject: h.to("Patient"), Encounter: h.encounter(), Created: instant(h.Sent),
	}
}

// patient is what the partner itself said of the person, never what the balai knows.
func (h heard) patient() *patient {
	inOnePiece := func(s string) []written {
		return slices.DeleteFunc([]written{{domain.Visible(s)}}, func(w written) bool { return w.Text == "" })
	}
	p := &patient{Name: inOnePiece(h.Name), Address: inOnePiece(h.Address), Gender: map[string]string{"L": "male", "P": "female"}[h.Sex]}
	if _, err := domain.ParseBorn(h.Born); err == nil && !strings.Contains(h.Born, "..") { // FHIR has no span of years
		p.BirthDate = h.Born
	}
	if h.Phone != "" {
		p.Telecom = []contact{{"phone", h.Phone}}
	}
	return p
}

func (h heard) status(kind string) string {
	_, s := h.stage()
	if kind == "Task" {
		return s.task
	}
	return s.request
}
