package staffapi

import (
	"cmp"
	"context"
	"net/http"
	"reflect"
	"slices"
	"strconv"
	"sync"
	"time"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"

	"serasi/node/domain"
	"serasi/node/domain/data/writehook"
)

// prefix begins the path of every call of this version.
const prefix = "/api/v1"

// addRoutes adds the node's own calls, and those of every feature.
func (a *API) addRoutes() {
	a.nodeRoutes()
	for _, add := range a.cfg.Features {
		add(a)
	}
}

// A route is one call of the API.
type route struct {
	api          *API
	method, path string
	name         string          // the operation id
	tag          string          // the chapter of the OpenAPI document
	status       int             // of success
	rights       []domain.Action // it asks for one of them
	headers      []resultHeader
	result       reflect.Type
	early        func(c call, ofUseCase any) any // the result, or nil if it is not known yet; nil: that of the use case
	form         *huma.Schema                    // of a multipart body, which the handler reads itself

	public, readOnly, folderToken, forRoot, shownOnce, streams, ifMatch bool // see the options of the same names
}

func (r route) pattern() string { return r.method + " " + r.path }

// writes reports whether the call may change something.
func (r route) writes() bool { return r.method != http.MethodGet && !r.readOnly }

// faultLocation is the part of a request that holds the fields a use case may refuse.
func (r route) faultLocation() string {
	if r.method == http.MethodGet {
		return "query"
	}
	return "body"
}

// An option says how a route differs from the usual one, which needs a token and answers 200.
type option func(*route)

func created(r *route)     { r.status = http.StatusCreated }
func accepted(r *route)    { r.status = http.StatusAccepted }
func public(r *route)      { r.public = true }      // needs no token
func readOnly(r *route)    { r.readOnly = true }    // changes nothing, although it is a POST
func folderToken(r *route) { r.folderToken = true } // the token in the data folder will do; never for personal data
func forRoot(r *route)     { r.forRoot = true }     // the machine token in the data folder will do; never for cases or accounts
func shownOnce(r *route)   { r.shownOnce = true }   // the answer is a secret, so no Idempotency-Key stores it
func streams(r *route)     { r.streams = true }     // takes or sends large content, without a time limit
func ifMatch(r *route)     { r.ifMatch = true }     // an edit: the caller must name the version they saw

// noRight is the right of a call that is public, or only about the caller's own account.
const noRight domain.Action = ""

// or names the other rights of a call that asks for one of several, by the request or by the state of the case.
func or(acts ...domain.Action) option {
	return func(r *route) { r.rights = append(r.rights, acts...) }
}

// A chapter makes routes that share a tag in the OpenAPI document.
type chapter struct {
	api         *API
	tag, prefix string
}

func (a *API) chapter(tag string) chapter { return chapter{a, tag, prefix} }

func (c chapter) get(path, name string, right domain.Action, o ...option) route {
	return c.route("GET", path, name, right, o)
}

func (c chapter) post(path, name string, right domain.Action, o ...option) route {
	return c.route("POST", path, name, right, o)
}

func (c chapter) put(path, name string, right domain.Action, o ...option) route {
	return c.route("PUT", path, name, right, o)
}

func (c chapter) patch(path, name string, right domain.Action, o ...option) route {
	return c.route("PATCH", path, name, right, o)
}

func (c chapter) delete(path, name string, right domain.Action, o ...option) route {
	return c.route("DELETE", path, name, right, o)
}

func (c chapter) route(method, path, name string, right domain.Action, options []option) route {
	r := route{api: c.api, method: method, path: c.prefix + path, name: name, tag: c.tag, status: http.StatusOK}
	r.rights = []domain.Action{right}
	for _, set := range options {
		set(&r)
	}
	return r
}

