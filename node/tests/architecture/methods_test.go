package architecture_test

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"testing/fstest"
)

// maxMethods is the limit for every type that is not in testdata/methods.txt.
const maxMethods = 60

// A type on which every handler or use case is a method lets each of them reach all the others.
func TestNoTypeHasTooManyMethods(t *testing.T) {
	t.Parallel()
	counts := map[string]int{}
	for _, dir := range []string{"cmd", "node", "federation", "replication"} {
		found := countMethods(t, os.DirFS(filepath.Join(top, dir)))
		if len(found) == 0 {
			t.Errorf("no methods were found under %s", dir)
		}
		for name, n := range found {
			counts[path.Join(dir, name)] = n
		}
	}
	delete(counts, "node/client/Client") // generated, with one method for each REST call
	ceilings := map[string]int{}
	for _, line := range linesOf(t, "testdata/methods.txt") {
		name, number, _ := strings.Cut(line, " ")
		n, err := strconv.Atoi(number)
		if err != nil {
			t.Fatalf("testdata/methods.txt: %v", err)
		}
		ceilings[name] = n
	}
	for _, fault := range methodFaults(counts, ceilings) {
		t.Error(fault)
	}
}

// methodFaults also refuses a ceiling that is too high, which would let its type grow again.
func methodFaults(counts, ceilings map[string]int) (faults []string) {
	for name, n := range counts {
		limit := max(maxMethods, ceilings[name])
		if n > limit {
			line := fmt.Sprintf("%s %d", name, n)
			faults = append(faults, fmt.Sprintf("%q is over the limit of %d methods: move a subject into a type of its own", line, limit))
		}
	}
	for name, ceiling := range ceilings {
		switch n := counts[name]; {
		case n <= maxMethods:
			faults = append(faults, fmt.Sprintf("remove %s from testdata/methods.txt", name))
		case n < ceiling:
			faults = append(faults, fmt.Sprintf(`write "%s %d" in testdata/methods.txt`, name, n))
		}
	}
	slices.Sort(faults)
	return faults
}

func TestALargeTypeOnlyShrinks(t *testing.T) {
	counts := map[string]int{"a/New": 60, "b/New": 61, "c/Same": 90, "d/Grown": 91, "e/Shrunk": 89, "f/Small": 60}
	ceilings := map[string]int{"c/Same": 90, "d/Grown": 90, "e/Shrunk": 90, "f/Small": 90, "g/Gone": 90}
	want := []string{
		`"b/New 61" is over the limit of 60 methods: move a subject into a type of its own`,
		`"d/Grown 91" is over the limit of 90 methods: move a subject into a type of its own`,
		"remove f/Small from testdata/methods.txt",
		"remove g/Gone from testdata/methods.txt",
		`write "e/Shrunk 89" in testdata/methods.txt`,
	}
	if got := methodFaults(counts, ceilings); !slices.Equal(got, want) {
		t.Errorf("got %q", got)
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
