package architecture_test

import (
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"io/fs"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
)

// top is the folder of the module.
const top = "../../.."

// cliDir holds the packages of the command line.
const cliDir = "cmd/serasi/internal/"

// sideBySide calls etcd's API. It is no part of the program.
const sideBySide = "cmd/tools/sidebyside"

// fences gives a library the only features it may be used in, so that replacing it
// touches those features only. A path stands for itself and all below it.
// node/platform/telemetry uses gRPC because its exporter takes roots in no other form.
var fences = map[string][]string{
	"go.etcd.io/bbolt":                    {"node/platform/store", "replication/internal/fsm", "replication/internal/disk", "replication/pages"},
	"github.com/hashicorp/raft":           {"replication", "replication/internal/...", "node/tests/nodetest"}, // there to attack it
	"github.com/hashicorp/raft-wal":       {"replication/internal/storage"},
	"github.com/tidwall/btree":            {"node/platform/store", "node/domain/domaintest"},
	"github.com/hashicorp/memberlist":     {"federation"},
	"google.golang.org/grpc":              {"federation/rpc", "federation/federationpb", "node/platform/telemetry", sideBySide},
	"google.golang.org/protobuf":          {"federation/rpc", "federation/federationpb", sideBySide},
	"github.com/danielgtaylor/huma/v2":    {"node/api/staffapi", "node/api/partnerapi"},
	"github.com/prometheus/client_golang": {"node/cluster/health"},
	"github.com/hashicorp/go-metrics":     {"node/cluster/health"},
	"github.com/pquerna/otp":              {}, // tests use it as the app
	"golang.org/x/crypto/argon2":          {"node/platform/access", "node/platform/vault"},
	"github.com/RoaringBitmap/roaring/v2": {"node/cases/search", "node/office/caselist"},
	"github.com/hashicorp/golang-lru/v2":  {"node/web"},
	"github.com/a-h/templ":                {"node/web/..."},
	"github.com/nicksnyder/go-i18n/v2":    {"node/web/i18n"},
	"github.com/yuin/goldmark":            {"node/web/handbook"},
	"github.com/evanw/esbuild":            {"node/web/gen"},
	"github.com/andybalholm/brotli":       {"node/web/gen"},
	"filippo.io/age":                      {"node/platform/store", "node/platform/recoverykey"},
	"github.com/xuri/excelize/v2":         {}, // tests read workbooks with it
	"github.com/santhosh-tekuri":          {"node/tests/nodetest/answerschema"},
	"rsc.io/qr":                           {"node/web/ui", cliDir + "cli/terminal"},
	"github.com/alexedwards/scs/v2":       {"node/platform/access"},
	"go.opentelemetry.io/otel":            {"node/platform/telemetry"},
	"golang.org/x/crypto/acme":            {"node/server/httpserver"},
	"github.com/miekg/dns":                {"node/server/httpserver", "node/tests/nodetest/zone"},
	"github.com/cloudflare/circl":         {"node/cases/familytracing/oprf"},
	"crypto/hpke":                         {"node/referrals/handoff", "node/referrals/handoff/internal/packet/envelope", "node/referrals/handoff/internal/packet/sealkeys"},
	"github.com/google/go-tpm":            {cliDir + "host/rootkey"},
	"github.com/google/uuid":              {"node/api/hsds"},
	"github.com/standard-webhooks":        {"node/api/webhook"},
	"github.com/spf13/cobra":              {"cmd/..."},
	"golang.org/x/text/encoding":          {"node/domain/input/textfile"},
	// It reads the clock, so it is never for the ledger's rules.
	"golang.org/x/time/rate":              {"node/api/apigateway", "node/server/backup/peerbackup", "replication"},
	"golang.org/x/term":                   {cliDir + "cli/terminal", "cmd/serasi-officer"},
	"go.yaml.in/yaml/v3":                  {"node/server/settings"},
	"go.etcd.io/etcd":                     {},
	"github.com/hashicorp/raft-autopilot": {},
	"github.com/hashicorp/raft-boltdb":    {},
}

// pure features run the same everywhere, so they may not touch the world.
var pure = []string{
	"node/domain/...", "node/cases/caseload/noteindex", "node/cluster/membership", "node/office/tasklist",
	"replication/ledger", "replication/participation",
}

// impure are the exceptions from pure. Only tests use them.
var impure = []string{"node/domain/care/medchart/chartcheck"}

func isPure(pkg string) bool { return matchesAny(pure, pkg) && !matchesAny(impure, pkg) }

