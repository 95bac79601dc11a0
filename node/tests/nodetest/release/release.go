// Package release gives tests the earlier releases of SERASI: what was kept of each, and its
// source and program out of the history of the project.
package release

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"testing"
)

// root is the top folder of the project, above that in which a test runs.
func root(t testing.TB) string {
	t.Helper()
	dir, err := os.Getwd()
	for ; err == nil && dir != filepath.Dir(dir); dir = filepath.Dir(dir) {
		if _, err := os.Stat(filepath.Join(dir, "go.mod")); err == nil {
			return dir
		}
	}
	t.Fatalf("no go.mod above the test: %v", err)
	return ""
}

// Kept is the path of what is kept of a release: its folder (".tar.zst", up to 0.6 ".tar.gz").
func Kept(t testing.TB, release, ending string) string {
	t.Helper()
	return filepath.Join(root(t), "testdata", "golden", "releases", release+ending)
}

// Folder is the path of the archive with a release's data folders.
func Folder(t testing.TB, release string) string {
	t.Helper()
	found, err := filepath.Glob(Kept(t, release, ".tar.*"))
	if err != nil || len(found) != 1 {
		t.Fatalf("the archives of %s are %q: %v", release, found, err)
	}
	return found[0]
}

// All returns the commit or tag of each release that has left a folder.
func All(t testing.TB) []string {
	t.Helper()
	all, err := filepath.Glob(Kept(t, "*", ".tar.*"))
	if err != nil || len(all) == 0 {
		t.Fatalf("no folder of a release: %v", err)
	}
	for i, path := range all {
		all[i], _, _ = strings.Cut(filepath.Base(path), ".tar.")
	}
	return all
}

// Previous returns the newest release in the guide's table, so it needs no history.
func Previous(t testing.TB) string {
	t.Helper()
	page, err := os.ReadFile(filepath.Join(root(t), "deploy", "guide", "reference", "formats.md"))
	if err != nil {
		t.Fatal(err)
	}
	rows := releaseRow.FindAllSubmatch(page, -1)
	if len(rows) == 0 {
		t.Fatal("formats.md has no table of releases")
	}
	newest := string(rows[len(rows)-1][1])
	if !slices.Contains(All(t), newest) {
		t.Fatalf("release %s has left no folder: run make golden at that commit", newest)
	}
	return newest
}

var releaseRow = regexp.MustCompile("(?m)^[|] [0-9.]+ [|] `([0-9a-f]+)` [|]")

// source returns a folder with the source of a release. Without the history it skips the test.
func source(t testing.TB, release string) string {
	t.Helper()
	dir := t.TempDir()
	const extract = `git -C "$1" archive "$2" -- . ':!testdata/golden/releases' | tar -x -C "$3"`
	fetch := exec.CommandContext(t.Context(), "sh", "-c", extract, "sh", root(t), release, dir)
	if out, err := fetch.CombinedOutput(); err != nil {
		t.Skipf("not tried, for want of the history of the project: %s (%s)", t.Name(), out)
	}
	return dir
}

// A Builder builds each release once for all tests of a process. Two go commands that run side by side would
// both compile all of it.
type Builder struct {
	Dir string // holds the programs, so it must outlive the tests

	mu sync.Mutex
}

// Program returns the path of the test's own copy of a release's program. Building it takes minutes until Go has
// the release in its cache, so only a long test should ask.
func (b *Builder) Program(t testing.TB, release string) string {
	t.Helper()
	b.mu.Lock()
	defer b.mu.Unlock()
	built, own := filepath.Join(b.Dir, release), filepath.Join(t.TempDir(), "serasi")
	if _, err := os.Stat(built); err != nil {
		buildProgram(t, release, built)
	}
	// If this process wrote the copy, a child that another test starts meanwhile could keep it open, and it would not run.
	if out, err := exec.CommandContext(t.Context(), "cp", built, own).CombinedOutput(); err != nil {
		t.Fatalf("copy %s: %v\n%s", release, err, out)
	}
	return own
}

func buildProgram(t testing.TB, release, path string) {
	t.Helper()
	dir := source(t, release)
	committed, err := exec.CommandContext(t.Context(), "git", "-C", root(t), "show", "--no-patch", "--format=%cI", release).Output()
	if err != nil {
		t.Fatalf("the date of %s: %v", release, err)
	}
	flags := "-s -w -X main.version=" + release + " -X main.committed=" + strings.TrimSpace(string(committed))
	// A release runs for seconds in a test, so optimising it would cost more than it saves. The libraries stay as the cache has them.
	const unoptimised = "-gcflags=serasi/...=-dwarf=false -N -l"
	build := exec.CommandContext(t.Context(), "go", "build", "-trimpath", unoptimised, "-ldflags", flags, "-o", path, "./cmd/serasi")
	build.Dir, build.Env = dir, append(os.Environ(), "CGO_ENABLED=0")
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("build %s: %v\n%s", release, err, out)
	}
}

// Packages runs `make dist` of a release for amd64, and returns the folder that it fills.
func Packages(t testing.TB, release string) string {
	t.Helper()
	dir := t.TempDir()
	const script = `git clone -q --shared --no-checkout "$1" .
		git checkout -q "$2"
		mkdir bin
		cp "$1"/bin/nfpm-* bin || true
		make -s dist ARCHES=amd64 LAPTOPS=`
	build := exec.CommandContext(t.Context(), "sh", "-ec", script, "sh", root(t), release)
	build.Dir = dir
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("the packages of %s: %v\n%s", release, err, out)
	}
	return filepath.Join(dir, "bin", "dist")
}
