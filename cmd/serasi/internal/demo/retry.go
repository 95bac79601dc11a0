package demo

import (
	"bytes"
	"context"
	"errors"
	"io"
	"net/http"
	"time"

	"serasi/cmd/serasi/internal/cli/poll"
	"serasi/node/domain"
)

// slowAnswer is below the 30 seconds after which a node ends a read itself, perhaps with an error that looks final.
const slowAnswer = 25 * time.Second

// retrying repeats a call that a busy node has not answered, until the caller's context ends.
// A write is awaited and never abandoned: some have no idempotency key, and a new token is shown only once.
type retrying struct {
	next             http.RoundTripper
	readLimit, pause time.Duration
}

func (t retrying) RoundTrip(req *http.Request) (*http.Response, error) {
	for {
		resp, err := t.attempt(req)
		if !wasBusy(resp, err) {
			return resp, err
		}
		if err := poll.Pause(req.Context(), t.pause); err != nil {
			return nil, err
		}
	}
}

// attempt reads the whole answer, so that one which stalls halfway is repeated too.
func (t retrying) attempt(original *http.Request) (_ *http.Response, err error) {
	ctx := original.Context()
	if original.Method == http.MethodGet {
		var cancel context.CancelFunc
		ctx, cancel = context.WithTimeout(ctx, t.readLimit)
		defer cancel()
	}
	req := original.Clone(ctx)
	if req.GetBody != nil {
		if req.Body, err = req.GetBody(); err != nil {
			return nil, err
		}
	}
	resp, err := t.next.RoundTrip(req)
	if err != nil {
		return nil, err
	}
	body, err := io.ReadAll(resp.Body)
	if err := errors.Join(err, resp.Body.Close()); err != nil {
		return nil, err
	}
	resp.Body = io.NopCloser(bytes.NewReader(body))
	return resp, nil
}

func wasBusy(resp *http.Response, err error) bool {
	if err != nil {
		return errors.Is(err, context.DeadlineExceeded)
	}
	stillRuns := resp.StatusCode == http.StatusConflict && resp.Header.Get("Retry-After") != ""
	return stillRuns || resp.StatusCode == http.StatusServiceUnavailable || resp.StatusCode == http.StatusRequestTimeout
}

// connections adds the retries, unless this is a benchmark or a test of releases, which must see each failure.
func (d *Cluster) connections(plain *http.Client) *http.Client {
	if d.slowAfter == 0 {
		return plain
	}
	return &http.Client{Transport: retrying{next: plain.Transport, readLimit: d.slowAfter, pause: min(d.slowAfter, 250*time.Millisecond)}}
}

// until is poll.Until, but the demo only says that it still waits. It gives up once a node has crashed.
func (d *Cluster) until(ctx context.Context, what string, done func() (bool, error)) error {
	if d.slowAfter == 0 {
		return poll.Until(ctx, what, done)
	}
	for {
		err := poll.Within(ctx, d.slowAfter, what, done)
		isSlow := errors.Is(err, context.DeadlineExceeded) && ctx.Err() == nil
		if !isSlow || d.hasCrashedNode() {
			return err
		}
		d.Tell(d.T("Masih menunggu (%s) …", "Still waiting (%s) …"), what)
	}
}

// untilAvailable repeats a call to the federation that is not made over HTTP.
func (d *Cluster) untilAvailable(ctx context.Context, what string, call func() error) error {
	if d.slowAfter == 0 {
		return call()
	}
	return d.until(ctx, what, func() (bool, error) {
		err := call()
		if errors.Is(err, domain.Unavailable) {
			return false, nil
		}
		return err == nil, err
	})
}

func (d *Cluster) hasCrashedNode() bool {
	for _, n := range d.State.Nodes {
		p := d.process(n.Code)
		hasCrashed := p != nil && p.ended() && p.Err != nil
		if hasCrashed {
			return true
		}
	}
	return false
}
