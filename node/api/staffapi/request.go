package staffapi

import (
	"context"
	"io"
	"net/http"
	"net/url"
	"time"

	"github.com/danielgtaylor/huma/v2"

	"serasi/node/domain"
)

// A request holds what the layers around a handler share about one HTTP request. One goroutine at a time uses it.
type request struct {
	id    string // of this request, in the log and in problems
	route route
	found bool // there is such a route
	url   *url.URL
	media string    // content type of the body
	body  io.Reader // for routes that stream; bounded
	from  string    // address of the caller, only to slow down guessing
	by    domain.Actor
	lang  domain.Language // of the words in problems

	huma       huma.Context // set by checkPath
	pathFaults []ProblemError

	ran     bool   // the handler ran
	refused bool   // it refused, so nothing has changed
	digest  []byte // of a multipart body, whose bytes differ with each try
	early   earlyAnswer
}

type requestKey struct{}

// forCaller returns p in the caller's language, with the id of the request.
func (req *request) forCaller(p *Problem) *Problem {
	p = p.in(req.lang)
	p.Instance = "urn:serasi:request:" + req.id
	return p
}

func requestOf(ctx context.Context) *request {
	req, _ := ctx.Value(requestKey{}).(*request)
	return req
}

// recorder notes the status and size of an answer for the log.
type recorder struct {
	http.ResponseWriter
	status int
	bytes  int64
}

func (r *recorder) WriteHeader(status int) {
	if r.status == 0 {
		r.status = status
	}
	r.ResponseWriter.WriteHeader(status)
}

func (r *recorder) Write(b []byte) (int, error) {
	if r.status == 0 {
		r.status = http.StatusOK
	}
	n, err := r.ResponseWriter.Write(b)
	r.bytes += int64(n)
	return n, err
}

// Unwrap lets deadlines through.
func (r *recorder) Unwrap() http.ResponseWriter { return r.ResponseWriter }

// log writes one line per request. It has the route's pattern but no path, query or address, which could reveal
// whom somebody asked about.
func (a *API) log(r *http.Request, req *request, w *recorder, took time.Duration) {
	route := req.route.pattern()
	if !req.found {
		route = "none"
	}
	a.cfg.Log.Info("request", "request", req.id, "method", r.Method, "route", route, "status", w.status,
		"bytes", w.bytes, "took", took, "user", string(req.by.User))
}
