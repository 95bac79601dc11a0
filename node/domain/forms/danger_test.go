package forms_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/forms"
)

// screening is a form of a balai with one question and a score of it.
func screening(field, score string) (forms.Form, error) {
	const words = `{"id":"x","en":"x"}`
	return forms.Read(fmt.Appendf(nil, `{"code":"SRQ","balai":"SRK","from":"2026-01-01","title":%[1]s,
		"sections":[{"key":"s","title":%[1]s,"fields":[{"key":"q","label":%[1]s,%[2]s}]}],
		"scores":[{"key":"total","title":%[1]s,"section":"s","fields":["q"],"how":"sum","danger":[%[3]s]}]}`, words, field, score))
}

func feared(f forms.Form, section string, v forms.Values) (kinds []danger.Kind) {
	for _, d := range f.Dangers(section, f.DangerRules()[section], v) {
		kinds = append(kinds, d.Kind)
	}
	return danger.Sorted(kinds)
}

func TestAFormNamesItsDangerousAnswers(t *testing.T) {
	const scale = `"kind":"scale","min":0,"max":10`
	const rows = `"kind":"rows","fields":[{"key":"c","label":{"id":"x","en":"x"},"kind":"yesno","danger":[{"kind":"violence","is":["yes"]}]}]`
	for _, c := range []struct {
		field, score, key, safe, dangerous string
		want                               danger.Kind
	}{
		{`"kind":"yesno","danger":[{"kind":"threat","is":["no"]}]`, "", "q", "yes", "no", danger.Threat},
		{scale + `,"danger":[{"kind":"harm","atLeast":8}]`, "", "q", "7", "8", danger.Harm},
		{`"kind":"number","danger":[{"kind":"medical","atMost":90}]`, "", "q", domain.NotYet, "88.5", danger.Medical},
		{scale, `{"kind":"other","atMost":2}`, "q", domain.NotYet, "0", danger.Other},
		{rows, "", "q.3.c", "no", "yes", danger.Violence},
	} {
		f, err := screening(c.field, c.score)
		safe, dangerous := feared(f, "s", forms.Values{c.key: {c.safe}}), feared(f, "s", forms.Values{c.key: {c.dangerous}})
		if err != nil || safe != nil || !slices.Equal(dangerous, []danger.Kind{c.want}) {
			t.Errorf("%s %s: %v, safe %v, dangerous %v", c.field, c.score, err, safe, dangerous)
		}
	}
}

func TestARuleThatCouldNeverHoldIsRefused(t *testing.T) {
	for field, at := range map[string]string{
		`"kind":"yesno","danger":[{"kind":"threat","is":["ya"]}]`:             "danger.0.is.0",
		`"kind":"yesno","danger":[{"kind":"gawat","is":["yes"]}]`:             "danger.0.kind",
		`"kind":"yesno","danger":[{"kind":"threat","atLeast":1}]`:             "danger.0.is",
		`"kind":"number","danger":[{"kind":"threat"}]`:                        "danger.0.atLeast",
		`"kind":"number","danger":[{"kind":"threat","atLeast":3,"atMost":2}]`: "danger.0.atMost",
		`"kind":"text","danger":[{"kind":"threat","is":["tolong"]}]`:          "danger",
	} {
		_, err := screening(field, "")
		if faults := domain.FieldErrors(err); len(faults) != 1 || !strings.HasSuffix(faults[0].Field, at) {
			t.Errorf("%s: %v", field, faults)
		}
	}
}

func TestAnOlderCopyOfAFormKeepsTheProgramsRules(t *testing.T) {
	own, _ := forms.BuiltInByRef("F2/1")
	own.Balai, own.Sections = "MGL", []forms.Section{{Key: "keselamatan"}}
	if got := feared(own, "keselamatan", forms.Values{"bunuh_diri": {"rencana"}}); !slices.Equal(got, []danger.Kind{danger.SuicidePlan}) {
		t.Errorf("a plan to kill oneself is %v", got)
	}
}

func TestAScoreThatIsDangerousWhateverIsMissingCounts(t *testing.T) {
	const words = `{"id":"x","en":"x"}`
	const item = `"label":` + words + `,"kind":"scale","min":0,"max":10`
	for _, c := range []struct {
		how, rules string
		answers    []string
		want       []danger.Kind
	}{
		{"sum", `{"kind":"harm","atLeast":15}`, []string{"9", "6"}, []danger.Kind{danger.Harm}},
		{"sum", `{"kind":"harm","atLeast":15}`, []string{"9", "5"}, nil},
		{"sum", `{"kind":"medical","atMost":12}`, []string{"1", "1"}, []danger.Kind{danger.Medical}},
		{"sum", `{"kind":"medical","atLeast":0,"atMost":12}`, []string{"1", "2"}, nil},
		{"sum", `{"kind":"other","atLeast":10,"atMost":14},{"kind":"harm","atLeast":15}`, []string{"6", "6"}, []danger.Kind{danger.Other}},
		{"sum", `{"kind":"other","atMost":2},{"kind":"harm","atLeast":10}`, []string{"1", "0"}, nil},
		{"sum", `{"kind":"other","atMost":30}`, nil, nil},
		{"mean", `{"kind":"harm","atLeast":6}`, []string{"9", "9"}, []danger.Kind{danger.Harm}},
		{"mean", `{"kind":"harm","atLeast":6}`, []string{"10"}, nil},
		{"percent", `{"kind":"harm","atLeast":50}`, []string{"8", "7"}, []danger.Kind{danger.Harm}},
	} {
		f, err := forms.Read(fmt.Appendf(nil, `{"code":"SRQ","balai":"SRK","from":"2026-01-01","title":%[1]s,
			"sections":[{"key":"s","title":%[1]s,"fields":[{"key":"q0",%[2]s},{"key":"q1",%[2]s},{"key":"q2",%[2]s}]}],
			"scores":[{"key":"total","title":%[1]s,"section":"s","fields":["q0","q1","q2"],"how":%[3]q,"danger":[%[4]s]}]}`,
			words, item, c.how, c.rules))
		values := forms.Values{}
		for i, answer := range c.answers {
			values[fmt.Sprint("q", i)] = []string{answer}
		}
		if got := feared(f, "s", values); err != nil || !slices.Equal(got, c.want) {
			t.Errorf("%s of %v by %s: %v, %v; want %v", c.how, c.answers, c.rules, got, err, c.want)
		}
	}
}
