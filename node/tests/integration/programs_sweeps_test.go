package integration_test

import (
	"cmp"
	"fmt"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"

	"serasi/node/api/apigateway"
	"serasi/node/api/partnerapi"
	"serasi/node/client"
	"serasi/node/domain"
	"serasi/node/referrals/partnerapp"
	"serasi/node/tests/nodetest"
	"serasi/node/tests/nodetest/virtual"
)

// A programRoute is one route of one API. The node names them, so none escapes these tests.
type programRoute struct {
	apigateway.Route
	api apigateway.API
}

func programRoutes(b *nodetest.Balai) (all []programRoute) {
	for _, api := range b.ProgramAPIs() {
		for _, route := range api.Routes {
			all = append(all, programRoute{route, api})
		}
	}
	return all
}

func (r programRoute) String() string { return r.Method + " " + r.api.Path + r.Path }

func (r programRoute) writes() bool { return r.Method != http.MethodGet && !r.Reads }

// things are what the placeholders of a apigateway.Example stand for.
type things struct{ id, number, request, letter, theCase, unused string }

func (r programRoute) try(p nodetest.Program, of things) nodetest.Heard {
	id := of.id
	fill := strings.NewReplacer(
		"{id}", id, "{uuid}", id[:8]+"-"+id[8:12]+"-"+id[12:16]+"-"+id[16:20]+"-"+id[20:], "{number}", of.number,
		"{request}", of.request, "{letter}", of.letter, "{case}", of.theCase, "{new}", of.unused,
	)
	return p.Call(r.Method, r.api.Path+fill.Replace(cmp.Or(r.Example.Path, r.Path)), cmp.Or(r.Example.Type, r.api.Type),
		fill.Replace(r.Example.Body))
}

// handInBoth sends a referral and a request about one person, and returns what staff call the latter.
func (of *things) handInBoth(t *testing.T, p nodetest.Program, number, person string) (reference string) {
	t.Helper()
	of.number = number
	of.id = asProgram[partnerapi.Referral](t, p, 201, "POST", "/referrals", `{"number":"`+number+`","need":"Zqperlu",`+person+`,`+paperOf("Surat", "%PDF-1.4")+`}`).ID
	asked := asProgram[partnerapi.Request](t, p, 201, "POST", "/requests", `{"number":"`+number+`","need":"Zqperlu"}`)
	of.request = asked.ID
	return asked.Reference
}

var unknownThings = things{id: strings.Repeat("a", 32), number: "Zqnone", request: strings.Repeat("b", 32), letter: "1", theCase: "1", unused: "2"}

// anyMarker needs more than the first two letters, which the checksum of a cursor can have too.
var anyMarker = regexp.MustCompile(`Zq(perlu|pertama|nomor|wagiman)`)

// byChanceAtEndpoints is what differs between any two programs: ids, times, codes, cursors and names.
var byChanceAtEndpoints = regexp.MustCompile(`[0-9a-f]{8}(-?[0-9a-f]{4}){3}-?[0-9a-f]{12,}|\d{4}-\d\d-\d\dT[\d:.]+(Z|[+-]\d\d:\d\d)|P-[0-9A-F]{6}|M\d{5}|` +
	`"code":"[0-9A-Z ]{19}"|"(cursor|next|after|access_token|issued_at)":"[^"]*"`)

func gist(h nodetest.Heard) string {
	var names []string
	for name, values := range h.Header {
		if name != "Date" && name != "Content-Length" && name != "Last-Modified" {
			names = append(names, name+": "+values[0])
		}
	}
	slices.Sort(names)
	return byChanceAtEndpoints.ReplaceAllString(fmt.Sprint(h.Status, names, h.Body), "_")
}

func TestEveryEndpointOfProgramsAsksItsRight(t *testing.T) {
	virtual.Test(t, testEveryEndpointOfProgramsAsksItsRight)
}

