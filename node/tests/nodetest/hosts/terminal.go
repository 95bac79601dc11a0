package hosts

import (
	"fmt"
	"io"
	"os"
	"os/exec"
	"regexp"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"

	"serasi/node/tests/nodetest/wait"
)

// A Terminal is a pseudo-terminal in which one command runs.
type Terminal struct {
	// Answer says what the person types when the last line of the screen is a question. It reports false for
	// a line that is none of theirs.
	Answer func(question, screen string) (typed string, ok bool)
	// Answered counts the questions.
	Answered int

	t      testing.TB
	cmd    *exec.Cmd
	keys   *os.File
	closed chan struct{} // once all that was written is read
	seen   int           // bytes that were answered

	mu     sync.Mutex
	screen strings.Builder
}

// OpenTerminal starts a command in a new terminal.
func OpenTerminal(t testing.TB, cmd *exec.Cmd) *Terminal {
	t.Helper()
	keys, err := os.OpenFile("/dev/ptmx", os.O_RDWR, 0)
	must(t, err)
	n, err := unix.IoctlGetInt(int(keys.Fd()), unix.TIOCGPTN)
	must(t, err)
	must(t, unix.IoctlSetPointerInt(int(keys.Fd()), unix.TIOCSPTLCK, 0))
	tty, err := os.OpenFile(fmt.Sprintf("/dev/pts/%d", n), os.O_RDWR|unix.O_NOCTTY, 0)
	must(t, err)
	p := &Terminal{t: t, cmd: cmd, keys: keys, closed: make(chan struct{})}
	cmd.Env = append(cmd.Environ(), "TERM=xterm", "TZ=Asia/Jakarta")
	cmd.Stdin, cmd.Stdout, cmd.Stderr = tty, tty, tty
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: true}
	must(t, cmd.Start())
	must(t, tty.Close())
	go func() { // ends when the command has closed its terminal
		defer close(p.closed)
		_, _ = io.Copy(p, keys)
	}()
	t.Cleanup(func() {
		if cmd.ProcessState == nil {
			_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL)
			_ = cmd.Wait()
		}
		_ = keys.Close()
	})
	return p
}

// Write adds to the screen.
func (p *Terminal) Write(b []byte) (int, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.screen.WriteString(string(b))
}

var escapes = regexp.MustCompile("\x1b\\[[0-9;?]*[a-zA-Z]|\r")

// Screen returns all that was shown, without colours.
func (p *Terminal) Screen() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return escapes.ReplaceAllString(p.screen.String(), "")
}

// Type sends keys. Ctrl-C is "\x03".
func (p *Terminal) Type(keys string) {
	p.t.Helper()
	_, err := p.keys.WriteString(keys)
	must(p.t, err)
}

// Until answers questions until the screen matches a pattern, and returns the last group of the match.
func (p *Terminal) Until(pattern string) string {
	p.t.Helper()
	wanted := regexp.MustCompile(pattern)
	p.converse(wanted.MatchString)
	found := wanted.FindStringSubmatch(p.Screen())
	if found == nil {
		p.t.Fatalf("%s ended without %q:\n%s", p.cmd, pattern, p.Screen())
	}
	return found[len(found)-1]
}

// Wait answers questions until the command has ended, and returns its exit code.
func (p *Terminal) Wait() int {
	p.t.Helper()
	p.converse(func(string) bool { return false })
	_ = p.cmd.Wait() // the code tells
	return p.cmd.ProcessState.ExitCode()
}

// Ends is Wait for a command that must end with one code. It returns the screen.
func (p *Terminal) Ends(code int) string {
	p.t.Helper()
	if got := p.Wait(); got != code {
		p.t.Fatalf("%s: exit code %d, want %d:\n%s", p.cmd, got, code, p.Screen())
	}
	return p.Screen()
}

func (p *Terminal) converse(done func(screen string) bool) {
	p.t.Helper()
	const mostQuestions = 100 // more means that an answer is refused again and again
	for patience := wait.Patience(5 * time.Minute); ; {
		screen := p.Screen()
		if done(screen) {
			return
		}
		question := screen[max(min(p.seen, len(screen)), strings.LastIndexByte(screen, '\n')+1):]
		if strings.HasSuffix(question, ": ") && p.Answer != nil {
			if typed, ok := p.Answer(question, screen); ok {
				p.seen = len(screen)
				p.Answered++
				p.Type(typed + "\n")
			}
		}
		select {
		case <-p.closed:
			return
		default:
		}
		if p.Answered > mostQuestions || !patience.Rest(0, 50*time.Millisecond) {
			p.t.Fatalf("%s: gave up waiting:\n%s", p.cmd, screen)
		}
	}
}

// Echoes reports whether what is typed now would be shown.
func (p *Terminal) Echoes() bool {
	state, err := unix.IoctlGetTermios(int(p.keys.Fd()), unix.TCGETS)
	return err == nil && state.Lflag&unix.ECHO != 0
}
