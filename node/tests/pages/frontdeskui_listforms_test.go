package pages_test

import (
	"archive/zip"
	"bytes"
	"io/fs"
	"slices"
	"testing"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/table"
	"serasi/node/domain/forms"
	"serasi/node/office/caselist"
	"serasi/node/tests/webtest"
)

// publishTest publishes form X, whose only question stands in a section of a group, or of none.
func (w villagers) publishTest(sectionKey string, group domain.ConfidentialityGroup) {
	name := domain.Label{ID: "Tes", EN: "Test"}
	options := []forms.Option{{Code: "a", ID: "ZQfirst", EN: "ZQfirst"}, {Code: "b", ID: "ZQsecond", EN: "ZQsecond"}}
	section := forms.Section{Key: sectionKey, Title: name, Confidentiality: group}
	section.Fields = []forms.Field{{Key: "test", Label: name, Kind: forms.FieldChoice, Options: options}}
	if group != "" {
		section.Class = domain.Secret
	}
	_, err := w.Cases.Forms().PutForm(w.T.Context(), webtest.Supervisor,
		forms.Form{Code: "X", From: "2020-01-01", Title: name, Sections: []forms.Section{section}})
	w.OK(err)
}

// answerTest stores a sheet of a version of form X for the first case.
func (w villagers) answerTest(version forms.Ref, section, answer string) {
	w.Now = w.Now.Add(time.Minute)
	c := w.cases[0].ID
	sheet := forms.FormInstance{ID: forms.InstanceID(w.NewID()), Case: c, Form: version, At: w.Now, Balai: "SRK"}
	w.Put(table.FormSheets, string(c), string(sheet.ID), sheet)
	a := forms.SavedSection{Sheet: sheet.ID, Case: c, Section: section, Version: 1, Values: forms.Values{"test": {answer}}}
	w.Put(table.FormAnswers, string(c), a.RowID(), a)
}

func (w villagers) wantMatches(by domain.Actor, filter string, want int) {
	w.T.Helper()
	ids, err := w.Lists.Matches(w.T.Context(), by, filter, 100)
	if err != nil || len(ids) != want {
		w.T.Errorf("%s finds %d cases by %s, want %d: %v", by.Name, len(ids), filter, want, err)
	}
}

func (w villagers) exportHas(word string) bool {
	head := webtest.Head
	head.StepUp = true
	chosen := []domain.CaseID{w.cases[0].ID}
	file, err := w.Lists.Export(w.T.Context(), head, w.query(""), chosen, caselist.WithServicesAndAnswers, domain.Indonesian)
	w.OK(err)
	book, err := zip.NewReader(bytes.NewReader(file.Content), int64(len(file.Content)))
	w.OK(err)
	for _, part := range book.File {
		content, err := fs.ReadFile(book, part.Name)
		w.OK(err)
		if bytes.Contains(content, []byte(word)) {
			return true
		}
	}
	return false
}

func TestAStricterSectionLeavesTheListAndTheExport(t *testing.T) {
	w := newVillagers(t)
	w.publishTest("s", "")
	w.answerTest("X/1@SRK", "s", "a")
	w.wantMatches(webtest.Head, "answer.X.s.test=a", 1)
	if !w.exportHas("ZQfirst") {
		t.Error("the export lacks an ordinary answer")
	}
	w.publishTest("h", domain.SecretHIV)
	w.wantMatches(webtest.Head, "answer.X.s.test=a", 0)
	w.wantMatches(webtest.Ani, "answer.X.s.test=a", 1)
	if w.exportHas("ZQfirst") {
		t.Error("the head exports an answer without its grant")
	}

	form, err := w.Cases.Forms().Newest(t.Context(), webtest.Ani, w.cases[0].ID, "X")
	w.OK(err)
	form.Form.Version, form.Form.Sections[0].Class, form.Form.Sections[0].Confidentiality = 0, "", ""
	_, err = w.Cases.Forms().PutForm(t.Context(), webtest.Head, form.Form)
	w.OK(err)
	w.wantMatches(webtest.Head, "answer.X.s.test=a", 1)
}

func TestAFilterFollowsAMovedQuestion(t *testing.T) {
	w := newVillagers(t)
	w.publishTest("s", "")
	w.answerTest("X/1@SRK", "s", "a")
	w.publishTest("t", "")
	w.answerTest("X/2@SRK", "t", "b")
	for filter, want := range map[string]int{"answer.X.s.test=a": 0, "answer.X.s.test=b": 1, "answer.X.t.test=b": 1} {
		w.wantMatches(webtest.Head, filter, want)
	}
	all, err := w.Lists.Attributes(t.Context(), webtest.Head, domain.English)
	w.OK(err)
	if all = slices.DeleteFunc(all, func(a caselist.CaseAttribute) bool { return a.Form != "Test" }); len(all) != 1 {
		t.Errorf("the question has the filters %v", all)
	}
}
