//go:build linux

package main

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"time"
)

// patience is how long a server may take to start or to stop.
const patience = time.Minute

// lookUp returns an absolute path, because servers run in their own folders.
func lookUp(name string) (string, error) {
	path, err := exec.LookPath(name)
	if errors.Is(err, exec.ErrNotFound) {
		return "", missing(name)
	}
	if err != nil {
		return "", err
	}
	return filepath.Abs(path)
}

// makeScratch makes the folder for all files of a session. PostgreSQL may pass through it as another user.
func makeScratch(in string) (string, error) {
	in, err := filepath.Abs(in)
	if err != nil {
		return "", err
	}
	dir, err := os.MkdirTemp(in, "sidebyside-")
	if err != nil {
		return "", err
	}
	if err := os.Chmod(dir, 0o711); err != nil {
		return "", errors.Join(err, os.Remove(dir))
	}
	return dir, nil
}

// command prepares a process that ends, with its children, when ctx does. It inherits only PATH, because
// variables such as PGHOST, ETCD_UNSAFE_NO_FSYNC or GOGC would change what is measured.
func command(ctx context.Context, env []string, program string, args ...string) *exec.Cmd {
	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Env = append([]string{"PATH=" + os.Getenv("PATH"), "LC_ALL=C"}, env...)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true, Pdeathsig: syscall.SIGKILL}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
	cmd.WaitDelay = patience
	return cmd
}

func output(cmd *exec.Cmd) (string, error) {
	var stderr bytes.Buffer
	cmd.Stderr = &stderr
	stdout, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%s: %w: %s", filepath.Base(cmd.Path), err, tail(&stderr))
	}
	return string(stdout), nil
}

func tail(log *bytes.Buffer) []byte {
	return bytes.TrimSpace(log.Bytes()[max(0, log.Len()-1000):])
}

func versionOf(ctx context.Context, program, arg string) (string, error) {
	text, err := output(command(ctx, []string{"HOME=/nonexistent"}, program, arg)) // Syncthing does not start without one
	first, _, _ := strings.Cut(text, "\n")
	return strings.Join(strings.Fields(first), " "), err
}

// servers are processes that run until they are stopped. If one ends earlier, ctx ends with its log as the cause.
type servers struct {
	ctx    context.Context
	cancel context.CancelCauseFunc
	ended  []chan struct{}
}

func newServers(ctx context.Context) *servers {
	ctx, cancel := context.WithCancelCause(ctx)
	return &servers{ctx: ctx, cancel: cancel}
}

// start takes a command that was made with s.ctx.
func (s *servers) start(cmd *exec.Cmd) error {
	var log bytes.Buffer
	cmd.Stdout, cmd.Stderr = &log, &log
	if err := cmd.Start(); err != nil {
		return err
	}
	ended := make(chan struct{})
	s.ended = append(s.ended, ended)
	go func() {
		defer close(ended)
		_ = cmd.Wait() // the state says the same
		s.cancel(fmt.Errorf("%s ended with %s: %s", filepath.Base(cmd.Path), cmd.ProcessState, tail(&log)))
	}()
	return nil
}

func (s *servers) stop() {
	s.cancel(nil)
	for _, ended := range s.ended {
		<-ended
	}
}

// await calls ready until it succeeds.
func (s *servers) await(ready func(context.Context) error) error {
	ctx, cancel := context.WithTimeout(s.ctx, patience)
	defer cancel()
	for {
		err := ready(ctx)
		if err == nil {
			return nil
		}
		select {
		case <-ctx.Done():
			return fmt.Errorf("%w (last answer: %w)", context.Cause(ctx), err)
		case <-time.After(50 * time.Millisecond):
		}
	}
}

// freeAddresses returns n different addresses on loopback.
func freeAddresses(n int) ([]string, error) {
	var addresses []string
	for range n {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return nil, err
		}
		defer func() { _ = listener.Close() }()
		addresses = append(addresses, listener.Addr().String())
	}
	return addresses, nil
}
