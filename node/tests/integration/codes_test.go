package integration_test

import (
	"bytes"
	"encoding/json"
	"flag"
	"fmt"
	"maps"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/replication/ledger"
	"serasi/testdata/long"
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

// A codeField is a place in the body of a call where the node refuses an unknown code.
type codeField struct {
	sweep        *sweep
	method, path string
	body         *schema
	location     string   // body.claims[0].kind
	named        []string // by the refusal
}

// refuses sends the code in a body that is wrong everywhere else, so that it seldom changes anything.
func (f codeField) refuses(d document, code string) bool {
	body := d.strange(f.body, 0)
	setAt(body, strings.Split(strings.ReplaceAll(f.location, "[0]", ""), ".")[1:], code)
	p := f.sweep.call(f.method, f.path, nodetest.At{Version: 1, Body: body})
	return p != nil && slices.ContainsFunc(p.Errors, func(e client.FieldError) bool {
		return e.Location == f.location && strings.HasPrefix(e.Message, "must be one of")
	})
}

// setAt goes into the first item of each list on its way.
func setAt(body any, steps []string, code string) {
	if list, isList := body.([]any); isList {
		body = list[0]
	}
	fields := body.(map[string]any)
	_, isList := fields[steps[0]].([]any)
	switch {
	case len(steps) > 1:
		setAt(fields[steps[0]], steps[1:], code)
	case isList:
		fields[steps[0]] = []any{code}
	default:
		fields[steps[0]] = code
	}
}

// findCodeFields sends a call a body of unknown codes, and adds the fields whose refusal names codes.
func (w *sweep) findCodeFields(d document, method, path string, found map[string][]codeField) {
	s := d.body(d.Paths[path][method])
	if s == nil || method == "get" || strings.HasSuffix(path, "/membership/keys") { // that one takes any body and acts
		return
	}
	p := w.call(method, path, nodetest.At{Version: 1, Body: d.strange(s, 0)})
	if p == nil {
		return
	}
	for _, e := range p.Errors {
		if list, ok := strings.CutPrefix(e.Message, "must be one of: "); ok {
			at := d.place(d.Paths[path][method].RequestBody.Content["application/json"].Schema, e.Location)
			if at == "" {
				w.t.Errorf("%s %s: the document has no %s", method, path, e.Location)
			}
			found[at] = append(found[at], codeField{w, method, path, s, e.Location, strings.Split(list, ", ")})
		}
	}
}

// acceptedCodes tries what the refusals name, and every code of a field of the same name or with a code in common.
// A use case may take a code that its refusal does not name.
func (d document) acceptedCodes(t *testing.T, at string, all map[string][]codeField) (accepted []string) {
	var candidates []string
	for _, field := range all[at] {
		for _, code := range field.named {
			if field.refuses(d, code) {
				t.Errorf("%s %s names %q for %s, and refuses it", field.method, field.path, code, at)
			} else if !slices.Contains(accepted, code) {
				accepted = append(accepted, code)
			}
		}
	}
	for other, fields := range all {
		sharesACode := slices.ContainsFunc(fields[0].named, func(code string) bool { return slices.Contains(accepted, code) })
		if sharesACode && !slices.Contains(accepted, "lainnya") || filepath.Ext(other) == filepath.Ext(at) {
			candidates = append(candidates, fields[0].named...)
		}
	}
	slices.Sort(candidates)
	for _, code := range slices.Compact(candidates) {
		if !slices.Contains(accepted, code) && !all[at][0].refuses(d, code) {
			accepted = append(accepted, code)
		}
	}
	if !all[at][0].refuses(d, "~~") {
		t.Errorf("%s: the tries have changed the node, so that they no longer reach the check", at)
	}
	return accepted
}

func TestTheDocumentedCodesAreThoseThatTheNodeAccepts(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testTheDocumentedCodesAreThoseThatTheNodeAccepts)
}

const actOnHandoff = "/api/v1/handoffs/{id}/{act}"

