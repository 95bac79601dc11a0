package fhir

import (
	"cmp"
	"slices"
	"strings"
)

// A line is a field of a request and what staff read before it. Notes are Indonesian, like all notes.
type line struct{ label, path string }

var requestLines = map[string][]line{
	"ServiceRequest": {
		{"Diminta", "code"}, {"Rincian", "orderDetail"}, {"Alasan", "reasonCode"}, {"Alasan", "reasonReference"}, {"Catatan", "note"},
		{"Bagian tubuh", "bodySite"}, {"Jumlah", "quantity"}, {"Waktu", "occurrence"}, {"Bila perlu", "asNeeded"}, {"Tenaga", "performerType"},
		{"Petunjuk bagi orangnya", "patientInstruction"}, {"Data pendukung", "supportingInfo"}, {"Perujuk", "requester"},
	},
	"Task": {
		{"Diminta", "description"}, {"Diminta", "focus"}, {"Alasan", "reasonCode"}, {"Alasan", "reasonReference"}, {"Catatan", "note"},
		{"Ditunggu sampai", "restriction.period.end"}, {"Perujuk", "requester"},
	},
	"CarePlan": {
		{"Rencana", "title"}, {"Rencana", "description"}, {"Alasan", "addresses"}, {"Tujuan", "goal"}, {"Catatan", "note"},
		{"Data pendukung", "supportingInfo"}, {"Perujuk", "author"},
	},
}

// A summary says which fields of a resource beside the requests make its one line. A status is
// always among them: a diagnosis that was refuted must not read like one that holds.
type summary struct {
	label  string
	fields []string
}

var summaries = map[string]summary{
	"CarePlan":              {"Rencana lain", []string{"title", "description", "status", "note"}},
	"ClinicalImpression":    {"Kesan klinis", []string{"description", "summary", "status", "note"}},
	"Communication":         {"Pesan", []string{"payload", "status", "note"}},
	"Condition":             {"Diagnosis", []string{"code", "severity", "bodySite", "onset", "clinicalStatus", "verificationStatus", "note"}},
	"Consent":               {"Persetujuan di pengirim", []string{"scope", "dateTime", "status", "provision.type"}},
	"Coverage":              {"Jaminan", []string{"type", "payor", "subscriberId", "status"}},
	"DiagnosticReport":      {"Hasil pemeriksaan", []string{"code", "conclusion", "conclusionCode", "effective", "status"}},
	"Encounter":             {"Kunjungan", []string{"class", "type", "reasonCode", "period", "status"}},
	"Goal":                  {"Tujuan", []string{"description", "lifecycleStatus", "note"}},
	"Observation":           {"Pemeriksaan", []string{"code", "value", "component", "interpretation", "effective", "status", "note"}},
	"Patient":               {"Orang lain dalam kiriman", []string{"name", "birthDate"}},
	"Procedure":             {"Tindakan", []string{"code", "performed", "status", "note"}},
	"QuestionnaireResponse": {"Isian", []string{"item", "status"}},
	"RelatedPerson":         {"Dapat dihubungi", []string{"name", "relationship", "telecom", "address"}},
	"ServiceRequest":        {"Permintaan terdahulu", []string{"code", "reasonCode", "status", "note"}},
}

// namesOf are the fields by which a resource is named where another points to it.
var namesOf = map[string][]string{
	"Medication":       {"code"},
	"Organization":     {"name", "telecom"},
	"Practitioner":     {"name", "telecom"},
	"PractitionerRole": {"practitioner", "organization", "telecom"},
}

// note adds a line, unless it is empty or there already.
func (a *arrival) note(label, words string) {
	if line := labelled(label+": ", words); line != "" && !a.said[line] {
		a.said[line], a.lines = true, append(a.lines, line)
	}
}

func (a *arrival) noteRequest(e *entry) {
	isCopy := e.addressed() != "" // its status and requester are what the balai sent, and news compares its notes
	if status := e.text("status"); !isCopy && !slices.Contains([]string{"", "active", "requested", "ready"}, status) {
		a.note("Keadaan di pengirim", status)
	}
	if intent := e.text("intent"); intent == "proposal" || intent == "option" {
		a.note("Baru berupa usulan", intent)
	}
	for _, l := range requestLines[e.kind] {
		if isCopy && (l.path == "note" || l.path == "requester") {
			continue
		}
		for _, item := range fieldOf(e.element, l.path).list() {
			a.note(l.label, a.words(e, item))
		}
	}
	for _, input := range e.list("input") {
		if !input.get("type").hasCode("referral-task") { // that is this balai
			a.note(cmp.Or(a.words(e, input.get("type")), "Keterangan"), a.words(e, input.choice("value")))
		}
	}
	for _, activity := range e.list("activity") {
		a.note("Diminta", a.wordsOf(e, activity, "reference", "detail.code", "detail.description", "detail.reasonCode", "detail.scheduled"))
	}
}

// noteContext gives each resource beside the requests one line, if people can read anything in it.
func (a *arrival) noteContext() {
	for _, e := range a.all {
		if e.isInquiry() && e.fate == passedOver {
			a.noteDiagnoses(e)
		}
		s, known := summaries[e.kind]
		if !known || e.fate != passedOver {
			continue
		}
		if words := a.wordsOf(e, e.element, s.fields...); words != "" {
			hasEnded := a.isPast(e.element) || e.get("active").value == false
			if e.kind == "RelatedPerson" && hasEnded {
				s.label = pastContact
			}
			a.note(s.label, words)
			e.fate, e.said = noted, words
		}
	}
}

