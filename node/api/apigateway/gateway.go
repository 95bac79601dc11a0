package apigateway

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"net/http"
	"runtime/debug"
	"slices"
	"strings"
	"time"

	"serasi/node/domain"
	"serasi/node/referrals/partnerapp"
)

// Config is what a Gateway needs. All of it is required.
type Config struct {
	Apps    *partnerapp.Service
	APIs    []API
	Balai   domain.BalaiCode // this one
	Members Members
	URL     func() string // of the public port
	Clock   func() time.Time
	Log     *slog.Logger
}

// A Gateway serves APIs. Its methods may be called concurrently.
type Gateway struct {
	cfg                         Config
	apis                        []*mountedAPI
	limits                      limiter
	programs, strangers, relays lane
}

// A mountedAPI is an API with the table that finds its routes.
type mountedAPI struct {
	API
	mux *http.ServeMux
}

// New joins the APIs that have the same path; the first of them says how it answers.
func New(cfg Config) *Gateway {
	g := &Gateway{cfg: cfg, programs: make(lane, programsAtOnce), strangers: make(lane, strangersAtOnce), relays: make(lane, relaysAtOnce)}
	for _, api := range cfg.APIs {
		d := g.apiAt(api.Path)
		if d == nil {
			d = &mountedAPI{api, http.NewServeMux()}
			d.Routes, g.apis = nil, append(g.apis, d)
		}
		for _, route := range api.Routes {
			d.add(route)
		}
	}
	return g
}

// A finder is the ResponseWriter through which a mux says what it found.
type finder struct {
	header http.Header
	route  *Route
}

func (f *finder) Header() http.Header         { return f.header }
func (f *finder) Write(b []byte) (int, error) { return len(b), nil }
func (f *finder) WriteHeader(int)             {}

func (a *mountedAPI) add(route Route) {
	a.Routes = append(a.Routes, route)
	found := func(w http.ResponseWriter, _ *http.Request) { w.(*finder).route = &route }
	pattern := route.Method + " " + a.Path + strings.TrimSuffix(route.Path, "/")
	a.mux.HandleFunc(pattern, found)
	a.mux.HandleFunc(pattern+"/{$}", found)
}

// find returns the route of r and sets its path values, or says which methods its path has.
func (a *mountedAPI) find(r *http.Request) (route *Route, allow string) {
	f := &finder{header: http.Header{}}
	a.mux.ServeHTTP(f, r)
	return f.route, f.header.Get("Allow")
}

func (g *Gateway) apiAt(path string) *mountedAPI {
	d, _ := domain.First(g.apis, func(d *mountedAPI) bool { return path == d.Path || strings.HasPrefix(path, d.Path+"/") })
	return d
}

// APIs returns all APIs, joined.
func (g *Gateway) APIs() (all []API) {
	for _, d := range g.apis {
		all = append(all, d.API)
	}
	return all
}

// Before returns a handler that serves the APIs, and leaves all other paths to next.
func (g *Gateway) Before(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		d := g.apiAt(r.URL.Path)
		if d == nil {
			next.ServeHTTP(w, r)
			return
		}
		token := ""
		if scheme, rest, _ := strings.Cut(r.Header.Get("Authorization"), " "); strings.EqualFold(scheme, "Bearer") {
			token = strings.TrimSpace(rest)
		}
		if token == "" && d.Credential != nil {
			token = d.Credential(r)
		}
		caller, refused := g.cfg.Apps.Admit(token)
		out := g.answer(&visit{Call: Call{Request: r, Caller: caller}, api: d}, refused)
		maps.Copy(w.Header(), out.Header)
		w.WriteHeader(out.Status)
		_, _ = w.Write(out.Body) // fails only if the caller has gone
	})
}

// A reply is a Response as it leaves.
type reply struct {
	Status int
	Header http.Header
	Body   []byte
}

// A visit is one call on its way through the gateway.
type visit struct {
	Call
	api      *mountedAPI
	route    *Route // nil if the API has none for it
	header   http.Header
	noted    partnerapp.AppCall
	relayed  bool             // it came through another balai
	earliest <-chan time.Time // of its answer
}

// answer serves a call of a program or, if that was refused, of a stranger.
func (g *Gateway) answer(v *visit, refused error) reply {
	v.earliest = time.After(leastTime)
	v.Base, v.Routes, v.header, v.noted.Route = g.cfg.URL()+v.api.Path, v.api.Routes, http.Header{}, v.api.Path
	a, err := g.serve(v, refused)
	out := g.replyTo(v, a, err)
	if refused == nil {
		v.noted.Status = out.Status
		g.cfg.Apps.Note(v.Caller.Partner.Code, v.noted, v.given)
		<-v.earliest
	}
	return out
}

func (g *Gateway) serve(v *visit, refused error) (Response, error) {
	var allow string
	if v.route, allow = v.api.find(v.Request); v.route != nil {
		v.noted.Route = v.route.Method + " " + v.api.Path + v.route.Path
	}
	if err := g.checkRate(v, refused == nil); err != nil {
		return Response{}, err
	}
	to := g.otherBalai(v)
	if err := g.admit(v, to, refused); err != nil {
		return Response{}, err
	}
	switch {
	case allow != "":
		v.header.Set("Allow", allow)
		return Response{}, WithStatus(http.StatusMethodNotAllowed, domain.Invalid.Because("this address takes only %s", allow))
	case v.route == nil:
		return Response{}, domain.NotFound.Because("this API has no such address")
	}
	if err := v.checkUnderstood(); err != nil {
		return Response{}, err
	}
	release, err := g.readBody(v)
	if err != nil {
		return Response{}, err
	}
	defer release()
	v.earliest = time.After(leastTime) // else a slow body would use it up
	if to != "" {
		return g.forward(v, to)
	}
	turns := g.programs
	if refused != nil {
		turns = g.strangers
	}
	return turns.run(v.Context(), v.run)
}