func testEveryEndpointOfProgramsAsksItsRight(t *testing.T) {
	c := nodetest.Start(t, nil, "SRK")
	b := c.Of("SRK")
	routes, stranger := programRoutes(b), b.Stranger()
	for _, r := range routes {
		if got := r.try(stranger, unknownThings); got.Status != http.StatusNotFound || !strings.Contains(got.Body, "has not opened this API") {
			t.Errorf("%s, while the door is off: %+v", r, got)
		}
	}

	owner, neighbour := b.Connect("Pemilik", partnerapp.Scopes...), b.Connect("Tetangga", partnerapp.Scopes...)
	without := map[partnerapp.Scope]nodetest.Program{}
	for _, scope := range partnerapp.Scopes {
		without[scope] = b.Connect("Tanpa izin", slices.DeleteFunc(slices.Clone(partnerapp.Scopes), func(s partnerapp.Scope) bool { return s == scope })...)
	}
	person := b.Open("Suparmi", nil)
	of := things{letter: proposeTo(t, b, owner.Partner, person).Letter.Number, theCase: person.Number}
	of.handInBoth(t, owner, "Zqpertama", `"name":"Zqwagiman"`)
	lines := func() uint64 {
		page := okOf[client.Page[client.Line]](t)(b.As("dpo").Audit(t.Context(), client.AuditQuery{Limit: new(5)}))
		mine, _ := domain.First(page.Items, func(l client.Line) bool { return l.Name == "Aplikasi Pemilik" })
		return mine.Seq
	}
	for n, r := range routes {
		if of.unused = fmt.Sprint("baru-", n); r.writes() {
			of.handInBoth(t, owner, fmt.Sprint("Zqnomor-", n), `"name":"Zqwagiman"`)
		}
		r.wantRefusals(t, of, stranger, neighbour, without)
		before := lines()
		if got := r.try(owner, of); got.Status >= 300 || !strings.HasPrefix(got.Header.Get("Content-Type"), r.api.Type) {
			t.Errorf("%s does not take its own example: %+v", r, got)
		}
		if ofPeople := r.Scope != "" && r.Scope != partnerapp.AnyScope && r.Scope != partnerapp.Directory; ofPeople && lines() <= before {
			t.Errorf("%s leaves no line in the trail", r)
		}
	}

	t.Log("no token works at the other port")
	ofStaff, inside := owner, owner
	ofStaff.Token, inside.URL = b.As("head").Token, b.URL()
	refusesProgram(t, ofStaff, 401, "GET", "/referrals", "", "token")
	if got := inside.Call("GET", "/api/v1/cases", "", ""); got.Status != http.StatusUnauthorized {
		t.Errorf("a program at the REST of staff: %+v", got)
	}
	for _, api := range b.ProgramAPIs() {
		if got := inside.Call("GET", api.Path+api.Routes[0].Path, "", ""); strings.Contains(got.Header.Get("Content-Type"), "json") {
			t.Errorf("%s answers at the port of staff: %+v", api.Path, got)
		}
	}
	c.Check()
}

// wantRefusals tries r without a token, without its scope, and as another partner.
func (r programRoute) wantRefusals(
	t *testing.T, of things, stranger, neighbour nodetest.Program, without map[partnerapp.Scope]nodetest.Program,
) {
	t.Helper()
	if r.Scope != "" {
		if got := r.try(stranger, of); got.Status != http.StatusUnauthorized || got.Header.Get("WWW-Authenticate") == "" {
			t.Errorf("%s, without a token: %+v", r, got)
		}
	}
	if p, given := without[r.Scope]; given {
		if got := r.try(p, of); got.Status != http.StatusForbidden {
			t.Errorf("%s, with every other scope: %+v", r, got)
		}
	} else if r.Scope != "" && r.Scope != partnerapp.AnyScope {
		t.Errorf("%s asks for %q, which no head can give", r, r.Scope)
	}
	if r.Scope == "" && r.writes() {
		t.Errorf("%s writes for anybody", r)
	}
	theirs := r.try(neighbour, of)
	if anyMarker.MatchString(theirs.Body) && !strings.Contains(r.Example.Path+r.Example.Body, "{number}") ||
		strings.Contains(theirs.Body, "Zqwagiman") || theirs.Status < 400 && strings.Contains(r.Path, "{id}") && r.Scope != partnerapp.Directory {
		t.Errorf("%s, as another partner: %+v", r, theirs)
	}
}

