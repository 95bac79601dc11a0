package release_test

import (
	"flag"
	"fmt"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"maps"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"

	"serasi/node/nodetest/release"
	"serasi/testdata/long"
)

var keep = flag.String("release", "", "keep the names of this commit or tag, as make golden does for a new release")

const top = "../../.."

// A program that compiled against a release compiles today. Releases up to 0.6 kept the names of only six packages.
func TestPromisedNamesStay(t *testing.T) {
	long.SkipWithRace(t)
	if *keep != "" {
		if err := os.WriteFile(release.Kept(t, *keep, ".names"), []byte(namesIn(t, release.Source(t, *keep)).String()), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	today := namesIn(t, top)
	for _, name := range release.All(t) {
		for _, broken := range keptNames(t, name).brokenBy(today) {
			t.Errorf("since %s: %s", name, broken)
		}
	}
}

func TestTheGuideNamesThePromisedPackages(t *testing.T) {
	page, err := os.ReadFile(top + "/deploy/guide/integration/go-client.md")
	if err != nil {
		t.Fatal(err)
	}
	for _, pkg := range keptNames(t, release.First).packages() {
		if !strings.Contains(string(page), "`"+pkg+"`") {
			t.Errorf("integration/go-client.md does not name %s", pkg)
		}
	}
}

func keptNames(t *testing.T, commit string) names {
	t.Helper()
	text, err := os.ReadFile(release.Kept(t, commit, ".names"))
	kept := parseNames(string(text))
	if err != nil || len(kept["node"]) < 50 {
		t.Fatalf("the names of %s are not kept: %v", commit, err)
	}
	return kept
}

func TestALostPackageIsNoticed(t *testing.T) {
	was := keptNames(t, release.Previous(t))
	for _, pkg := range []string{"node/web/ui", "node/tests/leaks"} { // the second exports nothing
		today := maps.Clone(was)
		delete(today, pkg)
		if broken := was.brokenBy(today); len(broken) != 1 {
			t.Errorf("without %s: %q", pkg, broken)
		}
	}
}

// A rule that never fails may not be looking.
func TestBrokenNamesAreNoticed(t *testing.T) {
	const before = `package node
		type Case = inner
		type inner struct { Stage stage; base }
		type base struct { ID string }
		type stage uint8
		type Page[T any] struct { Items []T }
		type Store interface { Get(string) error }
		const Limit = 1
		func (inner) Move(stage) error
		func (*inner) Set()
		func (stage) Next() []stage
		func List(ids ...string) Page[Case]`
	for _, tt := range []struct {
		old, new string
		breaks   bool
	}{
		{"inner", "moved", false},
		{"Stage stage;", "Stage stage; More int;", false},
		{"(*inner) Set", "(inner) Set", false},
		{"ids ...", "keys ...", false},
		{"Limit = 1", "Limit = 2", false},
		{"func (inner) Move(stage) error", "", true},
		{"(inner) Move", "(*inner) Move", true},
		{"Move(stage)", "Move(stage, bool)", true},
		{"Stage stage;", "", true},
		{"ID string", "ID int", true},
		{"Next()", "After()", true},
		{"stage uint8", "stage string", true},
		{"Move(stage) error", "Move(other) error; type other uint8; func (other) Next() []other", true},
		{"Items []T", "Items map[int]T", true},
		{"Get(string) error", "Get(string) error; Put()", true},
		{"const Limit", "var Limit", true},
		{"...string", "[]string", true},
	} {
		broken := namesOfSource(t, before).brokenBy(namesOfSource(t, strings.ReplaceAll(before, tt.old, tt.new)))
		if len(broken) > 0 != tt.breaks {
			t.Errorf("%q becomes %q: %q", tt.old, tt.new, broken)
		}
	}
}

func namesOfSource(t *testing.T, source string) names {
	t.Helper()
	files := token.NewFileSet()
	file, err := parser.ParseFile(files, "node.go", source, 0)
	if err != nil {
		t.Fatal(err)
	}
	pkg, err := (&types.Config{IgnoreFuncBodies: true}).Check("serasi/node", files, []*ast.File{file}, nil)
	if err != nil {
		t.Fatal(err)
	}
	all := names{}
	all.addPackage(pkg)
	return parseNames(all.String())
}

// names say what each package has, and each of our types that can be reached from there, by any
// alias, field or result. Such a type is written <package.Name>. It may move or get another
// name, because a program cannot spell it; what it offers must stay.
type names map[string]map[string]string

var ourType = regexp.MustCompile(`<[\w/.]+>`)

func (n names) String() string {
	var b strings.Builder
	for _, owner := range slices.Sorted(maps.Keys(n)) {
		b.WriteString(owner + "\n")
		for _, name := range slices.Sorted(maps.Keys(n[owner])) {
			fmt.Fprintf(&b, "\t%s %s\n", name, n[owner][name])
		}
	}
	return b.String()
}

func parseNames(text string) names {
	n, owner := names{}, ""
	for line := range strings.Lines(text) {
		if name, what, _ := strings.Cut(strings.TrimSpace(line), " "); line[0] == '\t' {
			n[owner][name] = what
		} else {
			owner, n[name] = name, map[string]string{}
		}
	}
	return n
}

// brokenBy walks both from the packages on, side by side, and says what is gone or differs.
func (n names) brokenBy(today names) (broken []string) {
	became := map[string]string{}
	var walk func(was, is, path string)
	walk = func(was, is, path string) {
		if other, seen := became[was]; seen {
			if other != is {
				broken = append(broken, fmt.Sprintf("%s: %s is %s here and %s elsewhere", path, was, is, other))
			}
			return
		}
		became[was] = is
		for _, name := range slices.Sorted(maps.Keys(n[was])) {
			old, now := n[was][name], today[is][name]
			if bare := ourType.ReplaceAllString(old, "<>"); !offers(ourType.ReplaceAllString(now, "<>"), bare) {
				broken = append(broken, fmt.Sprintf("%s.%s was %q and is %q", path, name, old, now))
				continue
			}
			for i, typ := range ourType.FindAllString(old, -1) {
				walk(typ, ourType.FindAllString(now, -1)[i], typ)
			}
		}
		for _, name := range slices.Sorted(maps.Keys(today[is])) {
			if n[was]["_"] == "interface" && n[was][name] == "" {
				broken = append(broken, fmt.Sprintf("%s.%s is new in an interface that programs implement", path, name))
			}
		}
	}
	for _, pkg := range n.packages() {
		if today[pkg] == nil {
			broken = append(broken, "package "+pkg+" is gone")
			continue
		}
		walk(pkg, pkg, pkg)
	}
	return broken
}

func (n names) packages() []string {
	return slices.DeleteFunc(slices.Sorted(maps.Keys(n)), ourType.MatchString)
}

// offers reports whether what is can be used wherever what was could.
func offers(is, was string) bool {
	return is == was || "pointer "+is == was || "promoted "+is == was
}

// namesIn reads the importable packages of a source tree as the compiler has them.
func namesIn(t *testing.T, dir string) names {
	t.Helper()
	const libraries = `{{if and .GoFiles (ne .Name "main")}}{{.ImportPath}} {{.Export}}{{end}}`
	list := exec.CommandContext(t.Context(), "go", "list", "-export", "-f", libraries, "./...")
	list.Dir, list.Stderr = dir, os.Stderr
	out, err := list.Output()
	if err != nil {
		t.Fatal(err)
	}
	compiled := map[string]string{}
	for line := range strings.Lines(string(out)) {
		path, file, _ := strings.Cut(strings.TrimSpace(line), " ")
		compiled[path] = file
	}
	from := importer.ForCompiler(token.NewFileSet(), "gc", func(path string) (io.ReadCloser, error) { return os.Open(compiled[path]) })
	all := names{}
	for path := range compiled {
		if slices.Contains(strings.Split(path, "/"), "internal") {
			continue
		}
		pkg, err := from.Import(path)
		if err != nil {
			t.Fatal(err)
		}
		all.addPackage(pkg)
	}
	return all
}

func (n names) addPackage(pkg *types.Package) {
	has := map[string]string{}
	n[strings.TrimPrefix(pkg.Path(), "serasi/")] = has
	for _, name := range pkg.Scope().Names() {
		if o := pkg.Scope().Lookup(name); o.Exported() {
			kind, _, _ := strings.Cut(types.ObjectString(o, nil), " ") // const, var, type or func
			has[name] = kind + " " + n.spell(o.Type())
		}
	}
}

// addType notes the fields and methods of a type, and under "_" what it is made of.
func (n names) addType(name string, t *types.Named) {
	has := map[string]string{}
	n[name] = has
	switch u := t.Underlying().(type) {
	case *types.Struct:
		has["_"] = "struct"
		n.addFields(has, u, "field ")
	case *types.Interface:
		has["_"] = "interface"
		for m := range u.Methods() {
			if !m.Exported() {
				has["_"] = "sealed interface"
			}
		}
	default:
		has["_"] = n.spell(u)
	}
	for _, receiver := range []struct {
		kind string
		types.Type
	}{{"pointer method ", types.NewPointer(t)}, {"method ", t}} {
		for m := range types.NewMethodSet(receiver.Type).Methods() {
			if m.Obj().Exported() {
				has[m.Obj().Name()] = receiver.kind + n.spell(m.Type())
			}
		}
	}
}

func (n names) addFields(has map[string]string, s *types.Struct, kind string) {
	for f := range s.Fields() {
		if f.Exported() && has[f.Name()] == "" {
			has[f.Name()] = kind + n.spell(f.Type())
		}
	}
	for f := range s.Fields() {
		inner := f.Type().Underlying()
		if p, ok := inner.(*types.Pointer); ok {
			inner = p.Elem().Underlying()
		}
		if inner, ok := inner.(*types.Struct); ok && f.Embedded() {
			n.addFields(has, inner, "promoted field ")
		}
	}
}

// spell writes a type without aliases and names of parameters, and adds those of ours that it meets.
func (n names) spell(t types.Type) string {
	var parts []string
	switch t := types.Unalias(t).(type) {
	case *types.Named:
		name := t.Obj().Name()
		if pkg := t.Obj().Pkg(); pkg != nil {
			name = pkg.Path() + "." + name
		}
		if ours, is := strings.CutPrefix(name, "serasi/"); is {
			if name = "<" + ours + ">"; n[name] == nil {
				n.addType(name, t.Origin())
			}
		}
		for arg := range t.TypeArgs().Types() {
			name += "[" + n.spell(arg) + "]"
		}
		return name
	case *types.TypeParam:
		return fmt.Sprint("T", t.Index())
	case *types.Pointer:
		return "*" + n.spell(t.Elem())
	case *types.Slice:
		return "[]" + n.spell(t.Elem())
	case *types.Array:
		return fmt.Sprintf("[%d]%s", t.Len(), n.spell(t.Elem()))
	case *types.Map:
		return "map[" + n.spell(t.Key()) + "]" + n.spell(t.Elem())
	case *types.Chan:
		return [...]string{types.SendRecv: "chan ", types.SendOnly: "chan<- ", types.RecvOnly: "<-chan "}[t.Dir()] + n.spell(t.Elem())
	case *types.Tuple:
		for v := range t.Variables() {
			parts = append(parts, n.spell(v.Type()))
		}
		return "(" + strings.Join(parts, ", ") + ")"
	case *types.Signature:
		params := n.spell(t.Params())
		if t.Variadic() {
			params = strings.TrimSuffix(params, ")") + "...)"
		}
		return params + " " + n.spell(t.Results())
	case *types.Struct:
		for f := range t.Fields() {
			parts = append(parts, f.Name()+" "+n.spell(f.Type()))
		}
		return "struct{" + strings.Join(parts, "; ") + "}"
	case *types.Interface:
		for m := range t.Methods() {
			parts = append(parts, m.Name()+n.spell(m.Type()))
		}
		return "interface{" + strings.Join(parts, "; ") + "}"
	case *types.Basic:
		return types.Typ[t.Kind()].String() // byte is uint8
	default:
		return t.String()
	}
}
