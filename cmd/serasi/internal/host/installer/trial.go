package installer

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/node/client"
	"serasi/node/cluster/upgrade"
	"serasi/node/server"
	"serasi/node/server/member"
)

// ErrTrial ends the running node, so that a new program can be tried in its place.
var ErrTrial = errors.New("a new program is to be tried")

const (
	trialLook   = 250 * time.Millisecond
	trialSteady = 10 * time.Second // so long a new program must be well before it counts as up
	trialStop   = 45 * time.Second // for a program to stop before it is killed; systemd waits 60
)

// A Supervisor is the part of an upgrade that runs inside serasi run: it tries the staged program, and falls back if that fails.
type Supervisor struct {
	Commands
	cmd      *cobra.Command
	settings nodeconfig.Settings // as at the start; a reload changes none of those that a trial reads
	log      *slog.Logger

	stage   staging
	last    trial   // the newest that this process has seen
	outcome outcome // of the last, while it is not over
}

// NewSupervisor returns the supervisor of the node that cmd runs.
func (a Commands) NewSupervisor(cmd *cobra.Command, settings nodeconfig.Settings, log *slog.Logger) *Supervisor {
	return &Supervisor{Commands: a, cmd: cmd, settings: settings, log: log}
}

// TrialVersion returns the version of the program that is being tried.
func (s *Supervisor) TrialVersion() string { return s.last.Version }

// ResumeTrial reports whether a crash or a restart has cut a trial short. One that this folder
// has not begun is passed over: it may have been restored to get away from that program.
func (s *Supervisor) ResumeTrial(ctx context.Context) bool {
	stage, err := findStage()
	if err != nil || stage.onTrial() {
		return false
	}
	s.stage = stage
	t, asked := s.askedHere()
	if !asked {
		_ = os.Remove(s.Path(outcomeFile)) // tells serasi upgrade that the installed program runs
		return false
	}
	s.last = t
	o := outcomeOf(t)
	if _, err := s.localStatus(ctx); o.State == "" || o.State == trialBack || err == nil { // or the node runs already
		return false
	}
	s.outcome = o
	return true
}

func (s *Supervisor) askedHere() (trial, bool) {
	t, asked := s.stage.asked()
	if !asked {
		return t, false
	}
	return t, isSameFolder(s.Dir, t.Dir)
}

// RunUntilTrial runs a node, and returns ErrTrial if it stopped for one.
func (s *Supervisor) RunUntilTrial(ctx context.Context, n *server.Node) error {
	if s.stage.dir == "" {
		return n.Run(ctx)
	}
	running, stop := context.WithCancel(ctx)
	defer stop()
	ended := make(chan error, 1)
	go func() { ended <- n.Run(running) }()
	for look := time.Tick(4 * trialLook); ; {
		select {
		case err := <-ended:
			return err
		case <-look:
		}
		t, asked := s.askedHere()
		if !asked || t.ID == s.last.ID {
			continue
		}
		s.last, s.outcome = t, outcome{Trial: t.ID}
		if s.noteTrial(trialBegun) { // or a crash would forget it
			stop()
			return errors.Join(ErrTrial, <-ended)
		}
		s.outcome = outcome{}
	}
}

func (s *Supervisor) noteTrial(state string) bool {
	s.outcome.State = state
	err := writeSmall(s.Path(outcomeFile), s.outcome)
	if err != nil {
		s.log.Error("the state of the upgrade cannot be written", "state", state, "err", err)
	}
	return err == nil
}

// Try lets the new program run the node, as a child of this process. It returns when ctx ends or that
// program has failed. If serasi upgrade ends the trial, the installed program takes this process over.
func (s *Supervisor) Try(ctx context.Context) error {
	t := s.last
	s.log.Warn("a new program is tried", "version", t.Version)
	key, err := s.keyPipe()
	if err != nil {
		return err
	}
	var said lastWords
	child := exec.Command(s.stage.file(stagedProgram), s.runArgs(key, 3, true)...)
	child.Stdout, child.Stderr, child.WaitDelay = s.Stdout, io.MultiWriter(s.Stderr, &said), time.Second
	if key != nil {
		child.ExtraFiles = []*os.File{key}
		defer func() { _ = key.Close() }()
	}
	leash, err := child.StdinPipe() // so it also stops if this process is killed
	if err == nil {
		err = child.Start()
	}
	if err == nil {
		err = s.follow(ctx, child, leash)
	}
	switch {
	case ctx.Err() != nil:
		return nil
	case err == nil:
		return s.handOver()
	}
	s.log.Error("the new program has failed; the installed one goes on", "version", t.Version, "err", err)
	s.outcome.Why = err.Error() + "\n" + said.String()
	failure := upgrade.Failure{Version: t.Version, Made: t.Made, At: time.Now().UTC()}
	if err := upgrade.NoteFailure(s.Dir, failure); err != nil {
		s.log.Error("the failed upgrade cannot be recorded", "err", err)
	}
	return nil
}