var world = []string{"os", "net", "math/rand", "math/rand/v2", "crypto/rand", "log", "log/slog", "runtime", "syscall", "unsafe"}

// It reads the files itself: `go list` in a child process would be invisible to
// the test cache, and a broken plan would pass from cache.
func TestFloors(t *testing.T) {
	for _, part := range []string{"cmd", "node", "federation", "replication"} {
		err := filepath.WalkDir(filepath.Join(top, part), func(path string, _ fs.DirEntry, err error) error {
			if err != nil || filepath.Ext(path) != ".go" || strings.HasSuffix(path, "_test.go") {
				return err
			}
			feature, err := filepath.Rel(top, filepath.Dir(path))
			if err != nil {
				return err
			}
			file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.SkipObjectResolution|parser.ParseComments)
			if err != nil {
				return err
			}
			for _, fault := range faults(filepath.ToSlash(feature), file) {
				t.Errorf("%s: %s", path, fault)
			}
			return nil
		})
		if err != nil {
			t.Fatal(err)
		}
	}
}

// A rule that never fails may not be looking.
func TestFloorsNoticeFaults(t *testing.T) {
	tests := map[string]struct{ feature, src string }{
		"an arrow up":             {"replication", `package p; import _ "serasi/node/platform/store"`},
		"an arrow sideways":       {"node/api/staffapi", `package p; import _ "serasi/node/platform/store"`},
		"pages of another area":   {"node/web/cases/letterui", `package p; import _ "serasi/node/web/office/reportui"`},
		"a library out":           {"node/api/staffapi", `package p; import _ "go.etcd.io/bbolt"`},
		"a part of a library out": {"node/api/staffapi", `package p; import _ "google.golang.org/grpc/codes"`},
		"a pure room's dice":      {"replication/ledger", `package p; import _ "crypto/rand"`},
		"a pure room's clock":     {"node/domain", `package p; import "time"; var now = time.Now()`},
		"a pure room's goroutine": {"replication/ledger", `package p; func f() { go f() }`},
		"an exit inside":          {"node/platform/store", `package p; import "os"; func f() { os.Exit(1) }`},
		"an init":                 {"node/platform/store", `package p; func init() {}`},
		"a second name for Node":  {"node/server", `package p; type door struct{ n *Node }`},
		"a Node among others":     {"node/server", `package p; type machine struct{ *Node; version string }`},
		"a type made of Member":   {"node/server/member", `package p; type own Member`},
		"a wrapped Member":        {"node/server", `package p; type own struct{ m *member.Member }`},
		"a wrapped runtime":       {"node/server/member", `package p; type gate struct{ c *FederationRuntime }`},
		"a second opener":         {"node/server/member", `package p; var db, _ = store.Open(c)`},
	}
	for name, tt := range tests {
		t.Run(name, func(t *testing.T) {
			file, err := parser.ParseFile(token.NewFileSet(), "p.go", tt.src, parser.SkipObjectResolution)
			if err != nil {
				t.Fatal(err)
			}
			if len(faults(tt.feature, file)) == 0 {
				t.Errorf("not noticed: %s", tt.src)
			}
		})
	}
}

// TestEveryFeatureSaysItsJob asks each package for a comment that says what it is
// for.
func TestEveryFeatureSaysItsJob(t *testing.T) {
	for feature := range importGraph(t) {
		said := false
		files, err := filepath.Glob(filepath.Join(top, filepath.FromSlash(feature), "*.go"))
		if err != nil || len(files) == 0 {
			t.Errorf("%s: no such room", feature)
			continue
		}
		for _, path := range files {
			file, err := parser.ParseFile(token.NewFileSet(), path, nil, parser.PackageClauseOnly|parser.ParseComments)
			if err != nil {
				t.Fatal(err)
			}
			said = said || file.Doc != nil && len(file.Doc.Text()) > 40
		}
		if !said {
			t.Errorf("%s: no package comment says its job", feature)
		}
	}
}

