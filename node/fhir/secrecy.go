package fhir

import (
	"regexp"
	"slices"
	"strings"

	"serasi/node/casework"
)

// secretCodes are the codes that tell of a secrecy group. A program has no box to tick as a person has,
// and its diagnosis would otherwise stand in a list that all staff read.
var secretCodes = []struct {
	group  casework.Secrecy
	system string // a part of it
	code   *regexp.Regexp
}{
	{casework.SecretHIV, "ActCode", regexp.MustCompile(`^HIV$`)},
	{casework.SecretHIV, "icd-10", regexp.MustCompile(`^(B2[0-4]|Z21|O98\.?7|F02\.?4)`)},
	{casework.SecretHIV, "snomed", regexp.MustCompile(`^(86406008|62479008|165816005)$`)},
	{casework.SecretNAPZA, "ActCode", regexp.MustCompile(`^(ETH|ETHUD|OPIOIDUD|SUD)$`)},
	{casework.SecretNAPZA, "icd-10", regexp.MustCompile(`^(F1[0-689]|Z50\.?[23])`)}, // not F17, tobacco
	{casework.SecretNAPZA, "snomed", regexp.MustCompile(`^(66214007|191816009)$`)},
}

// secrecyIn returns the groups that any Coding in e tells of, be it a security label or a diagnosis.
func secrecyIn(e element) (groups []casework.Secrecy) {
	found := map[casework.Secrecy]bool{}
	e.find(func(coding element) bool {
		system, code := coding.text("system"), strings.ToUpper(coding.text("code"))
		if system == secrecySystem {
			found[casework.Secrecy(code)] = true
		}
		for _, s := range secretCodes {
			if strings.Contains(system, s.system) && s.code.MatchString(code) {
				found[s.group] = true
			}
		}
		return false
	})
	return slices.DeleteFunc(slices.Clone(casework.Secrecies), func(g casework.Secrecy) bool { return !found[g] })
}

// noteConfidential tells staff and sender of a label that asks for secrecy and names no group. A group is what
// a grant opens, so none can be guessed.
func (a *arrival) noteConfidential() {
	if _, found := a.root.find(func(coding element) bool {
		code := coding.text("code")
		return strings.HasSuffix(coding.text("system"), "Confidentiality") && (code == "R" || code == "V")
	}); found && len(a.text.Secrecy) == 0 {
		a.lines = slices.Insert(a.lines, 0, "Pengirim menandai rujukan ini terbatas, tanpa menyebut kelompok kerahasiaannya.")
		a.warnings[a.requests[0]] = casework.Invalid.Because("the labels R and V make no referral secret here; name its group, or call the balai")
	}
}

// checkSecrecy refuses a label of ours that is misspelt, for the sender would believe the person hidden.
func checkSecrecy(e element) error {
	if _, found := e.find(func(coding element) bool {
		return coding.text("system") == secrecySystem && !slices.Contains(casework.Secrecies, casework.Secrecy(strings.ToUpper(coding.text("code"))))
	}); found {
		return casework.Invalid.Because("a label of secrecy must be one of: %s", casework.Joined(casework.Secrecies))
	}
	return nil
}
