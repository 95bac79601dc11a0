package main

import (
	"encoding/json"
	"net"
	"os"
	"path/filepath"
	"sync"
	"testing"

	"serasi/cmd/serasi/internal/demo"
)

// storedPorts holds the UDP port of each address that a release's folder uses, until the tests end.
// Tests and demos draw no TCP port whose UDP twin is held.
var storedPorts sync.Map

// reserveStoredPorts keeps other tests from drawing the ports of an unpacked folder. A node whose port another test has
// drawn already gets new ports. That test's node may not be listening yet, and its calls would then reach the wrong node.
func reserveStoredPorts(t *testing.T, dir string) {
	t.Helper()
	file := filepath.Join(dir, "state.json")
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	var state demo.State
	if err := json.Unmarshal(text, &state); err != nil {
		t.Fatal(err)
	}
	for _, n := range state.Nodes {
		if reserveStoredPort(n.People) && reserveStoredPort(n.Listen) {
			continue
		}
		if err := n.TakeAnyPorts(); err != nil {
			t.Fatal(err)
		}
		state.Moved = true
	}
	if !state.Moved {
		return
	}
	if text, err = json.Marshal(state); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(file, text, 0o600); err != nil {
		t.Fatal(err)
	}
}

func reserveStoredPort(addr string) bool {
	if _, isOurs := storedPorts.Load(addr); isOurs {
		return true
	}
	reservation, err := net.ListenPacket("udp", addr)
	if err != nil {
		return false
	}
	storedPorts.Store(addr, reservation)
	return true
}
