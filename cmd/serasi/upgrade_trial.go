package main

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"strings"
	"syscall"
	"time"

	"github.com/spf13/pflag"

	"serasi/node"
	"serasi/node/client"
)

// errTrial ends the running node, so that a new program can be tried in its place.
var errTrial = errors.New("a new program is to be tried")

const (
	trialLook   = 250 * time.Millisecond
	trialSteady = 10 * time.Second // so long a new program must be well before it counts as up
	trialStop   = 45 * time.Second // for a program to stop before it is killed; systemd waits 60
)

// trials is the side of an upgrade that serasi run has.
type trials struct {
	stage   staging
	last    trial   // the newest that this process has seen
	outcome outcome // of the last, while it is not over
}

// resumeTrial reports whether a crash or a restart has cut a trial short. One that this folder
// has not begun is passed over: it may have been restored to get away from that program.
func (r *runner) resumeTrial(ctx context.Context) bool {
	s, err := findStage()
	if err != nil || s.onTrial() {
		return false
	}
	r.trials.stage = s
	t, asked := r.askedHere()
	if !asked {
		_ = os.Remove(r.file(outcomeFile)) // tells serasi upgrade that the installed program runs
		return false
	}
	r.trials.last = t
	o := outcomeOf(t)
	if _, err := r.localStatus(ctx); o.State == "" || o.State == trialBack || err == nil { // or the node runs already
		return false
	}
	r.trials.outcome = o
	return true
}

func (r *runner) askedHere() (trial, bool) {
	t, asked := r.trials.stage.asked()
	if !asked {
		return t, false
	}
	ours, err := os.Stat(r.dir)
	theirs, also := os.Stat(t.Dir)
	return t, err == nil && also == nil && os.SameFile(ours, theirs)
}

// runUntilTrial runs a node, and returns errTrial if it stopped for one.
func (r *runner) runUntilTrial(ctx context.Context, n *node.Node) error {
	if r.trials.stage.dir == "" {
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
		t, asked := r.askedHere()
		if !asked || t.ID == r.trials.last.ID {
			continue
		}
		r.trials.last, r.trials.outcome = t, outcome{Trial: t.ID}
		if r.noteTrial(trialBegun) { // or a crash would forget it
			stop()
			return errors.Join(errTrial, <-ended)
		}
		r.trials.outcome = outcome{}
	}
}

func (r *runner) noteTrial(state string) bool {
	r.trials.outcome.State = state
	err := writeSmall(r.file(outcomeFile), r.trials.outcome)
	if err != nil {
		r.log.Error("the state of the upgrade cannot be written", "state", state, "err", err)
	}
	return err == nil
}

// try lets the new program run the node, as a child of this process. It returns when ctx ends or that
// program has failed. If serasi upgrade ends the trial, the installed program takes this process over.
func (r *runner) try(ctx context.Context) error {
	t := r.trials.last
	r.log.Warn("a new program is tried", "version", t.Version)
	key, err := r.keyPipe()
	if err != nil {
		return err
	}
	var said lastWords
	child := exec.Command(r.trials.stage.file(stagedProgram), r.runArgs(key, 3, true)...)
	child.Stdout, child.Stderr, child.WaitDelay = r.stdout, io.MultiWriter(r.stderr, &said), time.Second
	if key != nil {
		child.ExtraFiles = []*os.File{key}
		defer func() { _ = key.Close() }()
	}
	leash, err := child.StdinPipe() // so it also stops if this process is killed
	if err == nil {
		err = child.Start()
	}
	if err == nil {
		err = r.follow(ctx, child, leash)
	}
	switch {
	case ctx.Err() != nil:
		return nil
	case err == nil:
		return r.handOver()
	}
	r.log.Error("the new program has failed; the installed one goes on", "version", t.Version, "err", err)
	r.trials.outcome.Why = err.Error() + "\n" + said.String()
	return nil
}

