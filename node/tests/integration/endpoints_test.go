package integration_test

import (
	"net/http"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/domain/staffing"
	"serasi/node/platform/access"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
	"serasi/testdata/long"
)

// sharedBench is for tests that only ask a node which endpoints it has.
func sharedBench(t *testing.T) *bench {
	t.Helper()
	return &bench{t: t, b: nodetest.Start(t, nil, "SRK").Of("SRK")}
}

// callRights returns the rights that each call of the OpenAPI document asks for.
func (w *bench) callRights() map[string][]string {
	calls := map[string][]string{}
	for _, d := range w.callEndpoints() {
		calls[d.name] = d.rights
	}
	return calls
}

// What a page shows or does, a program can ask for, also through package client.
func TestProgramsCanWhatPagesCan(t *testing.T) { virtual.Test(t, testProgramsCanWhatPagesCan) }

func testProgramsCanWhatPagesCan(t *testing.T) {
	w := sharedBench(t)
	calls, pages := w.callRights(), w.b.Routes()
	for _, page := range pages {
		if strings.HasPrefix(page.Calls, "- ") {
			continue
		}
		if page.Calls == "" {
			t.Errorf("%s %s names no call, and no reason why there is none", page.Method, page.Path)
		}
		for name := range strings.FieldsSeq(page.Calls) {
			if calls[name] == nil {
				t.Errorf("%s %s: the node has no call %s", page.Method, page.Path, name)
			}
		}
	}
	for name := range calls {
		if _, found := reflect.TypeFor[*client.Client]().MethodByName(strings.ToUpper(name[:1]) + name[1:]); !found && name != "openapi" {
			t.Errorf("package client lacks %s: call addFeature in a test of node/api/staffapi, and generate", name)
		}
	}
	if len(pages) < 300 || len(calls) < 300 {
		t.Errorf("found %d pages and %d calls only", len(pages), len(calls))
	}
}

// The use cases decide, so an endpoint could name one right while its use case asks for another, or for none.
// Each endpoint must refuse the roles that never have its right, and show what it has to those who do.
// The search for leaks does the same with bodies that the calls take.
func TestEveryEndpointAsksItsRight(t *testing.T) {
	long.Test(t)
	virtual.Test(t, testEveryEndpointAsksItsRight)
}

func testEveryEndpointAsksItsRight(t *testing.T) {
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	w := &bench{t: t, b: b, truth: truthOf(t)}
	id := string(b.Open("Paimin", nil).ID)
	people := []*person{
		w.enter("worker", domain.Worker, access.Assigned), w.enter("supervisor", domain.Supervisor, access.SameUnit),
		w.enter("head", domain.Head, access.SameBalai), w.enter("desk", domain.FrontDesk, access.SameBalai),
		w.enter("dpo", domain.DPO, access.SameBalai), w.enter("admin", domain.AdminIT, access.SameBalai),
	}
	for _, role := range []domain.Role{domain.Auditor, staffing.Companion, staffing.Secretariat, staffing.Watcher, staffing.Ministry} {
		b.Hire(string(role), role)
		people = append(people, w.enter(string(role), role, access.SameBalai))
	}
	for _, p := range people {
		p.browser.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	}
	for _, d := range w.endpoints() {
		if d.public || slices.Contains(d.rights, "") {
			continue
		}
		var without, with []*person
		for _, p := range people {
			ever := func(act string) bool {
				return access.Authorizer{}.Ever(domain.Actor{User: "u", Roles: []domain.Role{p.role}}, domain.Action(act))
			}
			relation := access.NoRelation
			if d.isOfCase() {
				relation = p.relation
			}
			switch {
			case !slices.ContainsFunc(d.rights, ever):
				without = append(without, p)
			case d.method == http.MethodGet && !strings.Contains(d.address(id), nobody) &&
				slices.ContainsFunc(d.rights, func(act string) bool { return w.tableLets(p.role, relation, act) }):
				with = append(with, p)
			}
		}
		for _, p := range without {
			if status, _ := w.knock(p, d, id); !d.refuses(status) {
				t.Errorf("%s %s names %q, and answers the %s, who has none of them, with %d", d.method, d.path, d.rights, p.role, status)
			}
		}
		for _, p := range with {
			if status, _ := w.knock(p, d, id); status == http.StatusForbidden {
				t.Errorf("%s %s names %q, and refuses the %s, who has one of them", d.method, d.path, d.rights, p.role)
			}
		}
	}
}

// Whoever is let in by a code, or needs no right, comes through one of these endpoints. So a new way of that
// kind is seen in a review, and with it whether a restore suspends it.
func TestEndpointsWithoutARightAreListed(t *testing.T) {
	virtual.Test(t, testEndpointsWithoutARightAreListed)
}

func testEndpointsWithoutARightAreListed(t *testing.T) {
	text, err := os.ReadFile("testdata/norights.txt")
	if err != nil {
		t.Fatal(err)
	}
	listed := slices.DeleteFunc(strings.Split(string(text), "\n"), func(line string) bool { return line == "" || line[0] == '#' })
	w := sharedBench(t)
	var found []string
	for _, d := range w.callEndpoints() {
		if slices.Contains(d.rights, "") {
			found = append(found, d.name)
		}
	}
	for _, r := range w.b.Routes() {
		if len(r.Rights) == 0 || slices.Contains(r.Rights, "") {
			found = append(found, r.Method+" "+r.Path)
		}
	}
	for _, endpoint := range slices.Compact(slices.Sorted(slices.Values(slices.Concat(found, listed)))) {
		if slices.Contains(found, endpoint) != slices.Contains(listed, endpoint) {
			t.Errorf("must either name a right or stand in testdata/norights.txt: %s", endpoint)
		}
	}
}

// refuses reports whether an answer shows and does nothing. A page may lead elsewhere before it reaches
// a use case, and an empty form has none; the calls that do the same must say no.
func (d sweptEndpoint) refuses(status int) bool {
	return status/100 == 4 || d.name == "" && status == http.StatusSeeOther || d.emptyForm && status == http.StatusOK
}