// run does not stop for a caller who hangs up: what they sent is then done or not, but no error of the node.
func (v *visit) run() (a Response, err error) {
	defer func() {
		if recover() != nil { // its value may hold what was sent
			err = fmt.Errorf("panic: %s", debug.Stack())
		}
	}()
	v.Request = v.WithContext(context.WithoutCancel(v.Context()))
	return v.route.Serve(&v.Call)
}

func (g *Gateway) checkRate(v *visit, known bool) error {
	who, r := v.RemoteAddr, strangerRate
	if known {
		who, r = "read "+string(v.Caller.Partner.Code), readRate
		if v.route != nil && v.route.Method != http.MethodGet && !v.route.Reads {
			who, r = "write "+string(v.Caller.Partner.Code), writeRate
		}
	}
	if g.limits.allow(who, r, g.cfg.Clock()) {
		return nil
	}
	v.header.Set("Retry-After", "1")
	return domain.TooMany.Because("you may make %d such calls a second; wait, and send the same message again", int(r.perSecond))
}

// admit says whether the API is on, and the route open to the caller.
func (g *Gateway) admit(v *visit, to domain.BalaiCode, refused error) error {
	var scope partnerapp.Scope
	if v.route != nil {
		scope = scopeFor(v.route, to)
	}
	if v.relayed && refused != nil { // it says whom to ask, also while the API is off
		return refused
	}
	if slices.Contains(v.Caller.Scopes, scope) {
		return nil
	}
	toSome, toAll, err := g.cfg.Apps.Opened()
	switch {
	case err != nil:
		return err
	case !v.api.isOn(append(toSome, toAll...)):
		return domain.NotFound.Because("this balai has not opened this API")
	case scope == "", v.Caller.Has(scope), slices.Contains(toAll, scope):
		return nil
	case refused != nil:
		return refused
	}
	return g.cfg.Apps.Refuse(v.Context(), v.Caller, scope)
}

func (a API) isOn(given []partnerapp.Scope) bool {
	return a.Relays && slices.Contains(given, partnerapp.Central) ||
		slices.ContainsFunc(a.Routes, func(r Route) bool { return slices.Contains(given, r.Scope) })
}

func (g *Gateway) readBody(v *visit) (release func(), err error) {
	limit, release := cmp.Or(v.route.MaxBody, UsualBody), func() {}
	tooLarge := WithStatus(http.StatusRequestEntityTooLarge, domain.Invalid.Because("this message is larger than %d bytes", limit))
	if v.ContentLength > limit {
		return nil, tooLarge
	}
	var body bytes.Buffer
	_, err = body.ReadFrom(io.LimitReader(v.Body, min(limit, UsualBody)+1))
	if err == nil && body.Len() > UsualBody && limit > UsualBody {
		if release = g.limits.holdLarge(string(v.Caller.Partner.Code)); release == nil {
			v.header.Set("Retry-After", "10")
			return nil, domain.TooMany.Because("other large messages are still arriving; wait, and send the same message again")
		}
		_, err = body.ReadFrom(io.LimitReader(v.Body, limit+1-int64(body.Len())))
	}
	if v.Data = body.Bytes(); err == nil && int64(len(v.Data)) <= limit {
		return release, nil
	}
	release()
	if err != nil {
		return nil, WithStatus(http.StatusBadRequest, domain.Invalid.Because("the message broke off; send it again"))
	}
	return nil, tooLarge
}

func (g *Gateway) replyTo(v *visit, a Response, err error) reply {
	body, isBytes := a.Body.([]byte)
	if err == nil && a.Body != nil && !isBytes {
		body, err = json.Marshal(a.Body)
	}
	if err != nil {
		a = g.refuse(v, err)
		body, _ = json.Marshal(a.Body) // of words
	}
	h := http.Header{"Cache-Control": {"no-store"}, "X-Content-Type-Options": {"nosniff"}, "Content-Security-Policy": {"default-src 'none'"}}
	h.Set("X-Accel-Buffering", "no") // else nginx writes large decrypted answers to temporary files
	if len(body) > 0 {
		h.Set("Content-Type", v.api.Type)
	}
	maps.Copy(h, v.header)
	maps.Copy(h, a.Header)
	return reply{cmp.Or(a.Status, http.StatusOK), h, body}
}

func (g *Gateway) refuse(v *visit, err error) Response {
	r := refusalOf(err)
	switch {
	case r.Kind == domain.Internal:
		g.cfg.Log.Error("a call of a program failed", "route", v.noted.Route, "err", err)
	case r.Status == http.StatusUnauthorized && v.api.Credential != nil:
		v.header.Set("WWW-Authenticate", `Basic realm="serasi"`)
	case r.Status == http.StatusUnauthorized:
		v.header.Set("WWW-Authenticate", "Bearer")
	case v.header.Get("Retry-After") != "":
	case errors.Is(err, domain.Unavailable), errors.Is(err, domain.TooMany):
		v.header.Set("Retry-After", "60")
	}
	v.noted.Words = r.Words
	for _, f := range r.FieldErrors[:min(len(r.FieldErrors), 5)] {
		v.noted.Fields = append(v.noted.Fields, f.Field)
	}
	return Response{Status: r.Status, Body: v.api.Refuse(r)}
}
