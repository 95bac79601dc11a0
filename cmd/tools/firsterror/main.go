// Firsterror refuses a write in a later argument of cmp.Or or errors.Join. Go evaluates every argument, so such
// a write runs even after an earlier argument has refused or failed.
//
//	go run ./cmd/tools/firsterror
//
// It checks every Go file of the work tree, except tests and generated files.
//
// It reads only their syntax, and so goes by names: a call counts as a write unless it is named like a clean-up,
// a check or a read. rule.go lists those names. Steps that must all run, whatever fails, get a statement each,
// and their errors are joined afterwards.
package main

import (
	"bytes"
	"errors"
	"fmt"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

func main() {
	if len(os.Args) != 1 {
		fmt.Fprintln(os.Stderr, "usage: firsterror")
		os.Exit(2)
	}
	if err := run(os.Stdout, "."); err != nil {
		fmt.Fprintln(os.Stderr, "firsterror:", err)
		os.Exit(1)
	}
}

var errFound = errors.New("return at the first error; go doc ./cmd/tools/firsterror explains the rule")

// run prints the findings in the work tree at root. If there are any, it returns errFound.
func run(out io.Writer, root string) error {
	paths, err := sourceFiles(root)
	if err != nil {
		return err
	}
	var result error
	for _, path := range paths {
		source, err := os.ReadFile(filepath.Join(root, path))
		if errors.Is(err, fs.ErrNotExist) { // git lists a deleted file until the deletion is staged
			continue
		}
		if err != nil {
			return err
		}
		if !bytes.Contains(source, []byte("cmp.Or(")) && !bytes.Contains(source, []byte("errors.Join(")) {
			continue
		}
		positions := token.NewFileSet()
		file, err := parser.ParseFile(positions, path, source, parser.ParseComments|parser.SkipObjectResolution)
		if err != nil {
			return err
		}
		for _, call := range lateWrites(file) {
			at := positions.PositionFor(call.Pos(), false)
			fmt.Fprintf(out, "%s: %s runs even if an earlier argument is an error\n", at, types.ExprString(call.Fun))
			result = errFound
		}
	}
	return result
}

// sourceFiles lists the Go files that are not tests. It includes those that git does not know yet, unless it ignores them.
func sourceFiles(root string) ([]string, error) {
	command := exec.Command("git", "ls-files", "--cached", "--others", "--exclude-standard", "--", "*.go", ":!*_test.go")
	command.Dir, command.Stderr = root, os.Stderr
	out, err := command.Output()
	if err != nil {
		return nil, fmt.Errorf("git ls-files: %w", err)
	}
	var paths []string
	for line := range strings.Lines(string(out)) {
		paths = append(paths, strings.TrimSpace(line))
	}
	slices.Sort(paths)
	return paths, nil
}
