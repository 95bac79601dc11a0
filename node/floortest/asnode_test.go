package floortest_test

import (
	"go/ast"
	"go/types"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// ways around the gate, by how the compiler names them. Peek asks the gate but leaves no line.
var ways = map[string]string{
	"(serasi/node/casework.Store).View":   "store",
	"(serasi/node/casework.Store).Update": "store",
	"(*serasi/node/store.DB).View":        "store",
	"(*serasi/node/store.DB).Update":      "store",
	"serasi/node/room.Change":             "store",
	"serasi/node/casework.AsNode":         "node",
	"(serasi/node/casework.Guard).Peek":   "peek",
}

// The node also works while somebody asks: it looks for secret doubles, counts beds, follows a fact.
// A new room may add work in the background, such as its sweep, and none of these. The Guard's own
// methods are not counted.
const (
	besideRequests = 50
	withoutALine   = 15
)

// A use case gets its rows from a casework.Reader. The files in testdata/asnode list each function
// that takes another way, under a comment that says why.
func TestOnlyTheNodesOwnWorkPassesTheGate(t *testing.T) {
	beside, unrecorded := 0, 0
	for line := range wantCallersListed(t, ways, filepath.Join("testdata", "asnode", "*.txt")) {
		switch way, in, _ := strings.Cut(line, " "); {
		case strings.HasPrefix(in, "casework.Guard."):
		case way == "peek":
			unrecorded++
		case way == "node" || strings.HasSuffix(in, " with an actor"):
			beside++
		}
	}
	if beside != besideRequests || unrecorded != withoutALine {
		t.Errorf("%d functions work for the node while somebody asks, and %d read without a line; they were %d and %d, and may only become fewer",
			beside, unrecorded, besideRequests, withoutALine)
	}
}

// These make a standing.Release, or a recipient, that no restriction and no consent can stop.
func TestWhatLeavesUnaskedIsListed(t *testing.T) {
	wantCallersListed(t, map[string]string{
		"serasi/node/casework/standing.NothingOfAPerson": "nobody",
		"serasi/node/casework/standing.WithoutCase":      "nocase",
		"serasi/node/casework/standing.Custodian":        "custodian",
		"serasi/node/casework/standing.ThePerson":        "person",
	}, filepath.Join("testdata", "unasked.txt"))
}

func wantCallersListed(t *testing.T, ways map[string]string, lists string) map[string]bool {
	t.Helper()
	listed := map[string]bool{}
	files, _ := filepath.Glob(lists) // without them, all is unlisted
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(string(text)) {
			if line = strings.TrimSpace(line); line != "" && line[0] != '#' {
				listed[line] = false
			}
		}
	}
	src := typed(t)
	src.eachUse(func(used types.Object, in string, decl ast.Decl) {
		fn, ok := used.(*types.Func)
		if !ok || ways[fn.FullName()] == "" || strings.HasPrefix(in, "store.") {
			return
		}
		line := ways[fn.FullName()] + " " + in
		if ways[fn.FullName()] == "store" && src.takesActor(decl) {
			line += " with an actor"
		}
		if seen, ok := listed[line]; !ok && !seen {
			t.Errorf("not listed: %s", line)
		}
		listed[line] = true
	})
	for line, seen := range listed {
		if !seen {
			t.Errorf("take it out: %s", line)
		}
	}
	return listed
}

func (s *source) takesActor(decl ast.Decl) bool {
	fn, ok := decl.(*ast.FuncDecl)
	return ok && slices.ContainsFunc(fn.Type.Params.List, func(f *ast.Field) bool {
		return s.info.TypeOf(f.Type) != nil && s.info.TypeOf(f.Type).String() == "serasi/node/casework.Actor"
	})
}
