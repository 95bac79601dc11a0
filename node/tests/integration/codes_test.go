package integration_test

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"strings"

	"serasi/node/nodetest"
)

var update = flag.Bool("update", false, "write files of expected results anew")

// follow returns what s refers to, with its name if it has one.
func (d document) follow(s *schema) (string, *schema) {
	if name, ok := strings.CutPrefix(s.Ref, "#/components/schemas/"); ok {
		return name, d.Components.Schemas[name]
	}
	return "", s
}

// strange is a body of the right shape in which every text is no code at all.
func (d document) strange(s *schema, depth int) any {
	_, s = d.follow(s)
	switch kind := fmt.Sprint(s.Type); {
	case s.Format == "date-time":
		return "2026-01-02T03:04:05Z"
	case strings.Contains(kind, "string"):
		return "~~"
	case strings.Contains(kind, "boolean"):
		return false
	case strings.Contains(kind, "integer"), strings.Contains(kind, "number"):
		return 1
	case strings.Contains(kind, "array") && depth < 5:
		return []any{d.strange(s.Items, depth+1)}
	case strings.Contains(kind, "object"):
		body := map[string]any{}
		for name, p := range s.Properties {
			if !p.ReadOnly && name != "$schema" && name != "lead" { // assigning a case takes another right than editing it
				body[name] = d.strange(p, depth+1)
			}
		}
		return body
	}
	return nil
}

// place turns "body.claims[0].kind" into "ClaimInput.kind": the part of the
// document that says what stands there, and its field.
func (d document) place(s *schema, location string) string {
	name, s := d.follow(s)
	field := ""
	for _, step := range strings.Split(location, ".")[1:] {
		field, _, _ = strings.Cut(step, "[")
		next := s.Properties[field]
		if next == nil {
			return ""
		}
		_, whole := d.follow(next)
		if whole.Items != nil {
			next = whole.Items
		}
		if _, inside := d.follow(next); inside.Properties == nil {
			break
		}
		name, s = d.follow(next)
	}
	return name + "." + field
}

// codes sends each call a body of unknown codes, and reads from the refusal which codes it
// accepts.
func (w *sweep) codes(d document) map[string][]string {
	found := map[string][]string{}
	for _, path := range slices.Sorted(maps.Keys(d.Paths)) {
		for _, method := range slices.Sorted(maps.Keys(d.Paths[path])) {
			s := d.body(d.Paths[path][method])
			if s == nil || method == "get" || strings.HasSuffix(path, "/membership/keys") { // that one takes any body and acts
				continue
			}
			p := w.call(method, path, nodetest.At{Version: 1, Body: d.strange(s, 0)})
			if p == nil {
				continue
			}
			for _, e := range p.Errors {
				body := d.Paths[path][method].RequestBody.Content["application/json"].Schema
				if list, ok := strings.CutPrefix(e.Message, "must be one of: "); ok {
					at := d.place(body, e.Location)
					if at == "" {
						w.t.Errorf("%s %s: the document has no %s", method, path, e.Location)
					}
					found[at] = strings.Split(list, ", ")
				}
			}
		}
	}
	return found
}

// The OpenAPI document names the codes that the checks take, and no others.
func (w *sweep) codesAreDocumented(d document) {
	found := w.codes(d)
	if len(found) < 40 {
		w.t.Errorf("only %d fields with codes were found", len(found))
	}
	have, err := json.MarshalIndent(found, "", "\t")
	if err != nil {
		w.t.Fatal(err)
	}
	file := filepath.Join("..", "..", "api", "codes.json")
	if *update {
		if err := os.WriteFile(file, append(have, '\n'), 0o644); err != nil {
			w.t.Fatal(err)
		}
	}
	want, err := os.ReadFile(file)
	if err != nil {
		w.t.Fatal(err)
	}
	if !bytes.Equal(bytes.TrimSpace(want), have) {
		w.t.Errorf("%s does not say what the node takes: run go test ./node/tests/integration -run TestBadInput -update\nhave %s", file, have)
	}
}
