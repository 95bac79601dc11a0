package parts

import (
	"strconv"
	"strings"
	"time"

	"serasi/node/web"
	"serasi/node/web/ui"
)

// TypedTimeOfDay turns 9.30, 9,30 and 9 into the stored form. It leaves other text for the use case to refuse.
func TypedTimeOfDay(typed string) string {
	for _, layout := range []string{"15:04", "15"} {
		if t, err := time.Parse(layout, strings.NewReplacer(".", ":", ",", ":").Replace(typed)); err == nil {
			return t.Format("15:04")
		}
	}
	return typed
}

// DayIn reads a date field that may be empty. What is no day comes back as a
// moment long past, to be refused by the use case that asks for a later one.
func DayIn(v *web.PageRequest, f *ui.Form, name string) time.Time {
	s := f.Date(name)
	if s == "" {
		return time.Time{}
	}
	t, err := time.ParseInLocation(time.DateOnly, s, v.Zone)
	if err != nil {
		return time.Unix(0, 0)
	}
	return t
}

// LongText is a long text as it is stored.
func LongText(form *ui.Form, name string) string {
	return strings.ReplaceAll(form.Trim(name), "\r\n", "\n")
}

// NumberOrInvalid is -1 for a field that holds no number, so that the use case names the fault.
func NumberOrInvalid(f *ui.Form, name string) int {
	n, err := strconv.Atoi(f.Trim(name))
	if err != nil {
		return -1
	}
	return n
}

// EmptyRows are how many places more than there are the form has room for.
const EmptyRows = 3

// RowsOf counts the rows of a list in a form, by a column that every row has.
func RowsOf(f *ui.Form, list, column string) (n int) {
	for f.Values.Has(RowPrefix(list, n) + column) {
		n++
	}
	return n
}

// WithFaultsAt moves faults to the fields that the page has for them, and then shows the form.
func WithFaultsAt(fields map[string]string, show func(*ui.Form) error) func(*ui.Form) error {
	return func(f *ui.Form) error {
		for i, fault := range f.FieldErrors {
			if field, moved := fields[fault.Field]; moved {
				f.FieldErrors[i].Field = field
			}
		}
		return show(f)
	}
}

// RowPrefix begins the names of one row. They are the keys of its cells.
func RowPrefix(name string, n int) string { return name + "." + strconv.Itoa(n) + "." }
