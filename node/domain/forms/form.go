package forms

import (
	"maps"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/data/stored"
	"serasi/node/domain/data/table"
)

// A Form is one version of one instrument (F1, F2, F3): sections and fields with
// their conditions, code lists and scores. It is data, because a balai changes
// its instruments more often than the program is released, and because an
// answer is read with the questions it was given to.
type Form struct {
	Code     string              `json:"code"` // F2, F3
	Version  int                 `json:"version,omitempty" doc:"Counts up from 1 for each balai; left out: the next one"`
	Balai    domain.BalaiCode    `json:"balai,omitempty"` // whose version it is; empty: the one that comes with the program
	From     string              `json:"from"`            // first day it is filled in, 2006-01-02
	Until    string              `json:"until,omitempty"` // last day, or ""
	Title    domain.Label        `json:"title"`
	Hint     domain.Label        `json:"hint,omitzero"`
	Stage    domain.Stage        `json:"stage,omitempty"` // the stage it belongs to; 0: any
	Signed   bool                `json:"signed,omitempty"`
	Lists    map[string][]Option `json:"lists,omitempty"` // code lists that several fields share
	Sections []Section           `json:"sections"`
	Scores   []Score             `json:"scores,omitempty"`
	Goals    []ProposedGoal      `json:"goals,omitempty"` // what its answers propose for the plan
}

var FormsTable = stored.Table[Form]{Name: table.Forms}

var FormsThereTable = stored.Table[Form]{Name: table.FormsThere}

// A Ref names one version of one form for ever: "F3/1", or "F3/2@MGL" for
// the second version of Magelang's own.
type Ref string

// A Section is one topic, one page of a form.
type Section struct {
	Key             string                      `json:"key"`
	Title           domain.Label                `json:"title"`
	Hint            domain.Label                `json:"hint,omitzero"`
	For             Whom                        `json:"for,omitzero"` // whom it is asked; zero: everybody
	Domain          string                      `json:"domain,omitempty"`
	Class           domain.Class                `json:"class,omitempty"`   // empty: Common
	Confidentiality domain.ConfidentialityGroup `json:"secrecy,omitempty"` // the group whose grant it needs; goes with Secret
	Fields          []Field                     `json:"fields"`
}

// The domains of a comprehensive assessment. Four of them must be assessed.
const (
	Biological    = "bio"
	Psychological = "psiko"
	Social        = "sosial"
	Spiritual     = "spiritual"
)

// Whom says for which cases a section is. A list that is empty asks nothing;
// of several lists one is enough, because a case belongs in several ways.
type Whom struct {
	Clusters        []string                      `json:"clusters,omitempty"`
	PPKS            []string                      `json:"ppks,omitempty"`
	Ragam           bool                          `json:"ragam,omitempty"` // anybody with a kind of disability
	Under           int                           `json:"under,omitempty"` // anybody who may be younger than this, in years
	Over            int                           `json:"over,omitempty"`  // anybody who may be this old or older
	Confidentiality []domain.ConfidentialityGroup `json:"secrecy,omitempty"`
}

// FieldKind says what a field takes.
type FieldKind string

// The kinds of field.
const (
	FieldText   FieldKind = "text"
	FieldLong   FieldKind = "longtext"
	FieldNumber FieldKind = "number"
	FieldDate   FieldKind = "date" // 2006-01-02
	FieldChoice FieldKind = "choice"
	FieldMulti  FieldKind = "multi"
	FieldYesNo  FieldKind = "yesno"
	FieldScore  FieldKind = "score" // a choice whose options have points
	FieldScale  FieldKind = "scale" // a whole number from Min to Max
	FieldRows   FieldKind = "rows"  // any number of records of the same few questions
)

// A Field is one question.
type Field struct {
	Key      string       `json:"key"`
	Label    domain.Label `json:"label"`
	Hint     domain.Label `json:"hint,omitzero"`
	Kind     FieldKind    `json:"kind"`
	Options  []Option     `json:"options,omitempty"`
	List     string       `json:"list,omitempty"` // of Form.Lists, instead of Options
	Required bool         `json:"required,omitempty"`
	Min      *float64     `json:"min,omitempty"`
	Max      *float64     `json:"max,omitempty"`
	Unit     string       `json:"unit,omitempty"`   // kg, cm, Rp: the same in both languages
	Only     Applies      `json:"only,omitzero"`    // zero: it can apply to everybody
	When     *When        `json:"when,omitempty"`   // nil: always; in a row it asks of the same row
	Fields   []Field      `json:"fields,omitempty"` // of FieldRows: the questions of each row; none of them has rows

	Danger []DangerRule `json:"danger,omitempty" doc:"The answers that mark the person as in danger"`
}

// When makes a field depend on another one of its section, which comes before.
type When struct {
	Field string   `json:"field"`
	Is    []string `json:"is"`
}

// An Option is one code of a list, with the days it is valid on.
type Option struct {
	Code   string   `json:"code"`
	ID     string   `json:"id"`
	EN     string   `json:"en"`
	Points *float64 `json:"points,omitempty"`
	From   string   `json:"from,omitempty"`
	Until  string   `json:"until,omitempty"`
}

