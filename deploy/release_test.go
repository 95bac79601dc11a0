package deploy_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"serasi/testdata/long"
)

// TestGoInstallFromAnAddress installs the program from the branch that release.sh
// writes, by the address of a repository that is a folder of this machine. Nothing is
// fetched: other modules come from the module cache. Without PROOF it only looks
// whether the branch is whole.
func TestGoInstallFromAnAddress(t *testing.T) {
	long.Test(t)
	const module = "example.test/dinsos/serasi.git"
	repository := filepath.Join(t.TempDir(), "repository")
	cache, err := exec.Command("go", "env", "GOMODCACHE").Output()
	if err != nil {
		t.Fatal(err)
	}
	in := func(dir string, line ...string) string {
		t.Helper()
		cmd := exec.Command(line[0], line[1:]...)
		cmd.Dir = dir
		cmd.Env = append(os.Environ(),
			"GIT_AUTHOR_NAME=x", "GIT_AUTHOR_EMAIL=x@example.test", "GIT_COMMITTER_NAME=x", "GIT_COMMITTER_EMAIL=x@example.test",
			// Git itself speaks to folders only; the go command wants to see https.
			"GIT_CONFIG_COUNT=3", "GIT_CONFIG_KEY_1=protocol.allow", "GIT_CONFIG_VALUE_1=never", "GIT_CONFIG_KEY_2=protocol.file.allow", "GIT_CONFIG_VALUE_2=always",
			"GIT_CONFIG_KEY_0=url.file://"+repository+".insteadOf", "GIT_CONFIG_VALUE_0=https://"+strings.TrimSuffix(module, ".git"),
			// A cache of its own: the next commit has the same version, and nothing is left behind.
			"GOMODCACHE="+filepath.Join(filepath.Dir(repository), "modules"), "GOPROXY=file://"+filepath.Join(strings.TrimSpace(string(cache)), "cache", "download"),
			"GOSUMDB=off", "GOPRIVATE=example.test", "GOFLAGS="+os.Getenv("GOFLAGS")+" -mod=mod -trimpath -modcacherw", "CGO_ENABLED=0",
			"GOBIN="+filepath.Dir(repository))
		out, err := cmd.CombinedOutput()
		if err != nil {
			t.Fatalf("%q: %v\n%s", line, err, out)
		}
		return strings.TrimSpace(string(out))
	}
	if err := exec.Command("git", "rev-parse", "--git-dir").Run(); err != nil {
		t.Skip("not tried, for want of a git checkout: the release branch")
	}
	top := in(".", "git", "rev-parse", "--show-toplevel")
	in(".", "git", "clone", "--quiet", "--shared", top, repository)
	from := in(repository, "git", "rev-parse", "HEAD")
	in(repository, "deploy/release.sh", module, "v0.0.1")
	if got := in(repository, "git", "show", "release:go.mod"); !strings.HasPrefix(got, "module "+module+"\n") {
		t.Errorf("go.mod begins with %.60q", got)
	}
	if left := in(repository, "sh", "-c", `git grep -nE '^([[:space:]]*|import )([A-Za-z0-9_.]+ )?"serasi/[^"]*"$' release -- '*.go' || true`); left != "" {
		t.Errorf("imports of the old path are left:\n%.500s", left)
	}
	if changed := in(repository, "git", "status", "--porcelain"); changed != "" {
		t.Errorf("the checkout was touched:\n%.500s", changed)
	}
	if os.Getenv("PROOF") == "" {
		return
	}
	in(repository, "go", "install", module+"/cmd/serasi@release")
	said := in(repository, filepath.Join(filepath.Dir(repository), "serasi"), "version", "--lang", "en")
	if !strings.Contains(said, from) {
		t.Errorf("the program does not know that it is made of %s:\n%s", from, said)
	}
}
