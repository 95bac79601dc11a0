package fhir

import (
	"cmp"
	"html"
	"regexp"
	"slices"
	"strings"
)

// This file puts an element into words without leaving a part out. A field that has no label here is shown under its
// FHIR name, so a dosage from a newer profile loses nothing either.

// fieldLabels are in the order in which staff read them. A name also stands for its choices, as dose does for doseRange.
var fieldLabels = []line{
	{"", "text"}, {"", "dosageInstruction"}, {"", "dosage"}, {"", "doseAndRate"}, {"", "dose"}, {"laju", "rate"},
	{"", "timing"}, {"", "repeat"}, {"", "code"}, {"pada", "event"}, {"hari", "dayOfWeek"}, {"pukul", "timeOfDay"}, {"", "when"},
	{"selisih menit", "offset"}, {"berlaku", "bounds"}, {"seluruhnya berapa kali", "count"}, {"paling banyak berapa kali", "countMax"},
	{"hanya bila perlu", "asNeeded"}, {"", "patientInstruction"}, {"", "additionalInstruction"},
	{"paling banyak", "maxDosePerPeriod"}, {"paling banyak sekali beri", "maxDosePerAdministration"},
	{"paling banyak seumur hidup", "maxDosePerLifetime"}, {"rute", "route"}, {"cara", "method"}, {"bagian tubuh", "site"},
	{"urutan", "sequence"}, {"", "reaction"}, {"zat", "substance"}, {"reaksi", "manifestation"}, {"", "description"},
	{"keparahan", "severity"}, {"bahaya", "criticality"}, {"rute", "exposureRoute"}, {"", "oralDiet"}, {"tekstur", "texture"},
	{"", "modifier"}, {"makanan", "foodType"}, {"kekentalan minuman", "fluidConsistencyType"}, {"", "instruction"},
	{"pantang", "excludeFoodModifier"}, {"lebih suka", "foodPreferenceModifier"}, {"suplemen", "supplement"},
	{"lewat selang", "enteralFormula"}, {"", "prediction"}, {"", "outcome"}, {"risiko", "qualitativeRisk"}, {"peluang", "probability"},
	{"", "detail"}, {"pencegahan", "mitigation"}, {"catatan", "note"}, {"alasan", "reason"}, {"obat", "medication"}, {"bentuk", "form"},
	{"kandungan", "ingredient"}, {"", "item"}, {"kekuatan", "strength"}, {"jenis", "type"}, {"golongan", "category"},
	{"keadaan", "status"}, {"sebab", "statusReason"}, {"keadaan", "clinicalStatus"}, {"kepastian", "verificationStatus"},
	{"maksud", "intent"}, {"sejak", "onset"}, {"terakhir terjadi", "lastOccurrence"}, {"waktu", "effective"}, {"masa", "period"},
	{"penyerahan", "dispenseRequest"}, {"jumlah", "quantity"}, {"untuk", "expectedSupplyDuration"}, {"berlaku", "validityPeriod"},
	{"ditulis", "authoredOn"}, {"dicatat", "recordedDate"}, {"oleh", "requester"}, {"oleh", "author"}, {"dicatat oleh", "recorder"},
	{"menurut", "asserter"}, {"", "extension"}, {"", "value"},
}

// labelOf returns the label of a field, and its place in the order.
func labelOf(field string) (label string, place int) {
	place = slices.IndexFunc(fieldLabels, func(l line) bool { return l.path == field })
	if place < 0 {
		place = slices.IndexFunc(fieldLabels, func(l line) bool { return isChoiceOf(field, l.path) })
	}
	if place < 0 {
		return field, len(fieldLabels)
	}
	return fieldLabels[place].label, place
}

var dataTypes = strings.Fields(`Age Boolean Code CodeableConcept Coding Date DateTime Decimal Duration Integer Period Quantity Range
	Ratio Reference String Time Timing`)

func isChoiceOf(field, name string) bool {
	dataType, found := strings.CutPrefix(field, name)
	return found && slices.Contains(dataTypes, dataType)
}