// follow watches the new program until the trial ends, and stops it. The error says how it failed.
func (r *runner) follow(ctx context.Context, child *exec.Cmd, leash io.Closer) error {
	ended := make(chan struct{})
	go func() { _ = child.Wait(); close(ended) }() // ProcessState says how
	defer func() {
		_ = leash.Close()
		select {
		case <-ended:
		case <-time.After(min(trialStop, r.trials.last.Wait)):
			_ = child.Process.Kill()
			<-ended
		}
	}()
	defer r.onSIGHUP(func() { _ = child.Process.Signal(syscall.SIGHUP) })()
	t, began, ill, up := r.trials.last, time.Now(), time.Now(), false
	patient := r.trials.outcome.State == trialStuck // there is nothing to go back to, and a migration takes its time
	if !patient {
		r.noteTrial(trialBegun)
	}
	for look := time.Tick(trialLook); ; {
		select {
		case <-ctx.Done():
			return nil
		case <-ended:
			_ = pause(ctx, trialLook) // a signal to stop may have reached the child first
			return fmt.Errorf("it ended: %s", child.ProcessState)
		case <-look:
		}
		if _, err := os.Lstat(r.trials.stage.file(stagedTrial)); errors.Is(err, os.ErrNotExist) {
			return nil
		}
		if up {
			continue
		}
		switch err := r.isUp(ctx, t); {
		case err == nil && time.Since(ill) >= r.steady():
			up = r.noteTrial(trialUp)
		case err != nil && time.Since(began) > t.Wait && !patient:
			return fmt.Errorf("it is not up after %s: %w", t.Wait, err)
		case err != nil:
			ill = time.Now()
		}
	}
}

func (r *runner) steady() time.Duration {
	if r.now.Rehearsal {
		return trialSteady / 10
	}
	return trialSteady
}

// isUp returns nil if the node runs the program of t, and can do what it could before.
func (a *app) isUp(ctx context.Context, t trial) error {
	s, err := a.localStatus(ctx)
	switch {
	case err != nil:
		return err
	case s.Version != t.Version:
		return fmt.Errorf(a.t("simpul menjalankan %s", "the node runs %s"), s.Version)
	case !s.Ready:
		return errors.New(a.t("simpul belum dapat melayani orang", "the node cannot serve people yet"))
	case t.Leader && s.Raft.Leader == "":
		return errors.New(a.t("simpul tidak mendengar pemimpin", "the node hears no leader"))
	}
	return nil
}

// localStatus asks the node of the data folder how it is, whatever the environment names.
func (a *app) localStatus(ctx context.Context) (client.Status, error) {
	here := *a
	here.url = ""
	c, err := here.node()
	if err != nil {
		return client.Status{}, err
	}
	defer c.HTTP.CloseIdleConnections()
	token, _ := readPlain(a.file("status.token")) // without it the node refuses
	c.Token = string(firstLine(token))
	ctx, cancel := context.WithTimeout(ctx, 10*time.Second)
	defer cancel()
	return c.NodeStatus(ctx)
}

// wentBack takes note of how this program opened the folder after a trial had failed, and
// returns that error with what to do about it.
func (r *runner) wentBack(opened error) error {
	o := &r.trials.outcome
	switch {
	case o.State == "" || errors.Is(opened, node.ErrAgain) || errors.Is(opened, node.ErrRejoin):
		return opened
	case opened == nil:
		r.noteTrial(trialBack)
		*o = outcome{}
		return nil
	}
	o.Stuck = cmp.Or(r.explain(opened).words, opened.Error())
	r.noteTrial(trialStuck)
	return r.stuck(r.trials.last, *o)
}

// handOver makes this process the installed program, so that its terminal or service keeps it.
func (r *runner) handOver() error {
	key, err := r.keyPipe()
	if err != nil {
		return err
	}
	fd := 0
	if key != nil {
		if fd, err = syscall.Dup(int(key.Fd())); err != nil { // the copy outlives exec
			return err
		}
	}
	attached, _ := r.cmd.Flags().GetBool("until-stdin-ends") // only run has the flag
	program := r.trials.stage.program
	return syscall.Exec(program, append([]string{program}, r.runArgs(key, fd, attached)...), os.Environ())
}

// keyPipe holds the passphrase of the root key, if there is one: nobody may be there to type it again.
func (r *runner) keyPipe() (*os.File, error) {
	if r.now.Key != "passphrase" {
		return nil, nil
	}
	words, err := r.rootPassphrase(r.now.PassphraseFile)
	if err != nil {
		return nil, err
	}
	out, in, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	_, err = in.Write(words)
	return out, errors.Join(err, in.Close())
}

// runArgs is the command line by which another program runs this node as this one does. It finds
// the key, if there is one, under the descriptor fd.
func (r *runner) runArgs(key *os.File, fd int, attached bool) []string {
	args := []string{"--dir", r.dir, "--lang", r.lang, "run"}
	r.cmd.Flags().Visit(func(f *pflag.Flag) {
		if _, setting := f.Value.(*typedSetting); setting && f.Name != "passphrase-file" || f.Name == "config" {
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
