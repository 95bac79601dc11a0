package wholetest_test

import (
	"net/http"
	"os"
	"reflect"
	"slices"
	"strings"
	"testing"

	"serasi/node/access"
	"serasi/node/casework"
	"serasi/node/client"
	"serasi/node/nodetest"
)

// sharedBench is for tests that only ask a node which doors it has.
func sharedBench(t *testing.T) *bench {
	t.Helper()
	return &bench{t: t, b: nodetest.Shared(t).Of("SRK")}
}

// callRights returns the rights that each call of the OpenAPI document asks for.
func (w *bench) callRights() map[string][]string {
	calls := map[string][]string{}
	for _, d := range w.callDoors() {
		calls[d.name] = d.rights
	}
	return calls
}

// What a page shows or does, a program can ask for, also through package client.
func TestProgramsCanWhatPagesCan(t *testing.T) {
	t.Parallel()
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
			t.Errorf("package client lacks %s: add its room to node/api/rooms_test.go, and generate", name)
		}
	}
	if len(pages) < 300 || len(calls) < 300 {
		t.Errorf("found %d pages and %d calls only", len(pages), len(calls))
	}
}

// The use cases decide, so a door could name one right while its use case asks for another, or for none.
// Each door must refuse the roles that never have its right, and show what it has to those who do.
// Without PROOF=1 each door gets one role of each kind.
func TestEveryDoorAsksItsRight(t *testing.T) {
	t.Parallel()
	b := nodetest.Start(t, nil, "SRK").Of("SRK")
	w := &bench{t: t, b: b, truth: truthOf(t)}
	id := string(b.Open("Paimin", nil).ID)
	people := []*person{
		w.enter("worker", casework.Worker, access.Assigned), w.enter("supervisor", casework.Supervisor, access.SameUnit),
		w.enter("head", casework.Head, access.SameBalai), w.enter("desk", casework.FrontDesk, access.SameBalai),
		w.enter("dpo", casework.DPO, access.SameBalai), w.enter("admin", casework.AdminIT, access.SameBalai),
	}
	for _, role := range []casework.Role{casework.Auditor, access.Companion, access.Secretariat, access.Watcher, access.Ministry} {
		b.Hire(string(role), role)
		people = append(people, w.enter(string(role), role, access.SameBalai))
	}
	for _, p := range people {
		p.browser.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	}
	for n, d := range w.doors() {
		if d.public || slices.Contains(d.rights, "") {
			continue
		}
		var without, with []*person
		for _, p := range people {
			ever := func(act string) bool {
				return access.Gate{}.Ever(casework.Actor{User: "u", Roles: []casework.Role{p.role}}, casework.Action(act))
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
		for _, p := range byTurns(without, n) {
			if status, _ := w.knock(p, d, id); !d.refuses(status) {
				t.Errorf("%s %s names %q, and answers the %s, who has none of them, with %d", d.method, d.path, d.rights, p.role, status)
			}
		}
		for _, p := range byTurns(with, n) {
			if status, _ := w.knock(p, d, id); status == http.StatusForbidden {
				t.Errorf("%s %s names %q, and refuses the %s, who has one of them", d.method, d.path, d.rights, p.role)
			}
		}
	}
}

// refuses reports whether an answer shows and does nothing. A page may lead elsewhere before it reaches
// a use case, and an empty form has none; the calls that do the same must say no.
func (d sweptDoor) refuses(status int) bool {
	return status/100 == 4 || d.name == "" && status == http.StatusSeeOther || d.emptyForm && status == http.StatusOK
}

// byTurns returns the one whose turn it is at door n, or all with PROOF=1.
func byTurns(people []*person, n int) []*person {
	if len(people) == 0 || os.Getenv("PROOF") != "" {
		return people
	}
	return people[n%len(people):][:1]
}
