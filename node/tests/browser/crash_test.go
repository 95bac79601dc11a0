package browser_test

import (
	"flag"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"serasi/node/tests/nodetest/wait"
	"serasi/testdata/long"
)

// cutOff are the tests under which the browser crashed. They have neither passed nor failed.
var cutOff struct {
	sync.Mutex
	tests map[string]bool
	last  bool // this is their second browser, and there is no third
}

// runTests runs all tests, and with a new browser those that a crash cut off. If any test has
// failed nothing runs again: the second run would hide its exit code.
func runTests(m *testing.M) {
	if m.Run() != 0 || len(cutOff.tests) == 0 {
		return
	}
	names := slices.Sorted(maps.Keys(cutOff.tests))
	for _, name := range names {
		fmt.Fprintf(os.Stdout, "the browser crashed, and was started again for %s\n", name) // .ci/test-summary.awk counts these lines
	}
	cutOff.last = true
	if err := flag.Set("test.run", "^("+strings.Join(names, "|")+")$"); err != nil {
		panic(err)
	}
	m.Run()
}

// endIfCrashed ends the test if the browser, or its process for this tab, has died. What the
// test found wrong until then stays a failure.
func (p *tab) endIfCrashed() {
	p.t.Helper()
	if !lost(p.whole) && !p.crashed.Load() {
		return
	}
	cutOff.Lock()
	defer cutOff.Unlock()
	if cutOff.last {
		p.t.Fatal("the browser crashed under this test for the second time")
	}
	if cutOff.tests == nil {
		cutOff.tests = map[string]bool{}
	}
	name, _, _ := strings.Cut(p.t.Name(), "/")
	cutOff.tests[name] = true
	p.t.Skip("cut off by a crash of the browser")
}

// mishaps is what happens to TestMishap at its first try and its second, in a process of its own.
var (
	mishaps = strings.Fields(os.Getenv("MISHAPS"))
	tries   int
)

func TestMishap(t *testing.T) {
	if tries++; tries > len(mishaps) {
		return
	}
	fmt.Fprintln(os.Stdout, "a try")
	p := openAt(t, "")
	for what := range strings.SplitSeq(mishaps[tries-1], ",") {
		switch what {
		case "fails":
			t.Error("a fault of ours")
		case "browser":
			if err := p.whole.Process().Kill(); err != nil {
				t.Fatal(err)
			}
			<-p.whole.LostConnection
		case "tab":
			_, _ = chromedp.Call(p.ctx, page.Crash, cdp.Empty{}) // never answers
		}
	}
	p.must("1", nil)
}

func TestOnlyACrashedBrowserIsStartedAgain(t *testing.T) {
	long.Test(t)
	t.Parallel()
	needBrowser(t)
	self, err := os.Executable()
	if err != nil {
		t.Fatal(err)
	}
	for _, tt := range []struct {
		mishaps        string
		passes         bool
		tries, counted int
		always         bool // else only in a proof: each starts a browser
	}{
		{"browser none", true, 2, 1, true},
		{"fails,browser none", false, 1, 0, true},
		{"fails none", false, 1, 0, false},
		{"tab none", true, 2, 1, false},
		{"browser browser none", false, 2, 1, false},
	} {
		if !tt.always && !wait.Proof() {
			continue
		}
		cmd := exec.CommandContext(t.Context(), self, "-test.run=^TestMishap$")
		cmd.Env = append(os.Environ(), "MISHAPS="+tt.mishaps)
		said, err := cmd.CombinedOutput()
		out := string(said)
		if (err == nil) != tt.passes || strings.Count(out, "a try\n") != tt.tries || strings.Count(out, "was started again for TestMishap") != tt.counted {
			t.Errorf("%s: ended with %v, and said %q", tt.mishaps, err, strings.ReplaceAll(out, "crashed", "broke down"))
		}
	}
}
