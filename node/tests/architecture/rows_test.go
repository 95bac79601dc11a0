package architecture_test

import (
	"go/ast"
	"go/types"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain/data/table"
)

// A feature that read another's rows through a struct of its own would count zero, and still compile,
// once a field was renamed.
func TestRowsHaveTheirDeclaredType(t *testing.T) {
	src, seen := typed(t), 0
	tables := src.tableNames()
	src.eachCall(func(call *ast.CallExpr) {
		for _, arg := range call.Args {
			sel, ok := arg.(*ast.SelectorExpr)
			if !ok || types.ExprString(sel.X) != "table" || tables[sel.Sel.Name] == "" {
				continue
			}
			d := tables[sel.Sel.Name].Table()
			for _, row := range src.rowTypes(call) {
				if seen++; !src.fits(row, d.Row) {
					t.Errorf("%s: table %q has rows of %s, not of %s", src.fset.Position(call.Pos()), d.Name, d.Row, row)
				}
			}
		}
	})
	if seen < 500 {
		t.Errorf("only %d uses of rows were seen", seen)
	}
}

// A record that is put past caseload.SaveRecord would not follow a case that is on its way.
func TestOnlyCaseloadWritesRecordsThatTravel(t *testing.T) {
	src := typed(t)
	tables := src.tableNames()
	src.eachNode(func(n ast.Node, in string, _ ast.Decl) {
		call, ok := n.(*ast.CallExpr)
		if !ok || len(call.Args) == 0 || !strings.HasSuffix(types.ExprString(call.Fun), ".Put") || strings.HasPrefix(in, "caseload.") {
			return
		}
		const marksAnOrder = "workshop.Service.withdrawUnwanted" // also in a case that has left, where nothing follows
		if name := tables[strings.TrimPrefix(types.ExprString(call.Args[0]), "table.")]; name != "" && name.Table().Records() && in != marksAnOrder {
			t.Errorf("%s writes %q by itself: use caseload.SaveRecord", in, name)
		}
	})
}

// A feature that looked a code up by itself would let it in while a restored node waits for its review.
func TestOnlyAccessOpensACode(t *testing.T) {
	src := typed(t)
	tables := src.tableNames()
	src.eachCall(func(call *ast.CallExpr) {
		fun := types.ExprString(call.Fun)
		if strings.Contains(src.fset.Position(call.Pos()).Filename, "node/domain/data/table/") { // it only declares
			return
		}
		for _, arg := range call.Args {
			name := tables[strings.TrimPrefix(types.ExprString(arg), "table.")]
			if name != "" && name.Table().Codes != "" && !strings.HasSuffix(fun, ".Put") && !strings.HasSuffix(fun, ".Delete") {
				t.Errorf("%s reads %q by itself: use access.OpenCode", src.fset.Position(call.Pos()), name)
			}
		}
	})
}

// tableNames gives the stored name of each variable of package table.
func (s *source) tableNames() map[string]table.Name {
	names := map[string]table.Name{}
	for _, file := range s.files["serasi/node/domain/data/table"] {
		ast.Inspect(file, func(n ast.Node) bool {
			spec, ok := n.(*ast.ValueSpec)
			if !ok || len(spec.Values) != 1 {
				return true
			}
			if call, ok := spec.Values[0].(*ast.CallExpr); ok && s.info.Types[call.Args[0]].Value != nil {
				names[spec.Names[0].Name] = table.Name(strings.Trim(s.info.Types[call.Args[0]].Value.ExactString(), `"`))
			}
			return false
		})
	}
	return names
}

// rowTypes are the types into which a call decodes rows, or from which it writes them.
func (s *source) rowTypes(call *ast.CallExpr) (rows []types.Type) {
	ast.Inspect(call.Fun, func(n ast.Node) bool {
		if id, ok := n.(*ast.Ident); ok && s.info.Instances[id].TypeArgs != nil {
			rows = append(rows, s.info.Instances[id].TypeArgs.At(0))
		}
		return true
	})
	sig, ok := s.info.TypeOf(call.Fun).(*types.Signature)
	if !ok || rows != nil {
		return rows
	}
	for i, arg := range call.Args[:min(len(call.Args), sig.Params().Len())] {
		if it, ok := sig.Params().At(i).Type().Underlying().(*types.Interface); ok && it.Empty() {
			rows = append(rows, s.info.TypeOf(arg))
		}
		if walk, ok := arg.(*ast.FuncLit); ok {
			ast.Inspect(walk, func(n ast.Node) bool {
				inner, ok := n.(*ast.CallExpr)
				if ok && types.ExprString(inner.Fun) == "decode" {
					rows = append(rows, s.info.TypeOf(inner.Args[0]))
				}
				return true
			})
		}
	}
	return rows
}

// fits allows the declared type, one that it embeds or is made of, and one that reads no field.
func (s *source) fits(row types.Type, declared string) bool {
	if p, ok := row.(*types.Pointer); ok {
		row = p.Elem()
	}
	row = types.Unalias(row)
	name := types.TypeString(row, (*types.Package).Name)
	if inner, ok := strings.CutPrefix(name, "care.Record["); ok {
		name = strings.TrimSuffix(inner, "]")
	}
	if _, unnamed := row.(*types.Struct); name == "struct{}" || name == "jsontext.Value" || declared == "any" && !unnamed {
		return true
	}
	return slices.ContainsFunc(strings.Split(declared, ", "), func(d string) bool {
		return d == name || s.named[d] != nil && embeds(s.named[d], row)
	})
}

func embeds(whole, part types.Type) bool {
	if types.Identical(whole.Underlying(), part.Underlying()) {
		_, named := part.(*types.Named)
		return named && sameFields(whole, part)
	}
	s, ok := whole.Underlying().(*types.Struct)
	return ok && slices.ContainsFunc(slices.Collect(s.Fields()), func(f *types.Var) bool { return f.Embedded() && embeds(f.Type(), part) })
}

// sameFields is false of a copy, however exact.
func sameFields(a, b types.Type) bool {
	x, ok1 := a.Underlying().(*types.Struct)
	y, ok2 := b.Underlying().(*types.Struct)
	return !ok1 || !ok2 || x == y
}
