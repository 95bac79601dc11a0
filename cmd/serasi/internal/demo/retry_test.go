package demo

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"serasi/cmd/serasi/internal/cli"
	"serasi/node/client"
)

const slowInTests = 50 * time.Millisecond

// slowNode stands in for a node on a busy machine. answer gets the number of the request, from 1.
func slowNode(t *testing.T, answer func(n int32, w http.ResponseWriter, r *http.Request)) (*Cluster, *atomic.Int32) {
	var asked atomic.Int32
	standIn := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { answer(asked.Add(1), w, r) }))
	t.Cleanup(standIn.Close)
	srk := &Node{Code: "SRK", People: standIn.Listener.Addr().String()}
	return &Cluster{App: cli.Silent(), State: &State{Nodes: []*Node{srk}}, slowAfter: slowInTests}, &asked
}

func TestASlowReadIsTriedAgain(t *testing.T) {
	d, _ := slowNode(t, func(n int32, w http.ResponseWriter, r *http.Request) {
		switch n {
		case 1:
			<-r.Context().Done()
		case 2:
			fmt.Fprint(w, `{"bal`)
			http.NewResponseController(w).Flush()
			<-r.Context().Done()
		case 3:
			w.WriteHeader(http.StatusServiceUnavailable)
		default:
			fmt.Fprint(w, `{"balai":"SRK"}`)
		}
	})
	if status, err := d.As("SRK", Admin).NodeStatus(t.Context()); err != nil || status.Balai != "SRK" {
		t.Errorf("%+v, %v", status, err)
	}
}

func TestASlowWriteIsDoneOnce(t *testing.T) {
	d, asked := slowNode(t, func(n int32, w http.ResponseWriter, r *http.Request) {
		if body, _ := io.ReadAll(r.Body); !strings.Contains(string(body), "Sehat") || r.Header.Get("Idempotency-Key") != "one" {
			t.Errorf("request %d differs: %s", n, body)
		}
		if n == 1 {
			w.WriteHeader(http.StatusServiceUnavailable)
			return
		}
		<-time.After(4 * slowInTests)
		fmt.Fprint(w, `{}`)
	})
	_, err := d.Session("SRK", Worker).WithKey("one").AddNote(t.Context(), "case", client.NoteInput{Text: "Sehat"})
	if err != nil || asked.Load() != 2 {
		t.Errorf("%d requests: %v", asked.Load(), err)
	}
}

func TestARefusalOrCtrlCEndsTheRetries(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	d, _ := slowNode(t, func(n int32, w http.ResponseWriter, _ *http.Request) {
		if n == 1 {
			w.WriteHeader(http.StatusConflict)
			return
		}
		interrupt()
		w.WriteHeader(http.StatusServiceUnavailable)
	})
	if _, err := d.As("SRK", Worker).AddNote(ctx, "case", client.NoteInput{}); err == nil || ctx.Err() != nil {
		t.Errorf("a refusal was repeated: %v", err)
	}
	if _, err := d.As("SRK", Worker).AddNote(ctx, "case", client.NoteInput{}); !errors.Is(err, context.Canceled) {
		t.Errorf("after Ctrl-C: %v", err)
	}
}

func TestALongWaitEndsOnlyIfANodeHasCrashed(t *testing.T) {
	var said strings.Builder
	d := &Cluster{App: cli.Silent(), State: &State{Nodes: []*Node{{Code: "SRK"}}}, slowAfter: slowInTests}
	d.Stderr = &said
	err := d.until(t.Context(), "a leader", func() (bool, error) { return strings.Count(said.String(), "Still waiting (a leader)") > 1, nil })
	if err != nil {
		t.Fatal(err)
	}
	crashed := &Process{Done: make(chan struct{}), Err: errors.New("exit status 2")}
	close(crashed.Done)
	d.Processes = map[string]*Process{"SRK": crashed}
	if err := d.until(t.Context(), "a leader", func() (bool, error) { return false, nil }); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("with a crashed node: %v", err)
	}
}
