package staffapi

import (
	"context"
	"crypto/rand"
	"encoding/json"
	"errors"
	"net"
	"net/http"
	"net/url"
	"path"
	"runtime/debug"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/platform/access"
)

// Handler serves /api/v1/, /healthz, /readyz and /metrics. Everything else it
// answers with a problem.
func (a *API) Handler() http.Handler { return http.HandlerFunc(a.serve) }

// maxQuery bounds the query of an address, in bytes.
const maxQuery = 4 << 10

// readTime bounds a call that changes nothing, and writeTime one that does. A file
// takes as long as it takes.
const (
	readTime  = 30 * time.Second
	writeTime = 2 * time.Minute
)

// serve gives every request an id, strict headers and a line in the log.
func (a *API) serve(rw http.ResponseWriter, r *http.Request) {
	began := time.Now()
	req := &request{
		id:    strings.ToLower(rand.Text()[:16]),
		url:   r.URL,
		media: r.Header.Get("Content-Type"),
		from:  address(r),
		lang:  languageOf(r).WithUnit(a.cfg.UnitName),
	}
	w := &recorder{ResponseWriter: rw}
	h := w.Header()
	h.Set("Cache-Control", "no-store")
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("X-Accel-Buffering", "no") // else nginx writes large decrypted answers to temporary files
	h.Set("Referrer-Policy", "no-referrer")
	h.Set("Content-Security-Policy", "default-src 'none'; frame-ancestors 'none'")
	h.Set("X-Request-Id", req.id)
	if a.cfg.Damaged != nil && a.cfg.Damaged() > 0 {
		h.Set("Serasi-Incomplete", "true") // lists and reports may lack cases
	}
	defer func() {
		cause := recover()
		if cause != nil && !isAbort(cause) {
			a.cfg.Log.Error("a handler panicked", "request", req.id, "route", req.route.pattern(), "stack", string(debug.Stack()))
			if w.status == 0 {
				a.fail(w, req, a.problem(domain.Internal, ""))
				cause = nil
			}
		}
		a.log(r, req, w, time.Since(began))
		if cause != nil {
			panic(http.ErrAbortHandler)
		}
	}()
	if p := a.admit(r, req); p != nil {
		a.fail(w, req, p)
		return
	}
	if !req.route.public {
		a.tellOfNode(h, req)
	}
	a.run(w, r, req)
}

// tellOfNode adds what a command shows beside any answer.
func (a *API) tellOfNode(h http.Header, req *request) {
	if a.cfg.Zone != "" {
		h.Set("Serasi-Zone", a.cfg.Zone)
	}
	if a.cfg.Majority == nil {
		return
	}
	if words := a.cfg.Majority().Words; words != "" {
		h.Set("Serasi-No-Majority", url.PathEscape(req.lang.Words(words)))
	}
}

func address(r *http.Request) string {
	host, _, err := net.SplitHostPort(r.RemoteAddr)
	if err != nil {
		return r.RemoteAddr
	}
	return host
}

// admit finds the route and lets the caller in, or says why not.
func (a *API) admit(r *http.Request, req *request) *Problem {
	if r.URL.Path == "" || path.Clean(r.URL.Path) != r.URL.Path || r.Method == http.MethodConnect {
		return httpProblem(http.StatusNotFound, "there is nothing at this address")
	}
	_, pattern := a.mux.Handler(r)
	method := r.Method
	if method == http.MethodHead { // the mux lets it share the routes of GET
		method = http.MethodGet
	}
	req.route, req.found = a.routes[pattern]
	if !req.found || req.route.method != method {
		req.found = false
		if allowed := a.allowedMethods(r.URL.Path); allowed != "" {
			return httpProblem(http.StatusMethodNotAllowed, "this address takes "+allowed).with("Allow", allowed)
		}
		return httpProblem(http.StatusNotFound, "there is nothing at this address")
	}
	if len(r.URL.RawQuery) > maxQuery {
		return httpProblem(http.StatusRequestURITooLong, "the query is too long")
	}
	if req.route.method != http.MethodGet || !req.route.public {
		if len(r.Header.Values("Cookie")) > 0 {
			return httpProblem(http.StatusBadRequest, "cookies are not accepted here; send a token in Authorization",
				ProblemError{"header.Cookie", "is not accepted"})
		}
	}
	if !req.route.public {
		if err := a.authenticate(r, req); err != nil {
			return err
		}
	}
	return nil
}

