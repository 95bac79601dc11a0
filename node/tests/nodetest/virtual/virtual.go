// Package virtual runs a test in virtual time (testing/synctest), on a network in memory.
//
// The clock moves only while every goroutine of the test waits for a channel, a timer or that network. So a
// busy machine cannot make a time-out expire. A real socket, or a wait for a mutex whose holder waits for time,
// stops the clock for good; the test then fails with the stacks of those goroutines.
package virtual

import (
	"crypto/tls"
	"net"
	"net/http"
	"sync"
	"testing"
	"time"

	"serasi/federation/link"
	"serasi/node/tests/nodetest/memnet"
	"serasi/node/tests/nodetest/wait"
)

// morning is when every test begins: today at 09:00 in Jakarta. A bubble's own clock begins in 2000, when no
// form or law was in force. It is today because files get their times from the real clock.
var morning = time.Now().Add(7 * time.Hour).Truncate(24 * time.Hour).Add(2 * time.Hour)

// A world is what belongs to one running test.
type world struct {
	network   *memnet.Network
	transport *http.Transport
}

var worlds sync.Map // testing.TB -> world

// Test runs a test in virtual time, in parallel with others.
func Test(t *testing.T, test func(*testing.T)) {
	t.Helper()
	t.Parallel()
	run(t, test)
}

// TestAt is Test for one that needs certain days of the calendar.
func TestAt(t *testing.T, start time.Time, test func(*testing.T)) {
	t.Helper()
	t.Parallel()
	runAt(t, start, test)
}

// Run is t.Run for a subtest with a clock and a network of its own.
func Run(t *testing.T, name string, test func(*testing.T)) {
	t.Helper()
	t.Run(name, func(t *testing.T) { run(t, test) })
}

// Each runs one subtest for each name, in parallel.
func Each(t *testing.T, names []string, test func(t *testing.T, name string)) {
	for _, name := range names {
		t.Run(name, func(t *testing.T) { Test(t, func(t *testing.T) { test(t, name) }) })
	}
}

// Step stands in for t.Run inside a test in virtual time, where Go allows no subtests.
func Step(t *testing.T, name string, step func(*testing.T)) {
	t.Helper()
	t.Log(name)
	step(t)
}

// Sleep lets virtual time pass.
func Sleep(d time.Duration) {
	if !wait.Virtual() {
		panic("virtual.Sleep on the wall clock: wait for a state")
	}
	<-time.After(d)
}

func run(t *testing.T, test func(*testing.T)) {
	t.Helper()
	runAt(t, morning, test)
}

func runAt(t *testing.T, start time.Time, test func(*testing.T)) {
	t.Helper()
	wait.BubbleAt(t, start, func(t *testing.T) {
		enter(t)
		test(t)
	})
}

func enter(t *testing.T) {
	w := world{network: memnet.New()}
	w.transport = &http.Transport{
		DialContext:     w.network.Host(testHost).DialContext,
		TLSClientConfig: &tls.Config{InsecureSkipVerify: true},
		IdleConnTimeout: 5 * time.Second, // before a server's, so that no request meets a closing connection
	}
	worlds.Store(t, w)
	t.Cleanup(func() {
		worlds.Delete(t)
		Sleep(10 * time.Minute) // libraries leave goroutines that end with a time-out
	})
}

func worldOf(t testing.TB) world {
	kept, _ := worlds.Load(t)
	w, _ := kept.(world)
	return w
}

// Network returns the network of a test, or nil if it runs on the wall clock.
func Network(t testing.TB) *memnet.Network { return worldOf(t).network }

const testHost = "the test"

// Host is the machine of the test's own clients and servers: on the wall clock, this one.
func Host(t testing.TB) link.Network {
	if n := Network(t); n != nil {
		return n.Host(testHost)
	}
	return link.OrSystem(nil)
}

// Dial connects from the test's Host.
func Dial(t testing.TB, addr string) (net.Conn, error) {
	return Host(t).DialContext(t.Context(), "tcp", addr)
}

// Transport reaches the servers of a test, in virtual time or not.
func Transport(t testing.TB) http.RoundTripper {
	if w := worldOf(t); w.transport != nil {
		return w.transport
	}
	return http.DefaultTransport
}

// Client is a new client with the test's Transport.
func Client(t testing.TB) *http.Client { return &http.Client{Transport: Transport(t)} }

// Serve answers HTTP on the test's network until the test ends, and returns the URL. An httptest.Server will
// not do: its Close touches the connections of http.DefaultTransport, which belong to other tests.
func Serve(t testing.TB, h http.Handler) string {
	t.Helper()
	ln, err := Host(t).Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	server := &http.Server{Handler: h}
	go func() { _ = server.Serve(ln) }() // ends with Close
	t.Cleanup(func() { _ = server.Close() })
	return "http://" + ln.Addr().String()
}