// follow watches the new program until the trial ends, and stops it. The error says how it failed.
func (s *Supervisor) follow(ctx context.Context, child *exec.Cmd, leash io.Closer) error {
	ended := make(chan struct{})
	go func() { _ = child.Wait(); close(ended) }() // ProcessState says how
	defer func() {
		_ = leash.Close()
		select {
		case <-ended:
		case <-time.After(min(trialStop, s.last.Wait)):
			_ = child.Process.Kill()
			<-ended
		}
	}()
	defer cli.OnSIGHUP(func() { _ = child.Process.Signal(syscall.SIGHUP) })()
	t, began, ill, up := s.last, time.Now(), time.Now(), false
	patient := s.outcome.State == trialStuck // there is nothing to go back to, and a migration takes its time
	if !patient {
		s.noteTrial(trialBegun)
	}
	for look := time.Tick(trialLook); ; {
		select {
		case <-ctx.Done():
			return nil
		case <-ended:
			_ = poll.Pause(ctx, trialLook) // a signal to stop may have reached the child first
			return fmt.Errorf("it ended: %s", child.ProcessState)
		case <-look:
		}
		if _, err := os.Lstat(s.stage.file(stagedTrial)); errors.Is(err, os.ErrNotExist) {
			return nil
		}
		if up {
			continue
		}
		switch err := s.isUp(ctx, t); {
		case err == nil && time.Since(ill) >= s.steady():
			up = s.noteTrial(trialUp)
		case err != nil && time.Since(began) > t.Wait && !patient:
			return fmt.Errorf("it is not up after %s: %w", t.Wait, err)
		case err != nil:
			ill = time.Now()
		}
	}
}

func (s *Supervisor) steady() time.Duration {
	if s.settings.Rehearsal {
		return trialSteady / 10
	}
	return trialSteady
}

// isUp returns nil if the node runs the program of t, and can do what it could before.
func (a Commands) isUp(ctx context.Context, t trial) error {
	s, err := a.localStatus(ctx)
	switch {
	case err != nil:
		return err
	case s.Version != t.Version:
		return fmt.Errorf(a.T("server menjalankan %s", "the node runs %s"), s.Version)
	case !s.Ready:
		return errors.New(a.T("server belum dapat melayani orang", "the node cannot serve people yet"))
	case t.Leader && s.Raft.Leader == "":
		return errors.New(a.T("server tidak terhubung dengan pemimpin", "the node hears no leader"))
	}
	return nil
}

// localStatus asks the node of the data folder how it is, whatever the environment names.
func (a Commands) localStatus(ctx context.Context) (client.Status, error) {
	here := *a.App
	here.URL = ""
	c, err := here.GuestClient()
	if err != nil {
		return client.Status{}, err
	}
	defer c.HTTP.CloseIdleConnections()
	token, _ := files.ReadRegular(a.Path("status.token")) // without it the node refuses
	c.Token = string(files.FirstLine(token))
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	return c.NodeStatus(ctx)
}

// NoteFallback takes note of how this program opened the folder after a trial had failed, and
// returns that error with what to do about it.
func (s *Supervisor) NoteFallback(opened error) error {
	o := &s.outcome
	switch {
	case o.State == "" || errors.Is(opened, member.ErrAgain) || errors.Is(opened, server.ErrRejoin):
		return opened
	case opened == nil:
		s.noteTrial(trialBack)
		*o = outcome{}
		return nil
	}
	o.Stuck = cmp.Or(s.Explain(opened).Message, opened.Error())
	s.noteTrial(trialStuck)
	return s.stuck(s.last, *o)
}

// handOver makes this process the installed program, so that its terminal or service keeps it.
func (s *Supervisor) handOver() error {
	key, err := s.keyPipe()
	if err != nil {
		return err
	}
	fd := 0
	if key != nil {
		if fd, err = syscall.Dup(int(key.Fd())); err != nil { // the copy outlives exec
			return err
		}
	}
	attached, _ := s.cmd.Flags().GetBool("until-stdin-ends") // only run has the flag
	program := s.stage.program
	return syscall.Exec(program, append([]string{program}, s.runArgs(key, fd, attached)...), os.Environ())
}

// keyPipe holds the passphrase of the root key, if there is one: nobody may be there to type it again.
func (s *Supervisor) keyPipe() (*os.File, error) {
	if s.settings.Key != "passphrase" {
		return nil, nil
	}
	words, err := nodeconfig.RootPassphrase(s.App, s.settings.PassphraseFile)
	if err != nil {
		return nil, err
	}
	out, in, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	const pipeHolds = 64 << 10 // a longer write would block, and only the first line of a file counts
	_, err = in.Write(words[:min(len(words), pipeHolds)])
	return out, errors.Join(err, in.Close())
}

// runArgs is the command line by which another program runs this node as this one does. It finds
// the key, if there is one, under the descriptor fd.
func (s *Supervisor) runArgs(key *os.File, fd int, attached bool) []string {
	args := []string{"--dir", s.Dir, "--lang", s.Lang, "run"}
	s.cmd.Flags().Visit(func(f *pflag.Flag) {
		if _, setting := f.Value.(*nodeconfig.FlagValue); setting && f.Name != "passphrase-file" || f.Name == "config" {
			args = append(args, "--"+f.Name+"="+f.Value.String())
		}
	})
	if key != nil {
		args = append(args, fmt.Sprintf("--passphrase-file=/dev/fd/%d", fd))
	}
	if attached {
		args = append(args, "--until-stdin-ends")
	}
	return args
}

// lastWords keeps the end of what is written to it.
type lastWords struct{ end []byte }

func (w *lastWords) Write(b []byte) (int, error) {
	w.end = append(w.end, b...)
	w.end = w.end[max(0, len(w.end)-2000):]
	return len(b), nil
}

func (w *lastWords) String() string {
	lines := strings.Split(strings.TrimSpace(string(w.end)), "\n")
	return strings.Join(lines[max(0, len(lines)-5):], "\n")
}