// What the documents say is held up by tests, and the tests exist.
func TestNamedTestsExist(t *testing.T) {
	have, named := map[string]bool{}, 0
	var pages []string
	err := filepath.WalkDir(top, func(path string, _ fs.DirEntry, err error) error {
		if err != nil || !strings.HasSuffix(path, "_test.go") {
			if filepath.Ext(path) == ".md" {
				pages = append(pages, path)
			}
			return err
		}
		src, err := os.ReadFile(path)
		for _, m := range regexp.MustCompile(`(?m)^func (Test\w+)\(`).FindAllSubmatch(src, -1) {
			have[string(m[1])] = true
		}
		return err
	})
	if err != nil {
		t.Fatal(err)
	}
	for _, path := range pages {
		page, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		for _, name := range regexp.MustCompile("`(Test\\w+)`").FindAllSubmatch(page, -1) {
			if named++; !have[string(name[1])] {
				t.Errorf("%s names %s, which does not exist", path, name[1])
			}
		}
	}
	if named < 40 {
		t.Errorf("only %d tests are named: the search does not look where they are", named)
	}
}

func faults(feature string, file *ast.File) (all []string) {
	for _, spec := range file.Imports {
		imp, err := strconv.Unquote(spec.Path.Value)
		if err != nil {
			all = append(all, err.Error())
			continue
		}
		all = append(all, importFaults(feature, imp)...)
	}
	if isPure(feature) {
		all = append(all, impurities(feature, file)...)
	}
	return slices.Concat(all, habits(feature, file), secondNames(feature, file))
}

func importFaults(feature, imp string) (all []string) {
	if ours, is := strings.CutPrefix(imp, "serasi/"); is {
		return layerFaults(feature, ours)
	}
	for lib, features := range fences {
		if (imp == lib || strings.HasPrefix(imp, lib+"/")) && !matchesAny(features, feature) {
			all = append(all, fmt.Sprintf("%s is only for %v", imp, features))
		}
	}
	if isPure(feature) && slices.Contains(world, imp) {
		all = append(all, fmt.Sprintf("%s is pure and must not import %s", feature, imp))
	}
	return all
}

// impurities finds what would make a pure feature differ from run to run.
func impurities(feature string, file *ast.File) (all []string) {
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.SelectorExpr:
			pkg, ok := n.X.(*ast.Ident)
			if ok && pkg.Name == "time" && slices.Contains([]string{"Now", "Since", "Until", "After", "Sleep", "Tick", "NewTimer"}, n.Sel.Name) {
				all = append(all, feature+" is pure and must not read a clock")
			}
		case *ast.GoStmt:
			all = append(all, feature+" is pure and must not start a goroutine")
		}
		return true
	})
	return all
}

// habits finds what no room may do: end the process (only cmd does), open the
// database (only node/server/datadir does), or run code by being imported.
func habits(feature string, file *ast.File) (all []string) {
	generated := ast.IsGenerated(file)
	ast.Inspect(file, func(n ast.Node) bool {
		switch n := n.(type) {
		case *ast.SelectorExpr:
			pkg, ok := n.X.(*ast.Ident)
			exits := ok && (pkg.Name == "os" && n.Sel.Name == "Exit" || pkg.Name == "log" && strings.HasPrefix(n.Sel.Name, "Fatal"))
			if exits && !strings.HasPrefix(feature, "cmd/") {
				all = append(all, feature+" must not end the process: return the error")
			}
			if call := types.ExprString(n); (call == "store.Open" || call == "store.Restore") &&
				feature != "node/server/datadir" && feature != "node/tests/nodetest" {
				all = append(all, feature+" must not open the database: take a *datadir.Folder")
			}
		case *ast.FuncDecl:
			if n.Recv == nil && n.Name.Name == "init" && !generated {
				all = append(all, feature+" must not have an init function: a list in the room that wires")
			}
		}
		return true
	})
	return all
}

// secondNames finds a type that holds the whole Node or Member of its own feature, or
// that only wraps a Member or a Connection. Such a type reaches everything, so a
// reader cannot tell what it needs.
func secondNames(feature string, file *ast.File) (all []string) {
	whole, checked := map[string]string{"node/server": "Node", "node/server/member": "Member"}[feature]
	ast.Inspect(file, func(n ast.Node) bool {
		spec, ok := n.(*ast.TypeSpec)
		if !ok {
			return checked
		}
		parts := []*ast.Field{{Type: spec.Type}}
		if s, ok := spec.Type.(*ast.StructType); ok {
			parts = s.Fields.List
		}
		for _, part := range parts {
			name := strings.TrimPrefix(types.ExprString(part.Type), "*")
			wraps := len(parts) == 1 && slices.Contains([]string{"member.Member", "member.FederationRuntime", "FederationRuntime"}, name)
			if name == whole || wraps {
				all = append(all, fmt.Sprintf("%s is a second name for %s: give it only what it needs", spec.Name, name))
			}
		}
		return true
	})
	return all
}
