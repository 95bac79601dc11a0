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

// Config is what a Gate needs. All of it is required.
type Config struct {
	Apps    *partnerapp.Service
	Doors   []Door
	Balai   domain.BalaiCode // this one
	Members Members
	URL     func() string // of the public port
	Clock   func() time.Time
	Log     *slog.Logger
}

// A Gate serves doors. Its methods may be called concurrently.
type Gate struct {
	cfg                         Config
	doors                       []*openDoor
	limits                      limiter
	programs, strangers, relays lane
}

// An openDoor is a door with the table that finds its routes.
type openDoor struct {
	Door
	mux *http.ServeMux
}

// New joins the doors that have the same path; the first of them says how it answers.
func New(cfg Config) *Gate {
	g := &Gate{cfg: cfg, programs: make(lane, programsAtOnce), strangers: make(lane, strangersAtOnce), relays: make(lane, relaysAtOnce)}
	for _, door := range cfg.Doors {
		d := g.doorAt(door.Path)
		if d == nil {
			d = &openDoor{door, http.NewServeMux()}
			d.Routes, g.doors = nil, append(g.doors, d)
		}
		for _, route := range door.Routes {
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

func (d *openDoor) add(route Route) {
	d.Routes = append(d.Routes, route)
	found := func(w http.ResponseWriter, _ *http.Request) { w.(*finder).route = &route }
	pattern := route.Method + " " + d.Path + strings.TrimSuffix(route.Path, "/")
	d.mux.HandleFunc(pattern, found)
	d.mux.HandleFunc(pattern+"/{$}", found)
}

// find returns the route of r and sets its path values, or says which methods its path has.
func (d *openDoor) find(r *http.Request) (route *Route, allow string) {
	f := &finder{header: http.Header{}}
	d.mux.ServeHTTP(f, r)
	return f.route, f.header.Get("Allow")
}

func (g *Gate) doorAt(path string) *openDoor {
	d, _ := domain.First(g.doors, func(d *openDoor) bool { return path == d.Path || strings.HasPrefix(path, d.Path+"/") })
	return d
}

// Doors returns all doors, joined.
func (g *Gate) Doors() (all []Door) {
	for _, d := range g.doors {
		all = append(all, d.Door)
	}
	return all
}

// Before returns a handler that serves the doors, and leaves all other paths to next.
func (g *Gate) Before(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		d := g.doorAt(r.URL.Path)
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
		out := g.answer(&visit{Call: Call{Request: r, Caller: caller}, door: d}, refused)
		maps.Copy(w.Header(), out.Header)
		w.WriteHeader(out.Status)
		_, _ = w.Write(out.Body) // fails only if the caller has gone
	})
}

// A reply is an Answer as it leaves.
type reply struct {
	Status int
	Header http.Header
	Body   []byte
}

// A visit is one call on its way through the gate.
type visit struct {
	Call
	door     *openDoor
	route    *Route // nil if the door has none for it
	header   http.Header
	noted    partnerapp.AppCall
	relayed  bool             // it came through another balai
	earliest <-chan time.Time // of its answer
}

// answer serves a call of a program or, if that was refused, of a stranger.
func (g *Gate) answer(v *visit, refused error) reply {
	v.earliest = time.After(leastTime)
	v.Base, v.Routes, v.header, v.noted.Route = g.cfg.URL()+v.door.Path, v.door.Routes, http.Header{}, v.door.Path
	a, err := g.serve(v, refused)
	out := g.replyTo(v, a, err)
	if refused == nil {
		v.noted.Status = out.Status
		g.cfg.Apps.Note(v.Caller.Partner.Code, v.noted, v.given)
		<-v.earliest
	}
	return out
}

func (g *Gate) serve(v *visit, refused error) (Answer, error) {
	var allow string
	if v.route, allow = v.door.find(v.Request); v.route != nil {
		v.noted.Route = v.route.Method + " " + v.door.Path + v.route.Path
	}
	if err := g.checkRate(v, refused == nil); err != nil {
		return Answer{}, err
	}
	to := g.otherBalai(v)
	if err := g.admit(v, to, refused); err != nil {
		return Answer{}, err
	}
	switch {
	case allow != "":
		v.header.Set("Allow", allow)
		return Answer{}, WithStatus(http.StatusMethodNotAllowed, domain.Invalid.Because("this address takes only %s", allow))
	case v.route == nil:
		return Answer{}, domain.NotFound.Because("this API has no such address")
	}
	if err := v.checkUnderstood(); err != nil {
		return Answer{}, err
	}
	release, err := g.readBody(v)
	if err != nil {
		return Answer{}, err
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
func (v *visit) run() (a Answer, err error) {
	defer func() {
		if recover() != nil { // its value may hold what was sent
			err = fmt.Errorf("panic: %s", debug.Stack())
		}
	}()
	v.Request = v.WithContext(context.WithoutCancel(v.Context()))
	return v.route.Serve(&v.Call)
}

func (g *Gate) checkRate(v *visit, known bool) error {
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

// admit says whether the door is on, and the route open to the caller.
func (g *Gate) admit(v *visit, to domain.BalaiCode, refused error) error {
	var scope partnerapp.Scope
	if v.route != nil {
		scope = scopeFor(v.route, to)
	}
	if v.relayed && refused != nil { // it says whom to ask, also while the door is off
		return refused
	}
	if slices.Contains(v.Caller.Scopes, scope) {
		return nil
	}
	toSome, toAll, err := g.cfg.Apps.Opened()
	switch {
	case err != nil:
		return err
	case !v.door.isOn(append(toSome, toAll...)):
		return domain.NotFound.Because("this balai has not opened this API")
	case scope == "", v.Caller.Has(scope), slices.Contains(toAll, scope):
		return nil
	case refused != nil:
		return refused
	}
	return g.cfg.Apps.Refuse(v.Context(), v.Caller, scope)
}

func (d Door) isOn(given []partnerapp.Scope) bool {
	return d.Relays && slices.Contains(given, partnerapp.Central) ||
		slices.ContainsFunc(d.Routes, func(r Route) bool { return slices.Contains(given, r.Scope) })
}

func (g *Gate) readBody(v *visit) (release func(), err error) {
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

func (g *Gate) replyTo(v *visit, a Answer, err error) reply {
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
		h.Set("Content-Type", v.door.Type)
	}
	maps.Copy(h, v.header)
	maps.Copy(h, a.Header)
	return reply{cmp.Or(a.Status, http.StatusOK), h, body}
}

func (g *Gate) refuse(v *visit, err error) Answer {
	r := refusalOf(err)
	switch {
	case r.Kind == domain.Internal:
		g.cfg.Log.Error("a call of a program failed", "route", v.noted.Route, "err", err)
	case r.Status == http.StatusUnauthorized && v.door.Credential != nil:
		v.header.Set("WWW-Authenticate", `Basic realm="serasi"`)
	case r.Status == http.StatusUnauthorized:
		v.header.Set("WWW-Authenticate", "Bearer")
	case v.header.Get("Retry-After") != "":
	case errors.Is(err, domain.Unavailable), errors.Is(err, domain.TooMany):
		v.header.Set("Retry-After", "60")
	}
	v.noted.Words = r.Words
	for _, f := range r.Faults[:min(len(r.Faults), 5)] {
		v.noted.Fields = append(v.noted.Fields, f.Field)
	}
	return Answer{Status: r.Status, Body: v.door.Refuse(r)}
}
