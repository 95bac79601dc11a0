package ui

import (
	"cmp"
	"context"
	"net/url"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/a-h/templ"

	"serasi/node/domain"
	"serasi/node/domain/input/inputlimit"
	"serasi/node/web/i18n"
)

// A Form is what stands in a form: what was typed, and what is wrong with it.
// Fields read their values and faults from it, and tell it their labels, so
// that the summary above the page can name them.
type Form struct {
	Values      url.Values
	FieldErrors []domain.FieldError // said in the visitor's language
	Words       string              // what is wrong with the form as a whole
	Draft       string              // name that its draft is kept under, or ""
	Case        domain.CaseID       // case that the draft belongs to, if it is known
	Found       bool                // Values come from a draft
	Action      string              // where it is sent

	DraftNeedsProse bool // the draft begins only once a text area holds something

	labels map[string]string
	texts  []TextField
	drawn  []string // names of the fields, in the order of the page
}

// A TextField is one that people write into, as its page calls it.
type TextField struct{ Name, Label string }

// NewForm returns a form that shows values. nil is an empty form.
func NewForm(values url.Values) *Form {
	if values == nil {
		values = url.Values{}
	}
	return &Form{Values: values, labels: map[string]string{}}
}

// Value returns what stands in a field.
func (f *Form) Value(name string) string { return f.Values.Get(name) }

// Has reports whether value is chosen in a field.
func (f *Form) Has(name, value string) bool { return slices.Contains(f.Values[name], value) }

// Set puts a value into a field that is empty.
func (f *Form) Set(name, value string) {
	if !f.Values.Has(name) {
		f.Values.Set(name, value)
	}
}

// SetVersion notes which version of a record the form shows, unless a draft has one.
func (f *Form) SetVersion(version uint64) { f.Set("_versi", strconv.FormatUint(version, 10)) }

// SetDate puts a date of the form 2006-01-02, 2006-01 or 2006 into the three
// parts of a date field that is empty.
func (f *Form) SetDate(name, iso string) {
	parts := append(strings.SplitN(iso, "-", 3), "", "")
	for i, part := range []string{"y", "m", "d"} {
		f.Set(name+"."+part, strings.TrimLeft(parts[i], "0"))
	}
	if f.HasImplausibleYear(name) { // an earlier release has stored it, and it must block no other edit
		f.Set(name+storedYear, f.Trim(name+".y"))
	}
}

// Date returns what stands in a date field as 2006-01-02, or only as much of it
// as was filled in. What is no number, or no plausible year, comes back as typed, to be refused.
func (f *Form) Date(name string) string {
	y, m, d := f.Trim(name+".y"), MonthNumber(f.Trim(name+".m")), f.Trim(name+".d")
	if short, err := time.Parse("06", y); err == nil && d != "" { // 69 to 99 lie in the last century
		y = short.Format("2006")
	}
	switch {
	case strings.HasSuffix(strings.ToLower(name), "until") && y+"-"+m+"-"+d == inputlimit.NoEnd:
		return ""
	case f.HasImplausibleYear(name):
		return d + "/" + m + "/" + y + "?"
	case y == "" && m == "" && d == "":
		return ""
	case m == "" && d == "":
		return y
	case d == "":
		return y + "-" + two(m)
	}
	return y + "-" + two(m) + "-" + two(d)
}

// monthNames are how each month begins in Indonesian, in its older spelling, and in English.
var monthNames = [12][]string{
	{"jan"}, {"feb", "peb"}, {"mar", "mrt"}, {"apr"}, {"mei", "may"}, {"jun"},
	{"jul"}, {"agu", "ags", "agt", "aug"}, {"sep"}, {"okt", "oct"}, {"nov", "nop"}, {"des", "dec"},
}

// MonthNumber returns the number of a month that was typed as a word. Anything else comes back as typed.
func MonthNumber(typed string) string {
	for i, names := range monthNames {
		if slices.ContainsFunc(names, func(name string) bool { return strings.HasPrefix(strings.ToLower(typed), name) }) {
			return strconv.Itoa(i + 1)
		}
	}
	return typed
}

// HasImplausibleYear reports whether a date field holds a year of four characters that may not be entered.
func (f *Form) HasImplausibleYear(name string) bool {
	typed := f.Trim(name + ".y")
	year, _ := strconv.Atoi(typed) // no number is refused like year 0
	isNew := typed != f.Trim(name+storedYear)
	isFar := len(typed) == len("2006") && !inputlimit.IsPlausibleYear(year)
	return isNew && isFar
}

