package caselist

import (
	"cmp"
	"errors"
	"math"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/office/report"
)

// The names of attributes that come from forms begin so.
const (
	answerPrefix = "answer."
	scorePrefix  = "score."
	ChangePrefix = "change."

	// With the name of such an attribute, draftPrefix names the cases in which its value is from an unsigned form.
	draftPrefix = "draft."
)

// answerName stays the same when a question moves.
func answerName(f forms.Classified, s forms.Section, field forms.Field) string {
	return answerPrefix + f.Code + "." + f.History.ID(s.Key, field.Key)
}

// questionKinds are the closed and the numeric questions.
var questionKinds = map[forms.FieldKind]AttributeKind{
	forms.FieldChoice: Choice, forms.FieldMulti: Choice, forms.FieldYesNo: Choice, forms.FieldScore: Choice,
	forms.FieldNumber: Number, forms.FieldScale: Number,
}

// questionAttributes covers all versions of the forms, so that a retired question or choice can still be counted.
func questionAttributes(tx domain.Tx) (list []*attribute, err error) {
	all, err := forms.Available(tx)
	if err != nil {
		return nil, err
	}
	slices.SortStableFunc(all, func(a, b forms.Form) int { return cmp.Or(cmp.Compare(a.Code, b.Code), cmp.Compare(a.From, b.From)) })
	byName := map[string]*attribute{}
	var form forms.Classified
	for _, version := range all {
		if version.Code != form.Code {
			if form, err = forms.Classify(tx, version); err != nil {
				return nil, err
			}
		}
		form.Form = version
		for _, a := range attributesOfForm(form) {
			earlier := byName[a.name]
			if earlier == nil {
				byName[a.name] = a
				list = append(list, a)
				continue
			}
			retired := slices.DeleteFunc(earlier.choices.fixed, func(c choice) bool { return a.choices.position(c.code) >= 0 })
			a.choices.fixed = append(a.choices.fixed, retired...)
			a.aliases = append(a.aliases, earlier.aliases...)
			*earlier = *a
		}
	}
	return list, nil
}

func attributesOfForm(form forms.Classified) (list []*attribute) {
	for _, section := range form.Sections {
		add := func(name string, l domain.Label, kind AttributeKind, p forms.Protection) *attribute {
			a := &attribute{name: name, label: l, kind: kind, level: levelOf(p), form: form.Title, section: section.Title}
			list = append(list, a)
			return a
		}
		for _, field := range section.Fields {
			if kind, counts := questionKinds[field.Kind]; counts {
				a := add(answerName(form, section, field), field.Label, kind, form.Protection(section, field, forms.SavedSection{}))
				a.choices = fieldChoices(form.Form, field)
				a.aliases = []string{answerPrefix + form.Code + "." + section.Key + "." + field.Key}
			}
		}
		for _, score := range form.Scores {
			if score.Section == section.Key {
				change := label("Perubahan: "+score.Title.ID, "Change: "+score.Title.In(domain.English))
				protection := form.ScoreProtection(score.Key, forms.SavedSection{})
				add(scorePrefix+form.Code+"."+score.Key, score.Title, Number, protection)
				add(ChangePrefix+form.Code+"."+score.Key, change, Number, protection)
			}
		}
	}
	return list
}

func fieldChoices(form forms.Form, field forms.Field) (c choices) {
	if field.Kind == forms.FieldYesNo {
		return choices{fixed: slices.Clone(yesOrNo.fixed)} // questionAttributes edits them
	}
	for _, o := range slices.Concat(field.Options, form.Lists[field.List]) {
		c.fixed = append(c.fixed, choice{o.Code, label(o.ID, o.EN)})
	}
	return c
}

// An answeredSection is the latest version of one section of one filled-in form.
type answeredSection struct {
	sheet   forms.FormInstance
	form    forms.Classified
	section forms.Section
	answer  forms.SavedSection
}

func (s answeredSection) isDraft() bool { return s.sheet.Ended().IsZero() }

