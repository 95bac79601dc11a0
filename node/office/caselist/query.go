package caselist

import (
	"maps"
	"net/url"
	"slices"
	"strings"

	"serasi/node/domain"
)

// A Query says which cases are wanted, and how to show or count them. Its text form is a URL query:
//
//	sex=P&age=..17&served=this-quarter&sort=-age&column=village&by=regency&measure=rupiah
type Query struct {
	Conditions []Condition // all must hold
	Sort       string      // an attribute or ByName, with "-" before it for descending order
	Columns    []string
	By         []string // the one or two attributes of a count
	Measure    string   // of a count; the default is People
}

// A Condition holds if the attribute has one of the values.
type Condition struct {
	Attribute string
	Values    []string
}

// Values that fit every attribute.
const (
	Any     = "*" // there is a value
	Unknown = "-" // there is none
	Hidden  = "?" // the user may not read this attribute of the case
)

// MaxQuery is the length of the longest query, in bytes.
const MaxQuery = 1500

// andPrefix marks a further condition on an attribute that already has one. A repeated key alone means "or".
const andPrefix = "and."

func invalid(words string) error {
	return domain.JoinFieldErrors(domain.FieldError{Field: "filter", Words: words})
}

var (
	errSyntax    = invalid("is not a filter such as sex=P&age=..17, or is too long")
	errAttribute = invalid("names an attribute that cases do not have")
	errValue     = invalid("has a value that does not fit its attribute")
)

// Parse reads the text form. Attributes and values are checked when the query is used.
func Parse(text string) (Query, error) {
	values, err := url.ParseQuery(text)
	if err != nil || len(values.Encode()) > MaxQuery {
		return Query{}, errSyntax
	}
	var q Query
	var further []Condition
	for _, key := range slices.Sorted(maps.Keys(values)) {
		list := slices.DeleteFunc(values[key], func(v string) bool { return v == "" })
		name, isFurther := strings.CutPrefix(key, andPrefix)
		switch {
		case len(list) == 0:
		case key == "sort":
			q.Sort = list[0]
		case key == "measure":
			q.Measure = list[0]
		case key == "column":
			q.Columns = list
		case key == "by":
			q.By = slices.Compact(list)
		case isFurther:
			for _, v := range list {
				further = append(further, Condition{name, []string{v}})
			}
		default:
			q.Conditions = append(q.Conditions, Condition{key, list})
		}
	}
	q.Conditions = append(q.Conditions, further...)
	q.findUnserved()
	return q, nil
}

// findUnserved reads "served in a period, and no service" as "a beneficiary then, and no service". Nobody meets the former.
func (q Query) findUnserved() {
	isOnly := func(attribute, value string) bool { return slices.Equal(q.ValuesOf(attribute), []string{value}) }
	wantsNone := isOnly(Services, Unknown) || isOnly(Services, "0") || isOnly(Services, "0..0") || isOnly(Services, "..0") ||
		isOnly(serviceKind, Unknown)
	if !wantsNone || q.ValuesOf(Served) != nil || isOnly(ServiceDay, Unknown) {
		return
	}
	for i, c := range q.Conditions {
		if c.Attribute == ServiceDay {
			q.Conditions[i].Attribute = Served
		}
	}
}

var noteOnlyBeneficiaries = label(
	"Hanya PM periode ini. Bantuan sebelum kesepakatan atau sesudah terminasi bisa tidak ikut: saring menurut Dilayani pada.",
	"Only the period's beneficiaries. Aid before an agreement or after an exit may be missing: filter by Served in.")

// LeavesOutAid reports whether q has only the beneficiaries of a period, although others may have got aid in it.
func (q Query) LeavesOutAid() bool { return q.ValuesOf(Served) != nil }

// WithAllAid returns q for everybody who got a service in its period.
func (q Query) WithAllAid() Query {
	all := q.Without(Served)
	if q.ValuesOf(ServiceDay) == nil {
		all.Conditions = append(all.Conditions, Condition{ServiceDay, q.ValuesOf(Served)})
	}
	return all
}

// Values returns the parameters of the text form.
func (q Query) Values() url.Values {
	values := url.Values{"sort": {q.Sort}, "measure": {q.Measure}, "column": q.Columns, "by": q.By}
	maps.DeleteFunc(values, func(_ string, list []string) bool { return len(list) == 0 || list[0] == "" })
	for _, c := range q.Conditions {
		key := c.Attribute
		if values.Has(key) {
			key = andPrefix + key
		}
		values[key] = slices.Concat(values[key], c.Values)
	}
	return values
}

func (q Query) String() string { return q.Values().Encode() }

// With returns q with one more condition.
func (q Query) With(attribute, value string) Query {
	if !slices.Equal(q.ValuesOf(attribute), []string{value}) {
		q.Conditions = append(slices.Clip(q.Conditions), Condition{attribute, []string{value}})
	}
	return q
}

// Without returns q without its conditions on an attribute.
func (q Query) Without(attribute string) Query {
	q.Conditions = slices.DeleteFunc(slices.Clone(q.Conditions), func(c Condition) bool { return c.Attribute == attribute })
	return q
}

// ValuesOf returns the values of the first condition on an attribute.
func (q Query) ValuesOf(attribute string) []string {
	c, _ := domain.First(q.Conditions, func(c Condition) bool { return c.Attribute == attribute })
	return c.Values
}

// ChoosesTime reports whether q asks for a status, a period or an event. Pages otherwise assume the open cases.
func (q Query) ChoosesTime() bool {
	return slices.ContainsFunc(q.Conditions, func(c Condition) bool {
		a := fixedAttribute(c.Attribute)
		return a != nil && (a.name == Status || a.name == Worklist || a.kind == Date || a.events != noEvents)
	})
}

// IsParameter reports whether a key can belong to a query. Pages have further parameters of their own.
func IsParameter(key string) bool {
	hasPrefix := func(prefix string) bool { return strings.HasPrefix(key, prefix) }
	return fixedAttribute(key) != nil ||
		slices.Contains([]string{"sort", "measure", "column", "by"}, key) ||
		slices.ContainsFunc([]string{andPrefix, answerPrefix, scorePrefix, ChangePrefix}, hasPrefix)
}
