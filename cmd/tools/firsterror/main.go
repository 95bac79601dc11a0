// Firsterror refuses a write in a later argument of cmp.Or or errors.Join. Go evaluates every argument, so such
// a write runs even after an earlier argument has refused or failed.
//
//	go run ./cmd/tools/firsterror REVISION
//
// It checks the lines that are new since REVISION, except in tests and generated files. A moved line is not new.
//
// It reads only the syntax of the changed files, and so goes by names: a call counts as a write unless it is
// named like a clean-up, a check or a read. rule.go lists those names. Steps that must all run, whatever
// fails, get a statement each, and their errors are joined afterwards.
package main

import (
	"bytes"
	"errors"
	"fmt"
	"go/parser"
	"go/token"
	"go/types"
	"io"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

func main() {
	if len(os.Args) != 2 {
		fmt.Fprintln(os.Stderr, "usage: firsterror REVISION")
		os.Exit(2)
	}
	if err := run(os.Stdout, ".", os.Args[1]); err != nil {
		fmt.Fprintln(os.Stderr, "firsterror:", err)
		os.Exit(1)
	}
}

var errFound = errors.New("return at the first error; go doc ./cmd/tools/firsterror explains the rule")

// run prints the findings in the work tree at root. If there are any, it returns errFound.
func run(out io.Writer, root, revision string) error {
	changed, err := changesSince(root, revision)
	if err != nil {
		return err
	}
	var result error
	for _, path := range slices.Sorted(maps.Keys(changed.added)) {
		source, err := os.ReadFile(filepath.Join(root, path))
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
		lines := strings.Split(string(source), "\n")
		for _, call := range lateWrites(file) {
			at := positions.PositionFor(call.Pos(), false)
			if changed.isNew(path, lines[at.Line-1]) {
				fmt.Fprintf(out, "%s: %s runs even if an earlier argument is an error\n", at, types.ExprString(call.Fun))
				result = errFound
			}
		}
	}
	return result
}

// changes holds lines without their indentation.
type changes struct {
	added   map[string]map[string]bool // by path
	removed map[string]bool            // from any file
}

func (c changes) add(path, line string) {
	if c.added[path] == nil {
		c.added[path] = map[string]bool{}
	}
	c.added[path][strings.TrimSpace(line)] = true
}

func (c changes) isNew(path, line string) bool {
	line = strings.TrimSpace(line)
	return c.added[path][line] && !c.removed[line]
}

// changesSince compares the work tree with a revision. It includes the files that git does not know yet.
func changesSince(root, revision string) (changes, error) {
	c := changes{added: map[string]map[string]bool{}, removed: map[string]bool{}}
	diff, err := git(root, "diff", "--unified=0", "--no-color", "--no-ext-diff", "--no-prefix", "--no-renames", revision)
	if err != nil {
		return c, err
	}
	var path string
	for line := range strings.Lines(diff) {
		switch {
		case strings.HasPrefix(line, "+++ "):
			path = strings.TrimSpace(line[len("+++ "):])
		case line[0] == '+':
			c.add(path, line[1:])
		case line[0] == '-':
			c.removed[strings.TrimSpace(line[1:])] = true
		}
	}
	untracked, err := git(root, "ls-files", "--others", "--exclude-standard")
	if err != nil {
		return c, err
	}
	for line := range strings.Lines(untracked) {
		path = strings.TrimSpace(line)
		source, err := os.ReadFile(filepath.Join(root, path))
		if err != nil {
			return c, err
		}
		for line := range strings.Lines(string(source)) {
			c.add(path, line)
		}
	}
	return c, nil
}

// git runs a command on the Go files that are not tests.
func git(root string, args ...string) (string, error) {
	command := exec.Command("git", append(args, "--", "*.go", ":!*_test.go")...)
	command.Dir, command.Stderr = root, os.Stderr
	out, err := command.Output()
	if err != nil {
		return "", fmt.Errorf("git %s: %w", args[0], err)
	}
	return string(out), nil
}
