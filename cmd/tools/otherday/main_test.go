package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

const prints = `package main

import (
	"os"
	"time"
)

func main() { _, _ = os.Stdout.WriteString(time.Now().UTC().Format("2006-01-02T15")) }
`

// A program that is built and run on another day believes it; so does one on the
// next day, for which nothing is compiled anew.
func TestAnotherDay(t *testing.T) {
	program := filepath.Join(t.TempDir(), "main.go")
	if err := os.WriteFile(program, []byte(prints), 0o600); err != nil {
		t.Fatal(err)
	}
	for day, want := range map[string]string{
		"2028-02-29": "2028-02-29T03", "2026-12-31T23:50+07:00": "2026-12-31T16", "2020-01-01T00:10+09:00": "2019-12-31T15",
	} {
		var out strings.Builder
		if err := run([]string{day, "go", "run", program}, &out); err != nil || out.String() != want {
			t.Errorf("%s: the program says %q, want %q; %v", day, out.String(), want, err)
		}
	}
	for _, bad := range [][]string{nil, {"2028-02-29"}, {"2027-02-29", "go", "version"}, {"tomorrow", "go", "version"}} {
		if err := run(bad, t.Output()); err == nil {
			t.Errorf("%q was taken", bad)
		}
	}
}
