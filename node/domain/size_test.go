package domain_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"strings"
	"testing"

	"serasi/testdata/sourcefiles"
)

// Every feature imports casework, so it must stay small enough to read in one sitting.
func TestExportsFewerThan300Names(t *testing.T) {
	paths := sourcefiles.Matching(t, "*.go")
	exported := 0
	count := func(names ...*ast.Ident) {
		for _, name := range names {
			isHandle := strings.HasSuffix(name.Name, "Table") // it only names the table of a type that is counted
			if name.IsExported() && !isHandle {
				exported++
			}
		}
	}
	for _, path := range paths {
		if strings.HasSuffix(path, "_test.go") {
			continue
		}
		file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
		if err != nil {
			t.Fatal(err)
		}
		ast.Inspect(file, func(n ast.Node) bool {
			switch n := n.(type) {
			case *ast.File, *ast.GenDecl:
				return true
			case *ast.FuncDecl:
				if n.Recv == nil {
					count(n.Name)
				}
			case *ast.TypeSpec:
				count(n.Name)
			case *ast.ValueSpec:
				count(n.Names...)
			}
			return false
		})
	}
	t.Logf("casework exports %d package-level names", exported)
	if exported == 0 || exported >= 300 {
		t.Error("want 1 to 299: move what only one room uses into that room")
	}
}
