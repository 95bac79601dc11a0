package staffapi

import (
	"encoding/json"
	"fmt"
	"io"
	"net/http"
	"reflect"
	"strings"
	"sync"

	"github.com/danielgtaylor/huma/v2"
	"github.com/danielgtaylor/huma/v2/adapters/humago"
	"github.com/danielgtaylor/huma/v2/validation"

	"serasi/node/domain/input/inputlimit"
)

// An API is the REST interface of a node. It starts no goroutine, needs no closing, and is safe for concurrent use.
type API struct {
	cfg     Config
	mux     *http.ServeMux
	huma    huma.API
	routes  map[string]route    // by pattern
	methods map[string][]string // by path of the pattern
	spec    func() ([]byte, error)

	stopping chan struct{} // closed by Stop
	stop     sync.Once

	forDocument     bool
	problemResponse *huma.Response // the same for all routes
}

// New returns the API, or the error of Check.
func New(c Config) (*API, error) {
	if err := c.Check(); err != nil {
		return nil, err
	}
	return (&API{cfg: c.withDefaults(), stopping: make(chan struct{})}).build(), nil
}

// Stop ends the calls that only wait, so that the server can stop. It may be called twice.
func (a *API) Stop() { a.stop.Do(func() { close(a.stopping) }) }

// document returns the OpenAPI document. The schemas of results cost half of a start and only
// the document needs them, so it comes from a second API, which serves nobody.
func (a *API) document() *huma.OpenAPI {
	return (&API{cfg: a.cfg, forDocument: true}).build().huma.OpenAPI()
}

func (a *API) build() *API {
	a.mux = http.NewServeMux()
	a.routes, a.methods = map[string]route{}, map[string][]string{}
	a.huma = humago.New(a.mux, a.humaConfig())
	schemas := a.huma.OpenAPI().Components.Schemas
	a.problemResponse = &huma.Response{Description: "A problem (RFC 9457)", Content: map[string]*huma.MediaType{
		problemType: {Schema: huma.SchemaFromType(schemas, reflect.TypeFor[Problem]())},
	}}
	a.addRoutes()
	delete(schemas.Map(), "ErrorModel") // huma's own errors, which this API never sends
	delete(schemas.Map(), "ErrorDetail")
	a.spec = sync.OnceValues(a.writeSpec)
	return a
}

// humaConfig sets the head of the OpenAPI document and how huma reads requests.
func (a *API) humaConfig() huma.Config {
	c := huma.DefaultConfig("SERASI", a.cfg.Version)
	c.Info.Description = "One node of SERASI: the cases of one balai, their handoffs to others, and the ledger all balai share."
	c.Info.License = &huma.License{Name: "Apache-2.0", Identifier: "Apache-2.0"}
	c.Servers = []*huma.Server{{URL: "/", Description: "The node that serves this document"}}
	c.CreateHooks = nil // no $schema in what we answer
	c.OpenAPIPath, c.DocsPath, c.SchemasPath = "", "", ""
	c.RejectUnknownQueryParameters = true
	c.Formats = map[string]huma.Format{jsonType: jsonFormat, "json": jsonFormat}
	c.Transformers = []huma.Transformer{a.asProblem}
	c.Components.Schemas = huma.NewMapRegistry("#/components/schemas/", schemaName)
	c.Components.SecuritySchemes = map[string]*huma.SecurityScheme{
		"token": {Type: "http", Scheme: "bearer", BearerFormat: "srs_ and 43 characters"},
	}
	return c
}

const jsonType = "application/json"

var jsonFormat = huma.Format{
	Marshal: func(w io.Writer, v any) error {
		enc := json.NewEncoder(w)
		enc.SetEscapeHTML(false)
		return enc.Encode(v)
	},
	Unmarshal: readJSON,
}

// asProblem turns huma's report of bad input into a Problem, which repeats nothing that the caller typed.
func (a *API) asProblem(ctx huma.Context, _ string, v any) (any, error) {
	req := requestOf(ctx.Context())
	switch e := v.(type) {
	case *Problem:
		return req.forCaller(e), nil
	case *huma.ErrorModel:
		p := httpProblem(e.Status, badInputDetail(e.Status))
		if len(e.Errors) == 0 || e.Errors[0].Message != "unknown query parameter" { // which is refused first, alone
			p.Errors = req.pathFaults
		}
		for _, d := range e.Errors[:min(len(e.Errors), inputlimit.MaxFaults)] {
			p.Errors = append(p.Errors, plainFault(d))
		}
		return req.forCaller(p), nil
	}
	return v, nil
}

func badInputDetail(status int) string {
	switch status {
	case http.StatusBadRequest:
		return "the body is missing or no JSON"
	case http.StatusUnsupportedMediaType:
		return "send the body as application/json"
	case http.StatusRequestEntityTooLarge:
		return "the body is too large"
	case http.StatusUnprocessableEntity:
		return "some fields need a correction"
	}
	return http.StatusText(status)
}

// plainFault rewrites a fault that huma found, so that it names the field and says nothing about Go.
func plainFault(d *huma.ErrorDetail) ProblemError {
	f := ProblemError{Location: d.Location, Message: d.Message}
	before, after, _ := strings.Cut(validation.MsgExpectedRequiredProperty, "%s")
	if name, ok := strings.CutPrefix(f.Message, before); ok && strings.HasSuffix(name, after) {
		f.Location, f.Message = f.Location+"."+strings.TrimSuffix(name, after), "is missing"
	}
	if strings.HasPrefix(f.Message, "required ") && strings.HasSuffix(f.Message, " is missing") {
		f.Message = "is missing"
	}
	if strings.HasPrefix(f.Message, "json: ") || strings.Contains(f.Message, "time.Time") ||
		strings.HasPrefix(f.Message, "parsing time") {
		f.Message = "is not what this call takes here"
	}
	f.Location = plainLocation(f.Location)
	return f
}

// writeSpec runs at the first request for the document, because it takes longer than the whole start of a node.
func (a *API) writeSpec() ([]byte, error) {
	spec, err := json.Marshal(a.document())
	if err != nil {
		return nil, fmt.Errorf("write the OpenAPI document: %w", err)
	}
	return completeDocument(spec)
}

func (a *API) serveSpec(w http.ResponseWriter, r *http.Request) {
	spec, err := a.spec()
	if err != nil {
		a.fail(w, requestOf(r.Context()), a.problem(err, ""))
		return
	}
	w.Header().Set("Content-Type", "application/openapi+json")
	_, _ = w.Write(spec)
}
