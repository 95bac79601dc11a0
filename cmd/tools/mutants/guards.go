package main

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
	"slices"
	"strings"
)

// The names in the definition of a guard. See the package comment.
var (
	checkName = regexp.MustCompile(
		`^(?i:may|check|verif|allow|admit|refusal|refuseIf|release|genuine|sees|opens$|reaches|covers|notSuspended)|^[cC]an([A-Z]|$)`)
	protectionName = regexp.MustCompile(`(?i)secre[tc]|confidentiality|IncludingConfidential|hidden|restrict|consent|obstacle|suspended|revoked|unwilling|^may$`)
	refusalType    = regexp.MustCompile(`\.(Reason|Obstacle)$`)
	errorMaker     = regexp.MustCompile(`^(Because|Detailed|Stale|New|Errorf|[eE]rr[A-Z].*)$`)
)

// A change is what a mutant does to its expression.
type change string

const (
	toFalse change = "false"
	toTrue  change = "true"
	toNil   change = "nil" // the error of a call
)

// A mutant disables one guard.
type mutant struct {
	name       string // stays the same when lines move
	start, end token.Position
	change     change
	results    int // of the call, for toNil
}

// A finder collects the mutants of one package.
type finder struct {
	*source
	denying  map[types.Object]bool // the functions that name Forbidden or Unknown
	refusals map[types.Object]bool // the functions and local variables that only stand for a refusal
	function *ast.FuncDecl
	seen     map[ast.Expr]bool
	names    map[string]int
	mutants  []mutant
}

func findMutants(src *source) []mutant {
	f := finder{
		source: src, denying: map[types.Object]bool{}, refusals: map[types.Object]bool{},
		seen: map[ast.Expr]bool{}, names: map[string]int{},
	}
	for function := range src.functions {
		f.refusals[src.info.Defs[function.Name]] = f.onlyRefuses(function.Body)
		f.denying[src.info.Defs[function.Name]] = contains(function.Body, func(s *ast.SelectorExpr) bool {
			return s.Sel.Name == "Because" && (nameOf(s.X) == "Forbidden" || nameOf(s.X) == "Unknown")
		})
	}
	for f.function = range src.functions {
		ast.Inspect(f.function.Body, f.visit)
	}
	return f.mutants
}

func (f *finder) visit(node ast.Node) bool {
	switch node := node.(type) {
	case *ast.AssignStmt:
		f.noteRefusals(node)
	case *ast.IfStmt:
		f.branch(node.Cond, node.Body.List)
	case *ast.SwitchStmt:
		if node.Tag != nil {
			break
		}
		for _, statement := range node.Body.List {
			clause := statement.(*ast.CaseClause)
			for _, condition := range clause.List {
				f.branch(condition, clause.Body)
			}
		}
	case *ast.CallExpr:
		results := f.resultsOf(node)
		if f.isCheck(node) && len(results) > 0 && isError(results[len(results)-1]) {
			f.add(node, toNil)
		}
	case *ast.ReturnStmt:
		f.verdict(node)
	}
	return true
}

// branch adds the mutants of a condition, going by what its body does.
func (f *finder) branch(condition ast.Expr, body []ast.Stmt) {
	if len(body) == 0 {
		return
	}
	last := body[len(body)-1]
	refuses := slices.ContainsFunc(body, f.refuses) || f.checkReturns(last, "false")
	to := toFalse
	if !refuses && (f.checkReturns(last, "true") || f.checkReturns(last, "nil")) {
		to = toTrue
	}
	for _, part := range split(condition, to) {
		if f.testsError(part.expr) && (!refuses || contains(last, f.isLocalError)) {
			continue
		}
		if refuses || to == toTrue || leaves(last) && f.namesProtection(part.expr) {
			f.add(part.expr, part.to)
		}
	}
}

// verdict adds the mutants of a boolean that a check or a protection returns.
func (f *finder) verdict(statement *ast.ReturnStmt) {
	if len(statement.Results) == 0 || !f.returnsFromFunction(statement) {
		return
	}
	result := statement.Results[0]
	if f.info.Types[result].Value != nil || !types.Identical(f.info.TypeOf(result), types.Typ[types.Bool]) {
		return
	}
	var parts []operand
	switch name := f.function.Name.Name; {
	case checkName.MatchString(name):
		parts = split(result, toTrue)
	case protectionName.MatchString(name):
		parts = split(result, toFalse)
	}
	for _, part := range parts {
		if !f.testsError(part.expr) {
			f.add(part.expr, part.to)
		}
	}
}

type operand struct {
	expr ast.Expr
	to   change
}

// split returns the smallest changes that move a condition towards a value. Towards false, a || b
// has two. a && b has one, because disabling either operand disables the whole.
func split(condition ast.Expr, to change) []operand {
	switch e := ast.Unparen(condition).(type) {
	case *ast.UnaryExpr:
		opposite := map[change]change{toFalse: toTrue, toTrue: toFalse}
		if inner := split(e.X, opposite[to]); e.Op == token.NOT && len(inner) > 1 {
			return inner
		}
	case *ast.BinaryExpr:
		if e.Op != token.LOR && e.Op != token.LAND {
			break
		}
		var parts []operand
		independent := (e.Op == token.LOR) == (to == toFalse)
		for _, side := range []ast.Expr{e.X, e.Y} {
			if inner := split(side, to); independent || len(inner) > 1 {
				parts = append(parts, inner...)
			}
		}
		if len(parts) > 0 {
			return parts
		}
	}
	return []operand{{condition, to}}
}

func (f *finder) noteRefusals(assignment *ast.AssignStmt) {
	for i, value := range assignment.Rhs {
		variable := f.info.Defs[identOf(assignment.Lhs[i])]
		if variable == nil || variable.Name() == "err" {
			continue
		}
		closure, isClosure := value.(*ast.FuncLit)
		f.refusals[variable] = isClosure && f.onlyRefuses(closure.Body) || isError(variable.Type()) && f.isRefusal(value)
	}
}

