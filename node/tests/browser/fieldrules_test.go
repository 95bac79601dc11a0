package browser_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"serasi/node/care/fieldwork"
	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/testdata/long"
)

// ownForm has what the built-in forms lack.
const ownForm = `{"code":"UJI","sections":[{"key":"a","for":{"over":60,"under":10},"fields":[
	{"key":"n","kind":"number","min":-5,"max":20,"danger":[{"kind":"medical","atMost":1},{"kind":"other","atLeast":3,"atMost":4}]},
	{"key":"s","kind":"scale","min":0,"max":7},
	{"key":"constructor","kind":"multi","required":true,"only":{"sex":"P"},"danger":[{"kind":"harm","is":["x"]}],
		"options":[{"code":"x"},{"code":"old","until":"2026-05-31"},{"code":"today","from":"2026-06-01"},{"code":"new","from":"2026-06-02"}]},
	{"key":"r","kind":"rows","required":true,"when":{"field":"constructor","is":["x"]},"fields":[{"key":"y","kind":"yesno"},
		{"key":"z","kind":"yesno","required":true,"when":{"field":"y","is":["yes"]},"danger":[{"kind":"threat","is":["no"]}]}]}]}],
	"scores":[{"key":"sum","section":"a","fields":["n","s"],"how":"sum","danger":[{"kind":"violence","atLeast":6}]},
	{"key":"mean","section":"a","fields":["n","s"],"how":"mean",
	"danger":[{"kind":"harm","atLeast":2,"atMost":3},{"kind":"medical","atLeast":4}],"bands":[{"from":0,"id":"low"},{"from":3,"id":"high"}]},
	{"key":"percent","section":"a","fields":["n","s"],"how":"percent"},{"key":"worst","section":"a","fields":["n","s"],"how":"worst"}]}`

// phoneVerdicts is officeVerdict for all trials, with the phone's rules.
const phoneVerdicts = `return trials.map(({Section, Traits, Values}) => {
	const section = form.sections[Section], values = clean(section.fields, Values), fields = asked(section, Traits, values);
	return [
		...Object.entries(values).map(([key, answers]) => 'kept ' + key + ' ' + answers.join('|')),
		...asked(section, Traits, {}).map(field => 'asked ' + field.key),
		...fields.filter(field => isShown(field, values)).map(field => 'shown ' + field.key),
		...missing(fields, values).map(key => 'missing ' + key),
		...check(form, section.fields, values, '2026-06-01').map(fault => 'fault ' + fault.key),
		...scores(form, section, values).map(({score, value, band}) => ['score', score.key, value, band?.id].join(' ')),
		...dangers(form, section, rules[section.key] ?? {}, values).map(kind => 'danger ' + kind),
	];
});`

type formTrial struct {
	Section int
	Traits  fieldwork.FieldTraits
	Values  forms.Values
}

func TestThePhoneAndTheOfficeJudgeAnswersAlike(t *testing.T) {
	long.Test(t)
	t.Parallel()
	p := openAt(t, "")
	script, err := os.ReadFile("../../web/assets/field/rules.js")
	var own forms.Form
	if err != nil || json.Unmarshal([]byte(ownForm), &own) != nil {
		t.Fatal("the script or the form cannot be read: ", err)
	}
	random, compared := rand.New(rand.NewPCG(1, 2)), map[string]int{}
	for _, form := range append(forms.BuiltIn(), own) {
		trials := make([]formTrial, 500)
		for i := range trials {
			n := i % len(form.Sections)
			trials[i] = formTrial{n, randomTraits(random, form.Sections[n].For), randomAnswers(random, form, form.Sections[n].Fields)}
		}
		input, _ := json.Marshal([]any{form, form.DangerRules(), trials})
		var verdicts [][]string
		rules := strings.ReplaceAll(string(script), "export ", "")
		p.must(fmt.Sprintf("((form, rules, trials) => {%s%s})(...%s)", rules, phoneVerdicts, input), &verdicts)
		for i, trial := range trials {
			want := officeVerdict(form, trial)
			if slices.Sort(verdicts[i]); !slices.Equal(verdicts[i], want) {
				t.Fatalf("%s, %+v:\nphone  %q\noffice %q", form.Code, trial, verdicts[i], want)
			}
			for _, line := range want {
				compared[strings.Fields(line)[0]]++
			}
		}
	}
	if min(compared["danger"], compared["score"], compared["fault"], compared["missing"]) < 100 {
		t.Errorf("the answers tried too little: %v", compared)
	}
}

