package architecture_test

import (
	"cmp"
	"go/ast"
	"go/types"
	"strings"
	"testing"

	"serasi/node/domain/data/table"
)

// A record that is put past caseload.SaveRecord would not follow a case that is on its way.
func TestOnlyCaseloadWritesRecordsThatTravel(t *testing.T) {
	src := typed(t)
	handles := src.handles()
	src.eachNode(func(n ast.Node, in string, _ ast.Decl) {
		method, ok := n.(*ast.SelectorExpr)
		if !ok || method.Sel.Name != "Put" || strings.HasPrefix(in, "caseload.") {
			return
		}
		const marksAnOrder = "workshop.Service.withdrawUnwanted" // also in a case that has left, where nothing follows
		if name := handles[src.objectOf(method.X)].table; name != "" && name.Table().Records() && in != marksAnOrder {
			t.Errorf("%s writes %q by itself: use caseload.SaveRecord", in, name)
		}
	})
}

// A feature that looked a code up by itself would let it in while a restored node waits for its review.
func TestOnlyAccessOpensACode(t *testing.T) {
	src := typed(t)
	tables, handles := src.tableNames(), src.handles()
	src.eachCall(func(call *ast.CallExpr) {
		fun := types.ExprString(call.Fun)
		if strings.Contains(src.fset.Position(call.Pos()).Filename, "node/domain/data/table/") { // it only declares
			return
		}
		const listsRevocations = "AppTokensTable.Row" // access.readAppToken, which lets nobody in
		if fun == listsRevocations {
			return
		}
		for _, arg := range operandsOf(call) {
			name := cmp.Or(tables[strings.TrimPrefix(types.ExprString(arg), "table.")], handles[src.objectOf(arg)].table)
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
