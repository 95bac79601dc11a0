package server

import (
	"context"
	"io"
	"net/http"
	"strings"

	"serasi/node/domain"
)

// A startWait holds requests until a backup peer has told the node what it lacks: see peerbackup.Service.AskAtStart.
// A start after a revert looks like any other, and its store lets in whoever was shut out since the snapshot.
type startWait struct {
	over    chan struct{}
	stopped error // set before over is closed, if the node stopped first
}

func newStartWait() *startWait { return &startWait{over: make(chan struct{})} }

// end lets the requests pass, unless the node is stopping. It may be doing so because a voter has found it reverted.
func (w *startWait) end(running context.Context) {
	w.stopped = running.Err()
	close(w.over)
}

func (w *startWait) wait(ctx context.Context) error {
	select {
	case <-w.over:
		return w.stopped
	case <-ctx.Done():
		return ctx.Err()
	}
}

// afterPeers holds the requests to next after a start. Health checks and the status token show no case, and pass at once.
func (n *Node) afterPeers(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		bearer, _ := strings.CutPrefix(r.Header.Get("Authorization"), "Bearer ")
		asksStatus := strings.HasPrefix(r.URL.Path, "/api/") && r.Method == http.MethodGet && n.folder.IsToken(bearer)
		mustWait := !isHealthCheck(r.URL.Path) && !asksStatus
		if mustWait && n.startWait.wait(r.Context()) != nil {
			panic(http.ErrAbortHandler) // the caller sees a node that is off
		}
		next.ServeHTTP(w, r)
	})
}

func isHealthCheck(path string) bool {
	return path == "/healthz" || path == "/readyz" || path == "/metrics"
}

// relayAfterPeers holds the calls of a partner's program that come through another balai.
func (n *Node) relayAfterPeers(ctx context.Context, from domain.BalaiCode, request io.Reader) ([]byte, error) {
	if err := n.startWait.wait(ctx); err != nil {
		return nil, err
	}
	return n.gateway.Hear(ctx, from, request)
}
