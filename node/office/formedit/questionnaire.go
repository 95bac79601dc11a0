package formedit

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/domain/forms"
)

// A Questionnaire is pasted text as it was understood. Each line is part of a section, or is listed as left out.
type Questionnaire struct {
	Sections []Part
	LeftOut  []string
	Doubts   []Doubt
}

// A Part is a pasted section. The first has no title if the text does not begin with a heading.
type Part struct {
	Title, Hint string
	Questions   []Question
}

// A Question is one pasted question, with its choices.
type Question struct {
	Text    string
	Choices []Choice

	line    int
	ordered bool   // its choices were columns or a numbered list, and so may be a scale
	key     string // the answer that the text sets apart, by capitals or in a column of its own
}

// A Doubt is a place where the text can be read in several ways. Until the user decides, the first reading is shown.
type Doubt struct {
	ID       string // its kind and line: the key in PastedQuestions.Readings
	Kind     DoubtKind
	Text     string   // the line or question
	Choices  []Choice // those that the doubt is about
	Readings []Reading
	Open     bool
}

// A DoubtKind says what is unclear.
type DoubtKind string

// The kinds of doubt.
const (
	doubtLine   DoubtKind = "line"   // what a line is
	doubtCells  DoubtKind = "cells"  // rows do not fit the heading of their table
	doubtSingle DoubtKind = "single" // a question has only one choice
	doubtPoints DoubtKind = "points" // questions look like a scale, and have no points
	doubtScorer DoubtKind = "scorer" // which of two answers to one question counts
	doubtScores DoubtKind = "scores" // several sections have points
)

// A Reading is one answer to a doubt.
type Reading string

const (
	asQuestion Reading = "question"
	asChoice   Reading = "choice"
	asSection  Reading = "section"
	asHint     Reading = "hint"
	asColumns  Reading = "columns"
	asNothing  Reading = "skip"

	fromHeading Reading = "heading"
	fromCells   Reading = "cells"

	keepChoice Reading = "keep"
	dropChoice Reading = "drop"

	noPoints      Reading = "none"
	firstCounts   Reading = "first"
	secondCounts  Reading = "second"
	markedCounts  Reading = "marked"
	askEach       Reading = "each"
	countFromZero Reading = "from0"
	countFromOne  Reading = "from1"
	ownNumbers    Reading = "numbers"

	scoreEach Reading = "separate"
	scoreAll  Reading = "together"
)

// ReadQuestionnaire never fails: what it cannot tell from the text becomes a doubt.
func ReadQuestionnaire(in PastedQuestions) Questionnaire {
	r := newLayoutReader(in)
	r.readRows()
	shared := fewChoices(ParseChoices(in.Choices))
	for _, part := range r.Sections {
		for i := range part.Questions {
			r.completeChoices(&part.Questions[i], shared)
		}
		if in.Kind == "" || in.Kind == forms.FieldChoice {
			r.askForPoints(part.Questions)
		}
	}
	r.dropEmptySections()
	r.askForOneScore()
	return r.Questionnaire
}

// OpenDoubts returns a fault for each open doubt.
func (q Questionnaire) OpenDoubts() error {
	var faults domain.Checker
	for _, d := range q.Doubts {
		if d.Open {
			faults.OneOf("readings."+d.ID, "", domain.StringsOf(d.Readings...)...)
		}
	}
	return domain.JoinFieldErrors(faults...)
}

// withDefaults keeps what released programs send valid. Without readings nothing is asked, and choices in words
// that name no points always have none.
func (in PastedQuestions) withDefaults() PastedQuestions {
	asksNothing := in.Readings == nil
	in.defaults = map[DoubtKind]bool{
		doubtLine: asksNothing, doubtCells: asksNothing, doubtSingle: asksNothing, doubtScores: asksNothing, doubtPoints: true,
	}
	return in
}

// plainReading is that of release 0.5, which took each line for a question unless it had a letter or a bullet.
func (r *layoutReader) plainReading(kind DoubtKind, readings []Reading) Reading {
	isListed := r.current.marker == lettered || r.current.marker == bulleted
	switch {
	case !r.defaults[kind], !r.defaults[doubtLine] && slices.Contains(readings, ownNumbers):
		return ""
	case kind == doubtLine && isListed && slices.Contains(readings, asChoice):
		return asChoice
	case kind == doubtLine:
		return asQuestion
	case kind == doubtCells:
		return fromCells
	}
	return readings[0]
}

// Range returns the lowest and highest sum of the points, and whether there are any.
func (p Part) Range() (least, most float64, scored bool) {
	for _, q := range p.Questions {
		var points []float64
		for _, c := range q.Choices {
			if hasPoints(c) {
				points = append(points, *c.Points)
			}
		}
		if len(points) > 0 {
			least, most, scored = least+slices.Min(points), most+slices.Max(points), true
		}
	}
	return least, most, scored
}

// ask returns the only reading, or the one that the user chose, or else the first.
func (r *layoutReader) ask(kind DoubtKind, line int, text string, choices []Choice, readings ...Reading) Reading {
	if len(readings) == 1 {
		return readings[0]
	}
	id := fmt.Sprint(kind, line)
	chosen := cmp.Or(Reading(r.readings[id]), r.plainReading(kind, readings))
	open := !slices.Contains(readings, chosen)
	if !r.asked[id] {
		r.asked[id] = true
		r.Doubts = append(r.Doubts, Doubt{id, kind, text, slices.Clone(choices), readings, open})
	}
	if open {
		return readings[0]
	}
	return chosen
}

