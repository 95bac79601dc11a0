package search_test

import (
	"slices"
	"testing"

	"serasi/node/cases/search"
	"serasi/node/domain"
)

func TestTheNumberOfAnImportedRegisterIsFound(t *testing.T) {
	x := search.New()
	for i, former := range []string{"018/PM/2025", "018/LU/2025", "A-7", "4471", ""} {
		add(t, x, domain.Entry{ID: caseID(i + 1), Names: []string{"Paimin"}, Former: former, State: domain.Open, Changed: noon})
	}
	add(
		t, x, domain.Entry{
			ID: caseID(6), Former: "019/PM/2025", Confidentiality: []domain.ConfidentialityGroup{domain.SecretHIV}, State: domain.Open,
		},
	)
	for text, want := range map[string][]domain.CaseID{
		"018/PM/2025": {caseID(1)}, "18 pm 2025": {caseID(1)}, "018/LU/2025": {caseID(2)}, "a7": {caseID(3)}, "4471": {caseID(4)},
		"018/PM/2024": nil, "018/PM": nil, "019/PM/2025": nil,
	} {
		var got []domain.CaseID
		for _, hit := range x.Find(search.Query{Text: text, Filter: search.Filter{Hide: domain.ConfidentialityGroups}}) {
			got = append(got, hit.ID)
		}
		if !slices.Equal(got, want) {
			t.Errorf("%q finds %v, want %v", text, got, want)
		}
	}
}
