package fhir

import (
	"regexp"
	"slices"
	"strings"

	"serasi/node/domain"
)

// secretCodes are the codes that tell of a secrecy group. They put the referral into that
// group. The front desk reads no text of a program, so a code that is missing here shows it nothing.
var secretCodes = []struct {
	group  domain.ConfidentialityGroup
	system string // a part of it
	code   *regexp.Regexp
}{
	{domain.SecretHIV, "actcode", regexp.MustCompile(`^HIV$`)},
	{domain.SecretHIV, "icd-10", regexp.MustCompile(`^(B2[0-4]|R75|Z21|Z20\.?6|Z71\.?7|Z83\.?0|O98\.?7|F02\.?4)`)},
	{domain.SecretHIV, "snomed", regexp.MustCompile(`^(86406008|62479008|165816005)$`)},
	{domain.SecretNAPZA, "actcode", regexp.MustCompile(`^(ETH|ETHUD|OPIOIDUD|SUD)$`)},
	{domain.SecretNAPZA, "icd-10", regexp.MustCompile(`^(F1[0-689]|Z50\.?[23])`)},                          // not F17, tobacco
	{domain.SecretNAPZA, "icd-10", regexp.MustCompile(`^(F55|R78\.?[0-5]|Z71\.?[45]|Z72\.?[12]|Z86\.?4)`)}, // findings, counselling, history
	{domain.SecretNAPZA, "icd-10", regexp.MustCompile(`^(T40|T43\.?6|X[46]2|Y12|Y9[01]|K70|G31\.?2)`)},     // poisoning and harm
	{domain.SecretNAPZA, "icd-10", regexp.MustCompile(`^(O35\.?[45]|P04\.?[34]|P96\.?1|Q86\.?0)`)},         // before and after birth
	{domain.SecretNAPZA, "snomed", regexp.MustCompile(`^(66214007|191816009)$`)},
}

// confidentialityIn returns the groups that any Coding in e tells of, be it a security label or a diagnosis.
func confidentialityIn(e element) (groups []domain.ConfidentialityGroup) {
	found := map[domain.ConfidentialityGroup]bool{}
	e.find(func(coding element) bool {
		system := strings.Replace(strings.ToLower(coding.text("system")), "icd10", "icd-10", 1)
		code := strings.ToUpper(coding.text("code"))
		if strings.HasPrefix(keyOf(coding), "Condition/") { // it stays at SATUSEHAT, but its display often begins with the code
			system, code = "icd-10", coding.text("display")
		}
		if system == confidentialitySystem {
			found[domain.ConfidentialityGroup(code)] = true
		}
		for _, s := range secretCodes {
			if strings.Contains(system, s.system) && s.code.MatchString(code) {
				found[s.group] = true
			}
		}
		return false
	})
	return slices.DeleteFunc(slices.Clone(domain.ConfidentialityGroups), func(g domain.ConfidentialityGroup) bool { return !found[g] })
}

// confidentiality returns the groups of all that arrived, but for the resources about another person.
func (a *arrival) confidentiality() []domain.ConfidentialityGroup {
	if !slices.ContainsFunc(a.all, func(e *entry) bool { return e.ofAnother }) {
		return confidentialityIn(a.root)
	}
	parts := []any{a.root.get("meta").value}
	for _, e := range a.all {
		for _, field := range e.fields() {
			if !e.ofAnother && field != "contained" && field != "entry" { // those are entries of their own
				parts = append(parts, e.get(field).value)
			}
		}
	}
	return confidentialityIn(element{parts})
}

// noteConfidential tells staff and sender of a label that asks for secrecy and names no group. A group is what
// a grant opens, so none can be guessed.
func (a *arrival) noteConfidential() {
	if _, found := a.root.find(func(coding element) bool {
		code := coding.text("code")
		return strings.HasSuffix(coding.text("system"), "Confidentiality") && (code == "R" || code == "V")
	}); found && len(a.text.Confidentiality) == 0 {
		a.lines = slices.Insert(a.lines, 0, "Pengirim menandai rujukan ini terbatas, tanpa menyebut kelompok kerahasiaannya.")
		a.warnings[a.requests[0]] = domain.Invalid.Because("the labels R and V make no referral secret here; name its group, or call the balai")
	}
}

// checkConfidentiality refuses a label of ours that is misspelt, for the sender would believe the person hidden.
func checkConfidentiality(e element) error {
	if _, found := e.find(func(coding element) bool {
		return coding.text("system") == confidentialitySystem && !slices.Contains(domain.ConfidentialityGroups, domain.ConfidentialityGroup(strings.ToUpper(coding.text("code"))))
	}); found {
		return domain.Invalid.Because("a confidentiality label must be one of: %s", domain.JoinCodes(domain.ConfidentialityGroups))
	}
	return nil
}
