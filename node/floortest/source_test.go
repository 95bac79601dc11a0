package floortest_test

import (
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
)

// source is the node and its rooms as the compiler sees them, tests apart.
type source struct {
	fset  *token.FileSet
	info  *types.Info
	files map[string][]*ast.File // by import path
	named map[string]types.Type  // by "package.Name"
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
	out, err := exec.CommandContext(context.Background(), "go", "list", "-export", "-deps", "-json=ImportPath,Dir,GoFiles,Export", "serasi/node").Output()
	if err != nil {
		return nil, err
	}
	s := &source{fset: token.NewFileSet(), files: map[string][]*ast.File{}, named: map[string]types.Type{}, info: &types.Info{
		Types: map[ast.Expr]types.TypeAndValue{}, Instances: map[*ast.Ident]types.Instance{}, Uses: map[*ast.Ident]types.Object{},
	}}
	compiled, checked := map[string]string{}, checkedFirst{}
	checked.rest = importer.ForCompiler(s.fset, "gc", func(path string) (io.ReadCloser, error) { return os.Open(compiled[path]) })
	checked.own = map[string]*types.Package{}
	for list := json.NewDecoder(strings.NewReader(string(out))); list.More(); { // each package after those that it imports
		var p struct {
			ImportPath, Dir, Export string
			GoFiles                 []string
		}
		if err := list.Decode(&p); err != nil {
			return nil, err
		}
		if compiled[p.ImportPath] = p.Export; !strings.HasPrefix(p.ImportPath, "serasi/") {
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
		for _, name := range pkg.Scope().Names() {
			s.named[pkg.Name()+"."+name] = pkg.Scope().Lookup(name).Type()
		}
	}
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

// eachCall gives each call with the function that it stands in, as "caseload.Cases.Export".
func (s *source) eachCall(f func(call *ast.CallExpr, in string)) {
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
					if call, ok := n.(*ast.CallExpr); ok {
						f(call, in)
					}
					return true
				})
			}
		}
	}
}