func officeVerdict(form forms.Form, trial formTrial) (lines []string) {
	add := func(words ...string) { lines = append(lines, strings.Join(words, " ")) }
	section, traits := form.Sections[trial.Section], forms.Traits(trial.Traits)
	values := section.Clean(trial.Values)
	asking := func(answers forms.Values) forms.Section {
		if len(answers) == 0 && !slices.ContainsFunc(form.Asked(traits), func(s forms.Section) bool { return s.Key == section.Key }) {
			return forms.Section{}
		}
		return section.Asking(traits, answers)
	}
	for key, answers := range values {
		add("kept", key, strings.Join(answers, "|"))
	}
	for _, f := range asking(nil).Fields {
		add("asked", f.Key)
	}
	for _, f := range asking(values).Fields {
		if values.Shown(f) {
			add("shown", f.Key)
		}
	}
	for _, f := range asking(values).Missing(values) {
		add("missing", f.Key)
	}
	for _, f := range form.CheckAnswer(section, values, nil, time.Date(2026, 6, 1, 0, 0, 0, 0, time.UTC)) {
		add("fault", f.Field)
	}
	for _, answers := range values {
		if answers[0] == "NaN" { // Go parses it, but the office has refused it above and never scores it
			answers[0] = ""
		}
	}
	for _, s := range form.ScoresOf(section.Key, values) {
		if s.Known {
			add("score", s.Key, strconv.FormatFloat(s.Value, 'f', -1, 64), s.Meaning.ID)
		}
	}
	for _, d := range form.Dangers(section.Key, form.DangerRules()[section.Key], values) {
		add("danger", string(d.Kind))
	}
	slices.Sort(lines)
	return slices.Compact(lines)
}

func randomTraits(random *rand.Rand, whom forms.Whom) fieldwork.FieldTraits {
	ages := []int{0, 0, 4, 5, 8, 9, 10, 16, 17, 18, 22, 59, 60, 80}
	traits := fieldwork.FieldTraits{Sex: []string{"", "L", "P", domain.NotYet}[random.IntN(4)], Youngest: ages[random.IntN(len(ages))]}
	traits.Oldest = traits.Youngest + random.IntN(2)
	switch random.IntN(8) {
	case 0:
		traits.Clusters = whom.Clusters
	case 1:
		traits.PPKS = whom.PPKS
	case 2:
		traits.Confidentiality = whom.Confidentiality
	case 3:
		traits.Ragam = true
	}
	return traits
}

var oddAnswers = []string{
	"", " ", domain.NotYet, "a\r\nb", "a\u202eb", "\x07", "1,5", "1e2", ".5", "+3", "NaN", "0x10", "-2.5", "9999", " 2 ",
	"2023-02-29", "2024-02-29", "1879-12-31", "2200-12-31", "2026-1-1", strings.Repeat("x", 501), "😀" + strings.Repeat("x", 499),
}

func randomAnswers(random *rand.Rand, form forms.Form, fields []forms.Field) forms.Values {
	values := forms.Values{}
	for _, f := range fields {
		if f.Kind != forms.FieldRows {
			for range []int{0, 1, 1, 1, 1, 1, 1, 2}[random.IntN(8)] {
				values[f.Key] = append(values[f.Key], randomAnswer(random, form, f))
			}
			continue
		}
		for row := range random.IntN(4) {
			for column, answers := range randomAnswers(random, form, f.Fields) {
				values[forms.CellKey(f.Key, row*5, column)] = answers
			}
		}
	}
	return values
}

func randomAnswer(random *rand.Rand, form forms.Form, f forms.Field) string {
	options := slices.Concat(f.Options, form.Lists[f.List])
	switch {
	case random.IntN(6) == 0 || f.Kind == forms.FieldDate:
		return oddAnswers[random.IntN(len(oddAnswers))]
	case len(options) > 0:
		return options[random.IntN(len(options))].Code
	case f.Kind == forms.FieldYesNo:
		return []string{forms.Yes, forms.No}[random.IntN(2)]
	}
	return strconv.Itoa(random.IntN(12))
}
