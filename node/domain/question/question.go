// Package question defines a count of people that all balai are asked for, and what such a count may be about.
//
// The federation officers sign a question as the file of a circular. Package answers of node/office answers it.
package question

import (
	"bytes"
	"encoding/json"
	"maps"
	"net/url"
	"regexp"
	"slices"
	"strings"

	"serasi/node/domain"
)

// The attributes that can be asked about. They have the names of the case list's.
const (
	Sex         = "sex"
	AgeGroup    = "age-group"
	ClientGroup = "cluster"
	Province    = "province"
	Service     = "service"
	// Period only filters. Without it, a question counts the people who are in care on the day of the answer.
	Period = "served"
	// FormPrefix begins the name of a question in a form.
	FormPrefix = "answer."
)

// ByKey names the attributes by which a question's text groups.
const ByKey = "by"

// The limits of one question. With more attributes, its groups would be so small that they describe single people.
const (
	MaxAttributes = 3 // in the filter and the grouping together, beside Period
	MaxBy         = 2
	maxFilter     = 1000 // bytes
)

// Repeat says how often a question is answered.
type Repeat string

// The values are signed. Only the built-in question is Daily.
const (
	Once    Repeat = "once"
	Weekly  Repeat = "week"
	Monthly Repeat = "month"
	Daily   Repeat = "day"
)

// Repeats are those that can be asked for.
var Repeats = []Repeat{Once, Weekly, Monthly}

// A Question is a count of people, and how often it is asked for.
type Question struct {
	Filter string `json:"filter" doc:"As in countCases, such as served=2026-11&sex=P&by=age-group"`
	Repeat Repeat `json:"repeat" enum:"once,week,month,day"`
}

// Terms are the parts of a question's filter.
type Terms struct {
	Conditions map[string][]string // an attribute must have one of its values
	By         []string
	Period     string // empty for the people in care now
}

// Attributes returns the names of all that the terms use beside the period, in order.
func (t Terms) Attributes() []string {
	return slices.Compact(slices.Sorted(slices.Values(slices.Concat(slices.Collect(maps.Keys(t.Conditions)), t.By))))
}

// String returns the terms as a filter.
func (t Terms) String() string {
	values := url.Values{ByKey: t.By}
	maps.Copy(values, t.Conditions)
	if t.Period != "" {
		values.Set(Period, t.Period)
	}
	return values.Encode()
}

func invalid(words string) error {
	return domain.JoinFieldErrors(domain.FieldError{Field: "filter", Words: words})
}

// ErrAttribute refuses an attribute that no question may use.
var ErrAttribute = invalid("may use only sex, age group, cluster, province, service, and the choices of a circular's form")

// ErrPeriod refuses a period that is not whole months.
var ErrPeriod = invalid("needs one period of whole months, such as 2026-11, 2026-01..2026-06, 2026-Q4 or last-month, of at most five years")

var (
	errSyntax  = invalid("is not a filter such as sex=P&by=age-group, or is too long")
	errTooMany = invalid("may use at most three attributes beside the period, and count by at most two")
)

const monthShape = `20\d\d-(0[1-9]|1[0-2])`

var (
	periodShape = regexp.MustCompile(`^(20\d\d(-Q[1-4])?|` + monthShape + `(\.\.` + monthShape + `)?|(this|last)-(month|quarter|year))$`)
	formShape   = regexp.MustCompile(`^answer\.[\w.-]{1,150}$`)
)

// Parse reads a filter, and checks all that needs no list of values. The error is Invalid.
func Parse(filter string) (Terms, error) {
	values, err := url.ParseQuery(strings.TrimSpace(filter))
	if err != nil {
		return Terms{}, errSyntax
	}
	if len(filter) > maxFilter {
		return Terms{}, errSyntax
	}
	t := Terms{Conditions: map[string][]string{}}
	for key, list := range values {
		list = slices.DeleteFunc(list, func(value string) bool { return value == "" })
		switch {
		case len(list) == 0:
		case key == ByKey:
			t.By = slices.Compact(list)
		case key != Period:
			t.Conditions[key] = list
		case len(list) > 1 || !periodShape.MatchString(list[0]):
			return Terms{}, ErrPeriod
		default:
			t.Period = list[0]
		}
	}
	return t, t.check()
}

func (t Terms) check() error {
	used := t.Attributes()
	for _, name := range used {
		isFixed := slices.Contains([]string{Sex, AgeGroup, ClientGroup, Province, Service}, name)
		if !isFixed && !formShape.MatchString(name) {
			return ErrAttribute
		}
	}
	if len(used) > MaxAttributes || len(t.By) > MaxBy {
		return errTooMany
	}
	return nil
}

// Check returns the terms of a question that officers may sign. The error is Invalid.
func (q Question) Check() (Terms, error) {
	var f domain.Checker
	f.OneOf("repeat", string(q.Repeat), domain.StringsOf(Repeats...)...)
	if err := domain.JoinFieldErrors(f...); err != nil {
		return Terms{}, err
	}
	return Parse(q.Filter)
}

// File returns the bytes that officers sign.
func (q Question) File() []byte {
	var file bytes.Buffer
	encoder := json.NewEncoder(&file)
	encoder.SetEscapeHTML(false) // people read the filter with its &
	_ = encoder.Encode(q)        // it has only strings
	return file.Bytes()
}

// Read is the reverse of File. It refuses an unknown field, which may be a later release's limit on what is counted.
// The error is Invalid.
func Read(file []byte) (Question, error) {
	var q Question
	decoder := json.NewDecoder(bytes.NewReader(file))
	decoder.DisallowUnknownFields()
	if err := decoder.Decode(&q); err != nil {
		return Question{}, errSyntax
	}
	if _, err := q.Check(); err != nil {
		return Question{}, err
	}
	return q, nil
}
