package tests_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"serasi/testdata/long"
)

// standIn plays every tool of CI that is slow or needs the network. It fails if its command line matches FAIL.
const standIn = `#!/bin/bash
line="${0##*/} $*"
if [[ $line = gotestsum* ]]; then
  file=${line#*--jsonfile }
  printf '%s\n' "$RESULT" '{"Package":"serasi/slow","Test":"TestSweep/all","Output":"a long test: LONG=1 runs it"}' >"${file%% *}"
fi
[[ -z $FAIL || ! $line =~ $FAIL ]] || exit 1
case $line in
sleep*) exit 1 ;;
'go list -f'*) printf 'serasi/a/same\nserasi/b/same\nserasi/slow\n' ;;
'go install -ldflags'*) name=${line##*/}; cp "$0" "$GOBIN/${name%@*}" ;;
'npm ci'*) mkdir -p node_modules/.bin; cp "$0" node_modules/.bin/tsc; cp "$0" node_modules/.bin/biome ;;
esac
`

// ciCheckout returns a folder with the real Makefile and scripts of CI, and stand-ins in bin.
func ciCheckout(t *testing.T) string {
	dir := t.TempDir()
	const copyScripts = `set -e
		tar c Makefile .ci deploy/*.sh cmd/serasi/internal/cli/buildinfo federation/federationpb \
			node/tests/{browser,integration,journeys,leaks}/*_test.go deploy/tests/*_test.go | tar x -C "$0"
		cd "$0"
		mkdir bin replication
		echo 'exec go dist' >deploy/dist.sh
		for name in go gofmt apt-get dpkg debootstrap curl npm sleep serasi; do printf %s "$1" >bin/$name; done
		chmod +x bin/*
		git init -q`
	tool(t, "..", "bash", "-c", copyScripts, dir, standIn)
	return dir
}

func TestCIPassesOnlyIfEveryCheckDoes(t *testing.T) {
	long.Test(t)
	const skipped = `{"Action":"output","Test":"TestA","Output":"not tried, for want of IPv6: TestA"}`
	for name, tt := range map[string]struct {
		fail, result, lastLine string
		passes                 bool
	}{
		"all is well":   {"", "", "Skipped: nothing", true},
		"generator":     {"^go generate", "", "s: generated code. Skipped: nothing", false},
		"build":         {"^go build", "", "s: build.", false},
		"package test":  {"^gotestsum.*b/same", "", "s: test.", false},
		"long test":     {"^gotestsum.*serasi/slow.*[(]TestSweep[)]", "", "s: gate.", false},
		"program test":  {"^gotestsum.*serasi/deploy", "", "s: test; gate.", false},
		"sweep":         {"^gotestsum.* -run .TestHistories", "", "s: gate.", false},
		"race":          {"^gotestsum.* -race", "", "s: gate.", false},
		"package":       {"^go dist", "", "s: gate.", false},
		"tool's build":  {"^go install -ldflags.*golangci", "", "s: lint.", false},
		"several steps": {"^(gofmt|golangci|tsc|govulncheck|serasi)", "", "s: format; lint; JavaScript; vulnerabilities; demo.", false},
		"no network": {
			"^(go install -n .*(golangci|bufbuild)|npm|curl)", skipped,
			"Skipped: golangci-lint; buf; TypeScript and Biome; the vulnerability database; tests that need IPv6", true,
		},
	} {
		t.Run(name, func(t *testing.T) {
			last, err := runCI(t, "FAIL="+tt.fail, "RESULT="+tt.result)
			isHonest := (err == nil) == tt.passes && strings.HasPrefix(last, "== passed") == tt.passes
			if !isHonest || !strings.Contains(last, tt.lastLine) {
				t.Errorf("ended with %v, want %q in the last line: %s", err, tt.lastLine, last)
			}
		})
	}
}

func TestCINamesEachPartThatItHadNoTimeToBegin(t *testing.T) {
	long.Test(t)
	last, err := runCI(t, "BEGIN_BY=1")
	if err != nil {
		t.Fatalf("ended with %v: %s", err, last)
	}
	for _, part := range []string{"gate-packages", "the long tests of cmd/serasi", "./replication/...", "TestHistories", "TestEveryPage"} {
		if !strings.Contains(last, part+", for want of time") {
			t.Errorf("the last line does not name %s: %s", part, last)
		}
	}
}

func TestCIRunsTheShortTestsHoweverLateItIs(t *testing.T) {
	long.Test(t)
	last, err := runCI(t, "BEGIN_BY=1", "FAIL=^gotestsum.*b/same")
	if err == nil || !strings.Contains(last, "s: test.") {
		t.Errorf("ended with %v: %s", err, last)
	}
}

// runCI runs .ci/run with the stand-ins, and returns its last line.
func runCI(t *testing.T, environment ...string) (string, error) {
	dir := ciCheckout(t)
	ci := exec.CommandContext(t.Context(), filepath.Join(dir, ".ci", "run"))
	ci.Env = append(environment, "PATH="+dir+"/bin:"+os.Getenv("PATH"), "TMPDIR="+dir)
	out, err := ci.CombinedOutput()
	t.Logf("%s", out)
	lines := strings.Split(strings.TrimSpace(string(out)), "\n")
	return lines[len(lines)-1], err
}
