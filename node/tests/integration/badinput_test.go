package integration_test

import (
	"encoding/json"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"slices"
	"strings"
	"testing"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// document is as much of an OpenAPI document as a sweep needs.
type document struct {
	Paths      map[string]map[string]operation
	Components struct{ Schemas map[string]*schema }
}

type operation struct {
	OperationID string
	Parameters  []struct {
		Name, In string
		Schema   *schema
	}
	RequestBody struct {
		Content map[string]struct{ Schema *schema }
	}
}

type schema struct {
	Ref        string `json:"$ref"`
	Type       any
	Format     string
	Items      *schema
	Properties map[string]*schema
	Required   []string
	ReadOnly   bool
	Enum       []any
}

// body is the schema of what an operation takes as JSON, or nil.
func (d document) body(op operation) *schema {
	s := op.RequestBody.Content["application/json"].Schema
	if s != nil && s.Ref != "" {
		s = d.Components.Schemas[strings.TrimPrefix(s.Ref, "#/components/schemas/")]
	}
	return s
}

// wrong is a value that no property of that type takes.
func wrong(s *schema) any {
	types := fmt.Sprint(s.Type)
	switch {
	case strings.Contains(types, "string"):
		return map[string]any{"x": 1}
	case strings.Contains(types, "boolean"), strings.Contains(types, "integer"), strings.Contains(types, "number"):
		return []string{"x"}
	default:
		return true
	}
}

// sweep sends bad bodies to every call of a node that changes something.
type sweep struct {
	t     *testing.T
	at    *nodetest.Balai
	ids   *strings.Replacer // the parameters of paths
	last  string            // the account that was last allowed to call
	count int
}

var longText = strings.Repeat("x", 300<<10)

// A spoiled body is one that a schema does not allow.
type spoiled struct {
	what, field string // that the refusal must name
	body        any
}

// spoil returns every way to spoil a body with LONG=1, and otherwise each kind once.
func spoil(t *testing.T, s *schema) (all []spoiled) {
	add := func(what, field string, body any) { all = append(all, spoiled{what, field, body}) }
	add("a list", "body", []any{1})
	add("a text", "body", "x")
	add("an unknown property", "tidakAda", map[string]any{"tidakAda": 1})
	for _, name := range slices.Sorted(maps.Keys(s.Properties)) {
		if p := s.Properties[name]; name != "$schema" && !p.ReadOnly {
			add("a wrong type", name, map[string]any{name: wrong(p)})
			if strings.Contains(fmt.Sprint(p.Type), "string") {
				add("a text of 300 kB", "", map[string]any{name: longText})
			}
		}
	}
	for _, name := range s.Required {
		add("without a field", name, map[string]any{})
	}
	if long.Enabled(t) {
		return all
	}
	seen := map[string]bool{} // each kind once
	return slices.DeleteFunc(all, func(bad spoiled) bool {
		again := seen[bad.what]
		seen[bad.what] = true
		return again
	})
}

// call tries each account until one is allowed to call, so that the node must check the body.
// It begins with the account that was allowed last.
func (w *sweep) call(method, path string, body any) *nodetest.Problem {
	var p *nodetest.Problem
	for _, role := range append([]string{w.last}, "head", "worker", "admin", "desk", "dpo", "supervisor") {
		w.count++
		err := w.at.Do(role, strings.ToUpper(method), w.ids.Replace(strings.TrimPrefix(path, "/api/v1")), body, nil)
		if !errors.As(err, &p) {
			return nil
		}
		if p.Status != http.StatusForbidden && p.Status != http.StatusUnauthorized {
			w.last = role
			return p
		}
	}
	return p
}

func (w *sweep) operation(method, path string, s *schema) {
	for _, bad := range spoil(w.t, s) {
		p := w.call(method, path, bad.body)
		name := fmt.Sprintf("%s %s with %s %q", method, path, bad.what, bad.field)
		switch {
		case p == nil:
			w.t.Errorf("%s was done", name)
			continue
		case p.Status < 400 || p.Status > 499 || p.Type == "" || p.Detail == "" && len(p.Errors) == 0:
			w.t.Errorf("%s: %v %s", name, p, p.Body)
		}
		named := slices.ContainsFunc(p.Errors, func(e client.FieldError) bool {
			return strings.Contains(e.Location+" "+e.Message, bad.field)
		})
		if !named {
			w.t.Errorf("%s: no word about the field: %s", name, p.Body)
		}
	}
}

// idsOf fills in the parameters of a path. Those that it is not given name nothing.
func idsOf(id domain.CaseID, handoff domain.HandoffID, act string) *strings.Replacer {
	pairs := []string{
		"/cases/{id}", "/cases/" + string(id), "/assisted/{id}", "/assisted/" + string(id), "/handoffs/{id}", "/handoffs/" + string(handoff),
		"/members/{id}", "/members/MGL", "{month}", "2026-01", "{act}", act,
	}
	for _, name := range []string{"id", "row", "import", "task", "glass", "request", "erasure", "incident", "user", "command"} {
		pairs = append(pairs, "{"+name+"}", strings.Repeat("0", 32))
	}
	return strings.NewReplacer(pairs...)
}

// tally is what a node holds, in numbers, and its ledger.
func tally(b *nodetest.Balai) string {
	var users, tokens struct{ Items []json.RawMessage }
	b.Must("admin", http.MethodGet, "/users", nil, &users)
	b.Must("admin", http.MethodGet, "/tokens", nil, &tokens)
	s, err := b.Status()
	if err != nil {
		return err.Error()
	}
	notes, documents := 0, 0
	for _, c := range b.Cases() {
		notes, documents = notes+len(b.Notes(c.ID)), documents+len(b.Documents(c.ID))
	}
	return fmt.Sprintf("%d users, %d tokens, cases %v, %d notes, %d documents, %d commands, ledger %+v",
		len(users.Items), len(tokens.Items), s.Cases, notes, documents, len(b.Outbox("")), s.Ledger)
}

// Every call refuses a body that its description does not allow: it names the field, and
// changes nothing.
func TestBadInputChangesNothing(t *testing.T) {
	long.Test(t)
	long.SkipWithRace(t)
	virtual.Test(t, testBadInputChangesNothing)
}

func testBadInputChangesNothing(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK", "MGL")
	srk := c.Of("SRK")
	opened := srk.Open("Paimin", nil)
	other := srk.Open("Ponirah", nil)
	h := srk.Offer(other.ID, "MGL", nil)
	c.Of("MGL").WaitStage(h.ID, "offered")
	c.WaitFor("the offer to be delivered", func() bool { return !srk.Handoff(h.ID).Ticks.Delivered.IsZero() })
	var d document
	nodetest.ReadOpenAPI(srk, &d)
	w := &sweep{t: t, at: srk, ids: idsOf(opened.ID, h.ID, "withdraw")}
	before := tally(srk)
	calls := 0
	for _, path := range slices.Sorted(maps.Keys(d.Paths)) {
		for _, method := range slices.Sorted(maps.Keys(d.Paths[path])) {
			if s := d.body(d.Paths[path][method]); s != nil && method != "get" {
				calls++
				w.operation(method, path, s)
			}
		}
	}
	t.Logf("%d requests to %d calls", w.count, calls)
	if calls < 15 || w.count < 150 {
		t.Errorf("%d requests to %d calls are too few: is the document whole?", w.count, calls)
	}
	if after := tally(srk); after != before {
		t.Errorf("bad input changed the node\nfrom %s\nto   %s", before, after)
	}
	// The control: the tally notices a change.
	before = tally(srk)
	srk.Must("worker", http.MethodPost, "/cases/"+string(opened.ID)+"/notes", map[string]any{"kind": "progress", "text": "baik"}, nil)
	if tally(srk) == before {
		t.Error("the tally does not notice a note")
	}
	if over, err := srk.Case(opened.ID); err != nil || over.Case.State != domain.Open {
		t.Errorf("the case is %s: %v", over.Case.State, err)
	}
	c.Check()
}
