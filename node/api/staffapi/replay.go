package staffapi

import (
	"bytes"
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"mime/multipart"
	"net/http"
	"reflect"
	"slices"
	"strings"

	"serasi/node/domain"
	"serasi/node/platform/access"
	"serasi/node/platform/idempotency"
)

// The node does a write with an Idempotency-Key once per day and account, even if somebody changes the clock. The
// key is durable no later than the write's first effect, and the answer before it is sent. For casework the key is
// part of the use case's transaction, and so is the answer where it is known by then. A second request finds one of these:
//
//   - The write was refused and changed nothing: the key is free again.
//   - It succeeded: the same request gets the stored answer, and a different one is refused.
//   - It is still running: 409, try again.
//   - The process ended, or an internal error hides the outcome: 409 for the rest of the day. The caller must
//     look at what happened, and may then use a new key.

const (
	keyHeader    = "Idempotency-Key"
	replayHeader = "Idempotency-Replayed"
	maxKey       = 200
	maxKept      = 4 << 20 // bytes of one answer; of a longer one only the success is stored
)

// serveOnce runs next, unless the key of r is known.
func (a *API) serveOnce(w http.ResponseWriter, r *http.Request, req *request, next http.Handler) {
	key := r.Header.Values(keyHeader)
	if len(key) != 1 || !goodKey(key[0]) {
		a.fail(w, req, fault("header."+keyHeader, "must be one key of 1 to 200 printable characters"))
		return
	}
	sum := sha256.New()
	digest := func() string { return requestDigest(r, req.digest, sum.Sum(nil)) }
	ctx, old, found, err := a.reserve(r.Context(), req, key[0], digest)
	switch {
	case err != nil:
		a.fail(w, req, a.refuse(req, fmt.Errorf("reserve an idempotency key: %w", err)))
		return
	case found:
		a.replay(w, r, req, old)
		return
	}
	// A caller who hangs up must not leave a write with an unknown outcome.
	ctx = context.WithoutCancel(ctx)
	r = r.WithContext(ctx)
	r.Body = struct {
		io.Reader
		io.Closer
	}{io.TeeReader(r.Body, sum), r.Body}
	req.body = r.Body
	kept := &answerBuffer{under: w, header: w.Header()}
	settled := false
	defer func() { // also if next panics
		if !settled {
			a.settle(ctx, req, key[0], idempotency.Outcome{State: idempotency.Unknown, Route: req.route.pattern()})
		}
	}()
	next.ServeHTTP(kept, r)
	_, _ = io.Copy(io.Discard, r.Body) // so that sum covers all of it
	settled = true
	a.settle(ctx, req, key[0], kept.outcome(req, digest()))
	kept.send(w)
}

func (a *API) reserve(ctx context.Context, req *request, key string, digest func() string) (context.Context, idempotency.Outcome, bool, error) {
	if !req.route.isCasework() {
		old, found, err := a.cfg.Replays.Reserve(ctx, req.by.User, key, req.route.pattern())
		return ctx, old, found, err
	}
	return a.cfg.Replays.ReserveWithin(ctx, req.by.User, key, req.route.pattern(), func(result any) (idempotency.Outcome, bool) {
		answer := &answerBuffer{header: http.Header{}}
		if !req.route.answerEarly(call{Context: ctx, request: req}, answer, result) {
			return idempotency.Outcome{}, false
		}
		return answer.outcome(req, digest()), true
	})
}

// isCasework reports whether the call's first effect is a transaction of the store, under the request's context.
func (r route) isCasework() bool {
	chapter, _, _ := strings.Cut(strings.TrimPrefix(r.path, prefix+"/"), "/")
	isAboutPeople := slices.Contains([]string{"cases", "assisted", "houses"}, chapter)
	isDailyWork := slices.Contains([]domain.Action{domain.Register, domain.WriteCase, domain.AddToCase, access.Assist}, r.rights[0])
	return isAboutPeople && isDailyWork && !r.streams
}

// An earlyAnswer is the result that was stored for an Idempotency-Key together with the effect of the call.
type earlyAnswer struct {
	result any
	body   []byte
}

// encode returns the stored body if the call has ended with the same result.
func (a earlyAnswer) encode(result any) ([]byte, error) {
	if a.body != nil && reflect.DeepEqual(a.result, result) {
		return a.body, nil
	}
	return encodeResult(result)
}

// answerEarly writes the answer that the call will give for the result of its use case, if that is known.
func (r route) answerEarly(c call, w http.ResponseWriter, result any) bool {
	if r.early != nil {
		result = r.early(c, result)
	}
	if reflect.TypeOf(result) != r.result {
		return false
	}
	if _, isEmpty := result.(noContent); isEmpty {
		w.WriteHeader(r.status)
		return true
	}
	body, err := encodeResult(result)
	if err == nil {
		c.request.early = earlyAnswer{result, body}
		r.writeResult(c, w, result, body)
	}
	return err == nil
}

