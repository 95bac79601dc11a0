package main

import (
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"

	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/node/cluster/health"
	"serasi/node/tests/nodetest/hosts"
	"serasi/node/tests/nodetest/wait"
	"serasi/testdata/long"
)

// The guide's federation of one's own works as typed: its very lines lead to a case
// that another balai is responsible for. Whoever sits at the terminal only answers.
func TestTrialFederation(t *testing.T) {
	long.Test(t)
	parallelFederation(t)
	laptop := &typist{t: t, dir: t.TempDir()}
	typeTrial(t, laptop, laptop)
}

// The same lines work on two servers that share nothing but a cable and the invitation.
func TestTrialFederationOnTwoServers(t *testing.T) {
	long.ProofOnly(t)
	t.Parallel()
	srk, _ := newServer(t)
	mgl, mglNetwork := newServer(t)
	if out, err := srk.shell("ip link add eth0 type veth peer name eth0 netns " + mglNetwork).CombinedOutput(); err != nil {
		t.Skipf("not tried, for want of ip, nsenter or veth: the guide's federation on two servers\n%v: %s", err, out)
	}
	for i, server := range []*typist{srk, mgl} {
		server.run(fmt.Sprintf("ip address add 10.0.0.%d/24 dev eth0", i+1))
		server.run("ip link set eth0 up")
		server.run("ip link set lo up")
	}
	typeTrial(t, srk, mgl)
	srk.until(`10\.0\.0\.2:`, "serasi --dir srk member show MGL")
}

// newServer returns a typist with a home and an empty network namespace of their own,
// and the id of the process that keeps this namespace until the test ends.
func newServer(t *testing.T) (server *typist, pid string) {
	t.Helper()
	home, pid := t.TempDir(), string(hosts.NewNamespace(t))
	enter := []string{"nsenter", "--net", "--target", pid, "env", "HOME=" + home, "TMPDIR=" + home}
	return &typist{t: t, dir: home, enter: enter}, pid
}

// typeTrial has each line of the guide's trial typed at its balai. The nodes run until the test ends.
func typeTrial(t *testing.T, srk, mgl *typist) {
	t.Helper()
	page, err := os.ReadFile("../../deploy/guide/manual/start.md")
	if err != nil {
		t.Fatal(err)
	}
	blocks := regexp.MustCompile("(?s)```sh\n(.*?)```").FindAllStringSubmatch(string(page), -1)
	if len(blocks) < 2 {
		t.Fatalf("%d blocks of commands on the page", len(blocks))
	}
	srk.first, mgl.first = blocks[0][1], blocks[0][1]
	var last string
	var unheardFor time.Duration // at most, from the admission of MGL to its first word
	nodes := map[string]*hosts.Terminal{}
	for _, block := range blocks[1:] {
		for line := range strings.Lines(block[1]) {
			who := srk
			if strings.Contains(line, "--dir mgl") {
				who = mgl
			}
			if strings.Contains(line, "@mgl.invitation") && srk != mgl {
				srk.run("mv mgl.invitation '" + mgl.dir + "'")
			}
			switch {
			case strings.Contains(line, "--run"):
				n := who.open(line)
				n.Until("/awal#") // a new node shows the link to its first account
				nodes[line] = n
				t.Cleanup(func() {
					n.Type("\x03")
					n.Ends(exit.OK)
				})
				continue
			case strings.Contains(line, "handoff offer"): // a person types it later than this test
				who.until("SRK .*active", "serasi --dir mgl member list")
			case strings.Contains(line, "handoff list"): // likewise
				who.until("received", "serasi --dir srk handoff list --state received")
			}
			began := time.Now()
			last = who.run(line)
			expectNoAlarm(t, line, last)
			if strings.Contains(line, "approve MGL") {
				who.until("MGL .*(connected|slow)", "serasi --dir srk member list")
				unheardFor = time.Since(began)
			}
		}
	}
	if !regexp.MustCompile(`(?s)SRK-\d{4}-00001.*Paimin`).MatchString(last) {
		t.Errorf("the trial does not end with the case that was handed over:\n%s", last)
	}
	srk.until(`"owner": "SRK"`, "serasi --dir srk case custody Paimin -o json")
	for line, n := range nodes {
		expectNoAlarm(t, line, withoutTrueSilence(n.Screen(), unheardFor))
	}
}

