package architecture_test

import (
	"fmt"
	"go/parser"
	"go/token"
	"io/fs"
	"os"
	"path"
	"slices"
	"strings"
	"testing"
)

// layers is ordered from the bottom. A package may import its own layer and lower ones.
// The longest matching pattern decides, so a new package under node is a feature and needs no entry.
var layers = []struct {
	name     string
	packages []string
}{
	{"network", []string{"federation/..."}},
	{"replication", []string{"replication/..."}},
	{"rules", append([]string{"node/casework/...", "node/membership"}, caseworkParts...)},
	{"services", []string{
		"node/store/...", "node/vault", "node/search", "node/derived", "node/room", "node/loop", "node/peer", "node/once",
		"node/council", "node/settings", "node/trace", "node/trust", "node/client", "node/access",
		"node/internal/durable", "node/internal/docarchive", "node/internal/schedule",
	}},
	{"features", []string{"node/...", "testdata"}},
	{"interfaces", interfacePackages},
	{"runtime", runtimePackages},
	{"commands", []string{"cmd/..."}},
}

var interfacePackages = []string{
	"node/web/...", "node/api/...", "node/partnerapi", "node/fhir", "node/hsds", "node/webhook", "node/doorway",
}

// runtimePackages open the data folder, join the federation and start the other packages.
var runtimePackages = []string{
	"node", "node/folder", "node/member/...", "node/port", "node/backup", "node/keeping/...", "node/housekeeping",
	"node/monitor/...", "node/bench", "node/nodetest/...", "node/internal/repair",
}

// protected names the only packages that may import the keys, the database, the ledger and the network.
var protected = map[string][]string{
	"node/vault": {
		"node", "node/folder", "node/monitor", "node/officer", "node/bench", "node/nodetest",
		"cmd/internal/officercmd", cliDir + "files",
	},
	"node/store": {
		"node", "node/folder", "node/backup", "node/keeping", "node/housekeeping", "node/monitor", "node/nodetest", "node/internal/repair",
	},
	"node/folder": runtimePackages,
	"node/member": runtimePackages,
	"replication": {"node", "node/folder", "node/member", "node/handoff/internal/outbox", "node/monitor", "node/bench", "node/nodetest"},
	"replication/ledger": append([]string{
		"replication/...", "node/handoff/...", "node/internal/journey", "node/national", "node/custody", "node/officer",
	}, runtimePackages...),
	"federation/...": append([]string{"federation/..."}, runtimePackages...),
}

// standalone packages import nothing of ours. Other programs embed the client, sidebyside measures any release,
// and the checkers of reports and medicine charts must share no code with what they check.
var standalone = []string{"node/client", "node/internal/simyear/truth", "node/internal/medchart/chartcheck", sideBySide}

// sharedByPages are the packages under node/web that any area of pages may import.
var sharedByPages = []string{
	"node/web", "node/web/internal/...", "node/web/ui", "node/web/words", "node/web/handbook", "node/web/voice",
}

// matches reads a pattern as the go command does: "a/..." is a and everything below it.
func matches(pattern, pkg string) bool {
	root, isTree := strings.CutSuffix(pattern, "/...")
	return pkg == root || isTree && strings.HasPrefix(pkg, root+"/")
}

func matchesAny(patterns []string, pkg string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool { return matches(pattern, pkg) })
}

func layerOf(pkg string) int {
	found, longest := 0, 0
	for i, layer := range layers {
		for _, pattern := range layer.packages {
			if pattern == pkg {
				return i
			}
			if matches(pattern, pkg) && len(pattern) > longest {
				found, longest = i, len(pattern)
			}
		}
	}
	return found
}

// layerFaults returns the rules that pkg breaks by importing another package of this module.
func layerFaults(pkg, imported string) (all []string) {
	refuse := func(why string) { all = append(all, fmt.Sprintf("%s must not import %s: %s", pkg, imported, why)) }
	if from, to := layerOf(pkg), layerOf(imported); to > from {
		refuse(fmt.Sprintf("the layer %s is above %s", layers[to].name, layers[from].name))
	}
	for pattern, users := range protected {
		if matches(pattern, imported) && !matchesAny(users, pkg) {
			refuse(fmt.Sprintf("it is only for %v", users))
		}
	}
	if slices.Contains(standalone, pkg) {
		refuse("it stands alone")
	}
	isPages := matches("node/web/...", pkg) && pkg != "node/web/internal/webtest"
	if isPages && matches("node/web/...", imported) && !matchesAny(sharedByPages, imported) && !matches(pkg+"/...", imported) {
		refuse("areas of pages share code through node/web/internal")
	}
	if matches("cmd/...", pkg) && matchesAny([]string{"node/access", "node/caseload", "node/handoff"}, imported) {
		refuse("commands reach cases through node/client")
	}
	return all
}