// noteDiagnoses reads the search for candidates that goes with an approval. It alone has the coded diagnosis.
func (a *arrival) noteDiagnoses(e *entry) {
	for _, input := range e.list("input") {
		if input.get("type").hasCode("primary-diagnosis", "secondary-diagnosis") {
			words := a.words(e, input.choice("value"))
			a.note("Diagnosis", words)
			e.fate, e.said = noted, joined(", ", e.said, words)
		}
	}
}

func fieldOf(e element, path string) element {
	for name := range strings.SplitSeq(path, ".") {
		e = e.choice(name)
	}
	return e
}

// wordsOf joins what some fields of e say.
func (a *arrival) wordsOf(in *entry, e element, paths ...string) string {
	var parts []string
	for _, path := range paths {
		parts = append(parts, a.words(in, fieldOf(e, path)))
	}
	return joined(", ", parts...)
}

// How far words follow elements into each other, and how many bytes they make of one body in all.
// Many references may point to one long text.
const (
	maxDepth = 12
	maxWords = 4 << 20
)

// words says an element of any data type as people read it. Its shape tells the type.
func (a *arrival) words(in *entry, e element) string {
	return a.valueInWords(e, func(object element) string {
		words := a.wordsOfObject(in, object)
		if words != "" && a.isPast(object) {
			words += " (lama)"
		}
		return words
	})
}

// valueInWords says a value or a list of them, within maxDepth and maxWords. It leaves each object to ofObject.
func (a *arrival) valueInWords(e element, ofObject func(element) string) (said string) {
	if a.depth >= maxDepth || a.spent > maxWords {
		a.shortened = true
		return ""
	}
	a.depth++
	defer func() { a.depth, a.spent = a.depth-1, a.spent+len(said)+1 }()
	switch v := e.value.(type) {
	case bool:
		return yesOrNo(v)
	case []any:
		var parts []string
		for _, item := range v {
			parts = append(parts, a.valueInWords(element{item}, ofObject))
		}
		return joined("; ", parts...)
	case map[string]any:
		return ofObject(e)
	}
	return e.text()
}

func (a *arrival) wordsOfObject(in *entry, e element) string {
	has := func(fields ...string) bool {
		return slices.ContainsFunc(fields, func(field string) bool { return e.get(field).exists() })
	}
	switch {
	case has("linkId"):
		return joined(" ", labelled(cmp.Or(e.text("text"), e.text("linkId"))+": ", a.words(in, e.get("answer"))), a.words(in, e.get("item")))
	case has("reference", "identifier"):
		return a.wordsOfReference(in, e)
	case has("coding"):
		coded := a.words(in, e.get("coding"))
		if strings.HasPrefix(coded, e.text("text")) {
			return coded
		}
		return joined(" ", e.text("text"), bracketed(coded))
	case has("given", "family"):
		return nameIn(e)
	case has("line", "city"):
		return addressIn(e)
	case has("text"):
		return joined(" ", e.text("text"), bracketed(e.text("authorString")))
	case has("value"): // a quantity, or a way to reach somebody
		return joined(" ", e.text("comparator"), e.text("value"), cmp.Or(e.text("unit"), e.text("code")))
	case e.choice("value").exists(): // a component, or an answer
		return joined(" ", a.words(in, e.get("code")), a.words(in, e.choice("value")), a.words(in, e.get("item")))
	case has("start", "end", "low", "high"):
		return joined(" ", labelled("dari ", a.wordsOf(in, e, "start", "low")), labelled("sampai ", a.wordsOf(in, e, "end", "high")))
	case has("numerator"):
		return joined(" / ", a.words(in, e.get("numerator")), a.words(in, e.get("denominator")))
	case has("repeat"):
		every := joined(" ", e.text("repeat", "period"), e.text("repeat", "periodUnit"))
		return joined(" ", labelled("×", e.text("repeat", "frequency")), labelled("tiap ", every), a.words(in, e.get("repeat").choice("bounds")))
	case has("display") && strings.Contains(e.text("system"), "icd-"):
		return joined(" ", e.text("display"), bracketed(e.text("code")))
	}
	return cmp.Or(e.text("display"), e.text("code"), e.text("title"), e.text("contentString"))
}

func bracketed(s string) string {
	if s == "" {
		return ""
	}
	return "(" + s + ")"
}

// wordsOfReference says nothing of a resource that has lines of its own.
func (a *arrival) wordsOfReference(in *entry, ref element) string {
	to := a.resolve(in, ref)
	if to == nil {
		return ref.text("display")
	}
	_, hasOwnNote := summaries[to.kind]
	isShownElsewhere := hasOwnNote || to.fate == served || to.fate == reported
	if isShownElsewhere {
		return ""
	}
	if to.name == nil {
		to.name = new(string) // references may run in a circle
		if *to.name = a.wordsOf(to, to.element, namesOf[to.kind]...); *to.name != "" {
			to.fate, to.said = noted, *to.name
		}
	}
	return cmp.Or(*to.name, ref.text("display"))
}
