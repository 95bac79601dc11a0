package fhir

import (
	"regexp"
	"slices"
	"strings"

	"serasi/node/domain"
)

// urgencies are the priorities of R4, and the words that hospitals use in their place.
var urgencies = map[string]domain.Urgency{
	"routine": domain.NotUrgent, "urgent": domain.Within3d, "asap": domain.Within24h, "stat": domain.Within24h,
	"cito": domain.Within24h, "emergency": domain.Within24h,
}

// emergencyCodes count whatever the priority says: programs for SATUSEHAT send routine with every approval.
var emergencyCodes = []string{
	"TK000068",   // Kemenkes: emergency care plan
	"385868005",  // SNOMED CT: emergency treatment management
	"25876001",   // SNOMED CT: emergency
	"49499008",   // SNOMED CT: stat
	"EMER", "EM", // HL7: the class and the priority of an Encounter
}

// emergencyWords count only at the start of a text, where no negation can precede them.
var emergencyWords = regexp.MustCompile(`(?i)^\W*(rujukan )?((gawat )?darurat|emergen(cy|si)|cito)\b`)

func (e *entry) tellsOfEmergency() bool {
	isSign := func(o element) bool {
		isOurs := o.get("authorString").exists() && e.addressed() != "" // a note that came back with the copy
		return slices.Contains(emergencyCodes, o.text("code")) ||
			!isOurs && slices.ContainsFunc(textsOf(o, "text", "display"), emergencyWords.MatchString)
	}
	for _, field := range []string{"category", "code", "orderDetail", "reasonCode", "input", "activity", "note", "class", "priority"} {
		if _, found := e.get(field).find(isSign); found {
			return true
		}
	}
	return slices.ContainsFunc(textsOf(e.element, "title", "description"), emergencyWords.MatchString)
}

// urgency is the highest that the requests, their plan or their running visit express.
func (a *arrival) urgency() (domain.Urgency, error) {
	highest := domain.NotUrgent
	for _, e := range a.requests {
		u, known := urgencies[strings.ToLower(e.text("priority"))]
		if given := e.get("priority"); !known && given.exists() && given.value != "" {
			return "", at(e.at+".priority", domain.Invalid.Because("the priority must be routine, urgent, asap or stat"))
		}
		if u.Rank() < highest.Rank() {
			highest = u
		}
	}
	if slices.ContainsFunc(a.patch.added, emergencyWords.MatchString) {
		return domain.Within24h, nil
	}
	for _, e := range a.all {
		running := (e.kind == "Encounter" || e.kind == "CarePlan") && !e.hasEnded() && e.status() != "finished"
		if (e.fate == served || running || e.isInquiry()) && e.fate != foreign && e.tellsOfEmergency() {
			return domain.Within24h, nil
		}
	}
	return highest, nil
}
