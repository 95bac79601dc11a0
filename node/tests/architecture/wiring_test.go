package architecture_test

import (
	"go/ast"
	"go/types"
	"strings"
	"testing"
)

// registeredFeatures returns the type of each service that package server gives to Node.register, by the name of its package.
func (s *source) registeredFeatures() map[string]*types.Named {
	registered := map[string]*types.Named{}
	s.eachNode(func(n ast.Node, in string, _ ast.Decl) {
		call, isCall := n.(*ast.CallExpr)
		if !isCall || !strings.HasPrefix(in, "server.") || types.ExprString(call.Fun) != "n.register" {
			return
		}
		service := s.info.TypeOf(call.Args[0]).(*types.Pointer).Elem().(*types.Named)
		registered[service.Obj().Pkg().Name()] = service
	})
	return registered
}

// Run and Wrote are exported for tests, so the linter does not notice when Hooks leaves one out and the node never calls it.
func TestHooksIncludeEachRunAndWroteMethod(t *testing.T) {
	src := typed(t)
	inHooks := map[types.Object]bool{}
	src.eachUse(func(used types.Object, in string, _ ast.Decl) {
		if strings.HasSuffix(in, ".Hooks") {
			inHooks[used] = true
		}
	})
	found := 0
	for name, service := range src.registeredFeatures() {
		for method := range service.Methods() {
			if method.Name() != "Run" && method.Name() != "Wrote" {
				continue
			}
			found++
			if !inHooks[method] {
				t.Errorf("the Hooks of %s leave out its method %s", name, method.Name())
			}
		}
	}
	if found == 0 {
		t.Error("no registered feature has a method Run or Wrote")
	}
}

// A field that the wiring leaves out compiles, and fails only when somebody opens a page that uses it.
func TestTheServerSetsEveryDependencyOfThePages(t *testing.T) {
	src, found := typed(t), 0
	src.eachNode(func(n ast.Node, in string, _ ast.Decl) {
		literal, isLiteral := n.(*ast.CompositeLit)
		if !isLiteral || !strings.HasPrefix(in, "server.") {
			return
		}
		deps := src.info.TypeOf(literal)
		if !strings.HasSuffix(deps.String(), "ui.Deps") {
			return
		}
		found++
		if want := deps.Underlying().(*types.Struct).NumFields(); len(literal.Elts) != want {
			t.Errorf("%s sets %d of the %d fields of %s", in, len(literal.Elts), want, deps)
		}
	})
	if found == 0 {
		t.Error("package server creates no Deps of pages")
	}
}
