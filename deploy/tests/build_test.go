package tests_test

import (
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// slowGo has one library in its cache. It compiles until the file `go on` is there, and then fails.
const slowGo = `#!/bin/bash
if [ $1 = list ]; then
  printf '%s\n' 'fmt false' 'go.etcd.io/bbolt true' 'serasi/node true' 'serasi/cmd/serasi true'
  exit
fi
printf '%s\n' 'go: downloading go.etcd.io/bbolt v1.4.0' go.etcd.io/bbolt serasi/node >&2
until [ -e 'go on' ]; do sleep 0.1; done
printf '%s\n' '# serasi/node' 'node/server/node.go:1:1: undefined: x' >&2
exit 1
`

// A reportReader lets the compiler go on once it has read a report.
type reportReader struct {
	strings.Builder
	dir string
}

func (r *reportReader) Write(p []byte) (int, error) {
	r.Builder.Write(p)
	if !strings.Contains(r.String(), "packages of SERASI") {
		return len(p), nil
	}
	return len(p), os.WriteFile(filepath.Join(r.dir, "go on"), nil, 0o600)
}

func buildWith(t *testing.T, fakeGo string) (string, error) {
	t.Helper()
	script, err := filepath.Abs("../.ci/build")
	must(t, err)
	out := &reportReader{dir: t.TempDir()}
	must(t, os.WriteFile(filepath.Join(out.dir, "go"), []byte(fakeGo), 0o600))
	// The shell makes the file executable, because Linux refuses to run one that a parallel test's child holds open for writing.
	build := exec.CommandContext(t.Context(), "sh", "-c", `install go fake-go && GO=./fake-go exec timeout 120 "$0" ./cmd/serasi`, script)
	build.Dir, build.Stdout, build.Stderr = out.dir, out, out
	build.Env = []string{"PATH=" + os.Getenv("PATH")}
	err = build.Run()
	return out.String(), err
}

func TestALongBuildShowsItsProgressAndItsErrors(t *testing.T) {
	t.Parallel()
	out, err := buildWith(t, slowGo)
	for _, want := range []string{"This happens once", "2 of 2 library packages, and 1 of 2 packages of SERASI", "node.go:1:1: undefined: x"} {
		if !strings.Contains(out, want) {
			t.Errorf("it does not say %q:\n%s", want, out)
		}
	}
	if err == nil {
		t.Error("the build passes although the compiler has failed")
	}
}

func TestABuildWithNothingToCompileIsSilent(t *testing.T) {
	t.Parallel()
	if out, err := buildWith(t, "#!/bin/sh\n"); err != nil || out != "" {
		t.Errorf("ended with %v, and said %q", err, out)
	}
}
