package importexport

import (
	"slices"
	"strings"

	"serasi/node/domain"
)

const maxLayouts = 200

// A taughtLayout has the answers for tables with the same headings. It holds a digest, letters of columns and
// codes, and no word of any file.
type taughtLayout struct {
	Digest  string         `json:"digest"`
	Answers []ImportAnswer `json:"answers"`
}

func (u Upload) layoutDigest() string {
	keys := []string{u.Holds()}
	for _, h := range u.Headings {
		keys = append(keys, foldKey(h))
	}
	return digestOf([]byte(strings.Join(keys, "|")))[:32]
}

// holdsForLayout reports whether an answer is also true of the next table with these headings. Its title may be
// another, and its day; and that one list needed no secrecy must not open the next.
func (q ImportQuestion) holdsForLayout() bool {
	if q.IsAboutValue() && q.Answer == answerNone { // the colleague may have an account by then
		return false
	}
	return q.Answer != "" && q.Answer != answerByHand && q.About != AskDay && len(q.Columns) > 0 &&
		(q.About != AskSecrecy || q.Answer == answerYes) && (q.About != AskRemarks || namesConfidentiality(q.Answer))
}

// learnLayout remembers the answers in u, and the columns that were given another target than they had.
func (t *taughtWords) learnLayout(u Upload, had []Target) {
	layout := taughtLayout{Digest: u.layoutDigest()}
	for _, q := range u.Questions {
		if q.holdsForLayout() {
			layout.Answers = append(layout.Answers, ImportAnswer{q.Key, q.Answer})
		}
	}
	for i, target := range u.Targets {
		key := ColumnLetter(i)
		if target != had[i] && target != Ignored && !slices.ContainsFunc(layout.Answers, func(a ImportAnswer) bool { return a.Key == key }) &&
			!slices.ContainsFunc(u.Questions, func(q ImportQuestion) bool { return q.holdsForLayout() && q.sets(i) }) {
			layout.Answers = append(layout.Answers, ImportAnswer{key, string(target)})
		}
	}
	before, _ := domain.First(t.Layouts, func(l taughtLayout) bool { return l.Digest == layout.Digest })
	for _, a := range before.Answers { // this table may not have raised them
		if _, asked := u.answerTo(a.Key); !asked && !slices.ContainsFunc(layout.Answers, func(b ImportAnswer) bool { return b.Key == a.Key }) {
			layout.Answers = append(layout.Answers, a)
		}
	}
	t.Layouts = slices.DeleteFunc(t.Layouts, func(l taughtLayout) bool { return l.Digest == layout.Digest })
	if len(layout.Answers) > 0 {
		t.Layouts = append(t.Layouts[max(0, len(t.Layouts)+1-maxLayouts):], layout)
	}
}

func (q ImportQuestion) sets(column int) bool {
	return slices.ContainsFunc(q.Choices, func(c AnswerChoice) bool {
		return slices.ContainsFunc(c.Sets, func(s ColumnTarget) bool { return s.Column == column })
	})
}

// recallLayout answers the questions of u as they were answered last time, and reports whether it knew any.
func (t taughtWords) recallLayout(u *Upload) bool {
	digest := u.layoutDigest()
	layout, known := domain.First(t.Layouts, func(l taughtLayout) bool { return l.Digest == digest })
	for i := range u.Targets {
		a, _ := domain.First(layout.Answers, func(a ImportAnswer) bool { return a.Key == ColumnLetter(i) })
		if _, listed := columnOf(u.Kind, Target(a.Answer)); listed {
			u.offer(i, Target(a.Answer))
		}
	}
	u.Questions, u.Targets = u.answered(Mapping{Targets: u.Targets, Answers: layout.Answers})
	for i, q := range u.Questions {
		u.Questions[i].Remembered = q.Answer != "" && !q.Proposed
	}
	return known
}

// offer makes a target one of the choices for a column, so that what was set by hand is shown and can be changed.
func (u *Upload) offer(column int, t Target) {
	choice := AnswerChoice{Sets: []ColumnTarget{{column, t}}}
	at := slices.IndexFunc(u.Questions, func(q ImportQuestion) bool { return q.Key == ColumnLetter(column) })
	switch {
	case at >= 0 && !u.Questions[at].accepts(string(t)):
		u.Questions[at].Choices = slices.Insert(u.Questions[at].Choices, 0, choice)
		u.Questions[at] = u.worded(u.Questions[at])
	case at < 0 && u.Targets[column] != t:
		choices := []AnswerChoice{choice, {Sets: []ColumnTarget{{column, u.Targets[column]}}}}
		u.Questions = append(u.Questions, u.worded(ImportQuestion{About: AskField, Why: WhyRemembered, Field: t, Columns: []int{column}, Choices: choices}))
	}
}
