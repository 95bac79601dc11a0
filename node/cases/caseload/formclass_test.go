package caseload_test

import (
	"encoding/json"
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
)

func textQuestion(key string) forms.Field {
	return forms.Field{Key: key, Label: domain.Label{ID: key, EN: key}, Kind: forms.FieldText}
}

func sectionOf(key string, group domain.ConfidentialityGroup, questions ...forms.Field) forms.Section {
	s := forms.Section{Key: key, Title: domain.Label{ID: key, EN: key}, Confidentiality: group, Fields: questions}
	if group != "" {
		s.Class = domain.Secret
	}
	return s
}

func formX(sections ...forms.Section) forms.Form {
	return forms.Form{Code: "X", From: "2020-01-01", Title: domain.Label{ID: "x", EN: "x"}, Sections: sections}
}

func (w *ward) publish(by domain.Actor, sections ...forms.Section) error {
	_, err := w.Forms().PutForm(ctx, by, formX(sections...))
	return err
}

// wantWords checks which marker words a reader gets with the sheets of a case.
func (w *ward) wantWords(by domain.Actor, id domain.CaseID, want ...string) {
	w.t.Helper()
	var text []byte
	for _, card := range surely(w.Forms().Sheets(ctx, by, id)).Sheets {
		text = append(text, surely(json.Marshal(surely(w.Forms().Sheet(ctx, by, id, card.Sheet.ID))))...)
	}
	for _, word := range []string{"ZQtest", "ZQlater", "ZQhouse", "ZQdrug"} {
		if got := strings.Contains(string(text), word); got != slices.Contains(want, word) {
			w.t.Errorf("%s with %v reads %s: %v", by.Roles, by.Grants, word, got)
		}
	}
}

func withGrants(by domain.Actor, groups ...domain.ConfidentialityGroup) domain.Actor {
	by.Grants = groups
	return by
}

func TestAStricterSectionProtectsEarlierAnswersUntilTheHeadLoosensIt(t *testing.T) {
	w := newWard(t, "SRK")
	test, retired := textQuestion("test"), textQuestion("retired")
	ok(t, w.publish(w.chief, sectionOf("s", "", test, retired)))
	sheet := w.answer("X", "s", "test", "ZQtest", "retired", "ZQdrug")
	w.wantWords(w.chief, w.c.ID, "ZQtest", "ZQdrug")

	ok(t, w.publish(w.chief, sectionOf("s", domain.SecretHIV, test)))
	w.wantWords(w.chief, w.c.ID)
	w.wantWords(w.head, w.c.ID)
	w.wantWords(withGrants(w.chief, domain.SecretHIV), w.c.ID, "ZQtest", "ZQdrug")
	_, err := w.Forms().Save(ctx, w.chief, w.c.ID, sheet.ID, "s", 0, forms.Values{"test": {"x"}})
	kind(t, err, domain.Forbidden)
	w.answer("X", "s", "test", "ZQlater", "retired", "ZQdrug")
	w.wantWords(w.chief, w.c.ID)

	// Retiring a question and asking it again is no way around the head.
	ok(t, w.publish(w.chief, sectionOf("t", "", textQuestion("other"))))
	w.wantWords(w.chief, w.c.ID)
	kind(t, w.publish(w.chief, sectionOf("s", "", test)), domain.Forbidden)

	ok(t, w.publish(w.head, sectionOf("s", "", test)))
	w.wantWords(w.chief, w.c.ID, "ZQlater")
}

func TestAVersionThatAnEarlierReleaseStoredProtectsToo(t *testing.T) {
	w := newWard(t, "SRK")
	for i, group := range []domain.ConfidentialityGroup{"", domain.SecretHIV} {
		form := formX(sectionOf("s", group, textQuestion("test")))
		form.Balai, form.Version = "SRK", i+1
		w.put(table.Forms, domain.NodeOwner, string(form.Ref()), form)
		w.answer("X", "s", "test", "ZQtest")
	}
	w.wantWords(w.chief, w.c.ID)
	w.wantWords(w.lead, w.c.ID, "ZQtest")
}

func TestAMovedQuestionClosesOnlyItsOwnAnswers(t *testing.T) {
	w := newWard(t, "SRK")
	test, drug, house := textQuestion("test"), textQuestion("drug"), textQuestion("house")
	ok(t, w.publish(w.chief, sectionOf("s", "", test, drug, house)))
	sheet := w.answer("X", "s", "test", "ZQtest", "drug", "ZQdrug", "house", "ZQhouse")
	hiv, napza := sectionOf("h", domain.SecretHIV, test), sectionOf("n", domain.SecretNAPZA, drug)
	ok(t, w.publish(w.chief, sectionOf("s", "", house), hiv, napza))
	w.wantWords(w.chief, w.c.ID, "ZQhouse")
	w.wantWords(withGrants(w.chief, domain.SecretNAPZA), w.c.ID, "ZQhouse", "ZQdrug")

	_, err := w.Forms().Save(ctx, w.chief, w.c.ID, sheet.ID, "s", 1, forms.Values{"test": {"x"}})
	kind(t, err, domain.Invalid)
	_, err = w.Forms().Save(ctx, w.chief, w.c.ID, sheet.ID, "s", 0, forms.Values{"house": {"ZQlater"}})
	both, stale := domain.BothVersions(err)
	saved := surely(w.Forms().Save(ctx, w.chief, w.c.ID, sheet.ID, "s", 1, forms.Values{"house": {"ZQlater"}}))
	if told := fmt.Sprint(both, saved); !stale || strings.Contains(told, "ZQtest") {
		t.Errorf("saving tells %s", told)
	}
	w.wantWords(w.lead, w.c.ID, "ZQtest", "ZQdrug", "ZQlater")
}

