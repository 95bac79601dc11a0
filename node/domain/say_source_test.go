package domain_test

import (
	"go/ast"
	"go/token"
	"slices"
	"strconv"
	"strings"
)

// A text is what somebody may read, or an expression whose words are unclear.
type text struct {
	words   string
	unclear bool
}

// texts returns what the sources of one package say to people: the formats of
// Because with the words they are filled with, what is called Words, and what is
// handed to functions that make these of a parameter.
func texts(files []*ast.File) (all []text) {
	r := reader{values: map[name][]ast.Expr{}, makers: map[name]int{{nil, "Because"}: 0, {nil, "Detailed"}: 0, {nil, "Addf"}: 1}}
	r.each(files, r.note)
	for before := 0; before != len(r.makers); { // a helper may call a helper
		before = len(r.makers)
		r.each(files, r.said(func(e ast.Expr, _ bool) {
			if fn, at := r.parameter(e); at >= 0 && fn.text != "Because" {
				r.makers[fn] = at
			}
		}))
	}
	r.each(files, r.said(func(e ast.Expr, sure bool) {
		if _, at := r.parameter(e); at < 0 {
			all = append(all, r.read(e, sure, 0)...)
		}
	}))
	return slices.DeleteFunc(all, func(s text) bool { return strings.Trim(s.words, "%sdvq. ") == "" })
}

// A name is known in a whole package, or within one function of it.
type name struct {
	in   ast.Decl
	text string
}

type reader struct {
	values map[name][]ast.Expr // what constants and variables are given
	makers map[name]int        // functions, and which argument is for people
	around []ast.Node          // the node that is looked at, and all it stands in
}

func (r *reader) each(files []*ast.File, look func(ast.Node)) {
	for _, f := range files {
		ast.Inspect(f, func(n ast.Node) bool {
			if n == nil {
				r.around = r.around[:len(r.around)-1]
				return true
			}
			r.around = append(r.around, n)
			look(n)
			return true
		})
	}
}

// in is the function that is looked at, if it is one.
func (r *reader) in() ast.Decl {
	if len(r.around) > 1 {
		if fn, ok := r.around[1].(*ast.FuncDecl); ok {
			return fn
		}
	}
	return nil
}

func (r *reader) note(n ast.Node) {
	give := func(to ast.Expr, from []ast.Expr, i int) {
		if id, ok := to.(*ast.Ident); ok && len(from) > 0 {
			at := name{r.in(), id.Name}
			r.values[at] = append(r.values[at], from[min(i, len(from)-1)])
		}
	}
	switch n := n.(type) {
	case *ast.ValueSpec:
		for i, to := range n.Names {
			give(to, n.Values, i)
		}
	case *ast.AssignStmt:
		for i, to := range n.Lhs {
			give(to, n.Rhs, i)
		}
	}
}

// said calls do with what is for people; sure tells that it is a refusal, whose
// words must be clear.
func (r *reader) said(do func(e ast.Expr, sure bool)) func(ast.Node) {
	return func(n ast.Node) {
		switch n := n.(type) {
		case *ast.CallExpr:
			called := called(n)
			at, ok := r.makers[name{r.in(), called}]
			if !ok {
				at, ok = r.makers[name{nil, called}]
			}
			if !ok || len(n.Args) <= at {
				return
			}
			do(n.Args[at], called == "Because")
			if called == "Because" {
				for _, value := range n.Args[at+1:] {
					if alone := isVerb(n.Args[at]); alone || !isWord(value) {
						do(value, alone)
					}
				}
			}
		case *ast.KeyValueExpr:
			if key, ok := n.Key.(*ast.Ident); ok && (key.Name == "Words" || key.Name == "words" && !isWord(n.Value)) {
				do(n.Value, false)
			}
		}
	}
}

// isVerb reports whether a format holds nothing but what it is given.
func isVerb(e ast.Expr) bool {
	lit, ok := e.(*ast.BasicLit)
	return ok && lit.Value == `"%s"`
}

// isWord reports whether e is one word: a code, a field or a file.
func isWord(e ast.Expr) bool {
	lit, ok := e.(*ast.BasicLit)
	return ok && !strings.Contains(lit.Value, " ")
}

func called(c *ast.CallExpr) string {
	switch f := c.Fun.(type) {
	case *ast.SelectorExpr:
		return f.Sel.Name
	case *ast.Ident:
		return f.Name
	}
	return ""
}

// parameter returns the function around that hands e on, and which of its
// parameters e is; else a number below 0.
func (r *reader) parameter(e ast.Expr) (fn name, at int) {
	id, ok := e.(*ast.Ident)
	if !ok {
		return fn, -1
	}
	at = -1 // e may stand outside any function
	for i, n := range r.around {
		switch n := n.(type) {
		case *ast.FuncDecl:
			fn, at = name{nil, n.Name.Name}, place(n.Type, id.Name)
		case *ast.FuncLit:
			if to, ok := r.around[i-1].(*ast.AssignStmt); ok && place(n.Type, id.Name) >= 0 {
				if called, ok := to.Lhs[0].(*ast.Ident); ok {
					return name{r.in(), called.Name}, place(n.Type, id.Name)
				}
			}
		}
	}
	return fn, at
}

func place(fn *ast.FuncType, param string) int {
	i := 0
	for _, f := range fn.Params.List {
		for _, n := range f.Names {
			if n.Name == param {
				return i
			}
			i++
		}
	}
	return -1
}

// read returns the words that e may have.
func (r *reader) read(e ast.Expr, sure bool, deep int) (all []text) {
	if deep > 4 {
		return nil
	}
	switch e := e.(type) {
	case *ast.BasicLit:
		if s, err := strconv.Unquote(e.Value); err == nil && e.Kind == token.STRING {
			return []text{{words: s}}
		}
		return nil
	case *ast.BinaryExpr:
		return []text{{words: r.part(e.X, deep) + r.part(e.Y, deep)}}
	case *ast.Ident:
		given := r.values[name{r.in(), e.Name}]
		if given == nil {
			given = r.values[name{nil, e.Name}]
		}
		for _, v := range given {
			all = append(all, r.read(v, sure, deep+1)...)
		}
		if given != nil {
			return all
		}
	case *ast.CallExpr:
		switch called(e) {
		case "Sprintf":
			return r.read(e.Args[0], sure, deep+1)
		case "Explain", "Error", "String": // made where they are looked at
			return nil
		}
	case *ast.SelectorExpr:
		if strings.EqualFold(e.Sel.Name, "words") { // idem
			return nil
		}
	}
	if sure {
		return []text{{words: "an expression", unclear: true}}
	}
	return nil
}

// part returns the words of a part of a text; what is known later is a value.
func (r *reader) part(e ast.Expr, deep int) string {
	if all := r.read(e, false, deep+1); len(all) == 1 {
		return all[0].words
	}
	return "%s"
}
