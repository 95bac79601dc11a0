package forms

import (
	"maps"
	"math"
	"slices"
	"strconv"

	"serasi/node/domain"
	"serasi/node/domain/danger"
)

// SafetyPlan is the code of the form that follows a mark of danger. The program's own begins with
// version 2: an older node knows only first versions, and hands on the questions of all others.
const SafetyPlan = "RK"

// A DangerRule names the dangerous answers to a question, or the dangerous values of a score.
type DangerRule struct {
	Kind    danger.Kind `json:"kind" doc:"suicide plan, suicide attempt, suicidal thoughts, medical, threat, violence, harm, protection, incident or other"`
	Is      []string    `json:"is,omitempty" doc:"Codes of a question that is answered from a list; yes or no"`
	AtLeast *float64    `json:"atLeast,omitempty" doc:"Of a number, a scale or a score"`
	AtMost  *float64    `json:"atMost,omitempty"`
}

func (r DangerRule) fitsNumber(n float64) bool {
	return (r.AtLeast != nil || r.AtMost != nil) && (r.AtLeast == nil || n >= *r.AtLeast) && (r.AtMost == nil || n <= *r.AtMost)
}

func (r DangerRule) fits(answer string) bool {
	n, err := strconv.ParseFloat(answer, 64)
	return slices.Contains(r.Is, answer) || err == nil && r.fitsNumber(n)
}

// checkDangers checks the rules of a question that takes these codes, or numbers if there are none.
func checkDangers(out *domain.Checker, rules []DangerRule, codes []string) {
	if len(rules) > domain.MaxCodes {
		out.Addf("danger", "must be 1 to %d", domain.MaxCodes)
		return
	}
	for i, r := range rules {
		at := domain.IndexedFieldName("danger", i)
		out.OneOf(at+".kind", string(r.Kind), domain.StringsOf(danger.Kinds...)...)
		switch bounded := r.AtLeast != nil || r.AtMost != nil; {
		case codes != nil && (bounded || len(r.Is) == 0):
			out.Addf(at+".is", "must name the dangerous answers, without atLeast and atMost")
		case codes == nil && (!bounded || len(r.Is) > 0):
			out.Addf(at+".atLeast", "or atMost must say which numbers are dangerous, without is")
		case r.AtLeast != nil && r.AtMost != nil && *r.AtLeast > *r.AtMost:
			out.Addf(at+".atMost", "is less than atLeast")
		}
		for j, code := range r.Is {
			if codes != nil {
				out.OneOf(domain.IndexedFieldName(at+".is", j), code, codes...)
			}
		}
	}
}

func (f Field) checkDangers(out *domain.Checker, form Form) {
	switch f.Kind {
	case FieldYesNo:
		checkDangers(out, f.Danger, []string{Yes, No})
	case FieldChoice, FieldMulti, FieldScore:
		codes := []string{}
		for _, o := range form.options(f) {
			codes = append(codes, o.Code)
		}
		checkDangers(out, f.Danger, codes)
	case FieldNumber, FieldScale:
		checkDangers(out, f.Danger, nil)
	default:
		if len(f.Danger) > 0 {
			out.Addf("danger", "are not for this kind of field")
		}
	}
}

// DangerRules are those of one section, by the key of the question. A column has the key of its field,
// a dot and its own; a score has a hash sign before its key.
type DangerRules map[string][]DangerRule

// DangerRules returns the rules of f by section. A balai's version that names none has those of the
// program's form of its code: it may be older than the rules, or have lost them at an older node.
func (f Form) DangerRules() map[string]DangerRules {
	all := map[string]DangerRules{}
	add := func(section, key string, rules []DangerRule) {
		if len(rules) == 0 {
			return
		}
		if all[section] == nil {
			all[section] = DangerRules{}
		}
		all[section][key] = rules
	}
	for _, s := range f.Sections {
		for _, field := range s.Fields {
			add(s.Key, field.Key, field.Danger)
			for _, column := range field.Fields {
				add(s.Key, field.Key+"."+column.Key, column.Danger)
			}
		}
	}
	for _, score := range f.Scores {
		add(score.Section, "#"+score.Key, score.Danger)
	}
	if len(all) == 0 && f.Balai != "" {
		for _, ours := range builtInForms() {
			if ours.Code == f.Code {
				maps.Copy(all, ours.DangerRules())
			}
		}
	}
	return all
}

// A Danger is a dangerous answer: to which question, by its key in DangerRules, and of what kind.
type Danger struct {
	Question string
	Kind     danger.Kind
}

// Dangers returns what is dangerous among the answers to a section of f, each once and in no order.
// A score counts as soon as it is dangerous whatever its missing answers will be.
func (f Form) Dangers(section string, rules DangerRules, v Values) (found []Danger) {
	add := func(question string, fits func(DangerRule) bool) {
		for _, r := range rules[question] {
			if d := (Danger{question, r.Kind}); fits(r) && !slices.Contains(found, d) {
				found = append(found, d)
			}
		}
	}
	for key, answers := range v {
		if field, _, column, inRow := cellOf(key); inRow {
			key = field + "." + column
		}
		add(key, func(r DangerRule) bool { return slices.ContainsFunc(answers, r.fits) })
	}
	s, _ := f.Section(section)
	for _, score := range f.Scores {
		if score.Section != section {
			continue
		}
		key := "#" + score.Key
		low, high, answered := f.scoreRange(score, s, v)
		add(key, func(r DangerRule) bool { return answered && r.fitsNumber(low) && high <= r.reach(rules[key]) })
	}
	return found
}

// reach returns up to which value r and the rules that adjoin it, such as 10 to 14 and 15 or more, all call a score dangerous.
func (r DangerRule) reach(all []DangerRule) float64 {
	if r.AtMost == nil {
		return math.Inf(1)
	}
	for _, next := range all {
		if next.AtLeast != nil && *next.AtLeast <= *r.AtMost+1 && (next.AtMost == nil || *next.AtMost > *r.AtMost) {
			return next.reach(all)
		}
	}
	return *r.AtMost
}