// allowedMethods returns the methods that a path takes, or "" if there is no such path.
func (a *API) allowedMethods(path string) string {
	for _, m := range []string{http.MethodGet, http.MethodPost, http.MethodPut, http.MethodPatch, http.MethodDelete} {
		if _, pattern := a.mux.Handler(&http.Request{Method: m, URL: &url.URL{Path: path}, Host: "node"}); pattern != "" {
			_, route, _ := strings.Cut(pattern, " ")
			return strings.Join(a.methods[route], ", ")
		}
	}
	return ""
}

// authenticate finds out who is asking.
func (a *API) authenticate(r *http.Request, req *request) *Problem {
	values := r.Header.Values("Authorization")
	if len(values) == 0 {
		p := a.problem(domain.Unknown.Because("send a token: Authorization: Bearer srs_..."), "")
		return p.with("WWW-Authenticate", `Bearer realm="serasi"`)
	}
	scheme, bearer, ok := strings.Cut(values[0], " ")
	if len(values) > 1 || !ok || !strings.EqualFold(scheme, "Bearer") || len(bearer) > 200 {
		return a.problem(domain.Unknown.Because("Authorization must be Bearer and one token"), "")
	}
	by, err := a.cfg.Access.Authenticate(r.Context(), bearer)
	if err != nil {
		return a.refuse(req, err)
	}
	if by.Via == domain.ViaFolder && (!req.route.folderToken || req.route.writes()) {
		return a.refuse(req, domain.Unknown.Because("the token in the data folder only tells how the node is; sign in for this"))
	}
	isOpenToRoot := req.route.forRoot || req.route.folderToken
	if by.Via == access.ViaMachine && !isOpenToRoot {
		return a.refuse(req, domain.Unknown.Because("root at the server may only set up and upgrade the node; sign in for this"))
	}
	if by.Via == access.ViaMetrics && r.URL.Path != metricsPath {
		return a.refuse(req, domain.Forbidden.Because("this token can only read the metrics"))
	}
	req.by = by
	return nil
}

// run hands the request to its route, under its limits.
func (a *API) run(w *recorder, r *http.Request, req *request) {
	limit := a.cfg.MaxBody + 1 // one more than the route allows, so that huma refuses with a clearer message
	if req.route.streams && req.route.writes() {
		limit = domain.MaxDocument + 64<<10 // the form around it
	}
	r.Body = http.MaxBytesReader(w, r.Body, limit)
	if req.route.method != http.MethodGet && !req.route.streams {
		control := http.NewResponseController(w)
		_ = control.SetReadDeadline(time.Now().Add(bodyTime)) // a test's recorder has none
		p := checkBodyLimits(r)
		_ = control.SetReadDeadline(time.Time{})
		if p != nil {
			a.fail(w, req, p)
			return
		}
	}
	req.body = r.Body
	ctx, cancel := context.WithValue(r.Context(), requestKey{}, req), func() {}
	switch {
	case req.route.streams: // no limit while bytes flow
	case req.route.writes():
		ctx, cancel = context.WithTimeout(ctx, writeTime)
	default:
		ctx, cancel = context.WithTimeout(ctx, readTime)
	}
	defer cancel()
	r = r.WithContext(ctx)
	if req.route.writes() && !req.route.public && len(r.Header.Values(keyHeader)) > 0 {
		a.serveOnce(w, r, req, a.mux)
		return
	}
	a.mux.ServeHTTP(w, r)
}

// fail writes a problem where no handler does.
func (a *API) fail(w http.ResponseWriter, req *request, p *Problem) {
	p = req.forCaller(p)
	for name, v := range p.headers {
		w.Header()[name] = v
	}
	w.Header().Set("Content-Type", problemType)
	w.WriteHeader(p.Status)
	_ = json.NewEncoder(w).Encode(p) // fails only if the caller has gone
}

// isAbort reports whether a handler was ended on purpose, to cut a stream.
func isAbort(cause any) bool {
	err, ok := cause.(error)
	return ok && errors.Is(err, http.ErrAbortHandler)
}
