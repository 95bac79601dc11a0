package ui

import (
	"net/url"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"serasi/node/domain"
)

// Read makes a record from a form. A form field has the JSON name of the record's
// field, which is also the name that faults use; row n of a list of records has the
// fields LIST.n.FIELD, and empty rows are left out. Read handles texts, days, check
// boxes and lists of ticked codes. The caller reads numbers and times, because each
// page has its own units and its own faults for them.
//
// With names, Read takes only those fields. Give names whenever T has a field that
// the page does not offer and the use case does not overwrite: a browser can send any.
func Read[T any](f *Form, names ...string) (record T) {
	readFields(f, "", reflect.ValueOf(&record).Elem(), names)
	return record
}

// Fill is the reverse of Read. Like Set, it leaves alone what the form already has.
func Fill(f *Form, record any, names ...string) { fillFields(f, "", reflect.ValueOf(record), names) }

// eachField calls do for the named fields of a record, or for all if there are no names.
func eachField(prefix string, record reflect.Value, names []string, do func(string, reflect.Value)) {
	for _, field := range reflect.VisibleFields(record.Type()) {
		name, _, _ := strings.Cut(field.Tag.Get("json"), ",")
		if name != "" && name != "-" && (len(names) == 0 || slices.Contains(names, name)) {
			do(prefix+name, record.FieldByIndex(field.Index))
		}
	}
}

func isListOf(kind reflect.Kind, field reflect.Value) bool {
	return field.Kind() == reflect.Slice && field.Type().Elem().Kind() == kind
}

func readFields(f *Form, prefix string, record reflect.Value, names []string) {
	eachField(prefix, record, names, func(name string, field reflect.Value) {
		switch {
		case field.Type() == reflect.TypeFor[domain.Day]():
			field.SetString(f.Date(name))
		case field.Kind() == reflect.String:
			field.SetString(f.Trim(name))
		case field.Kind() == reflect.Bool:
			field.SetBool(f.Value(name) != "")
		case isListOf(reflect.String, field):
			for _, code := range Chosen[string](f, name) {
				field.Set(reflect.Append(field, reflect.ValueOf(code).Convert(field.Type().Elem())))
			}
		case isListOf(reflect.Struct, field):
			for i := range maxRows {
				row := reflect.New(field.Type().Elem()).Elem()
				if readFields(f, name+"."+strconv.Itoa(i)+".", row, nil); !row.IsZero() {
					field.Set(reflect.Append(field, row))
				}
			}
		}
	})
}

// maxRows is more than a use case accepts, so that it refuses a list that is too long.
const maxRows = 2 * domain.MaxCodes

func fillFields(f *Form, prefix string, record reflect.Value, names []string) {
	eachField(prefix, record, names, func(name string, field reflect.Value) {
		switch {
		case field.Type() == reflect.TypeFor[domain.Day]():
			f.SetDate(name, field.String())
		case field.Kind() == reflect.String:
			f.Set(name, field.String())
		case field.Kind() == reflect.Bool && field.Bool():
			f.Set(name, "1")
		case isListOf(reflect.String, field) && !f.Values.Has(name):
			for i := range field.Len() {
				f.Values.Add(name, field.Index(i).String())
			}
		case isListOf(reflect.Struct, field):
			for i := range field.Len() {
				fillFields(f, name+"."+strconv.Itoa(i)+".", field.Index(i), nil)
			}
		}
	})
}

// Under returns a copy of the fields whose names begin with prefix, without the prefix.
func (f *Form) Under(prefix string) *Form {
	part := url.Values{}
	for name, values := range f.Values {
		if rest, ok := strings.CutPrefix(name, prefix); ok {
			part[rest] = values
		}
	}
	return NewForm(part)
}