// A program refers somebody in each of several worlds. In the first the balai has never had a case, and declines.
// In the others the person is hidden in one way or another. Every route must answer alike in all, but for ids and times.
func TestAHiddenPersonLooksUnknownAtEveryEndpoint(t *testing.T) {
	virtual.Test(t, testAHiddenPersonLooksUnknownAtEveryEndpoint)
}

func testAHiddenPersonLooksUnknownAtEveryEndpoint(t *testing.T) {
	c, ctx := nodetest.Start(t, nil, "SRK"), t.Context()
	b := c.Of("SRK")
	staff, secret := b.As("worker"), []domain.ConfidentialityGroup{domain.SecretNAPZA}
	decide := func(id string, in client.ReferralDecision) domain.Case {
		in.Text = "Zqjawaban"
		taken := okOf[client.InboundReferral](t)(staff.DecideInbound(ctx, id, in))
		if taken.Case == "" {
			return domain.Case{}
		}
		over, _ := b.Case(domain.CaseID(taken.Case)) // a secret one is needed no further
		return over.Case
	}
	const nik = "3372011708580001"
	worlds := []struct {
		name string
		play func(referral string)
	}{
		{"unknown", func(id string) { decide(id, client.ReferralDecision{}) }},
		{"accepted without consent, and then erased", func(id string) {
			erased := decide(id, client.ReferralDecision{Accept: true})
			eraseCase(t, b, erased)
			c.Erased(erased)
		}},
		{"accepted without consent", func(id string) { decide(id, client.ReferralDecision{Accept: true}) }},
		{"secret at once, with consent", func(id string) {
			decide(id, client.ReferralDecision{Accept: true, Agrees: "person", Secrecy: domain.StringsOf(secret...)})
		}},
		{"with consent, and a secret case before", func(id string) { decide(id, client.ReferralDecision{Accept: true, Agrees: "person"}) }},
	}
	routes := programRoutes(b)
	slices.SortStableFunc(routes, func(x, y programRoute) int { // reads, writes, and the reads again
		return map[bool]int{true: 1}[x.writes()] - map[bool]int{true: 1}[y.writes()]
	})
	routes = slices.DeleteFunc(routes, func(r programRoute) bool { return r.Scope == "" })
	routes = append(routes, slices.DeleteFunc(slices.Clone(routes), programRoute.writes)...)
	var first []string
	for i, world := range worlds {
		p, of := b.Connect("Dinsos Contoh", partnerapp.Scopes...), things{letter: "1", theCase: "1"}
		r := requestCalled(t, b, of.handInBoth(t, p, "460", `"name":"Wagiman","born":"1958-08-17","sex":"L","nik":"`+nik+`"`))
		world.play(of.id)
		if i == 0 {
			okOf[client.PublicRequest](t)(staff.ClosePublicRequest(ctx, r.ID, r.Version, client.RequestEnding{Outcome: "closed"}))
		} else {
			intake := map[string]any{"secrecy": secret, "name": "Wagiman"}
			b.Must("worker", http.MethodPost, "/public-requests/"+r.ID+"/case", nodetest.At{Version: r.Version, Body: intake}, nil)
		}
		for n, route := range routes {
			of.unused = fmt.Sprint("baru-", n)
			got := gist(route.try(p, of))
			if i == 0 {
				first = append(first, got)
			} else if got != first[n] {
				t.Errorf("%s tells %q from %q:\n%s\n%s", route, world.name, worlds[0].name, got, first[n])
			}
			if strings.Contains(got, "Zqjawaban") {
				t.Errorf("%s gives the answer away when %s", route, world.name)
			}
		}
	}
	c.Check()
}
