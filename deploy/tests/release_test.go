package tests_test

import (
	"errors"
	"go/version"
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"serasi/testdata/long"
)

const module = "example.test/dinsos/serasi.git"

// withRepository returns a function that runs programs, for which the module's address leads to a folder of this machine.
// Nothing is fetched: other modules come from the module cache.
func withRepository(t *testing.T, repository string) func(dir string, line ...string) string {
	cache, err := exec.Command("go", "env", "GOMODCACHE").Output()
	if err != nil {
		t.Fatal(err)
	}
	return func(dir string, line ...string) string {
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
}

// TestGoInstallFromAnAddress installs the program from the branch that release.sh writes. Without PROOF it only looks
// whether the branch is whole.
func TestGoInstallFromAnAddress(t *testing.T) {
	long.Test(t)
	repository := filepath.Join(t.TempDir(), "repository")
	in := withRepository(t, repository)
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
	if size := len(in(repository, "git", "archive", "--format=zip", "release")); size > 15e6 {
		t.Errorf("a client downloads %d bytes", size)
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

// smallProject makes the least repository that release.sh works in, and pushes it to ../repository.
const smallProject = `git init -q --bare -b main ../repository
	git init -q -b main
	mkdir -p deploy federation replication node/client cmd/serasi/internal/cli/buildinfo testdata/golden/releases
	cp "$0"/release.sh "$0"/version.sh "$0"/made.sh deploy
	touch federation/README replication/README testdata/golden/releases/old.tar.gz
	echo 'module serasi' >go.mod
	echo 'package main' >cmd/serasi/version.go
	echo 'package client' >node/client/client.go
	printf 'package buildinfo\nconst Number = "0.9"\n' >cmd/serasi/internal/cli/buildinfo/buildinfo.go
	git add .
	git commit -qm first
	git remote add origin ../repository
	git push -q origin main`

func TestEachReleaseCanBePushedAndFetched(t *testing.T) {
	root := t.TempDir()
	in := withRepository(t, filepath.Join(root, "repository"))
	first, clone, program := filepath.Join(root, "first"), filepath.Join(root, "clone"), filepath.Join(root, "program")
	scripts, err := os.Getwd()
	must(t, err)
	in(root, "mkdir", first, program)
	in(first, "sh", "-ec", smallProject, scripts)
	in(program, "go", "mod", "init", "program")

	publish := func(checkout, wantTag string, args ...string) {
		t.Helper()
		in(checkout, "git", "commit", "--quiet", "--allow-empty", "--message", wantTag)
		printed := in(checkout, append([]string{"deploy/release.sh", module}, args...)...)
		lines := regexp.MustCompile(`(git push .+)(?s:.*)(go get .+)`).FindStringSubmatch(printed)
		if lines == nil {
			t.Fatalf("release.sh does not say what to do next:\n%s", printed)
		}
		in(checkout, strings.Fields(lines[1])...)
		in(program, strings.Fields(lines[2])...)
		if got := in(program, "go", "list", "-m", "-f", "{{.Version}}", module); got != wantTag {
			t.Errorf("the program has %s, want %s", got, wantTag)
		}
	}
	publish(first, "v0.9.0")
	publish(first, "v0.9.1")
	publish(first, "v0.9.9", "v0.9.9")
	in(root, "git", "clone", "--quiet", "repository", clone)
	publish(clone, "v0.9.10")
	in(first, "git", "fetch", "--quiet", "--tags") // its own branch is now behind
	publish(first, "v0.9.11")
	in(first, "sed", "-i", "s/0.9/1.0/", "cmd/serasi/internal/cli/buildinfo/buildinfo.go")
	in(first, "git", "add", ".")
	publish(first, "v1.0.0")
	in(program, "go", "get", module+"/node/client@v0.9.11")
	in(program, "go", "get", module+"/node/client@latest")
	if got := in(program, "go", "list", "-m", "-f", "{{.Version}}", module); got != "v1.0.0" {
		t.Errorf("the latest release is %s", got)
	}

	fetched := in(program, "go", "list", "-m", "-f", "{{.Dir}}", module)
	if _, err := os.Stat(filepath.Join(fetched, "testdata", "golden", "releases")); !errors.Is(err, fs.ErrNotExist) {
		t.Errorf("a client gets the golden archives: %v", err)
	}
}

func TestDistRefusesAnUnpatchedGo(t *testing.T) {
	script, err := filepath.Abs("dist.sh")
	must(t, err)
	oldest := string(regexp.MustCompile(`(?m)^oldest_go=(.+)$`).FindSubmatch(read(t, script))[1])
	language := version.Lang(oldest)
	for installed, wantRefusal := range map[string]bool{
		language + "rc1": true, language + ".0": true, "go1.9.99": true,
		oldest: false, oldest + " X:nodwarf5": false, language + ".100": false, "go1.100.0": false,
	} {
		dir := t.TempDir()
		onlyTellsItsVersion := "#!/bin/sh\n[ $1 = env ] && echo " + installed
		must(t, os.WriteFile(filepath.Join(dir, "go"), []byte(onlyTellsItsVersion), 0o700))
		dist := exec.CommandContext(t.Context(), "sh", script, "nfpm", "", "")
		dist.Dir, dist.Env = dir, append(os.Environ(), "GO=./go", "VERSION=1", "MADE=today", "DEB_VERSION=1")
		out, _ := dist.CombinedOutput() // it cannot build either way
		_, err := os.Stat(filepath.Join(dir, "bin", "dist", "RELEASE"))
		hasBegun, namesCure := err == nil, strings.Contains(string(out), "GOTOOLCHAIN="+oldest)
		if hasBegun == wantRefusal || namesCure != wantRefusal {
			t.Errorf("with %s, begun: %t\n%s", installed, hasBegun, out)
		}
	}
}