func testTheDocumentedCodesAreThoseThatTheNodeAccepts(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK", "MGL")
	srk, mgl := c.Of("SRK"), c.Of("MGL")
	var d document
	nodetest.ReadOpenAPI(srk, &d)
	found := map[string][]codeField{}
	steps := stepsWithReasons(t, srk, mgl)
	open := offered(srk, mgl)
	w := &sweep{t: t, at: srk, ids: idsOf(srk.Open("Paimin", nil).ID, open, "withdraw")}
	for _, path := range slices.Sorted(maps.Keys(d.Paths)) {
		for _, method := range slices.Sorted(maps.Keys(d.Paths[path])) {
			w.findCodeFields(d, method, path, found)
			w.takesItsListedParameters(method, path, d.Paths[path][method])
		}
	}
	for _, step := range steps {
		step.findCodeFields(d, "post", actOnHandoff, found)
	}
	if len(found) < 100 || len(found["Said.reason"]) != 1+len(steps) {
		t.Errorf("only %d fields with codes were found, and reasons for %d steps", len(found), len(found["Said.reason"]))
	}
	accepted := map[string][]string{}
	for _, at := range slices.Sorted(maps.Keys(found)) {
		w.ids = idsOf(srk.Open("Paimin", nil).ID, open, "withdraw") // a try that succeeds changes the case
		accepted[at] = d.acceptedCodes(t, at, found)
	}
	compareWithCodesFile(t, accepted)
	takesTheListedActs(t, srk, d.Paths[actOnHandoff]["post"])
}

func offered(from, to *nodetest.Balai) domain.HandoffID {
	h := from.Offer(from.Open("Ponirah", nil).ID, "MGL", nil)
	to.WaitStage(h.ID, "offered")
	return h.ID
}

// stepsWithReasons brings handoffs to where each of those steps is possible. A withdrawal is in the main sweep.
func stepsWithReasons(t *testing.T, from, to *nodetest.Balai) []*sweep {
	take := func(id domain.HandoffID, act, stage string) {
		to.Must("head", http.MethodPost, "/handoffs/"+string(id)+"/"+act, map[string]any{}, nil)
		to.WaitStage(id, stage)
		from.WaitStage(id, stage)
	}
	open, accepted := offered(from, to), offered(from, to)
	take(accepted, "accept", "accepted")
	var service struct{ ID domain.HandoffID }
	terms := client.Terms{To: "MGL", Reason: "uji", Wanted: "fisioterapi", Basis: "vital interest", BasisWhy: "darurat"}
	from.Must("head", http.MethodPost, "/cases/"+string(from.Open("Tukiyem", nil).ID)+"/referrals", terms, &service)
	to.WaitStage(service.ID, "offered")
	take(service.ID, "accept", "accepted")
	take(service.ID, "start", "in-service")
	return []*sweep{
		{t: t, at: to, ids: idsOf("", open, "decline")}, {t: t, at: to, ids: idsOf("", open, "redirect")},
		{t: t, at: from, ids: idsOf("", accepted, "cancel")}, {t: t, at: to, ids: idsOf("", service.ID, "report")},
	}
}

// takesItsListedParameters covers the lists in queries. The router itself refuses what they lack.
func (w *sweep) takesItsListedParameters(method, path string, op operation) {
	for _, parameter := range op.Parameters {
		if method != "get" || parameter.In != "query" {
			continue
		}
		for _, code := range parameter.Schema.Enum {
			p := w.call(method, path+"?"+url.Values{parameter.Name: {fmt.Sprint(code)}}.Encode(), nil)
			if p != nil && slices.ContainsFunc(p.Errors, func(e client.FieldError) bool { return e.Location == "query."+parameter.Name }) {
				w.t.Errorf("GET %s lists %s=%v, and refuses it: %s", path, parameter.Name, code, p.Body)
			}
		}
	}
}

// takesTheListedActs tries every act of the ledger, on a handoff that does not exist.
func takesTheListedActs(t *testing.T, b *nodetest.Balai, op operation) {
	var listed []any
	for _, parameter := range op.Parameters {
		listed = append(listed, parameter.Schema.Enum...)
	}
	known := 0
	for n := range 256 {
		act := ledger.Act(n).String()
		if _, isAct := ledger.ParseAct(act); !isAct || act == "read" { // read is a call of its own
			continue
		}
		w := &sweep{t: t, at: b, ids: idsOf("", domain.HandoffID(strings.Repeat("0", 32)), act)}
		isKnown := w.call("post", actOnHandoff, map[string]any{}).Status != http.StatusUnprocessableEntity
		if isKnown {
			known++
		}
		if isKnown != slices.Contains(listed, any(act)) {
			t.Errorf("the node knows the act %s: %t; the document lists %v", act, isKnown, listed)
		}
	}
	if known != len(listed) || known == 0 {
		t.Errorf("the node knows %d acts, and the document lists %d", known, len(listed))
	}
}

func compareWithCodesFile(t *testing.T, accepted map[string][]string) {
	have, err := json.MarshalIndent(accepted, "", "\t")
	if err != nil {
		t.Fatal(err)
	}
	file := filepath.Join("..", "..", "api", "staffapi", "codes.json")
	if *update {
		if err := os.WriteFile(file, append(have, '\n'), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	want, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	if !bytes.Equal(bytes.TrimSpace(want), have) {
		t.Errorf("%s does not say what the node takes: run this test with -update\nhave %s", file, have)
	}
}
