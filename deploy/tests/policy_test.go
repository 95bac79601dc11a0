package tests_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"serasi/testdata/long"
)

func TestPackageFollowsDebianPolicy(t *testing.T) {
	long.ProofOnly(t)
	program := filepath.Join(t.TempDir(), "serasi")
	tool(t, "..", "env", "CGO_ENABLED=0", "GOARCH=amd64", "go", "build", "-ldflags=-s -w", "-o", program, "./cmd/serasi")
	if deb := pack(t, program, "0.20261225.0500.1+abcdef0"); deb != "" {
		tool(t, ".", "lintian", "--fail-on", "error,warning", deb)
	}
}

func TestKubernetesSchemas(t *testing.T) {
	long.ProofOnly(t)
	if exec.CommandContext(t.Context(), "go", "-C", "kubernetes/testdata", "mod", "download").Run() != nil {
		t.Skip("not tried, for want of k8s.io/api: " + t.Name())
	}
	tool(t, "kubernetes/testdata", "go", "test", "-count=1", ".")
}

func TestANewerPackageIsAlwaysNewer(t *testing.T) {
	script, err := filepath.Abs("debian/version")
	must(t, err)
	repository, before := t.TempDir(), "0.20261225.0100+fffffff" // as earlier packages were numbered
	if _, there := tool(t, repository, "git", "init", "-q"); !there {
		return
	}
	t.Setenv("GIT_CONFIG_GLOBAL", os.DevNull)
	// Jakarta, later in London, the same minute, a clock that is behind.
	for _, at := range []string{"08:00:00+07:00", "03:00:00Z", "03:00:00Z", "02:00:00Z"} {
		t.Setenv("GIT_COMMITTER_DATE", "2026-12-25T"+at)
		tool(t, repository, "git", "-c", "user.name=a", "-c", "user.email=a@example.org", "commit", "--allow-empty", "-m", "next")
		version, _ := tool(t, repository, "sh", script)
		tool(t, ".", "dpkg", "--compare-versions", before, "lt", strings.TrimSpace(version))
		before = strings.TrimSpace(version)
	}
}