// withoutTrueSilence drops one warning if the machine was so slow that MGL had indeed not answered in time.
func withoutTrueSilence(screen string, unheardFor time.Duration) string {
	if unheardFor <= (health.Facts{}).SilenceLimit() {
		return screen
	}
	return strings.Replace(screen, "level=WARN msg=health code=peer.silent severity=warning about=MGL", "", 1)
}

// alarming leaves out the findings about the machine, which are true if the tests keep it busy.
var (
	alarming   = regexp.MustCompile(`(?m)^.*(Warning:|level=(WARN|ERROR)).*$`)
	ofABusyBox = regexp.MustCompile(`code=(disk|memory|process)\.|slow`)
)

func expectNoAlarm(t *testing.T, line, screen string) {
	t.Helper()
	for _, found := range alarming.FindAllString(screen, -1) {
		if !ofABusyBox.MatchString(found) {
			t.Errorf("%s prints: %s", strings.TrimSpace(line), found)
		}
	}
}

// typist is somebody with terminals in one folder.
type typist struct {
	t     *testing.T
	dir   string
	first string   // typed first in each terminal
	enter []string // the command that leads to the typist's server; empty for this machine
}

func (d *typist) shell(line string) *exec.Cmd {
	args := slices.Concat(d.enter, []string{"sh", "-c", d.first + "exec " + line})
	cmd := exec.Command(args[0], args[1:]...)
	cmd.Dir = d.dir
	return cmd
}

// answers are what somebody types whom the program asks. A code is that of the secret
// which was shown last.
var answers = []struct{ question, answer string }{
	{"officer key", "tiga perahu di teluk"}, {"Passphrase of the root key:", "empat pohon di tepi"}, {"New password", "sebelas ikan di kolam"}, {"Once more", "again"},
	{"full name", "Somebody"}, {"Full name", "Somebody"}, {"Login", "sari"}, {"Six digits", "code"}, {"Type same", "same"},
	{"Why the person", "no bed"}, {"What is asked for", "a bed"},
}

// A login that cannot be one is refused before the password is asked for.
func TestFirstAdminChecksTheLoginAtOnce(t *testing.T) {
	t.Parallel()
	var said screen
	args := []string{"--lang", "en", "--dir", t.TempDir(), "first-admin", "--code", "ABCD", "--login", "Pak Agus"}
	if code := run(t.Context(), args, strings.NewReader(""), &said, &said); code != exit.Usage || !strings.Contains(said.String(), "3 to 32") {
		t.Errorf("code %d: %s", code, &said)
	}
}

var secretLine = regexp.MustCompile(`(?m)^([A-Z2-7]{32})\r?$`)

func (d *typist) open(line string) *hosts.Terminal {
	p := hosts.OpenTerminal(d.t, d.shell(line))
	var last string
	p.Answer = func(question, screen string) (string, bool) {
		for _, a := range answers {
			if !strings.Contains(question, a.question) {
				continue
			}
			switch a.answer {
			case "again":
			case "code":
				shown := secretLine.FindAllStringSubmatch(screen, -1)
				last, _ = totp.GenerateCode(shown[len(shown)-1][1], time.Now())
			default:
				last = a.answer
			}
			return last, true
		}
		return copyOfSheet(question, screen)
	}
	return p
}

// run types a line, answers until it has ended well, and returns the screen. A step of a handoff waits only
// some seconds for the step before it, so on a slow machine it has to be typed again.
func (d *typist) run(line string) string {
	d.t.Helper()
	for giveUp := time.Now().Add(wait.Minute()); ; {
		p := d.open(line)
		isTooEarly := p.Wait() == exit.Failed && waitedInVain.MatchString(p.Screen())
		if !isTooEarly || time.Now().After(giveUp) {
			return p.Ends(exit.OK)
		}
	}
}

var waitedInVain = regexp.MustCompile(`(?s)waiting a moment.*no handoff waits for this step`)

// until repeats a command until what it writes fits a pattern.
func (d *typist) until(pattern, line string) {
	d.t.Helper()
	fits := regexp.MustCompile(pattern)
	for began := time.Now(); ; <-time.After(3 * wait.Pause(began)) { // each time a process
		out, err := d.shell(line).CombinedOutput()
		if fits.Match(out) {
			return
		}
		if time.Since(began) > 2*wait.Minute() {
			d.t.Fatalf("%s: gave up waiting for %s: %v\n%s", line, pattern, err, out)
		}
	}
}
