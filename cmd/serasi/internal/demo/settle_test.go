package demo

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"sync/atomic"
	"testing"

	"serasi/cmd/serasi/internal/cli"
)

// A node in a copied folder knows its leader before it accepts handoffs. With real nodes that gap
// is too short to test.
func TestDemoWaitsUntilNodesAreReady(t *testing.T) {
	const readyAt = 3
	var asked atomic.Int32
	routes := http.NewServeMux()
	routes.HandleFunc("/api/v1/node/status", func(w http.ResponseWriter, _ *http.Request) {
		_, _ = fmt.Fprintf(w, `{"raft":{"leader":"SRK"},"indexed":true,"ready":%t}`, asked.Add(1) >= readyAt)
	})
	routes.HandleFunc("/api/v1/members", func(w http.ResponseWriter, _ *http.Request) {
		_, _ = fmt.Fprint(w, `{"items":[{"code":"SRK"}]}`)
	})
	server := httptest.NewServer(routes)
	defer server.Close()

	srk := &Node{Code: "SRK", People: server.Listener.Addr().String()}
	d := &Cluster{App: cli.Silent(), State: &State{Nodes: []*Node{srk}}}
	if err := d.settle(t.Context()); err != nil {
		t.Fatal(err)
	}
	if asked.Load() < readyAt {
		t.Error("the demo went on before its node was ready")
	}
}
