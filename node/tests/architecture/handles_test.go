package architecture_test

import (
	"go/ast"
	"go/constant"
	"go/types"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain/data/table"
)

const storedPackage = "serasi/node/domain/data/stored"

// A handle is a package variable of the type stored.Table, stored.ReadOnly or stored.Setting.
type handle struct {
	name    string // as "package.Name"
	kind    string // the name of its type
	table   table.Name
	setting string // the id, if it is a stored.Setting
	row     types.Type
}

func (s *source) handles() map[types.Object]handle {
	all, tables := map[types.Object]handle{}, s.tableNames()
	tables["CourierBodies"] = table.CourierBodies // its declaration has another form
	s.eachNode(func(n ast.Node, in string, decl ast.Decl) {
		spec, isSpec := n.(*ast.ValueSpec)
		_, isOfPackage := decl.(*ast.GenDecl)
		if !isSpec || !isOfPackage || len(spec.Values) != 1 {
			return
		}
		kind := s.handleType(spec.Values[0])
		if kind == nil {
			return
		}
		h := handle{name: in + "." + spec.Names[0].Name, kind: kind.Obj().Name(), row: kind.TypeArgs().At(0)}
		value := spec.Values[0].(*ast.CompositeLit).Elts[0].(*ast.KeyValueExpr).Value
		if h.kind == "Setting" {
			h.table, h.setting = table.Settings, constant.StringVal(s.info.Types[value].Value)
		} else {
			h.table = tables[strings.TrimPrefix(types.ExprString(value), "table.")]
		}
		all[s.info.Defs[spec.Names[0]]] = h
	})
	return all
}

// handleType returns the type of n if it is the literal of a handle, or else nil.
func (s *source) handleType(n ast.Node) *types.Named {
	literal, ok := n.(*ast.CompositeLit)
	if !ok {
		return nil
	}
	named, ok := s.info.TypeOf(literal).(*types.Named)
	if !ok || named.Obj().Pkg().Path() != storedPackage {
		return nil
	}
	return named
}

// operandsOf returns the arguments of a call, and the receiver if it calls a method.
func operandsOf(call *ast.CallExpr) []ast.Expr {
	if method, ok := call.Fun.(*ast.SelectorExpr); ok {
		return append(slices.Clone(call.Args), method.X)
	}
	return call.Args
}

func (s *source) objectOf(name ast.Expr) types.Object {
	if qualified, ok := name.(*ast.SelectorExpr); ok {
		name = qualified.Sel
	}
	id, _ := name.(*ast.Ident)
	return s.info.Uses[id]
}

// The compiler checks a row against its handle, and this test checks the handles of one table against each other. A feature
// that read another's rows through a struct of its own would count zero, and still compile, once a field was renamed.
func TestTheHandlesOfATableAgree(t *testing.T) {
	type place struct {
		table   table.Name
		setting string
	}
	byPlace := map[place][]handle{}
	for _, h := range typed(t).handles() {
		at := place{h.table, h.setting}
		byPlace[at] = append(byPlace[at], h)
		if _, isDeclared := table.SettingOf(h.setting); h.table == "" || h.kind == "Setting" && !isDeclared {
			t.Errorf("%s is not declared in package table", h.name) // the store would refuse it only at a write
		}
	}
	otherRows := linesOf(t, "testdata/otherrows.txt")
	for _, handles := range byPlace {
		handles = slices.DeleteFunc(handles, func(h handle) bool { return slices.Contains(otherRows, h.name) })
		isWhole := func(whole handle) bool {
			return !slices.ContainsFunc(handles, func(part handle) bool { return !embeds(whole.row, part.row) })
		}
		if len(handles) > 0 && !slices.ContainsFunc(handles, isWhole) {
			t.Errorf("no row type embeds all the others: %v", handles)
		}
	}
}

func embeds(whole, part types.Type) bool {
	if types.Identical(whole, part) {
		return true
	}
	s, isStruct := whole.Underlying().(*types.Struct)
	if !isStruct {
		return false
	}
	isDefinedAsWhole := part.Underlying() == s // a copy of the fields, however exact, is another struct
	return isDefinedAsWhole || slices.ContainsFunc(slices.Collect(s.Fields()), func(f *types.Var) bool {
		return f.Embedded() && embeds(f.Type(), part)
	})
}

// Code that goes round the declared handles can read or write a row of the wrong type.
func TestRowsGoThroughTheirHandles(t *testing.T) {
	src := typed(t)
	listed := map[string]bool{}
	for _, in := range linesOf(t, "testdata/untyped.txt") {
		listed[in] = false
	}
	src.eachNode(func(n ast.Node, in string, decl ast.Decl) {
		fn, isInFunction := decl.(*ast.FuncDecl)
		if !isInFunction || strings.HasPrefix(in, "stored.") || !src.goesRoundHandles(n) || isUntypedAccess(src.info.Defs[fn.Name]) {
			return
		}
		if _, isListed := listed[in]; !isListed {
			t.Errorf("%s: use a declared handle, or list %s with its reason in testdata/untyped.txt", src.fset.Position(n.Pos()), in)
		}
		listed[in] = true
	})
	for in, isNeeded := range listed {
		if !isNeeded {
			t.Errorf("take it out of testdata/untyped.txt: %s", in)
		}
	}
}

func (s *source) goesRoundHandles(n ast.Node) bool {
	id, _ := n.(*ast.Ident)
	used, isFunc := s.info.Uses[id].(*types.Func)
	if !isFunc {
		return s.handleType(n) != nil
	}
	return used.Origin().FullName() == storedPackage+".As" || isUntypedAccess(used)
}

// isUntypedAccess reports whether o is a method of domain.Tx that takes rows as any, or implements one.
func isUntypedAccess(o types.Object) bool {
	fn := o.(*types.Func)
	if fn.Signature().Recv() == nil || !slices.Contains([]string{"Get", "Put", "Each", "All"}, fn.Name()) {
		return false
	}
	params := fn.Signature().Params()
	return params.Len() > 1 && params.At(0).Type().String() == "serasi/node/domain/data/table.Name"
}
