package i18n_test

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"serasi/testdata/sourcefiles"
)

// A label may stand before a colon and its value, and whole sentences may follow each other. All
// else that is made of two texts reads well in one language at best.
//
// The guard sees calls of the catalogue, also through a variable of the same function. It does not
// follow a text that another function returns: TestNoTextBeginsWithALabel finds the worst of those.
func TestNoSentenceIsGlued(t *testing.T) {
	texts, _ := catalogue(t, "id")
	for _, name := range sourcefiles.WithoutTests(t, "../**/*.go") {
		for _, fault := range glued(t, texts, name, nil) {
			t.Error(fault)
		}
	}
}

func TestGlueIsNoticed(t *testing.T) {
	texts := map[string][]string{"a.label": {"Mulai"}, "a.whole": {"Sudah siap."}}
	for src, want := range map[string]int{
		`v.T("a.whole", "x", v.Code("step", s))`:                       1,
		`words.T(ctx, "a.whole", "x", cmp.Or(name, v.T("a.label")))`:   1,
		`said := v.T("a.label"); v.T("a.whole", "x", said)`:            1,
		`_ = v.T("a.label") + " " + day`:                               1,
		`_ = day + " " + strings.ToLower(v.T("a.label"))`:              1,
		`title += " " + v.T("a.label")`:                                1,
		`_ = v.T("a.label") + ": " + day`:                              0,
		`_ = v.T("a.whole") + " " + v.T("a.whole")`:                    0,
		`v.T("a.whole", "x", name); words.Dotted(v.T("a.label"), day)`: 0,
	} {
		if got := glued(t, texts, "x.go", "package p\nfunc f() { "+src+" }"); len(got) != want {
			t.Errorf("%s: %q, want %d", src, got, want)
		}
	}
}

// A sentence may begin with a name or a number, and not with the label of a button or a state.
func TestNoTextBeginsWithALabel(t *testing.T) {
	begins := regexp.MustCompile(`^{{\.(act|answer|how|kind|state|step|what)}}( \pL|:)`)
	for _, lang := range []string{"id", "en"} {
		texts, files := catalogue(t, lang)
		for key, forms := range texts {
			if slices.ContainsFunc(forms, begins.MatchString) {
				t.Errorf("%s: %s: write a whole sentence for each case", files[key], key)
			}
		}
	}
}

// nouns are written for the place of a name that is not known, or for brackets behind a name.
var nouns = []string{"answer.somebody", "care.somebody", "counter.told.chiefs", "staff.profession", "ticket.colleague"}

// A glueFinder reads one function.
type glueFinder struct {
	texts map[string][]string
	holds map[string]ast.Expr // variable: the call of the catalogue that it was declared with
}

// glued names the places of a file at which a text of the catalogue becomes part of a sentence.
func glued(t *testing.T, texts map[string][]string, name string, src any) (faults []string) {
	t.Helper()
	set := token.NewFileSet()
	file, err := parser.ParseFile(set, name, src, parser.SkipObjectResolution)
	if err != nil {
		t.Fatal(err)
	}
	for _, decl := range file.Decls {
		g := glueFinder{texts, map[string]ast.Expr{}}
		ast.Inspect(decl, func(n ast.Node) bool {
			if part := g.glue(n); part != nil {
				id, _ := idOf(part)
				faults = append(faults, fmt.Sprintf("%s: %s becomes part of a sentence; give the sentence a text of its own", set.Position(n.Pos()), id))
			}
			return true
		})
	}
	return faults
}

// glue returns the call of the catalogue that n makes part of a sentence, or nil.
func (g glueFinder) glue(n ast.Node) ast.Expr {
	switch n := n.(type) {
	case *ast.AssignStmt:
		if name, ok := n.Lhs[0].(*ast.Ident); ok && n.Tok == token.DEFINE {
			g.holds[name.Name] = g.textIn(n.Rhs[0])
		}
	case *ast.CallExpr:
		if _, is := idOf(n); is && !strings.EqualFold(calledName(n), "code") { // a code has no placeholders
			for _, arg := range n.Args {
				if id, is := idOf(g.textIn(arg)); is && !slices.Contains(nouns, id) {
					return g.textIn(arg)
				}
			}
		}
	case *ast.BinaryExpr:
		before := n.X
		if sum, ok := before.(*ast.BinaryExpr); ok {
			before = sum.Y
		}
		for _, pair := range [][2]ast.Expr{{before, n.Y}, {n.Y, before}} {
			if part := g.textIn(pair[0]); part != nil && isSpace(pair[1]) && !g.isWhole(part) {
				return part
			}
		}
	}
	return nil
}

// textIn returns the call of the catalogue whose text e is, or nil.
func (g glueFinder) textIn(e ast.Expr) ast.Expr {
	switch e := e.(type) {
	case *ast.Ident:
		return g.holds[e.Name]
	case *ast.CallExpr:
		if _, is := idOf(e); is {
			return e
		}
		if slices.Contains([]string{"Or", "ToLower", "withCapital"}, calledName(e)) {
			return g.textIn(e.Args[len(e.Args)-1])
		}
	}
	return nil
}

// isWhole reports whether the text of a call ends as a sentence does, or with a colon.
func (g glueFinder) isWhole(call ast.Expr) bool {
	id, _ := idOf(call)
	return slices.ContainsFunc(g.texts[id], func(s string) bool { return strings.TrimRight(s, ".?!:") != s })
}

// idOf returns the id, or its beginning, if e is a call of the catalogue.
func idOf(e ast.Expr) (id string, is bool) {
	call, ok := e.(*ast.CallExpr)
	if !ok || !slices.Contains([]string{"T", "TOf", "N", "Code"}, calledName(call)) {
		return "", false
	}
	ast.Inspect(call, func(n ast.Node) bool {
		if lit, ok := n.(*ast.BasicLit); ok && id == "" {
			id, _ = strconv.Unquote(lit.Value)
		}
		return id == ""
	})
	return id, id != ""
}

func calledName(call *ast.CallExpr) string {
	switch f := call.Fun.(type) {
	case *ast.SelectorExpr:
		return f.Sel.Name
	case *ast.Ident:
		return f.Name
	}
	return ""
}

func isSpace(e ast.Expr) bool {
	lit, ok := e.(*ast.BasicLit)
	return ok && lit.Value == `" "`
}
