package formedit

import (
	"cmp"
	"reflect"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/danger"
	"serasi/node/domain/forms"
)

var errNoPart = domain.NotFound.Because("there is no such section in this form")

func sectionOf(f *forms.Form, key string) (*forms.Section, error) {
	i := slices.IndexFunc(f.Sections, func(s forms.Section) bool { return s.Key == key })
	if i < 0 {
		return nil, errNoPart
	}
	return &f.Sections[i], nil
}

// A Place names a question. As the target of a move it means "after this one", and without Field "first in this section".
type Place struct{ Section, Field string }

func (p Place) in(f *forms.Form) (*forms.Section, int, error) {
	section, err := sectionOf(f, p.Section)
	if err != nil {
		return nil, 0, err
	}
	i := slices.IndexFunc(section.Fields, func(field forms.Field) bool { return field.Key == p.Field })
	if i < 0 {
		return nil, 0, errNoPart
	}
	return section, i, nil
}

// Wording is a text and its hint, in Indonesian.
type Wording struct{ Text, Hint string }

func (w Wording) apply(faults *domain.Checker, text, hint *domain.Label) {
	faults.Need("text", w.Text, domain.MaxValue)
	faults.Text("hint", w.Hint, 2*domain.MaxValue)
	*text, *hint = reworded(*text, w.Text), reworded(*hint, w.Hint)
}

// reworded drops the English of a text that has changed, because it would ask something else.
func reworded(l domain.Label, indonesian string) domain.Label {
	if l.ID == indonesian {
		return l
	}
	return domain.Label{ID: indonesian}
}

// Rename sets the title and the hint of a form.
func Rename(f *forms.Form, w Wording) error {
	var faults domain.Checker
	w.apply(&faults, &f.Title, &f.Hint)
	return domain.JoinFieldErrors(faults...)
}

// A QuestionEdit is all that the editor sets in a question.
type QuestionEdit struct {
	Wording
	Required   bool
	Scored     bool
	Answers    map[string]AnswerEdit // by code; a choice without text is retired
	NewChoices string
	Unit       string
	Min, Max   *float64
	Thresholds []forms.DangerRule // of a number or scale
	When       *forms.When
}

// An AnswerEdit is one choice, or yes or no.
type AnswerEdit struct {
	Text   string
	Points *float64
	Danger danger.Kind
}

// EditQuestion keeps the keys of a question and its choices, so that old and new answers are counted together.
func EditQuestion(f *forms.Form, at Place, in QuestionEdit) error {
	section, i, err := at.in(f)
	if err != nil {
		return err
	}
	var faults domain.Checker
	field := &section.Fields[i]
	hadPoints := CanScore(*field)
	in.apply(&faults, &field.Label, &field.Hint)
	field.Required, field.When = in.Required, in.When
	if IsNumeric(*field) {
		field.Unit, field.Min, field.Max, field.Danger = in.Unit, in.Min, in.Max, in.Thresholds
	} else {
		editChoices(&faults, *f, field, in)
		editDangers(*f, field, in.Answers)
	}
	switch wanted := CanScore(*field) && (in.Scored || !hadPoints); {
	case wanted && !IsScored(*f, at):
		countInScore(f, *section, field.Key)
	case !wanted && hadPoints:
		removeFromScores(f, at)
	}
	dropDanglingGoals(f)
	return domain.JoinFieldErrors(faults...)
}

// IsNumeric reports whether a question is answered with a number.
func IsNumeric(field forms.Field) bool {
	return field.Kind == forms.FieldNumber || field.Kind == forms.FieldScale
}

// CanScore reports whether the answers to a question have points.
func CanScore(field forms.Field) bool { return IsNumeric(field) || field.Kind == forms.FieldScore }

// IsScored reports whether a question counts in a score.
func IsScored(f forms.Form, at Place) bool {
	return slices.ContainsFunc(f.Scores, func(s forms.Score) bool { return s.Section == at.Section && slices.Contains(s.Fields, at.Field) })
}