// storedYear ends the name of the hidden part of a date field.
const storedYear = ".was"

func two(s string) string {
	if len(s) == 1 {
		return "0" + s
	}
	return s
}

// Trim returns what stands in a field without blanks around it.
func (f *Form) Trim(name string) string { return strings.TrimSpace(f.Values.Get(name)) }

// Bad reports whether anything is wrong with the form.
func (f *Form) Bad() bool { return f != nil && (len(f.FieldErrors) > 0 || f.Words != "") }

// Fault returns what is wrong with a field, or "".
func (f *Form) Fault(name string) string {
	for _, x := range f.FieldErrors {
		if x.Field == name {
			return x.Words
		}
	}
	return ""
}

// label notes how a field is called on the page.
func (f *Form) label(name, label string) string {
	if f.labels == nil {
		f.labels = map[string]string{}
	}
	f.labels[name] = label
	f.drawn = append(f.drawn, name)
	return label
}

// text is label for a field that people write into.
func (f *Form) text(name, label string, p FieldProps) string {
	if p.kind() != "password" {
		f.texts = append(f.texts, TextField{name, label})
	}
	return f.label(name, label)
}

// Texts are the fields for text that stood on the page, in their order.
func (f *Form) Texts() []TextField { return f.texts }

// Called changes how the summary of errors calls a field, once it stands on the
// page: a label that is clear in its row is not clear above the page.
func (f *Form) Called(name, label string) {
	f.label(name, label)
}

// fieldID is the id of a field's element.
func fieldID(name string) string { return "f-" + strings.NewReplacer(" ", "-", "/", "-").Replace(name) }

// describedBy names the elements that say more about a field.
func (f *Form) describedBy(name, hint string) string {
	var ids []string
	if hint != "" {
		ids = append(ids, fieldID(name)+"-hint")
	}
	if f.Fault(name) != "" {
		ids = append(ids, fieldID(name)+"-err")
	}
	return strings.Join(ids, " ")
}

// described ties a control to its hint and its fault.
func (f *Form) described(name string, p FieldProps) templ.Attributes {
	attributes := attr("aria-describedby", f.describedBy(name, p.Hint))
	if f.Fault(name) != "" {
		attributes["aria-invalid"] = "true"
	}
	return attributes
}

// A FieldProps is what a field may have beside its name and its label.
type FieldProps struct {
	Hint         string
	Type         string // text if empty
	Autocomplete string // off if empty: case data is not the browser's to keep
	InputMode    string
	Width        string // short, medium or "" for full
	Rows         int    // of a text area; 5 if zero
	Max          int    // length in characters, if there is a limit
	Optional     bool   // the label says so, unless the form has many such fields
	Lang         string
	Accept       string // of a file
	Inline       bool   // choices stand beside each other
	Capture      string // of a file: "environment" opens the camera of a telephone
	Beside       Act    // a button at the end of a line of text
	Required     bool   // of a Select in a Multipart form
	ProposeFirst bool   // a Select starts at its first option; only for what a form may propose
}

func (p FieldProps) kind() string {
	return cmp.Or(p.Type, "text")
}

// lengthLimit lets the script say that a text is too long. With maxlength, a browser would cut pasted text silently.
func (p FieldProps) lengthLimit(ctx context.Context) templ.Attributes {
	if p.Max <= 0 {
		return nil
	}
	limit := strconv.Itoa(p.Max)
	return templ.Attributes{"data-max": limit, "data-long": i18n.T(ctx, "ui.toolong", "max", limit)}
}

// An Option is one choice of a list.
type Option struct {
	Value    string
	Label    string
	Hint     string
	Link     NavItem // follows the hint of a radio button or a box
	Proposed bool    // TickProposed ticks it
	shows    string  // see Showing
}

// choiceID is the id of the nth choice; the first has the id of the field, so
// that the summary of errors leads there.
func choiceID(name string, i int) string {
	if i == 0 {
		return fieldID(name)
	}
	return fieldID(name) + "-" + strconv.Itoa(i)
}

// Chosen returns the values of a list that were ticked.
func Chosen[T ~string](f *Form, name string) (out []T) {
	for _, s := range f.Values[name] {
		if s != "" && !slices.Contains(out, T(s)) {
			out = append(out, T(s))
		}
	}
	return out
}
