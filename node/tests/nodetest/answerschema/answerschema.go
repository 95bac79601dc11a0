// Package answerschema checks REST answers against the OpenAPI description, for tests.
// It uses a JSON Schema validator that shares no code with the library that writes the description.
package answerschema

import (
	"bytes"
	"encoding/json"
	"fmt"
	"mime"
	"net/http"
	"net/url"
	"strconv"
	"strings"
	"sync"

	"github.com/santhosh-tekuri/jsonschema/v6"
)

const location = "urn:serasi:openapi"

// A Checker may be used from several goroutines.
type Checker struct {
	operations map[string]operation // by operationId

	mu       sync.Mutex
	compiler *jsonschema.Compiler
}

type operation struct {
	ID        string `json:"operationId"`
	Responses map[string]struct {
		Content map[string]struct{ Schema any }
	}

	pointer string // to the operation in the description
}

// New reads an OpenAPI 3.1 description. The description lets later releases add fields and values, but this release
// must send only what it lists, so the Checker refuses all others.
func New(description []byte) (*Checker, error) { return read(description, closeSchemas) }

// AsPublished is New for a Checker that takes the description as it is, like a client that was generated from it.
func AsPublished(description []byte) (*Checker, error) { return read(description, func(any) {}) }

// closeSchemas forbids the fields and the values that the schemas in part do not list.
func closeSchemas(part any) {
	switch part := part.(type) {
	case []any:
		for _, inner := range part {
			closeSchemas(inner)
		}
	case map[string]any:
		for _, inner := range part {
			closeSchemas(inner)
		}
		isObject := part["type"] == "object" && part["properties"] != nil
		if _, isStated := part["additionalProperties"]; isObject && !isStated {
			part["additionalProperties"] = false
		}
		if values, isListed := part["x-extensible-enum"]; isListed {
			part["enum"] = values
		}
	}
}

func read(description []byte, adjust func(whole any)) (*Checker, error) {
	var parsed struct {
		Paths map[string]map[string]operation
	}
	if err := json.Unmarshal(description, &parsed); err != nil {
		return nil, err
	}
	whole, err := jsonschema.UnmarshalJSON(bytes.NewReader(description))
	if err != nil {
		return nil, err
	}
	adjust(whole)
	c := &Checker{operations: map[string]operation{}, compiler: jsonschema.NewCompiler()}
	c.compiler.AssertFormat()
	if err := c.compiler.AddResource(location, whole); err != nil {
		return nil, err
	}
	for path, methods := range parsed.Paths {
		for method, op := range methods {
			op.pointer = pointerTo("paths", path, method)
			c.operations[op.ID] = op
		}
	}
	return c, nil
}

// Knows reports whether the description has an operation with that id.
func (c *Checker) Knows(operationID string) bool {
	_, found := c.operations[operationID]
	return found
}

// Check returns an error if a JSON answer does not fit what the operation describes for its status. Files have no schema.
func (c *Checker) Check(operationID string, status int, header http.Header, body []byte) error {
	media, _, _ := mime.ParseMediaType(header.Get("Content-Type")) // an answer without a type has no body
	isFile := header.Get("Content-Disposition") != "" || media == "application/openapi+json"
	if !strings.HasSuffix(media, "json") || isFile {
		return nil
	}
	schema, err := c.schemaOf(operationID, status, media)
	if err != nil {
		return err
	}
	value, err := jsonschema.UnmarshalJSON(bytes.NewReader(body))
	if err != nil {
		return fmt.Errorf("the answer %d of %s is no JSON: %w", status, operationID, err)
	}
	if err := schema.Validate(value); err != nil {
		return fmt.Errorf("the answer %d of %s does not fit its schema: %w", status, operationID, err)
	}
	return nil
}

func (c *Checker) schemaOf(operationID string, status int, media string) (*jsonschema.Schema, error) {
	op := c.operations[operationID]
	response := strconv.Itoa(status)
	if _, isListed := op.Responses[response]; !isListed && status >= http.StatusBadRequest {
		response = "default"
	}
	if op.Responses[response].Content[media].Schema == nil {
		return nil, fmt.Errorf("%s describes no answer %d of the type %s", operationID, status, media)
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	// The compiler remembers what it has compiled.
	return c.compiler.Compile(location + "#" + op.pointer + pointerTo("responses", response, "content", media, "schema"))
}

// pointerTo returns a JSON Pointer (RFC 6901) for the fragment of a URL.
func pointerTo(keys ...string) string {
	var pointer strings.Builder
	escaper := strings.NewReplacer("~", "~0", "/", "~1")
	for _, key := range keys {
		pointer.WriteString("/" + url.PathEscape(escaper.Replace(key)))
	}
	return pointer.String()
}