// does adds the route to the API, with its summary for the OpenAPI document.
func (r route) does(summary string, h handler) {
	if h.result == reflect.TypeFor[noContent]() {
		r.status = http.StatusNoContent
	}
	if isPage(h.result) {
		r.headers = append(r.headers, nextPageLink)
	}
	r.result = h.result
	r.add()
	if r.api.forDocument {
		r.register(r.api.huma, summary, h)
		return
	}
	// A route's schemas take memory, and a balai uses few routes. Each gets a huma of its own at its first
	// request, because one that serves must not be changed.
	serve := sync.OnceValue(func() http.Handler {
		mux := http.NewServeMux()
		r.register(humago.New(mux, r.api.humaConfig()), summary, h)
		return mux
	})
	r.api.mux.HandleFunc(r.pattern(), func(w http.ResponseWriter, req *http.Request) { serve().ServeHTTP(w, req) })
}

// register has huma describe the route, and check the input of its requests.
func (r route) register(api huma.API, summary string, h handler) {
	op, params := r.operation(summary), pathParams(r.path, h.input)
	op.Parameters = append(op.Parameters, params...)
	if r.ifMatch {
		op.Parameters = append(op.Parameters, ifMatchParam)
	}
	op.Responses[strconv.Itoa(r.status)] = r.describeResult(h.result)
	op.Middlewares = huma.Middlewares{checkPath(params)}
	h.register(api, op, func(ctx context.Context, in any) (*huma.StreamResponse, error) {
		c := call{Context: ctx, request: requestOf(ctx)}
		out, err := r.run(c, h, in)
		if err != nil {
			return nil, r.api.refuse(c.request, err)
		}
		return out, nil
	})
	if r.form != nil { // only now, or huma would read the whole upload into memory
		content := map[string]*huma.MediaType{multipartType: {Schema: r.form}}
		api.OpenAPI().Paths[r.path].Post.RequestBody = &huma.RequestBody{Required: true, Content: content}
	}
}

// run serves a request whose query and body are well formed. Callers rely on the order of the refusals.
func (r route) run(c call, h handler, in any) (_ *huma.StreamResponse, err error) {
	if len(c.pathFaults) > 0 {
		return nil, invalid(c.pathFaults...)
	}
	if r.ifMatch {
		if c.version, err = parseIfMatch(ifMatchOf(c.huma)); err != nil {
			return nil, err
		}
	}
	far := new(farDates)
	if r.method != http.MethodGet {
		in, far = plausibleDates(in)
	}
	if refusal := far.BeforeWrite(); refusal != nil {
		if !r.ifMatch || r.method != http.MethodPut {
			return nil, refusal
		}
		c.Context = writehook.WithReadCheck(c.Context, far)
	}
	c.ran = true
	result, err := h.run(c, in)
	if err != nil {
		return nil, cmp.Or(far.BeforeWrite(), err)
	}
	return r.respond(c, result)
}

// doesHTTP is like does, for a handler that reads the request and writes the answer itself.
func (r route) doesHTTP(summary string, h http.HandlerFunc) {
	r.add()
	op := r.operation(summary)
	op.Responses["200"] = &huma.Response{Description: http.StatusText(http.StatusOK)}
	r.api.huma.OpenAPI().AddOperation(&op)
	r.api.mux.HandleFunc(r.pattern(), h)
}

// bodyTime is how long a caller may take to send a JSON body.
const bodyTime = 30 * time.Second

// add enters r in the table of routes.
func (r route) add() {
	a := r.api
	a.routes[r.pattern()] = r
	a.methods[r.path] = append(a.methods[r.path], r.method)
}

// operation returns the part of the description that all routes have.
func (r route) operation(summary string) huma.Operation {
	a := r.api
	op := huma.Operation{
		OperationID:     r.name,
		Method:          r.method,
		Path:            r.path,
		Summary:         summary,
		Tags:            []string{r.tag},
		DefaultStatus:   r.status,
		MaxBodyBytes:    a.cfg.MaxBody,
		BodyReadTimeout: bodyTime,
		Security:        []map[string][]string{{"token": {}}},
		Responses:       map[string]*huma.Response{"default": a.problemResponse},
		Extensions:      map[string]any{"x-right": slices.Sorted(slices.Values(r.rights))},
	}
	if r.public {
		op.Security = []map[string][]string{}
	} else if r.writes() {
		op.Parameters = []*huma.Param{keyParam}
	}
	return op
}
