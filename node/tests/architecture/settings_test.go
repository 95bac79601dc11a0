package architecture_test

import (
	"go/ast"
	"go/constant"
	"go/types"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain/data/table"
)

// The store refuses an undeclared setting only when it is written, which may be at a restore years later.
func TestSettingsAreDeclaredWithTheirType(t *testing.T) {
	src, seen := typed(t), 0
	src.eachCall(func(call *ast.CallExpr) {
		id := src.settingID(call)
		if id == "" {
			return
		}
		seen++
		setting, declared := table.SettingOf(id)
		if !declared {
			t.Errorf("%s: setting %q is not declared in package table", src.fset.Position(call.Pos()), id)
		}
		for _, row := range src.rowTypes(call) {
			if !src.fits(row, setting.Row) {
				name := types.TypeString(row, (*types.Package).Name)
				t.Errorf("%s: setting %q is a %s, not a %s", src.fset.Position(call.Pos()), id, setting.Row, name)
			}
		}
	})
	if seen < 150 {
		t.Errorf("only %d uses of settings were seen", seen)
	}
}

// settingID returns the constant with which the id begins, if call reads or writes a row of Settings.
func (s *source) settingID(call *ast.CallExpr) string {
	fun := types.ExprString(call.Fun)
	namesTable := slices.ContainsFunc(call.Args, func(arg ast.Expr) bool { return types.ExprString(arg) == "table.Settings" })
	asksFolder := strings.HasSuffix(fun, "Setting") && s.isFolderMethod(call)
	if !namesTable && !asksFolder {
		return ""
	}
	id := ""
	for _, arg := range call.Args {
		if sum, ok := arg.(*ast.BinaryExpr); ok {
			arg = sum.X
		}
		if value := s.info.Types[arg].Value; value != nil && value.Kind() == constant.String {
			id = constant.StringVal(value)
		}
	}
	return id
}

func (s *source) isFolderMethod(call *ast.CallExpr) bool {
	method, ok := call.Fun.(*ast.SelectorExpr)
	return ok && s.info.TypeOf(method.X) != nil && s.info.TypeOf(method.X).String() == "*serasi/node/server/datadir.Folder"
}