func editChoices(faults *domain.Checker, f forms.Form, field *forms.Field, in QuestionEdit) {
	var list []forms.Option
	for _, o := range Choices(f, *field) {
		edit := in.Answers[o.Code]
		label := reworded(o.Label(), edit.Text)
		o.ID, o.EN, o.Points = label.ID, label.EN, edit.Points
		if edit.Text != "" {
			list = append(list, o)
		}
	}
	list = append(list, newOptions(ParseChoices(in.NewChoices))...)
	if !reflect.DeepEqual(list, Choices(f, *field)) { // else it goes on sharing its list with other questions
		setChoices(faults, field, list)
	}
}

// DangerOf returns what an answer signals, or "".
func DangerOf(field forms.Field, code string) danger.Kind {
	rule, _ := domain.First(field.Danger, func(r forms.DangerRule) bool { return slices.Contains(r.Is, code) })
	return rule.Kind
}

func editDangers(f forms.Form, field *forms.Field, edits map[string]AnswerEdit) {
	var unchanged []forms.Option
	var added []forms.DangerRule
	for _, o := range Answers(f, *field) {
		switch kind := edits[o.Code].Danger; {
		case kind == DangerOf(*field, o.Code):
			unchanged = append(unchanged, o)
		case kind != "":
			added = append(added, forms.DangerRule{Kind: kind, Is: []string{o.Code}})
		}
	}
	field.Danger = append(rulesFor(field.Danger, unchanged), added...)
}

func removeFromScores(f *forms.Form, at Place) {
	for i, score := range f.Scores {
		if score.Section == at.Section {
			f.Scores[i].Fields = slices.DeleteFunc(score.Fields, func(key string) bool { return key == at.Field })
		}
	}
	f.Scores = slices.DeleteFunc(f.Scores, func(s forms.Score) bool { return len(s.Fields) == 0 })
}

// dropDanglingGoals removes the suggested goals whose answers are gone, or have become confidential.
func dropDanglingGoals(f *forms.Form) {
	var kept []forms.ProposedGoal
	for _, goal := range f.Goals {
		section, _ := f.Section(goal.Section)
		field, stays := section.Field(goal.Field)
		if choices := Choices(*f, field); len(choices) > 0 && len(goal.Is) > 0 {
			goal.Is = amongAnswers(goal.Is, choices)
			stays = len(goal.Is) > 0
		}
		if stays && section.Confidentiality == "" {
			kept = append(kept, goal)
		}
	}
	f.Goals = kept
}

// RetireQuestion stops asking a question. Its answers stay readable, with the version that asked it.
func RetireQuestion(f *forms.Form, at Place) error {
	section, i, err := at.in(f)
	if err != nil {
		return err
	}
	section.Fields = slices.Delete(section.Fields, i, i+1)
	removeFromScores(f, at)
	dropDanglingGoals(f)
	return nil
}

// MoveQuestion puts a question after another, also in another section.
func MoveQuestion(f *forms.Form, at, after Place) error {
	from, i, err := at.in(f)
	to, toErr := sectionOf(f, after.Section)
	if err := cmp.Or(err, toErr); err != nil || at == after {
		return err
	}
	field := from.Fields[i]
	from.Fields = slices.Delete(from.Fields, i, i+1)
	if from != to {
		field.Key = keyAfterMove(*f, at, *to)
	}
	position := 1 + slices.IndexFunc(to.Fields, func(other forms.Field) bool { return other.Key == after.Field })
	to.Fields = slices.Insert(to.Fields, position, field)
	if from != to && IsScored(*f, at) {
		removeFromScores(f, at)
		countInScore(f, *to, field.Key)
	}
	for i, goal := range f.Goals {
		if (Place{goal.Section, goal.Field}) == at {
			f.Goals[i].Section, f.Goals[i].Field = to.Key, field.Key
		}
	}
	dropDanglingGoals(f)
	return nil
}

