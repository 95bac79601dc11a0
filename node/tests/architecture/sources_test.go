package architecture_test

import (
	"go/ast"
	"go/types"
	"testing"
)

// A cache is derived from rows, and names by hand the tables whose changes it follows.
type cache struct {
	name    string
	reads   []string // the functions that derive it, as "package.Type.Name"
	follows []string // the functions and variables that name those tables
}

var caches = []cache{
	{
		name:    "tasks",
		reads:   []string{"tasklist.reader.reread", "tasklist.readStaff", "caseload.Cases.duesIn", "caseload.Cases.Unasked"},
		follows: []string{"tasklist.Index.Wrote", "tasklist.caseTables", "tasklist.standaloneTables", "tasklist.signedReports", "renewal.Sources"},
	},
	{
		name:    "report",
		reads:   []string{"report.memory.read"},
		follows: []string{"report.caseTables", "report.careTables"},
	},
	{
		name:    "caselist",
		reads:   []string{"caselist.Service.readCase"},
		follows: []string{"caselist.sourceTables", "caselist.changedSince"},
	},
	{
		name:    "tracing",
		reads:   []string{"familytracing.readKeys"},
		follows: []string{"familytracing.Service.Wrote"},
	},
	{
		name:    "workshop",
		reads:   []string{"workshop.Service.Describe"},
		follows: []string{"workshop.Service.Wrote"},
	},
	{
		name:    "open-pages",
		reads:   []string{"medicines.Service.chart"},
		follows: []string{"web.chartTables"},
	},
}

// A table that a cache reads and does not follow leaves a stale figure or task. testdata/unfollowed.txt lists the
// exceptions, each under its reason.
func TestACacheFollowsEachTableThatItReads(t *testing.T) {
	graph := typed(t).references()
	excepted := map[string]bool{}
	for _, line := range linesOf(t, "testdata/unfollowed.txt") {
		excepted[line] = false
	}
	for _, c := range caches {
		followed := graph.tablesNamedBy(t, c.follows)
		for name, way := range graph.tablesReachedFrom(t, c.reads) {
			if followed[name] {
				continue
			}
			line := c.name + " " + name
			if _, listed := excepted[line]; !listed {
				t.Errorf("%s: it is read by %s, so add it to one of %v", line, way, c.follows)
			}
			excepted[line] = true
		}
	}
	for line, needed := range excepted {
		if !needed {
			t.Errorf("take it out of testdata/unfollowed.txt: %s", line)
		}
	}
}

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
		t.Fatalf("there is no %s any more: correct the list of caches", name)
	}
	return g.byName[name]
}

const tablePackage = "serasi/node/domain/data/table"

func isOfTablePackage(o types.Object) bool { return o.Pkg() != nil && o.Pkg().Path() == tablePackage }

func isTable(o types.Object) bool {
	return isOfTablePackage(o) && o.Type().String() == tablePackage+".Name"
}

func (g referenceGraph) tablesNamedBy(t *testing.T, names []string) map[string]bool {
	tables := map[string]bool{}
	for _, name := range names {
		for _, used := range g.mentions[g.find(t, name)] {
			if isTable(used) {
				tables[used.Name()] = true
			}
		}
	}
	return tables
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
		t.Errorf("%v read no table: correct the list of caches", roots)
	}
	return tables
}
