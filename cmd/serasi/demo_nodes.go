package main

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
	"syscall"
	"time"

	"serasi/node/client"
	"serasi/node/settings"
)

// child is one node in a process of its own. It holds the other end of its
// stdin: should this process die in any way, the child sees it and stops.
type child struct {
	code  string
	cmd   *exec.Cmd
	stdin io.Closer
	log   *os.File
	url   string

	done chan struct{}
	err  error // of Wait; read after done
}

func (c *child) ended() bool {
	select {
	case <-c.done:
		return true
	default:
		return false
	}
}

// exitReport says how a child ended, with the end of its log.
func (c *child) exitReport() error {
	how := cmp.Or(c.err, errors.New("ended"))
	log, _ := os.ReadFile(c.log.Name()) // the report is useful without it
	return fmt.Errorf("%s: %w\n%s", c.code, how, log[max(0, len(log)-1500):])
}

// start runs the node of a balai, and returns when it answers.
func (d *demo) start(ctx context.Context, n *demoNode) error {
	program, err := os.Executable()
	if err != nil {
		return err
	}
	if d.program != nil {
		program = d.program(n.Code)
	}
	log, err := os.OpenFile(d.folder(n.Code)+".log", os.O_CREATE|os.O_APPEND|os.O_WRONLY, 0o600)
	if err != nil {
		return err
	}
	cmd := exec.Command(program)
	cmd.Args = []string{"serasi", "--dir", d.folder(n.Code), "--lang", d.lang, "run", "--log-level", cmp.Or(d.level, "info"), "--until-stdin-ends"}
	if n.clock != "" {
		cmd.Args = append(cmd.Args, "--clock", n.clock)
	}
	cmd.Stdout, cmd.Stderr, cmd.Env = log, log, append(os.Environ(), d.env...)
	cmd.Dir = d.folder(n.Code)
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} // Ctrl-C is for us; we stop the children in order
	stdin, err := cmd.StdinPipe()
	if err != nil {
		return errors.Join(err, log.Close())
	}
	// A file that a killed node left behind must not be taken for a new one.
	if err := os.Remove(filepath.Join(d.folder(n.Code), "people.url")); err != nil && !errors.Is(err, os.ErrNotExist) {
		return errors.Join(err, log.Close())
	}
	if err := startWithSlack(cmd, d.slack); err != nil {
		return errors.Join(err, log.Close())
	}
	if n.nice > 0 {
		_ = syscall.Setpriority(syscall.PRIO_PGRP, cmd.Process.Pid, n.nice) // it may have ended, which waitForChild tells
	}
	c := &child{code: n.Code, cmd: cmd, stdin: stdin, log: log, url: "http://" + n.People, done: make(chan struct{})}
	go func() { // ends with the child, which stop waits for
		c.err = cmd.Wait()
		close(c.done)
	}()
	d.mu.Lock()
	d.children[n.Code] = c
	d.mu.Unlock()
	return d.waitForChild(ctx, c)
}

// waitForChild waits until a child serves people, or tells why it never will.
func (d *demo) waitForChild(ctx context.Context, c *child) error {
	return waitFor(ctx, c.code, func() (bool, error) {
		if c.ended() {
			return false, c.exitReport()
		}
		_, err := d.as(c.code, "").Healthz(ctx)
		return err == nil, nil
	})
}

// stop asks a child to end, waits for it, and kills it if it does not.
func (c *child) stop() error {
	if !c.ended() {
		_ = c.cmd.Process.Signal(syscall.SIGTERM) // it may just have ended
		// A paused process cannot hear until it goes on.
		_ = c.cmd.Process.Signal(syscall.SIGCONT)
	}
	select {
	case <-c.done:
	case <-time.After(20 * time.Second):
		_ = c.cmd.Process.Kill()
		<-c.done
	}
	_ = c.stdin.Close() // closed by Wait already, usually
	return c.log.Close()
}

func (d *demo) stopAll() error {
	d.mu.Lock()
	defer d.mu.Unlock()
	defer clear(d.children)
	keptConnections.CloseIdleConnections() // a node that stops would wait for them
	return inParallel(slices.Collect(maps.Values(d.children)), (*child).stop)
}

func (d *demo) startAll(ctx context.Context) error {
	return inParallel(d.state.Nodes, func(n *demoNode) error { return d.start(ctx, n) })
}