// keyAfterMove lets the form's history tell a moved question from the others with its key, also from retired
// built-in ones. A question that returns to its section gets its key back.
func keyAfterMove(f forms.Form, from Place, to forms.Section) string {
	original := from.Field[:max(strings.LastIndex(from.Field, "_"), 0)]
	if _, taken := to.Field(original); !taken && from.Field == forms.MovedKey(to.Key, original) {
		return original
	}
	hasKey := func(s forms.Section) bool {
		_, has := s.Field(from.Field)
		return has
	}
	repeats := slices.ContainsFunc(forms.BuiltIn(), func(builtIn forms.Form) bool {
		sections := slices.DeleteFunc(slices.Clone(builtIn.Sections), func(s forms.Section) bool { return !hasKey(s) })
		return builtIn.Code == f.Code && len(sections) > 1
	})
	if repeats || slices.ContainsFunc(f.Sections, hasKey) { // the question itself is out of f
		return forms.MovedKey(from.Section, from.Field)
	}
	return from.Field
}

// A SectionEdit is all that the editor sets in a section.
type SectionEdit struct {
	Wording
	Class           domain.Class
	Confidentiality domain.ConfidentialityGroup
	After           string // the key of the section before it; "": it is the first
}

// EditSection changes and moves a section.
func EditSection(f *forms.Form, key string, in SectionEdit) error {
	section, found := f.Section(key)
	if !found {
		return errNoPart
	}
	var faults domain.Checker
	in.apply(&faults, &section.Title, &section.Hint)
	if cmp.Or(section.Class, domain.Common) != in.Class {
		section.Class = in.Class
	}
	section.Confidentiality = in.Confidentiality
	f.Sections = slices.DeleteFunc(f.Sections, func(s forms.Section) bool { return s.Key == key })
	position := 1 + slices.IndexFunc(f.Sections, func(s forms.Section) bool { return s.Key == in.After })
	f.Sections = slices.Insert(f.Sections, position, section)
	dropDanglingGoals(f)
	return domain.JoinFieldErrors(faults...)
}

// RetireSection stops asking a section, and ends its scores.
func RetireSection(f *forms.Form, key string) {
	f.Sections = slices.DeleteFunc(f.Sections, func(s forms.Section) bool { return s.Key == key })
	f.Scores = slices.DeleteFunc(f.Scores, func(s forms.Score) bool { return s.Section == key })
	dropDanglingGoals(f)
}

// A ScoreEdit is all that the editor sets in a score.
type ScoreEdit struct {
	Title      string
	How        forms.ScoreHow
	Bands      string // one on each line, with its lowest value: "Berat = 15"
	Thresholds []forms.DangerRule
}

// EditScore changes how a score is worked out and what it means.
func EditScore(f *forms.Form, key string, in ScoreEdit) error {
	i := slices.IndexFunc(f.Scores, func(s forms.Score) bool { return s.Key == key })
	if i < 0 {
		return errNoPart
	}
	score := &f.Scores[i]
	var faults domain.Checker
	faults.Need("text", in.Title, domain.MaxValue)
	var bands []forms.Band
	for _, line := range ParseChoices(in.Bands) {
		beginsAlike := func(b forms.Band) bool { return b.From == *line.Points }
		if line.Points == nil || len(bands) == maxChoices || slices.ContainsFunc(bands, beginsAlike) {
			faults.Addf("bands", "need a different lowest value on each line, such as Berat = 15")
			break
		}
		before, _ := domain.First(score.Bands, func(b forms.Band) bool { return b.ID == line.Text })
		bands = append(bands, forms.Band{From: *line.Points, ID: line.Text, EN: before.EN})
	}
	slices.SortFunc(bands, func(a, b forms.Band) int { return cmp.Compare(a.From, b.From) })
	score.Title, score.How, score.Bands, score.Danger = reworded(score.Title, in.Title), in.How, bands, in.Thresholds
	return domain.JoinFieldErrors(faults...)
}
