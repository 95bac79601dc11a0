package architecture_test

import (
	"go/ast"
	"go/types"
	"testing"
)

// A referenceGraph says which functions and package variables each function or variable mentions.
type referenceGraph struct {
	byName   map[string]types.Object
	mentions map[types.Object][]types.Object
}

func (s *source) references() referenceGraph {
	g := referenceGraph{map[string]types.Object{}, map[types.Object][]types.Object{}}
	declare := func(name string, id *ast.Ident, body ast.Node) {
		declared := s.info.Defs[id]
		g.byName[name], g.mentions[declared] = declared, s.mentionedIn(body)
	}
	s.eachNode(func(n ast.Node, in string, decl ast.Decl) {
		if fn, ok := n.(*ast.FuncDecl); ok {
			declare(in, fn.Name, fn)
		}
		_, isOfPackage := decl.(*ast.GenDecl)
		if spec, ok := n.(*ast.ValueSpec); ok && isOfPackage {
			for _, id := range spec.Names {
				declare(in+"."+id.Name, id, spec)
			}
		}
	})
	return g
}

func (s *source) mentionedIn(body ast.Node) (all []types.Object) {
	for n := range ast.Preorder(body) {
		id, _ := n.(*ast.Ident)
		switch used := s.info.Uses[id].(type) {
		case *types.Func:
			all = append(all, used.Origin())
		case *types.Var, *types.Const:
			all = append(all, used)
		}
	}
	return all
}

func (g referenceGraph) find(t *testing.T, name string) types.Object {
	t.Helper()
	if g.byName[name] == nil {
		t.Fatalf("there is no %s any more: correct the list in this test", name)
	}
	return g.byName[name]
}

const tablePackage = "serasi/node/domain/data/table"

func isOfTablePackage(o types.Object) bool { return o.Pkg() != nil && o.Pkg().Path() == tablePackage }

func isTable(o types.Object) bool {
	return isOfTablePackage(o) && o.Type().String() == tablePackage+".Name"
}

// tablesReachedFrom returns each table with the shortest chain of names that leads to it. It does not follow calls
// through interfaces or function fields, so what they call must be among the roots.
func (g referenceGraph) tablesReachedFrom(t *testing.T, roots []string) map[string]string {
	tables, way := map[string]string{}, map[types.Object]string{}
	var next []types.Object
	for _, name := range roots {
		root := g.find(t, name)
		next, way[root] = append(next, root), name
	}
	for ; len(next) > 0; next = next[1:] {
		from := next[0]
		for _, used := range g.mentions[from] {
			if way[used] != "" {
				continue
			}
			way[used] = way[from] + " → " + used.Name()
			if isTable(used) {
				tables[used.Name()] = way[from]
			}
			if !isOfTablePackage(used) { // which names all tables
				next = append(next, used)
			}
		}
	}
	if len(tables) == 0 {
		t.Errorf("%v read no table: correct the list in this test", roots)
	}
	return tables
}