// Label returns the words of o.
func (o Option) Label() domain.Label { return domain.Label{ID: o.ID, EN: o.EN} }

// Yes, No and NotYet are the answers to a yes-or-no question.
const (
	Yes = "yes"
	No  = "no"
)

// Ref names f.
func (f Form) Ref() Ref {
	r := f.Code + "/" + strconv.Itoa(f.Version)
	if f.Balai != "" {
		r += "@" + string(f.Balai)
	}
	return Ref(r)
}

// Split returns the parts of r: its code, version and balai. It reports whether
// r is well formed.
func (r Ref) Split() (code string, version int, balai domain.BalaiCode, ok bool) {
	rest, at, own := strings.Cut(string(r), "@")
	code, number, _ := strings.Cut(rest, "/")
	version, err := strconv.Atoi(number)
	ok = err == nil && version > 0 && formCode.MatchString(code) && own == (at != "") && (!own || domain.IsBalai(domain.BalaiCode(at)))
	return code, version, domain.BalaiCode(at), ok && len(r) <= 40
}

// InForce reports whether f is filled in on the day of at.
func (f Form) InForce(at time.Time) bool { return within(f.From, f.Until, at) }

func within(from, until string, at time.Time) bool {
	day := at.Format(time.DateOnly)
	return from <= day && (until == "" || day <= until)
}

// Section returns the section with a key.
func (f Form) Section(key string) (Section, bool) {
	return domain.First(f.Sections, func(s Section) bool { return s.Key == key })
}

// Field returns the field with a key.
func (s Section) Field(key string) (Field, bool) {
	return domain.First(s.Fields, func(f Field) bool { return f.Key == key })
}

// Choices returns the options of a field of f that are valid on the day of at.
// A yes-or-no question and a scale have none: they need no words of the form.
func (f Form) Choices(field Field, at time.Time) []Option {
	list := f.options(field)
	return slices.DeleteFunc(slices.Clone(list), func(o Option) bool { return !within(o.From, o.Until, at) })
}

// options returns all options of a field: those of the list that it names, or its own.
func (f Form) options(field Field) []Option {
	if field.List != "" {
		return f.Lists[field.List]
	}
	return field.Options
}

// option returns an option of a field whatever the day.
func (f Form) option(field Field, code string) (Option, bool) {
	return domain.First(f.options(field), func(o Option) bool { return o.Code == code })
}

// Traits are what the conditions of a form ask of a case.
type Traits struct {
	Clusters, PPKS  []string
	Ragam           bool
	Confidentiality []domain.ConfidentialityGroup
	Sex             string // L, P, or "" if it is not known
	Youngest        int    // in years
	Oldest          int    // 0: the age is not known
}

// TraitsOf returns what a form may ask of a case and its person on the day of at.
func TraitsOf(c domain.Case, p domain.Person, at time.Time) Traits {
	f := Traits{PPKS: c.PPKS, Ragam: len(c.Ragam) > 0, Confidentiality: c.Confidentiality, Sex: p.Value(domain.DetailSex)}
	if c.Cluster != "" {
		f.Clusters = []string{c.Cluster}
	}
	if b, ok := p.Born(); ok {
		f.Youngest, f.Oldest = b.Age(at)
		f.Oldest = max(f.Oldest, 1)
	}
	return f
}

// fits reports whether a section is for a case. If the age is unknown, only the other conditions
// count.
func (w Whom) fits(f Traits) bool {
	if w.isZero() {
		return true
	}
	known := f.Oldest > 0
	return overlaps(w.Clusters, f.Clusters) || overlaps(w.PPKS, f.PPKS) || overlaps(w.Confidentiality, f.Confidentiality) ||
		w.Ragam && f.Ragam || known && w.Under > 0 && f.Youngest < w.Under || known && w.Over > 0 && f.Oldest >= w.Over
}

func (w Whom) isZero() bool {
	return len(w.Clusters)+len(w.PPKS)+len(w.Confidentiality)+w.Under+w.Over == 0 && !w.Ragam
}

func overlaps[T comparable](a, b []T) bool {
	return slices.ContainsFunc(a, func(v T) bool { return slices.Contains(b, v) })
}

// Asked returns the sections that f asks of a case, in order.
func (f Form) Asked(t Traits) []Section {
	return slices.DeleteFunc(slices.Clone(f.Sections), func(s Section) bool { return !s.For.fits(t) })
}

var formCode = regexp.MustCompile(`^[A-Z][A-Z0-9-]{0,19}$`)

// CheckAnswers returns what is wrong with the answers to several sections of f
// on the day of at.
func (f Form) CheckAnswers(answers map[string]Values, at time.Time) []domain.FieldError {
	var out domain.Checker
	for _, key := range slices.Sorted(maps.Keys(answers)) {
		s, ok := f.Section(key)
		if !ok {
			out.Addf("answers."+key, "is not a section of this form")
			continue
		}
		out.Within("answers."+key, f.CheckAnswer(s, answers[key], nil, at))
	}
	return out
}
