package main

import (
	"bytes"
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"github.com/pquerna/otp/totp"
	"golang.org/x/sys/unix"

	"serasi/node/nodetest/wait"
)

// The README's federation of one's own works as typed: its very lines lead to a case
// that another balai is responsible for. Whoever sits at the terminal only answers.
func TestReadmeFederation(t *testing.T) {
	t.Parallel()
	laptop := &typist{t: t, dir: t.TempDir()}
	typeReadme(t, laptop, laptop)
}

// The same lines work on two servers that share nothing but a cable and the invitation.
func TestReadmeFederationOnTwoServers(t *testing.T) {
	if !wait.Proof() {
		t.Skip("not tried, for want of PROOF=1: the README's federation on two servers")
	}
	t.Parallel()
	srk, _ := newServer(t)
	mgl, mglNetwork := newServer(t)
	if out, err := srk.shell("ip link add eth0 type veth peer name eth0 netns " + mglNetwork).CombinedOutput(); err != nil {
		t.Skipf("not tried, for want of ip, nsenter or veth: the README's federation on two servers\n%v: %s", err, out)
	}
	for i, server := range []*typist{srk, mgl} {
		server.run(fmt.Sprintf("ip address add 10.0.0.%d/24 dev eth0", i+1))
		server.run("ip link set eth0 up")
		server.run("ip link set lo up")
	}
	typeReadme(t, srk, mgl)
	srk.until(`10\.0\.0\.2:`, "serasi --dir srk member show MGL")
}

// newServer returns a typist with a home and an empty network namespace of their own,
// and the id of the process that keeps this namespace until the test ends.
func newServer(t *testing.T) (server *typist, pid string) {
	t.Helper()
	keeper := exec.Command("cat")
	keeper.SysProcAttr = &syscall.SysProcAttr{Cloneflags: syscall.CLONE_NEWNET}
	input, err := keeper.StdinPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := keeper.Start(); err != nil {
		t.Skipf("not tried, for want of network namespaces (root): %s\n%v", t.Name(), err)
	}
	t.Cleanup(func() {
		_ = input.Close()
		_ = keeper.Wait()
	})
	home, pid := t.TempDir(), strconv.Itoa(keeper.Process.Pid)
	enter := []string{"nsenter", "--net", "--target", pid, "env", "HOME=" + home, "TMPDIR=" + home}
	return &typist{t: t, dir: home, enter: enter}, pid
}

// typeReadme has each line of the README typed at its balai. The nodes run until the test ends.
func typeReadme(t *testing.T, srk, mgl *typist) {
	t.Helper()
	page, err := os.ReadFile("../../README.md")
	if err != nil {
		t.Fatal(err)
	}
	_, section, found := strings.Cut(string(page), "\n## A federation of your own\n")
	section, _, _ = strings.Cut(section, "\n## ")
	blocks := regexp.MustCompile("(?s)```sh\n(.*?)```").FindAllStringSubmatch(section, -1)
	if !found || len(blocks) < 2 {
		t.Fatalf("%d blocks of commands in the section", len(blocks))
	}
	srk.first, mgl.first = blocks[0][1], blocks[0][1]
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
				n.answer("/awal#") // a new node shows the link to its first account
				t.Cleanup(n.end)
				continue
			case strings.Contains(line, "handoff offer"): // a person types it later than this test
				who.until("SRK .*active", "serasi --dir mgl member list")
			}
			who.run(line)
		}
	}
	srk.until(`"owner": "SRK"`, "serasi --dir srk case custody Paimin -o json")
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

// terminal is a pseudo-terminal in which one command runs.
type terminal struct {
	t      *testing.T
	line   string
	cmd    *exec.Cmd
	keys   *os.File
	closed chan struct{} // once all that was written is read

	mu   sync.Mutex // guards both below
	said bytes.Buffer
	seen int // bytes that were answered
}

func (d *typist) open(line string) *terminal { return openTerminal(d.t, line, d.shell(line)) }