func TestAStricterClassGoesWithATransfer(t *testing.T) {
	w := newWard(t, "SRK")
	test, house := textQuestion("test"), sectionOf("t", "", textQuestion("house"))
	ok(t, w.publish(w.chief, sectionOf("s", "", test), house))
	w.answer("X", "s", "test", "ZQtest")
	w.answer("X", "t", "house", "ZQhouse")
	ok(t, w.publish(w.chief, sectionOf("s", domain.SecretHIV, test), house))
	next, there := w.transfer(w.c.ID)
	next.wantWords(next.head, there, "ZQhouse")
	next.wantWords(next.lead, there, "ZQhouse", "ZQtest")
}

func TestAStricterClassHidesTheSignsOfItsAnswers(t *testing.T) {
	w := newWard(t, "SRK")
	w.ownForm(domain.Common, "")
	w.answer("X", "s", "q", forms.Yes)
	w.fears(w.chief, danger.Threat)
	w.ownForm(domain.Secret, domain.SecretHIV)
	w.fears(w.chief)
	w.fears(w.lead, danger.Threat)
}

func TestAStricterClassKeepsAnswersOutOfTheSummary(t *testing.T) {
	w := newWard(t, "SRK")
	w.answer(forms.Assessment, "biologis", "riwayat", "ZQtest", "obat", "ZQdrug")
	summary := func() string { return fmt.Sprint(surely(w.Summary(ctx, w.lead, w.c.ID, domain.English))) }
	if got := summary(); !strings.Contains(got, "ZQtest") {
		t.Fatalf("the summary lacks the answer: %s", got)
	}
	own, _ := forms.BuiltInByRef("F3/1")
	own.Sections = slices.Clone(own.Sections)
	own.Sections[0].Class, own.Sections[0].Confidentiality, own.Goals = domain.Secret, domain.SecretHIV, nil
	surely(w.Forms().PutForm(ctx, w.head, own))
	if got := summary(); strings.Contains(got, "ZQ") {
		t.Errorf("the summary has %s", got)
	}
}

func TestAClosedSectionLooksTheSameWhateverItHolds(t *testing.T) {
	result, followUp := textQuestion("result"), textQuestion("clinic")
	followUp.Required, followUp.When = true, &forms.When{Field: "result", Is: []string{"positive"}}
	for name, whom := range map[string]forms.Whom{"asked": {}, "not asked": {Ragam: true}} {
		var seen []any
		for _, values := range []forms.Values{
			nil, {"result": {"negative"}}, {"result": {"positive"}}, {"result": {"positive"}, "clinic": {"x"}},
		} {
			w := newWard(t, "SRK")
			closed := sectionOf("h", domain.SecretHIV, result, followUp)
			closed.For, closed.Domain = whom, forms.Biological
			ok(t, w.publish(w.chief, sectionOf("s", "", textQuestion("house")), closed))
			sheet := surely(w.Forms().Begin(ctx, w.lead, w.c.ID, "X"))
			if values != nil {
				surely(w.Forms().Save(ctx, w.lead, w.c.ID, sheet.ID, "h", 0, values))
			}
			view := surely(w.Forms().Sheet(ctx, w.chief, w.c.ID, sheet.ID))
			view.Sheet = forms.FormInstance{}
			_, err := w.Forms().Sign(ctx, w.chief, w.c.ID, sheet.ID, forms.Signature{Profession: forms.SocialWorker})
			if (err != nil) != (name == "asked") {
				t.Errorf("%s, %v: signing gives %v", name, values, err)
			}
			seen = append(seen, []any{view, fmt.Sprint(err), domain.FieldErrors(err)})
			if !reflect.DeepEqual(seen[0], seen[len(seen)-1]) {
				t.Errorf("%s: %v shows as\n%+v\nand no answer as\n%+v", name, values, seen[len(seen)-1], seen[0])
			}
		}
	}
}

func TestAMilestoneTellsNothingOfAConfidentialDomain(t *testing.T) {
	w := newWard(t, "SRK")
	own, _ := forms.BuiltInByRef("F3/1")
	own.Sections = slices.Clone(own.Sections[:4])
	own.Sections[0].Class, own.Sections[0].Confidentiality, own.Goals, own.Scores = domain.Secret, domain.SecretHIV, nil, nil
	surely(w.Forms().PutForm(ctx, w.head, own))
	reached := func() bool {
		return slices.Contains(surely(w.Forms().Readiness(ctx, w.chief, w.c.ID)).Reached, domain.FourDomains)
	}
	var sheet forms.FormInstance
	for _, section := range own.Sections {
		sheet = w.answer(forms.Assessment, section.Key)
	}
	if reached() {
		t.Error("a reader without the grant learns that the confidential section is complete")
	}
	surely(w.Forms().Sign(ctx, w.lead, w.c.ID, sheet.ID, forms.Signature{Profession: forms.SocialWorker}))
	if !reached() {
		t.Error("the signed assessment does not count")
	}
}
