package architecture_test

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"serasi/testdata/sourcefiles"
)

// source is the node and its features as the compiler sees them, tests apart.
type source struct {
	fset  *token.FileSet
	info  *types.Info
	files map[string][]*ast.File // by import path
	named map[string]types.Type  // by "package.Name"
	calls []*ast.CallExpr
	uses  []use

	features map[string]string // by the name of a package that is part of one
}

func typed(t *testing.T) *source {
	t.Helper()
	s, err := readSource()
	if err != nil {
		t.Fatal(err)
	}
	return s
}

var readSource = sync.OnceValues(func() (*source, error) {
	list := func(args ...string) ([]byte, error) {
		return exec.CommandContext(context.Background(), "go", append([]string{"list"}, args...)...).Output()
	}
	libraries, err := list("-deps", "-f", "{{if or .Standard (not .Module.Main)}}{{.ImportPath}}{{end}}", "serasi/node/server/...")
	exports, err1 := list(append([]string{"-export", "-f", "{{.ImportPath}} {{.Export}}"}, strings.Fields(string(libraries))...)...)
	out, err2 := list("-deps", "-json=ImportPath,Dir,GoFiles", "serasi/node/server/...")
	if err := errors.Join(err, err1, err2); err != nil {
		return nil, err
	}
	s := &source{fset: token.NewFileSet(), files: map[string][]*ast.File{}, named: map[string]types.Type{}, info: &types.Info{
		Types: map[ast.Expr]types.TypeAndValue{}, Instances: map[*ast.Ident]types.Instance{}, Uses: map[*ast.Ident]types.Object{},
		Defs: map[*ast.Ident]types.Object{},
	}}
	s.features = map[string]string{}
	compiled, checked := map[string]string{}, checkedFirst{}
	for line := range strings.Lines(string(exports)) {
		path, file, _ := strings.Cut(strings.TrimSpace(line), " ")
		compiled[path] = file
	}
	checked.rest = importer.ForCompiler(s.fset, "gc", func(path string) (io.ReadCloser, error) { return os.Open(compiled[path]) })
	checked.own = map[string]*types.Package{}
	for list := json.NewDecoder(strings.NewReader(string(out))); list.More(); { // each package after those that it imports
		var p struct {
			ImportPath, Dir string
			GoFiles         []string
		}
		if err := list.Decode(&p); err != nil {
			return nil, err
		}
		if !strings.HasPrefix(p.ImportPath, "serasi/") {
			continue
		}
		for _, name := range p.GoFiles {
			file, failed := parser.ParseFile(s.fset, filepath.Join(p.Dir, name), nil, parser.SkipObjectResolution)
			s.files[p.ImportPath], err = append(s.files[p.ImportPath], file), errors.Join(err, failed)
		}
		if err != nil {
			return nil, err
		}
		pkg, err := (&types.Config{Importer: checked}).Check(p.ImportPath, s.fset, s.files[p.ImportPath], s.info)
		if err != nil {
			return nil, err
		}
		checked.own[p.ImportPath] = pkg
		feature, _, isPart := strings.Cut(strings.TrimPrefix(p.ImportPath, "serasi/node/"), "/internal/")
		if isPart {
			s.features[pkg.Name()] = filepath.Base(feature)
		}
		for _, name := range pkg.Scope().Names() {
			s.named[pkg.Name()+"."+name] = pkg.Scope().Lookup(name).Type()
		}
	}
	s.index()
	return s, nil
})

// checkedFirst imports our packages from their source, which has the unexported types.
type checkedFirst struct {
	own  map[string]*types.Package
	rest types.Importer
}

func (c checkedFirst) Import(path string) (*types.Package, error) {
	if pkg := c.own[path]; pkg != nil {
		return pkg, nil
	}
	return c.rest.Import(path)
}

// A use is one mention of a declared name.
type use struct {
	object types.Object
	in     string
	decl   ast.Decl
}

// index collects the calls and uses once, because the tests go through them dozens of times.
func (s *source) index() {
	s.eachNode(func(n ast.Node, in string, decl ast.Decl) {
		switch n := n.(type) {
		case *ast.CallExpr:
			s.calls = append(s.calls, n)
		case *ast.Ident:
			if object := s.info.Uses[n]; object != nil {
				s.uses = append(s.uses, use{object, in, decl})
			}
		}
	})
}

func (s *source) eachCall(f func(*ast.CallExpr)) {
	for _, call := range s.calls {
		f(call)
	}
}

func (s *source) eachUse(f func(used types.Object, in string, decl ast.Decl)) {
	for _, u := range s.uses {
		f(u.object, u.in, u.decl)
	}
}

// eachNode gives each piece of syntax with the function that it stands in, as "caseload.Cases.Export".
func (s *source) eachNode(f func(n ast.Node, in string, decl ast.Decl)) {
	for _, files := range s.files {
		for _, file := range files {
			for _, decl := range file.Decls {
				in := file.Name.Name
				if fn, ok := decl.(*ast.FuncDecl); ok {
					if fn.Recv != nil {
						receiver, _, _ := strings.Cut(strings.TrimPrefix(types.ExprString(fn.Recv.List[0].Type), "*"), "[")
						in += "." + receiver
					}
					in += "." + fn.Name.Name
				}
				ast.Inspect(decl, func(n ast.Node) bool {
					f(n, in, decl)
					return true
				})
			}
		}
	}
}

// linesOf reads the lists that a pattern matches, without their comments. Each feature may have its own.
func linesOf(t *testing.T, pattern string) (lines []string) {
	t.Helper()
	files := sourcefiles.Matching(t, pattern)
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(string(text)) {
			if line = strings.TrimSpace(line); line != "" && line[0] != '#' {
				lines = append(lines, line)
			}
		}
	}
	return lines
}

// featureOf returns the feature that a declaration belongs to. The packages under node/NAME/internal are parts of NAME.
func (s *source) featureOf(in string) string {
	name, _, _ := strings.Cut(in, ".")
	return cmp.Or(s.features[name], name)
}
