package architecture_test

import (
	"go/ast"
	"go/types"
	"maps"
	"os"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain/data/table"
	"serasi/testdata/sourcefiles"
)

// Whatever stores a new case, a note, an answer, or words about somebody without a case, may be the first to learn of a danger.
// Each such function names the test which shows that somebody is alerted, or says why nothing new comes that way.
func TestEveryWayInIsKnown(t *testing.T) {
	ways, tests := waysIn(typed(t)), map[string]bool{}
	for _, line := range linesOf(t, "testdata/waysin.txt") {
		way, why, _ := strings.Cut(line, " ")
		if !ways[way] || why == "" {
			t.Errorf("%s need not be in testdata/waysin.txt, or has no reason", way)
		}
		delete(ways, way)
		if strings.HasPrefix(why, "Test") {
			tests[why] = true
		}
	}
	for way := range ways {
		t.Errorf("%s is a new way in: alert somebody of a danger in it, and name the test in testdata/waysin.txt", way)
	}
	out := testSources(t)
	for _, name := range slices.Sorted(maps.Keys(tests)) {
		test, row, _ := strings.Cut(name, "/")
		if !strings.Contains(out, "func "+test+"(") || row != "" && !strings.Contains(out, `"`+row+`":`) {
			t.Errorf("there is no test %s", name)
		}
	}
}

func testSources(t *testing.T) string {
	var all strings.Builder
	for _, file := range sourcefiles.Matching(t, "../../**/*_test.go") {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		all.Write(text)
	}
	return all.String()
}

func waysIn(src *source) map[string]bool {
	tables := []table.Name{table.Notes, table.FormAnswers, table.Visits}
	names := src.tableNames()
	src.eachNode(func(n ast.Node, in string, _ ast.Decl) {
		if spec, ok := n.(*ast.ValueSpec); ok && in == "table" && len(spec.Values) == 1 && calls(spec.Values[0], "ofSomebody") {
			tables = append(tables, names[spec.Names[0].Name])
		}
	})
	handles := src.handles()
	isWatched := func(operand ast.Expr) bool { return slices.Contains(tables, handles[src.objectOf(operand)].table) }
	ways := map[string]bool{}
	src.eachNode(func(n ast.Node, in string, _ ast.Decl) {
		stores := calls(n, "put", "Put", "addIfMissing", "saveRecord") && slices.ContainsFunc(operandsOf(n.(*ast.CallExpr)), isWatched)
		if stores || calls(n, "putNote", "PutAnswer", "saveNew") {
			ways[in] = true
		}
	})
	return ways
}

// calls reports whether n is a call of a function or method with one of some names.
func calls(n ast.Node, names ...string) bool {
	call, ok := n.(*ast.CallExpr)
	if !ok {
		return false
	}
	name := types.ExprString(call.Fun)
	return slices.Contains(names, name[strings.LastIndex(name, ".")+1:])
}
