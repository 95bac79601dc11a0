package staffapi

import (
	"cmp"
	"reflect"
	"slices"
	"strconv"
	"strings"
	"sync"
	"time"

	"serasi/node/domain"
	"serasi/node/domain/input/inputlimit"
)

// A dateField is a domain.Day or a time.Time somewhere in a request or an answer.
type dateField struct {
	reflect.Value
	location   string
	isOptional bool
}

// withDates returns a copy of v in which change has replaced each date.
func withDates(v dateField, change func(dateField) reflect.Value) reflect.Value {
	below := func(value reflect.Value, location string) reflect.Value {
		return withDates(dateField{value, location, v.isOptional}, change)
	}
	if v.Type() == reflect.TypeFor[time.Time]() || v.Type() == reflect.TypeFor[domain.Day]() {
		return change(v)
	}
	if !mayHoldDate(v.Type()) {
		return v.Value
	}
	out := reflect.New(v.Type()).Elem()
	out.Set(v.Value)
	switch kind := v.Kind(); {
	case v.IsZero():
	case kind == reflect.Struct:
		changeFields(out, v.location, change)
	case kind == reflect.Interface:
		out.Set(below(v.Elem(), v.location))
	case kind == reflect.Pointer:
		out.Set(reflect.New(v.Type().Elem()))
		out.Elem().Set(below(v.Elem(), v.location))
	case kind == reflect.Slice:
		out.Set(reflect.MakeSlice(v.Type(), v.Len(), v.Len()))
		for i := range v.Len() {
			out.Index(i).Set(below(v.Index(i), v.location+"["+strconv.Itoa(i)+"]"))
		}
	case kind == reflect.Map:
		out.Set(reflect.MakeMapWithSize(v.Type(), v.Len()))
		for key, value := range v.Seq2() {
			out.SetMapIndex(key, below(value, v.location))
		}
	}
	return out
}

func changeFields(of reflect.Value, location string, change func(dateField) reflect.Value) {
	for field, value := range of.Fields() {
		if !mayHoldDate(field.Type) {
			continue
		}
		name, options, _ := strings.Cut(field.Tag.Get("json"), ",")
		at := strings.TrimPrefix(location+"."+cmp.Or(name, strings.ToLower(field.Name)), ".")
		switch {
		case name == "-":
		case field.Anonymous && value.Kind() == reflect.Struct:
			changeFields(value, location, change)
		case value.CanSet():
			value.Set(withDates(dateField{value, at, strings.Contains(options, "omit")}, change))
		}
	}
}

var datedTypes sync.Map // of reflect.Type to bool

// mayHoldDate lets a call skip most of its input.
func mayHoldDate(t reflect.Type) bool {
	dated, isKnown := datedTypes.Load(t)
	if !isKnown {
		dated = reachesDate(t, map[reflect.Type]bool{})
		datedTypes.Store(t, dated)
	}
	return dated.(bool)
}

func reachesDate(t reflect.Type, seen map[reflect.Type]bool) bool {
	if t == reflect.TypeFor[time.Time]() || t == reflect.TypeFor[domain.Day]() {
		return true
	}
	if seen[t] {
		return false
	}
	seen[t] = true
	switch t.Kind() {
	case reflect.Pointer, reflect.Slice, reflect.Map:
		return reachesDate(t.Elem(), seen)
	case reflect.Struct:
		for field := range t.Fields() {
			if reachesDate(field.Type, seen) {
				return true
			}
		}
	}
	return t.Kind() == reflect.Interface
}

// day returns the date as it was written. It is not valid for a zero time, or for a text that the use case will refuse.
func (d dateField) day() domain.Day {
	t, isTime := reflect.TypeAssert[time.Time](d.Value)
	switch {
	case !isTime:
		return domain.Day(d.String())
	case t.IsZero():
		return ""
	}
	return domain.DayOf(t)
}

func (d dateField) isEnd() bool {
	name := strings.ToLower(d.location)
	return strings.HasSuffix(name, "until") || strings.HasSuffix(name, "endsat") || strings.HasSuffix(name, "expires")
}

// plausibleDates returns the input of a call without the ends that mean no end. It also returns all other far dates.
func plausibleDates(in any) (any, *farDates) {
	far := new(farDates)
	checked := withDates(dateField{Value: reflect.ValueOf(in)}, func(d dateField) reflect.Value {
		switch day := d.day(); {
		case day == inputlimit.NoEnd && d.isEnd() && d.isOptional:
			return reflect.Zero(d.Type())
		case day == inputlimit.NoEnd && d.isEnd(), !day.Valid(), inputlimit.IsPlausibleYear(day.In(time.UTC).Year()):
		default:
			*far = append(*far, farDate{d.day(), d.location})
		}
		return d.Value
	})
	return checked.Interface(), far
}

type farDate struct {
	day      domain.Day
	location string
}

// farDates are faults, unless an edit only sends back what an earlier release has stored. They are a writehook.ReadCheck.
type farDates []farDate

func (far *farDates) Saw(row any) {
	withDates(dateField{Value: reflect.ValueOf(row)}, func(stored dateField) reflect.Value {
		*far = slices.DeleteFunc(*far, func(d farDate) bool { return d.day == stored.day() })
		return stored.Value
	})
}

func (far *farDates) BeforeWrite() error {
	var faults []ProblemError
	for _, d := range *far {
		faults = append(faults, ProblemError{d.location, inputlimit.YearsFault()})
	}
	if len(faults) == 0 {
		return nil
	}
	return invalid(faults...)
}

// withoutUnwritableTimes leaves out the times that JSON cannot hold. They follow from a far day that an earlier release
// has stored, and must not fail a whole list.
func withoutUnwritableTimes(body any) any {
	return withDates(dateField{Value: reflect.ValueOf(body)}, func(d dateField) reflect.Value {
		if t, isTime := reflect.TypeAssert[time.Time](d.Value); isTime && (t.Year() < 0 || t.Year() > 9999) {
			return reflect.Zero(d.Type())
		}
		return d.Value
	}).Interface()
}
