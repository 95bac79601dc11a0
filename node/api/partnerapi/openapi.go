package partnerapi

import (
	"net/http"
	"reflect"
	"regexp"
	"strings"
	"sync"

	"github.com/danielgtaylor/huma/v2"

	"serasi/node/api/apigateway"
	"serasi/node/referrals/partnerapp"
)

const about = `For the systems of districts and of the ministry. The kepala balai gives a token and its scopes.

The same message twice counts once: after a timeout, 429 or 5xx, send it again as it was. Without the consent of the person, ` +
	`and of every confidential case, you hear only that a referral was received. Answers may get new fields.`

// documentRoutes serve the document in both versions: many gateways and generators read only the older.
func documentRoutes() []apigateway.Route {
	route := func(path string, write func(*huma.OpenAPI) ([]byte, error)) apigateway.Route {
		var once sync.Once
		var text []byte
		var err error
		return apigateway.Route{Method: http.MethodGet, Path: path, Serve: func(c *apigateway.Call) (apigateway.Response, error) {
			once.Do(func() { text, err = write(document(c.Routes)) })
			return apigateway.Response{Body: text}, err
		}}
	}
	return []apigateway.Route{route("/openapi.json", (*huma.OpenAPI).MarshalJSON), route("/openapi-3.0.json", (*huma.OpenAPI).Downgrade)}
}

// document describes the routes that have a name. It names no host, so that it holds behind a gateway too.
func document(routes []apigateway.Route) *huma.OpenAPI {
	schemas := huma.NewMapRegistry("#/components/schemas/", huma.DefaultSchemaNamer)
	doc := &huma.OpenAPI{
		OpenAPI: "3.1.0",
		Info:    &huma.Info{Title: "SERASI for partners", Version: "1", Description: about},
		Servers: []*huma.Server{{URL: Path}},
		Components: &huma.Components{
			Schemas:         schemas,
			SecuritySchemes: map[string]*huma.SecurityScheme{"token": {Type: "http", Scheme: "bearer"}},
		},
		Security: []map[string][]string{{"token": {}}},
	}
	takes := map[*huma.Operation]any{}
	for _, route := range routes {
		if route.Name == "" {
			continue
		}
		op := operation(route, schemas)
		if doc.AddOperation(op); route.In != nil {
			takes[op] = route.In
		}
	}
	for _, s := range schemas.Map() { // so far those of answers, which may grow
		if s.AdditionalProperties == false {
			s.AdditionalProperties = nil
		}
	}
	for op, in := range takes {
		op.RequestBody = &huma.RequestBody{Required: true, Content: content(schemas, in)}
	}
	for _, s := range schemas.Map() {
		for _, field := range s.Properties {
			field.Nullable = false // no list is ever null
		}
	}
	return doc
}

func content(schemas huma.Registry, of any) map[string]*huma.MediaType {
	if of == nil {
		return nil
	}
	return map[string]*huma.MediaType{"application/json": {Schema: schemas.Schema(reflect.TypeOf(of), true, "")}}
}

var pathParam = regexp.MustCompile(`\{(\w+)\}`)

func operation(route apigateway.Route, schemas huma.Registry) *huma.Operation {
	subject, _, _ := strings.Cut(route.Path[1:], "/")
	op := &huma.Operation{
		Method: route.Method, Path: route.Path, OperationID: route.Name, Summary: route.Summary, Tags: []string{subject},
		Responses: map[string]*huma.Response{
			"200":     {Description: "How it stands", Content: content(schemas, route.Out)},
			"default": {Description: "Refused. After 429 and 503, Retry-After says when to send it again", Content: content(schemas, Problem{})},
		},
	}
	if route.Scope != partnerapp.AnyScope {
		op.Description = "Needs the scope " + string(route.Scope) + "."
	}
	if route.Creates {
		op.Responses["200"].Description = "It had come before, and nothing has changed"
		op.Responses["201"] = &huma.Response{Description: "It is new", Content: content(schemas, route.Out)}
	}
	param := func(in, name, doc string) {
		op.Parameters = append(op.Parameters, &huma.Param{Name: name, In: in, Description: doc, Required: in == "path", Schema: &huma.Schema{Type: huma.TypeString}})
	}
	for _, found := range pathParam.FindAllStringSubmatch(route.Path, -1) {
		param("path", found[1], "")
	}
	for _, p := range route.Query {
		param("query", p.Name, p.Doc)
	}
	param("query", apigateway.BalaiParam, "For a central counter: the code of another balai, which then answers. It needs the scope central here")
	return op
}
