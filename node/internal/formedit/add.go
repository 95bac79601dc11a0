package formedit

import (
	"cmp"
	"crypto/rand"
	"regexp"
	"slices"
	"strings"

	"serasi/node/casework"
	"serasi/node/casework/forms"
)

// The limits of package forms, which are checked here to name the field that was typed into.
const (
	maxQuestions = 80
	maxChoices   = 200
)

// PastedQuestions are one or many questions, as they were typed or pasted.
type PastedQuestions struct {
	Questions string          `json:"questions" doc:"One on each line, as copied from Word or Excel"`
	Choices   string          `json:"choices,omitempty" doc:"One on each line, with points as in 'Sering = 2'; for questions without their own"`
	Kind      forms.FieldKind `json:"kind,omitempty" doc:"Left out: a choice if there are choices, else text"`
	Required  bool            `json:"required,omitempty"`
}

// A PastedSection is a new section, or a new form with one section.
type PastedSection struct {
	Title string `json:"title"`
	PastedQuestions
}

// Kinds are the kinds of question that can be added. Choices with points make a scored question.
var Kinds = []forms.FieldKind{
	forms.FieldChoice, forms.FieldMulti, forms.FieldYesNo, forms.FieldText, forms.FieldLong, forms.FieldNumber, forms.FieldScale,
	forms.FieldDate,
}

var notLetters = regexp.MustCompile(`[^a-z]+`)

// newKey is readable in an export. Its random end keeps it from meaning what a retired key, or one of another balai, meant.
func newKey(text string) string {
	start := strings.Trim(notLetters.ReplaceAllString(strings.ToLower(text), "_"), "_")
	return cmp.Or(start[:min(len(start), 16)], "x") + "_" + strings.ToLower(rand.Text()[:6])
}

// AddSection appends a section.
func AddSection(f *forms.Form, in PastedSection) error {
	var faults casework.Checker
	faults.Need("title", in.Title, casework.MaxValue)
	if len(faults) > 0 {
		return casework.Faulty(faults...)
	}
	key := newKey(in.Title)
	f.Sections = append(f.Sections, forms.Section{Key: key, Title: casework.Label{ID: in.Title}})
	return AddQuestions(f, key, in.PastedQuestions)
}

// AddQuestions appends questions to a section. Those with points count in its score.
func AddQuestions(f *forms.Form, sectionKey string, in PastedQuestions) error {
	section, err := sectionOf(f, sectionKey)
	if err != nil {
		return err
	}
	questions, shared := ParseQuestions(in.Questions), ParseChoices(in.Choices)
	var faults casework.Checker
	faults.OneOfOrEmpty("kind", string(in.Kind), casework.StringsOf(Kinds...)...)
	if len(questions) == 0 {
		faults.Addf("questions", "is missing")
	}
	if len(section.Fields)+len(questions) > maxQuestions {
		faults.Addf("questions", "are too many: a section has at most %d; add another section", maxQuestions)
	}
	for _, q := range questions {
		if len(faults) > 0 {
			break
		}
		if len(q.Choices) == 0 {
			q.Choices = shared
		}
		field := newField(&faults, q, in)
		section.Fields = append(section.Fields, field)
		if field.Kind == forms.FieldScore {
			countInScore(f, *section, field.Key)
		}
	}
	return casework.Faulty(faults...)
}

func newField(faults *casework.Checker, q Question, in PastedQuestions) forms.Field {
	faults.Need("questions", q.Text, casework.MaxValue)
	field := forms.Field{Key: newKey(q.Text), Label: casework.Label{ID: q.Text}, Kind: in.Kind, Required: in.Required}
	if len(q.Choices) > 0 {
		field.Kind = cmp.Or(field.Kind, forms.FieldChoice)
	}
	field.Kind = cmp.Or(field.Kind, forms.FieldText)
	if field.Kind == forms.FieldScale {
		field.Min, field.Max = new(1.0), new(5.0)
	}
	setChoices(faults, &field, newOptions(q.Choices))
	return field
}

func newOptions(choices []Choice) (list []forms.Option) {
	for _, c := range choices {
		list = append(list, forms.Option{Code: newKey(c.Text), ID: c.Text, Points: c.Points})
	}
	return list
}

// setChoices gives a question its own choices, and the kind that their points call for.
func setChoices(faults *casework.Checker, field *forms.Field, list []forms.Option) {
	withPoints := 0
	for _, o := range list {
		faults.Need("choices", o.ID, casework.MaxValue)
		if o.Points != nil {
			withPoints++
		}
	}
	isSingle := field.Kind == forms.FieldChoice || field.Kind == forms.FieldScore
	switch {
	case !isSingle && field.Kind != forms.FieldMulti:
		if len(list) > 0 {
			faults.Addf("kind", "takes no choices; choose another kind, or remove them")
		}
	case len(list) == 0 || len(list) > maxChoices:
		faults.Addf("choices", "must be 1 to %d", maxChoices)
	case withPoints > 0 && !isSingle:
		faults.Addf("choices", "can have points only if one answer is chosen")
	case withPoints > 0 && withPoints < len(list):
		faults.Addf("choices", "need points for all of them, or for none")
	case withPoints > 0:
		field.Kind = forms.FieldScore
	case isSingle:
		field.Kind = forms.FieldChoice
	}
	field.List, field.Options = "", list
}

// countInScore adds a question to the first score of its section, which is a new sum if there is none.
func countInScore(f *forms.Form, section forms.Section, key string) {
	i := slices.IndexFunc(f.Scores, func(s forms.Score) bool { return s.Section == section.Key })
	if i < 0 {
		i = len(f.Scores)
		f.Scores = append(f.Scores, forms.Score{Key: newKey(section.Title.ID), Title: section.Title, Section: section.Key, How: forms.Sum})
	}
	f.Scores[i].Fields = append(f.Scores[i].Fields, key)
}
