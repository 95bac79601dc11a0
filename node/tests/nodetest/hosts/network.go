// Package hosts gives tests separate machines: network namespaces that lead nowhere but to each other, routers
// with NAT, Debian systems under their own systemd, and terminals to type in. All but terminals need root.
package hosts

import (
	"errors"
	"fmt"
	"io"
	"net"
	"os"
	"os/exec"
	"runtime"
	"strconv"
	"syscall"
	"testing"
	"time"

	"golang.org/x/sys/unix"
)

// A Namespace is a network namespace, named by the id of the process that keeps it.
type Namespace string

// NewNamespace returns an empty namespace that lasts as long as the test. It skips the test if it cannot.
func NewNamespace(t testing.TB) Namespace {
	t.Helper()
	holder := exec.Command("cat")
	holder.SysProcAttr = &syscall.SysProcAttr{Cloneflags: syscall.CLONE_NEWNET}
	input, err := holder.StdinPipe()
	must(t, err)
	if err := holder.Start(); err != nil {
		t.Skipf("not tried, for want of network namespaces (root): %s\n%v", t.Name(), err)
	}
	t.Cleanup(func() {
		_ = input.Close()
		_ = holder.Wait()
	})
	return Namespace(strconv.Itoa(holder.Process.Pid))
}

func must(t testing.TB, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// Need skips the test unless all these programs are installed.
func Need(t testing.TB, programs ...string) {
	t.Helper()
	for _, program := range programs {
		if _, err := exec.LookPath(program); err != nil {
			t.Skipf("not tried, for want of %s: %s", program, t.Name())
		}
	}
}

// Path is the file by which programs enter the namespace.
func (ns Namespace) Path() string { return "/proc/" + string(ns) + "/ns/net" }

// Inside calls do on a thread in the namespace. Sockets and processes that it makes stay there.
func (ns Namespace) Inside(do func() error) error {
	done := make(chan error)
	go func() {
		runtime.LockOSThread() // for good, so that the thread ends with this goroutine
		f, err := os.Open(ns.Path())
		if err == nil {
			err = errors.Join(unix.Setns(int(f.Fd()), unix.CLONE_NEWNET), f.Close())
		}
		if err == nil {
			err = do()
		}
		done <- err
	}()
	return <-done
}

func (ns Namespace) run(script string) error {
	return ns.Inside(func() error {
		if out, err := exec.Command("sh", "-ec", script).CombinedOutput(); err != nil {
			return fmt.Errorf("%s: %w\n%s", script, err, out)
		}
		return nil
	})
}

// Dial connects from within the namespace.
func (ns Namespace) Dial(address string) (c net.Conn, err error) {
	err = ns.Inside(func() (err error) {
		c, err = net.Dial("tcp", address)
		return err
	})
	return c, err
}

// Expose returns a loopback address of the test's own machine that leads to the same address in the namespace.
func (ns Namespace) Expose(t testing.TB) string {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	t.Cleanup(func() { _ = ln.Close() })
	address := ln.Addr().String()
	go func() {
		for near, err := ln.Accept(); err == nil; near, err = ln.Accept() {
			go ns.forward(near, address)
		}
	}()
	return address
}

func (ns Namespace) forward(near net.Conn, address string) {
	defer func() { _ = near.Close() }()
	far, err := ns.Dial(address)
	if err != nil {
		return
	}
	go func() {
		_, _ = io.Copy(far, near)
		_ = far.Close()
	}()
	_, _ = io.Copy(near, far)
}

// An Internet is a bridge that joins servers and the routers of offices.
type Internet struct {
	t         testing.TB
	bridge    Namespace
	addresses int // that were given out
}

// NewInternet skips the test on a machine that cannot be a router.
func NewInternet(t testing.TB) *Internet {
	t.Helper()
	Need(t, "ip", "nft")
	if err := NewNamespace(t).run(`ip link add name one type veth peer name two; ip link add name three type bridge
		nft 'add table ip t; add chain ip t c { type nat hook postrouting priority 100; }; add rule ip t c masquerade'
		echo 1 >/proc/sys/net/ipv4/ip_forward`); err != nil {
		t.Skipf("not tried, for want of a kernel that lets the test be a router: %s\n%v", t.Name(), err)
	}
	w := &Internet{t: t, bridge: NewNamespace(t)}
	w.Run(w.bridge, "ip link add name internet type bridge; ip link set internet up")
	return w
}

// Run runs a shell script in a namespace. It has to succeed.
func (w *Internet) Run(ns Namespace, format string, args ...any) {
	w.t.Helper()
	must(w.t, ns.run(fmt.Sprintf(format, args...)))
}

// NextAddress returns an outside address that nobody has yet.
func (w *Internet) NextAddress() string {
	w.addresses++
	return fmt.Sprint("198.51.100.", w.addresses)
}

// Server returns a machine with an outside address of its own, on the interface wan.
func (w *Internet) Server() (ns Namespace, address string) {
	ns, address = NewNamespace(w.t), w.NextAddress()
	w.Run(w.bridge, "ip link add name to%[1]d type veth peer name wan netns %[2]s; ip link set to%[1]d master internet up", w.addresses, ns)
	w.Run(ns, "ip link set lo up; ip address add %s/24 dev wan; ip link set wan up", address)
	return ns, address
}

const (
	// LetAllOut is the rule of a router that filters nothing on the way out.
	LetAllOut = "accept"
	// RouterForgets is how long a router keeps a silent connection.
	RouterForgets = time.Minute
)

// An Office is a private network behind a router with NAT. All offices have the same private addresses.
type Office struct {
	Router  Namespace
	Outside string // the router's address

	internet *Internet
	hosts    int
}

// Office returns one whose router lets nobody in, lets out what the nftables rule says, and drops what
// belongs to no connection.
func (w *Internet) Office(rule string) *Office {
	router, outside := w.Server()
	return w.OfficeBehind(router, outside, rule)
}

// OfficeBehind is Office with a given machine as its router.
func (w *Internet) OfficeBehind(router Namespace, outside, rule string) *Office {
	o := &Office{Router: router, Outside: outside, internet: w, hosts: 1}
	w.Run(o.Router, `ip link add name lan type bridge; ip address add 192.168.1.1/24 dev lan; ip link set lan up
		echo 'table ip router {
			chain ports { type nat hook prerouting priority -100; }
			chain hide { type nat hook postrouting priority 100; oifname "wan" masquerade; }
			chain own { type filter hook input priority 0; iifname "wan" ct state != established drop; }
			chain through {
				type filter hook forward priority 0; policy drop
				ct state established accept
				ct status dnat accept
				iifname "lan" oifname "lan" accept
				iifname "lan" ct state new %s
			}
		}' | nft -f -
		cd /proc/sys/net; echo 1 >ipv4/ip_forward
		echo %.0f >netfilter/nf_conntrack_tcp_timeout_established; echo 0 >netfilter/nf_conntrack_tcp_loose`, rule, RouterForgets.Seconds())
	return o
}

// Host adds a machine to the office, on the interface eth0.
func (o *Office) Host() (ns Namespace, address string) {
	o.hosts++
	ns, address = NewNamespace(o.internet.t), fmt.Sprint("192.168.1.", o.hosts)
	o.internet.Run(o.Router, "ip link add name to%[1]d type veth peer name eth0 netns %[2]s; ip link set to%[1]d master lan up", o.hosts, ns)
	// A browser drops its requests when the link comes up, or gets an IPv6 address, after it has started.
	o.internet.Run(ns, `ip link set lo up; ip address add %s/24 dev eth0; ip link set eth0 addrgenmode none || true
		ip link set eth0 up; ip route add default via 192.168.1.1
		ip route change default via 192.168.1.1 congctl cubic || true
		until ip link show eth0 | grep -q 'state UP'; do sleep 0.05; done`, address)
	return ns, address
}

// Forward has the router pass a port on to a machine of the office.
func (o *Office) Forward(port int, to string) {
	o.internet.Run(o.Router, `nft 'add rule ip router ports iifname "wan" tcp dport %d dnat to %s'`, port, to)
}
