package forms_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"serasi/node/casework"
	"serasi/node/casework/danger"
	"serasi/node/casework/forms"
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
		{`"kind":"number","danger":[{"kind":"medical","atMost":90}]`, "", "q", casework.NotYet, "88.5", danger.Medical},
		{scale, `{"kind":"other","atMost":2}`, "q", casework.NotYet, "0", danger.Other},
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
		if faults := casework.Faults(err); len(faults) != 1 || !strings.HasSuffix(faults[0].Field, at) {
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
