package formedit

import (
	"cmp"
	"crypto/rand"
	"regexp"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/forms"
)

// The limits of package forms, which are checked here to name the field that was typed into.
const (
	maxQuestions = 80
	maxChoices   = 200
	maxHint      = 2 * domain.MaxValue
)

// The limits of a pasted text, which are checked before it is read.
const (
	maxPastedBytes   = 64 << 10
	maxPastedLines   = 1000
	maxPastedChoices = maxQuestions * maxChoices // of all its questions
)

// PastedQuestions are one or many questions, as they were typed or pasted.
type PastedQuestions struct {
	Questions string          `json:"questions" doc:"One on each line, as copied from Word or Excel"`
	Choices   string          `json:"choices,omitempty" doc:"One on each line, with points as in 'Sering = 2'; for questions without their own"`
	Kind      forms.FieldKind `json:"kind,omitempty" doc:"Left out: a choice if there are choices, else text"`
	Required  bool            `json:"required,omitempty"`

	Readings map[string]string `json:"readings,omitempty" doc:"Without it, an unclear line is a question. With it, even empty, a refusal lists what is unclear, as keys and their values"`

	defaults map[DoubtKind]bool // the doubts that are settled as release 0.5 read them
}

// A PastedSection is a new section, or a new form.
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

// A Paste is pasted text that has been read, so that a transaction only has to add it.
type Paste struct {
	Questionnaire
	in      PastedSection
	refusal error
}

// Read never fails. What is wrong with the text is the error of adding it.
func Read(in PastedSection) Paste {
	if err := in.checkSize(); err != nil {
		return Paste{in: in, refusal: err}
	}
	p := Paste{Questionnaire: ReadQuestionnaire(in.PastedQuestions), in: in}
	choices := 0
	for _, part := range p.Sections {
		for _, q := range part.Questions {
			choices += len(q.Choices)
		}
	}
	if choices > maxPastedChoices {
		var faults domain.Checker
		faults.Addf("questions", "have more than %d choices in all; paste them in parts", maxPastedChoices)
		return Paste{in: in, refusal: domain.JoinFieldErrors(faults...)}
	}
	return p
}

func (in PastedQuestions) checkSize() error {
	var faults domain.Checker
	check := func(field, text string) {
		lines := max(strings.Count(text, "\n"), strings.Count(text, "\r"))
		if len(text) > maxPastedBytes || lines > maxPastedLines {
			faults.Addf(field, "is longer than %d KiB or %d lines; paste it in parts", maxPastedBytes>>10, maxPastedLines)
		}
	}
	check("questions", in.Questions)
	check("choices", in.Choices)
	return domain.JoinFieldErrors(faults...)
}

// AddSection appends a section, and one more for each heading in the text. A heading in the first line replaces the title.
func (p Paste) AddSection(f *forms.Form) error {
	if err := p.in.CheckTitle(); err != nil {
		return err
	}
	key := newKey(p.in.Title)
	f.Sections = append(f.Sections, forms.Section{Key: key, Title: domain.Label{ID: p.in.Title}})
	err := p.AddQuestions(f, key)
	f.Sections = slices.DeleteFunc(f.Sections, func(s forms.Section) bool { return s.Key == key && len(s.Fields) == 0 })
	return err
}

// CheckTitle refuses a title that is missing or too long.
func (in PastedSection) CheckTitle() error {
	var faults domain.Checker
	faults.Need("title", in.Title, domain.MaxValue)
	return domain.JoinFieldErrors(faults...)
}

// AddQuestions appends questions to a section. Those with points count in its score. Each heading in the text begins
// a section behind it, which is as confidential and is asked of the same people. It refuses a text with an open doubt.
func (p Paste) AddQuestions(f *forms.Form, sectionKey string) error {
	at := slices.IndexFunc(f.Sections, func(s forms.Section) bool { return s.Key == sectionKey })
	if at < 0 {
		return errNoPart
	}
	if p.refusal != nil {
		return p.refusal
	}
	in, pasted := p.in.PastedQuestions, p.Questionnaire
	if err := pasted.OpenDoubts(); err != nil {
		return err
	}
	var faults domain.Checker
	faults.OneOfOrEmpty("kind", string(in.Kind), domain.StringsOf(Kinds...)...)
	if len(pasted.Sections) == 0 {
		faults.Addf("questions", "is missing")
	}
	for _, part := range pasted.Sections {
		if part.Title != "" {
			faults.Need("questions", part.Title, domain.MaxValue)
			like := f.Sections[at]
			at++
			f.Sections = slices.Insert(f.Sections, at, forms.Section{
				Key: newKey(part.Title), Title: domain.Label{ID: part.Title}, Class: like.Class, Confidentiality: like.Confidentiality, For: like.For,
			})
		}
		addPart(&faults, f, &f.Sections[at], part, in)
	}
	return domain.JoinFieldErrors(faults...)
}

func addPart(faults *domain.Checker, f *forms.Form, section *forms.Section, part Part, in PastedQuestions) {
	if len(section.Fields)+len(part.Questions) > maxQuestions {
		faults.Addf("questions", "are too many: a section has at most %d; add another section", maxQuestions)
	}
	if part.Hint != "" {
		section.Hint = domain.Label{ID: singleSpaced(section.Hint.ID + " " + part.Hint)}
		faults.Text("questions", section.Hint.ID, maxHint)
	}
	for _, q := range part.Questions {
		if len(*faults) > 0 {
			return
		}
		field := newField(faults, q, in)
		section.Fields = append(section.Fields, field)
		if field.Kind == forms.FieldScore {
			countInScore(f, *section, field.Key)
		}
	}
}

func newField(faults *domain.Checker, q Question, in PastedQuestions) forms.Field {
	faults.Need("questions", q.Text, domain.MaxValue)
	field := forms.Field{Key: newKey(q.Text), Label: domain.Label{ID: q.Text}, Kind: in.Kind, Required: in.Required}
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
func setChoices(faults *domain.Checker, field *forms.Field, list []forms.Option) {
	scored := 0
	for _, o := range list {
		faults.Need("choices", o.ID, domain.MaxValue)
		if o.Points != nil {
			scored++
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
	case scored > 0 && !isSingle:
		faults.Addf("choices", "can have points only if one answer is chosen")
	case scored > 0 && scored < len(list):
		faults.Addf("choices", "need points for all of them, or for none")
	case scored > 0:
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
