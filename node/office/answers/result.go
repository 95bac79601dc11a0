package answers

import (
	"cmp"
	"context"
	"slices"
	"strings"
	"time"

	"serasi/node/cluster/broadcast"
	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/question"
	"serasi/node/office/caselist"
	"serasi/node/platform/access"
)

// Where a balai stands in a question. Only Answered is in the sum.
const (
	Answered     = "answered"
	Outdated     = "outdated" // its last answer is too old, or about other months
	Refused      = "refused"
	Undecided    = "undecided"
	Unable       = "unable"  // it lacks the form or keeps it confidential, or its answer is too large
	Off          = "off"     // nothing is known, and its server does not answer
	NeedsUpgrade = "upgrade" // its release knows no questions
)

func (r reply) state() string {
	switch {
	case r.IsRefused:
		return Refused
	case r.IsUnable:
		return Unable
	}
	return Answered
}

// Asked is a question, and how far it is answered.
type Asked struct {
	ID    string    `json:"id" doc:"That of its circular, if it is not the built-in one"`
	Title string    `json:"title"`
	Made  time.Time `json:"made,omitzero"`
	State string    `json:"state" enum:"gathering,open,ended"`
	question.Question
	Period   string   `json:"period,omitempty" doc:"The months of the present round. Without it, the people in care on the day of each answer"`
	Filters  []string `json:"filters,omitempty" doc:"The other conditions in words"`
	By       []string `json:"by,omitempty" doc:"The labels of the rows' and the columns' attribute"`
	Answered int      `json:"answered" doc:"Balai that are in the sum"`
	Expected int      `json:"expected"`
	Own      string   `json:"own,omitempty" doc:"The state of this balai, while the question is open"`
}

// A Result is the sum of the answers to a question, as far as this node has them.
type Result struct {
	Asked
	Sum   *Table  `json:"sum,omitempty" doc:"Of the balai that have answered, and of no other. Absent if none has"`
	Balai []Balai `json:"balai" doc:"Empty unless the question is open"`
}

// A Balai is one member in a Result.
type Balai struct {
	Code     domain.BalaiCode `json:"code"`
	State    string           `json:"state" enum:"answered,outdated,refused,undecided,unable,off,upgrade"`
	At       time.Time        `json:"at,omitzero" doc:"When it counted or refused"`
	IsSilent bool             `json:"silent,omitempty" doc:"Its server does not answer now"`
}

// A federation is what all members have stated, at one moment.
type federation struct {
	members []domain.BalaiCode
	heard   []domain.BalaiCode
	isOlder func(domain.BalaiCode) bool
	replies map[domain.BalaiCode]map[string]reply
}

// read gives f the results of all questions. A sum is about no person, so reading it leaves no audit line.
func (s *Service) read(ctx context.Context, by domain.Actor, lang domain.Language, f func([]asked, func(asked) Result) error) error {
	view := s.cfg.Members.Announcements(broadcast.Answers)
	all := federation{
		members: s.cfg.Members.Codes(), heard: append(view.Heard, s.cfg.Balai), isOlder: s.cfg.Members.KnowsNoQuestions,
		replies: map[domain.BalaiCode]map[string]reply{},
	}
	for code, text := range view.Notices {
		all.replies[code] = readStatement(text)
	}
	return s.cfg.Authorize(ctx, by, access.ReadNational, "questions", func(tx domain.Tx) error {
		questions, err := s.questions(tx)
		if err != nil {
			return err
		}
		attributes, err := caselist.SharedAttributes(tx, lang, s.cfg.Now())
		if err != nil {
			return err
		}
		return f(questions, func(q asked) Result { return s.resultOf(q, all, attributes, lang) })
	})
}

// List returns the built-in question, and then the newest first. The error is Forbidden.
func (s *Service) List(ctx context.Context, by domain.Actor, lang domain.Language) (list []Asked, err error) {
	err = s.read(ctx, by, lang, func(questions []asked, resultOf func(asked) Result) error {
		for _, q := range questions {
			list = append(list, resultOf(q).Asked)
		}
		return nil
	})
	return stored.ZeroOnError(list, err)
}

// Result adds up the answers to one question. The error is Forbidden or NotFound.
func (s *Service) Result(ctx context.Context, by domain.Actor, id string, lang domain.Language) (r Result, err error) {
	err = s.read(ctx, by, lang, func(questions []asked, resultOf func(asked) Result) error {
		q, found := domain.First(questions, func(q asked) bool { return q.ID == id })
		if !found {
			return errNoQuestion
		}
		r = resultOf(q)
		return nil
	})
	return r, err
}

func (s *Service) resultOf(q asked, all federation, attributes []caselist.CaseAttribute, lang domain.Language) Result {
	now := s.cfg.Clock()
	r := Result{Asked: describe(q, attributes, lang), Balai: []Balai{}}
	_, r.Period, _ = q.period(now) // every balai is unable to answer for a period that is too long
	if r.Expected = len(all.members); q.State != Open {
		return r
	}
	var counted []reply
	for _, code := range all.members {
		b := all.standing(code, q, r.Period, now)
		if b.State == Answered {
			counted = append(counted, all.replies[code][q.ID])
		}
		if code == s.cfg.Balai {
			r.Own = b.State
		}
		r.Balai = append(r.Balai, b)
	}
	if r.Answered = len(counted); r.Answered > 0 {
		r.Sum = addUp(q, attributes, counted, lang)
	}
	return r
}

// answerLasts is for how long the last answer of a balai stays in the sum of a repeated question.
var answerLasts = map[question.Repeat]time.Duration{
	question.Daily: 7 * 24 * time.Hour, question.Weekly: 14 * 24 * time.Hour, question.Monthly: 62 * 24 * time.Hour,
}

func (f federation) standing(code domain.BalaiCode, q asked, period string, now time.Time) Balai {
	r, isDecided := f.replies[code][q.ID]
	b := Balai{Code: code, State: r.state(), At: r.At, IsSilent: !slices.Contains(f.heard, code)}
	lasts, isRepeated := answerLasts[q.Question.Repeat]
	isOld := isRepeated && domain.Since(now, r.At) > lasts
	switch {
	case !isDecided && b.IsSilent:
		b.State = Off
	case !isDecided && f.isOlder(code):
		b.State = NeedsUpgrade
	case !isDecided:
		b.State = Undecided
	case b.State != Answered:
	case isOld || r.Period != period:
		b.State = Outdated
	}
	return b
}

// describe falls back on the codes of a form that has not come yet.
func describe(q asked, attributes []caselist.CaseAttribute, lang domain.Language) Asked {
	a := Asked{ID: q.ID, Title: q.Title, Made: q.Made, State: q.State, Question: q.Question}
	if q.ID == InCareID {
		a.Title = inCareTitle.In(lang)
	}
	labelOf := func(name string) string {
		attribute, _ := attributeNamed(attributes, name)
		return cmp.Or(attribute.Label, name)
	}
	for _, name := range q.terms.By {
		a.By = append(a.By, labelOf(name))
	}
	for _, name := range q.terms.Attributes() {
		var labels []string
		for _, code := range q.terms.Conditions[name] {
			value, _ := domain.First(valuesOf(q.terms, attributes, name), func(v caselist.AttributeValue) bool { return v.Value == code })
			labels = append(labels, cmp.Or(value.Label, code))
		}
		if labels != nil {
			a.Filters = append(a.Filters, labelOf(name)+": "+strings.Join(labels, ", "))
		}
	}
	return a
}
