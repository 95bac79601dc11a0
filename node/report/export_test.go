package report

import (
	"reflect"
	"slices"
	"time"

	"serasi/node/casework"
)

// Remembers reports whether anything that was read of a case is in memory.
func (svc *Service) Remembers(id casework.CaseID) bool {
	all := append(slices.Concat(svc.memory.people...), svc.memory.cases...)
	return slices.ContainsFunc(all, func(d *digest) bool { return d.id == id })
}

// FullDigestTwice returns a digest in which no field is zero, and what is left of it after it was put aside.
func FullDigestTwice() (before, after any, written []byte) {
	count := 0
	var fill func(v reflect.Value)
	fill = func(v reflect.Value) {
		v = reflect.NewAt(v.Type(), v.Addr().UnsafePointer()).Elem() // its fields are not exported
		switch count++; {
		case v.Type() == reflect.TypeFor[time.Time]():
			v.Set(reflect.ValueOf(time.Unix(int64(count), 7).UTC()))
		case v.Kind() == reflect.Struct:
			for i := range v.NumField() {
				fill(v.Field(i))
			}
		case v.Kind() == reflect.Pointer:
			v.Set(reflect.New(v.Type().Elem()))
			fill(v.Elem())
		case v.Kind() == reflect.Slice:
			v.Set(reflect.MakeSlice(v.Type(), 2, 2))
			fill(v.Index(0))
			fill(v.Index(1))
		case v.Kind() == reflect.Bool:
			v.SetBool(true)
		default: // numbers and texts
			v.Set(reflect.ValueOf(count).Convert(v.Type()))
		}
	}
	var from, to memory
	fill(reflect.ValueOf(&from.cases).Elem())
	c := newWritingCoder(nil)
	c.memory(&from)
	newReadingCoder(c.data).memory(&to)
	return from.cases, to.cases, c.data
}

// ReadDigests reads bytes as Resume does.
func ReadDigests(data []byte) { newReadingCoder(data).memory(new(memory)) }
