// Package release gives tests the earlier releases of SERASI: what was kept of each, and its
// source and program out of the history of the project.
package release

import (
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

// First is release 0.1.0.
const First = "df4a718"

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

// Kept is the path of what is kept of a release: its folder (".tar.gz") or its names (".names").
func Kept(t testing.TB, release, ending string) string {
	t.Helper()
	return filepath.Join(root(t), "testdata", "golden", "releases", release+ending)
}

// All returns the commit or tag of each release that has left a folder.
func All(t testing.TB) []string {
	t.Helper()
	all, err := filepath.Glob(Kept(t, "*", ".tar.gz"))
	if err != nil || len(all) == 0 {
		t.Fatalf("no folder of a release: %v", err)
	}
	for i, path := range all {
		all[i] = strings.TrimSuffix(filepath.Base(path), ".tar.gz")
	}
	return all
}

// Previous returns the newest release. Without the history it skips the test.
func Previous(t testing.TB) string {
	t.Helper()
	all := All(t)
	newestFirst := append([]string{"-C", root(t), "rev-list", "--no-walk"}, all...)
	out, err := exec.CommandContext(t.Context(), "git", newestFirst...).Output()
	i := slices.IndexFunc(all, func(release string) bool { return strings.HasPrefix(string(out), release) })
	if err != nil || i < 0 {
		t.Skipf("not tried, for want of the history of the project: %s (%v)", t.Name(), err)
	}
	return all[i]
}

// Source returns a folder with the source of a release. Without the history it skips the test.
func Source(t testing.TB, release string) string {
	t.Helper()
	dir := t.TempDir()
	fetch := exec.CommandContext(t.Context(), "sh", "-c", `git -C "$1" archive "$2" | tar -x -C "$3"`, "sh", root(t), release, dir)
	if out, err := fetch.CombinedOutput(); err != nil {
		t.Skipf("not tried, for want of the history of the project: %s (%s)", t.Name(), out)
	}
	return dir
}

// Program builds the program of a release and returns its path. That takes minutes until Go has
// the release in its cache, so only a proof should ask.
func Program(t testing.TB, release string) string {
	t.Helper()
	dir := Source(t, release)
	committed, err := exec.CommandContext(t.Context(), "git", "-C", root(t), "show", "--no-patch", "--format=%cI", release).Output()
	if err != nil {
		t.Fatalf("the date of %s: %v", release, err)
	}
	flags := "-s -w -X main.version=" + release + " -X main.committed=" + strings.TrimSpace(string(committed))
	build := exec.CommandContext(t.Context(), "go", "build", "-trimpath", "-ldflags", flags, "-o", "serasi", "./cmd/serasi")
	build.Dir, build.Env = dir, append(os.Environ(), "CGO_ENABLED=0")
	if out, err := build.CombinedOutput(); err != nil {
		t.Fatalf("build %s: %v\n%s", release, err, out)
	}
	return filepath.Join(dir, "serasi")
}
