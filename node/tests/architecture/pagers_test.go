package architecture_test

import (
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"serasi/testdata/sourcefiles"
)

// A feature that looks into a cursor has a pager of its own, and those lost rows when the list changed.
func TestOnlyListingReadsACursor(t *testing.T) {
	exempt := []string{
		"cases/search",   // it has sort keys of its own
		"server/monitor", // its cursor is an event of the ledger

		"referrals/handoff/internal/record", // its cursor is a position in the feed of changes, and no page of a list
	}
	for feature := range importGraph(t) {
		name, ours := strings.CutPrefix(feature, "node/")
		if !ours || name == "domain/data/paging" || slices.Contains(exempt, name) {
			continue
		}
		for _, path := range sourcefiles.WithoutTests(t, filepath.Join(top, feature, "*.go")) {
			file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution)
			if err != nil {
				t.Fatal(err)
			}
			for _, found := range cursorsRead(file) {
				t.Errorf("%s: %s: give the cursor to paging.Cut", path, found)
			}
		}
	}
}

func TestAPagerByHandIsNoticed(t *testing.T) {
	for src, noticed := range map[string]bool{
		`strconv.Atoi(cmp.Or(q.Cursor, "0"))`:   true,
		`strconv.Atoi(v.Query("dari"))`:         true,
		`string(r.ID) == q.Cursor`:              true,
		`key > cursor`:                          true,
		`q.Cursor != ""`:                        false,
		`paging.Cut(all, key, cursor, q.Limit)`: false,
	} {
		expr, err := parser.ParseExpr(src)
		if err != nil || len(cursorsRead(expr)) > 0 != noticed {
			t.Errorf("%s is noticed: %v; %v", src, !noticed, err)
		}
	}
}

var (
	isCursor  = regexp.MustCompile(`^(cursor|\w+\.Cursor|v\.Query\("dari"\))$`)
	readsText = regexp.MustCompile(`^(len|(strconv|strings|slices|cmp)\.\w+|fmt\.Sscan\w*|\w+\.MatchString)$`)
)

// cursorsRead finds where a cursor is compared with anything but "", or taken apart.
func cursorsRead(root ast.Node) (found []string) {
	cursor := func(e ast.Expr) bool { return isCursor.MatchString(types.ExprString(e)) }
	ast.Inspect(root, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.BinaryExpr:
			if n.Op != token.ADD && (cursor(n.X) || cursor(n.Y)) && types.ExprString(n.Y) != `""` {
				found = append(found, types.ExprString(n))
			}
		case *ast.CallExpr:
			if readsText.MatchString(types.ExprString(n.Fun)) && slices.ContainsFunc(n.Args, cursor) {
				found = append(found, types.ExprString(n))
			}
		}
		return true
	})
	return found
}