func openTerminal(t *testing.T, line string, cmd *exec.Cmd) *terminal {
	t.Helper()
	keys, err := os.OpenFile("/dev/ptmx", os.O_RDWR, 0)
	if err != nil {
		t.Fatal(err)
	}
	n, err := unix.IoctlGetInt(int(keys.Fd()), unix.TIOCGPTN)
	if err == nil {
		err = unix.IoctlSetPointerInt(int(keys.Fd()), unix.TIOCSPTLCK, 0)
	}
	if err != nil {
		t.Fatal(err)
	}
	screen, err := os.OpenFile(fmt.Sprintf("/dev/pts/%d", n), os.O_RDWR|unix.O_NOCTTY, 0)
	if err != nil {
		t.Fatal(err)
	}
	p := &terminal{t: t, line: strings.TrimSpace(line), cmd: cmd, keys: keys, closed: make(chan struct{})}
	p.cmd.Env = append(os.Environ(), "TERM=xterm", "TZ=Asia/Jakarta")
	p.cmd.Stdin, p.cmd.Stdout, p.cmd.Stderr = screen, screen, screen
	p.cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: true}
	if err := p.cmd.Start(); err != nil {
		t.Fatal(err)
	}
	if err := screen.Close(); err != nil {
		t.Fatal(err)
	}
	go func() { // ends when the command has closed its terminal
		defer close(p.closed)
		_, _ = io.Copy(p, keys)
	}()
	t.Cleanup(func() {
		_ = p.cmd.Process.Kill() // it has ended, if all went well
		<-p.closed
		_ = keys.Close()
	})
	return p
}

func (p *terminal) Write(b []byte) (int, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.said.Write(b)
}

func (p *terminal) text() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.said.String()
}

// answers are what somebody types whom the program asks. A code is that of the secret
// which was shown last.
var answers = []struct{ question, answer string }{
	{"officer key", "tiga perahu di teluk"}, {"Passphrase of the root key:", "empat pohon di tepi"}, {"New password", "sebelas ikan di kolam"}, {"Once more", "again"},
	{"full name", "Somebody"}, {"Full name", "Somebody"}, {"Login", "sari"}, {"Six digits", "code"}, {"Type same", "same"},
	{"Why the person", "no bed"}, {"What is asked for", "a bed"},
}

var secretLine = regexp.MustCompile(`(?m)^([A-Z2-7]{32})\r?$`)

// answer types answers until the command has written some words, or without any until
// it has ended.
func (p *terminal) answer(words string) {
	p.t.Helper()
	last := ""
	for began := time.Now(); ; {
		said := p.text()
		if words != "" && strings.Contains(said, words) {
			return
		}
		_, question, _ := cutLast(said[p.seen:], "\n")
		if strings.HasSuffix(question, ": ") {
			for _, a := range answers {
				if !strings.Contains(question, a.question) {
					continue
				}
				text := a.answer
				switch text {
				case "again":
					text = last
				case "code":
					shown := secretLine.FindAllStringSubmatch(said, -1)
					code, err := totp.GenerateCode(shown[len(shown)-1][1], time.Now())
					if err != nil {
						p.t.Fatal(err)
					}
					text = code
				}
				last, p.seen = text, len(said)
				if _, err := p.keys.WriteString(text + "\n"); err != nil {
					p.t.Fatal(err)
				}
				break
			}
		}
		select {
		case <-p.closed:
			if words != "" {
				p.t.Fatalf("%s ended:\n%s", p.line, p.text())
			}
			return
		case <-time.After(wait.Pause(began)):
		}
		if time.Since(began) > 2*time.Minute {
			p.t.Fatalf("%s: gave up waiting:\n%s", p.line, p.text())
		}
	}
}

func cutLast(s, sep string) (before, after string, found bool) {
	i := strings.LastIndex(s, sep)
	if i < 0 {
		return "", s, false
	}
	return s[:i], s[i+len(sep):], true
}

// run types a line and answers until it has ended well.
func (d *typist) run(line string) {
	d.t.Helper()
	p := d.open(line)
	p.answer("")
	if err := p.cmd.Wait(); err != nil {
		d.t.Fatalf("%s: %v\n%s", p.line, err, p.text())
	}
}

// until repeats a command until what it writes fits a pattern.
func (d *typist) until(pattern, line string) {
	d.t.Helper()
	fits := regexp.MustCompile(pattern)
	for began := time.Now(); ; <-time.After(3 * wait.Pause(began)) { // each time a process
		out, err := d.shell(line).CombinedOutput()
		if fits.Match(out) {
			return
		}
		if time.Since(began) > 2*time.Minute {
			d.t.Fatalf("%s: gave up waiting for %s: %v\n%s", line, pattern, err, out)
		}
	}
}

// end presses Ctrl-C and waits.
func (p *terminal) end() {
	p.t.Helper()
	if err := p.cmd.Process.Signal(os.Interrupt); err != nil {
		p.t.Fatal(err)
	}
	if err := p.cmd.Wait(); err != nil {
		p.t.Errorf("%s: %v\n%s", p.line, err, p.text())
	}
}
