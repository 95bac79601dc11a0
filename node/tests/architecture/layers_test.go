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

var interfacePackages = []string{"node/web/...", "node/api/..."}

var featurePackages = []string{"node/cluster/...", "node/cases/...", "node/referrals/...", "node/care/...", "node/office/..."}

// runtimePackages open the data folder, join the federation and start the other packages.
var runtimePackages = []string{"node/server/...", "node/tests/nodetest/..."}

// stoppedNodeCommands create, restore or examine a data folder while its node does not run.
var stoppedNodeCommands = []string{
	cliDir + "bench", cliDir + "demo", cliDir + "host/installer", cliDir + "host/nodeconfig",
	cliDir + "command/backupcmd", cliDir + "command/federationcmd", cliDir + "command/nodecmd", cliDir + "command/restorecmd",
	cliDir + "command/rootkeycmd",
}

// configReaders need only the settings of a node, or the versions of its formats.
var configReaders = []string{"cmd/serasi", cliDir + "cli", cliDir + "command/healthcmd", cliDir + "command/setupcmd"}

// protected names the only packages that may import the keys, the database, the ledger and the network.
var protected = map[string][]string{
	"node/platform/vault": {
		"node/server", "node/server/datadir", "node/server/monitor", "node/cluster/officer", "node/server/bench", "node/tests/nodetest",
		"cmd/internal/officercmd", cliDir + "host/rootkey",
	},
	"node/platform/store": {
		"node/server", "node/server/datadir", "node/server/backup", "node/server/backup/peerbackup", "node/server/housekeeping",
		"node/server/monitor", "node/server/restore", "node/server/restore/repair", "node/tests/nodetest",
	},
	"node/server/datadir": slices.Concat(runtimePackages, stoppedNodeCommands, configReaders),
	"node/server/member":  slices.Concat(runtimePackages, stoppedNodeCommands),
	"replication":         {"node/server", "node/server/datadir", "node/server/member", "node/referrals/handoff/internal/outbox", "node/server/monitor", "node/server/bench", "node/tests/nodetest"},
	"replication/ledger": append([]string{
		"replication/...", "node/referrals/handoff/...", "node/cases/journey", "node/office/report/national", "node/referrals/custody", "node/cluster/officer",
		"node/referrals/flows",
	}, runtimePackages...),
	"federation/...": append([]string{"federation/..."}, runtimePackages...),
}

// standalone packages import nothing of ours. Other programs embed the client, sidebyside measures any release,
// and the checkers of reports and medicine charts must share no code with what they check.
var standalone = []string{"node/client", "node/server/bench/simyear/truth", "node/domain/care/medchart/chartcheck", sideBySide}

// sharedByPages are the packages under node/web that any area of pages may import.
var sharedByPages = []string{
	"node/web", "node/web/parts/...", "node/web/ui", "node/web/i18n", "node/web/handbook",
}

// matches reads a pattern as the go command does: "a/..." is a and everything below it.
func matches(pattern, pkg string) bool {
	root, isTree := strings.CutSuffix(pattern, "/...")
	return pkg == root || isTree && strings.HasPrefix(pkg, root+"/")
}

func matchesAny(patterns []string, pkg string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool { return matches(pattern, pkg) })
}

// layerFaults returns the rules that pkg breaks by importing another package of this module.
func layerFaults(pkg, imported string) (all []string) {
	refuse := func(why string) { all = append(all, fmt.Sprintf("%s must not import %s: %s", pkg, imported, why)) }
	if from, to := layerOf(pkg), layerOf(imported); to > from {
		refuse("a folder imports only those before it in node/README.md")
	}
	for pattern, users := range protected {
		if matches(pattern, imported) && !matchesAny(users, pkg) {
			refuse(fmt.Sprintf("it is only for %v", users))
		}
	}
	sharesTheSimulatedLine := pkg == sideBySide && imported == "node/server/bench/faultproxy" // no node runs it
	if slices.Contains(standalone, pkg) && !sharesTheSimulatedLine {
		refuse("it stands alone")
	}
	isPages := matches("node/web/...", pkg)
	if isPages && matches("node/web/...", imported) && !matchesAny(sharedByPages, imported) && !matches(pkg+"/...", imported) {
		refuse("areas of pages share code through node/web/parts")
	}
	caseServices := []string{
		"node/platform/access", "node/cases/privacy", "node/cases/caseload", "node/cases/caseload/caseforms",
		"node/cases/caseload/registerimport", "node/referrals/handoff",
	}
	if matches("cmd/...", pkg) && matchesAny(caseServices, imported) {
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
		if slices.Contains([]string{"node/platform/vault", "node/platform/store", "replication"}, pkg) {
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
	if !seen["node/cases/caseload"] {
		t.Error("the search followed no imports")
	}
}

func TestANewPackageGetsTheRulesOfItsFolder(t *testing.T) {
	for _, tt := range []struct {
		pkg, imported string
		allowed       bool
	}{
		{"node/care/new", "node/cases/caseload", true},
		{"node/web/new", "node/care/new", true},
		{"node/domain/new", "node/cases/caseload", false},
		{"node/care/new", "node/office/report", false},
		{"node/office/new", "node/care/shift", true},
		{"node/care/new", "node/web", false},
		{"node/server/new", "node/tests/nodetest", false},
		{"node/new", "node/domain", false},
		{"node/care/new", "node/server", false},
		{"node/care/new", "node/platform/vault", false},
		{"node/care/new", "node/platform/store", false},
		{"node/care/new", "replication/ledger", false},
		{"node/web/new", "node/web/office/reportui", false},
		{"federation/internal/new", "node/domain", false},
		{cliDir + "new", "node/server/datadir", false},
		{cliDir + "new", "node/cases/caseload", false},
	} {
		if faults := layerFaults(tt.pkg, tt.imported); (len(faults) == 0) != tt.allowed {
			t.Errorf("%s importing %s: allowed should be %t, got %q", tt.pkg, tt.imported, tt.allowed, faults)
		}
	}
}

// Nearly every page imports these packages. A feature that they import recompiles all pages at each change.
func TestAChangeToAFeatureDoesNotRecompileAllPages(t *testing.T) {
	shared := []string{"node/web", "node/web/ui", "node/web/i18n", "node/web/parts", "node/web/parts/format"}
	allowed := []string{"node/cluster/peer", "node/cases/caseload/...", "node/cases/letter", "node/referrals/directory", "node/cluster/peerqueue", "node/office/training", "node/referrals/partner"}
	graph := importGraph(t)
	withCases := reachable(graph, "node/cases/caseload")
	for _, pkg := range shared {
		for imported := range reachable(graph, pkg) {
			isFeature := matchesAny(featurePackages, imported)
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
