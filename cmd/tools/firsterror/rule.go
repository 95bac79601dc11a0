package main

import (
	"go/ast"
	"go/types"
	"regexp"
	"slices"
)

// The calls that may follow an error. Each pattern matches the end of what stands before the parenthesis.
var (
	// With arguments, these names mean something else, such as closing a case.
	releases = regexp.MustCompile(`\b(?i:close|shut|shutdown|stop|stopAll|tearDown|cancel|rollback|undo|discard|sync|flush)$`)
	removes  = regexp.MustCompile(`^os\.Remove(All)?$|\.Drop(Blob|Packet)$`)
	// The first word of a check or a read.
	looks = regexp.MustCompile(`\b(?i:check|may|is|has|not|verify|validate|read|load|get|find|view|decode|parse|unmarshal)([A-Z]\w*)?$`)
	// Checks and reads with other names.
	judges = regexp.MustCompile(`\b(?i:writable|editable|assignable|stale|setting|roomLeft|stillOpen)$`)
	// What makes or returns an error.
	reports = regexp.MustCompile(`^(errors\.\w+|cmp\.Or|context\.Cause)$|\b(Because|JoinFieldErrors|Err|Errorf?|err([A-Z]\w*)?)$`)
)

var errorName = regexp.MustCompile(`^(err\d*|err[A-Z]\w*|\w+Err|failed)$`)

// lateWrites returns the calls that may write and that follow another argument of errors.Join, or of a cmp.Or of errors.
func lateWrites(file *ast.File) (found []*ast.CallExpr) {
	if ast.IsGenerated(file) {
		return nil
	}
	ast.PreorderStack(file, nil, func(n ast.Node, parents []ast.Node) bool {
		call, ok := n.(*ast.CallExpr)
		if !ok || !combinesErrors(call, parents) {
			return true
		}
		for i, arg := range call.Args {
			if later, ok := ast.Unparen(arg).(*ast.CallExpr); ok && i > 0 && mayWrite(later) {
				found = append(found, later)
			}
		}
		return true
	})
	return found
}

func mayWrite(call *ast.CallExpr) bool {
	name := types.ExprString(call.Fun)
	if releases.MatchString(name) && len(call.Args) == 0 {
		return false
	}
	return !removes.MatchString(name) && !looks.MatchString(name) && !judges.MatchString(name) && !reports.MatchString(name)
}

// combinesErrors tells errors from the defaults and comparisons for which cmp.Or is used too.
func combinesErrors(call *ast.CallExpr, parents []ast.Node) bool {
	switch types.ExprString(call.Fun) {
	case "errors.Join":
		return true
	case "cmp.Or":
		return slices.ContainsFunc(call.Args, isNamedError) || isUsedAsError(call, parents)
	}
	return false
}

func isNamedError(e ast.Expr) bool {
	name, ok := e.(*ast.Ident)
	return ok && errorName.MatchString(name.Name)
}

func isUsedAsError(value ast.Expr, parents []ast.Node) bool {
	last := len(parents) - 1
	switch parent := parents[last].(type) {
	case *ast.AssignStmt:
		i := slices.Index(parent.Rhs, value)
		return i >= 0 && isNamedError(parent.Lhs[i])
	case *ast.ReturnStmt:
		return parent.Results[len(parent.Results)-1] == value && returnsError(parents)
	case *ast.CallExpr:
		return combinesErrors(parent, parents[:last])
	}
	return false
}

// returnsError reports whether the last result of the innermost function is an error.
func returnsError(parents []ast.Node) bool {
	var results *ast.FieldList
	for _, parent := range parents {
		switch function := parent.(type) {
		case *ast.FuncDecl:
			results = function.Type.Results
		case *ast.FuncLit:
			results = function.Type.Results
		}
	}
	return results.NumFields() > 0 && types.ExprString(results.List[len(results.List)-1].Type) == "error"
}