// choosePorts gives each node two ports: those from the port that was asked for
// on, or the next that are free.
func (d *demo) choosePorts() error {
	for from := d.port; d.port != 0 && from < d.port+1000; from += 10 {
		if !d.allFree(from) {
			continue
		}
		for i, n := range d.state.Nodes {
			n.People, n.Listen = loopback(from+i), loopback(from-1000+i)
		}
		if from != d.port {
			d.tell(d.t("Port %d sampai %d (atau yang 1000 di bawahnya) sebagian terpakai; demo ini memakai %d sampai %d.",
				"Of the ports %d to %d (or those 1000 below) some are taken; this demo uses %d to %d."), d.port, d.port+len(d.state.Nodes)-1, from, from+len(d.state.Nodes)-1)
		}
		return nil
	}
	for _, n := range d.state.Nodes {
		if err := n.takeAnyPorts(); err != nil {
			return err
		}
	}
	return nil
}

func (n *demoNode) takeAnyPorts() (err error) {
	if n.People, err = anyPort(); err == nil {
		n.Listen, err = anyPort()
	}
	return err
}

func (d *demo) allFree(from int) bool {
	for i := range d.state.Nodes {
		if !free(from+i) || !free(from-1000+i) {
			return false
		}
	}
	return true
}

// replaceBusyPorts gives other ports to nodes whose own are taken by now.
func (d *demo) replaceBusyPorts() error {
	for _, n := range d.state.Nodes {
		for _, at := range []*string{&n.People, &n.Listen} {
			if freeAt(*at) {
				continue
			}
			other, err := anyPort()
			if err != nil {
				return err
			}
			d.tell(d.t("%s terpakai; %s memakai %s.", "%s is taken; %s uses %s."), *at, n.Code, other)
			*at = other
			d.state.Moved = d.state.Moved || at == &n.Listen
		}
	}
	return nil
}

// readdress writes into the settings of each node where it stands now: the
// folder may have been moved, and busy ports replaced.
func (d *demo) readdress() error {
	peers := ""
	if d.state.Moved { // the ledger lists where they were founded
		peers = filepath.Join(d.dir, "peers")
		var lines strings.Builder
		for _, n := range d.state.Nodes {
			fmt.Fprintf(&lines, "%s %s\n", n.Code, n.Listen)
		}
		if err := writeFile(peers, []byte(lines.String()), 0o600); err != nil {
			return err
		}
	}
	for _, n := range d.state.Nodes {
		here := *d.app
		here.dir = d.folder(n.Code)
		file, text, err := here.settingsText("")
		if err != nil {
			return err
		}
		var c nodeSettings
		if c.Reading, err = settings.Read(settings.Sources{File: file, Text: text}); err != nil {
			return err
		}
		c.Listen, c.People, c.Key, c.Peers = n.Listen, n.People, "file:"+d.folder(n.Code)+".key", peers
		c.Public = d.publicAddress(n)
		if err := c.save(here.dir); err != nil {
			return err
		}
	}
	return nil
}

// lockFolder keeps a second demo out of the folder until this process ends.
func (d *demo) lockFolder() error {
	dir, err := os.Open(d.dir)
	if err != nil {
		return err
	}
	if err := syscall.Flock(int(dir.Fd()), syscall.LOCK_EX|syscall.LOCK_NB); err != nil {
		return errors.Join(&failure{
			code: exitFailed, words: fmt.Sprintf(d.t("demo di %s sudah berjalan", "the demo in %s runs already"), d.dir),
			hint: d.t("Alamatnya ada di ", "Its addresses are in ") + filepath.Join(d.dir, "demo.json"), cause: err,
		}, dir.Close())
	}
	d.held = dir
	return nil
}

func loopback(port int) string { return net.JoinHostPort("127.0.0.1", strconv.Itoa(port)) }

func free(port int) bool { return freeAt(loopback(port)) }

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
		addr := loopback(10_000 + rand.IntN(20_000))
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

// as returns the client of one role at a balai. It keeps no connection, because stories
// and benchmarks stop and start nodes.
func (d *demo) as(balai, role string) *client.Client {
	d.mu.Lock()
	defer d.mu.Unlock()
	c := (&app{lang: "en"}).newClient("http://"+d.at(balai).People, freshConnections)
	c.Token = d.at(balai).Tokens[role]
	return c
}

// session is like as, for many calls to a node that keeps running.
func (d *demo) session(balai, role string) *client.Client {
	c := d.as(balai, role)
	c.HTTP = keptConnections
	return c
}

var (
	freshConnections = &http.Client{Timeout: time.Minute, Transport: &http.Transport{DisableKeepAlives: true}}
	keptConnections  = &http.Client{Timeout: time.Minute, Transport: &http.Transport{MaxIdleConnsPerHost: 16}}
)
