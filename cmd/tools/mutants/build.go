package main

import (
	"bytes"
	"cmp"
	"encoding/json"
	"fmt"
	"go/ast"
	"go/importer"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// A source is a type-checked package without its tests.
type source struct {
	importPath, name, dir string
	fset                  *token.FileSet
	files                 []*ast.File
	info                  *types.Info
}

// tested returns the package whose tests judge the mutants of s. A part of a feature, under node/LAYER/NAME/internal,
// is tested through that feature. The tests of privacy lie in access, whose accounts and restores they need.
func (s *source) tested() (importPath, dir string) {
	if node, isPrivacy := strings.CutSuffix(s.importPath, "/cases/privacy"); isPrivacy {
		return node + "/platform/access", filepath.Join(s.dir, "..", "..", "platform", "access")
	}
	feature, part, isPart := strings.Cut(s.importPath, "/internal/")
	if !isPart || !strings.Contains(feature, "/node/") {
		return s.importPath, s.dir
	}
	return feature, filepath.Clean(strings.TrimSuffix(s.dir, filepath.Join("internal", part)))
}

func (s *source) functions(yield func(*ast.FuncDecl) bool) {
	for _, file := range s.files {
		for _, declaration := range file.Decls {
			if f, ok := declaration.(*ast.FuncDecl); ok && f.Body != nil && !yield(f) {
				return
			}
		}
	}
}

func goCommand(args ...string) ([]byte, error) {
	var stderr bytes.Buffer
	cmd := exec.Command("go", args...)
	cmd.Stderr = &stderr
	out, err := cmd.Output()
	if err != nil {
		return nil, fmt.Errorf("go %s: %w\n%s", args[0], err, &stderr)
	}
	return out, nil
}

func load(patterns []string) ([]*source, error) {
	list := []string{"list", "-deps", "-export", "-json=ImportPath,Name,Dir,Export,GoFiles,DepOnly"}
	out, err := goCommand(append(list, patterns...)...)
	if err != nil {
		return nil, err
	}
	fset := token.NewFileSet()
	exports := map[string]string{}
	open := func(path string) (io.ReadCloser, error) { return os.Open(exports[path]) }
	config := types.Config{Importer: importer.ForCompiler(fset, "gc", open)}
	var sources []*source
	for decoder := json.NewDecoder(bytes.NewReader(out)); decoder.More(); {
		var listed struct {
			ImportPath, Name, Dir, Export string
			GoFiles                       []string
			DepOnly                       bool
		}
		if err := decoder.Decode(&listed); err != nil {
			return nil, err
		}
		exports[listed.ImportPath] = listed.Export
		if listed.DepOnly {
			continue
		}
		src := &source{importPath: listed.ImportPath, name: listed.Name, dir: listed.Dir, fset: fset}
		if err := src.parse(listed.GoFiles, config); err != nil {
			return nil, err
		}
		sources = append(sources, src)
	}
	return sources, nil
}

func (s *source) parse(names []string, config types.Config) error {
	for _, name := range names {
		file, err := parser.ParseFile(s.fset, filepath.Join(s.dir, name), nil, parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		s.files = append(s.files, file)
	}
	s.info = &types.Info{
		Types: map[ast.Expr]types.TypeAndValue{},
		Defs:  map[*ast.Ident]types.Object{},
		Uses:  map[*ast.Ident]types.Object{},
	}
	_, err := config.Check(s.importPath, s.fset, s.files, s.info)
	return err
}

// switches is added to the mutated package. MUTANT is the index of the mutant that is switched on.
// In the folder MUTANT_REACHED, a file is made for each mutant that would have changed a value.
const switches = `package %s

import (
	_os "os"
	_strconv "strconv"
	_atomic "sync/atomic"
)

var (
	_active, _folder = _os.Getenv("MUTANT"), _os.Getenv("MUTANT_REACHED")
	_reached         [%d]_atomic.Bool
)

func _mutant(id int) bool {
	if _folder != "" && !_reached[id].Swap(true) {
		if err := _os.WriteFile(_folder+"/"+_strconv.Itoa(id), nil, 0o600); err != nil {
			panic(err)
		}
	}
	return _active != "" && _active == _strconv.Itoa(id)
}

func _false(value bool, id int) bool { return value && !_mutant(id) }
func _true(value bool, id int) bool  { return value || _mutant(id) }

func _nil(err error, id int) error {
	if err != nil && _mutant(id) {
		return nil
	}
	return err
}
`

// tupleSwitch is _nil for a call with n results. Go allows no further argument beside such a call.
func tupleSwitch(n int) string {
	var typeNames, parameters, values string
	for i := range n - 1 {
		typeNames += fmt.Sprintf("T%d,", i)
		parameters += fmt.Sprintf("v%d T%[1]d,", i)
		values += fmt.Sprintf("v%d,", i)
	}
	result := "func(id int) (" + typeNames + "error)"
	return fmt.Sprintf("func _nil%d[%s any](%s err error) %s { return %[4]s { return %s _nil(err, id) } }\n",
		n, strings.TrimSuffix(typeNames, ","), parameters, result, values)
}

// instrument returns the files of a package with a switch around each mutant. No line moves.
func instrument(src *source, mutants []mutant) (map[string][]byte, error) {
	type insertion struct {
		offset, otherEnd int
		text             string
	}
	insertions := map[string][]insertion{}
	mostResults := 1
	for id, m := range mutants {
		before, after := fmt.Sprintf(" _%s(", m.change), fmt.Sprintf(", %d)", id)
		if m.results > 1 {
			before, after = fmt.Sprintf(" _nil%d(", m.results), fmt.Sprintf(")(%d)", id)
		}
		mostResults = max(mostResults, m.results)
		insertions[m.start.Filename] = append(insertions[m.start.Filename],
			insertion{m.start.Offset, m.end.Offset, before}, insertion{m.end.Offset, m.start.Offset, after})
	}
	added := fmt.Sprintf(switches, src.name, len(mutants))
	for n := 2; n <= mostResults; n++ {
		added += tupleSwitch(n)
	}
	files := map[string][]byte{filepath.Join(src.dir, "mutant_switches.go"): []byte(added)}
	for name, list := range insertions {
		text, err := os.ReadFile(name)
		if err != nil {
			return nil, err
		}
		// From the end of the file, and so that switches at the same offset nest.
		slices.SortFunc(list, func(a, b insertion) int { return cmp.Or(b.offset-a.offset, a.otherEnd-b.otherEnd) })
		for _, in := range list {
			text = slices.Insert(text, in.offset, []byte(in.text)...)
		}
		files[name] = text
	}
	return files, nil
}

// build compiles one test binary with all mutants of a package into the folder work.
func build(src *source, mutants []mutant, work string) (binary string, err error) {
	files, err := instrument(src, mutants)
	if err != nil {
		return "", err
	}
	replace := map[string]string{}
	for name, text := range files {
		replace[name] = filepath.Join(work, filepath.Base(name))
		if err := os.WriteFile(replace[name], text, 0o600); err != nil {
			return "", err
		}
	}
	text, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		return "", err
	}
	overlay := filepath.Join(work, "overlay.json")
	if err := os.WriteFile(overlay, text, 0o600); err != nil {
		return "", err
	}
	binary = filepath.Join(work, "mutants.test")
	tested, _ := src.tested()
	_, err = goCommand("test", "-c", "-vet=off", "-ldflags=-s", "-overlay", overlay, "-o", binary, tested)
	return binary, err
}
