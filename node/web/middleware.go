package web

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"path"
	"runtime/debug"
	"strings"
	"time"

	"serasi/node/domain"
)

// csp lets a page load its own style and script, and nothing else.
const csp = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:; font-src 'self'; connect-src 'self'; " +
	"media-src 'self'; form-action 'self'; base-uri 'none'; frame-ancestors 'none'"

// Limits of a page.
const (
	maxForm  = 1 << 20 // bytes
	maxQuery = 2 << 10 // bytes
	pageTime = 30 * time.Second
)

var ErrNoPage = domain.NotFound.Because("there is no page at this address")

type requestKey struct{}

func pageRequestOf(r *http.Request) *PageRequest {
	if v, ok := r.Context().Value(requestKey{}).(*PageRequest); ok {
		return v
	}
	return &PageRequest{}
}

// guard is what every request goes through: it is named, gets strict headers,
// must come from our own pages if it changes anything, and is logged without
// its address.
func (s *Site) guard(next http.Handler) http.Handler {
	cross := http.NewCrossOriginProtection()
	cross.SetDenyHandler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		pageRequestOf(r).serve(w, r, func(*PageRequest) error {
			return domain.Forbidden.Because("this form was not sent from a page of this balai")
		}, routeKind{open: true})
	}))
	next = cross.Handler(next)
	level := slog.LevelInfo
	if s.isPublic { // strangers must not fill the disk with lines
		level = slog.LevelDebug
	}
	return http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
		began := time.Now()
		v := s.newVisit()
		w := &loggedResponse{ResponseWriter: rw}
		s.setSecurityHeaders(w.Header())
		w.Header().Set("X-Request-Id", v.RequestID)
		r = r.WithContext(context.WithValue(r.Context(), requestKey{}, v))
		defer func() {
			cause := recover()
			if err, _ := cause.(error); cause != nil && !errors.Is(err, http.ErrAbortHandler) {
				s.cfg.Log.Error("a page panicked", "request", v.RequestID, "route", v.route, "cause", fmt.Sprintf("%T", cause), "stack", string(debug.Stack()))
				if w.status == 0 {
					v.serve(w, r, func(*PageRequest) error { return domain.Internal }, routeKind{open: true})
				}
			}
			s.cfg.Log.Log(r.Context(), level, "page", "request", v.RequestID, "method", r.Method, "route", v.route,
				"status", w.status, "bytes", w.bytes, "took", time.Since(began))
		}()
		next.ServeHTTP(w, r)
	})
}

func (s *Site) setSecurityHeaders(h http.Header) {
	h.Set("Content-Security-Policy", csp)
	h.Set("X-Content-Type-Options", "nosniff")
	h.Set("Referrer-Policy", "same-origin")
	if s.cfg.StartPage == "" { // this policy would keep the demo's start page from using a balai's tab again
		h.Set("Cross-Origin-Opener-Policy", "same-origin")
	}
	h.Set("Cross-Origin-Resource-Policy", "same-origin")
	h.Set("Permissions-Policy", "camera=(), geolocation=(), microphone=()")
	h.Set("Cache-Control", "no-store")
	h.Set("X-Accel-Buffering", "no") // else nginx writes large decrypted answers to temporary files
	switch {
	case s.cfg.Secure && s.cfg.HSTS:
		h.Set("Strict-Transport-Security", "max-age=31536000")
	case s.cfg.Secure: // HSTS binds all ports of a host and users cannot bypass it, so make browsers forget it
		h.Set("Strict-Transport-Security", "max-age=0")
	}
}

// route finds the page of a request.
func (s *Site) route(w http.ResponseWriter, r *http.Request) {
	v := pageRequestOf(r)
	isTooLong := len(r.URL.RawQuery) > maxQuery && r.URL.Path != changesPath // a large house has many stamps
	if r.URL.Path == "" || path.Clean(r.URL.Path) != r.URL.Path || isTooLong {
		v.serve(w, r, func(*PageRequest) error { return ErrNoPage }, routeKind{open: true})
		return
	}
	_, v.route = s.mux.Handler(r)
	if v.route == "" {
		v.serve(w, r, func(*PageRequest) error { return ErrNoPage }, routeKind{open: true})
		return
	}
	s.mux.ServeHTTP(w, r)
}

// loggedResponse remembers how an answer went, for the log.
type loggedResponse struct {
	http.ResponseWriter
	status int
	bytes  int64
}

func (w *loggedResponse) WriteHeader(status int) {
	if w.status == 0 && status >= 200 {
		w.status = status
	}
	w.ResponseWriter.WriteHeader(status)
}

func (w *loggedResponse) Write(b []byte) (int, error) {
	if w.status == 0 {
		w.status = http.StatusOK
	}
	n, err := w.ResponseWriter.Write(b)
	w.bytes += int64(n)
	return n, err
}

// Unwrap lets http.ResponseController through.
func (w *loggedResponse) Unwrap() http.ResponseWriter { return w.ResponseWriter }

// acceptsEncoding reads the header by its grammar: "gzip;q=0" is a no.
func acceptsEncoding(r *http.Request, encoding string) bool {
	for part := range strings.SplitSeq(strings.Join(r.Header.Values("Accept-Encoding"), ","), ",") {
		name, weight, _ := strings.Cut(part, ";")
		if strings.EqualFold(strings.TrimSpace(name), encoding) {
			q, found := strings.CutPrefix(strings.ReplaceAll(strings.ToLower(weight), " ", ""), "q=")
			return !found || strings.Trim(q, "0.") != ""
		}
	}
	return false
}

// MediaTypeOf is the Content-Type of a style or script.
func MediaTypeOf(name string) string {
	switch path.Ext(name) {
	case ".css":
		return "text/css; charset=utf-8"
	case ".js":
		return "text/javascript; charset=utf-8"
	}
	return "application/octet-stream"
}
