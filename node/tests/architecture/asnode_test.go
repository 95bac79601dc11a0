package architecture_test

import (
	"go/ast"
	"go/constant"
	"go/types"
	"maps"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain"
)

// ways around the authorizer, by how the compiler names them. Peek asks the authorizer but leaves no line.
var ways = map[string]string{
	"serasi/node/domain/data/auditbatch.Write": "store",
	"(serasi/node/domain.Store).View":          "store",
	"(serasi/node/domain.Store).Update":        "store",
	"(*serasi/node/platform/store.DB).View":    "store",
	"(*serasi/node/platform/store.DB).Update":  "store",
	"serasi/node/platform/feature.Change":      "store",
	"serasi/node/domain.UnguardedTx":           "node",
	"(serasi/node/domain.Guard).Peek":          "peek",
}

// The node also works while somebody asks: it looks for secret doubles, counts beds, follows a fact.
// A new feature may add work in the background, such as its sweep, and none of these. The Guard's own
// methods are not counted.
const (
	besideRequests = 78
	withoutALine   = 15
)

// A use case gets its rows from a domain.GuardedTx. The files in testdata/asnode list each function
// that takes another way, under a comment that says why. "With an actor" is one that a request can reach.
func TestOnlyTheNodesOwnWorkPassesTheAuthorizer(t *testing.T) {
	beside, unrecorded := 0, 0
	for line := range wantCallersListed(t, ways, filepath.Join("testdata", "asnode", "*.txt")) {
		switch way, in, _ := strings.Cut(line, " "); {
		case strings.HasPrefix(in, "domain.Guard."):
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

// These make a disclosure.DisclosurePermit, or a recipient, that no restriction and no consent can stop.
func TestWhatLeavesUnaskedIsListed(t *testing.T) {
	wantCallersListed(t, map[string]string{
		"serasi/node/domain/disclosure.NothingOfAPerson": "nobody",
		"serasi/node/domain/disclosure.WithoutCase":      "nocase",
		"serasi/node/domain/disclosure.Custodian":        "custodian",
		"serasi/node/domain/disclosure.ThePerson":        "person",
	}, filepath.Join("testdata", "unasked.txt"))
}

func wantCallersListed(t *testing.T, ways map[string]string, lists string) map[string]bool {
	t.Helper()
	listed := map[string]bool{}
	for _, line := range linesOf(t, lists) {
		listed[line] = false
	}
	src := typed(t)
	asked := src.calledForAnActor()
	src.eachUse(func(used types.Object, in string, decl ast.Decl) {
		fn, ok := used.(*types.Func)
		if !ok || ways[fn.FullName()] == "" || strings.HasPrefix(in, "store.") {
			return
		}
		line := ways[fn.FullName()] + " " + in
		if ways[fn.FullName()] == "store" && asked[decl] {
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

// calledForAnActor returns the functions that take an actor, and all that those call in their own feature.
func (s *source) calledForAnActor() map[ast.Decl]bool {
	declared, uses := map[types.Object]ast.Decl{}, map[ast.Decl][]types.Object{}
	var next []ast.Decl
	for _, files := range s.files {
		for _, file := range files {
			for _, decl := range file.Decls {
				if fn, ok := decl.(*ast.FuncDecl); ok {
					declared[s.info.Defs[fn.Name]] = decl
				}
				if s.takesActor(decl) {
					next = append(next, decl)
				}
			}
		}
	}
	s.eachUse(func(used types.Object, in string, decl ast.Decl) {
		if fn, ok := used.(*types.Func); ok && fn.Pkg() != nil && s.featureOf(in) == s.featureOf(fn.Pkg().Name()) {
			uses[decl] = append(uses[decl], fn.Origin())
		}
	})
	called := map[ast.Decl]bool{}
	for ; len(next) > 0; next = next[1:] {
		if decl := next[0]; decl != nil && !called[decl] {
			called[decl] = true
			for _, fn := range uses[decl] {
				next = append(next, declared[fn])
			}
		}
	}
	return called
}

func (s *source) takesActor(decl ast.Decl) bool {
	fn, ok := decl.(*ast.FuncDecl)
	return ok && slices.ContainsFunc(fn.Type.Params.List, func(f *ast.Field) bool {
		return s.info.TypeOf(f.Type) != nil && s.info.TypeOf(f.Type).String() == "serasi/node/domain.Actor"
	})
}

// With any other basis no consent is asked. People name such a basis and say why; these features do it for them.
func TestWhoAsksNoConsentIsListed(t *testing.T) {
	src, found := typed(t), map[string]bool{}
	src.eachNode(func(n ast.Node, in string, _ ast.Decl) {
		call, ok := n.(*ast.CallExpr)
		if !ok || !slices.Contains([]string{"disclosure.Balai", "disclosure.Partner", "disclosure.Office"}, types.ExprString(call.Fun)) {
			return
		}
		if basis := src.info.Types[call.Args[len(call.Args)-1]].Value; basis != nil && constant.StringVal(basis) != string(domain.ByConsent) {
			found[in] = true
		}
	})
	listed := linesOf(t, "testdata/noconsent.txt")
	if got := slices.Sorted(maps.Keys(found)); !slices.Equal(got, slices.Sorted(slices.Values(listed))) {
		t.Errorf("testdata/noconsent.txt must name these, each with its reason: %q", got)
	}
}
