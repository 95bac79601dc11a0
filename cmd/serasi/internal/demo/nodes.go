package demo

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"io"
	"maps"
	"math/rand/v2"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"serasi/cmd/serasi/internal/cli"
	"serasi/cmd/serasi/internal/cli/exit"
	"serasi/cmd/serasi/internal/cli/files"
	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/cmd/serasi/internal/host/nodeconfig"
	"serasi/node/client"
	"serasi/node/server/settings"
)

// Process is one node in a process of its own. It holds the other end of its
// stdin: should this process die in any way, the child sees it and stops.
type Process struct {
	Code  string
	Cmd   *exec.Cmd
	stdin io.Closer
	Log   *os.File
	URL   string

	Done chan struct{}
	Err  error // of Wait; read after done

	exitTold atomic.Bool // the visitor knows that it has ended
}

// process is nil before the first start of a node.
func (d *Cluster) process(code string) *Process {
	d.mu.Lock()
	defer d.mu.Unlock()
	return d.Processes[code]
}

func (d *Cluster) isRunning(code string) bool {
	p := d.process(code)
	return p != nil && !p.ended()
}

func (c *Process) ended() bool {
	select {
	case <-c.Done:
		return true
	default:
		return false
	}
}

// ExitReport says how a child ended, with the end of its log.
func (c *Process) ExitReport() error {
	how := cmp.Or(c.Err, errors.New("ended"))
	log, _ := os.ReadFile(c.Log.Name()) // the report is useful without it
	return fmt.Errorf("%s: %w\n%s", c.Code, how, log[max(0, len(log)-1500):])
}

// UseProgram chooses the program that nodes run from their next start on; nil is this one.
func (d *Cluster) UseProgram(of func(balai string) string) { d.program = of }

// Start runs the node of a balai, and returns when it answers.
func (d *Cluster) Start(ctx context.Context, n *Node) error {
	program, err := os.Executable()
	if err != nil {
		return err
	}
	if d.program != nil {
		program = d.program(n.Code)
	}
	if d.isDemo {
		if err := files.Write(filepath.Join(d.Folder(n.Code), settings.DemoMarker), []byte(d.lobbyHost), 0o600); err != nil {
			return err
		}
	}
	log, err := os.OpenFile(d.Folder(n.Code)+".log", os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	cmd := exec.Command(program)
	cmd.Args = []string{"serasi", "--dir", d.Folder(n.Code), "--lang", d.Lang, "run", "--log-level", cmp.Or(d.LogLevel, "info"), "--until-stdin-ends"}
	if n.clock != "" {
		cmd.Args = append(cmd.Args, "--clock", n.clock)
	}
	if len(d.Wrapper) > 0 {
		cmd = exec.Command(d.Wrapper[0], slices.Concat(d.Wrapper[1:], []string{program}, cmd.Args[1:])...)
	}
	cmd.Stdout, cmd.Stderr, cmd.Env = log, log, append(os.Environ(), d.Env...)
	cmd.Dir = d.Folder(n.Code)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} // Ctrl-C is for us; we stop the children in order
	stdin, err := cmd.StdinPipe()
	if err != nil {
		return errors.Join(err, log.Close())
	}
	// A file that a killed node left behind must not be taken for a new one.
	if err := os.Remove(filepath.Join(d.Folder(n.Code), "people.url")); err != nil && !errors.Is(err, os.ErrNotExist) {
		return errors.Join(err, log.Close())
	}
	if err := startWithSlack(cmd, d.TimerSlack); err != nil {
		return errors.Join(err, log.Close())
	}
	if n.Nice > 0 {
		_ = syscall.Setpriority(syscall.PRIO_PGRP, cmd.Process.Pid, n.Nice) // it may have ended, which waitForChild tells
	}
	c := &Process{Code: n.Code, Cmd: cmd, stdin: stdin, Log: log, URL: "http://" + n.People, Done: make(chan struct{})}
	go func() { // ends with the child, which stop waits for
		c.Err = cmd.Wait()
		close(c.Done)
	}()
	d.mu.Lock()
	d.Processes[n.Code] = c
	d.mu.Unlock()
	return d.waitForChild(ctx, c)
}

// waitForChild waits until a child serves people, or tells why it never will.
func (d *Cluster) waitForChild(ctx context.Context, c *Process) error {
	return d.until(ctx, c.Code, func() (bool, error) {
		if c.ended() {
			return false, c.ExitReport()
		}
		_, err := d.As(c.Code, "").Healthz(ctx)
		return err == nil, nil
	})
}

// Stop asks a child to end, waits for it, and kills it if it does not.
func (c *Process) Stop() error {
	if !c.ended() {
		_ = c.Cmd.Process.Signal(syscall.SIGTERM) // it may just have ended
		// A paused process cannot hear until it goes on.
		_ = c.Cmd.Process.Signal(syscall.SIGCONT)
	}
	select {
	case <-c.Done:
	case <-time.After(20 * time.Second):
		_ = c.Cmd.Process.Kill()
		<-c.Done
	}
	_ = c.stdin.Close() // closed by Wait already, usually
	return c.Log.Close()
}

// StopAll stops all nodes and waits for them.
func (d *Cluster) StopAll() error {
	d.mu.Lock()
	defer d.mu.Unlock()
	defer clear(d.Processes)
	KeptConnections.CloseIdleConnections() // a node that stops would wait for them
	return poll.InParallel(slices.Collect(maps.Values(d.Processes)), (*Process).Stop)
}

func (d *Cluster) startAll(ctx context.Context) error {
	return poll.InParallel(d.State.Nodes, func(n *Node) error { return d.Start(ctx, n) })
}