// importGraph maps each package to the packages of this module that it imports outside its tests.
func importGraph(t *testing.T) map[string][]string {
	t.Helper()
	graph := map[string][]string{}
	visit := func(name string, _ fs.DirEntry, err error) error {
		if err != nil || path.Ext(name) != ".go" || strings.HasSuffix(name, "_test.go") {
			return err
		}
		file, err := parser.ParseFile(token.NewFileSet(), path.Join(top, name), nil, parser.ImportsOnly)
		if err != nil {
			return err
		}
		imports := graph[path.Dir(name)]
		for _, spec := range file.Imports {
			if ours, is := strings.CutPrefix(strings.Trim(spec.Path.Value, `"`), "serasi/"); is {
				imports = append(imports, ours)
			}
		}
		graph[path.Dir(name)] = imports
		return nil
	}
	for _, part := range []string{"cmd", "node", "federation", "replication"} {
		if err := fs.WalkDir(os.DirFS(top), part, visit); err != nil {
			t.Fatal(err)
		}
	}
	return graph
}

func TestInterfacesDoNotReachKeysStoreOrLedgerIndirectly(t *testing.T) {
	graph := importGraph(t)
	seen := map[string]bool{}
	var follow func(pkg, chain string)
	follow = func(pkg, chain string) {
		if seen[pkg] {
			return
		}
		seen[pkg] = true
		if slices.Contains([]string{"node/vault", "node/store", "replication"}, pkg) {
			t.Errorf("forbidden chain of imports: %s", chain)
		}
		for _, next := range graph[pkg] {
			follow(next, chain+" → "+next)
		}
	}
	for pkg := range graph {
		if matchesAny(interfacePackages, pkg) {
			follow(pkg, pkg)
		}
	}
	if !seen["node/caseload"] {
		t.Error("the search followed no imports")
	}
}

func TestANewPackageGetsTheRulesOfItsFolder(t *testing.T) {
	for _, tt := range []struct {
		pkg, imported string
		allowed       bool
	}{
		{"node/internal/new", "node/caseload", true},
		{"node/web/new", "node/internal/new", true},
		{"node/casework/new", "node/caseload", false},
		{"node/internal/new", "node/web", false},
		{"node/internal/new", "node", false},
		{"node/internal/new", "node/vault", false},
		{"node/internal/new", "node/store", false},
		{"node/internal/new", "replication/ledger", false},
		{"node/web/new", "node/web/reports", false},
		{"federation/internal/new", "node/casework", false},
		{cliDir + "new", "node/folder", false},
		{cliDir + "new", "node/caseload", false},
	} {
		if faults := layerFaults(tt.pkg, tt.imported); (len(faults) == 0) != tt.allowed {
			t.Errorf("%s importing %s: allowed should be %t, got %q", tt.pkg, tt.imported, tt.allowed, faults)
		}
	}
}

// Nearly every page imports these packages. A feature that they import recompiles all pages at each change.
func TestAChangeToAFeatureDoesNotRecompileAllPages(t *testing.T) {
	shared := []string{"node/web", "node/web/ui", "node/web/words", "node/web/internal/parts", "node/web/internal/format"}
	allowed := []string{"node/caseload/...", "node/letter", "node/directory", "node/courier", "node/training", "node/partner"}
	graph := importGraph(t)
	withCases := reachable(graph, "node/caseload")
	for _, pkg := range shared {
		for imported := range reachable(graph, pkg) {
			isFeature := layers[layerOf(imported)].name == "features"
			if isFeature && !withCases[imported] && !matchesAny(allowed, imported) {
				t.Errorf("%s depends on %s: give it an interface instead, or move the code to a package of fewer pages", pkg, imported)
			}
		}
	}
}

func reachable(graph map[string][]string, from string) map[string]bool {
	seen := map[string]bool{}
	for next := slices.Clone(graph[from]); len(next) > 0; next = next[1:] {
		if pkg := next[0]; !seen[pkg] {
			seen[pkg] = true
			next = append(next, graph[pkg]...)
		}
	}
	return seen
}