// title marks a draft.
func (s answeredSection) title(lang domain.Language) string {
	if s.isDraft() {
		return s.form.Title.In(lang) + label(" (draf, belum ditandatangani)", " (draft, not signed)").In(lang)
	}
	return s.form.Title.In(lang)
}

func (s answeredSection) scoreLevel(key string) level {
	return levelOf(s.form.ScoreProtection(key, s.answer))
}

// readAnswers returns the sections of the oldest sheet first.
func readAnswers(tx domain.Tx, id domain.CaseID) (list []answeredSection, err error) {
	sheets, err := forms.FormSheetsTable.Rows(tx, id)
	if err != nil || len(sheets) == 0 {
		return nil, err
	}
	answers, err := forms.FormAnswersTable.Rows(tx, id)
	if err != nil {
		return nil, err
	}
	slices.SortStableFunc(sheets, forms.CompareInstances)
	slices.Reverse(sheets)
	for _, sheet := range sheets {
		form, err := forms.ClassifiedOfCase(tx, id, sheet.Form)
		if err != nil && !errors.Is(err, domain.NotFound) {
			return nil, err
		}
		latest := forms.Latest(answers, sheet.ID)
		for _, section := range form.Sections {
			if answer, found := latest[section.Key]; found {
				list = append(list, answeredSection{sheet, form, section, answer})
			}
		}
	}
	return list, nil
}

// answerEntries returns the newest answer to each question, the newest scores, and their changes.
func answerEntries(facts *report.CaseFacts, sections []answeredSection) (entries []entry) {
	seen := map[string]bool{}
	var isDraft bool
	add := func(name string, l level, values ...value) {
		if seen[name] {
			return
		}
		seen[name] = true
		entries = appendEntries(entries, name, l, values)
		if isDraft && len(values) > 0 {
			entries = append(entries, entry{draftPrefix + name, l, codeValue(forms.Yes)})
		}
	}
	for i, s := range slices.Backward(sections) {
		isDraft = s.isDraft()
		for _, field := range s.section.Fields {
			if _, counts := questionKinds[field.Kind]; counts {
				l := levelOf(s.form.Protection(s.section, field, s.answer))
				add(answerName(s.form, s.section, field), l, answerValues(field, s.answer.Values[field.Key])...)
			}
		}
		for _, score := range s.scores() {
			name := s.form.Code + "." + score.Key
			add(scorePrefix+name, s.scoreLevel(score.Key), numberValue(score.Value))
			if first, found := s.firstComparable(facts, score.Key, sections[:i]); found {
				add(ChangePrefix+name, s.scoreLevel(score.Key), numberValue(oneDecimal(score.Value-first)))
			}
		}
	}
	return entries
}

func answerValues(field forms.Field, answers []string) []value {
	kind := questionKinds[field.Kind]
	if kind == Choice {
		return codeValues(answers...)
	}
	if kind == Number && len(answers) == 1 {
		if n, ok := parseNumber(answers[0]); ok {
			return []value{numberValue(n.low)}
		}
	}
	return nil
}

func (s answeredSection) scores() []forms.Result {
	return slices.DeleteFunc(s.form.ScoresOf(s.section.Key, s.answer.Values), func(r forms.Result) bool { return !r.Known })
}

// firstComparable follows the report: both assessments are this balai's, are signed, and asked the same questions.
func (s answeredSection) firstComparable(facts *report.CaseFacts, key string, earlier []answeredSection) (float64, bool) {
	for _, e := range earlier {
		alike := e.form.Code == s.form.Code && e.section.Key == s.section.Key && e.scoreLevel(key) == s.scoreLevel(key)
		if !alike || !facts.Counts(e.sheet) || !facts.Counts(s.sheet) {
			continue
		}
		first, found := domain.First(e.scores(), func(r forms.Result) bool { return r.Key == key })
		if found && (e.sheet.Form == s.sheet.Form || e.form.ScoreBasis(key) == s.form.ScoreBasis(key)) {
			return first.Value, true
		}
	}
	return 0, false
}

func oneDecimal(n float64) float64 { return math.Round(n*10) / 10 }
