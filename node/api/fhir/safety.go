package fhir

import (
	"cmp"
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"serasi/node/domain"
	"serasi/node/domain/care"
	"serasi/node/domain/forms"
)

// This file reads the resources about safety into a care.SafetyReport. Staff can read every field of them.

// takeSafety runs before any note is made, so that a reference to one of these resources does not repeat it.
func (a *arrival) takeSafety() {
	for _, e := range a.all {
		if e.fate != passedOver {
			continue
		}
		switch _, isWarning := warningKinds[e.kind]; {
		case e.kind == "AllergyIntolerance":
			e.fate = reported
			a.takeAllergy(e)
		case slices.Contains([]string{"MedicationRequest", "MedicationStatement", "MedicationDispense"}, e.kind):
			e.fate = reported
			a.takeMedicine(e)
		case e.kind == "MedicationAdministration":
			e.fate, e.isWhole = noted, true
			a.note("Obat yang sudah diberikan", a.restInFull(e))
		case isWarning:
			e.fate = reported
			a.takeWarning(e)
		case e.kind == "Condition":
			a.takeCodedAllergy(e)
		}
	}
}

// restInFull says the fields of a resource that tell staff something, except those that the caller has used.
func (a *arrival) restInFull(e *entry, used ...string) string {
	fields := without(e.fields(), slices.Concat(envelopeFields, used)...)
	if e.status() == "active" {
		fields = without(fields, "status")
	}
	if e.text("intent") == "order" {
		fields = without(fields, "intent")
	}
	return joined(", ", a.fieldsInFull(e, e.element, fields), ownNarrativeIn(e.element))
}

// fitted returns a text that is no longer than limit. If it must be cut, the whole of it becomes a note.
func (a *arrival) fitted(label, text string, limit int) string {
	if utf8.RuneCountInString(text) <= limit {
		return text
	}
	const seeReferral = " (selengkapnya di rujukan)"
	a.note(label, text)
	return shortened(text, limit-len(seeReferral)) + seeReferral
}

// noKnownAllergy are the codes by which SNOMED CT says that a person has no allergy, or none of some kind.
var noKnownAllergy = []string{"716186003", "409137002", "429625007", "428607008", "160244002"}

func (e *entry) isRefuted() bool {
	status := e.get("verificationStatus")
	return status.hasCode("refuted", "entered-in-error") || slices.Contains([]string{"refuted", "entered-in-error"}, status.text())
}

// takeAllergy counts an allergy that is inactive or resolved too. Whether it still matters is for the nurse to say.
func (a *arrival) takeAllergy(e *entry) {
	named := namesIn(e.get("code"))
	denies := e.get("code").hasCode(noKnownAllergy...) || slices.ContainsFunc(named, deniesAllergy)
	if denies {
		named = nil
	}
	remarks := notesIn(e.list("note"))
	for _, reaction := range e.list("reaction") {
		named = append(named, namesIn(reaction.get("substance"))...)
		remarks = append(remarks, reaction.text("description"))
	}
	substances := substancesIn(named)
	for _, remark := range remarks {
		substances = append(substances, without(forms.AllergiesIn(remark), forms.UnnamedAllergy)...)
	}
	substance := strings.Join(distinct(substances), ", ")

	var used []string
	if conceptIn(e.get("code")) == substance {
		used = []string{"code"}
	}
	detail := a.restInFull(e, used...)
	if substance == "" && ownNarrativeIn(e.element) == "" { // a generated narrative may be all that names it
		detail = cmp.Or(joined(", ", detail, narrativeIn(e.element)), "tanpa keterangan")
	}
	a.text.Safety.Allergies = append(a.text.Safety.Allergies, care.ReportedAllergy{
		Substance: a.fitted("Zat pemicu", substance, domain.MaxValue),
		Detail:    a.fitted("Rincian reaksi", detail, care.MaxReportedText),
		Refuted:   e.isRefuted() || denies && substance == "",
	})
}

var (
	// aroundSubstance are the words of a concept that name no substance, as in "Allergy to penicillin" and "Drug allergy".
	aroundSubstance = regexp.MustCompile(`(?i)\b(?:all?erg\w*|intoleran\w+|h[iy]persensiti\w+|propensity|adverse|reactions?|reaksi|` +
		`riwayat|to|terhadap|drugs?|medications?|substance|food|environmental|obat(?:-obatan)?|makanan|lingkungan)\b|` +
		`\((?:finding|disorder|situation|substance|product)\)`)
	denial = regexp.MustCompile(`(?i)^(?:no known(?: \w+)? allerg\w+|(?:tidak|tak) ada(?: riwayat)?(?: alergi)?(?: \w+)?)(?: \(\w+\))?$`)
)

