package leaks_test

import (
	"cmp"
	"encoding/json"
	"maps"
	"path"
	"slices"
	"strings"
	"testing"

	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/answerschema"
)

// A document is the part of a node's OpenAPI document that says what can be sent.
type document struct {
	calls   []*call // by path; at one path, what makes a row comes before what changes it
	schemas map[string]*schema
	answers *answerschema.Checker
}

type call struct {
	Name       string          `json:"operationId"`
	Rights     []domain.Action `json:"x-right"`
	Parameters []struct {
		Name, In string
		Required bool
		Schema   schema
	}
	RequestBody struct {
		Content map[string]struct{ Schema *schema }
	}
	method, path string
}

type schema struct {
	Ref                  string `json:"$ref"`
	Type                 any    // a name, or a list of a name and "null"
	Format, Pattern      string
	Enum                 []any
	Required             []string
	Properties           map[string]*schema
	Items                *schema
	AdditionalProperties json.RawMessage
}

func readDocument(t *testing.T, b *nodetest.Balai) *document {
	var spec struct {
		Paths      map[string]map[string]*call
		Components struct{ Schemas map[string]*schema }
	}
	nodetest.ReadOpenAPI(b, &spec)
	var description json.RawMessage
	nodetest.ReadOpenAPI(b, &description)
	answers, err := answerschema.New(description)
	if err != nil {
		t.Fatal(err)
	}
	d := &document{schemas: spec.Components.Schemas, answers: answers}
	for at, methods := range spec.Paths {
		for method, c := range methods {
			c.method, c.path = strings.ToUpper(method), at
			d.calls = append(d.calls, c)
		}
	}
	order := []string{"GET", "POST", "PUT", "PATCH", "DELETE"}
	slices.SortFunc(d.calls, func(a, b *call) int {
		return cmp.Or(cmp.Compare(a.path, b.path), slices.Index(order, a.method)-slices.Index(order, b.method))
	})
	return d
}

// call returns nil if there is none of that name.
func (d *document) call(name string) *call {
	if i := slices.IndexFunc(d.calls, func(c *call) bool { return c.Name == name }); i >= 0 {
		return d.calls[i]
	}
	return nil
}

func (c *call) writes() bool { return c.method != "GET" }

func (c *call) needsVersion() bool {
	for _, p := range c.Parameters {
		if p.Name == "If-Match" {
			return true
		}
	}
	return false
}

// body returns nil for a call without one.
func (c *call) body() (s *schema, upload bool) {
	for media, content := range c.RequestBody.Content {
		return content.Schema, strings.HasPrefix(media, "multipart/")
	}
	return nil, false
}

func (d *document) resolve(s *schema) *schema {
	if s.Ref != "" {
		return d.schemas[path.Base(s.Ref)]
	}
	return s
}

func (s *schema) kind() string {
	if names, several := s.Type.([]any); several {
		return names[0].(string)
	}
	name, _ := s.Type.(string)
	return name
}

// isText reports whether the document lets any words stand here.
func (s *schema) isText() bool {
	return s.kind() == "string" && len(s.Enum) == 0 && s.Pattern == "" && s.Format != "date-time"
}

// values returns the schema of the values of an object whose keys are free, or nil.
func (s *schema) values() (of *schema) {
	if json.Unmarshal(s.AdditionalProperties, &of) != nil { // missing, true or false
		return nil
	}
	return of
}

// textFields names all places below s that take text, as "addGoal.aim". Lists and free keys add nothing to a name.
func (d *document) textFields(s *schema, name string) (all []string) {
	switch s = d.resolve(s); {
	case s.isText():
		return []string{name}
	case s.Items != nil:
		return d.textFields(s.Items, name)
	case s.values() != nil:
		return d.textFields(s.values(), name)
	}
	for _, field := range slices.Sorted(maps.Keys(s.Properties)) {
		if field != "$schema" {
			all = append(all, d.textFields(s.Properties[field], name+"."+field)...)
		}
	}
	return all
}
