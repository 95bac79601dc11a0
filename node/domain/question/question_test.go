package question_test

import (
	"errors"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/question"
)

func TestWhatCanBeAsked(t *testing.T) {
	for filter, isAllowed := range map[string]bool{
		"":                            true,
		"sex=P&by=age-group&by=sex":   true,
		"served=2026-Q4&by=cluster":   true,
		"served=2026-01..2026-06":     true,
		"by=answer.F20.umum.tidur":    true,
		"sex=&province=&by=&served=":  true,
		"sex=P&by=cluster&by=service": true,

		"sex=P&province=33&by=cluster&by=service": false,
		"by=sex&by=cluster&by=province":           false,
		"by=regency":                              false,
		"age=..17":                                false,
		"category=17":                             false,
		"and.sex=P":                               false,
		"by=served":                               false,
		"measure=rupiah":                          false,
		"by=score.F3.fungsi":                      false,
		"served=2026-11-05":                       false,
		"served=2026-11..":                        false,
		"served=2026-10&served=2026-12":           false,
		"sex=%zz":                                 false,
		"sex=" + strings.Repeat("P", 2000):        false,
	} {
		_, err := question.Parse(filter)
		if isAllowed && err != nil {
			t.Errorf("%.60s is refused: %v", filter, err)
		}
		if !isAllowed && !errors.Is(err, domain.Invalid) {
			t.Errorf("%.60s gives %v, want Invalid", filter, err)
		}
	}
}

// Officers have signed such files, so every release must read these bytes.
func TestTheSignedFileStays(t *testing.T) {
	const file = `{"filter":"by=sex&served=last-month","repeat":"month"}` + "\n"
	want := question.Question{Filter: "by=sex&served=last-month", Repeat: question.Monthly}
	if got := string(want.File()); got != file {
		t.Errorf("the file is %s", got)
	}
	got, err := question.Read([]byte(file))
	if err != nil {
		t.Fatal(err)
	}
	if got != want {
		t.Errorf("read %+v", got)
	}
	for _, other := range []string{`{"filter":"","repeat":"day"}`, `{"filter":"","repeat":"once","exact":true}`} {
		if _, err := question.Read([]byte(other)); err == nil {
			t.Errorf("%s was read", other)
		}
	}
}

func FuzzRead(f *testing.F) {
	f.Add([]byte(`{"filter":"by=sex&served=2026&cluster=anak","repeat":"once"}`))
	f.Fuzz(func(t *testing.T, file []byte) {
		q, err := question.Read(file)
		if err != nil {
			return
		}
		terms, err := question.Parse(q.Filter)
		if err != nil {
			t.Fatal(err)
		}
		if len(terms.Attributes()) > question.MaxAttributes {
			t.Errorf("%q uses %v", q.Filter, terms.Attributes())
		}
	})
}
