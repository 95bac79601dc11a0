package care

import (
	"reflect"
	"slices"

	"serasi/node/domain"
)

// Each field of a record that names an account says by its tag what becomes of it:
//
//	account:"local"   who is to do something. Another balai has no such account, so it is emptied on arrival.
//	account:"author"  who did something. It travels as Record.By does, and is not in the person's copy.
const (
	localAccount  = "local"
	authorAccount = "author"
)

// untaggedAccounts returns the paths of the fields in t that hold an account and have neither tag.
func untaggedAccounts(t reflect.Type, path string, within []reflect.Type) (paths []string) {
	switch kind := t.Kind(); {
	case t == reflect.TypeFor[domain.UserID]():
		return []string{path}
	case kind == reflect.Map:
		return append(untaggedAccounts(t.Key(), path, within), untaggedAccounts(t.Elem(), path, within)...)
	case kind == reflect.Pointer, kind == reflect.Slice:
		return untaggedAccounts(t.Elem(), path, within)
	case kind == reflect.Struct && !slices.Contains(within, t):
		for f := range t.Fields() {
			if tag := f.Tag.Get("account"); f.IsExported() && tag != localAccount && tag != authorAccount {
				paths = append(paths, untaggedAccounts(f.Type, path+"."+f.Name, append(within, t))...)
			}
		}
	}
	return paths
}

// withoutAccounts returns a copy of v in which the fields with one of some tags are empty.
func withoutAccounts(v reflect.Value, tags ...string) reflect.Value {
	out := reflect.New(v.Type()).Elem()
	out.Set(v)
	switch kind := v.Kind(); {
	case v.IsZero():
	case kind == reflect.Pointer:
		out.Set(withoutAccounts(v.Elem(), tags...).Addr())
	case kind == reflect.Slice:
		out.Set(reflect.MakeSlice(v.Type(), v.Len(), v.Len()))
		for i := range v.Len() {
			out.Index(i).Set(withoutAccounts(v.Index(i), tags...))
		}
	case kind == reflect.Map:
		out.Set(reflect.MakeMap(v.Type()))
		for key, item := range v.Seq2() {
			out.SetMapIndex(key, withoutAccounts(item, tags...))
		}
	case kind == reflect.Struct:
		for f, field := range out.Fields() {
			if slices.Contains(tags, f.Tag.Get("account")) {
				field.SetZero()
			} else if f.IsExported() {
				field.Set(withoutAccounts(field, tags...))
			}
		}
	}
	return out
}

// AtAnotherBalai returns a copy of c without the accounts that mean nothing there.
func (c Care) AtAnotherBalai() Care {
	return c.changed(func(r *Record[Checked]) bool {
		r.Data = withoutAccounts(reflect.ValueOf(r.Data), localAccount).Interface().(Checked)
		return true
	})
}

// WithoutAccounts returns a copy of c that names no account.
func (c Care) WithoutAccounts() Care {
	return c.changed(func(r *Record[Checked]) bool {
		r.By, r.Data = "", withoutAccounts(reflect.ValueOf(r.Data), localAccount, authorAccount).Interface().(Checked)
		return true
	})
}