// timeUnits are the units of time in UCUM.
var timeUnits = map[string]string{"s": "detik", "min": "menit", "h": "jam", "d": "hari", "wk": "minggu", "mo": "bulan", "a": "tahun"}

// codeWords translates the codes of FHIR's own lists. Any other code is shown as it came.
var codeWords = map[string]string{
	"active": "aktif", "inactive": "tidak aktif", "resolved": "sudah sembuh", "completed": "selesai", "stopped": "dihentikan",
	"cancelled": "dibatalkan", "on-hold": "ditunda", "not-taken": "tidak diminum", "entered-in-error": "salah catat", "draft": "draf",
	"confirmed": "dipastikan pengirim", "unconfirmed": "belum dipastikan pengirim", "refuted": "disangkal",
	"high": "tinggi", "low": "rendah", "unable-to-assess": "tidak dapat dinilai", "mild": "ringan", "moderate": "sedang", "severe": "berat",
	"medication": "obat", "food": "makanan", "environment": "lingkungan", "allergy": "alergi", "intolerance": "intoleransi",
	"order": "resep", "proposal": "usulan", "plan": "rencana",
	"mon": "Senin", "tue": "Selasa", "wed": "Rabu", "thu": "Kamis", "fri": "Jumat", "sat": "Sabtu", "sun": "Minggu",
	"MORN": "pagi", "NOON": "tengah hari", "AFT": "sore", "EVE": "petang", "NIGHT": "malam", "WAKE": "saat bangun", "HS": "sebelum tidur",
	"C": "saat makan", "CM": "saat sarapan", "CD": "saat makan siang", "CV": "saat makan malam",
	"AC": "sebelum makan", "ACM": "sebelum sarapan", "ACD": "sebelum makan siang", "ACV": "sebelum makan malam",
	"PC": "sesudah makan", "PCM": "sesudah sarapan", "PCD": "sesudah makan siang", "PCV": "sesudah makan malam",
	"QD": "1 kali sehari", "BID": "2 kali sehari", "TID": "3 kali sehari", "QID": "4 kali sehari", "QOD": "2 hari sekali",
	"AM": "pagi", "PM": "sore", "BED": "sebelum tidur", "WK": "seminggu sekali", "MO": "sebulan sekali",
}

// codedFields hold a code of FHIR's own, not a text of the sender.
var codedFields = strings.Fields("status intent type category criticality severity when dayOfWeek")

// inFull says an element of any data type.
func (a *arrival) inFull(in *entry, e element) string {
	return a.valueInWords(e, func(object element) string {
		phrase, used := a.phraseOf(in, object)
		return joined(", ", phrase, a.fieldsInFull(in, object, without(object.fields(), append(used, "id")...)))
	})
}

func yesOrNo(yes bool) string {
	if yes {
		return "ya"
	}
	return "tidak"
}

func without(fields []string, unwanted ...string) []string {
	return slices.DeleteFunc(slices.Clone(fields), func(field string) bool { return slices.Contains(unwanted, field) })
}

// fieldsInFull says some fields of e, each after its label.
func (a *arrival) fieldsInFull(in *entry, e element, fields []string) string {
	byPlace := func(x, y string) int {
		_, first := labelOf(x)
		_, second := labelOf(y)
		return cmp.Compare(first, second)
	}
	var parts []string
	for _, field := range slices.SortedStableFunc(slices.Values(fields), byPlace) {
		var items []string
		for _, item := range e.list(field) {
			words := a.inFull(in, item)
			if slices.Contains(codedFields, field) {
				words = cmp.Or(codeWords[words], words)
			}
			items = append(items, words)
		}
		words := joined("; ", items...)
		if label, _ := labelOf(field); label != "" {
			words = labelled(label+": ", words)
		}
		parts = append(parts, words)
	}
	return joined(", ", parts...)
}