func goodKey(key string) bool {
	return key != "" && len(key) <= maxKey && strings.IndexFunc(key, func(r rune) bool { return r <= ' ' || r > '~' }) < 0
}

// settle stores the outcome for a key.
func (a *API) settle(ctx context.Context, req *request, key string, o idempotency.Outcome) {
	if err := a.cfg.Replays.Settle(ctx, req.by.User, key, o); err != nil {
		a.cfg.Log.Error("the answer for an idempotency key was not stored", "route", o.Route, "err", err)
	}
}

// replay answers a request whose key is known.
func (a *API) replay(w http.ResponseWriter, r *http.Request, req *request, old idempotency.Outcome) {
	switch {
	case a.cfg.Replays.Runs(old):
		a.fail(w, req, httpProblem(http.StatusConflict, "the first request with this key still runs").with("Retry-After", "1"))
		return
	case old.State != idempotency.Done:
		p := httpProblem(http.StatusConflict, "nobody knows whether the first request with this key was done: look, and use a new key if it was not")
		a.fail(w, req, p.with("Location", r.URL.EscapedPath()))
		return
	}
	sum, err := bodyDigest(r)
	var large *http.MaxBytesError
	switch {
	case errors.As(err, &large):
		a.fail(w, req, httpProblem(http.StatusRequestEntityTooLarge, "the body is too large"))
	case err != nil:
		a.fail(w, req, httpProblem(http.StatusBadRequest, "the body cannot be read"))
	case old.Route != req.route.pattern() || old.Digest != requestDigest(r, sum, sum):
		a.fail(w, req, fault("header."+keyHeader, "was used for another request; use a new key for each thing you want done"))
	case old.Shown:
		a.fail(w, req, httpProblem(http.StatusConflict, "this was done with this key already, and its answer is shown only once"))
	default:
		w.Header().Set(replayHeader, "true")
		(&answerBuffer{header: old.Header, status: old.Status, body: *bytes.NewBuffer(old.Body)}).send(w)
	}
}

// bodyDigest is the digest of a body that nobody else reads.
func bodyDigest(r *http.Request) ([]byte, error) {
	boundary, isForm := formBoundary(r.Header.Get("Content-Type"))
	if !isForm {
		sum := sha256.New()
		_, err := io.Copy(sum, r.Body)
		return sum.Sum(nil), err
	}
	form, sum := multipart.NewReader(r.Body, boundary), newFormSum()
	for {
		part, err := form.NextPart()
		if errors.Is(err, io.EOF) {
			return sum.end(), nil
		}
		if err != nil {
			return nil, err
		}
		if _, err := io.Copy(io.Discard, sum.file(part.FormName(), part)); err != nil {
			return nil, err
		}
	}
}

// requestDigest covers all of a request that decides what is done.
func requestDigest(r *http.Request, form, raw []byte) string {
	body := raw
	if _, isForm := formBoundary(r.Header.Get("Content-Type")); isForm {
		body = form
	}
	sum := sha256.New()
	fmt.Fprintf(sum, "%s\n%s\n%s\n%q\n%x", r.Method, r.URL.EscapedPath(), r.URL.RawQuery, r.Header.Get("If-Match"), body)
	return hex.EncodeToString(sum.Sum(nil))
}

// answerBuffer holds an answer back until it is stored.
type answerBuffer struct {
	under  http.ResponseWriter // for deadlines only
	header http.Header
	status int
	body   bytes.Buffer
}

// Unwrap lets deadlines through.
func (k *answerBuffer) Unwrap() http.ResponseWriter { return k.under }

func (k *answerBuffer) Header() http.Header { return k.header }

func (k *answerBuffer) WriteHeader(status int) {
	if k.status == 0 {
		k.status = status
	}
}

func (k *answerBuffer) Write(b []byte) (int, error) {
	k.WriteHeader(http.StatusOK)
	return k.body.Write(b)
}

// outcome is what to store of k. It has no state if the key is free again.
func (k *answerBuffer) outcome(req *request, digest string) idempotency.Outcome {
	r := idempotency.Outcome{Route: req.route.pattern(), Digest: digest, Status: k.status}
	switch {
	case !req.ran || req.refused:
		return idempotency.Outcome{Route: r.Route}
	case k.status >= http.StatusMultipleChoices:
		r.State = idempotency.Unknown
	case req.route.shownOnce || k.body.Len() > maxKept:
		r.State, r.Shown = idempotency.Done, true
	default:
		r.State, r.Body, r.Header = idempotency.Done, k.body.Bytes(), http.Header{}
		for _, name := range []string{"Content-Type", "Location", "Etag"} {
			if v := k.header.Values(name); len(v) > 0 {
				r.Header[name] = v
			}
		}
	}
	return r
}

func (k *answerBuffer) send(w http.ResponseWriter) {
	for name, v := range k.header {
		w.Header()[name] = v
	}
	if k.status == 0 {
		k.status = http.StatusOK
	}
	w.WriteHeader(k.status)
	_, _ = w.Write(k.body.Bytes()) // a caller that has gone can ask again
}
