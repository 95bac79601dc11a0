package wait_test

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"

	"serasi/testdata/long"
)

// The test of package long is here, because go test ./... leaves testdata out. It starts its own program again,
// because the marks read its flags.
func TestWhichTestsRun(t *testing.T) {
	if os.Getenv("MARKED_SUBTESTS") != "" {
		t.Run("sweep", func(t *testing.T) { long.Test(t) })
		t.Run("sweep-all", func(t *testing.T) { long.ProofOnly(t) })
		return
	}
	passed := regexp.MustCompile(`--- PASS: \w+/(\S+)`)
	for _, tt := range []struct{ env, flag, want string }{
		{"LONG=", "-test.run=", ""},
		{"LONG=1", "-test.run=", "sweep"},
		{"PROOF=1", "-test.run=", "sweep sweep-all"},
		{"PROOF=1", "-test.short", ""},
		{"LONG=", "-test.run=TestWhichTestsRun", ""},
		{"LONG=", "-test.run=/swe", ""},
		{"LONG=", "-test.run=/sweep", "sweep"},
		{"LONG=", "-test.run=/^(other|sweep-all)$", "sweep-all"},
	} {
		child := exec.CommandContext(t.Context(), os.Args[0], "-test.v", "-test.skip=^Test[^W]", tt.flag)
		child.Env = []string{"MARKED_SUBTESTS=1", tt.env}
		out, err := child.CombinedOutput()
		if err != nil {
			t.Fatalf("%v\n%s", err, out)
		}
		var ran []string
		for _, match := range passed.FindAllStringSubmatch(string(out), -1) {
			ran = append(ran, match[1])
		}
		if got := strings.Join(ran, " "); got != tt.want {
			t.Errorf("%s %s ran %q, want %q", tt.env, tt.flag, got, tt.want)
		}
	}
}