// phraseOf says the data types that people know as one phrase, and returns the fields that it has used. The shape of e
// tells its type.
func (a *arrival) phraseOf(in *entry, e element) (phrase string, used []string) {
	has := func(fields ...string) bool {
		return slices.ContainsFunc(fields, func(field string) bool { return e.get(field).exists() })
	}
	say := func(field string) string { return a.inFull(in, e.get(field)) }
	switch {
	case has("coding"):
		return conceptIn(e), []string{"text", "coding"}
	case has("url"): // an extension
		url := e.text("url")
		return url[strings.LastIndex(url, "/")+1:], []string{"url"}
	case has("reference"), has("identifier") && !has("value"):
		return a.referenceInFull(in, e), []string{"reference", "identifier", "display", "type"}
	case has("value"):
		return quantityIn(e), []string{"comparator", "value", "unit", "code", "system"}
	case has("numerator", "denominator"):
		return joined(" ", say("numerator"), labelled("tiap ", say("denominator"))), []string{"numerator", "denominator"}
	case has("start", "end"):
		return joined(" ", labelled("dari ", say("start")), labelled("sampai ", say("end"))), []string{"start", "end"}
	case has("low", "high"):
		return joined(" ", labelled("dari ", say("low")), labelled("sampai ", say("high"))), []string{"low", "high"}
	case has("frequency", "periodUnit", "durationUnit"):
		return repeatIn(e), strings.Fields("frequency frequencyMax period periodMax periodUnit duration durationMax durationUnit")
	case has("display", "system"):
		return codingIn(e), []string{"display", "code", "system", "version", "userSelected"}
	}
	return "", nil
}

// namesIn returns the text of a CodeableConcept and its displays, each once. It has no bare code.
func namesIn(concept element) []string {
	names := []string{concept.text(), concept.text("text")}
	for _, coding := range concept.list("coding") {
		names = append(names, coding.text("display"))
	}
	return distinct(names)
}

func distinct(texts []string) (list []string) {
	for _, text := range texts {
		if text != "" && !slices.ContainsFunc(list, func(has string) bool { return strings.EqualFold(has, text) }) {
			list = append(list, text)
		}
	}
	return list
}

// conceptIn gives the codes only if the concept has no name, because all of them mean the same.
func conceptIn(concept element) string {
	names := namesIn(concept)
	if len(names) == 0 {
		for _, coding := range concept.list("coding") {
			names = append(names, codingIn(coding))
		}
	}
	return joined(" / ", names...)
}

func codingIn(coding element) string {
	code := coding.text("code")
	if system := coding.text("system"); system == "" || strings.Contains(system, "hl7.org") {
		code = cmp.Or(codeWords[code], code)
	}
	return cmp.Or(coding.text("display"), code)
}

func quantityIn(q element) string {
	unit := cmp.Or(q.text("unit"), q.text("code"))
	return joined(" ", q.text("comparator"), q.text("value"), cmp.Or(timeUnits[unit], unit))
}

// repeatIn says how often a Timing repeats, such as "1 kali tiap 1 minggu", and how long each time lasts.
func repeatIn(repeat element) string {
	span := func(field string) string { return joined("–", repeat.text(field), repeat.text(field+"Max")) }
	length := func(field string) string {
		unit := repeat.text(field + "Unit")
		return joined(" ", span(field), cmp.Or(timeUnits[unit], unit))
	}
	times := span("frequency")
	if times != "" {
		times += " kali"
	}
	return joined(" ", times, labelled("tiap ", length("period")), labelled("selama ", length("duration")))
}

// referenceInFull falls back on the sender's address, by which staff can ask what was meant.
func (a *arrival) referenceInFull(in *entry, ref element) string {
	name := a.wordsOfReference(in, ref)
	to := a.resolve(in, ref)
	isReadable := to != nil && to.fate != foreign
	if name == "" && isReadable {
		name = conceptIn(to.get("code"))
	}
	return cmp.Or(name, ref.text("display"), ref.text("reference"), ref.text("identifier", "value"))
}

var markup = regexp.MustCompile(`<[^>]*>`)

// narrativeIn returns the text that a resource carries for people, without its markup.
func narrativeIn(e element) string {
	return element{html.UnescapeString(markup.ReplaceAllString(e.text("text", "div"), " "))}.text()
}

// ownNarrativeIn is empty if a program has made the narrative of the other fields.
func ownNarrativeIn(e element) string {
	if e.text("text", "status") == "generated" {
		return ""
	}
	return narrativeIn(e)
}