// ChoosePorts gives each node two ports: those from the port that was asked for
// on, or the next that are free.
func (d *Cluster) ChoosePorts() error {
	for from := d.Port; d.Port != 0 && from < d.Port+1000; from += 10 {
		if !d.allFree(from) {
			continue
		}
		for i, n := range d.State.Nodes {
			n.People, n.Listen = Loopback(from+i), Loopback(from-1000+i)
		}
		if from != d.Port {
			d.Tell(d.T("Port %d sampai %d (atau yang 1000 di bawahnya) sebagian terpakai; demo ini memakai %d sampai %d.",
				"Of the ports %d to %d (or those 1000 below) some are taken; this demo uses %d to %d."), d.Port, d.Port+len(d.State.Nodes)-1, from, from+len(d.State.Nodes)-1)
		}
		return nil
	}
	for _, n := range d.State.Nodes {
		if err := n.TakeAnyPorts(); err != nil {
			return err
		}
	}
	return nil
}

func (n *Node) TakeAnyPorts() (err error) {
	if n.People, err = anyPort(); err == nil {
		n.Listen, err = anyPort()
	}
	return err
}

func (d *Cluster) allFree(from int) bool {
	for i := range d.State.Nodes {
		if !PortIsFree(from+i) || !PortIsFree(from-1000+i) {
			return false
		}
	}
	return true
}

// replaceBusyPorts gives other ports to nodes whose own are taken by now.
func (d *Cluster) replaceBusyPorts() error {
	for _, n := range d.State.Nodes {
		for _, at := range []*string{&n.People, &n.Listen} {
			if freeAt(*at) {
				continue
			}
			other, err := anyPort()
			if err != nil {
				return err
			}
			d.Tell(d.T("%s terpakai; %s memakai %s.", "%s is taken; %s uses %s."), *at, n.Code, other)
			*at = other
			d.State.Moved = d.State.Moved || at == &n.Listen
		}
	}
	return nil
}

// readdress writes into the settings of each node where it stands now: the
// folder may have been moved, and busy ports replaced.
func (d *Cluster) readdress() error {
	peers := ""
	if d.State.Moved { // the ledger lists where they were founded
		peers = filepath.Join(d.Dir, "peers")
		var lines strings.Builder
		for _, n := range d.State.Nodes {
			fmt.Fprintf(&lines, "%s %s\n", n.Code, n.Listen)
		}
		if err := files.Write(peers, []byte(lines.String()), 0o600); err != nil {
			return err
		}
	}
	for _, n := range d.State.Nodes {
		here := *d.App
		here.Dir = d.Folder(n.Code)
		file, text, err := nodeconfig.ReadFile(&here, "")
		if err != nil {
			return err
		}
		var c nodeconfig.Settings
		if c.Reading, err = settings.Read(settings.Sources{File: file, Text: text}); err != nil {
			return err
		}
		c.Listen, c.People, c.Key, c.Peers = n.Listen, n.People, "file:"+d.Folder(n.Code)+".key", peers
		c.Public = d.publicAddress(n)
		d.useGateway(n, &c.Settings)
		if err := c.Save(here.Dir); err != nil {
			return err
		}
	}
	return nil
}

// lockFolder keeps a second demo out of the folder until this process ends.
func (d *Cluster) lockFolder() error {
	dir, err := os.Open(d.Dir)
	if err != nil {
		return err
	}
	if err := syscall.Flock(int(dir.Fd()), syscall.LOCK_EX|syscall.LOCK_NB); err != nil {
		return errors.Join(&exit.Error{
			Code: exit.Failed, Message: fmt.Sprintf(d.T("demo di %s sudah berjalan", "the demo in %s runs already"), d.Dir),
			Hint: d.T("Alamatnya ada di ", "Its addresses are in ") + filepath.Join(d.Dir, "demo.json"), Cause: err,
		}, dir.Close())
	}
	d.FolderLock = dir
	return nil
}

func Loopback(port int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(port)) }

func PortIsFree(port int) bool { return freeAt(Loopback(port)) }

func freeAt(addr string) bool {
	ln, err := net.Listen("tcp", addr)
	return err == nil && ln.Close() == nil
}

// reservedPorts holds the UDP port of each number that anyPort gave, until the program ends. No node
// uses it; it keeps this and other runs from giving the number again while its node is stopped.
var reservedPorts sync.Map

// anyPort finds a free port below those that systems give to outgoing
// connections: a node may open it only much later.
func anyPort() (string, error) {
	for range 100 {
		addr := Loopback(10_000 + rand.IntN(20_000))
		reservation, err := net.ListenPacket("udp", addr)
		if err != nil {
			continue
		}
		if freeAt(addr) {
			reservedPorts.Store(addr, reservation)
			return addr, nil
		}
		_ = reservation.Close()
	}
	return "", errors.New("no free port between 10000 and 30000")
}

// As returns the client of one role at a balai. It keeps no connection, because stories
// and benchmarks stop and start nodes.
func (d *Cluster) As(balai, role string) *client.Client {
	d.mu.Lock()
	defer d.mu.Unlock()
	c := cli.Silent().NewClient("http://"+d.Node(balai).People, d.connections(FreshConnections))
	c.Token = d.Node(balai).Tokens[role]
	return c
}

// Session is like As, for many calls to a node that keeps running.
func (d *Cluster) Session(balai, role string) *client.Client {
	c := d.As(balai, role)
	c.HTTP = d.connections(KeptConnections)
	return c
}

var (
	FreshConnections = &http.Client{Timeout: time.Minute, Transport: &http.Transport{DisableKeepAlives: true}}
	KeptConnections  = &http.Client{Timeout: time.Minute, Transport: &http.Transport{MaxIdleConnsPerHost: 16}}
)
