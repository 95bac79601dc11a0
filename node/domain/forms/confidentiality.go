package forms

import (
	"fmt"
	"slices"
	"strings"

	"serasi/node/domain"
)

// childConfidentiality are the secrecy groups of children in need of special protection, by the
// codes of form F3 (UU 35/2014, article 59).
var childConfidentiality = map[string]domain.ConfidentialityGroup{
	"02": domain.SecretABH,
	"05": domain.SecretNAPZA,
	"06": domain.SecretTPPO,
	"07": domain.SecretHIV,
	"08": domain.SecretTPPO,
	"10": domain.SecretTPPO,
}

// Where form F3 asks why a child needs special protection.
const (
	childSection    = "anak"
	protectionField = "ampk"
)

// AssessedGroups reads what belongs into Case.Assessed. It decodes only the section about
// the child, because it runs for every case when a node starts.
func AssessedGroups(tx domain.Tx, id domain.CaseID) ([]domain.ConfidentialityGroup, error) {
	var answers []SavedSection
	err := FormAnswersTable.Scan(tx, id, "", func(row string, decode func(*SavedSection) error) (bool, error) {
		if !strings.Contains(row, "."+childSection+".") {
			return true, nil
		}
		var a SavedSection
		err := decode(&a)
		answers = append(answers, a)
		return true, err
	})
	if err != nil {
		return nil, fmt.Errorf("read the assessments of a case: %w", err)
	}
	return GroupsOfAnswers(answers), nil
}

// GroupsOfAnswers are the secrecy groups that the latest answer on each sheet calls for.
func GroupsOfAnswers(answers []SavedSection) (groups []domain.ConfidentialityGroup) {
	latest := map[InstanceID]SavedSection{}
	for _, a := range answers {
		if a.Section == childSection && a.Version > latest[a.Sheet].Version {
			latest[a.Sheet] = a
		}
	}
	for _, a := range latest {
		for _, code := range a.Values[protectionField] {
			if g := childConfidentiality[code]; g != "" {
				groups = append(groups, g)
			}
		}
	}
	slices.Sort(groups)
	return slices.Compact(groups)
}

// WithAssessedConfidentiality is c in the secrecy groups of what an assessment says now and did not say before. As with
// a category, whoever took c out of a group is not overruled.
func WithAssessedConfidentiality(c domain.Case, before, now Values) domain.Case {
	for _, code := range now[protectionField] {
		g := childConfidentiality[code]
		if g != "" && !slices.Contains(before[protectionField], code) &&
			!slices.Contains(c.Confidentiality, g) && !slices.Contains(c.Cleared, g) {
			c.Confidentiality = append(slices.Clone(c.Confidentiality), g)
		}
	}
	return c
}
