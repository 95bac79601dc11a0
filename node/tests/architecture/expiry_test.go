package architecture_test

import (
	"go/ast"
	"go/types"
	"maps"
	"regexp"
	"slices"
	"strings"
	"testing"
)

var endDateName = regexp.MustCompile(`Until|Expir|Ends|End$|Deadline|NotAfter|Valid(To|Thr)|LastDay|Lapses`)

// Something that ends on a date stops working on a day on which nobody has changed anything.
func TestEveryStoredEndDateHasAReminderOrAReason(t *testing.T) {
	src := typed(t)
	found := endDates{seen: map[types.Type]bool{}, fields: map[string]*types.Var{}}
	for _, h := range src.handles() {
		found.collect(h.row, "")
	}
	reminded := map[types.Object]bool{}
	src.eachUse(func(used types.Object, in string, _ ast.Decl) {
		if strings.HasPrefix(in, "expiry.") || strings.HasPrefix(in, "renewal.") {
			reminded[used] = true
		}
	})
	exempt := linesOf(t, "testdata/noreminder.txt")
	for _, name := range slices.Sorted(maps.Keys(found.fields)) {
		if reminded[found.fields[name]] == slices.Contains(exempt, name) {
			t.Errorf("%s must be either read by node/office/renewal, or listed with its reason in testdata/noreminder.txt", name)
		}
	}
	for _, name := range exempt {
		if found.fields[name] == nil {
			t.Errorf("testdata/noreminder.txt lists %s, which is no stored end date", name)
		}
	}
}

// endDates collects the fields that are named like an end, and can hold a date.
type endDates struct {
	seen   map[types.Type]bool
	fields map[string]*types.Var // by "package.Type.Field"
}

func (e endDates) collect(t types.Type, owner string) {
	switch t := types.Unalias(t).(type) {
	case *types.Named:
		if pkg := t.Obj().Pkg(); pkg != nil && !e.seen[t] {
			e.seen[t] = true
			e.collect(t.Underlying(), pkg.Name()+"."+t.Obj().Name())
		}
	case interface{ Elem() types.Type }:
		e.collect(t.Elem(), owner)
	case *types.Struct:
		for field := range t.Fields() {
			if field.Exported() && endDateName.MatchString(field.Name()) && holdsDate(field.Type()) {
				e.fields[owner+"."+field.Name()] = field
			}
			if field.Exported() || field.Embedded() {
				e.collect(field.Type(), owner)
			}
		}
	}
}

func holdsDate(t types.Type) bool {
	basic, isBasic := t.Underlying().(*types.Basic)
	return strings.HasSuffix(t.String(), "time.Time") || isBasic && basic.Kind() != types.Bool
}
