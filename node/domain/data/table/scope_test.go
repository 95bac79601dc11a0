package table_test

import (
	"strings"
	"testing"

	"serasi/node/domain/data/table"
)

func TestEveryTableOfACaseDeclaresItsScope(t *testing.T) {
	if err := table.CheckScopes(table.All()); err != nil {
		t.Error(err)
	}
	err := table.CheckScopes([]table.Table{{Name: "loans", Holds: table.TheCase}})
	if err == nil || !strings.Contains(err.Error(), `"loans"`) {
		t.Errorf("a table without a scope gives %v", err)
	}
}