func (r *layoutReader) completeChoices(q *Question, shared []Choice) {
	if len(q.Choices) == 1 && r.ask(doubtSingle, q.line, q.Text, q.Choices, keepChoice, dropChoice) == dropChoice {
		r.LeftOut, q.Choices = append(r.LeftOut, q.Choices[0].Text), nil
	}
	switch {
	case len(q.Choices) == 0:
		q.Choices = slices.Clone(shared)
	case len(q.Choices) == len(shared) && areNumbers(textsOf(q.Choices)):
		q.Choices = withPoints(shared, textsOf(q.Choices))
	}
	if len(q.Choices) == 2 && isCapitals(q.Choices[0].Text) != isCapitals(q.Choices[1].Text) {
		q.key = q.Choices[slices.IndexFunc(q.Choices, func(c Choice) bool { return isCapitals(c.Text) })].Text
	}
}

// askForPoints asks once for each run of questions with the same choices.
func (r *layoutReader) askForPoints(questions []Question) {
	for len(questions) > 0 {
		first, n := questions[0], 1
		for n < len(questions) && sameUnscoredChoices(first, questions[n]) {
			n++
		}
		run := questions[:n]
		questions = questions[n:]
		reading := r.ask(doubtPoints, first.line, first.Text, first.Choices, waysToScore(run)...)
		for _, q := range run {
			if reading == askEach {
				q.score(r.ask(doubtScorer, q.line, q.Text, q.Choices, firstCounts, secondCounts, noPoints))
			} else {
				q.score(reading)
			}
		}
	}
}

func sameUnscoredChoices(a, b Question) bool {
	return slices.EqualFunc(a.Choices, b.Choices, func(x, y Choice) bool {
		return strings.EqualFold(x.Text, y.Text) && !hasPoints(x) && !hasPoints(y)
	})
}

func waysToScore(run []Question) []Reading {
	q := run[0]
	texts := textsOf(q.Choices)
	switch {
	case len(texts) < 2 || slices.ContainsFunc(q.Choices, hasPoints):
	case areNumbers(texts):
		return []Reading{noPoints, ownNumbers}
	case len(texts) == 2 && (q.ordered || yesOrNo.MatchString(strings.Join(texts, "/"))):
		ways := []Reading{noPoints, firstCounts, secondCounts}
		if !slices.ContainsFunc(run, func(q Question) bool { return q.key == "" }) {
			ways = append(ways, markedCounts)
		}
		if len(run) > 1 {
			ways = append(ways, askEach)
		}
		return ways
	case q.ordered:
		return []Reading{noPoints, countFromZero, countFromOne}
	}
	return []Reading{noPoints}
}

func (q Question) score(reading Reading) {
	for i, c := range q.Choices {
		counts := map[Reading]bool{firstCounts: i == 0, secondCounts: i == 1, markedCounts: strings.EqualFold(c.Text, q.key)}
		switch one, isOneOrZero := counts[reading]; {
		case one:
			c.Points = new(1.0)
		case isOneOrZero:
			c.Points = new(0.0)
		case reading == countFromZero:
			c.Points = new(float64(i))
		case reading == countFromOne:
			c.Points = new(float64(i + 1))
		case reading == ownNumbers:
			c.Points = pointsOf(c.Text)
		}
		q.Choices[i] = c
	}
}

func (r *layoutReader) dropEmptySections() {
	r.Sections = slices.DeleteFunc(r.Sections, func(p Part) bool {
		if len(p.Questions) == 0 {
			r.leaveOut(p.Title, p.Hint)
		}
		return len(p.Questions) == 0
	})
}

func (r *layoutReader) leaveOut(texts ...string) {
	r.LeftOut = append(r.LeftOut, slices.DeleteFunc(texts, func(text string) bool { return text == "" })...)
}

// askForOneScore is needed because a score counts the questions of one section only.
func (r *layoutReader) askForOneScore() {
	scored := 0
	for _, p := range r.Sections {
		if _, _, is := p.Range(); is {
			scored++
		}
	}
	if scored < 2 || r.ask(doubtScores, 1, "", nil, scoreEach, scoreAll) == scoreEach {
		return
	}
	var all Part
	for _, p := range r.Sections {
		all.Questions = append(all.Questions, p.Questions...)
		r.leaveOut(p.Title, p.Hint)
	}
	r.Sections = []Part{all}
}

// fewChoices cuts a list that each question gets a copy of. What is left is still refused as too long.
func fewChoices(all []Choice) []Choice { return all[:min(len(all), maxChoices+1)] }

func textsOf(choices []Choice) (texts []string) {
	for _, c := range choices {
		texts = append(texts, c.Text)
	}
	return texts
}

func areNumbers(texts []string) bool {
	return len(texts) > 0 && !slices.ContainsFunc(texts, func(text string) bool { return !isNumber(text) })
}

func isCapitals(text string) bool {
	return text == strings.ToUpper(text) && text != strings.ToLower(text)
}

// withPoints takes as many numbers as choices.
func withPoints(choices []Choice, numbers []string) []Choice {
	choices = slices.Clone(choices)
	for i := range choices {
		choices[i].Points = pointsOf(numbers[i])
	}
	return choices
}