func (f *finder) onlyRefuses(body *ast.BlockStmt) bool {
	return len(body.List) == 1 && f.refuses(body.List[0]) && contains(body, func(s *ast.ReturnStmt) bool {
		return len(s.Results) == 1 && isError(f.info.TypeOf(s.Results[0]))
	})
}

// refuses reports whether a statement returns or assigns a refusal.
func (f *finder) refuses(statement ast.Stmt) bool {
	switch s := statement.(type) {
	case *ast.ReturnStmt:
		return slices.ContainsFunc(s.Results, f.isRefusal)
	case *ast.AssignStmt:
		return slices.ContainsFunc(s.Rhs, f.isRefusal)
	}
	return false
}

func (f *finder) isRefusal(value ast.Expr) bool {
	if _, isCall := value.(*ast.CallExpr); !isCall && refusalType.MatchString(fmt.Sprint(f.info.TypeOf(value))) {
		constant := f.info.Types[value].Value
		return constant == nil || constant.String() != "0" && constant.String() != `""`
	}
	return contains(value, func(e ast.Expr) bool {
		switch e := e.(type) {
		case *ast.CallExpr:
			return isError(f.info.TypeOf(e)) && (errorMaker.MatchString(nameOf(e.Fun)) || nameOf(e.Fun) == "JoinFieldErrors")
		case *ast.Ident:
			v, ok := f.info.Uses[e].(*types.Var)
			return ok && isError(v.Type()) && v.Kind() == types.PackageVar || f.refusals[f.info.Uses[e]]
		case *ast.CompositeLit:
			return types.AssignableTo(types.NewPointer(f.info.TypeOf(e)), errorType)
		case *ast.KeyValueExpr:
			return nameOf(e.Key) == "Refused"
		}
		return false
	}) && !contains(value, func(*ast.FuncLit) bool { return true })
}

// checkReturns reports whether a statement ends a check with this value and no error.
func (f *finder) checkReturns(statement ast.Stmt, value string) bool {
	s, ok := statement.(*ast.ReturnStmt)
	if !ok || len(s.Results) == 0 || !checkName.MatchString(f.function.Name.Name) || !f.returnsFromFunction(s) {
		return false
	}
	return nameOf(s.Results[0]) == value && (value == "false" || len(s.Results) == 1 || nameOf(s.Results[len(s.Results)-1]) == "nil")
}

func (f *finder) returnsFromFunction(s *ast.ReturnStmt) bool {
	return !contains(f.function.Body, func(closure *ast.FuncLit) bool { return closure.Pos() < s.Pos() && s.Pos() < closure.End() })
}

func (f *finder) isCheck(call *ast.CallExpr) bool {
	return checkName.MatchString(nameOf(call.Fun)) || f.denying[f.info.Uses[identOf(call.Fun)]]
}

func (f *finder) namesProtection(e ast.Expr) bool {
	return contains(e, f.isCheck) || contains(e, func(id *ast.Ident) bool { return protectionName.MatchString(id.Name) })
}

// testsError reports whether e only compares an error with nil.
func (f *finder) testsError(e ast.Expr) bool {
	comparison, ok := ast.Unparen(e).(*ast.BinaryExpr)
	return ok && isError(f.info.TypeOf(comparison.X)) && nameOf(comparison.Y) == "nil"
}

func (f *finder) isLocalError(id *ast.Ident) bool {
	v, ok := f.info.Uses[id].(*types.Var)
	return ok && isError(v.Type()) && v.Kind() != types.PackageVar && !f.refusals[v]
}

func (f *finder) resultsOf(e ast.Expr) []types.Type {
	tuple, ok := f.info.TypeOf(e).(*types.Tuple)
	if !ok {
		return []types.Type{f.info.TypeOf(e)}
	}
	var results []types.Type
	for v := range tuple.Variables() {
		results = append(results, v.Type())
	}
	return results
}

func (f *finder) add(e ast.Expr, to change) {
	if f.seen[e] {
		return
	}
	f.seen[e] = true
	m := mutant{start: f.fset.Position(e.Pos()), end: f.fset.Position(e.End()), change: to, results: len(f.resultsOf(e))}
	text := types.ExprString(e)
	if to == toNil {
		text = types.ExprString(e.(*ast.CallExpr).Fun) + "()"
	}
	text = strings.Join(strings.Fields(text), " ")
	m.name = fmt.Sprintf("%s.%s: %s => %s", f.name, f.function.Name.Name, text, to)
	f.names[m.name]++
	if n := f.names[m.name]; n > 1 {
		m.name += fmt.Sprintf(" #%d", n)
	}
	f.mutants = append(f.mutants, m)
}

func leaves(statement ast.Stmt) bool {
	switch statement.(type) {
	case *ast.ReturnStmt, *ast.BranchStmt:
		return true
	}
	return false
}

var errorType = types.Universe.Lookup("error").Type()

func isError(t types.Type) bool { return t == errorType }

// identOf returns the last identifier of a name such as a.b.c, or nil.
func identOf(e ast.Expr) *ast.Ident {
	if selector, ok := e.(*ast.SelectorExpr); ok {
		return selector.Sel
	}
	id, _ := e.(*ast.Ident)
	return id
}

func nameOf(e ast.Expr) string {
	if id := identOf(e); id != nil {
		return id.Name
	}
	return ""
}

func contains[N ast.Node](root ast.Node, matches func(N) bool) bool {
	for node := range ast.Preorder(root) {
		if n, ok := node.(N); ok && matches(n) {
			return true
		}
	}
	return false
}
