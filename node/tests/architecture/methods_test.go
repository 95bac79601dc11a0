package architecture_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
)

// A type on which every handler or command is a method lets each of them reach all the others.
func TestNoTypeHasTooManyMethods(t *testing.T) {
	t.Parallel()
	for dir, limit := range map[string]int{"node/web": 200, "cmd": 200, "node/handoff": 125} {
		counts := countMethods(t, os.DirFS(filepath.Join(top, dir)))
		if len(counts) == 0 {
			t.Errorf("no methods were found under %s", dir)
		}
		for name, n := range counts {
			if n > limit {
				t.Errorf("%s/%s declares %d methods, and may have %d: split its package", dir, name, n, limit)
			}
		}
	}
}

func TestMethodsAreCountedByType(t *testing.T) {
	counts := countMethods(t, fstest.MapFS{
		"a/one.go":          {Data: []byte("package a; func (T[V]) A() {}; func free() {}")},
		"a/two.go":          {Data: []byte("package a; func (*T[W]) b() {}")},
		"a/two_test.go":     {Data: []byte("package a; func (*T[V]) c() {}")},
		"internal/b/one.go": {Data: []byte("package b; func (T) A() {}")},
	})
	if len(counts) != 2 || counts["a/T"] != 2 || counts["internal/b/T"] != 1 {
		t.Errorf("counted %v", counts)
	}
}

// countMethods counts the methods that each type declares outside tests, by "folder/Type". Promoted
// methods count for the embedded type only.
func countMethods(t *testing.T, tree fs.FS) map[string]int {
	t.Helper()
	counts := map[string]int{}
	err := fs.WalkDir(tree, ".", func(name string, _ fs.DirEntry, err error) error {
		if err != nil || path.Ext(name) != ".go" || strings.HasSuffix(name, "_test.go") {
			return err
		}
		src, err := fs.ReadFile(tree, name)
		if err != nil {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), name, src, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		for _, decl := range file.Decls {
			if fn, ok := decl.(*ast.FuncDecl); ok && fn.Recv != nil {
				receiver, _, _ := strings.Cut(types.ExprString(fn.Recv.List[0].Type), "[")
				counts[path.Join(path.Dir(name), strings.TrimPrefix(receiver, "*"))]++
			}
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
	return counts
}