func deniesAllergy(name string) bool { return denial.MatchString(name) }

func substancesIn(names []string) (substances []string) {
	for _, name := range names {
		if rest := strings.Trim(domain.Visible(aroundSubstance.ReplaceAllString(name, " ")), " :,;/-"); rest != "" {
			substances = append(substances, rest)
		}
	}
	return substances
}

// allergyDiagnoses are the codes of ICD-10 for a history of allergy, and for an anaphylaxis or allergy.
var allergyDiagnoses = regexp.MustCompile(`^(?:Z88|Z91\.?0|T78\.?[0-4]|T88\.?[67])`)

// takeCodedAllergy reports a diagnosis of an allergy whose words do not say so. The register finds those that do.
func (a *arrival) takeCodedAllergy(e *entry) {
	words := conceptIn(e.get("code"))
	isAllergy := slices.ContainsFunc(e.list("code", "coding"), func(coding element) bool {
		return strings.Contains(strings.ToLower(coding.text("system")), "icd") && allergyDiagnoses.MatchString(coding.text("code"))
	})
	isUnnamedAllergy := isAllergy && !e.isRefuted() && len(forms.AllergiesIn(words)) == 0
	if isUnnamedAllergy {
		allergy := care.ReportedAllergy{Detail: shortened("diagnosis "+words, care.MaxReportedText)}
		a.text.Safety.Allergies = append(a.text.Safety.Allergies, allergy)
	}
}

// stoppedStatuses lack "completed", which programs for SATUSEHAT send with a prescription that has just been handed out.
var stoppedStatuses = []string{"stopped", "cancelled", "entered-in-error", "not-taken", "declined"}

func (a *arrival) takeMedicine(e *entry) {
	field, _ := domain.First(e.fields(), func(field string) bool { return field == "medication" || isChoiceOf(field, "medication") })
	name, product := "", ""
	to := a.resolve(e, e.get(field))
	pointsToProduct := to != nil && to.kind == "Medication" && to.fate != foreign
	if pointsToProduct {
		to.fate = reported
		name, product = cmp.Or(conceptIn(to.get("code")), e.text(field, "display")), a.restInFull(to, "code")
	} else {
		name = a.inFull(e, e.get(field))
	}
	dosage := joined(", ", a.restInFull(e, field), product)
	a.text.Safety.Medicines = append(a.text.Safety.Medicines, care.ReportedMedicine{
		Name:    a.fitted("Obat", cmp.Or(name, "Obat tanpa nama"), domain.MaxValue),
		Dosage:  a.fitted("Aturan pakai "+shortened(name, maxLabel), dosage, care.MaxReportedText),
		Stopped: slices.Contains(stoppedStatuses, e.status()),
	})
}

// warningKinds says which fields make the warning that stands above the case. The other fields become a note.
var warningKinds = map[string]summary{
	"Flag":           {"", []string{"code"}},
	"DetectedIssue":  {"", []string{"code", "detail", "severity"}},
	"RiskAssessment": {"Risiko: ", []string{"code", "prediction", "mitigation", "note"}},
	"NutritionOrder": {"Diet: ", []string{"oralDiet", "excludeFoodModifier", "enteralFormula", "note"}},
}

func (a *arrival) takeWarning(e *entry) {
	isOver := e.hasEnded() || e.status() == "inactive" || a.endedBeforeToday(e.element)
	if isOver {
		e.fate, e.isWhole = noted, true
		a.note("Peringatan yang sudah berakhir", a.restInFull(e))
		return
	}
	kind := warningKinds[e.kind]
	text := labelled(kind.label, a.fieldsInFull(e, e.element, kind.fields))
	rest := a.restInFull(e, kind.fields...)
	if text == "" {
		text, rest = cmp.Or(rest, narrativeIn(e.element), "Peringatan tanpa keterangan"), ""
	}
	a.note("Tentang peringatan "+shortened(text, maxLabel), rest)
	a.text.Safety.Warnings = append(a.text.Safety.Warnings, a.fitted("Peringatan", text, domain.MaxValue))
}
