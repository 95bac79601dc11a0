package formedit

import (
	"reflect"
	"slices"

	"serasi/node/domain"
	"serasi/node/domain/forms"
	"serasi/node/office/report"
)

// An EffectKind is a topic (score, report, danger or secrecy), a dot, and what happens there.
type EffectKind string

// The kinds of effect.
const (
	ScoreAdded   EffectKind = "score.added"
	ScoreRemoved EffectKind = "score.removed"
	ScoreChanged EffectKind = "score.changed" // old and new results cannot be compared
	BandsChanged EffectKind = "score.bands"

	FunctioningChanged EffectKind = "report.functioning"
	BuiltInRetired     EffectKind = "report.builtin" // summaries and letters may read the question
	QuestionRetired    EffectKind = "report.retired"
	BuiltInMoved       EffectKind = "report.moved"
	GoalsRemoved       EffectKind = "report.goals"

	DangerAdded     EffectKind = "danger.added"
	DangerRemoved   EffectKind = "danger.removed"
	DangerChanged   EffectKind = "danger.changed"
	DangerWeakened  EffectKind = "danger.weakened"
	SecrecyWeakened EffectKind = "secrecy.weakened"
	SecrecyRaised   EffectKind = "secrecy.raised" // also for the answers that were given already
)

// A FormEffect is one thing that publishing a draft would do.
type FormEffect struct {
	Kind  EffectKind   `json:"kind" doc:"The topic (score, report, danger or secrecy), a dot, and what happens"`
	About domain.Label `json:"about"`
}

type effects []FormEffect

func (list *effects) add(kind EffectKind, about domain.Label) {
	*list = append(*list, FormEffect{kind, about})
}

// Effects compares a draft with the version in use, which is the zero Form for a new form.
func Effects(history forms.History, was, now forms.Form) []FormEffect {
	var list effects
	for _, w := range history.Weakenings(was, now) {
		switch {
		case w.Danger:
			list.add(DangerWeakened, w.Field)
		case w.Field.ID != "":
			list.add(SecrecyWeakened, w.Field)
		default:
			list.add(SecrecyWeakened, w.Section)
		}
	}
	for _, section := range history.Tightenings(now) {
		list.add(SecrecyRaised, section.Title)
	}
	list.ofScores(was, now)
	list.ofQuestions(was, now, history.Moves(was, now))
	if was.Code == forms.Assessment && was.ScoreBasis(report.FunctioningScore) != now.ScoreBasis(report.FunctioningScore) {
		list.add(FunctioningChanged, now.Title)
	}
	if len(now.Goals) < len(was.Goals) {
		list.add(GoalsRemoved, now.Title)
	}
	return list
}

func (list *effects) ofScores(was, now forms.Form) {
	for _, score := range now.Scores {
		before, existed := domain.First(was.Scores, func(s forms.Score) bool { return s.Key == score.Key })
		changed := was.ScoreBasis(score.Key) != now.ScoreBasis(score.Key)
		switch {
		case !existed:
			list.add(ScoreAdded, score.Title)
		case changed:
			list.add(ScoreChanged, score.Title)
		case !slices.Equal(before.Bands, score.Bands):
			list.add(BandsChanged, score.Title)
		}
		list.ofDangers(before.Danger, score.Danger, changed, score.Title)
	}
	for _, score := range was.Scores {
		if now.ScoreBasis(score.Key) == "" {
			list.add(ScoreRemoved, score.Title)
			list.ofDangers(score.Danger, nil, true, score.Title)
		}
	}
}

func (list *effects) ofQuestions(was, now forms.Form, moved map[string]bool) {
	oldRules, newRules := was.DangerRules(), now.DangerRules()
	for _, section := range now.Sections {
		oldSection, _ := was.Section(section.Key)
		for _, field := range section.Fields {
			before, _ := oldSection.Field(field.Key)
			before.Danger = field.Danger // it may have been inherited
			list.ofDangers(oldRules[section.Key][field.Key], newRules[section.Key][field.Key], !reflect.DeepEqual(before, field), field.Label)
		}
	}
	for _, section := range was.Sections {
		for _, field := range section.Fields {
			asks := func(f forms.Form) bool {
				_, _, err := Place{section.Key, field.Key}.in(&f)
				return f.Code == was.Code && err == nil
			}
			isBuiltIn, hasMoved := slices.ContainsFunc(forms.BuiltIn(), asks), moved[section.Key+"."+field.Key]
			switch {
			case asks(now):
				continue
			case isBuiltIn && hasMoved:
				list.add(BuiltInMoved, field.Label)
			case isBuiltIn:
				list.add(BuiltInRetired, field.Label)
			case !hasMoved:
				list.add(QuestionRetired, field.Label)
			}
			list.ofDangers(oldRules[section.Key][field.Key], nil, true, field.Label)
		}
	}
}

func (list *effects) ofDangers(was, now []forms.DangerRule, questionChanged bool, about domain.Label) {
	switch {
	case len(was)+len(now) == 0, slices.Contains(*list, FormEffect{DangerWeakened, about}):
	case len(was) == 0:
		list.add(DangerAdded, about)
	case len(now) == 0:
		list.add(DangerRemoved, about)
	case questionChanged || !reflect.DeepEqual(was, now):
		list.add(DangerChanged, about)
	}
}
