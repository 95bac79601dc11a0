package ui_test

import (
	"os"
	"strings"
	"testing"
)

// HTML forbids a role on the rows and cells of a table: they have theirs already.
func TestTablesNameNoRole(t *testing.T) {
	source, err := os.ReadFile("tables.templ")
	if err != nil || strings.Contains(string(source), "role=") {
		t.Errorf("tables.templ gives an element a role (%v)", err)
	}
}
